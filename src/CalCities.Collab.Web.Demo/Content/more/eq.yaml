# The Environmental Quality Policy Committee. The bills are real; everything said or decided here is made up.
scripts:
- stream: position/202520260AB762
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would ban the sale of disposable vapes that have a built-in battery.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -78 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        Disposable vapes hold a lithium battery that can't be removed, so they start fires in trucks and sorting plants and are costly
        to handle as hazardous waste. The bill stops them at the point of sale. Cities may enforce the ban but aren't required to.
- stream: position/202520260SB601
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would apply Clean Water Act permit rules under state law to waters that lost federal protection, and adjust penalties each year.
  - { by: staff, do: positions.set-tier, with: { tier: Hot } }
  - at: -40 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: OpposeUnlessAmended, condition: to leave municipal stormwater and wastewater permits under current law }
      analysis: >-
        The bill would treat many state waters as if they were federally protected, with the permits and enforcement that follow. Cities
        share the goal, but the bill could reopen stormwater and wastewater permits, and stormwater has no ready source of revenue.
        Leaving municipal permits under current law would remove our objection.
- stream: position/202520260SB501
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would add larger batteries, such as those in e-bikes, to the recycling program that battery producers pay for.
  - at: -104 14:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: producers should pay to collect and recycle the hazardous products they sell. See /library/policy/2/2.3."
- stream: position/202520260AB1153
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would let state cleanup money pay for removing abandoned RVs and for local enforcement against illegal dumping.
  - at: -104 14:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: the state should help cities pay for cleaning up illegal dumping"
- stream: position/202520260AB66
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would exempt from CEQA a second evacuation road for a subdivision, where the state forestry board has recommended one.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        Some subdivisions in fire-prone areas have only one way out. The bill exempts a second route from CEQA when the state forestry
        board has recommended it, after a public meeting. Using the exemption would be the city's choice.
- stream: position/202520260AB996
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Lets coastal cities consult the state early on their sea level rise plans and build on work they have already done.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: eq, words: { position: Support }, day: 2025-06-05, print: 20250AB99695AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-06-20, print: 20250AB99695AMD, source: Demonstration }
- stream: position/202520260SB454
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would have created a state fund to help water and sewer agencies remove PFAS.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: eq, words: { position: Support }, day: 2025-09-03, print: 20250SB45495AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-09-04, print: 20250SB45495AMD, source: Demonstration }
- stream: position/202520260SB496
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would have exempted emergency support vehicles from the zero-emission fleet rule and set up appeals for denied exemptions.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: eq, words: { position: Support }, day: 2025-04-17, print: 20250SB49698AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-05-01, print: 20250SB49698AMD, source: Demonstration }

