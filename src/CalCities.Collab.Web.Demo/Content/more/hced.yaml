# The Housing, Community, and Economic Development Policy Committee. The bills are real; everything said or decided here is made up.
scripts:
- stream: position/202520260AB736
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would ask voters for a $10 billion bond for affordable rental housing and homeownership programs.
  - { by: staff, do: positions.set-tier, with: { tier: Hot } }
  - at: -78 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        Cities must plan for affordable housing but have little money to help build it. The bond would replenish the state's rental,
        homeownership and farmworker housing programs. It creates no local mandate, and voters have the final say.
- stream: position/202520260AB956
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require cities to approve two detached accessory dwelling units on a single-family lot, up from one.
  - { by: staff, do: positions.set-tier, with: { tier: Hot } }
  - at: -40 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Oppose }
      analysis: >-
        The bill doubles the number of detached units that a city must approve on a single-family lot without a hearing. It makes no
        allowance for sewer capacity or evacuation routes. Cities that want to allow a second unit can already do so by ordinance.
- stream: position/202520260AB1294
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require cities to accept one statewide application form for housing projects, and limit what else they can ask for.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words:
        position: OpposeUnlessAmended
        condition: to let cities ask for the studies needed to check a project against their objective standards
      analysis: >-
        A common form would help applicants who work in many cities. But the bill deems an application complete once the form and fees
        are in, which starts legal deadlines before staff may have what they need. Cities should be able to publish a short local
        supplement.
- stream: position/202520260AB748
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: >-
        Would require cities to preapprove plans for houses and multifamily buildings, and to act within 30 days on applications that
        use them.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: SupportIfAmended, condition: to make the program optional for small cities }
      analysis: >-
        Cities already preapprove plans for accessory dwelling units, and the bill extends that idea to houses and multifamily
        buildings. It could shorten plan checks where the same designs come up often. Small cities would have to set up a program that
        few applicants may use.
- stream: position/202520260AB11
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would create a state housing authority to build and own mixed-income housing.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Watch }
      analysis: >-
        The bill creates a state authority to build and own mixed-income housing, and gives cities some say over sites. Its funding is
        left to later legislation. Staff will return when it is clearer how local zoning would apply.
- stream: position/202520260AB557
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would let state-approved plans for factory-built housing be reused in later projects without a second review.
  - at: -61 10:15
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: lower the cost of building homes where local zoning and inspections are unaffected"
- stream: position/202520260AB609
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would exempt housing projects from CEQA if they meet conditions on size, density and location.
  - { by: staff, do: positions.set-tier, with: { tier: Watch } }
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Watch }
      analysis: >-
        The bill exempts housing from CEQA on sites that meet conditions on size, density and location. Member cities are divided on it,
        and much of its subject was taken up in the state budget. Staff will report any amendment that affects local zoning.
- stream: position/202520260AB650
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would have started the housing element process earlier and required the state to say exactly how to fix a rejected draft.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: hced, words: { position: Support }, day: 2025-09-08, print: 20250AB65094AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-09-09, print: 20250AB65094AMD, source: Demonstration }

meetings:
- id: hced-first
  group: hced
  title: Housing, Community, and Economic Development Policy Committee meeting
  starts: -70 10:00
  place: { address: "1400 K Street, Sacramento", room: Assembly hall }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "New housing laws: a briefing for planning staff" }
  - kind: Action
    title: "AB 736: affordable housing bond"
    bill: AB 736
    recommends: { position: Support }
    no: 3
    abstain: 1
- id: hced-second
  group: hced
  title: Housing, Community, and Economic Development Policy Committee meeting
  starts: -32 10:00
  place: { address: "1400 K Street, Sacramento", room: Assembly hall }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: hced-first }
  - { kind: Informational, title: Preparing for the next housing element cycle }
  - kind: Action
    title: "AB 956: two detached ADUs on a single-family lot"
    bill: AB 956
    recommends: { position: Oppose }
    no: 9
    abstain: 2
    rollCall: true
- id: hced-next
  group: hced
  title: Housing, Community, and Economic Development Policy Committee meeting
  starts: +9 10:00
  every: 60
  scheduled: -15 11:00
  posted: -2 15:00
  place: { address: "1400 K Street, Sacramento", room: Assembly hall }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: hced-second }
  - { kind: Informational, title: Update on state housing grants }
  - kind: Action
    title: "AB 1294: statewide application form for housing"
    bill: AB 1294
    recommends:
      position: OpposeUnlessAmended
      condition: to let cities ask for the studies needed to check a project against their objective standards
  - kind: Action
    title: "AB 748: preapproved housing plans"
    bill: AB 748
    recommends: { position: SupportIfAmended, condition: to make the program optional for small cities }
  - kind: Action
    title: "AB 11: state social housing authority"
    bill: AB 11
    recommends: { position: Watch }

