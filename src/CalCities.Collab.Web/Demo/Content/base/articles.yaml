# The public pages. None of this is the league's own word.
scripts:
- stream: article/mission
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: Mission, vision and beliefs
        summary: What the league is and what it stands for.
        body: >-
          The league is California’s cities, working together since 1898. City officials set its course, and its staff carry that to the
          Legislature, the agencies and the courts.


          # Mission


          Keep decisions about a city with the people who live there, and give their officials the means to decide well.


          # Vision


          No state law that touches cities is written without them.


          # What we believe


          - The government you can walk to is the one you can hold to account.

          - Public business belongs in public.

          - A new duty needs the money to carry it out.

          - Cities differ, and good law leaves room for that.
- stream: article/membership
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: Membership and benefits
        summary: When a city joins, all of its officials belong.
        body: |
          Your city pays the dues. Every council member and staff member can then take part.

          # What you get

          - **A say.** Sit on a [policy committee](/league?kind=committees). Your city also has a vote in the General Assembly.
          - **Early warning.** Follow a bill and hear when it changes or is set for a hearing.
          - **A head start.** Turn a sample into [your city’s letter](/advocacy) in minutes.
          - **Colleagues.** Ask people who have already solved your problem.

          # Is it worth the dues?

          [See the results](/delivers), with the losses counted beside the wins.
- stream: article/fppc
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: FPPC compliance
        summary: The league’s campaign disclosures, posted under Government Code section 84222.5.
        body: >-
          A nonprofit that is partly funded by local agencies must report certain campaign spending, and post those reports on its own
          website. A filing stays here even after it is amended.


          This demonstration makes up no filings. To try posting one, sign in as league staff.
- stream: article/group.coastal-cities-group
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: Coastal Cities Group
        summary: Cities in the coastal zone work on the coast's own matters. It takes no positions of its own.
        body: >-
          Cities in the coastal zone share a second planning authority, the Coastal Commission. Here they compare notes on permits, sea
          level rise and public access. Six regions each have two seats on the group’s Leadership Committee.
- stream: article/group.rural-city-information-exchange
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: Rural City Information Exchange
        summary: Small and rural cities learn from each other. It takes no votes.
        body: >-
          In a small city, one person often does three jobs. Members suggest the topics, and whoever has tried something tells the
          others how it went.
- stream: article/2026-housing
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Build homes, and plan them locally
        summary: Help cities plan for more housing, and let them set standards that fit their land.
        priority: { year: 2026, rank: 1, bills: [AB 306, AB 2002] }
- stream: article/2026-homelessness
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Fund a lasting answer to homelessness
        summary: Shelter and services need money that cities can count on from one year to the next.
        priority: { year: 2026, rank: 2, bills: [] }
- stream: article/2026-climate
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Prepare for fire, flood and drought
        summary: Secure water supplies, and protect neighborhoods before disaster strikes.
        priority: { year: 2026, rank: 3, bills: [SB 72, SB 594] }
- stream: article/2025-revenue
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Protect local revenue
        summary: Cities should be able to collect what voters approved.
        priority: { year: 2025, rank: 1, bills: [SB 346, SB 63] }
- stream: article/2025-land-use
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Keep land use decisions local
        summary: State goals should respect adopted local plans.
        priority: { year: 2025, rank: 2, bills: [SB 79, AB 648] }
- stream: article/applications-are-open
  acts:
  - at: -8 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: Policy committees are taking applications
        summary: Seven committees have open seats, and one form reaches everyone who appoints.
        body: |
          You don’t need to be an expert. Committees need people who know what a bill would do in their own city.

          Expect about three meetings a year. [Apply now](/apply), and you will hear at each step.
- stream: article/short-term-rentals
  acts:
  - at: -45 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: Short-term rental bill becomes law
        summary: SB 346 helps cities find the rentals that owe them lodging tax.
        body: >-
          A city can now require booking platforms to report the addresses of rentals within its limits. It must adopt an ordinance
          first, so talk to your city attorney.


          [See the year’s other results](/delivers).
- stream: article/a-letter-that-gets-read
  acts:
  - at: -16 09:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Magazine
        title: How to write a letter that gets read
        summary: Three habits that get your city named in a committee’s analysis.
        body: |
          # Be early

          An analysis is finished days before the hearing. A late letter is filed, but not listed.

          # Bring one local fact

          A cost, a street or a count of homes tells a legislator what no one else can.

          # Name the version

          Bills change. Say which text you read, and write again when it is amended.
- stream: article/contact.members
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Contact
        title: Membership and accounts
        summary: Dues, an invitation to this hub, or a wrong name.
        contact: { office: Member Services, telephone: 916-555-0101, email: members@example.org }
- stream: article/contact.bills
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Contact
        title: Bills and letters
        summary: What a bill means and how to weigh in.
        contact: { office: Legislative Affairs, telephone: 916-555-0102, email: bills@example.org }
- stream: article/contact.clerk
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Contact
        title: Committees and meetings
        summary: Appointments, agendas and accommodations.
        contact: { office: Office of the Clerk, telephone: 916-555-0103, email: clerk@example.org }
- stream: article/contact.counsel
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Contact
        title: Bylaws and FPPC filings
        summary: The league’s own rules and disclosures.
        contact: { office: General Counsel, telephone: 916-555-0104, email: counsel@example.org }
