# A conversation and the next meeting of each department. All of it is made up.
threads:
- id: city-attorneys-disruptive-speakers
  group: city-attorneys
  title: Advising the mayor when public comment turns ugly
  readers: GroupOnly
  posts:
  - at: -16 15:30
    by: board-member-27
    stance: Question
    text: >-
      How do you coach a new mayor on the difference between offensive and disruptive? The instinct is to cut off the microphone at the
      first insult, and I'd like to have that conversation before it happens on camera.
  - by: board-member-47
    agree: [board-member-27, board-member-17]
    text: >-
      I use a card with three steps: warn, recess, and remove only if the meeting really can't go on. The warning has to describe conduct,
      like shouting over the next speaker or refusing to sit down when time is up. Then we practice it out loud.
  - by: board-member-07
    agree: [board-member-47]
    text: >-
      Reread your decorum rules, too. Older ones often prohibit "personal or impertinent" remarks, and I wouldn't want to defend that. I
      also check that the timer runs the same for people who came to say thank you.
  - by: board-member-17
    reply: 2
    quote: "warn, recess"
    text: >-
      The recess is underused. Five minutes usually settles the room, and it gives me a chance to talk to the mayor off the microphone.
  - by: board-member-27
    stance: Question
    text: Helpful, thank you. What about when the target is a junior employee who has to sit there and take it?
  later:
  - by: board-member-07
    text: >-
      Let the employee step out, and have a department head take over the item. The mayor is also free to say the remarks were out of line
      once the speaker has finished.
  - by: board-member-47
    text: >-
      I'd have HR follow up the next morning as well. We still have an employer's obligations. I'll bring my card to the department call.

- id: city-clerks-large-records-requests
  group: city-clerks
  title: "Requests for \"any and all emails\""
  readers: AllMembers
  posts:
  - at: -6 09:30
    by: gtlr-member-17
    stance: Question
    text: >-
      How do you handle a records request that turns up thousands of emails when the clerk's office is one person? I want to do it right,
      and I also have an agenda to get out.
  - by: gtlr-member-07
    agree: [gtlr-member-17, gtlr-member-27]
    text: >-
      Call the requester. Most people are after one thing and wrote it broadly because they didn't know what we call it. Offer search
      terms and a date range, and confirm whatever you agree on in writing the same day.
  - by: gtlr-member-27
    agree: [gtlr-member-17]
    text: >-
      If they really do want everything, send your determination on time and then produce in batches on a schedule you can keep. Ask which
      part they want first. I've had people tell me to stop after the first batch because they found it.
  - by: gtlr-member-17
    reply: 2
    quote: Call the requester.
    text: I've been doing it all by letter, which probably sounds more guarded than I mean it to. I'll pick up the phone.
  later:
  - by: gtlr-member-07
    text: Also ask IT to remove duplicates before you start reading. One message to five council members shouldn't be reviewed five times.
  - by: gtlr-member-27
    text: >-
      And remember to ask council members about personal phones. I have a short form they sign after searching, and I'll walk through it
      on our call.

- id: city-managers-council-priorities
  group: city-managers
  title: When the council has forty top priorities
  readers: AllMembers
  posts:
  - at: -10 08:30
    by: gtlr-member-15
    stance: Question
    text: >-
      Goal-setting workshops always seem to end with a longer list than they started with. Then new requests come from the dais every
      other week, and staff tries to do all of it. How do you get a council to take something off?
  - by: cs-member-25
    agree: [gtlr-member-15, ps-member-15]
    text: >-
      Show them how much time is really available. Once you subtract daily operations and state mandates, it's a small slice. I find
      council members are pretty reasonable when they see that six of their projects all depend on the same senior planner.
  - by: rt-member-15
    agree: [hced-member-15]
    text: >-
      I like a two-step rule for new ideas. The first vote only asks staff for a paragraph on what it would take and what would slip. The
      second vote puts it on the work plan. A lot of ideas never come back for the second vote.
  - by: eq-member-35
    reply: 3
    quote: The first vote only asks staff
    text: >-
      Watch how that lands with a member who's usually in the minority. If they can never get anything studied, they'll go straight to
      your department heads.
  - by: board-member-55
    agree: [rt-member-25]
    text: >-
      In a small city, the list is whichever grants came through. I've had to learn to recommend against applying for some, because
      there's nobody to manage them.
  - by: gtlr-member-15
    reply: 2
    quote: the same senior planner
    text: That's the chart I need. I've been showing dollars, and money isn't what we're shortest on.
  later:
  - by: board-member-35
    text: Report on the list every quarter, including what's finished. Councils forget how much got done, and so does staff.
  - by: ps-member-05
    text: I'd meet with each member before the workshop. Everybody has one thing they promised voters, and it helps to know that going in.

