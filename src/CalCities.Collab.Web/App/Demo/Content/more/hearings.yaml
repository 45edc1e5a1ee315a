# None of these is held in truth. Each hears bills that it has, or that wait for referral in its house.
hearings:
- committee: CS55
  day: -2
  time: 9 a.m.
  room: 1021 O Street, Room 2100
  bills: [SB 72, AB 66]
  acts:
  - { at: -2 09:10, by: staff, do: hearings.report, with: { bill: SB 72, moment: { kind: ItemUp } } }
  - { at: -2 09:12, by: staff, do: hearings.report, with: { bill: SB 72, moment: { kind: AuthorPresents } } }
  - { at: -2 09:30, by: staff, do: hearings.report, with: { bill: SB 72, moment: { kind: LeagueTestifies } } }
  - { at: -2 09:50, by: staff, do: hearings.report, with: { bill: SB 72, moment: { kind: TestimonyOnly } } }
  - { at: -2 09:55, by: staff, do: hearings.report, with: { bill: AB 66, moment: { kind: ItemUp } } }
  - { at: -2 09:58, by: staff, do: hearings.report, with: { bill: AB 66, moment: { kind: AuthorPresents } } }
  - { at: -2 10:25, by: staff, do: hearings.report, with: { bill: AB 66, moment: { kind: TestimonyOnly } } }

- committee: CX25
  day: today
  time: now
  room: 1021 O Street, Room 1100
  bills: [SB 601, SB 74, SB 329]
  acts:
  - { by: eq-member-03, do: hearings.report, with: { bill: SB 601, moment: { kind: ItemUp } } }
  - { by: staff, do: hearings.report, with: { bill: SB 601, moment: { kind: LeagueTestifies } } }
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
- { committee: CS75, day: today, time: now, room: "1021 O Street, Room 1200", bills: [AB 956, AB 11, AB 557, AB 736, AB 748] }
- { committee: CS61, day: today, time: now, room: "1021 O Street, Room 2200", bills: [AB 891, AB 300, AB 654, AB 1109, AB 340] }
- { committee: CS64, day: today, time: now, room: "State Capitol, Room 112", bills: [AB 762, AB 1153, AB 609] }
- { committee: CS82, day: today, time: now, room: "1021 O Street, Room 2200", bills: [AB 1294, AB 259, AB 647] }
- { committee: CS59, day: today, time: now, room: "1021 O Street, Room 2100", bills: [AB 431, AB 1421] }

- { committee: CX22, day: +1, time: Upon adjournment of Session, room: "1021 O Street, Room 1100", bills: [SB 569], every: 20 }
- { committee: CX15, day: +2, time: "1:30 p.m.", room: "State Capitol, Room 447", bills: [AB 2002, SB 239], every: 20 }
- { committee: CX13, day: +4, time: 9 a.m., room: "State Capitol, Room 437", bills: [SB 84], every: 20 }
- { committee: CX10, day: +6, time: 9 a.m., room: "State Capitol, Room 437", bills: [AB 306, SB 16], every: 20 }
- { committee: CS53, day: +7, time: "1:30 p.m.", room: "1021 O Street, Room 2100", bills: [AB 1337, AB 750], every: 20 }
- { committee: CX19, day: +9, time: "2:30 p.m.", room: "State Capitol, Room 126", bills: [SB 296, SB 723], every: 20 }
- { committee: CS48, day: +3, time: "9:30 a.m.", room: "1021 O Street, Room 1200", bills: [AB 262], every: 20 }
- { committee: CX05, day: +16, time: "1:30 p.m.", room: "State Capitol, Room 444", bills: [SB 594], every: 20 }
