# A conversation and the next meeting of the Coastal Cities Group and the Rural City Information Exchange. All of it is made up.
threads:
- id: coastal-cities-beach-sand
  group: coastal-cities-group
  title: Sand
  readers: AllMembers
  posts:
  - at: -18 09:30
    by: tcpw-member-20
    stance: Question
    text: >-
      It drives me a little crazy to see good sand trucked inland from a construction site while the beach is down to cobble. By the time
      anyone could get permits to place it, the contractor is long gone. Does anyone have approvals set up in advance?
  - by: rt-member-05
    agree: [tcpw-member-20, hced-member-21]
    text: >-
      That's the idea behind an opportunistic sand program. You permit the placement sites and the testing rules once, and then each load
      needs only a short review. You also need somewhere to stockpile, because the sand never shows up when you're allowed to put it down.
  - by: tcpw-member-19
    agree: [eq-member-20]
    text: >-
      Talk to your flood control district. A lot of what they dig out of debris basins would have reached the beach by itself. Warn
      residents first, though. It can look muddy for a while, and you'll get calls.
  - by: gtlr-member-21
    stance: Question
    reply: 2
    quote: each load needs only a short review
    text: Who pays when trucking to the beach costs more than the developer's other option? I'd expect that to sink a lot of these.
  - by: board-member-06
    agree: [gtlr-member-21, rt-member-19]
    text: >-
      I'd like to raise this with Coastal Commission staff as a group. If the testing and monitoring conditions were the same up and down
      the coast, each city wouldn't have to negotiate them from scratch.
  - by: rt-member-19
    text: Our city attorney's memo on the sand permit follows.
  acts:
  - { by: staff, do: threads.retitle, with: { title: Getting clean sand to the beach before it's hauled away } }
  - by: rt-member-19
    do: threads.request-withholding
    with: { id: p6, text: Withhold, files: [], reason: Privileged legal advice that was posted by mistake. }
  - { by: staff, do: threads.decide-withholding, with: { request: 1, isConfirmed: true } }
  later:
  - by: rt-member-05
    text: >-
      On trucking, I'd expect the city to cover the difference. Set the money aside ahead of time, since a contractor can't wait three
      weeks for a council meeting.
  - by: eq-member-19
    text: >-
      Bring in the surfers early. They'll notice a change in the break before any monitoring report does, and they'll come to the hearing
      either way.
  - by: hced-member-21
    text: >-
      I support this, but let's be honest with our councils about scale. These are small amounts, and we'll still need the big regional
      projects.

- id: rural-cities-grant-cash-flow
  group: rural-city-information-exchange
  title: "We won the grant. How do we front the money?"
  readers: AllMembers
  posts:
  - at: -6 14:00
    by: board-member-32
    stance: Question
    text: >-
      Reimbursement grants assume you can pay the contractor and wait. For a city our size, one progress payment on a water project could
      be more than we have on hand. How are the rest of you getting through the months in between?
  - by: board-member-55
    agree: [board-member-32, gtlr-member-14]
    text: >-
      Ask about advance payment before you sign. Some programs allow it for small or disadvantaged communities, but they won't always
      bring it up. If not, line up a bridge loan early and find out whether the interest is an eligible cost. Often it isn't.
  - by: tcpw-member-17
    agree: [gtlr-member-02, board-member-13]
    text: >-
      Bill every month, and go over the first claim on the phone with your grant manager before you send it. One missing timesheet can put
      the whole package back at the bottom of the pile.
  - by: gtlr-member-34
    stance: Question
    reply: 2
    quote: line up a bridge loan early
    text: Who lends for that? I'm not sure a local bank would know what to do with a grant agreement.
  - by: rt-member-26
    agree: [board-member-32]
    text: >-
      Show the council a month-by-month cash forecast before they accept the award. It's hard to turn down money, but I'd rather split a
      project in two than worry about making payroll.
  later:
  - by: board-member-55
    text: >-
      Try the nonprofit lenders that work with rural water systems. They're used to lending against a grant agreement. I'll ask one to
      join our next call.
  - by: cs-member-18
    text: If you borrow from another city fund, do it by resolution, with a repayment date. Your auditor will ask.
  - by: rt-member-18
    text: Remember the retention, too. The last piece may not come until closeout, long after the ribbon cutting.

meetings:
- id: coastal-cities-group-next
  group: coastal-cities-group
  title: Coastal Cities Group quarterly meeting
  every: 60
  starts: +15 10:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/coastal-cities-group", hasCaptions: true }
  items:
  - { kind: Informational, title: Permitting beach sand placement in advance }
  - { kind: Informational, title: Topics for our next conversation with Coastal Commission staff }
  - { kind: Informational, title: Reports from the six coastal regions }

- id: rural-city-information-exchange-next
  group: rural-city-information-exchange
  title: Rural City Information Exchange call
  every: 60
  starts: +9 10:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { video: "https://video.example.org/rural-city-information-exchange", hasCaptions: true }
  items:
  - { kind: Informational, title: Managing cash flow on reimbursement grants }
  - { kind: Informational, title: "Bridge loans: questions for a rural lender" }
  - { kind: Informational, title: "Open roundtable: what's on your desk?" }
