# The Governance, Transparency, and Labor Relations Policy Committee. The bills are real; everything said or decided here is made up.
scripts:
- stream: position/202520260AB1337
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would apply the privacy law for state agencies to cities, limiting how they use and share personal information.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -78 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Oppose }
      analysis: >-
        The Information Practices Act was written for state agencies, and the bill would apply it to every city. Information collected
        for one purpose generally couldn't be used for another, which affects routine work such as emergency notices. The bill provides
        no money up front for new systems or training.
- stream: position/202520260AB1383
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would lower the retirement age for police officers and firefighters hired since 2013 and allow higher pension formulas.
  - { by: staff, do: positions.set-tier, with: { tier: Hot } }
  - at: -40 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: OpposeUnlessAmended, condition: to leave any change in formula to local bargaining }
      analysis: >-
        The bill lowers the retirement age from 57 to 55 for safety employees hired since 2013, for their future service, and allows
        higher formulas. The age change would apply whether or not a city bargains for it. Some cities want the option for recruiting,
        so staff recommend seeking to make it voluntary.
- stream: position/202520260AB340
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would bar public employers from asking about confidential conversations between an employee and a union representative.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: OpposeUnlessAmended, condition: "to exempt investigations of harassment, discrimination and workplace safety" }
      analysis: >-
        Cities have a legal duty to investigate complaints of harassment and unsafe conditions. The bill would bar questions about
        confidential talks with a union representative, who may also be a witness. Its exceptions don't cover most workplace
        investigations.
- stream: position/202520260AB1109
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would let employees and union agents refuse to disclose their confidential conversations, except in criminal cases.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Oppose }
      analysis: >-
        The bill gives talks with a union agent a privilege like the one for lawyers and doctors. Union agents aren't licensed or
        subject to professional discipline as those professions are. A city defending an employment claim could lose access to relevant
        evidence.
- stream: position/202520260SB84
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would give small businesses 120 days to fix an accessibility violation before they can be sued for statutory damages.
  - at: -16 10:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Support }
      analysis: >-
        A business with 50 or fewer employees would get notice and 120 days to fix a violation before facing statutory damages. That
        puts the money into removing barriers and helps small downtown businesses stay open. The duty to be accessible doesn't change.
- stream: position/202520260AB259
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would extend until 2030 the rules that let a council member attend remotely for just cause or in an emergency.
  - at: -61 10:15
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: keep remote participation available to council members"
- stream: position/202520260AB339
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Requires cities to notify unions before seeking bids for work that represented employees perform.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: gtlr, words: { position: Oppose }, day: 2025-09-02, print: 20250AB33995AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Oppose }, day: 2025-09-03, print: 20250AB33995AMD, source: Demonstration }

meetings:
- id: gtlr-first
  group: gtlr
  title: Governance, Transparency, and Labor Relations Policy Committee meeting
  starts: -69 10:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Changes to the Brown Act }
  - kind: Action
    title: "AB 1337: state privacy rules for cities"
    bill: AB 1337
    recommends: { position: Oppose }
    no: 3
    abstain: 1
- id: gtlr-second
  group: gtlr
  title: Governance, Transparency, and Labor Relations Policy Committee meeting
  starts: -31 10:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: gtlr-first }
  - { kind: Informational, title: Handling large public records requests }
  - kind: Action
    title: "AB 1383: pensions for public safety employees"
    bill: AB 1383
    recommends: { position: OpposeUnlessAmended, condition: to leave any change in formula to local bargaining }
    moved: { position: Oppose }
    no: 8
    abstain: 2
    rollCall: true
- id: gtlr-next
  group: gtlr
  title: Governance, Transparency, and Labor Relations Policy Committee meeting
  starts: +16 10:00
  every: 60
  scheduled: -15 11:00
  posted: -2 15:00
  place: { address: "1400 K Street, Sacramento", room: Board room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: gtlr-second }
  - { kind: Informational, title: Liability insurance costs for cities }
  - kind: Action
    title: "AB 340: confidential talks with union representatives"
    bill: AB 340
    recommends: { position: OpposeUnlessAmended, condition: "to exempt investigations of harassment, discrimination and workplace safety" }
  - kind: Action
    title: "AB 1109: evidentiary privilege for union agents"
    bill: AB 1109
    recommends: { position: Oppose }
  - kind: Action
    title: "SB 84: time to fix accessibility violations"
    bill: SB 84
    recommends: { position: Support }

threads:
- id: ab1383-safety-pensions
  group: gtlr
  title: "AB 1383: earlier retirement for police and fire"
  bill: AB 1383
  readers: GroupOnly
  posts:
  - at: -37 09:15
    by: gtlr-chair
    text: >-
      AB 1383 is our action item. Staff recommend opposing unless any change in formula is left to local bargaining. Please be candid.
      This thread is for the committee only.
  - by: gtlr-member-05
    stance: Against
    agree: [gtlr-member-15, gtlr-member-25, gtlr-member-35, gtlr-vice-chair]
    text: >-
      I'd oppose it outright. Cities are still paying for the last round of benefit increases, and the savings from the 2013 reform are
      only starting to arrive. Once a benefit is granted, it's very hard to take back.
  - by: gtlr-member-22
    stance: IfAmended
    text: >-
      I see it differently. Recruiting officers is a real problem, and 57 is late for that kind of work. If a city can afford to offer
      more, why not let it?
  - by: gtlr-member-37
    stance: Against
    reply: 3
    agree: [gtlr-member-02, gtlr-member-34, gtlr-member-40]
    text: >-
      Because it won't stay optional. As soon as one city offers it, it's in every salary survey. Rural departments already train people
      and lose them to bigger agencies.
  - by: gtlr-member-10
    stance: Question
    text: Is there a cost estimate for individual cities?
  - by: staff
    reply: 5
    text: >-
      We haven't seen one. The cost would depend on each city's formula and on how many of its safety employees were hired since 2013.
      Your actuary could give you a range.
  - by: gtlr-member-25
    stance: Against
    agree: [gtlr-member-05]
    text: >-
      The recruits I talk to ask about salary and housing, and hardly ever about retirement age. I'll move a straight Oppose at the
      meeting.
  acts:
  - at: -30 09:15
    by: gtlr-chair
    do: threads.close
    with:
      outcome: >-
        The committee recommends Oppose, instead of the Oppose unless amended that staff advised. Most members expected that an optional
        formula would soon be demanded in every city. The recommendation goes to the Board.
