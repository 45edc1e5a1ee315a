# Opinions of offices, never of a person who holds one. Nothing here claims to be a fact about a city.
threads:
- id: sb594-landfills
  group: eq
  bill: SB 594
  title: "SB 594: what do we recommend to the Board?"
  readers: GroupOnly
  posts:
  - at: -9 09:05
    by: eq-chair
    text: >-
      Welcome. SB 594 would hold back the permit for a new landfill until the local enforcement agency has held a public hearing and
      found that the site doesn't put an unfair burden on a community that carries too much already.


      Please say by Friday:


      1. whether a city should support the hearing,

      2. who is able to make that finding,

      3. where you stand.
  - by: eq-vice-chair
    stance: For
    text: >-
      A hearing before the permit, not after it, is what residents ask us for. I would support it, and ask for clear words on how the
      finding is made.
  - by: eq-member-07
    stance: IfAmended
    agree: [eq-vice-chair, eq-member-05, eq-member-11, eq-member-20, eq-member-25, eq-member-31, eq-member-01, eq-member-02,
      eq-member-13, eq-member-14, eq-member-17]
    text: |
      Speaking as public works: an enforcement agency inspects sites. It **doesn't** have the data to compare communities.

      Ask that the state name the map and the measure. Then the finding is a look at a table.
  - by: eq-member-17
    stance: IfAmended
    reply: 3
    quote: Ask that the state name the map and the measure.
    text: That would settle it for me. Without a measure each finding ends in court.
  - by: eq-member-25
    reply: 3
    text: And a fee that covers the hearing. In a small county the agency is two people.
  - by: eq-member-14
    stance: Against
    agree: [eq-member-13, eq-member-29, eq-member-30]
    text: >-
      Every year that a new site waits is a year of longer hauls, and the rates show it. We have to divert organics *and* have somewhere
      to put the rest. I would oppose until there is a deadline for the hearing.
  - by: eq-member-02
    stance: For
    agree: [eq-member-01, eq-member-18, eq-member-19]
    text: >-
      Hauling over a mountain road is our life already. I still want people near the site to be heard first. A deadline and a hearing
      don't exclude each other.
  - by: eq-member-30
    stance: Against
    reply: 6
    text: The same for the southern valley. At the least, extensions of a site that exists should be left out in so many words.
  - at: -7 09:40
    by: staff
    agree: [eq-chair, eq-member-07, eq-member-17]
    text: >-
      A summary so far, for @{eq-chair} and @{eq-vice-chair}:


      - most support a hearing before the permit;

      - public works asks for a map and a measure that the state names;

      - several ask for a deadline, a fee, and clear words on extensions.


      Existing policy supports local hearings and asks for money with every new duty, so *support if amended* and *oppose unless
      amended* are both open to the committee.
  - at: -6 09:15
    by: eq-member-10
    stance: Question
    text: Does the finding bind the state board, or can it issue the permit all the same? It decides how much the hearing is worth.
  - at: -6 11:50
    by: eq-member-11
    stance: IfAmended
    text: I can live with staff's points.
  - at: -6 14:05
    by: eq-member-01
    stance: For
    text: People learn of a landfill when the trucks arrive. One evening’s hearing is not much to ask.
  - by: eq-member-18
    stance: For
    text: I support it as written. The notice should go out in the languages that the neighbors speak.
  - by: eq-member-13
    stance: Against
    text: A site already takes years of review. One more finding is one more thing to sue over.
  - by: eq-member-29
    stance: Against
    text: If no new site can open, the trash goes over the county line, and so does the burden.
  - by: staff
    reply: 10
    text: As we read the bill, the permit can’t be issued without the finding.
  - by: eq-member-19
    stance: Question
    agree: [eq-member-13, eq-member-29, eq-member-30]
    text: Does it cover adding a cell to a landfill that is already open?
  - by: eq-member-20
    stance: IfAmended
    agree: [eq-member-07, eq-member-11, eq-member-30, eq-member-31]
    text: Give the agency a deadline for the hearing. Then delay is no reason to oppose.
  - by: eq-member-30
    stance: IfAmended
    reply: 18
    text: With a deadline, I would move from against to support if amended.
  - by: eq-member-05
    stance: Question
    text: What happens to applications that were filed before the bill takes effect?
  - by: eq-member-31
    stance: IfAmended
    text: The measure, the deadline and the fee. I would like to see that as a motion.
  acts:
  - { at: -7 11:30, by: eq-chair, do: threads.pin, with: { id: p9 } }
  - at: -6 16:45
    by: eq-member-11
    do: threads.edit
    with:
      id: p11
      body: >-
        I can live with staff's points. Let's put them in this order: the definition, the deadline, the fee. With the first two,
        I'm at support if amended.
  - { at: -3 08:20, by: eq-member-10, do: threads.mark-answer, with: { question: p10, answer: p16 } }
  - at: -3 09:10
    by: eq-chair
    do: threads.summarize
    with:
      covers: 21
      text: >-
        Most of us want neighbors heard before a permit is issued. The sticking point is the finding, because the bill doesn’t say
        how to measure a community’s burden (#3). Those against fear delay and longer hauls (#6), which a deadline may answer (#18).
  - at: -3 11:25
    by: eq-member-07
    do: threads.propose
    with:
      from: p3
      words:
        position: SupportIfAmended
        condition: >-
          the state defines which communities count as overburdened, the hearing is held within 180 days, and the applicant pays
          for the hearing
  - at: -3 14:50
    by: eq-member-25
    do: threads.suggest-change
    with:
      proposal: 1
      version: 1
      reason: Mailing costs more than the room.
      words:
        position: SupportIfAmended
        condition: >-
          the state defines which communities count as overburdened, the hearing is held within 180 days, and the applicant pays
          for the hearing and its notices
  - { at: -3 16:05, by: eq-member-07, do: threads.accept-change, with: { proposal: 1, version: 1, suggestion: 1 } }
  - at: -2 08:35
    by: eq-member-20
    do: threads.suggest-change
    with:
      proposal: 1
      version: 2
      reason: Half a year is a whole building season.
      words:
        position: SupportIfAmended
        condition: >-
          the state defines which communities count as overburdened, the hearing is held within 90 days, and the applicant pays
          for the hearing and its notices
  - { by: eq-vice-chair, do: threads.sound, with: { proposal: 1, version: 2, answer: Can } }
  - { by: eq-member-01, do: threads.sound, with: { proposal: 1, version: 2, answer: Can } }
  - { by: eq-member-07, do: threads.sound, with: { proposal: 1, version: 2, answer: Can } }
  - { by: eq-member-11, do: threads.sound, with: { proposal: 1, version: 2, answer: Can } }
  - { by: eq-member-17, do: threads.sound, with: { proposal: 1, version: 2, answer: Can } }
  - { by: eq-member-31, do: threads.sound, with: { proposal: 1, version: 2, answer: Can } }
  - { by: eq-member-20, do: threads.sound, with: { proposal: 1, version: 2, answer: OnlyWithChange } }
  - { by: eq-member-30, do: threads.sound, with: { proposal: 1, version: 2, answer: OnlyWithChange } }
  - { by: eq-member-13, do: threads.sound, with: { proposal: 1, version: 2, answer: Cannot } }
  - at: -2 13:15
    by: eq-vice-chair
    do: threads.open-poll
    with: { question: "How long may an agency take to hold the hearing?", kind: OneChoice, choices: [90 days, 180 days] }
  - { by: eq-member-20, do: threads.answer-poll, with: { poll: 1, picks: [0] } }
  - { by: eq-member-30, do: threads.answer-poll, with: { poll: 1, picks: [0] } }
  - { by: eq-member-25, do: threads.answer-poll, with: { poll: 1, picks: [1] } }
  - at: -1 15:40
    by: eq-member-17
    do: threads.post
    with: { id: p22, body: The proposed motion says what we have been saying. I can support it with either deadline. }

- id: sb79-clean-up
  group: hced
  bill: SB 79
  title: "SB 79: what should a clean-up bill say?"
  readers: AllMembers
  posts:
  - at: -48 10:20
    by: hced-chair
    text: >-
      SB 79 is law. The committee will not debate it again here. What we need for January is a short list of repairs that cities on both
      sides of the question can sign.


      Please bring **one** repair each, and say which words are unclear.
  - by: hced-member-27
    stance: IfAmended
    agree: [hced-member-17, hced-member-35, hced-member-36]
    text: >-
      The distance to a stop: from the platform, the gate or the edge of the station lot? Planners in two neighboring cities should not
      get two answers for one building.
  - by: hced-member-17
    stance: IfAmended
    agree: [hced-member-01, hced-member-27, hced-member-28, hced-member-34]
    text: Local alternative plans. We need to know how long the state may take to review one, and what holds at the counter while it does.
  - by: hced-vice-chair
    reply: 3
    quote: how long the state may take to review one
    text: Yes. A deadline for the state, and silence counts as approval. That is what we are held to.
  - by: hced-member-05
    stance: Question
    text: What happens to a project when the bus route that qualified it is cut? I have not found an answer in the text.
  - by: hced-member-11
    stance: For
    agree: [hced-member-03, hced-member-12, hced-member-32]
    text: We should say plainly that homes near stations are a good thing, and then ask for repairs. We will be heard better.
  - by: hced-member-09
    text: Most of the state is not touched by this bill today. Please keep the list short enough that a desert city can sign it too.
  - by: hced-member-01
    stance: IfAmended
    text: Fire access. Let the fire marshal's written finding count as an objective standard.
  acts:
  - { by: hced-chair, do: threads.pin, with: { id: p1 } }

- id: ab650-after-the-veto
  group: hced
  title: "AB 650: what to try after the veto"
  readers: GroupOnly
  posts:
  - at: -37 13:40
    by: hced-vice-chair
    agree: [hced-chair, hced-member-07, hced-member-14, hced-member-16]
    text: >-
      The veto was not about the earlier start for housing elements. It was about the duty on the department to write the missing text
      for us. I suggest that we split the two and bring the calendar back alone.
  - by: hced-member-07
    stance: For
    text: Agreed. Six more months before the draft is due would do more for us than any letter.
  - by: hced-member-28
    stance: IfAmended
    agree: [hced-member-25, hced-member-30]
    text: >-
      Keep one half of the other part: the department should list everything that is missing in the *first* letter. It doesn't have to
      write the text.
  - by: hced-member-25
    reply: 3
    quote: list everything that is missing in the *first* letter
    text: One complete list, once. That costs the state nothing.
  - by: hced-chair
    stance: For
    text: >-
      I will put this on the January agenda as two items: the calendar, and the complete first letter. @{staff}, could you draft both?

- id: sb707-getting-ready
  group: gtlr
  title: "SB 707: how are you running meetings now?"
  readers: AllMembers
  posts:
  - at: -26 08:45
    by: gtlr-chair
    text: >-
      Councils of cities with 30,000 people and more must now offer the public a telephone or video line, translate agendas where a
      language group is large enough, and have a policy for the day when the line fails.


      This thread is for practice, not for debate. What worked, and what would you tell a clerk who starts on it?
  - by: gtlr-member-07
    agree: [gtlr-chair, gtlr-vice-chair, gtlr-member-05, gtlr-member-17, gtlr-member-27]
    text: |
      From a clerk's desk, in the order in which it hurt:

      1. the policy for interruptions: write it first, the rest follows from it;
      2. a second person beside the clerk to watch the line;
      3. translation: agree on the deadline with the translator **before** you agree on it with the departments.
  - by: gtlr-member-17
    stance: Question
    text: We are far below 30,000. Does anybody our size do this by choice, and with how many people?
  - by: gtlr-member-27
    reply: 3
    text: A telephone line alone is little work. Video with comments is a second person at every meeting.
  - by: gtlr-member-06
    agree: [gtlr-member-07, gtlr-member-21]
    text: >-
      The recess is the part that councils forget. When the line drops one waits and tries to restore it before going on. Put a clock
      where the chair can see it.
  - by: clerk
    text: >-
      For the record of the league's own meetings I keep a template of the interruption policy. Ask me for it; I will also post it in
      this group.
  - by: gtlr-member-12
    agree: [gtlr-member-07, clerk]
    text: Read the roll-call vote aloud, name by name. People on the telephone can't see hands.
  acts:
  - { by: gtlr-chair, do: threads.pin, with: { id: p2 } }

- id: ab1018-automated-decisions
  group: gtlr
  bill: AB 1018
  title: "AB 1018: what if the decision is made by a machine?"
  readers: GroupOnly
  posts:
  - at: -18 11:10
    by: gtlr-vice-chair
    text: >-
      A person would have to be told when an automated system decides on a job, a home or a benefit, and could have it corrected. Cities
      buy such systems. What would we ask for?
  - by: gtlr-member-37
    stance: IfAmended
    agree: [gtlr-member-15, gtlr-member-25, gtlr-member-35]
    text: >-
      Hiring first. Most screening tools come with the job portal that a city rents. The maker knows how it works; we don't. The duty to
      test it should be the maker's.
  - by: gtlr-member-05
    stance: Against
    text: Notices for every ranking of applications would drown what matters. I would oppose until small uses are left out.
  - by: gtlr-member-16
    stance: For
    agree: [gtlr-chair, gtlr-member-11, gtlr-member-22]
    text: If a machine turns somebody down, a person should be able to say why. I would hold us to that with or without a law.
  - by: gtlr-member-25
    stance: IfAmended
    reply: 3
    quote: until small uses are left out
    text: A threshold, then. By the number of people decided on, not by the size of the city.
  - by: gtlr-member-07
    stance: Question
    text: Is the notice itself a public record? If so the retention schedule needs a line for it.
  - by: gtlr-member-16
    id: stayed
    passage: { print: 95, words: A person whom a sample system turns down may ask that an employee of the city decide again. }
    text: This is the sentence that matters to me. Keep it, whatever else goes.
  - by: gtlr-member-25
    id: changed
    passage: { print: 95, words: A city shall review each sample system every year and publish its findings. }
    text: Every year and every city is more than a small staff can do.
  - by: gtlr-member-37
    id: removed
    passage: { print: 95, words: The maker of a sample system shall give its test results to each customer free of charge. }
    text: Can we ask for this back? Without it we review what we can't see.
  - by: staff
    id: attached
    file: { name: Questions for a vendor, file: vendor-questions.pdf }
    text: Here are questions to put to a vendor before a city signs.

- id: sb346-ordinance
  group: rt
  bill: SB 346
  title: "SB 346: does your city want the ordinance?"
  readers: AllMembers
  posts:
  - at: -11 14:25
    by: rt-chair
    text: >-
      A city may now require short-term rental platforms to report where the rentals are. It needs an ordinance of its own. Who has one
      in draft, and what would you leave out?
  - by: rt-member-05
    stance: For
    text: >-
      The report is the point: parcel by parcel, so that the tax can be checked against the listing. We would start with that and leave
      the fines for later.
  - by: rt-member-17
    stance: For
    agree: [rt-chair, rt-member-07, rt-member-27]
    text: "From finance: ask for a file, not for paper, and say in the ordinance which columns. Otherwise each platform sends its own."
  - by: rt-member-19
    stance: Question
    agree: [rt-member-18, rt-member-35]
    text: Can several small cities share one ordinance and one contract for the audit? Alone it costs more than it brings.
  - by: rt-member-20
    reply: 4
    quote: share one ordinance and one contract
    text: I would join. @{rt-member-01}, would yours?
  - by: rt-member-01
    reply: 4
    text: Yes, if the ordinance text comes first and the contract after it.
  - by: staff
    agree: [rt-chair, rt-member-05]
    text: We will put a model ordinance on the agenda, with the list of columns as an attachment. Please send us drafts that exist.

- id: ab2443-last-resort
  group: tcpw
  bill: AB 2443
  title: "AB 2443: who answers when the landline goes?"
  readers: AllMembers
  posts:
  - at: -8 08:50
    by: tcpw-chair
    text: >-
      AB 470 was held in 2025, and AB 2443 takes up its subject. Before the next round the committee should know what it wants.
      Mountain, coast and valley, please speak up.
  - by: tcpw-member-17
    stance: Against
    agree: [tcpw-member-02, tcpw-member-09, tcpw-member-24]
    text: >-
      When the power is out for three days the copper line is what still rings. *Well served* on a map is not the same as a call that
      goes through behind a ridge.
  - by: tcpw-member-10
    stance: IfAmended
    text: >-
      In a built-up area nobody misses the old line. I could support it where three networks really overlap, if the state draws the map
      and cities may contest it.
  - by: tcpw-member-30
    stance: IfAmended
    reply: 3
    quote: cities may contest it
    text: The right to contest is the heart of it. Give us 90 days and a hearing, and I move from against to this.
  - by: tcpw-member-24
    stance: Against
    agree: [tcpw-member-07, tcpw-member-17]
    text: Alarm lines, elevators, gates and pumps hang on copper too. Somebody has to pay to change them, and it should not be the city.
  - by: tcpw-vice-chair
    stance: IfAmended
    agree: [tcpw-chair, tcpw-member-10, tcpw-member-16, tcpw-member-25, tcpw-member-30]
    text: >-
      Three conditions then: a map that cities can contest, backup power for as long as the old line had it, and the cost of changing
      public alarm lines.
  - by: tcpw-member-01
    stance: IfAmended
    text: I can support those three.
  - by: tcpw-member-02
    stance: Question
    text: Would the map be made once or every few years? Coverage changes after each fire.
  acts:
  - { by: tcpw-chair, do: threads.pin, with: { id: p6 } }
  - at: -4 10:10
    by: tcpw-vice-chair
    do: threads.propose
    with:
      from: p6
      words:
        position: OpposeUnlessAmended
        condition: >-
          cities may contest the map, backup power lasts as long as the old line’s, and carriers pay to change public alarm lines
  - at: -3 09:45
    by: tcpw-chair
    do: threads.send-to-agenda
    with:
      proposal: 1
      version: 1
      title: "AB 2443: carriers of last resort"
      cites: [p2, p3, p6]
      brief: >-
        Rural members rely on copper lines when the power is out. Urban members could accept a change where networks overlap.
        The three conditions of the motion drew the most agreement. This was a discussion, not a vote.

- id: sb569-caltrans
  group: cs
  bill: SB 569
  title: "SB 569: agreements with Caltrans on encampments"
  readers: GroupOnly
  posts:
  - at: -13 09:35
    by: cs-chair
    stance: For
    text: >-
      A liaison, one agreement instead of a permit for each visit, and payment if the Legislature appropriates it. I would support this.
      What should an agreement hold?
  - by: cs-member-05
    stance: For
    agree: [cs-chair, cs-member-01, cs-member-25]
    text: A day by which somebody answers. Outreach workers can plan around a week; they can't plan around *as soon as possible*.
  - by: cs-member-14
    stance: IfAmended
    agree: [cs-member-30, cs-member-36]
    text: The payment is only a promise. I would ask that a city may leave the agreement when it isn't paid.
  - by: cs-vice-chair
    stance: IfAmended
    reply: 3
    text: With that sentence many more cities would sign.
  - by: cs-member-10
    stance: For
    text: And let outreach come first in the text, before cleaning. It is the order in which it works.

- id: sea-level-rise-plans
  group: coastal-cities-group
  title: "Sea level rise plans: share what you have"
  readers: AllMembers
  posts:
  - at: -42 15:05
    by: eq-member-04
    text: |
      Every city on the coast needs a sea level rise plan by 2034. We all ask the same questions of the same consultants. Let us share:

      - the scope of work,
      - what the modeling cost and who paid for it,
      - what you would not buy again.
  - by: eq-member-01
    agree: [eq-member-04, eq-member-06, eq-member-36, rt-member-01]
    text: >-
      Start with the assets that can't move: pump stations, outfalls, the coast road. A list with heights on one page helps more than a
      thick report.
  - by: eq-member-05
    stance: Question
    text: Has anyone done the plan together with a neighbor? Sand doesn't stop at the city limit.
  - by: eq-member-06
    reply: 3
    quote: Sand doesn't stop at the city limit.
    text: I would like that. One model for the whole cell, and a chapter for each city.
  - by: eq-member-02
    agree: [eq-member-01, eq-member-04]
    text: On a bay it is groundwater that comes up first, not the waves. Put it in the scope of work by name, or you will not get it.
  - by: cs-member-01
    text: Ask that the data be yours, in a format that your own staff can open.

- id: shared-building-official
  group: rural-city-information-exchange
  title: Sharing a building official
  readers: AllMembers
  posts:
  - at: -22 10:40
    by: eq-member-09
    text: >-
      Has anyone here shared a building official with a neighboring city or the county? I am looking for an agreement to read, and for
      what went wrong.
  - by: ps-member-02
    agree: [eq-member-09, gtlr-member-14]
    text: Fix the days of the week in the agreement, not the hours. People ask for the day.
  - by: tcpw-member-17
    text: Agree whose software is used before you agree on the money.
  - by: gtlr-member-14
    stance: Question
    text: Who signs the certificate when the official is on vacation? That will be the first question.
  - by: eq-member-25
    reply: 4
    agree: [eq-member-09]
    text: A deputy by name in both cities. Otherwise a house stands finished for two weeks.

- id: board-how-we-decide
  group: board
  title: "Before we take a position: what the Board wants to see"
  readers: GroupOnly
  posts:
  - at: -80 09:20
    by: board-president
    text: >-
      When a recommendation comes from a committee I would like one page: the vote, the minority's reason, and what would change the
      committee's mind. Do directors want anything else?
  - by: board-member-07
    stance: For
    agree: [board-president, board-member-05, board-member-17, board-member-31]
    text: >-
      The version of the bill that the committee had before it. A bill may have changed between the two meetings, and we should know it
      before we vote.
  - by: board-member-21
    stance: For
    agree: [board-president, board-member-41]
    text: And which committees looked at it. When two disagree we should hear both on the same day.
  - by: board-member-10
    stance: Question
    text: Does the page go to all members or to the Board alone?
  - by: board-president
    reply: 4
    text: To all members, once the Board has decided. Before that it is the committee's paper.
  - by: staff
    text: We can have the page ready with the agenda for the next meeting.

- id: latino-landfills
  group: latino
  title: Our view on new landfills
  readers: GroupOnly
  posts:
  - at: -5 12:15
    by: gtlr-member-36
    text: Staff ask what we think of SB 594. What should the committee hear from us?
  - by: cs-member-36
    stance: For
    text: Support. People who live next to a site should be heard before it has its permit.
  - by: tcpw-member-36
    stance: For
    reply: 2
    agree: [gtlr-member-36]
    text: And the notice should come in the languages that the neighborhood speaks.

- id: central-valley-hauling
  group: central-valley
  title: Landfills and hauling
  readers: GroupOnly
  posts:
  - at: -5 09:40
    by: board-member-23
    text: Environmental Quality takes up SB 594 soon. What would it mean for your rates?
  - by: board-member-11
    stance: IfAmended
    text: A hearing is fair. A hearing without a deadline means longer hauls for years.
  - by: gtlr-member-27
    stance: IfAmended
    reply: 2
    text: I would also leave out the expansion of a site that is already open.
