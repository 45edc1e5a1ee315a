# The Community Services Policy Committee. The bills are real; everything said or decided here is made up.
scripts:
- stream: position/202520260SB329
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would give the state 60 days to investigate a complaint about an alcohol or drug treatment facility.
  - at: -78 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        The state licenses treatment facilities, but neighbors bring their complaints to city hall. The bill requires a complaint to be
        assigned within 10 days and investigated within 60, or the delay explained. It places no new duty on cities.
- stream: position/202520260AB750
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require cities to inspect every homeless shelter each year, and withhold state funds from those that don't report.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -40 14:00
    by: staff
    do: positions.recommend
    with:
      words:
        position: OpposeUnlessAmended
        condition: to fund the inspections and allow time to correct a late report before money is withheld
      analysis: >-
        Cities now inspect a shelter when someone complains, and the bill adds an annual inspection and report. A city that misses the
        report would lose state funding, which could close the beds that the bill is meant to improve. Staff recommend asking for
        funding and a period to correct.
- stream: position/202520260SB16
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would tie future state homelessness grants to regional plans for interim housing and to local encampment ordinances.
  - { by: staff, do: positions.set-tier, with: { tier: Hot } }
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: SupportIfAmended, condition: to provide ongoing operating funds and a direct share for smaller cities }
      analysis: >-
        The bill sets regional targets for interim housing and ties future homelessness grants to a plan for meeting them. The money
        depends on later budgets, and counties are only encouraged to share it with smaller cities. Cities need operating funds before
        they commit to new beds.
- stream: position/202520260AB654
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require Los Angeles County to run a phone line for people who are homeless or about to lose their housing.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Watch }
      analysis: >-
        The bill applies only to Los Angeles County and places no duty on cities. A single number could take some calls off city
        dispatchers. Staff will follow it in case it becomes a statewide model.
- stream: position/202520260SB490
  acts:
  - at: -7 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would set deadlines for state investigations of unlicensed treatment facilities, and let counties ask to make site visits.
  - at: -7 14:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: the state should enforce its own licensing rules for treatment facilities"
- stream: position/202520260AB492
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Requires the state to notify a city when it licenses an alcohol or drug treatment facility there.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: cs, words: { position: Support }, day: 2025-02-21, print: 20250AB49299INT, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-03-07, print: 20250AB49299INT, source: Demonstration }
- stream: position/202520260AB424
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Requires the state to acknowledge a complaint about a treatment facility within 10 days and to report how it ended.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: cs, words: { position: Support }, day: 2025-04-01, print: 20250AB42498AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-04-15, print: 20250AB42498AMD, source: Demonstration }
- stream: position/202520260SB456
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Lets artists paint and restore murals without a contractor's license.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: cs, words: { position: Support }, day: 2025-04-14, print: 20250SB45698AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-04-28, print: 20250SB45698AMD, source: Demonstration }

meetings:
- id: cs-first
  group: cs
  title: Community Services Policy Committee meeting
  starts: -69 10:00
  place: { address: "1400 K Street, Sacramento", room: Second floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Grants for parks and libraries }
  - kind: Action
    title: "SB 329: deadlines for treatment facility complaints"
    bill: SB 329
    recommends: { position: Support }
- id: cs-second
  group: cs
  title: Community Services Policy Committee meeting
  starts: -31 10:00
  place: { address: "1400 K Street, Sacramento", room: Second floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: cs-first }
  - { kind: Informational, title: Working with counties on behavioral health }
  - kind: Action
    title: "AB 750: annual inspections of homeless shelters"
    bill: AB 750
    recommends:
      position: OpposeUnlessAmended
      condition: to fund the inspections and allow time to correct a late report before money is withheld
    no: 5
    abstain: 1
    rollCall: true
- id: cs-next
  group: cs
  title: Community Services Policy Committee meeting
  starts: +13 10:00
  every: 60
  scheduled: -15 11:00
  posted: -2 15:00
  place: { address: "1400 K Street, Sacramento", room: Second floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: cs-second }
  - { kind: Informational, title: Services for older adults }
  - kind: Action
    title: "SB 16: homelessness grants and interim housing"
    bill: SB 16
    recommends: { position: SupportIfAmended, condition: to provide ongoing operating funds and a direct share for smaller cities }
  - kind: Action
    title: "AB 654: homelessness phone line in Los Angeles County"
    bill: AB 654
    recommends: { position: Watch }

