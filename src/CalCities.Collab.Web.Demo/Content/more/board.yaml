# The Board of Directors. The bills are real; everything said or decided here is made up.
meetings:
- id: board-first
  group: board
  title: Board of Directors meeting
  starts: -55 10:00
  posted: -60 15:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: President's report }
  - docket: true
    bill: AB 762
    moved: { position: Support }
    no: 1
  - docket: true
    bill: AB 736
    moved: { position: Support }
    no: 4
    rollCall: true
  - docket: true
    bill: AB 698
    moved: { position: OpposeUnlessAmended, condition: to let the impartial analysis for the ballot satisfy the requirement }
    no: 5
  - docket: true
    bill: SB 828
    moved: { position: Support }
  - docket: true
    bill: AB 1421
    moved: { position: Support }
    no: 7
  - docket: true
    bill: SB 329
    moved: { position: Support }
  - docket: true
    bill: AB 1337
    moved: { position: Oppose }
    no: 2
- id: board-second
  group: board
  title: Board of Directors meeting
  starts: -17 10:00
  scheduled: -50 11:00
  posted: -22 15:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: board-first }
  - { kind: Informational, title: Report on the state budget }
  - docket: true
    bill: SB 601
    moved: { position: OpposeUnlessAmended, condition: to leave municipal stormwater and wastewater permits under current law }
    no: 6
  - docket: true
    bill: AB 956
    moved:
      position: OpposeUnlessAmended
      condition: to let cities limit the second unit where sewer capacity or evacuation routes are inadequate
    no: 11
    rollCall: true
  - docket: true
    bill: SB 296
    moved: { position: SupportIfAmended, condition: to reimburse local governments for the lost revenue }
    no: 2
  - docket: true
    bill: AB 262
    moved: { position: Support }
  - docket: true
    bill: AB 1198
    moved: { position: Oppose }
    no: 3
  - docket: true
    bill: AB 750
    moved:
      position: OpposeUnlessAmended
      condition: to fund the inspections and allow time to correct a late report before money is withheld
    no: 4
  - docket: true
    bill: AB 1383
    moved: { position: Oppose }
    no: 9
  - docket: true
    title: "Policy on Environmental Quality: recommendation of Environmental Quality"
    moved:
      text: >-
        Producers should pay to collect and recycle the products and packaging that they sell, and should reimburse cities promptly.
        Cities should keep control of their collection programs, rates and franchise agreements.
      policy:
        book: policy
        action: Amend
        number: 7
        chapter: Environmental Quality
        was: >-
          Producers should pay to collect and recycle the products and packaging that they sell. Cities should keep control of their
          collection programs and franchise agreements.
    no: 2
- id: board-next
  group: board
  title: Board of Directors meeting
  starts: +28 10:00
  every: 60
  scheduled: -15 11:00
  posted: -2 15:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: board-second }
  - kind: Informational
    title: "Advocacy priorities: progress report"
    description: Staff report where this year’s priority bills stand, and which of them need calls from cities before the next deadline.
    presenter: Legislative Advocate
    time: 20 minutes
  - kind: Action
    title: "AB 66: CEQA exemption for evacuation roads"
    bill: AB 66
    recommends: { position: Support }
  - kind: Action
    title: "AB 431: statewide plan for air taxis"
    bill: AB 431
    recommends: { position: SupportIfAmended, condition: to state that cities keep zoning authority over landing sites }
  - kind: Action
    title: "AB 609: CEQA exemption for housing projects"
    bill: AB 609
    recommends: { position: Watch }

threads:
- id: board-ab956-position
  group: board
  title: "AB 956: oppose, or ask for amendments?"
  bill: AB 956
  readers: GroupOnly
  posts:
  - at: -22 15:30
    by: board-president
    text: >-
      The housing committee recommends that we oppose AB 956, which would require cities to approve a second detached ADU on
      single-family lots. The vote wasn't unanimous, and several directors have asked about other options. Please share your thinking
      before we meet.
  - by: board-member-21
    stance: IfAmended
    agree: [board-member-09, board-member-35, board-member-15]
    text: >-
      ADUs are the one kind of new housing that most of my residents like. A flat no will be quoted back to us all session. I'd rather
      name the real problems and ask to have them fixed.
  - by: board-member-02
    stance: Against
    agree: [board-member-53, board-member-52]
    text: >-
      I'd stay with the committee. They did the work, and ADU law changes so often that our planners can barely keep the handouts
      current.
  - by: board-member-49
    stance: IfAmended
    agree: [board-member-43, board-member-13]
    text: >-
      For foothill towns the real problems are old sewer lines and narrow roads out. If we could say no in those places, I wouldn't
      object to the rest.
  - by: board-member-47
    stance: Question
    text: Can we adopt a different position without sending it back to the committee?
  - by: staff
    reply: 5
    text: Yes. The committee recommends and the Board decides. Both actions will appear on the bill's page.
  - by: board-member-05
    stance: IfAmended
    agree: [board-member-21]
    text: >-
      Then I'd favor Oppose unless amended, with exceptions for sewer capacity and evacuation routes. That gives staff something to
      negotiate with.
  acts:
  - at: -16 09:15
    by: board-president
    do: threads.close
    with:
      outcome: >-
        The Board adopted Oppose unless amended, to let cities limit the second unit where sewer capacity or evacuation routes are
        inadequate. The committee had recommended Oppose.