- id: ab340-workplace-investigations
  group: gtlr
  title: "AB 340: what happens to workplace investigations?"
  bill: AB 340
  readers: AllMembers
  posts:
  - at: -5 10:50
    by: gtlr-vice-chair
    text: >-
      AB 340 would bar us from asking about confidential conversations between an employee and a union representative. It's on our next
      agenda, and staff recommend opposing unless harassment, discrimination and safety investigations are exempt.
  - by: gtlr-member-37
    stance: IfAmended
    agree: [gtlr-member-05, gtlr-member-15, gtlr-member-35]
    text: >-
      In a small organization the steward is also a coworker, and may be the first person a victim talked to. I'm required to
      investigate thoroughly. I need to be able to ask that person what they know.
  - by: gtlr-member-33
    stance: For
    text: >-
      Employees should be able to talk to their representative without management asking about it later. Honestly, I thought that was
      already the rule.
  - by: gtlr-member-37
    reply: 3
    agree: [gtlr-member-33]
    text: >-
      For bargaining and grievance advice, I agree, and I wouldn't ask. My concern is only the case where the representative is a
      witness.
  - by: gtlr-member-16
    stance: Question
    text: How is this different from AB 1109, which is on the same agenda?
  - by: staff
    reply: 5
    agree: [gtlr-member-16, gtlr-member-07]
    text: >-
      AB 340 limits what a public employer may ask. AB 1109 creates a privilege that would apply in court and other proceedings, for
      private employers too.
  later:
  - by: gtlr-member-15
    stance: IfAmended
    text: The staff amendment is narrow enough that I think we could get it. I'll support the recommendation.
  - by: gtlr-member-26
    stance: Question
    text: Would the limit also apply to an outside investigator that the city hires? I assume so, but I'd like to be sure.
  - by: gtlr-member-33
    reply: 2
    stance: IfAmended
    text: The witness example persuades me. I can vote for the exemption if it stays that narrow.
- id: large-records-requests
  group: gtlr
  title: Records requests for "any and all" emails
  readers: AllMembers
  posts:
  - at: -58 14:05
    by: gtlr-member-17
    stance: Question
    text: >-
      How are other small offices handling requests for every email on a subject going back years? When the clerk's office is one
      person, a single request can take over the week.
  - by: gtlr-member-07
    agree: [gtlr-member-17, gtlr-member-27, gtlr-member-05]
    text: >-
      Pick up the phone first. Most people are after one thing and ask for everything because they don't know what it's called. Agree on
      names, dates and search terms, then confirm it in writing.
  - by: gtlr-member-27
    agree: [gtlr-member-17]
    text: >-
      Produce in batches on a schedule you can keep, and log your time. Requesters are far more patient when something arrives
      regularly.
  - by: gtlr-member-35
    text: >-
      Check your retention schedule as well. If you keep every email forever, you have to search every email forever. Just don't delete
      anything while a request is pending.
  - by: gtlr-member-20
    stance: Question
    text: What about texts on council members' personal phones?
  - by: gtlr-member-07
    reply: 5
    agree: [gtlr-member-20, gtlr-member-11]
    text: >-
      If they're about city business, they're public records. Ask the member to search and sign a statement. It's much easier if
      everyone uses a city phone to begin with.
  later:
  - by: gtlr-member-25
    text: Posting finished requests online cuts down on repeats. You can just send the link.
  - by: gtlr-member-27
    reply: 2
    text: And offer to start with the most recent few months. Often that's all they end up wanting.
  - by: gtlr-member-17
    text: Thank you. I'll start with a phone call and propose a schedule from there.

letters:
- bill: AB 1337
  at: -14 10:00
  sample: |-
    On behalf of the {city}, I write to oppose {bill}, which would apply the Information Practices Act to cities.

    We take our residents' privacy seriously. But this law was written for state agencies, and it doesn't fit the way cities work.

    {How would this affect your city?}

    We respectfully ask the {to} to vote no, and to work with cities on privacy rules that they can carry out.
  to: { kind: Committee, code: CS53, name: Senate Judiciary Committee }
  answers:
  - field: How would this affect your city?
    texts:
    - Residents expect us to use the contact information we have to warn them of an emergency. The bill would put that in doubt.
    - We would have to review every form and database in the city, and that work would fall to staff who already have full-time duties.
    - Our permit, billing and recreation systems come from different vendors. We would have to pay each of them to make changes.
    - Our departments work together to connect people with services. Residents shouldn't have to start over at every counter.
    - Our clerk would have to weigh each records request against a second, overlapping law, and the public would wait longer for answers.
    - Employees could be disciplined for an honest mistake under rules that we have been given no money to teach.
    - We tell utility customers about rebates and payment assistance. We would need a legal opinion before sending those notices.
    - The cost of compliance would come from the same general fund that pays for public safety and parks.
  writers: [gtlr-member-05, gtlr-member-02, gtlr-member-25, cs-member-05, gtlr-member-11, gtlr-member-35, rt-member-15, gtlr-member-01]
