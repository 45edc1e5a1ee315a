# The Public Safety Policy Committee. The bills are real; everything said or decided here is made up.
scripts:
- stream: position/202520260SB828
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require fireworks companies to tell local agencies where they store fireworks and to show that they hold local permits.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -78 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        A company can hold a state fireworks license without the local fire department knowing where its stock is kept. The bill
        requires notice to local agencies and proof of local permits. It adds an annual inspection, and cities may recover that cost
        through fees.
- stream: position/202520260AB262
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would create state disaster grants for local agencies and residents, with priority for those who don't qualify for federal aid.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -40 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        Many floods and fires overwhelm a city without reaching the threshold for federal aid. The bill creates state grants for local
        agencies and residents and puts those cases first. The program depends on an appropriation, so our letters should also ask for
        funding.
- stream: position/202520260SB691
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require police body camera policies to let emergency medical crews ask for footage of patients to be redacted.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Concerns }
      analysis: >-
        Patients have a fair claim to privacy when an officer's camera records their care. The bill requires a procedure for medical
        crews to request redaction, and that work would fall on records staff. Staff would raise the workload with the author without
        opposing the bill.
- stream: position/202520260AB300
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require the State Fire Marshal to review fire hazard maps at least every five years.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: SupportIfAmended, condition: to give cities draft maps and time to comment before they are final }
      analysis: >-
        A regular schedule would keep fire hazard maps current and avoid large changes all at once. Each new map also means a local
        ordinance, public outreach and new building requirements. Cities should see the drafts early enough to point out errors.
- stream: position/202520260SB758
  acts:
  - at: -5 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would bar most tobacco retailers from selling nitrous oxide.
  - at: -5 11:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: keep products that are misused as drugs away from young people"
- stream: position/202520260AB476
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Tightens the rules for scrap metal dealers and raises fines for theft of copper wire and other public infrastructure.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: ps, words: { position: Support }, day: 2025-09-05, print: 20250AB47692AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-09-08, print: 20250AB47692AMD, source: Demonstration }
- stream: position/202520260SB274
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would have limited how long police keep license plate reader data and how they use it.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: ps, words: { position: Oppose }, day: 2025-09-08, print: 20250SB27493AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Oppose }, day: 2025-09-09, print: 20250SB27493AMD, source: Demonstration }

meetings:
- id: ps-first
  group: ps
  title: Public Safety Policy Committee meeting
  starts: -70 10:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Recruiting and keeping dispatchers }
  - kind: Action
    title: "SB 828: fireworks storage and local permits"
    bill: SB 828
    recommends: { position: Support }
    no: 1
- id: ps-second
  group: ps
  correction: { vote: 1, reason: "A member who missed the last meeting abstained, and was counted as a Yes" }
  title: Public Safety Policy Committee meeting
  starts: -32 10:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: ps-first }
  - { kind: Informational, title: Evacuation planning and mutual aid }
  - kind: Action
    title: "AB 262: state aid after smaller disasters"
    bill: AB 262
    recommends: { position: Support }
    abstain: 1
    rollCall: true
- id: ps-next
  group: ps
  title: Public Safety Policy Committee meeting
  starts: +12 10:00
  every: 60
  scheduled: -15 11:00
  posted: -2 15:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: ps-second }
  - { kind: Informational, title: E-bike enforcement and education }
  - kind: Action
    title: "SB 691: redacting body camera footage of patients"
    bill: SB 691
    recommends: { position: Concerns }
  - kind: Action
    title: "AB 300: five-year review of fire hazard maps"
    bill: AB 300
    recommends: { position: SupportIfAmended, condition: to give cities draft maps and time to comment before they are final }

threads:
- id: sb828-fireworks-storage
  group: ps
  title: "SB 828: knowing where fireworks are stored"
  bill: SB 828
  readers: AllMembers
  posts:
  - at: -77 13:15
    by: ps-chair
    text: >-
      We vote on SB 828 at the next meeting. Fireworks licensees would have to tell us where they keep their stock and show the state
      that they have local permits. Chiefs, I'd like to hear from you first.
  - by: ps-member-07
    stance: For
    agree: [ps-member-17, ps-member-27, ps-vice-chair, ps-member-14]
    text: >-
      Strong support. If I'm sending a crew into a warehouse, I need to know what's in it. A state license shouldn't be issued for a
      site the local fire department has never heard of.
  - by: ps-member-27
    stance: For
    text: >-
      Agreed. Note that it also requires us to inspect each site once a year. Small departments may need help from someone who knows
      pyrotechnics.
  - by: ps-member-10
    stance: Question
    text: Who pays for those inspections? We can't absorb much.
  - by: staff
    reply: 4
    agree: [ps-member-10, ps-member-02]
    text: >-
      The bill lets a city adopt fees to recover its costs for permits, inspections and enforcement. A city with no storage sites would
      have nothing to inspect.
  - by: ps-member-24
    text: >-
      This won't touch the illegal stuff coming in by the trunkload, which is what my residents call about. I'll support it, but let's
      not oversell it.
  acts:
  - at: -69 09:15
    by: ps-chair
    do: threads.close
    with:
      outcome: >-
        The committee voted to recommend Support, and the recommendation goes to the Board. Cities can recover the cost of the annual
        inspections through fees.