- id: community-services-lifeguards
  group: community-services-directors
  title: Hiring enough lifeguards to keep the pool open
  readers: AllMembers
  posts:
  - at: -57 13:00
    by: cs-member-27
    stance: Question
    text: >-
      Pool hours come down to how many guards I can hire, and fast food pays more with no swim test. What's working for you besides
      raising the wage?
  - by: cs-member-07
    agree: [cs-member-27, cs-member-17]
    text: >-
      Pay for the certification, and pay them for the hours in class. A few hundred dollars up front rules out a lot of teenagers. I'd
      also offer a few weeks of coaching before the swim test, because the kids who live closest to the pool often never had lessons.
  - by: cs-member-17
    agree: [cs-member-07]
    text: >-
      Try retirees and lap swimmers for the morning shifts. They're happy with eight hours a week, and they don't leave for college. In a
      small town, asking in person gets me further than any job posting.
  - by: cs-member-27
    stance: Question
    reply: 2
    quote: pay them for the hours in class
    text: Do you ask for a commitment in return? I can picture training them and losing them to the water park.
  later:
  - by: cs-member-07
    text: >-
      I wouldn't try to collect from a sixteen-year-old. A bonus for finishing the schedule works better, and so does letting friends work
      the same shift.
  - by: cs-member-17
    text: >-
      If nearby cities shared an instructor, we could run a class even when each of us has only three recruits. Let's talk about it on the
      call.

- id: fire-chiefs-lift-assists
  group: fire-chiefs
  title: Lift assist calls at care facilities
  readers: GroupOnly
  posts:
  - at: -34 08:30
    by: ps-member-07
    stance: Question
    text: >-
      Are any of you charging assisted living facilities for lift assists? I don't mind going to someone's home, ever. It's different when
      a staffed facility calls 911 to pick up an uninjured resident because company policy says not to touch them.
  - by: ps-member-17
    agree: [ps-member-27]
    text: >-
      I'd meet with the administrators first and show them their own call counts. Sometimes it's one night shift with no lift equipment
      and no training. A fee makes me nervous, because I don't want an aide hesitating over someone who hit their head.
  - by: ps-member-27
    agree: [ps-member-07, ps-member-17]
    text: >-
      With a small department, one of those calls can take the only staffed engine. Still, I agree about hesitation. For people at home,
      I'd put the effort into a referral after the second call. Grab bars and a medication review can end the calls altogether.
  - by: ps-member-07
    reply: 2
    quote: show them their own call counts
    text: >-
      I'll start there. If I do propose a fee, it would apply only when there's no injury, and the facility couldn't pass it on to the
      resident.
  later:
  - by: ps-member-17
    text: That I could support. Make sure your crews code these calls the same way first, or the facilities will pick your numbers apart.
  - by: ps-member-27
    text: >-
      I'll invite someone from a county aging office to our call. I'd like a referral that a captain can finish in a minute from the rig.

