# Made up, like everything that an official says here.
meetings:
- id: resolutions-next
  group: general-resolutions-committee
  chair: clerk
  title: General Resolutions Committee meeting
  starts: +13 13:00
  scheduled: -15 11:00
  posted: -2 15:00
  place: { address: "1400 K Street, Sacramento", room: First floor meeting room }
  items: [{ kind: PublicComment, title: Public comment }]

scripts:
- stream: group/general-resolutions-committee
  acts:
  - { at: -16 10:00, by: staff, do: groups.fill-seat, with: { member: board-member-01, role: Chair } }
  - { by: staff, do: groups.fill-seat, with: { member: board-member-02, role: Member } }
  - { by: staff, do: groups.fill-seat, with: { member: board-member-03, role: Member } }
  - by: staff
    do: groups.set-rules
    with:
      rules:
        order: Rosenberg
        quorum: { share: &half { numerator: 1, denominator: 2 }, exceed: true, of: FilledSeats }
        main: { base: Cast, share: *half, exceed: true, abstentions: Ignored }
        tie: Fails
        notVotingIsPresent: true
        remoteMakesRollCall: true
        objectionSeconds: 5
        tally: Live
        noticeHours: 72
        specialNoticeHours: 24
        allowsVoiceVote: true

- stream: conference/annual
  acts:
  - at: -14 10:00
    by: staff
    do: conferences.plan-conference
    with:
      terms:
        title: Annual Conference
        assemblyMeeting: assembly-next
        committee: general-resolutions-committee
        committeeMeeting: resolutions-next
        submitBy: +3 23:59
        signBy: +13 10:00
        concurrences: 5
        petitionPercent: 10
        memberCities: 476
        bylawsShare: { numerator: 2, denominator: 3 }
  - at: -12 14:00
    by: tcpw-member-04
    do: conferences.propose
    with:
      city: tcpw-member-04
      draft:
        title: Faster state repayment of cities’ disaster costs
        text: |
          WHEREAS, cities pay for debris removal, shelter and emergency repairs in the first days after a fire or flood; and
          WHEREAS, small cities can wait years to be repaid, and must borrow or cut services meanwhile; now, therefore, be it
          RESOLVED, that the league calls on the state to advance half of a city’s estimated costs within 90 days of a disaster; and
          RESOLVED, that league staff report on progress at the next Annual Conference.
  - { by: eq-member-05, do: conferences.sign, with: { number: 1, version: 1, city: eq-member-05 } }
  - { by: rt-member-11, do: conferences.sign, with: { number: 1, version: 1, city: rt-member-11 } }
  - { by: ps-member-02, do: conferences.sign, with: { number: 1, version: 1, city: ps-member-02 } }
  - { by: hced-member-07, do: conferences.sign, with: { number: 1, version: 1, city: hced-member-07 } }
  - { by: cs-member-03, do: conferences.sign, with: { number: 1, version: 1, city: cs-member-03 } }
  - { at: -8 09:30, by: tcpw-member-04, do: conferences.submit, with: { number: 1, version: 1 } }
  - { at: -7 11:00, by: board-president, do: conferences.refer, with: { number: 1, version: 1, committees: [ps] } }
  - by: staff
    do: conferences.analyze
    with: { number: 1, text: "Existing policy supports prompt state aid after disasters, but sets no deadline. This would add one." }
  - at: -3 09:00
    by: delegate-010
    do: conferences.propose
    with:
      city: delegate-010
      draft:
        title: A seat on the Board for the smallest cities
        isPetition: true
        amendsBylaws: true
        text: |
          WHEREAS, the ten largest cities each have a director, and the smallest have none of their own; now, therefore, be it
          RESOLVED, that Article VI of the bylaws is amended to add one director from a city of fewer than 10,000 people.
  - { by: delegate-010, do: conferences.sign, with: { number: 2, version: 1, city: delegate-010 } }
  - { by: delegate-020, do: conferences.sign, with: { number: 2, version: 1, city: delegate-020 } }
  - { by: delegate-030, do: conferences.sign, with: { number: 2, version: 1, city: delegate-030 } }
  - { by: delegate-040, do: conferences.sign, with: { number: 2, version: 1, city: delegate-040 } }
  - { by: delegate-050, do: conferences.sign, with: { number: 2, version: 1, city: delegate-050 } }
  - { by: delegate-060, do: conferences.sign, with: { number: 2, version: 1, city: delegate-060 } }
  - { by: delegate-070, do: conferences.sign, with: { number: 2, version: 1, city: delegate-070 } }
  - { by: delegate-080, do: conferences.sign, with: { number: 2, version: 1, city: delegate-080 } }
  - { by: delegate-090, do: conferences.sign, with: { number: 2, version: 1, city: delegate-090 } }
  - { by: delegate-100, do: conferences.sign, with: { number: 2, version: 1, city: delegate-100 } }
  - { by: delegate-110, do: conferences.sign, with: { number: 2, version: 1, city: delegate-110 } }
  - { by: delegate-120, do: conferences.sign, with: { number: 2, version: 1, city: delegate-120 } }
  - { by: delegate-130, do: conferences.sign, with: { number: 2, version: 1, city: delegate-130 } }
  - { by: delegate-140, do: conferences.sign, with: { number: 2, version: 1, city: delegate-140 } }
  - { by: delegate-150, do: conferences.sign, with: { number: 2, version: 1, city: delegate-150 } }
  - { by: delegate-160, do: conferences.sign, with: { number: 2, version: 1, city: delegate-160 } }
  - { by: delegate-170, do: conferences.sign, with: { number: 2, version: 1, city: delegate-170 } }
  - { by: delegate-180, do: conferences.sign, with: { number: 2, version: 1, city: delegate-180 } }
  - { by: delegate-190, do: conferences.sign, with: { number: 2, version: 1, city: delegate-190 } }
  - { by: delegate-200, do: conferences.sign, with: { number: 2, version: 1, city: delegate-200 } }
  - { by: delegate-210, do: conferences.sign, with: { number: 2, version: 1, city: delegate-210 } }
  - { by: delegate-220, do: conferences.sign, with: { number: 2, version: 1, city: delegate-220 } }
  - { by: delegate-230, do: conferences.sign, with: { number: 2, version: 1, city: delegate-230 } }
  - { by: delegate-240, do: conferences.sign, with: { number: 2, version: 1, city: delegate-240 } }
  - { by: delegate-250, do: conferences.sign, with: { number: 2, version: 1, city: delegate-250 } }
  - { by: delegate-260, do: conferences.sign, with: { number: 2, version: 1, city: delegate-260 } }
  - { by: delegate-270, do: conferences.sign, with: { number: 2, version: 1, city: delegate-270 } }
  - { by: delegate-280, do: conferences.sign, with: { number: 2, version: 1, city: delegate-280 } }
  - { by: delegate-290, do: conferences.sign, with: { number: 2, version: 1, city: delegate-290 } }
  - { by: delegate-300, do: conferences.sign, with: { number: 2, version: 1, city: delegate-300 } }
  - { by: delegate-310, do: conferences.sign, with: { number: 2, version: 1, city: delegate-310 } }
  - { by: delegate-320, do: conferences.sign, with: { number: 2, version: 1, city: delegate-320 } }
  - { by: delegate-330, do: conferences.sign, with: { number: 2, version: 1, city: delegate-330 } }
  - { by: delegate-340, do: conferences.sign, with: { number: 2, version: 1, city: delegate-340 } }
  - { by: delegate-350, do: conferences.sign, with: { number: 2, version: 1, city: delegate-350 } }
  - { by: delegate-360, do: conferences.sign, with: { number: 2, version: 1, city: delegate-360 } }
  - { by: delegate-370, do: conferences.sign, with: { number: 2, version: 1, city: delegate-370 } }
  - { by: delegate-380, do: conferences.sign, with: { number: 2, version: 1, city: delegate-380 } }
  - { by: delegate-390, do: conferences.sign, with: { number: 2, version: 1, city: delegate-390 } }
  - { by: delegate-400, do: conferences.sign, with: { number: 2, version: 1, city: delegate-400 } }
  - { by: delegate-410, do: conferences.sign, with: { number: 2, version: 1, city: delegate-410 } }
  - { by: delegate-420, do: conferences.sign, with: { number: 2, version: 1, city: delegate-420 } }
  - { by: delegate-430, do: conferences.sign, with: { number: 2, version: 1, city: delegate-430 } }
  - { by: delegate-440, do: conferences.sign, with: { number: 2, version: 1, city: delegate-440 } }
  - { by: delegate-450, do: conferences.sign, with: { number: 2, version: 1, city: delegate-450 } }
