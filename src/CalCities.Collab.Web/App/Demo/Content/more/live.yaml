# What happens while someone is looking.
replies:
- Thanks for adding this. I'd like staff to cover it in their report.
- Good to hear from another city on this. I'll run it by our city manager and report back.
- That's useful. Has your council talked about it yet?
- I hadn't thought of it that way. Please bring it up at the meeting, too.
- Thanks. I'll pass this along to our division.

# None of its business is a bill, so no position changes however often it meets.
liveMeeting:
  id: eq-live
  group: eq
  chair: eq-vice-chair
  title: "Environmental Quality: special meeting"
  isSpecial: true
  starts: now
  place: { address: "1400 K Street, Sacramento", video: "https://video.example.org/environmental-quality", hasCaptions: true }
  items:
  - kind: Action
    title: Survey on organic waste costs
    recommends: { text: Ask staff to survey member cities on what organic waste collection costs them }
  - kind: Action
    title: Working group on wildfire
    recommends: { text: Form a working group of seven members on home hardening and defensible space }
  - kind: Action
    title: Invitation to CalRecycle
    recommends: { text: Invite CalRecycle to brief the committee on the packaging rules at its next meeting }
  - kind: Action
    title: Guide to zero-emission fleets
    recommends: { text: Ask staff to prepare a short guide to buying zero-emission trucks for small cities }
  - kind: Action
    title: Joint session on stormwater
    recommends: { text: Hold a joint session with Revenue and Taxation on paying for stormwater projects }
  - kind: Action
    title: Site visit
    recommends: { text: Visit a water recycling plant as part of the committee’s next in-person meeting }

# A meeting that begins when a visitor comes can't be noticed a day ahead.
scripts:
- stream: group/eq
  acts:
  - at: -107 10:00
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
        specialNoticeHours: 0
        allowsVoiceVote: true
        hasPublicGallery: true
