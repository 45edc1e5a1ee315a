# Made-up priorities. Those in base/articles.yaml are published again, with their text and more bills.
scripts:
- stream: article/2026-housing
  acts:
  - at: -104 10:00
    by: staff
    do: articles.publish
    with:
      revision: 1
      text:
        kind: Priority
        title: Build homes, and plan them locally
        summary: Give cities the resources to plan for more housing, and let them set standards that fit local conditions.
        priority: { year: 2026, rank: 1, bills: [AB 306, AB 736, AB 956, AB 557, AB 2002] }
        body: |
          ![Homes on a dry hillside below the mountains, with one more being framed.](/pictures/{picture:hillside-homes.webp}.webp)

          Cities want the people who work in a community to be able to live there. They have rezoned land and sped up permits, but zoning alone does not build a home. That also takes financing, water and sewer capacity, and planners to do the work.

          # What we are asking for

          - Ongoing state funding for affordable housing and the infrastructure that serves it.
          - Grants that help cities complete the plans the state requires.
          - Time for approved housing plans to work before the rules change again.
          - Continued authority to adopt building standards for local fire, flood and earthquake risks.

          *This priority was made up for the demonstration.*

- stream: article/2026-homelessness
  acts:
  - at: -104 10:10
    by: staff
    do: articles.publish
    with:
      revision: 1
      text:
        kind: Priority
        title: Fund a lasting response to homelessness
        summary: Shelters and services need money that cities can count on from one year to the next.
        priority: { year: 2026, rank: 2, bills: [SB 329, AB 750, SB 490, SB 16] }
        body: |
          ![The State Capitol between trees.](/pictures/{picture:state-capitol.webp}.webp)

          Cities run shelters, send out outreach teams and help pay for supportive housing, mostly with one-time grants. Programs that take years to show results can’t be planned one budget at a time.

          # What we are asking for

          - Ongoing funding that reaches cities of every size.
          - A role for cities in regional plans and spending decisions.
          - More treatment beds for people with mental illness or addiction.
          - Prompt state action on encampments along highways and on other state land.

          *This priority was made up for the demonstration.*

- stream: article/2026-climate
  acts:
  - at: -104 10:20
    by: staff
    do: articles.publish
    with:
      revision: 1
      text:
        kind: Priority
        title: Prepare for fire, flood and drought
        summary: Secure water supplies and protect neighborhoods before disaster strikes.
        priority: { year: 2026, rank: 3, bills: [SB 72, SB 601, AB 762, SB 594, AB 66] }
        body: |
          ![Three beach cottages, with a suitcase on the sand.](/pictures/{picture:beach-rentals.webp}.webp)

          Cities are the first to respond to a disaster and the last to finish rebuilding. Prevention costs less than recovery, but the projects are often too large for a local budget.

          # What we are asking for

          - Funding for fuel breaks, storm drains and coastal protection, with applications that a small city can complete.
          - Long-term water supply targets that reflect regional differences.
          - Faster reimbursement after a declared disaster.
          - Waste and recycling rules that protect neighbors and keep rates affordable.

          *This priority was made up for the demonstration.*

- stream: article/2025-revenue
  acts:
  - at: -104 09:00
    by: staff
    do: articles.publish
    with:
      revision: 1
      text:
        kind: Priority
        title: Protect local revenue
        summary: Cities should be able to collect the taxes that their voters approved.
        priority: { year: 2025, rank: 1, bills: [SB 346, SB 63, AB 330, SB 87] }
        body: |
          Local taxes pay for police, fire protection, streets and parks. As more business moves online, cities need better information to collect what is owed, and regions need the authority to ask their voters to fund shared services.

          *This priority was made up for the demonstration.*

- stream: article/2025-land-use
  acts:
  - at: -104 09:10
    by: staff
    do: articles.publish
    with:
      revision: 1
      text:
        kind: Priority
        title: Keep land use decisions local
        summary: State housing goals should respect the plans that cities have adopted.
        priority: { year: 2025, rank: 2, bills: [SB 79, AB 648, AB 650] }
        body: |
          Cities spend years working with residents on housing plans that the state then reviews and approves. New laws should build on those plans instead of overriding them.

          *This priority was made up for the demonstration.*

- stream: article/2026-public-safety
  acts:
  - at: -104 10:30
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Keep streets and neighborhoods safe
        summary: Give cities the tools to prevent harm, and help residents recover when a disaster strikes.
        priority: { year: 2026, rank: 4, bills: [SB 828, AB 262, AB 891, AB 1421] }
        body: |
          ![A roller laying new pavement on a cracked residential street.](/pictures/{picture:street-work.webp}.webp)

          Residents expect their city to answer the call, whether it is about illegal fireworks, a dangerous intersection or a flooded block. State law should make that job easier.

          # What we are asking for

          - Stronger oversight of businesses that store fireworks.
          - Help for residents after disasters that are too small to qualify for federal aid.
          - Funding for quick, low-cost improvements to dangerous streets.
          - A dependable source of money for local roads as gas tax revenue declines.

          *This priority was made up for the demonstration.*
