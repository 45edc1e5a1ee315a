# The Transportation, Communications, and Public Works Policy Committee. The bills are real; everything said or decided here is made up.
scripts:
- stream: position/202520260AB1421
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would have the state report to the Legislature on charging by the mile as an alternative to the gas tax.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -78 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        Gas tax revenue for local streets will fall as vehicles use less fuel. The bill asks for research and recommendations on a
        mileage charge and doesn't impose one. Supporting it lets cities press for a local share and for fair treatment of rural
        drivers.
- stream: position/202520260AB1198
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would apply changes in prevailing wage rates to public works contracts that have already been bid.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -40 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Oppose }
      analysis: >-
        Today the wage determination in effect when a project is advertised holds for that contract. The bill would apply later changes
        as well, so bidders would price in the risk or ask for change orders. Projects paid for with fixed grants have no way to absorb
        that.
- stream: position/202520260AB891
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would have Caltrans try quick, low-cost improvements on state highways.
  - at: -104 14:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: make state highways safer where they serve as city streets. See /library/policy/2/7.2."
- stream: position/202520260AB647
  acts:
  - at: -3 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would let cities in Alameda and Los Angeles counties run their own programs to dispose of abandoned RVs.
  - at: -3 10:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: give cities the authority to keep their streets clear of abandoned vehicles"
- stream: position/202520260AB431
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would have Caltrans plan statewide for air taxi landing sites and electric aircraft charging.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: SupportIfAmended, condition: to state that cities keep zoning authority over landing sites }
      analysis: >-
        Caltrans would plan for landing sites and charging for electric aircraft. A statewide plan would help cities that are approached
        by operators. The bill protects federal and airport authority, and it should be just as clear about local land use.
- stream: position/202520260SB720
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Lets cities run red light camera programs that send a civil penalty to the vehicle's owner.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: tcpw, words: { position: Support }, day: 2025-09-05, print: 20250SB72094AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-09-08, print: 20250SB72094AMD, source: Demonstration }
- stream: position/202520260AB544
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Requires a rear reflector or light on e-bikes at all hours, and lets minors clear a helmet ticket with a safety course.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: tcpw, words: { position: Support }, day: 2025-04-04, print: 20250AB54497AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-04-18, print: 20250AB54497AMD, source: Demonstration }

meetings:
- id: tcpw-first
  group: tcpw
  title: Transportation, Communications, and Public Works Policy Committee meeting
  starts: -69 10:00
  place: { address: "1400 K Street, Sacramento", room: First floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: The condition of local streets and roads }
  - kind: Action
    title: "AB 1421: study of a road usage charge"
    bill: AB 1421
    recommends: { position: Support }
    no: 5
    abstain: 1
- id: tcpw-second
  group: tcpw
  title: Transportation, Communications, and Public Works Policy Committee meeting
  starts: -31 10:00
  place: { address: "1400 K Street, Sacramento", room: First floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: tcpw-first }
  - { kind: Informational, title: Broadband permits in the public right-of-way }
  - kind: Action
    title: "AB 1198: prevailing wage changes after bid"
    bill: AB 1198
    recommends: { position: Oppose }
    no: 4
    abstain: 2
    rollCall: true

threads:
- id: ab1421-road-charge
  group: tcpw
  title: "AB 1421: studying a charge by the mile"
  bill: AB 1421
  readers: AllMembers
  posts:
  - at: -76 10:20
    by: tcpw-chair
    text: >-
      Staff recommend supporting AB 1421, which asks for a report on a road usage charge. It doesn't create one. I know this is a touchy
      subject back home for some of you, so let's air it before the meeting.
  - by: tcpw-member-07
    stance: For
    agree: [tcpw-member-27, tcpw-member-25, tcpw-member-17]
    text: >-
      Pavement programs depend on the gas tax, and cars burn less gas every year. They still wear out the road. I'd like to be in the
      room when the replacement is designed.
  - by: tcpw-member-09
    stance: Against
    agree: [tcpw-member-24, tcpw-member-02]
    text: >-
      My residents drive a long way to work because that's where they can afford to live. They'll hear "mileage tax" and nothing else. I
      can't vote for it.
  - by: tcpw-member-27
    reply: 3
    text: >-
      They're paying by the mile now, through the pump, and more than most if they drive an older truck. The study could show they'd
      come out ahead.
  - by: tcpw-member-16
    stance: Question
    text: Is there any guarantee that cities keep their share?
  - by: staff
    reply: 5
    agree: [tcpw-member-16, tcpw-member-05]
    text: >-
      No. The bill only calls for research and recommendations. Our letter would ask that the report address the local share, rural
      drivers and privacy.
  - by: tcpw-member-38
    stance: For
    text: With those three points in the letter, I'm a yes.
  acts:
  - at: -68 09:15
    by: tcpw-chair
    do: threads.close
    with:
      outcome: >-
        The committee voted to recommend Support, over objections from some rural members. The league's letter will ask that the study
        cover the local share of revenue, rural drivers and privacy.