threads:
- id: ab736-housing-bond
  group: hced
  title: "AB 736: the housing bond"
  bill: AB 736
  readers: AllMembers
  posts:
  - at: -77 10:40
    by: hced-chair
    text: >-
      Staff recommend that we support the $10 billion housing bond. Before we vote, does anyone have reservations, or something they
      want in our letter?
  - by: hced-member-27
    stance: For
    agree: [hced-member-17, hced-member-01, hced-member-11, hced-member-04]
    text: >-
      No reservations. The hardest part of my job is watching an affordable project get every approval it needs and then sit while the
      developer waits on another funding round. More zoning won't fix that.
  - by: hced-member-03
    stance: For
    agree: [hced-member-19, hced-member-10]
    text: Glad to see farmworker housing in there. Please mention it in the letter so it doesn't get traded away later.
  - by: hced-member-25
    stance: Question
    text: >-
      Will small inland cities see any of this? Competitive programs tend to score on transit access, and we lose those points before
      we've filled in our name.
  - by: staff
    reply: 4
    agree: [hced-member-02, hced-member-26]
    text: >-
      The money goes mostly through existing programs, so their scoring rules would apply. We can ask for fair geographic distribution
      in the support letter without making it a condition.
  - by: hced-member-30
    stance: Against
    text: I'll be voting no. It's a lot of borrowing, and nothing in the bill brings down what each unit costs to build.
  - by: hced-member-18
    stance: For
    reply: 6
    text: >-
      That's a fair criticism, but the state is holding us to affordable housing numbers either way. I'd rather have some money behind
      them.
  acts:
  - at: -69 09:15
    by: hced-chair
    do: threads.close
    with:
      outcome: >-
        The committee voted to recommend Support, and the recommendation goes to the Board. Staff will raise farmworker housing and fair
        access for small and inland cities in the league's letter.
- id: ab1294-one-application
  group: hced
  title: "AB 1294: could you work with one statewide application?"
  bill: AB 1294
  readers: AllMembers
  posts:
  - at: -4 09:05
    by: hced-vice-chair
    text: >-
      AB 1294 is on our next agenda. Cities would have to accept a state form for housing projects, and the application would be
      complete once the form and fees are in. Staff recommend opposing unless we can still ask for the studies we need. Planners, how
      would this go at your counter?
  - by: hced-member-07
    stance: IfAmended
    agree: [hced-member-17, hced-member-27, hced-member-05]
    text: >-
      The form is fine. What worries me is "deemed complete," because that starts the clock. If I can't ask for a drainage study up
      front, I'm reviewing against a deadline without knowing whether the site works.
  - by: hced-member-17
    reply: 2
    text: And the applicant doesn't come out ahead. They find out about the problem after they've paid for a full design.
  - by: hced-member-02
    stance: For
    agree: [hced-member-25]
    text: >-
      Speaking for a very small city, I'd be happy to let the state write and maintain our forms. Keeping them current with every new
      law is more than a small planning staff can do.
  - by: hced-member-21
    stance: Question
    text: How does this work in the coastal zone? A coastal permit needs information that an inland city would never ask for.
  - by: hced-member-35
    stance: IfAmended
    agree: [hced-member-07, hced-member-36, hced-member-14]
    text: >-
      Could we propose a local supplement with a page limit, posted online in advance? That gives the author the predictability the bill
      is after.
  later:
  - by: hced-member-04
    reply: 6
    stance: IfAmended
    text: I like the supplement. Tie each item to an adopted objective standard so nobody can call it a wish list.
  - by: hced-member-13
    text: Don't forget permit software. Every change to the state's form means paying a vendor to rebuild our online application.
  - by: hced-member-20
    reply: 5
    text: We have the same question. I'd like an answer on coastal permits before we vote.
- id: downtown-vacancies
  group: hced
  title: "Empty storefronts downtown: what's worth trying?"
  readers: GroupOnly
  posts:
  - at: -48 13:20
    by: hced-member-12
    stance: Question
    text: >-
      My council wants options for vacant storefronts, and the first idea on the table is a vacancy fee. Has anyone found something that
      works better, or at least faster?
  - by: hced-member-15
    agree: [hced-member-13, hced-member-29, hced-member-39]
    text: >-
      I'd start with your own zoning. A lot of downtown codes require retail on the ground floor, and the people who want the space are
      gyms, clinics and day care. That's a cheap fix.
  - by: hced-member-27
    text: >-
      Be careful with a fee. You need a registry, a definition of vacant, exemptions and an appeals process, and somebody has to staff
      all of it. If it's really a tax, it goes to the voters.
  - by: hced-member-39
    agree: [hced-member-12, hced-member-28]
    text: >-
      Short-term pop-up permits are worth a look. Owners who won't sign a long lease at a lower rent will often take a tenant for a few
      months.
  - by: hced-member-14
    reply: 4
    text: Bring the building official in early on that. A change of occupancy can trigger upgrades that no pop-up can afford.
  - by: hced-member-12
    text: Thanks, all. I'll ask for the zoning change first and hold the fee for later.
  later:
  - by: hced-member-22
    text: "One more idea: walk the block with a commercial broker. They'll tell you why each space is empty, and it's often not the rent."
  - by: hced-member-40
    stance: Question
    text: Has anyone tried grants for grease traps and hoods? Restaurants seem to be the only ones asking about our older buildings.
  - by: hced-member-15
    reply: 2
    text: >-
      To add to my earlier note, look at parking requirements for a change of use. They can stop a deal before it ever reaches the
      council.
