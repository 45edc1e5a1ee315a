# The public pages. All of it is made up, and none of it speaks for the league.
scripts:
- stream: article/mission
  acts:
  - at: -105 09:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: Mission, vision and beliefs
        summary: What the league is and what it stands for.
        body: |
          ![A city hall with a clock tower and two palm trees.](/pictures/{picture:city-hall.webp}.webp)

          California’s cities have worked together through the league since 1898. City officials set its course, and league staff carry their message to the Legislature, state agencies and the courts.

          # Our mission

          To keep decisions about a city with the people who live there, and to give their officials the knowledge and resources to decide well.

          # Our vision

          Cities have a seat at the table whenever the state makes a decision that affects them.

          # What we believe

          - The government closest to home is the easiest to hold accountable.
          - The public’s business should be done in public.
          - A new state requirement should come with the money to carry it out.
          - Cities differ, and good laws leave room for that.
          - Cities accomplish more together than any one of them can alone.

          *This page was written for the demonstration. It is not the league’s own wording.*

- stream: article/membership
  acts:
  - at: -105 09:10
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: Membership and benefits
        summary: When a city joins, all of its officials become members.
        body: |
          ![Four officials at a committee table, with an empty chair between them.](/pictures/{picture:committee-table.webp}.webp)

          Your city pays annual dues based on its population. Every council member and city employee can then take part.

          # What you get

          - **A voice.** Serve on a [policy committee](/league?kind=committees) and help decide the league’s positions. Your city also has a vote in the General Assembly.
          - **Early warning.** Follow a bill and find out when it is amended or set for a hearing.
          - **A head start.** Turn the league’s sample into [your city’s letter](/advocacy) in minutes.
          - **Training.** Attend [briefings](/briefings) on new laws, some with continuing education credit.
          - **Colleagues.** Ask people who have already solved the problem you are facing.

          # Is it worth the dues?

          Judge for yourself. [See what cities have won](/delivers), along with the full record of the bills we supported and opposed.

          *This page was written for the demonstration. It is not the league’s own wording.*

- stream: article/fppc
  acts:
  - at: -105 09:20
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: FPPC compliance
        summary: The league’s campaign disclosures, posted under Government Code section 84222.5.
        body: |
          A nonprofit that is partly funded by local agencies must report certain campaign spending and post those reports on its website. A filing stays on this page even after it is amended.

          This demonstration includes no filings. To try posting one, sign in as league staff.

- stream: article/group.coastal-cities-group
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Page
        title: Coastal Cities Group
        summary: Coastal cities work together on sea level rise, land use and their dealings with the Coastal Commission.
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
        summary: Small and rural cities swap practical ideas for getting big jobs done with a small staff.
        body: >-
          In a small city, one person often does three jobs. Members choose the topics and share what has worked for them, and
          what hasn’t.

- stream: article/2026-housing
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Build homes, and plan them locally
        summary: Give cities the resources to plan for more housing, and let them set standards that fit local conditions.
        priority: { year: 2026, rank: 1, bills: [AB 306, AB 2002] }

- stream: article/2026-homelessness
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Priority
        title: Fund a lasting response to homelessness
        summary: Shelters and services need money that cities can count on from one year to the next.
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
        summary: Secure water supplies and protect neighborhoods before disaster strikes.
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
        summary: Cities should be able to collect the taxes that their voters approved.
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
        summary: State housing goals should respect the plans that cities have adopted.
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
        summary: Seven committees help decide where cities stand on state bills. Any official of a member city can apply, and it takes about three minutes.
        body: |
          ![Four officials at a committee table, with an empty chair between them.](/pictures/{picture:committee-table.webp}.webp)

          Many of the league’s positions begin with a city official saying, “Here is what that would do in my town.” The policy committees are where that happens, and they are now taking applications.

          You don’t need to be an expert, and you don’t need to have served before. Committees need members from large and small cities, from every region, and from both the council and the staff.

          # The seven committees

          - Community Services
          - Environmental Quality
          - Governance, Transparency, and Labor Relations
          - Housing, Community, and Economic Development
          - Public Safety
          - Revenue and Taxation
          - Transportation, Communications, and Public Works

          [Each committee’s page](/league?kind=committees) says what it covers, who chairs it and when it meets next.

          # What members do

          A committee reviews bills that existing league policy doesn’t settle. Members read a staff analysis, discuss the bill online and then vote on a recommendation to the Board of Directors, which makes the final decision.

          Expect at least three meetings a year, each about three hours long, and an hour or two of reading before each. The agenda is posted in advance. Between meetings you can ask a question or share your city’s experience from your phone.

          # How seats are filled

          Each regional division appoints two members to each committee. Each department and caucus appoints one, and the league’s president appoints up to 16 more to keep the committee balanced. Terms last one year.

          You only have to apply once. Your application goes to your division first. If the division has no seat for you, it moves on to your department, your caucus and then the president. You can see where it is at any time, and you will get an answer either way. If you aren’t appointed this year, you are still welcome at any committee meeting.

          # How to apply

          Choose up to three committees and write a few sentences about what you would bring. Be specific. “We just finished our housing element” or “I ran our emergency operations center through two fire seasons” says more than a résumé does.

          [Apply for a seat](/apply). If you are not sure which committee fits, sit in on a meeting first or ask the [Office of the Clerk](/contact).

          *This story was made up for the demonstration. It is not league news or legal advice.*