- id: ab300-fire-maps
  group: ps
  title: "AB 300: new fire hazard maps every five years"
  bill: AB 300
  readers: AllMembers
  posts:
  - at: -5 13:40
    by: ps-vice-chair
    text: >-
      AB 300 is on our next agenda. The State Fire Marshal would review the hazard maps at least every five years. Staff recommend
      support if cities get to see and comment on the drafts. Thoughts?
  - by: ps-member-07
    stance: For
    agree: [ps-member-27, ps-member-17, ps-member-09]
    text: >-
      A regular schedule is overdue. When maps go a long time without an update, whole neighborhoods change zones at once and people
      feel blindsided.
  - by: ps-member-38
    stance: Question
    text: The first thing residents ask me is whether the map will cost them their insurance. What are the rest of you telling them?
  - by: ps-member-17
    reply: 3
    agree: [ps-member-38, ps-member-28, ps-member-36]
    text: >-
      I explain that the map shows hazard from terrain, fuel and weather, and that insurers run their own risk models. I don't promise
      it has no effect. Then I steer the conversation to what they can do around the house.
  - by: ps-member-25
    stance: IfAmended
    agree: [ps-member-23, ps-member-15]
    text: >-
      The draft review matters. A model can show brush on land that's since been graded and built out. Our staff could catch that in an
      afternoon if anyone asked.
  - by: ps-member-40
    text: Every update means an ordinance, mailers and more defensible space inspections. I'm for it, but it isn't free for us.
  later:
  - by: ps-member-28
    reply: 6
    text: That's my worry too. Could the state at least supply the notices and a model ordinance?
  - by: ps-member-23
    stance: IfAmended
    text: I'd ask for the map data as well as the PDFs, so we can tell owners which parcels changed.
  - by: ps-member-27
    stance: For
    text: I'm comfortable with the staff recommendation. I'd support the bill even without the amendment.
- id: dispatcher-retention
  group: ps
  title: Keeping dispatchers once they're trained
  readers: GroupOnly
  posts:
  - at: -62 10:10
    by: ps-member-05
    stance: Question
    text: >-
      Following up on the presentation at our last meeting. Hiring dispatchers is hard enough, but I'm more concerned about losing them
      after training. Other than pay, what makes a difference?
  - by: ps-member-37
    agree: [ps-member-05, ps-member-15, ps-member-35]
    text: >-
      Schedules. In exit interviews, mandatory overtime comes up ahead of money. If you can, get authority to hire above your budgeted
      positions so that one resignation doesn't wreck everyone's month.
  - by: ps-member-17
    text: Include them in debriefs after a bad call. They hear the whole thing and often never learn how it ended.
  - by: ps-member-18
    stance: Question
    text: Has anyone gone to a regional center? It's hard for a small city to cover nights at all.
  - by: ps-member-15
    reply: 4
    agree: [ps-member-18, ps-member-02]
    text: >-
      It can work well, but settle the governance and the cost formula first. And decide who answers the front counter after hours,
      because dispatchers do a lot that isn't dispatching.
  - by: ps-member-34
    agree: [ps-member-37]
    text: >-
      Have applicants sit in for a shift before you start the background check. Some will decide it isn't for them, and it's better to
      find out then.
  later:
  - by: ps-member-12
    text: Part-time call takers for the non-emergency line can take some pressure off, and it gives you a pool to promote from.
  - by: ps-member-37
    reply: 6
    text: Yes, and keep in touch during the background check. Good candidates take other jobs when they don't hear anything.
  - by: ps-member-05
    text: Thanks. I'm going to take the overhire idea to our finance director.

letters:
- bill: AB 262
  at: -12 10:00
  sample: |-
    On behalf of the {city}, I write in support of {bill}, which would create state grants for communities recovering from a disaster.

    A flood or fire can overwhelm a city and still fall short of the threshold for federal aid. This bill would put those communities first.

    {Why does this matter to your city?}

    We respectfully ask the {to} to approve the bill, and we urge the Legislature to fund it.
  to: { kind: Committee, code: CS48, name: Senate Governmental Organization Committee }
  answers:
  - field: Why does this matter to your city?
    texts:
    - A disaster that looks small from Sacramento could use up a small city's reserves in a matter of days.
    - Renters and older residents are the least likely to be insured, and a city has little to offer them once the shelter closes.
    - Wildfire is our greatest concern. Families who lose a home need the same help whether ten homes burn or a thousand.
    - When a neighborhood floods, local nonprofits are the first to help. We are glad that the bill makes them eligible too.
    - Without outside aid, we would have to pay for recovery by putting off the maintenance that prevents the next emergency.
    - Knowing that state help is available would let us begin repairs right away.
    - Our economy depends on visitors, so a disaster would cut our revenue just as our costs went up.
    - Residents who can't afford repairs often leave for good. Early help would keep them in the community.
  writers: [ps-member-02, ps-member-11, ps-member-38, ps-member-21, ps-member-25, ps-member-05, ps-member-09, ps-member-18]
