# So that "My bills" has something for whoever takes a tour. SB 594 is left for the tour to follow.
scripts:
- stream: following/eq-member-12
  acts:
  - { at: -61 10:15, by: eq-member-12, do: following.follow-bills, with: { bills: [AB 762, SB 601, AB 306, AB 956, SB 72] } }
- stream: following/staff
  acts:
  - { at: -61 10:15, by: staff, do: following.follow-bills, with: { bills: [AB 306, AB 1337, AB 262, SB 296, SB 601, SB 594, AB 750] } }
