# A conversation and the next meeting of each caucus. All of it is made up.
threads:
- id: african-american-city-contracts
  group: african-american
  title: Helping Black-owned businesses compete for city work
  readers: AllMembers
  posts:
  - at: -29 13:30
    by: eq-member-30
    stance: Question
    text: >-
      I've talked with Black business owners who registered as city vendors, never heard a thing, and gave up. We can't give preferences
      by race under Proposition 209, and they aren't asking for that. They want to know about the work in time to bid. What can a council
      do?
  - by: tcpw-member-30
    agree: [eq-member-30, rt-member-30]
    text: >-
      Ask how the small jobs get awarded. Below the formal bid limit, staff usually calls three firms they already know. Nobody means any
      harm, but a new firm never gets the call. Posting those jobs would help every small business in town.
  - by: hced-member-30
    agree: [ps-member-30, gtlr-member-30]
    text: >-
      Pay faster. A five-person company can't carry payroll for ninety days. I'd also check whether the insurance requirements fit the job
      or were copied from a much bigger contract.
  - by: ps-member-30
    reply: 2
    quote: Posting those jobs
    text: And send the notices to the Black chambers and the trade groups. I wouldn't count on anyone finding the city's bid portal.
  - by: gtlr-member-30
    agree: [eq-member-30]
    text: >-
      I'd like the caucus to host a workshop with purchasing staff and business owners at the same tables. Small cities could send someone
      and meet a whole region's vendors in a morning.
  later:
  - by: rt-member-30
    text: Offer a debrief to anyone who loses a bid. If it was a missing form, they ought to hear that before they try again.
  - by: cs-member-30
    text: Let's track how many first-time bidders we get. Otherwise we won't know whether the workshop did anything.

- id: asian-pacific-islander-language-access
  group: asian-pacific-islander
  title: Translated alerts that people can actually understand
  readers: AllMembers
  posts:
  - at: -8 10:30
    by: eq-member-32
    stance: Question
    text: >-
      Automatic translation is passable in some languages and pretty bad in others, Khmer for one. I can live with that for a recreation
      flyer, but not for a boil water notice. How do you get an accurate message out at ten at night?
  - by: tcpw-member-32
    agree: [eq-member-32, gtlr-member-32]
    text: >-
      Translate ahead of time. There are only a dozen or so messages a city is likely to send, and you can leave blanks for the street and
      the hour. Record them too. Some Hmong and Mien elders don't read the language they speak.
  - by: hced-member-32
    agree: [eq-member-32]
    text: >-
      Think about who passes it along. For a lot of Samoan and Tongan families, a message from their church will be read long before one
      from city hall. Those communities also get missed when languages are picked by head count.
  - by: ps-member-32
    stance: Question
    reply: 2
    quote: Translate ahead of time.
    text: >-
      Could cities share one set? A boil water notice says about the same thing everywhere, and a smaller city won't pay for ten languages
      by itself.
  - by: gtlr-member-32
    agree: [ps-member-32, cs-member-32]
    text: That would be a good caucus project. I'd want each one checked by someone from the community, and I'd want to pay them for it.
  later:
  - by: rt-member-32
    text: >-
      Check that your alert system can display the characters. Send a test to an older phone and see whether it comes through as empty
      boxes.
  - by: cs-member-32
    text: The sign-up page needs translating too. If that's only in English, people never get as far as choosing a language.
  - by: tcpw-member-32
    text: I'll draft the list of messages in plain English so we have something to mark up when we meet.

- id: latino-commission-recruitment
  group: latino
  title: Getting more Latino residents onto city commissions
  readers: GroupOnly
  posts:
  - at: -48 16:00
    by: gtlr-member-36
    stance: Question
    text: >-
      A lot of council members get their start on a planning or parks commission. In many cities, those applicants don't look much like
      the town. What have you seen bring in more Latino residents?
  - by: rt-member-36
    agree: [gtlr-member-36, tcpw-member-36]
    text: >-
      Asking them personally, and usually more than once. The parent who runs the soccer league already knows more about the parks than I
      do, but has never thought of that as a qualification.
  - by: tcpw-member-36
    agree: [cs-member-36]
    text: >-
      Look at the meeting time and the application. A four o'clock meeting rules out anyone paid by the hour, and asking for a résumé and
      prior board service tells people not to bother.
  - by: cs-member-36
    stance: Question
    reply: 3
    quote: the application
    text: >-
      Does yours require applicants to be registered voters? I'd ask the city attorney whether that's needed. It may just be left over
      from an old form.
  - by: ps-member-36
    agree: [hced-member-36]
    text: >-
      Stay with them after the appointment. The first planning packet is overwhelming. I'd be glad to go through one with a new
      commissioner from another city, where I won't be hearing the appeal.
  later:
  - by: hced-member-36
    text: I'd volunteer for that too. An hour on the phone before each of the first three meetings would probably do it.
  - by: eq-member-36
    text: A residents' academy in Spanish, with child care, would be a good place to find people. Hand out applications on the last night.