- id: fiscal-officers-vendor-fraud
  group: fiscal-officers
  title: Fake requests to change a vendor's bank account
  readers: GroupOnly
  posts:
  - at: -3 08:30
    by: rt-member-17
    stance: Question
    text: >-
      The fake bank change requests are getting very good. They know the project name and the amount of the next progress payment, since
      it's all in the agenda packet. What do you require before anyone touches a vendor record?
  - by: rt-member-27
    agree: [rt-member-17, rt-member-07]
    text: >-
      A call to the number that was on file before the request came in, and a second person to approve the change. No exceptions for rush
      payments. I've told my staff that if a contractor gets paid late because they were checking, I'll take that call myself.
  - by: rt-member-07
    agree: [rt-member-27]
    text: >-
      Same here, and treat a new phone number just as seriously. The patient ones change the contact information first and ask for the
      bank change a month later. Then your callback goes right to them.
  - by: rt-member-17
    reply: 3
    quote: change the contact information first
    text: That would get past a lot of procedures. I'm adding it today.
  later:
  - by: rt-member-27
    text: Check your crime policy, too. The limit can be much lower when an employee was tricked into sending the money.
  - by: rt-member-07
    text: >-
      Payroll needs the same rule for direct deposit. And keep the bank's fraud number on paper, because the first few hours matter if you
      want the money back.

- id: mayors-first-year-advice
  group: mayors-and-council-members
  title: "What do you wish you'd known in your first year?"
  readers: AllMembers
  posts:
  - at: -5 12:30
    by: board-member-56
    stance: Question
    text: >-
      We're updating the orientation for newly elected members. The legal training is well covered, so I'm after the practical things.
      What do you wish someone had told you?
  - by: rt-member-11
    agree: [hced-member-23, cs-chair]
    text: >-
      Send your questions to the city manager before the meeting. You can still ask them in public, and you'll get a real answer. I
      thought surprising staff made me look prepared, and all it got me was "we'll have to get back to you."
  - by: gtlr-member-40
    agree: [ps-member-03, cs-member-02]
    text: >-
      Don't promise anything in the parking lot. You're one vote. I've learned to say "let me find out," write it down, and call back even
      when the answer is no.
  - by: tcpw-member-16
    agree: [rt-member-19]
    text: >-
      Nobody warned me about the regional boards. You get handed four assignments the first night, each with its own packet. If you have a
      day job, ask when they meet before you raise your hand.
  - by: ps-member-03
    stance: Question
    reply: 2
    quote: Send your questions to the city manager
    text: Does the whole council get the answers? I've always wondered whether my colleagues were working from information I didn't have.
  - by: rt-member-11
    reply: 2
    text: They should. I'd ask the manager to post the questions and answers with the agenda, so the public gets them too.
  later:
  - by: hced-member-12
    text: >-
      Talk to your family about it. They'll be stopped at the store and read things about you online, and they didn't run for anything.
  - by: cs-member-26
    text: Spend a morning with the public works crew. The budget made a lot more sense to me after I'd seen the inside of a lift station.
  - by: board-member-21
    text: When you lose a vote, let it go by the next item. You'll need one of those people on something else in about ten minutes.

- id: personnel-time-to-hire
  group: personnel-and-employee-relations
  title: We lose good candidates while they wait
  readers: GroupOnly
  posts:
  - at: -41 10:30
    by: hced-member-37
    stance: Question
    text: >-
      By the time a traditional recruitment gets through screening, a panel and a second interview, the best candidate has often taken
      another job. Where have you been able to cut time without running into your personnel rules?
  - by: rt-member-37
    agree: [hced-member-37, eq-member-37]
    text: >-
      Book the interview panel before the job is posted, and put the dates in the announcement. When I've tracked it, most of the delay
      was waiting for three managers to have the same morning free.
  - by: ps-member-37
    agree: [cs-member-37]
    text: >-
      Look hard at minimum qualifications. A lot of class specs still ask for a degree or a driver's license that the job doesn't need.
      Leave time to meet with the union on the changes.
  - by: board-member-37
    text: >-
      At the very small end, the problem is getting any applicants with the right water or sewer certificate. I'd rather hire someone
      local as a trainee and pay for the exams.
  - by: gtlr-member-37
    reply: 4
    quote: hire someone local as a trainee
    agree: [board-member-37]
    text: Agreed. Build in a raise for each certificate, or a bigger agency will hire them the week they pass.
  later:
  - by: eq-member-37
    text: Have the supervisor call once a week during the background check. People assume silence means bad news and keep interviewing.
  - by: tcpw-member-37
    text: >-
      Would anyone try a shared eligibility list for entry-level jobs? In the San Gabriel Valley I suspect we're all testing the same
      people.

