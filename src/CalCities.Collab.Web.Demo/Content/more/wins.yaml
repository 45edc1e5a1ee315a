# Wins. The funding is made up, and so is the league’s part in each bill.
scripts:
- stream: article/won-homelessness-funding
  acts:
  - at: -101 11:30
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Shelters and outreach funded for another year
        summary: The first budget proposal had nothing for local homelessness programs. Cities got the funding restored.
        win: { year: 2025, dollars: 500000000 }
        body: |
          Mayors and council members showed legislators which shelters would close without state help. The final budget pays for interim housing, outreach and rental assistance.

          The largest cities receive their share directly, and others apply through their region. [Read how the money reaches cities](/news/homelessness-funding).

          *This funding was made up for the demonstration.*

- stream: article/won-street-funding
  acts:
  - at: -103 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Street repair money stays with cities
        summary: A proposal to borrow local road funds was dropped from the state budget.
        win: { year: 2025, dollars: 85000000 }
        body: |
          The proposal would have delayed payments in the middle of the paving season. Public works directors listed the contracts that they would have had to cancel, and the Legislature rejected it.

          *This funding was made up for the demonstration.*

- stream: article/won-planning-grants
  acts:
  - at: -103 10:10
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Help with the cost of housing plans
        summary: Planning grants will pay for the studies and public meetings that state housing law requires.
        win: { year: 2025, dollars: 40000000 }
        body: |
          A housing plan can cost a small city more than it spends on its planning department in a year. The league asked the state to share that cost, and the budget set aside grants for the purpose.

          *This funding was made up for the demonstration.*

- stream: article/won-copper-theft
  acts:
  - at: -103 09:50
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Tougher penalties for copper wire theft
        summary: Scrap dealers face tighter rules, and thieves who strip streetlights face higher fines.
        win: { year: 2025, bills: [AB 476] }
        body: |
          Stolen wire sells for very little, but replacing it can cost a city thousands of dollars and leave a street dark for weeks. The league supported AB 476 to make stolen metal harder to sell.

          *The league’s role was made up for the demonstration. The outcome is from the Legislature’s records.*

- stream: article/won-treatment-facility-notice
  acts:
  - at: -103 09:40
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Cities will be told about new treatment facilities
        summary: The state must notify a city when it licenses a facility there, and must follow up on complaints.
        win: { year: 2025, bills: [AB 492, AB 424] }
        body: |
          Neighbors call city hall about alcohol and drug treatment facilities, but the state licenses them. The league supported two bills that give cities better information to answer those calls.

          *The league’s role was made up for the demonstration. The outcome is from the Legislature’s records.*

- stream: article/won-license-plate-readers
  acts:
  - at: -103 09:30
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Police keep a tool for solving crimes
        summary: The Governor vetoed new limits on how long police may keep license plate reader data.
        win: { year: 2025, bills: [SB 274] }
        body: |
          The league opposed SB 274 because many investigations begin weeks after a crime. Cities will continue to set retention periods in their own published policies.

          *The league’s role was made up for the demonstration. The outcome is from the Legislature’s records.*

- stream: article/won-red-light-cameras
  acts:
  - at: -103 09:20
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: A simpler way to enforce red lights
        summary: Cities can run camera programs that send a civil penalty to the vehicle’s owner.
        win: { year: 2025, bills: [SB 720] }
        body: |
          The league supported SB 720, which gives cities another option at their most dangerous intersections. Each council decides whether to use it.

          *The league’s role was made up for the demonstration. The outcome is from the Legislature’s records.*

# A win of this year: an opposed bill that died at the deadline for two-year bills.
- stream: position/202520260AB810
  acts:
  - at: -104 09:40
    by: staff
    do: positions.summarize
    with:
      text: Would have put new rules on local agencies' web and email addresses, with no money to carry them out.
  - at: -104 14:10
    by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Oppose }, day: 2025-05-01, print: 20250AB81099INT, source: Demonstration }
