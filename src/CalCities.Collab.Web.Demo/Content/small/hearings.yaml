# The hearings that tests work with. None of them is held in truth.
hearings:
- committee: CX16
  day: today
  time: now
  room: 1021 O Street, Room 1100
  bills: [SB 72, SB 594, AB 306]
  acts:
  - { by: eq-member-03, do: hearings.report, with: { bill: SB 72, moment: { kind: ItemUp } } }
  - { by: eq-member-03, do: hearings.report, with: { bill: SB 72, moment: { kind: AuthorPresents } } }
  - by: staff
    do: hearings.report
    with: { bill: SB 72, moment: { kind: Passed, ayes: 9, noes: 3, words: Do pass and re-refer to Appropriations } }
  - { by: eq-member-03, do: hearings.report, with: { bill: SB 594, moment: { kind: ItemUp } } }
  - { by: eq-member-03, do: hearings.report, with: { bill: SB 594, moment: { kind: AuthorPresents } } }
  - { by: staff, do: hearings.report, with: { bill: SB 594, moment: { kind: AmendmentAccepted } } }
- { committee: CX22, day: +1, time: Upon adjournment of Session, room: "1021 O Street, Room 1100", bills: [SB 569], every: 20 }
- { committee: CS82, day: +2, time: "9:30 a.m.", room: "1021 O Street, Room 2200", bills: [AB 2002, AB 2443], every: 20 }
# Letters to this committee are due five business days before, which is the next one.
- { committee: CX10, day: +6, time: 9 a.m., room: "State Capitol, Room 437", bills: [AB 306], every: 20 }
- { committee: CX25, day: +15, time: 9 a.m., room: "1021 O Street, Room 1100", bills: [SB 72, SB 594], every: 20 }
