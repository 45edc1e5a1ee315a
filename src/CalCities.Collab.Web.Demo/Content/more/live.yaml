# What happens while someone is looking.
replies:
- Thanks for adding this. It helps to know where your city stands before we vote.
- Good to hear from another city on this. I'll run it by our city manager and report back.
- That's useful. Has your council talked about it yet?
- I hadn't thought of it that way. Please bring it up at the meeting, too.
- Thanks. I'll pass this along to our division.

# Members write these in the live meeting when a discussion has no later posts of its own left.
remarks:
- Our city manager looked at this last week and came to the same view.
- Could staff tell us afterward how many cities this would reach?
- That last speaker made the point better than I would have.
- Whatever we decide, I'd like our reasons to be in the letter.
- I'd like to hear from one of the smaller cities before we vote.
- Please send the staff report to the divisions too. Ours meets next week.
- I'm ready to vote when the chair is.

# Each item of the live meeting has an open discussion. The story's bill has its own.
threads:
- id: ab66-second-way-out
  group: eq
  bill: AB 66
  title: "AB 66: a second way out in a wildfire"
  readers: GroupOnly
  posts:
  - at: -6 09:20
    by: eq-chair
    text: >-
      AB 66 would exempt some new emergency roads out of subdivisions from environmental review. Staff recommend support. Where do you
      stand?
  - by: eq-member-05
    stance: For
    text: >-
      We have neighborhoods with one road out. A year of review is a year with one road.
  - by: eq-member-13
    stance: Against
    text: >-
      An exemption with no review at all worries me. Some of these roads would cross creeks.
  sides:
  - stance: For
    members: [eq-member-01, eq-member-03, eq-member-04, eq-member-06, eq-member-07, eq-member-09, eq-member-10,
      eq-member-14, eq-member-15, eq-member-16, eq-member-18, eq-member-19, eq-member-22, eq-member-24,
      eq-member-25, eq-member-27]
  - stance: IfAmended
    members: [eq-member-11, eq-member-17, eq-member-20, eq-member-23]
  - stance: Against
    members: [eq-member-26, eq-member-28, eq-member-29, eq-member-30]
  later:
  - by: eq-member-08
    stance: For
    text: >-
      Our fire chief asked me to say that the department is for it.
  - by: eq-member-21
    stance: IfAmended
    text: >-
      I could vote yes if the road stays closed to everyday traffic.
- id: sb601-water-permits
  group: eq
  bill: SB 601
  title: "SB 601: what would new water permits cost us?"
  readers: GroupOnly
  posts:
  - at: -5 10:05
    by: eq-chair
    text: >-
      SB 601 would put more discharges under state permits. Staff recommend that we oppose it unless city stormwater and wastewater
      permits stay as they are.
  - by: eq-member-07
    stance: Against
    text: >-
      We just finished five years of work on our current permit. We can’t start over.
  - by: eq-member-19
    stance: For
    text: >-
      Our beaches close after every storm. Somebody has to cover the creeks that lost federal protection.
  sides:
  - stance: For
    members: [eq-member-01, eq-member-06, eq-member-09, eq-member-15, eq-member-22, eq-member-27]
  - stance: IfAmended
    members: [eq-member-03, eq-member-05, eq-member-08, eq-member-10, eq-member-11, eq-member-13, eq-member-14,
      eq-member-17, eq-member-20]
  - stance: Against
    members: [eq-member-18, eq-member-21, eq-member-23, eq-member-24, eq-member-25, eq-member-26, eq-member-28,
      eq-member-29, eq-member-30]
  later:
  - by: eq-member-16
    stance: IfAmended
    text: >-
      Leave our existing permits alone and I have no quarrel with the rest.
  - by: eq-member-04
    stance: Against
    text: >-
      The cost lands on ratepayers, and we can’t raise stormwater fees without an election.