- stream: article/short-term-rentals
  acts:
  - at: -19 09:40
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: How to use the new short-term rental law
        summary: SB 346 helps cities find the rentals that owe lodging tax, but only after the council adopts an ordinance.
        body: |
          ![Three beach cottages, with a suitcase on the sand.](/pictures/{picture:beach-rentals.webp}.webp)

          A hotel is easy to find. A spare cottage listed online under a first name and an approximate location is not. For years, that has left cities unable to tell whether short-term rentals were paying the same lodging tax as the inn down the street.

          SB 346, which the league supported, became law in October 2025. It allows a city to require booking platforms to report the address of each short-term rental within its limits.

          # The law is not automatic

          A platform has no duty to report to your city until your council adopts an ordinance. If you already regulate short-term rentals, this may be a brief amendment. If you don’t, it is a good time to review your lodging tax ordinance and confirm that it covers them.

          The law does not create a tax or raise one. It helps collect a tax that is already owed.

          # Steps to take

          1. **Talk to your city attorney.** Review any collection agreement you have with a platform before you draft the ordinance.
          2. **Clean up your own list.** A report is only useful if you can match its addresses against your permits and tax certificates.
          3. **Adopt the ordinance.** Say which office will request reports and how the information will be protected.
          4. **Tell hosts first.** Many owners assume that the platform handles everything. A clear letter and a grace period will bring in most of them.
          5. **Request the first report,** and follow up on the addresses that don’t match.

          # If you have a small staff

          Matching addresses is the most time-consuming step. Neighboring cities can share a contractor or ask the county for help. Before you sign with a vendor that takes a percentage of what it collects, compare that cost with a few weeks of temporary help.

          Budget cautiously in the first year. Some hosts will pay back taxes, which happens only once, and some will stop renting.

          # Learn more

          The league’s [briefings](/briefings) cover the process from the ordinance to the first report. For a copy of another city’s ordinance, ask [Legislative Affairs](/contact) or the Revenue and Taxation Policy Committee.

          *This story was made up for the demonstration. It is not league news or legal advice.*

- stream: article/a-letter-that-gets-read
  acts:
  - at: -3 09:10
    by: staff
    do: articles.publish
    with:
      text:
        kind: Magazine
        title: How to write a letter that gets read
        summary: Committee staff may receive hundreds of letters on one bill. A few habits will get your city’s into the analysis.
        body: |
          ![A signed letter with one line highlighted, beside an envelope and a pen.](/pictures/{picture:letter.webp}.webp)

          Most legislators will never see your letter. They will see the committee’s analysis, a few pages written by a consultant who has read the letters for them. It lists who supports and opposes the bill, and it usually quotes one or two. Write for that reader.

          # Be early

          The analysis is finished days before the hearing, and each committee sets its own deadline for letters. A late letter goes into the file, but your city’s name may not appear in the list.

          If your council meets only twice a month, it will often be too late to vote on a letter. Many cities solve this by adopting a legislative platform each year and authorizing the mayor to sign letters that follow it.

          # Put the position first

          Give the bill number, the author and your position in the subject line, and repeat them in the first sentence. Use the standard terms: support, oppose, support if amended or oppose unless amended. A letter that only expresses concern may not be counted on either side.

          Write a separate letter for each bill.

          # Bring one local fact

          The consultant already knows the general arguments. What only you can supply is the effect on a real place. Compare these two sentences:

          > This bill would impose a significant burden on local agencies.

          > Our two inspectors would have to visit 900 more properties a year.

          The second is the one that gets quoted. Make sure that you can back it up, because someone may call to ask.

          # Say what would fix it

          If an amendment would change your position, describe it. Authors want to remove opposition, and a specific request gives them a way to do that. Talk to league staff first so that cities are not asking for five different changes.

          # Name the version

          Bills change, sometimes completely. Give the date of the version that you read, and write again when the bill is amended or moves to another committee. If the author fixes your problem, say so promptly and say thank you.

          # Send a copy home

          Copy your own senator and Assembly member, even if they don’t serve on the committee. They may vote on the bill later, and a letter from a city in their district carries more weight than any other.

          Ready to try? [Start from one of the league’s samples](/advocacy).

          *This article was made up for the demonstration. It did not appear in Western City.*

- stream: article/contact.members
  acts:
  - at: -108 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Contact
        title: Membership and accounts
        summary: Questions about dues, getting an account or correcting your profile.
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
        summary: The league’s governing documents and campaign disclosures.
        contact: { office: General Counsel, telephone: 916-555-0104, email: counsel@example.org }

- stream: article/won-wildfire-grants
  acts:
  - at: -40 14:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Grants to protect neighborhoods from wildfire
        summary: Cities can apply for fuel breaks and evacuation routes, and small cities need no local match.
        win: { year: 2026, dollars: 120000000 }
        body: |
          Fire chiefs told the budget committees that the cities at greatest risk were often the ones that could not afford to apply. The program now waives the local match for cities of fewer than 25,000 people and pays part of each grant in advance.

          *This funding was made up for the demonstration.*

- stream: article/won-lodging-tax
  acts:
  - at: -103 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Win
        title: Cities can find the rentals that owe lodging tax
        summary: Booking platforms must report the addresses of short-term rentals to any city that requires it by ordinance.
        win: { year: 2025, bills: [SB 346] }
        body: |
          The league supported SB 346, which passed both houses without a vote against it. [Read what your city needs to do to use it](/news/short-term-rentals).

          *The league’s role was made up for the demonstration. The outcome is from the Legislature’s records.*