- id: lgbtq-older-residents
  group: lgbtq
  title: Making senior programs welcoming to LGBTQ residents
  readers: GroupOnly
  posts:
  - at: -61 11:30
    by: eq-member-33
    stance: Question
    text: >-
      Older LGBTQ residents are more likely to live alone, and some tell me they've never set foot in a senior center because they aren't
      sure how they'd be treated. Has anyone found a good way to reach them without a big new program?
  - by: rt-member-33
    agree: [eq-member-33, ps-member-33]
    text: >-
      A monthly lunch, co-hosted with a community group people already trust. Put it in the regular activity guide with everything else.
      It may be a handful of people for a while, so tell staff not to cancel it over low numbers.
  - by: tcpw-member-33
    agree: [gtlr-member-33]
    text: >-
      In a smaller suburb, some people would rather go one town over, where they won't run into a neighbor. I'd drop the residency
      requirement and rotate among a few cities.
  - by: cs-member-33
    stance: Question
    reply: 3
    quote: rotate among a few cities
    text: How would they get there? Dial-a-ride often stops at the city limit.
  - by: hced-member-33
    agree: [rt-member-33, cs-member-33]
    text: >-
      Include the front desk and the van drivers in any training. If someone mentions a partner and gets an awkward pause, they may not
      come back. And ask before taking photos for the newsletter.
  later:
  - by: ps-member-33
    text: >-
      A session on health directives and powers of attorney would draw people. It matters a lot when the person you rely on isn't a legal
      relative.
  - by: gtlr-member-33
    text: I'll ask about trips across city lines before we meet. If three cities are willing to host, I think we have enough to try it.

- id: womens-caregiving-and-office
  group: womens
  title: Serving on a council while caring for family
  readers: GroupOnly
  posts:
  - at: -12 12:00
    by: gtlr-member-39
    stance: Question
    text: >-
      When I encourage women to run, the first thing they ask about is who'll be home on meeting nights. For some it's small children, and
      for just as many it's a parent. What could cities change that would really make a difference?
  - by: hced-member-39
    agree: [gtlr-member-39, ps-member-39]
    text: >-
      A predictable ending time. You can arrange care until ten. You can't arrange it until "whenever we finish." I'd require a vote to
      take up any new item after a set hour.
  - by: eq-member-39
    agree: [rt-member-39, cs-member-39]
    text: >-
      Put dependent care in the reimbursement policy, if your city attorney is comfortable with it. Do it when nobody on the council needs
      it, so that no one has to stand up and ask for themselves.
  - by: rt-member-39
    reply: 2
    quote: A predictable ending time.
    text: And fewer special meetings on short notice. Those are harder to cover than the late ones.
  - by: tcpw-member-39
    stance: Question
    agree: [gtlr-member-39]
    text: >-
      Does anyone have a written policy on leave after a birth or adoption? I'd hate for a new parent to have to ask colleagues to excuse
      each absence.
  later:
  - by: cs-member-39
    text: I haven't seen one, but I'd like to. It should say who covers regional board seats, and that you get them back when you return.
  - by: ps-member-39
    text: All of this helps residents, too. A parent who came to speak on item twelve has usually gone home by the time we get there.

scripts:
- stream: group/womens
  acts:
  - { at: -30 10:00, by: staff, do: groups.name-secretary, with: { member: eq-member-39 } }

meetings:
- id: african-american-next
  group: african-american
  title: African American Caucus membership meeting
  every: 60
  starts: +16 16:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { video: "https://video.example.org/african-american", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Opening city contracts to more small businesses }
  - kind: Action
    title: A workshop for new vendors
    recommends:
      text: Host a regional workshop, open to all businesses, where owners can meet city purchasing staff.
  - { kind: Informational, title: Mentoring for newly elected members }

- id: asian-pacific-islander-next
  group: asian-pacific-islander
  title: Asian Pacific Islander Caucus lunch meeting
  every: 60
  starts: +10 12:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Public Library, Sacramento", room: Community room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Emergency alerts in Asian and Pacific Islander languages }
  - kind: Action
    title: A shared set of translated alerts
    recommends:
      text: Seek funding to translate and record common emergency messages, with paid community review, for any member city to use.
  - { kind: Informational, title: "Working with churches, temples and community media" }

- id: latino-next
  group: latino
  title: Latino Caucus membership meeting
  every: 60
  starts: +25 17:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { video: "https://video.example.org/latino", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Recruiting residents for boards and commissions }
  - kind: Action
    title: Mentors for new commissioners
    recommends:
      text: Start a program that pairs newly appointed commissioners with caucus members from other cities.
  - { kind: Informational, title: Running a residents' academy in Spanish }

- id: lgbtq-next
  group: lgbtq
  title: LGBTQ Caucus membership meeting
  every: 60
  starts: +31 17:30
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "Community Center, Burbank", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Serving older LGBTQ residents }
  - kind: Action
    title: A rotating senior lunch
    recommends:
      text: Invite neighboring cities to try a monthly lunch for LGBTQ seniors and their friends, open to residents of any city.
  - { kind: Informational, title: Supporting officials who face harassment }

- id: womens-next
  group: womens
  title: Women's Caucus breakfast
  every: 60
  starts: +28 08:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "Community Center, Claremont", room: Garden room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Panel: holding office while caring for family" }
  - kind: Action
    title: Sample policies for caregivers on councils
    recommends:
      text: Collect and share sample policies on meeting end times, dependent care costs and parental leave for elected officials.
  - { kind: Informational, title: Matching mentors with first-term members }
