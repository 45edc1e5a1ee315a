# What happens while someone is looking.
replies:
- Thanks for adding this. It helps to know where your city stands before we vote.
- Good to hear from another city on this. I'll run it by our city manager and report back.
- That's useful. Has your council talked about it yet?
- I hadn't thought of it that way. Please bring it up at the meeting, too.
- Thanks. I'll pass this along to our division.

# "no" and "abstain" count among about 35 members. The story's bill comes last, unless its tour asks for it.
liveMeeting:
  id: eq-live
  group: eq
  chair: eq-vice-chair
  title: "Environmental Quality: special meeting"
  isSpecial: true
  starts: now
  place: { address: "1400 K Street, Sacramento", video: "https://video.example.org/environmental-quality", hasCaptions: true }
  items:
  - { kind: Action, title: "AB 66: a second way out in a wildfire", bill: AB 66, recommends: { position: Support }, no: 9, abstain: 1 }
  - kind: Action
    title: "SB 601: water permits"
    bill: SB 601
    recommends: { position: OpposeUnlessAmended, condition: to leave municipal stormwater and wastewater permits under current law }
    no: 16
    abstain: 1
  - { kind: Action, title: "AB 762: disposable vapes", bill: AB 762, recommends: { position: Support }, no: 3 }
  - { kind: Action, title: "SB 72: water supply targets", bill: SB 72, moved: { position: Support }, no: 18, abstain: 2 }
  - { kind: Action, title: "AB 1153: illegal dumping", bill: AB 1153, recommends: { position: Support }, no: 6, abstain: 3 }
  - { kind: Action, title: "SB 594: public hearings on new landfills", bill: SB 594, no: 13, abstain: 1 }

# A meeting that begins when a visitor comes can't be noticed a day ahead.
scripts:
- stream: group/eq
  acts:
  - at: -107 10:00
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
        specialNoticeHours: 0
        allowsVoiceVote: true
        hasPublicGallery: true
