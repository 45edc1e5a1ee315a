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
      Under SB 594, a new landfill couldn't get its permit until the local enforcement agency holds a public hearing and finds that the
      site won't put an unfair burden on a community that's already overburdened. Where do you stand?
  - by: eq-vice-chair
    stance: For
    text: >-
      Residents keep asking us for a hearing before the permit is issued, not after. I'd support it and ask for clear language on how the
      finding is made.
  - by: eq-member-07
    stance: IfAmended
    agree: [eq-vice-chair, eq-member-05, eq-member-11, eq-member-20, eq-member-25, eq-member-31, eq-member-01, eq-member-02,
      eq-member-13, eq-member-14, eq-member-17]
    text: >-
      From the public works side: an enforcement agency inspects sites. It **doesn't** have the data to compare one community with
      another.


      Let's ask the state to define which communities count as overburdened. Then the agency just checks the site against the state's map.
  - by: eq-member-17
    stance: IfAmended
    reply: 3
    quote: ask the state to define which communities count as overburdened
    text: That would settle it for me. Without a standard definition, every one of these findings ends up in court.
  - by: eq-member-25
    reply: 3
    text: We also need a fee so the applicant covers the cost of the hearing. In a small county, the whole agency might be two people.
  - by: eq-member-14
    stance: Against
    agree: [eq-member-13, eq-member-29, eq-member-30]
    text: >-
      Every year a new site is delayed means another year of longer hauls, and ratepayers pick up the tab. We have to divert organics
      *and* have somewhere to put the rest. I'm opposed until there's a deadline for the hearing.
  - by: eq-member-02
    stance: For
    agree: [eq-member-01, eq-member-18, eq-member-19]
    text: >-
      We know all about long hauls up here, and I still want the neighbors to be heard first. There's no reason we can't have both a
      hearing and a deadline.
  - by: eq-member-30
    stance: Against
    reply: 6
    text: Same concern in the south valley. At a minimum, the bill should spell out that expansions of existing sites are exempt.
  - at: -7 09:40
    by: staff
    agree: [eq-chair, eq-member-07, eq-member-17]
    text: >-
      Here's where things stand, for @{eq-chair} and @{eq-vice-chair}:


      - Most of you support a hearing before the permit.

      - Public works wants the state to define which communities count as overburdened.

      - Several of you want a deadline, a fee, and clear language on expansions.


      Existing policy supports local hearings and calls for funding with any new mandate, so the committee could go with either *support
      if amended* or *oppose unless amended*.
  - at: -6 09:15
    by: eq-member-10
    stance: Question
    text: >-
      Is the finding binding on the state, or can the permit be issued anyway? If it's only advisory, I'm not sure the hearing does much.
  - at: -6 11:50
    by: eq-member-11
    stance: IfAmended
    text: I can live with staff's points.
  - at: -6 14:05
    by: eq-member-01
    stance: For
    text: Too often, people find out about a landfill when the trucks show up. One evening hearing isn't much to ask.
  - by: eq-member-18
    stance: For
    text: I support it as written. The notice should go out in the languages the neighbors speak.
  - by: eq-member-13
    stance: Against
    text: Siting already takes years of review. One more finding is just one more thing to sue over.
  - by: eq-member-29
    stance: Against
    text: If nobody can open a new site, the trash just gets trucked to the next county and becomes their neighborhoods' problem.
  - by: staff
    reply: 10
    text: As we read the bill, the permit can’t be issued without the finding.
  - by: eq-member-19
    stance: Question
    agree: [eq-member-13, eq-member-29, eq-member-30]
    text: Does this apply to adding a cell at a landfill that's already open?
  - by: eq-member-20
    stance: IfAmended
    agree: [eq-member-07, eq-member-11, eq-member-30, eq-member-31]
    text: Let's give the agency a deadline to hold the hearing. That should take care of the concern about delay.
  - by: eq-member-30
    stance: IfAmended
    reply: 18
    text: If we get a deadline, I'd move from oppose to support if amended.
  - by: eq-member-05
    stance: Question
    text: What happens to applications that are already in the pipeline when the bill takes effect?
  - by: eq-member-31
    stance: IfAmended
    text: >-
      Sounds like we have three asks: the definition, the deadline and the fee. Can someone write that up as a motion?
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
          the state defines “overburdened”; the hearing is held within 180 days; the applicant pays for the hearing
  - at: -3 14:50
    by: eq-member-25
    do: threads.suggest-change
    with:
      proposal: 1
      version: 1
      reason: Mailing the notices will cost more than the hearing itself.
      words:
        position: SupportIfAmended
        condition: >-
          the state defines “overburdened”; the hearing is held within 180 days; the applicant pays for the notices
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
          the state defines “overburdened”; the hearing is held within 90 days; the applicant pays for the notices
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
  - { by: eq-member-06, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-08, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-09, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-12, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-16, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-22, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-23, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-28, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-37, do: threads.set-stance, with: { stance: For } }
  - { by: eq-member-25, do: threads.set-stance, with: { stance: IfAmended } }
  - { by: eq-member-32, do: threads.set-stance, with: { stance: IfAmended } }
  - { by: eq-member-33, do: threads.set-stance, with: { stance: IfAmended } }
  - { by: eq-member-34, do: threads.set-stance, with: { stance: IfAmended } }
  - { by: eq-member-35, do: threads.set-stance, with: { stance: IfAmended } }
  - { by: eq-member-36, do: threads.set-stance, with: { stance: IfAmended } }
  - { by: eq-member-07, do: threads.name-condition, with: { text: The state defines “overburdened” } }
  - { by: eq-member-20, do: threads.name-condition, with: { text: The hearing is held within 180 days } }
  - { by: eq-member-25, do: threads.name-condition, with: { text: The applicant pays for the notices } }
  - { by: eq-member-17, do: threads.answer-poll, with: { poll: 2, picks: [0] } }
  - { by: eq-member-11, do: threads.answer-poll, with: { poll: 2, picks: [0, 1] } }
  - { by: eq-member-32, do: threads.answer-poll, with: { poll: 2, picks: [0] } }
  - { by: eq-member-33, do: threads.answer-poll, with: { poll: 2, picks: [0] } }
  - { by: eq-member-34, do: threads.answer-poll, with: { poll: 2, picks: [0] } }
  - { by: eq-member-30, do: threads.answer-poll, with: { poll: 2, picks: [1] } }
  - { by: eq-member-35, do: threads.answer-poll, with: { poll: 2, picks: [1] } }
  - { by: eq-member-31, do: threads.answer-poll, with: { poll: 2, picks: [0, 1, 2] } }
  - at: -1 15:40
    by: eq-member-17
    do: threads.post
    with: { id: p22, body: The proposed motion covers what we've been saying. I can support it with either deadline. }
  - { at: -1 16:10, by: eq-chair, do: threads.ask-group, with: { question: { kind: Motion, number: 1 }, due: +4 } }
  later:
  - by: eq-member-27
    stance: IfAmended
    text: >-
      Just caught up, and I think the motion gets it right. If the state gives us the definition, staff can make that finding and defend
      it. Without one, we're guessing.
  - by: eq-member-24
    stance: Against
    reply: 6
    text: >-
      This is where I am too. Even with a deadline, somebody will sue over the finding, and we're the ones who have to explain the rate
      increase.
  - by: eq-member-39
    stance: For
    text: >-
      I hear the concern about rates, but the same neighborhoods keep getting the trucks and the smell. I'd have a hard time telling them
      one hearing is too much trouble.
  - by: eq-member-15
    stance: IfAmended
    reply: 18
    text: >-
      Agreed, but 90 days is tight once you add translation and mailing. Could we start the clock when the application is deemed complete?
  - by: eq-member-26
    stance: Question
    text: Has anyone talked to the author's office? I'd like to know which of our three amendments they'd actually take before we vote.
  - by: eq-member-21
    stance: IfAmended
    text: >-
      I came in leaning oppose, but you've talked me into support if amended. Let's get this to the Board while there's still time to
      change the bill.

- id: sb79-clean-up
  group: hced
  bill: SB 79
  title: "SB 79: what should a clean-up bill say?"
  readers: AllMembers
  posts:
  - at: -48 10:20
    by: hced-chair
    text: >-
      SB 79 is law, and we're not going to relitigate it here. What we need for our next meeting is a short list of fixes that cities can
      sign on to no matter where they stood on the bill.


      Please bring **one** fix each, and point to the language that's unclear.
  - by: hced-member-27
    stance: IfAmended
    agree: [hced-member-17, hced-member-35, hced-member-36]
    text: >-
      How do we measure the distance to a stop? From the platform, the gate or the edge of the station parking lot? Planners in
      neighboring cities shouldn't get two different answers for the same building.
  - by: hced-member-17
    stance: IfAmended
    agree: [hced-member-01, hced-member-27, hced-member-28, hced-member-34]
    text: >-
      Local alternative plans. We need to know how long the state has to review one, and which rules apply at the counter in the meantime.
  - by: hced-vice-chair
    reply: 3
    quote: how long the state has to review one
    text: Yes. Give the state a deadline, and if they miss it, the plan is deemed approved. That's the standard they hold us to.
  - by: hced-member-05
    stance: Question
    text: What happens to a project if the bus route that qualified it gets cut? I can't find an answer in the bill.
  - by: hced-member-11
    stance: For
    agree: [hced-member-03, hced-member-12, hced-member-32]
    text: We should say up front that housing near transit is a good thing, and then ask for the fixes. We'll get a much better reception.
  - by: hced-member-09
    text: This bill doesn't affect most of the state right now. Please keep the list short enough that a desert city can sign on too.
  - by: hced-member-01
    stance: IfAmended
    text: Mine is fire access. A written finding from the fire marshal should count as an objective standard.
  acts:
  - { by: hced-chair, do: threads.pin, with: { id: p1 } }
  later:
  - by: hced-member-35
    stance: IfAmended
    reply: 2
    text: I'd take one official map from the regional agency. Then nobody has to argue about measurements at the counter.
  - by: hced-member-22
    stance: Question
    text: Are water and sewer on anyone's list? I'm not clear on what we do when a site qualifies but the mains can't handle it.
  - by: hced-member-15
    text: >-
      If we can only get two fixes, I'd pick the distance question and the review deadline. Both should be easy to explain to a
      legislator.

- id: ab650-after-the-veto
  group: hced
  title: "AB 650: what to try after the veto"
  readers: GroupOnly
  posts:
  - at: -37 13:40
    by: hced-vice-chair
    agree: [hced-chair, hced-member-07, hced-member-14, hced-member-16]
    text: >-
      The veto wasn't about starting housing elements earlier. It was about making HCD write the missing language for us. I suggest we
      split the two and bring back the timeline as its own bill.
  - by: hced-member-07
    stance: For
    text: Agreed. Six more months to get the draft in would help us more than any review letter.
  - by: hced-member-28
    stance: IfAmended
    agree: [hced-member-25, hced-member-30]
    text: >-
      I'd keep one piece of the other half: HCD should have to list everything that's missing in the *first* letter. They don't have to
      write the language for us.
  - by: hced-member-25
    reply: 3
    quote: list everything that's missing in the *first* letter
    text: Exactly. Just give us the whole list up front. It wouldn't cost the state a thing.
  - by: hced-chair
    stance: For
    text: >-
      I'll put this on our next agenda as two items: the timeline and the complete first letter. @{staff}, could you draft both?
  later:
  - by: hced-member-17
    stance: For
    reply: 3
    text: It would help to keep the same reviewer from start to finish, too. A new reviewer usually means a new set of comments.
  - by: hced-member-14
    stance: Question
    text: Do we know if the author is willing to carry it again? I'd want to find out before we spend much time drafting.

- id: sb707-getting-ready
  group: gtlr
  title: "SB 707: how are you running meetings now?"
  readers: AllMembers
  posts:
  - at: -26 08:45
    by: gtlr-chair
    text: >-
      Cities of 30,000 or more now have to offer phone or video access to council meetings, translate agendas where a language group is
      large enough, and adopt a policy for when the connection goes down.


      Let's keep this thread practical and skip the debate. What's worked for you, and what would you tell a clerk who's just getting
      started?
  - by: gtlr-member-07
    agree: [gtlr-chair, gtlr-vice-chair, gtlr-member-05, gtlr-member-17, gtlr-member-27]
    text: |-
      From the clerk's office, biggest headaches first:

      1. The disruption policy. Write it first, because everything else depends on it.
      2. Staffing. You need a second person next to the clerk to monitor the line.
      3. Translation. Work out the deadline with your translator **before** you give the departments theirs.
  - by: gtlr-member-17
    stance: Question
    text: We're well under 30,000. Is anybody our size doing this voluntarily? How many staff does it take?
  - by: gtlr-member-27
    reply: 3
    text: Phone only isn't much work. If you take public comment by video, plan on a second person at every meeting.
  - by: gtlr-member-06
    agree: [gtlr-member-07, gtlr-member-21]
    text: >-
      The part councils forget is the recess. If the line drops, you have to stop and try to restore it before you move on. Put a clock
      where the chair can see it.
  - by: clerk
    text: >-
      I have a template disruption policy that we use for the league's own meetings. Happy to send it to anyone who asks, and I'll post it
      in this group too.
  - by: gtlr-member-12
    agree: [gtlr-member-07, clerk]
    text: Read roll-call votes out loud, name by name. People on the phone can't see a show of hands.
  acts:
  - { by: gtlr-chair, do: threads.pin, with: { id: p2 } }
  later:
  - by: gtlr-member-25
    text: Do a dry run and have IT pull the plug halfway through. You don't want the first test to be a packed public hearing.
  - by: gtlr-member-33
    stance: Question
    text: Who's checking your translated agendas? I'm nervous about posting something nobody on staff can read.
  - by: gtlr-member-27
    reply: 5
    text: Give the mayor a short script for the recess, too, and note the times in the minutes.

- id: ab1018-automated-decisions
  group: gtlr
  bill: AB 1018
  title: "AB 1018: what if the decision is made by a machine?"
  readers: GroupOnly
  posts:
  - at: -18 11:10
    by: gtlr-vice-chair
    text: >-
      Under this bill, people would have to be told when an automated system makes a decision about a job, housing or benefits, and they
      could ask to have it corrected. Cities buy these systems too. What should we ask for?
  - by: gtlr-member-37
    stance: IfAmended
    agree: [gtlr-member-15, gtlr-member-25, gtlr-member-35]
    text: >-
      My first concern is hiring. Most screening tools come bundled with the job portal a city subscribes to. The vendor knows how they
      work and we don't, so the testing should be on the vendor.
  - by: gtlr-member-05
    stance: Against
    text: >-
      If we send a notice every time software ranks applications, the important ones will get buried. I'm opposed unless minor uses are
      exempt.
  - by: gtlr-member-16
    stance: For
    agree: [gtlr-chair, gtlr-member-11, gtlr-member-22]
    text: If software turns somebody down, someone at City Hall should be able to explain why. I'd hold us to that with or without a law.
  - by: gtlr-member-25
    stance: IfAmended
    reply: 3
    quote: unless minor uses are exempt
    text: How about a threshold? I'd base it on how many people are affected, not on the size of the city.
  - by: gtlr-member-07
    stance: Question
    text: Is the notice itself a public record? If so, we'll need to add it to our retention schedules.
  - by: gtlr-member-16
    id: stayed
    passage: { print: 95, words: A person whom a sample system turns down may ask that an employee of the city decide again. }
    text: This is the sentence I care about most. Whatever else gets cut, it needs to stay in.
  - by: gtlr-member-25
    id: changed
    passage: { print: 95, words: A city shall review each sample system every year and publish its findings. }
    text: An annual review in every city is more than a small staff can handle.
  - by: gtlr-member-37
    id: removed
    passage: { print: 95, words: The maker of a sample system shall give its test results to each customer free of charge. }
    text: Can we ask to have this put back in? Without the test results, we have nothing to review.
  - by: staff
    id: attached
    file: { name: Questions for a vendor, file: vendor-questions.pdf }
    text: Here are some questions to ask a vendor before your city signs a contract.
  later:
  - by: gtlr-member-35
    stance: IfAmended
    reply: 2
    text: Agreed, and it needs to cover existing contracts. We won't have much leverage with a vendor in the middle of a term.
  - by: gtlr-member-10
    stance: Question
    text: Has anyone taken inventory of what they're already using? I suspect some of this came in with routine software updates.

- id: sb346-ordinance
  group: rt
  bill: SB 346
  title: "SB 346: does your city want the ordinance?"
  readers: AllMembers
  posts:
  - at: -11 14:25
    by: rt-chair
    text: >-
      Cities can now require short-term rental platforms to report where the rentals are, but you have to adopt your own ordinance first.
      Who has a draft going, and what would you leave out?
  - by: rt-member-05
    stance: For
    text: >-
      The reporting is what matters most. With parcel-level data, we can check TOT payments against the listings. We'd start there and
      save the fines for later.
  - by: rt-member-17
    stance: For
    agree: [rt-chair, rt-member-07, rt-member-27]
    text: >-
      A tip from finance: require an electronic file, and spell out the columns in the ordinance. Otherwise every platform will send you a
      different format.
  - by: rt-member-19
    stance: Question
    agree: [rt-member-18, rt-member-35]
    text: Could several small cities share one ordinance and one contract for the audit? On our own, it might cost more than it brings in.
  - by: rt-member-20
    reply: 4
    quote: share one ordinance and one contract
    text: I'd be interested. @{rt-member-01}, would your city want in?
  - by: rt-member-01
    reply: 4
    text: Yes, as long as we settle the ordinance language first and then do the contract.
  - by: staff
    agree: [rt-chair, rt-member-05]
    text: We'll put a model ordinance on the agenda and attach the list of columns. If you already have a draft, please send it our way.
  later:
  - by: rt-member-27
    reply: 3
    text: Ask for the listing URL along with the parcel number. It'll save you a lot of time matching up duplicates.
  - by: rt-member-35
    stance: Question
    text: How would this work for a city that already has a collection agreement with a platform? Would it have to be renegotiated?
  - by: rt-member-18
    stance: For
    reply: 4
    text: I'd take that to my council. It would be a lot easier if one city held the contract and billed the rest of us.

- id: ab2443-last-resort
  group: tcpw
  bill: AB 2443
  title: "AB 2443: who answers when the landline goes?"
  readers: AllMembers
  posts:
  - at: -8 08:50
    by: tcpw-chair
    text: >-
      AB 470 was held in 2025, and AB 2443 picks up the same issue. We should know what we want before the next round. I'd like to hear
      from mountain, coastal and valley cities alike.
  - by: tcpw-member-17
    stance: Against
    agree: [tcpw-member-02, tcpw-member-09, tcpw-member-24]
    text: >-
      When the power's been out for three days, the copper line is the only phone that still works. A map can say we're *well served*, but
      try getting a call out from behind a ridge.
  - by: tcpw-member-10
    stance: IfAmended
    text: >-
      In urban areas, hardly anyone would miss the old lines. I could support this where three networks really do overlap, as long as the
      state draws the map and cities can contest it.
  - by: tcpw-member-30
    stance: IfAmended
    reply: 3
    quote: cities can contest it
    text: That's the key for me. Give us 90 days and a hearing to challenge the map, and I'd drop my opposition.
  - by: tcpw-member-24
    stance: Against
    agree: [tcpw-member-07, tcpw-member-17]
    text: >-
      Don't forget that alarms, elevators, gates and pumps run on copper too. Somebody has to pay to convert them, and it shouldn't be the
      city.
  - by: tcpw-vice-chair
    stance: IfAmended
    agree: [tcpw-chair, tcpw-member-10, tcpw-member-16, tcpw-member-25, tcpw-member-30]
    text: >-
      So I'm hearing three conditions: a map cities can contest, backup power that lasts as long as the old line's did, and carriers
      paying to convert public alarm lines.
  - by: tcpw-member-01
    stance: IfAmended
    text: I can support those three.
  - by: tcpw-member-02
    stance: Question
    text: Would the map be drawn once or updated every few years? Coverage changes after every fire.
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
  later:
  - by: tcpw-member-40
    stance: Against
    reply: 2
    text: That's my worry too. I can't support pulling any lines until we know the replacement will work during an evacuation.
  - by: tcpw-member-25
    stance: IfAmended
    text: >-
      The three conditions work for me. I'd also want plenty of notice before a cutoff, so we can reach seniors with medical alert
      devices.
  - by: tcpw-member-07
    stance: Question
    text: Who takes down the old wire once it's retired? I don't want it left hanging in our right-of-way.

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
      This bill gives us a Caltrans liaison, one agreement instead of a permit for every visit, and reimbursement if the Legislature funds
      it. I'm inclined to support. What should these agreements include?
  - by: cs-member-05
    stance: For
    agree: [cs-chair, cs-member-01, cs-member-25]
    text: A firm response time. Outreach workers can plan around a week. They can't plan around *as soon as possible*.
  - by: cs-member-14
    stance: IfAmended
    agree: [cs-member-30, cs-member-36]
    text: The reimbursement isn't guaranteed. I'd ask for language that lets a city leave the agreement if it doesn't get paid.
  - by: cs-vice-chair
    stance: IfAmended
    reply: 3
    text: A lot more cities would sign with that in there.
  - by: cs-member-10
    stance: For
    text: I'd also like the agreement to put outreach ahead of cleanup. It works a lot better in that order.
  later:
  - by: cs-member-07
    stance: For
    reply: 5
    text: Yes, and give outreach teams enough notice to line up shelter beds. Otherwise people just move to the next on-ramp.
  - by: cs-member-25
    stance: Question
    text: Who's liable if one of our employees gets hurt in the state right-of-way? Our risk pool is going to ask.

- id: sea-level-rise-plans
  group: coastal-cities-group
  title: "Sea level rise plans: share what you have"
  readers: AllMembers
  posts:
  - at: -42 15:05
    by: eq-member-04
    text: >-
      Every coastal city needs a sea level rise plan by 2034, and we're all asking the same consultants the same questions. Let's compare
      notes on:


      - your scope of work

      - what the modeling cost and who paid for it

      - what you wouldn't pay for again
  - by: eq-member-01
    agree: [eq-member-04, eq-member-06, eq-member-36, rt-member-01]
    text: >-
      Start with the assets you can't move, like pump stations, outfalls and the coast road. A one-page list with elevations is more
      useful than a thick report.
  - by: eq-member-05
    stance: Question
    text: Has anyone done a joint plan with a neighboring city? Sand doesn't stop at the city limit.
  - by: eq-member-06
    reply: 3
    quote: Sand doesn't stop at the city limit.
    text: I'd be up for that. We could do one model for the whole littoral cell, with a chapter for each city.
  - by: eq-member-02
    agree: [eq-member-01, eq-member-04]
    text: >-
      If you're on a bay, rising groundwater will hit you before the waves do. Call it out in the scope of work or it won't get studied.
  - by: cs-member-01
    text: Make sure the contract says you own the data, and get it in a format your own staff can open.
  later:
  - by: rt-member-20
    text: Bring in Coastal Commission staff before you finalize the scope. It's a lot cheaper than redoing the modeling later.
  - by: tcpw-member-19
    stance: Question
    text: >-
      How are you handling things the city doesn't own, like the highway and the rail line? I'm not sure how far we can get without those
      agencies.
  - by: rt-member-05
    reply: 3
    text: A joint plan could make for a stronger grant application, too. Just decide early who the lead agency is.

- id: shared-building-official
  group: rural-city-information-exchange
  title: Sharing a building official
  readers: AllMembers
  posts:
  - at: -22 10:40
    by: eq-member-09
    text: >-
      Has anyone here shared a building official with a neighboring city or the county? I'd love to see a sample agreement and hear what
      went wrong.
  - by: ps-member-02
    agree: [eq-member-09, gtlr-member-14]
    text: >-
      Put set days of the week in the agreement, not just a number of hours. Contractors want to know what day the inspector's in town.
  - by: tcpw-member-17
    text: Figure out whose permit software you'll use before you start talking money.
  - by: gtlr-member-14
    stance: Question
    text: Who signs the certificate of occupancy when the official is on vacation? That's the first thing my council will ask.
  - by: eq-member-25
    reply: 4
    agree: [eq-member-09]
    text: Name a backup in both cities. Otherwise you'll have a finished house sitting empty for two weeks.
  later:
  - by: board-member-55
    text: Spell out who pays for drive time and mileage. With cities this far apart, it adds up fast.
  - by: rt-member-18
    reply: 1
    text: >-
      Check with your risk pool before you sign. You'll want it in writing which city is on the hook if an inspection misses something.

- id: board-how-we-decide
  group: board
  title: "Before we take a position: what the Board wants to see"
  readers: GroupOnly
  posts:
  - at: -80 09:20
    by: board-president
    text: >-
      When a committee sends us a recommendation, I'd like a one-pager with the vote, why the minority disagreed, and what would change
      the committee's mind. Directors, is there anything you'd add?
  - by: board-member-07
    stance: For
    agree: [board-president, board-member-05, board-member-17, board-member-31]
    text: >-
      Which version of the bill the committee was looking at. Bills get amended between their meeting and ours, and we should know that
      before we vote.
  - by: board-member-21
    stance: For
    agree: [board-president, board-member-41]
    text: Also which committees reviewed it. If two of them disagree, we should hear from both at the same meeting.
  - by: board-member-10
    stance: Question
    text: Would the one-pager go to all members or just the Board?
  - by: board-president
    reply: 4
    text: All members, once the Board has decided. Until then it's the committee's working document.
  - by: staff
    text: We can have that ready to go out with the next agenda.
  later:
  - by: board-member-15
    stance: For
    text: Could we add a line on the fiscal impact to cities? Even a rough sense would help.
  - by: board-member-32
    reply: 1
    text: I'd like to know how the small cities voted. A lopsided count can hide the fact that they were all on one side.

- id: latino-landfills
  group: latino
  title: Our view on new landfills
  readers: GroupOnly
  posts:
  - at: -5 12:15
    by: gtlr-member-36
    text: Staff is asking where we stand on SB 594. What do we want the committee to hear from us?
  - by: cs-member-36
    stance: For
    text: I'd support it. People who live next to a site should get a say before the permit is issued.
  - by: tcpw-member-36
    stance: For
    reply: 2
    agree: [gtlr-member-36]
    text: Agreed, and the notices should go out in the languages spoken in the neighborhood.
  later:
  - by: rt-member-36
    stance: For
    text: Let's also ask for an evening hearing close to the site, with interpreters. Most people can't take off work to testify.
  - by: hced-member-36
    stance: Question
    text: Would the notices go to renters or just property owners? If it's only owners, we'll miss a lot of the neighbors.

- id: central-valley-hauling
  group: central-valley
  title: Landfills and hauling
  readers: GroupOnly
  posts:
  - at: -5 09:40
    by: board-member-23
    text: Environmental Quality is taking up SB 594 soon. What would it mean for your rates?
  - by: board-member-11
    stance: IfAmended
    text: A hearing is fair, but without a deadline we could be stuck with longer hauls for years.
  - by: gtlr-member-27
    stance: IfAmended
    reply: 2
    text: I'd also exempt expansions of sites that are already open.
  later:
  - by: cs-member-12
    stance: Question
    text: Has anyone asked their hauler what a longer trip would do to rates? I'd like to give the committee something concrete.
  - by: tcpw-member-27
    stance: IfAmended
    reply: 2
    text: It's not just rates. Longer hauls put more heavy trucks on our roads, so I'd push for the deadline too.
