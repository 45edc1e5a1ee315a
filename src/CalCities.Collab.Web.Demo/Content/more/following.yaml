# So that "Following" has something for the main personas.
scripts:
- stream: following/eq-member-12
  acts:
  - { at: -61 10:15, by: eq-member-12, do: following.follow-bills, with: { bills: [SB 594, AB 762, SB 601, AB 306, AB 956] } }
- stream: following/eq-member-01
  acts:
  - { at: -61 10:15, by: eq-member-01, do: following.follow-bills, with: { bills: [SB 594, SB 601, AB 306, SB 72] } }
- stream: following/eq-chair
  acts:
  - { at: -61 10:15, by: eq-chair, do: following.follow-bills, with: { bills: [SB 594, SB 601, AB 762, SB 72] } }
- stream: following/staff
  acts:
  - { at: -61 10:15, by: staff, do: following.follow-bills, with: { bills: [AB 306, AB 1337, AB 262, SB 296, SB 601, SB 594, AB 750] } }