- id: planning-plan-check-rounds
  group: planning-and-community-development
  title: Cutting down on rounds of plan check
  readers: AllMembers
  posts:
  - at: -24 11:00
    by: hced-member-07
    stance: Question
    text: >-
      A department can meet every review deadline and still take most of a year to issue a permit, because the plans go around four times.
      Applicants only see the total. How do you get it down to two rounds?
  - by: hced-member-27
    agree: [hced-member-07, hced-member-17]
    text: >-
      Have one person read all the comments before they go out. If fire wants a wider driveway and planning wants more landscaping in the
      same spot, that's ours to settle. And no new comments in round two unless the plans changed or it's life safety.
  - by: hced-member-17
    agree: [hced-member-07]
    text: >-
      I'd require a meeting after the second round, with the designer and the owner both there. Owners are sometimes surprised to learn
      that the plans sat on their architect's desk for two months.
  - by: hced-member-07
    stance: Question
    reply: 2
    quote: no new comments in round two
    text: Do you hold contract plan checkers to that? A different reviewer on the resubmittal is where I tend to see new comments.
  later:
  - by: hced-member-27
    text: >-
      I would, and I'd put it in the contract: the same reviewer from start to finish. Look at how they're paid, too. Hourly billing gives
      them no reason to wrap it up.
  - by: hced-member-17
    text: Try publishing your ten most common corrections. Designers who work in town regularly will fix those before they submit.

- id: public-works-trench-cuts
  group: public-works
  title: Utilities cutting into new pavement
  readers: AllMembers
  posts:
  - at: -68 08:30
    by: tcpw-member-27
    stance: Question
    text: >-
      Nothing gets me a call from a council member faster than a trench through a street we just paved. Do your moratoriums hold up, or
      does everything turn into an exception?
  - by: eq-member-07
    agree: [tcpw-member-27, eq-member-27]
    text: >-
      There will always be emergencies and new service connections, so I'd focus on the repair. Require a grind and overlay for the full
      lane width. It's remarkable how often a utility finds another route once it has priced that.
  - by: eq-member-17
    agree: [tcpw-member-07]
    text: >-
      Give them your paving list three years out and then stick to it. Check with your own water and sewer people first. It's hard to
      lecture the gas company when the first cut is the city's.
  - by: tcpw-member-07
    stance: Question
    reply: 2
    quote: the full lane width
    text: Do you apply that to microtrenching? The fiber companies say it would kill their projects, and residents do want the service.
  - by: tcpw-member-17
    agree: [eq-member-07]
    text: >-
      For a small city the weak spot is inspection. The patch looks fine the day they leave and sinks a year later. I'd ask for compaction
      results and a warranty, with a deposit behind it.
  later:
  - by: eq-member-07
    text: >-
      For microtrenching I'd write a separate standard, with a minimum depth below anything you'd ever mill. Otherwise you'll be cutting
      their fiber on your next paving job.
  - by: eq-member-27
    text: I'd stop issuing new permits to anyone with overdue temporary patches. That tends to get a call back the same day.

meetings:
- id: city-attorneys-next
  group: city-attorneys
  title: City Attorneys Department roundtable
  every: 60
  starts: +10 09:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/city-attorneys", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Disruptions at public meetings: advising the presiding officer" }
  - { kind: Informational, title: Recent appellate decisions affecting cities }
  - kind: Action
    title: A sample script for presiding officers
    recommends:
      text: Prepare a one-page script for handling disruptions that city attorneys can adapt for their own councils.

