# None of these is held in truth. Each hears bills that it has.
# Counted from a Wednesday, the later ones are on their usual weekdays.
hearings:
- committee: CS75
  day: -6
  time: "1:30 p.m."
  room: 1021 O Street, Room 1200
  bills: [AB 736]
  acts:
  - { at: -6 13:50, by: staff, do: hearings.report, with: { bill: AB 736, moment: { kind: ItemUp } } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "91", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "82", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "83", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "93", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "99", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "104", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "107", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "113", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "116", ballot: "No" } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "118", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: AB 736, member: "120", ballot: "No" } }
  - { at: -6 14:30, by: staff, do: hearings.report-roll, with: { bill: AB 736, moment: { kind: Passed, ayes: 9, noes: 2 } } }

- committee: CS55
  day: -1
  time: 9 a.m.
  room: 1021 O Street, Room 2100
  bills: [AB 66]
  acts:
  - { at: -1 09:55, by: staff, do: hearings.report, with: { bill: AB 66, moment: { kind: ItemUp } } }
  - { at: -1 09:58, by: staff, do: hearings.report, with: { bill: AB 66, moment: { kind: AuthorPresents } } }
  - { at: -1 10:25, by: staff, do: hearings.report, with: { bill: AB 66, moment: { kind: TestimonyOnly } } }

- committee: CX25
  day: today
  time: now
  room: 1021 O Street, Room 1100
  bills: [SB 601, SB 74, SB 329]
  acts:
  - { by: eq-member-03, do: hearings.report, with: { bill: SB 601, moment: { kind: ItemUp } } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "36", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "17", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "21", ballot: "No" } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "28", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "34", ballot: "No" } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "41", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "52", ballot: Aye } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "71", ballot: "No" } }
  - { by: staff, do: hearings.mark-vote, with: { bill: SB 601, member: "78", ballot: Aye } }
  - { by: staff, do: hearings.report-roll, with: { bill: SB 601, moment: { kind: OnCall, ayes: 6, noes: 3 } } }
# The story's hearings go on only while their pages are open. The second begins with the second tour.
- committee: CX05
  day: today
  time: now
  room: State Capitol, Room 444
  bills: [SB 594]
  acts: &presented
  - { by: staff, do: hearings.report, with: { bill: SB 594, moment: { kind: ItemUp } } }
  - { by: staff, do: hearings.report, with: { bill: SB 594, moment: { kind: AuthorPresents } } }
- { committee: CX16, day: today, time: now, room: "State Capitol, Room 437", bills: [SB 594], acts: *presented }
- { committee: CS82, day: today, time: now, room: "1021 O Street, Room 2200", bills: [AB 1294, AB 259] }
- { committee: CS61, day: today, time: now, room: "1021 O Street, Room 2200", bills: [AB 891, AB 300, AB 654, AB 1109, AB 340] }

- { committee: CX25, day: +1, time: 9 a.m., room: "1021 O Street, Room 1100", bills: [SB 72], every: 20 }
- { committee: CX22, day: +3, time: "2:30 p.m.", room: "1021 O Street, Room 1100", bills: [SB 569], every: 20 }
- { committee: CX13, day: +4, time: 9 a.m., room: "State Capitol, Room 437", bills: [SB 84], every: 20 }
- { committee: CS48, day: +4, time: "9:30 a.m.", room: "1021 O Street, Room 1200", bills: [AB 262], every: 20 }
- { committee: CS59, day: +4, time: "1:30 p.m.", room: "1021 O Street, Room 2100", bills: [AB 431], every: 20 }
- { committee: CX19, day: +8, time: "2:30 p.m.", room: "State Capitol, Room 126", bills: [SB 296, SB 723], every: 20 }
- { committee: CS53, day: +9, time: "1:30 p.m.", room: "1021 O Street, Room 2100", bills: [AB 1337, AB 750], every: 20 }
- { committee: CS75, day: +9, time: "1:30 p.m.", room: "1021 O Street, Room 1200", bills: [AB 306, AB 956, AB 11, AB 557], every: 20 }
- { committee: CX10, day: +10, time: 9 a.m., room: "State Capitol, Room 437", bills: [SB 16], every: 20 }