threads:
- id: ab750-shelter-inspections
  group: cs
  title: "AB 750: annual shelter inspections"
  bill: AB 750
  readers: AllMembers
  posts:
  - at: -38 13:10
    by: cs-chair
    text: >-
      AB 750 would have cities inspect every homeless shelter once a year and report to the state, with funding withheld if we don't.
      Staff recommend opposing unless it's amended. I'm uneasy about how that sounds, so I'd like your views.
  - by: cs-member-19
    stance: For
    agree: [cs-member-33]
    text: >-
      So am I. People in a shelter often won't complain because they're afraid of losing the bed. An annual visit seems like the least
      we can do.
  - by: cs-member-05
    stance: IfAmended
    agree: [cs-member-25, cs-member-15, cs-member-35]
    text: >-
      I have no quarrel with the inspection. It's the penalty. If a report is late, the state holds back money that may be keeping the
      shelter open. Give us notice and a chance to fix it.
  - by: cs-member-14
    stance: Question
    text: We'd have to file even if there were no complaints?
  - by: staff
    reply: 4
    text: >-
      Yes. Today a city with no violations to report can skip it. Under the bill every city files each year, including those that
      received no complaints.
  - by: cs-member-17
    stance: IfAmended
    agree: [cs-member-02, cs-member-30]
    text: >-
      That's how the smallest cities will get caught. They won't know the report exists. And if you contract for building inspection,
      every visit is another invoice.
  - by: cs-member-19
    reply: 3
    stance: IfAmended
    text: I can go along with that, as long as our letter starts by saying we want safe shelters.
  acts:
  - at: -30 09:15
    by: cs-chair
    do: threads.close
    with:
      outcome: >-
        The committee voted to recommend Oppose unless amended, to fund the inspections and allow time to correct a late report before
        money is withheld. The letter will say that cities support safe shelters.
- id: sb16-interim-housing
  group: cs
  title: "SB 16: can you commit to more interim housing?"
  bill: SB 16
  readers: GroupOnly
  posts:
  - at: -6 09:35
    by: cs-vice-chair
    text: >-
      SB 16 is on our next agenda. Regions would get five-year targets for interim housing, and future state grants would depend on a
      plan to meet them. Staff recommend support if it's amended to add operating money and a share for smaller cities.
  - by: cs-member-25
    stance: IfAmended
    agree: [cs-member-05, cs-member-15, cs-member-35, cs-member-01]
    text: >-
      Operating money is the whole question for me. I can find a site, and maybe a grant to build on it. I can't ask a council to open
      beds with no idea how we'll staff them in the third year.
  - by: cs-member-36
    stance: IfAmended
    agree: [cs-member-38, cs-member-14]
    text: >-
      The bill "encourages" counties to share with smaller cities. I'd want something firmer before signing an agreement that commits us
      to the plan.
  - by: cs-member-10
    stance: For
    text: I like that interim housing would count toward the regional housing numbers. That would make these projects an easier vote.
  - by: cs-member-07
    stance: Question
    text: Where do people go afterward? If there's no permanent housing at the other end, the interim beds fill up once and stay full.
  - by: staff
    reply: 5
    text: >-
      The bill's targets don't solve that. We can make the point in our letter and connect it to the league's support for the housing
      bond, AB 736.
  later:
  - by: cs-member-20
    stance: Question
    text: Would a city need a new encampment ordinance, or could an existing one qualify? I'd rather not reopen that debate.
  - by: cs-member-27
    reply: 2
    text: Agreed. The nonprofits that run these sites can't keep staff on one-year contracts either.
  - by: cs-member-31
    stance: IfAmended
    text: I'm with staff on this. Let's lead with the operating funds.
- id: joint-use-fields
  group: cs
  title: Sharing fields and gyms with the school district
  readers: AllMembers
  posts:
  - at: -85 11:00
    by: cs-member-27
    stance: Question
    text: >-
      I'm reworking a joint use agreement with a school district. For those who've been through it, what do you wish you had put in
      writing?
  - by: cs-member-07
    agree: [cs-member-27, cs-member-15, cs-member-05]
    text: >-
      Who cleans the restrooms and who locks the gate. I'm serious. The lawyers spend months on indemnification, and then the disputes
      are all about custodial hours.
  - by: cs-member-21
    agree: [cs-member-06, cs-member-39]
    text: Replacement costs. Turf and lights wear out faster with two users. Have both sides pay into a fund every year.
  - by: cs-member-13
    stance: Question
    text: How do you deal with principals who bump city programs at the last minute?
  - by: cs-member-07
    reply: 4
    text: >-
      Use one shared calendar and require notice for any cancellation. It also helps to meet with the principals every year, because the
      new ones have never seen the agreement.
  - by: cs-member-33
    agree: [cs-member-18]
    text: >-
      Please keep some hours open for unorganized play. In dense neighborhoods the schoolyard is the only park, and the leagues will
      book every minute if you let them.
  later:
  - by: cs-member-16
    text: We'd all benefit from a few sample agreements in the library, if anyone is willing to share.
  - by: cs-member-09
    text: Spell out who pays for water and power. That adds up quickly in the desert.
  - by: cs-member-27
    text: Thanks, everyone. The replacement fund and the shared calendar are going into my draft.