- id: city-copper-lines
  group: tcpw
  title: "Before the AB 2443 vote: what does your city still run on copper?"
  readers: AllMembers
  posts:
  - at: -4 10:30
    by: tcpw-member-25
    stance: Question
    text: >-
      With AB 2443 coming to the committee, I'd like to get a handle on the cost to cities as customers. If you've taken inventory of
      your own phone lines, what should the rest of us be looking for?
  - by: tcpw-member-27
    agree: [tcpw-member-07, tcpw-member-17, tcpw-member-15]
    text: >-
      Lift stations and well sites. The alarm dialers were put in long ago and nobody thinks about them until one fails to call. After
      that, check elevator phones and fire panels.
  - by: tcpw-member-15
    agree: [tcpw-member-25, tcpw-member-35]
    text: Start with the phone bill. Have someone call every number on it and see what answers. You'll probably find a few you can cancel.
  - by: tcpw-member-17
    text: >-
      Cellular replacements are fine where there's a signal. On the rural coast, pump stations tend to sit in exactly the low spots that
      don't have one.
  - by: tcpw-member-07
    reply: 4
    text: Licensed radio is an option there, though it's a capital project and needs its own backup power.
  - by: tcpw-member-14
    stance: Question
    text: Does anyone know whether the fire marshal has to sign off when a panel moves to cellular?
  later:
  - by: tcpw-member-35
    reply: 6
    text: Plan on a permit and a test for each panel. I'd ask your fire marshal before you order anything.
  - by: tcpw-member-04
    text: Check older traffic signals too. Some still talk to each other over leased lines.
  - by: tcpw-member-25
    text: Good list. I'll bring it to the meeting, since it backs up the request that carriers pay for the changeover.
- id: single-bids
  group: tcpw
  title: Getting only one bid on paving jobs
  readers: GroupOnly
  posts:
  - at: -24 09:25
    by: tcpw-member-12
    stance: Question
    text: >-
      What do you do when a paving job draws one bid and it's well over the estimate? Rebidding costs months, and I'm not sure we'd do
      any better.
  - by: tcpw-member-27
    agree: [tcpw-member-07, tcpw-member-17, tcpw-member-05]
    text: >-
      Call the contractors who pulled plans and didn't bid. They'll usually tell you why. Often it's the schedule, or they were already
      booked by the time you advertised.
  - by: tcpw-member-36
    agree: [tcpw-member-12, tcpw-member-34]
    text: Try bundling with a neighboring city or the county. A small job isn't worth moving a crew for, but three together might be.
  - by: tcpw-member-07
    reply: 3
    text: >-
      That works if one agency leads and each city has its own bid schedule. Agree in advance on what happens if one of you has to drop
      out.
  - by: tcpw-member-05
    text: Look at how fast you pay, too. Contractors know which cities are slow, and they price it in.
  - by: tcpw-member-28
    stance: Question
    text: Would AB 1198 make this worse?
  - by: staff
    reply: 6
    text: >-
      We think so. Bidders would have to allow for wage changes after the bid. That's the main reason the committee recommended opposing
      it.
  later:
  - by: tcpw-member-17
    text: A flexible start date helps a lot in remote areas. Give them a window and a fixed number of working days once they begin.
  - by: tcpw-member-21
    text: Make sure the estimate is current before you reject the bid. Sometimes the bidder is right.
  - by: tcpw-member-12
    text: I'll ask our engineer to make those calls and talk to the county about a joint bid.