- id: ab762-before-the-vote
  group: eq
  bill: AB 762
  title: "AB 762: anything new before we vote again?"
  readers: GroupOnly
  posts:
  - at: -4 14:30
    by: eq-chair
    text: >-
      AB 762 is back on our agenda. We supported the ban on disposable vapes last time. Has anything changed for your city?
  - by: eq-member-07
    stance: For
    text: >-
      We had another truck fire last month, so no change here.
  - by: eq-member-30
    stance: Against
    text: >-
      I still think that the sales will just move online.
  sides:
  - stance: For
    members: [eq-member-01, eq-member-03, eq-member-04, eq-member-05, eq-member-06, eq-member-08, eq-member-09,
      eq-member-11, eq-member-13, eq-member-14, eq-member-15, eq-member-16, eq-member-17, eq-member-18,
      eq-member-19, eq-member-20, eq-member-21, eq-member-22]
  - stance: IfAmended
    members: [eq-member-23, eq-member-24]
  - stance: Against
    members: [eq-member-25]
  later:
  - by: eq-member-27
    stance: For
    text: >-
      Our drop-off site took in twice as many this winter as last.
  - by: eq-member-10
    stance: For
    text: >-
      Enforcement is still optional for cities, which was my one worry.
- id: sb72-before-the-vote
  group: eq
  bill: SB 72
  title: "SB 72: should we back the supply targets?"
  readers: GroupOnly
  posts:
  - at: -3 11:10
    by: eq-chair
    text: >-
      SB 72 would have the state set long-term targets for new water supply. Staff make no recommendation, so it is up to us.
  - by: eq-member-09
    stance: For
    text: >-
      We plan thirty years ahead for water. The state should too.
  - by: eq-member-22
    stance: Against
    text: >-
      A target without money turns into a mandate on us later.
  sides:
  - stance: For
    members: [eq-member-01, eq-member-03, eq-member-05, eq-member-07, eq-member-11, eq-member-15, eq-member-19,
      eq-member-27]
  - stance: IfAmended
    members: [eq-member-04, eq-member-06, eq-member-08, eq-member-10, eq-member-13]
  - stance: Against
    members: [eq-member-16, eq-member-17, eq-member-18, eq-member-20, eq-member-21, eq-member-23, eq-member-24,
      eq-member-26, eq-member-28, eq-member-29, eq-member-30]
  later:
  - by: eq-member-14
    stance: IfAmended
    text: >-
      I’d want it to say that the targets don’t bind local agencies.
  - by: eq-member-25
    stance: For
    text: >-
      Recycled water counts toward the target, and that helps our project.
- id: ab1153-illegal-dumping
  group: eq
  bill: AB 1153
  title: "AB 1153: state help with illegal dumping"
  readers: GroupOnly
  posts:
  - at: -2 15:40
    by: eq-chair
    text: >-
      AB 1153 would let the state’s cleanup fund pay for more kinds of illegal dumping, including abandoned vehicles. Staff recommend
      support.
  - by: eq-member-03
    stance: For
    text: >-
      Hauling away one abandoned motor home costs us more than a month of street sweeping.
  - by: eq-member-18
    stance: IfAmended
    text: >-
      Small cities never win these grants. I’d like a share set aside for us.
  sides:
  - stance: For
    members: [eq-member-01, eq-member-04, eq-member-05, eq-member-06, eq-member-07, eq-member-08, eq-member-09,
      eq-member-10, eq-member-11, eq-member-13, eq-member-14, eq-member-15, eq-member-16, eq-member-17,
      eq-member-19, eq-member-20]
  - stance: IfAmended
    members: [eq-member-21, eq-member-22, eq-member-23, eq-member-25]
  - stance: Against
    members: [eq-member-26, eq-member-28, eq-member-30]
  later:
  - by: eq-member-24
    stance: For
    text: >-
      Our crews clear the same three sites every week. Any help is welcome.
  - by: eq-member-29
    stance: Against
    text: >-
      It spreads the same money over more uses, so the old landfills get less.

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
  - { kind: Action, title: "SB 594: hearings on new landfills", bill: SB 594, no: 13, abstain: 1 }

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