- id: city-clerks-next
  group: city-clerks
  title: City Clerks Department call
  every: 60
  starts: +15 10:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/city-clerks", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Handling large email requests in a small office }
  - { kind: Informational, title: "Searching personal devices: a sample form for officials" }
  - { kind: Informational, title: Training opportunities for deputy clerks }

- id: city-managers-next
  group: city-managers
  title: City Managers Department roundtable
  every: 60
  starts: +5 08:30
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/city-managers", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Matching council priorities to staff capacity }
  - { kind: Informational, title: Preparing assistant managers for the top job }
  - kind: Action
    title: A library of council work plans
    recommends:
      text: Collect sample work plans and policies on council requests, and share them with all member cities.

- id: community-services-directors-next
  group: community-services-directors
  title: Community Services Directors check-in
  every: 60
  starts: +20 10:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { video: "https://video.example.org/community-services-directors", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Recruiting and training lifeguards }
  - { kind: Informational, title: Fee assistance that families will actually use }
  - { kind: Informational, title: Sharing pools and fields with school districts }

- id: fire-chiefs-next
  group: fire-chiefs
  title: Fire Chiefs Department call
  every: 60
  starts: +12 09:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/fire-chiefs", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Lift assists: working with care facilities and county aging services" }
  - { kind: Informational, title: Long delivery times for new engines }
  - kind: Action
    title: A survey on lift assist calls
    recommends:
      text: Survey city fire departments on how they count lift assists and whether they charge facilities for them.

- id: fiscal-officers-next
  group: fiscal-officers
  title: Fiscal Officers Department call
  every: 60
  starts: +7 09:30
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/fiscal-officers", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Preventing payment fraud: comparing procedures" }
  - kind: Action
    title: A payment fraud checklist
    recommends:
      text: Prepare a checklist for verifying changes to vendor and payroll accounts, with a version for offices of one or two people.
  - { kind: Informational, title: Sales tax trends and budget forecasts }

- id: mayors-and-council-members-next
  group: mayors-and-council-members
  title: Mayors and Council Members Department forum
  every: 60
  starts: +23 09:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { video: "https://video.example.org/mayors-and-council-members", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Panel: what I wish I'd known in my first year" }
  - { kind: Informational, title: Balancing council service with work and family }
  - kind: Action
    title: A practical guide for new members
    recommends:
      text: Add a short guide, drawn from members' advice, to the orientation for newly elected officials.

- id: personnel-and-employee-relations-next
  group: personnel-and-employee-relations
  title: Personnel and Employee Relations Department call
  every: 60
  starts: +26 10:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { video: "https://video.example.org/personnel-and-employee-relations", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Shortening the time from job posting to offer }
  - { kind: Informational, title: Trainee programs for certified operators }
  - kind: Action
    title: Shared eligibility lists
    recommends:
      text: Ask a small group of cities to try a shared eligibility list for one entry-level job and report back.

- id: planning-and-community-development-next
  group: planning-and-community-development
  title: Planning and Community Development Department call
  every: 60
  starts: +29 09:30
  scheduled: -12 14:30
  posted: -2 15:00
  place: { video: "https://video.example.org/planning-and-community-development", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Fewer rounds of plan check: what has worked" }
  - { kind: Informational, title: Writing objective design standards }
  - { kind: Informational, title: Training counter staff on new housing laws }

- id: public-works-next
  group: public-works
  title: Public Works Officers Department call
  every: 60
  starts: +13 08:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/public-works", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Pavement moratoriums and trench repair standards }
  - kind: Action
    title: A sample microtrenching standard
    recommends:
      text: Form a working group to draft a sample microtrenching standard that covers depth, backfill and warranties.
  - { kind: Informational, title: "Bid prices: what cities are seeing" }
