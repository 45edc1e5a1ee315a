# The committee's members are named by their districts, and their leans are made up.
scripts:
- stream: count/202520260AB306
  acts:
  - { at: -6 09:40, by: staff, do: counts.set-lean, with: { legislator: "91", lean: "Yes" } }
  - { by: staff, do: counts.set-lean, with: { legislator: "82", lean: "Yes" } }
  - { by: staff, do: counts.set-lean, with: { legislator: "93", lean: "Yes" } }
  - { by: staff, do: counts.set-lean, with: { legislator: "99", lean: "Yes" } }
  - { by: staff, do: counts.set-lean, with: { legislator: "116", lean: "No" } }
  - { by: staff, do: counts.set-lean, with: { legislator: "120", lean: "No" } }
  - { at: -2 15:10, by: staff, do: counts.set-lean, with: { legislator: "83", lean: LeaningYes } }
  - { by: staff, do: counts.set-lean, with: { legislator: "107", lean: LeaningNo } }
  - { by: staff, do: counts.set-lean, with: { legislator: "118", lean: LeaningNo } }
  - { by: staff, do: counts.give-reason, with: { legislator: "107", lean: LeaningNo, replaces: "", reason: Worried about fire codes. } }

- stream: acquaintances/83
  acts:
  - { at: -6 09:40, by: eq-chair, do: acquaintances.note, with: { how: We served on the county's transit board together. } }
