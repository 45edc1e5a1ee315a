meetings:
- id: eq-next
  group: eq
  title: "Environmental Quality: next meeting"
  starts: +5 10:00
  scheduled: -15 11:00
  posted: -2 15:00
  every: 60
  coming: 29
  place: &office { address: "1400 K Street, Sacramento", room: First floor meeting room, hasCaptions: true }
  items:
  - &welcome { kind: Informational, title: Welcome and introductions }
  - &comment { kind: PublicComment, title: Public comment }
  - { kind: Consent, title: "SB 72: targets for the state’s water supply", bill: SB 72, recommends: { position: Watch } }
  - { kind: Consent, title: "AB 306: building standards", bill: AB 306, recommends: { position: Oppose } }
  - kind: Action
    title: "SB 594: public hearings on new landfills"
    description: The committee hears the staff report and decides which position to recommend to the Board of Directors.
    presenter: Legislative Advocate
    time: 30 minutes
    bill: SB 594
    recommends: { position: SupportIfAmended, condition: the state defines which communities count as overburdened }
    files:
    - { name: SB 594 staff report, file: sb594-staff-report.pdf, isReport: true, isPublic: true }
    - { name: SB 594 talking points, file: sb594-talking-points.pdf }

# Items can be postponed to this one.
- id: eq-later
  group: eq
  title: "Environmental Quality: later meeting"
  starts: +48 10:00
  scheduled: -15 11:00
  place: *office
  items: [*comment]

# The thread on AB 2443 sends its motion here before the agenda is posted.
- id: tcpw-next
  group: tcpw
  title: "Transportation, Communications, and Public Works: next meeting"
  starts: +9 10:00
  scheduled: -15 11:00
  posted: -2 15:00
  every: 60
  place: *office
  items: [*comment]

- id: assembly-next
  group: general-assembly
  chair: board-president
  title: General Assembly
  starts: +14 10:00
  scheduled: -15 11:00
  posted: -2 15:00
  every: 60
  place: { address: "1400 K Street, Sacramento", room: Assembly hall, hasCaptions: true }
  items:
  - { kind: Informational, title: Report of the credentials committee }
  - *comment
  - kind: Action
    title: "Resolution: a fund for local roads and bridges"
    recommends: { text: The cities ask the Legislature for a lasting fund for local roads and bridges }

- id: rt-last
  group: rt
  title: "Revenue and Taxation: last meeting"
  starts: -20 10:00
  place: &upstairs { address: "1400 K Street, Sacramento", room: Second floor meeting room, hasCaptions: true }
  items:
  - *welcome
  - *comment
  - { kind: Informational, title: State budget update }
  - kind: Action
    title: Letter on the state budget
    recommends: { text: Ask staff to draft a letter urging the Legislature to protect local revenues in the state budget }
    no: 3
    rollCall: true
  acts:
  - at: -19 09:30
    by: clerk
    do: meetings.add-paragraph
    with: { line: 1, part: 4, words: "Staff present: the legislative staff and the clerk." }
  - { by: clerk, do: meetings.publish-minutes, with: { includesDraft: true } }

# Its agenda is empty, and can be copied from the last.
- id: rt-next
  group: rt
  title: "Revenue and Taxation: next meeting"
  starts: +40 10:00
  scheduled: -15 11:00
  every: 60
  place: *upstairs
  acts:
  - { by: rt-chair, do: meetings.excuse, with: { seat: rt-member-03 } }

scripts:
- stream: group/eq
  acts:
  - at: -108 10:00
    do: groups.set-rules
    with:
      rules:
        order: Rosenberg
        quorum: { share: &half { numerator: 1, denominator: 2 }, exceed: true, of: Seats }
        main: { base: Cast, share: *half, exceed: true, abstentions: Ignored }
        tie: Fails
        notVotingIsPresent: true
        remoteMakesRollCall: true
        objectionSeconds: 5
        tally: Live
        noticeHours: 72
        specialNoticeHours: 24
        allowsVoiceVote: true