meetings:
- id: eq-first
  group: eq
  title: Environmental Quality Policy Committee meeting
  starts: -70 10:00
  place: { address: "1400 K Street, Sacramento", room: First floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Organic waste collection: what cities are learning" }
  - kind: Action
    title: "AB 762: ban on disposable vapes"
    bill: AB 762
    recommends: { position: Support }
    no: 2
    abstain: 1
- id: eq-second
  group: eq
  title: Environmental Quality Policy Committee meeting
  starts: -32 10:00
  place: { address: "1400 K Street, Sacramento", room: First floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: eq-first }
  - { kind: Informational, title: Update on state packaging and recycling rules }
  - kind: Action
    title: "SB 601: state permits for discharges to water"
    bill: SB 601
    recommends: { position: OpposeUnlessAmended, condition: to leave municipal stormwater and wastewater permits under current law }
    no: 7
    abstain: 1
    rollCall: true
  - kind: Action
    title: Policy on producer responsibility
    recommends:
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
    no: 1

threads:
- id: eq-battery-policy
  group: eq
  title: Do we need a policy on battery storage?
  readers: AllMembers
  posts:
  - at: -12 10:20
    by: eq-member-17
    text: >-
      We have two applications for large battery storage sites, and I expect bills on who approves them. The policy book says nothing
      about it, so staff would have to wait for the Board each time.
  - by: eq-vice-chair
    text: I agree that it's a gap. Propose some wording, and we can put it on an agenda.
  acts:
  - at: -10 09:40
    by: eq-member-17
    do: threads.propose
    with:
      words:
        text: Cities should decide where battery storage is built, and local fire officials should review each site's safety plan.
        policy: { book: policy, action: Add, chapter: Environmental Quality }
- id: ab762-disposable-vapes
  group: eq
  title: "AB 762: should we back a ban on disposable vapes?"
  bill: AB 762
  readers: AllMembers
  posts:
  - at: -77 09:10
    by: eq-chair
    text: >-
      AB 762 is our action item at the next meeting, and staff recommend support. I'd especially like to hear from anyone who runs
      collection or a hazardous waste program.
  - by: eq-member-07
    stance: For
    agree: [eq-member-17, eq-member-27, eq-member-15, eq-vice-chair]
    text: >-
      Please support it. A lithium battery that gets crushed in a packer truck can set the whole load on fire, and the driver's only
      option is to dump it in the street. These things are sealed shut, so even a resident who wants to do the right thing can't take
      the battery out.
  - by: eq-member-27
    stance: For
    reply: 2
    text: >-
      And when they do get turned in, it's a battery and liquid nicotine in one piece. We pay hazardous waste rates to ship something
      that sold for a few dollars.
  - by: eq-member-10
    stance: Question
    text: Who enforces this? I don't have code officers to spare for checking shelves at smoke shops.
  - by: staff
    reply: 4
    agree: [eq-member-10, eq-member-26]
    text: >-
      Cities may enforce it but don't have to. The state could also suspend the seller's tobacco license, which is likely to be the
      bigger deterrent.
  - by: eq-member-30
    stance: Against
    text: >-
      I'm not convinced. The shops that follow the rules will lose the sales, people will order online, and the same vapes will end up
      in the same trash cans.
  - by: eq-member-19
    stance: For
    agree: [eq-member-01, eq-member-06]
    text: Some will, sure. I'd still take fewer of them on the beach and in the storm drains. Support.
  acts:
  - { at: -77 09:11, by: eq-chair, do: threads.announce, with: { id: p1 } }
  - at: -69 09:15
    by: eq-chair
    do: threads.close
    with:
      outcome: >-
        The committee voted to recommend Support, and the recommendation goes to the Board. Members pointed to battery fires and
        disposal costs. Enforcement is optional for cities.
- id: sb72-water-targets
  group: eq
  title: "SB 72: what would a statewide supply target mean for us?"
  bill: SB 72
  readers: AllMembers
  posts:
  - at: -5 09:20
    by: eq-vice-chair
    text: >-
      SB 72 is on the consent calendar for our next meeting, with a Watch position. It would put long-term supply targets in the
      California Water Plan. If you think we should do more than watch, say so here and we can pull it for discussion.
  - by: eq-member-14
    stance: For
    agree: [eq-member-13, eq-member-30, eq-member-29]
    text: >-
      I'd pull it. Valley cities are being told to plan for more housing and pump less groundwater at the same time. Somebody at the
      state level needs to say where the water is going to come from.
  - by: eq-member-17
    stance: Question
    text: >-
      Does recycled water count toward the target? If this turns into a list of reservoirs, it doesn't do much for the cities that are
      investing in reuse.
  - by: staff
    reply: 3
    text: >-
      We'll put that question to the author's office, along with stormwater capture and groundwater recharge, and report back at the
      meeting.
  - by: eq-member-15
    agree: [eq-member-18, eq-member-09]
    text: >-
      Watch seems right to me for now. I've seen planning goals turn into local mandates a few years later, and ratepayers cover the
      difference. I'd want to see who pays before we put our name on it.
  - by: eq-member-26
    stance: IfAmended
    text: >-
      Down here it all comes from one river, so a statewide number doesn't tell us much. I could support it if the targets were set by
      region.
  later:
  - by: eq-member-23
    reply: 6
    text: Same in the rest of the desert. Regional targets would get my vote too.
  - by: eq-member-03
    stance: For
    text: Small coastal systems can't build a new supply on their own. If a target brings state money with it, I'm interested.
  - by: eq-member-05
    text: That's enough interest to discuss it. I'll ask to have it pulled from consent.
- id: ab306-local-standards
  group: eq
  title: "AB 306: which local building standards would you miss?"
  bill: AB 306
  readers: AllMembers
  posts:
  - at: -12 10:05
    by: eq-member-31
    stance: Question
    text: >-
      The league opposes AB 306, and I'm working on our letter. I'd like to give the committee practical examples instead of another
      paragraph about local control. What would you be unable to do if residential standards were frozen until 2031?
  - by: eq-member-25
    stance: Against
    agree: [eq-member-09, eq-member-15]
    text: >-
      Snow loads and ice. The statewide code isn't written with mountain towns in mind, and we learn something from every heavy storm. I
      don't want to wait years to act on it.
  - by: eq-member-36
    stance: Against
    agree: [eq-member-06, eq-member-28, eq-member-34]
    text: Ember-resistant vents, eaves and fencing. The research keeps moving, and residents expect us to keep up with it.
  - by: eq-member-24
    text: >-
      I'll be the odd one out. Builders working across several cities have a point when they say every counter has different rules. Our
      letters will go over better if we admit that.
  - by: eq-member-05
    reply: 4
    agree: [eq-member-31, eq-member-22]
    text: >-
      Agreed. I'd say plainly that we share the goal on cost, then ask to keep amendments that rest on findings about climate, geology
      or topography.
  - by: eq-member-23
    stance: Against
    text: Please put extreme heat on the list. Shade and cool roofs are a safety issue in the desert, especially for older people.
  later:
  - by: eq-member-08
    text: It helps to have the building official read the letter before it goes out. They'll have better examples than the council does.
  - by: eq-member-20
    reply: 3
    text: Add defensible space to that. It's hard to separate from the building requirements in practice.
  - by: eq-member-31
    text: This is what I needed, thank you. I'll lead with fire and heat, and acknowledge the cost concern up front.
