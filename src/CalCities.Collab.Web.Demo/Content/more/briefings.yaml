# The laws are real, and the SB 54 briefing follows a webinar that the league held. Dates, speakers and all that is said are made up.
scripts:
- stream: bill/202520260RULE1
  acts:
  - at: -45 09:15
    by: staff
    do: bills.enter
    with:
      number: { years: "20252026", measure: RULE, number: 1 }
      subject: Packaging producer responsibility regulations under SB 54 (2022)
      facts:
        from: CalRecycle
        commentsDue: +40 17:00
        address: "https://calrecycle.ca.gov/packaging/packaging-epr/"
        stage: Proposed
        recipient: "CalRecycle\n1001 I Street\nSacramento, CA 95814"
  - by: staff
    do: bills.note
    with: { on: -45, text: "Draft regulations are open for public comment. (The dates here are made up for the demonstration.)" }

- stream: position/202520260RULE1
  acts:
  - at: -10 08:40
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: SupportIfAmended, condition: to list the costs for which producers must pay cities }
      policy: "Sample policy: producers pay for the end of life of their packaging"

- stream: briefing/sb54-packaging-law
  every: 20
  until: +7
  acts:
  - at: -12 10:15
    by: staff
    do: briefings.announce
    with:
      plan:
        title: "California’s packaging law: what SB 54 means for local governments"
        summary: Producers will pay for more of what goes in the recycling cart. Learn what changes, and how to weigh in on the rules.
        description: >-
          Cities and their ratepayers have always paid to get rid of packaging that they had no say in. SB 54 (Allen, 2022) moves much
          of that cost to the companies that make it.


          By 2032, single-use packaging and plastic food ware sold in California must be recyclable or compostable. Producers must
          reimburse local governments for the collection and processing that the law requires. They will also pay $5 billion over ten
          years to mitigate the harm from plastic pollution.


          How the money reaches your city depends on CalRecycle’s regulations, and that rulemaking is open for comment. We’ll cover
          what your program will have to collect, which costs to start tracking, and what to check in your hauler’s franchise
          agreement. The last half hour is for your questions.


          Elected officials and staff of any city, county or waste agency are welcome. No background in solid waste is needed.
        bill: 202120220SB54
        rulemaking: 202520260RULE1
        starts: +7 10:00
        minutes: 90
        moderator: &moderator Legislative Advocate, League of California Cities
        speakers:
        - Program Manager, StopWaste
        - Policy Advocate, Rural County Representatives of California
        - Public Works Director, Palo Alto
        video: &video https://video.example.org/briefing
        admission:
          places: 1000
          closes: +6 12:00
          takesGuests: true
          needsBy: +2
          partners:
          - { name: StopWaste }
          - { name: California State Association of Counties }
          - { name: Rural County Representatives of California }
          contact: &members Member Services, members@example.org
        contact: &staff Legislative Affairs, bills@example.org
  - at: -9 14:10
    by: staff
    do: briefings.enter
    with:
      people:
      - { attendee: eq-vice-chair, particulars: { name: Council Member, organization: Santa Monica } }
      - { attendee: eq-member-01, particulars: { name: Mayor, organization: Pacifica } }
      - { attendee: eq-member-03, particulars: { name: Council Member, organization: Monterey } }
      - { attendee: eq-member-05, particulars: { name: City Manager, organization: Encinitas } }
      - { attendee: eq-member-07, particulars: { name: Public Works Director, organization: Riverside } }
      - { attendee: eq-member-09, particulars: { name: Council Member, organization: Bishop } }
      - { attendee: eq-member-11, particulars: { name: Mayor, organization: Berkeley } }
      - { attendee: eq-member-13, particulars: { name: Council Member, organization: Modesto } }
      - { attendee: eq-member-15, particulars: { name: City Manager, organization: Roseville } }
      - { attendee: eq-member-17, particulars: { name: Public Works Director, organization: Palo Alto } }
      - { attendee: eq-member-18, particulars: { name: Mayor Pro Tem, organization: Ukiah } }
      - { attendee: eq-member-21, particulars: { name: Mayor, organization: Chula Vista } }
      - { attendee: eq-member-25, particulars: { name: Town Manager, organization: Mammoth Lakes } }
      - { attendee: eq-member-27, particulars: { name: Public Works Director, organization: Richmond } }
      - { attendee: eq-member-29, particulars: { name: Council Member, organization: Stockton } }
      - { attendee: eq-member-31, particulars: { name: Mayor, organization: Pasadena } }
      - { attendee: eq-member-35, particulars: { name: City Manager, organization: West Hollywood } }
      - { attendee: rt-member-07, particulars: { name: Finance Director, organization: Moreno Valley } }
      - { attendee: rt-member-15, particulars: { name: City Manager, organization: Folsom } }
      - { attendee: rt-member-17, particulars: { name: Finance Director, organization: Sunnyvale } }
      - { attendee: rt-member-27, particulars: { name: Finance Director, organization: Hayward } }
  - { at: -4 11:05, by: eq-member-15, do: briefings.ask, with: { words: "Will the reimbursement go to the city or to our hauler?" } }
  - { by: eq-member-05, do: briefings.vote-up, with: { question: 1 } }
  - { by: eq-member-07, do: briefings.vote-up, with: { question: 1 } }
  - { by: eq-member-35, do: briefings.vote-up, with: { question: 1 } }
  - { by: rt-member-17, do: briefings.vote-up, with: { question: 1 } }
  - { at: -2 15:40, by: eq-member-25, do: briefings.ask, with: { words: "Is trucking to a distant sorting plant a covered cost?" } }
  - { by: eq-member-09, do: briefings.vote-up, with: { question: 2 } }
  - { by: eq-member-18, do: briefings.vote-up, with: { question: 2 } }
  - by: staff
    do: briefings.add-poll
    with: { words: "Does your city track what it spends on recycling packaging?", choices: [Yes, Only in total, Our hauler does, No] }

# The live one is announced in base.
- stream: briefing/rental-tax
  acts:
  - at: -2 10:30
    by: staff
    do: briefings.enter
    with:
      people:
      - { attendee: eq-chair, particulars: { name: Mayor, organization: Davis } }
      - { attendee: rt-vice-chair, particulars: { name: Council Member, organization: West Covina } }
      - { attendee: eq-member-02, particulars: { name: Council Member, organization: Arcata } }
      - { attendee: eq-member-12, particulars: { name: Council Member, organization: Petaluma } }
      - { attendee: rt-member-01, particulars: { name: Mayor, organization: Half Moon Bay } }
      - { attendee: rt-member-02, particulars: { name: Council Member, organization: Crescent City } }
      - { attendee: rt-member-03, particulars: { name: Council Member, organization: Seaside } }
      - { attendee: rt-member-05, particulars: { name: City Manager, organization: Carlsbad } }
      - { attendee: rt-member-07, particulars: { name: Finance Director, organization: Moreno Valley } }
      - { attendee: rt-member-15, particulars: { name: City Manager, organization: Folsom } }
      - { attendee: rt-member-19, particulars: { name: Council Member, organization: Capitola } }
      - { attendee: rt-member-20, particulars: { name: Council Member, organization: Morro Bay } }
      - { attendee: rt-member-23, particulars: { name: Council Member, organization: Indio } }
      - { attendee: rt-member-25, particulars: { name: Town Manager, organization: Apple Valley } }
      - { attendee: rt-member-35, particulars: { name: City Manager, organization: Hermosa Beach } }
  - { at: -1 13:20, by: rt-member-19, do: briefings.ask, with: { words: "Can a few small cities share one auditor?" } }
  - { by: rt-member-01, do: briefings.vote-up, with: { question: 1 } }
  - { by: rt-member-02, do: briefings.vote-up, with: { question: 1 } }
  - { by: rt-member-03, do: briefings.vote-up, with: { question: 1 } }
  - { by: rt-member-20, do: briefings.vote-up, with: { question: 1 } }
  - { by: rt-member-35, do: briefings.vote-up, with: { question: 1 } }
  - { at: now-14m, by: staff, do: briefings.give-floor, with: { speaker: "City Attorney, Davis" } }
  - { by: staff, do: briefings.share, with: { link: { title: Slides, address: "https://files.example.org/lodging-tax-slides" } } }
  - { at: now-11m, by: rt-member-05, do: briefings.ask, with: { words: "Do we need a new ordinance if we already tax rentals?" } }
  - { by: rt-member-07, do: briefings.vote-up, with: { question: 2 } }
  - { by: rt-member-15, do: briefings.vote-up, with: { question: 2 } }
  - { by: rt-member-23, do: briefings.vote-up, with: { question: 2 } }
  - at: now-8m
    by: staff
    do: briefings.handle
    with:
      question: 2
      topic: The ordinance
      answer: Yes. Your tax stays as it is, but platforms don’t have to report addresses until you adopt an ordinance that requires it.
  - { at: now-6m, by: rt-member-23, do: briefings.ask, with: { words: "How do you handle a host who owes several years of tax?" } }
  - { by: rt-member-25, do: briefings.vote-up, with: { question: 3 } }
  - { by: rt-member-35, do: briefings.vote-up, with: { question: 3 } }
  - { by: rt-member-20, do: briefings.ask, with: { words: "A platform already collects the tax for us. Does this still help?" } }
  - at: now-3m
    by: staff
    do: briefings.add-poll
    with: { words: "Where is your city on an SB 346 ordinance?", choices: [Adopted, Being drafted, Still deciding, Not planning one] }
  - { by: staff, do: briefings.set-poll, with: { poll: 1, isOpen: true } }
  - { by: rt-member-05, do: briefings.answer-poll, with: { poll: 1, choice: 0 } }
  - { by: rt-member-35, do: briefings.answer-poll, with: { poll: 1, choice: 0 } }
  - { by: rt-member-01, do: briefings.answer-poll, with: { poll: 1, choice: 1 } }
  - { by: rt-member-07, do: briefings.answer-poll, with: { poll: 1, choice: 1 } }
  - { by: rt-member-19, do: briefings.answer-poll, with: { poll: 1, choice: 1 } }
  - { by: rt-member-20, do: briefings.answer-poll, with: { poll: 1, choice: 1 } }
  - { by: rt-member-23, do: briefings.answer-poll, with: { poll: 1, choice: 1 } }
  - { by: rt-member-02, do: briefings.answer-poll, with: { poll: 1, choice: 2 } }
  - { by: rt-member-03, do: briefings.answer-poll, with: { poll: 1, choice: 2 } }
  - { by: rt-member-15, do: briefings.answer-poll, with: { poll: 1, choice: 2 } }
  - { by: rt-member-25, do: briefings.answer-poll, with: { poll: 1, choice: 3 } }
  - by: staff
    do: briefings.add-poll
    with: { words: "What would help you most?", choices: [A sample ordinance, A shared audit contract, A sample letter to hosts] }

- stream: briefing/sb79-transit-housing
  acts:
  - at: -42 09:40
    by: staff
    do: briefings.announce
    with:
      plan:
        title: "Housing near transit: putting SB 79 into practice"
        summary: Where the law applies, what it allows, and the choices that are left to your city.
        description: >-
          SB 79 allows taller, denser housing near certain rail and rapid bus stops in the state’s urban counties. Planners from two
          cities explain how they mapped the affected parcels and what they told their councils.
        bill: SB 79
        starts: -22 10:00
        minutes: 90
        moderator: *moderator
        speakers: ["Community Development Director, Mountain View", "Community Development Director, Oakland", "City Attorney, Davis"]
        video: *video
        admission: { places: 1000, closes: -23 12:00, takesGuests: true, needsBy: -27, contact: *members }
        credits:
        - { kind: Aicp, amount: 1.5 hours, minutes: 75 }
        - { kind: Mcle, amount: 1.5 hours, minutes: 80 }
        contact: *staff
  - at: -30 11:00
    by: staff
    do: briefings.enter
    with:
      people:
      - { attendee: eq-chair, particulars: { name: Mayor, organization: Davis } }
      - { attendee: hced-vice-chair, particulars: { name: Council Member, organization: Downey } }
      - { attendee: eq-member-02, particulars: { name: Council Member, organization: Arcata } }
      - { attendee: eq-member-12, particulars: { name: Council Member, organization: Petaluma } }
      - { attendee: hced-member-01, particulars: { name: Mayor, organization: San Mateo } }
      - { attendee: hced-member-05, particulars: { name: City Manager, organization: Escondido } }
      - { attendee: hced-member-06, particulars: { name: Council Member, organization: Anaheim } }
      - { attendee: hced-member-07, particulars: { name: Community Development Director, organization: Corona } }
      - { attendee: hced-member-11, particulars: { name: Mayor, organization: Fremont } }
      - { attendee: hced-member-21, particulars: { name: Mayor, organization: Oceanside } }
  - { at: -22 10:20, by: hced-member-05, do: briefings.ask, with: { words: "Does every bus stop count?" } }
  - { by: hced-member-06, do: briefings.vote-up, with: { question: 1 } }
  - { by: hced-member-07, do: briefings.vote-up, with: { question: 1 } }
  - { by: hced-member-21, do: briefings.vote-up, with: { question: 1 } }
  - { at: -22 10:45, by: hced-member-01, do: briefings.ask, with: { words: "Can we put the added homes where we think they fit best?" } }
  - { by: hced-member-11, do: briefings.vote-up, with: { question: 2 } }
  - at: -22 11:10
    by: staff
    do: briefings.handle
    with:
      question: 1
      answer: No. The law covers rail stations and some rapid bus stops, and only in certain counties. An ordinary bus stop doesn’t count.
  - by: staff
    do: briefings.handle
    with:
      question: 2
      answer: >-
        Within limits. A city can adopt its own plan for its station areas if the plan allows as much housing overall. The state housing
        department reviews it, so start early.
  - { by: staff, do: briefings.share, with: { link: { title: Slides, address: "https://files.example.org/sb79-slides" } } }
  - { at: -22 11:30, by: staff, do: briefings.end }
  - { at: -21 09:30, by: staff, do: briefings.correct-minutes, with: { attendee: eq-chair, minutes: 88 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: eq-member-02, minutes: 90 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: eq-member-12, minutes: 84 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: hced-vice-chair, minutes: 90 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: hced-member-01, minutes: 86 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: hced-member-05, minutes: 90 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: hced-member-06, minutes: 52 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: hced-member-07, minutes: 89 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: hced-member-11, minutes: 77 } }
  # The manual gives this number as its example.
  - { do: briefings.issue-certificate, with: { attendee: hced-member-07, number: 7KQ2M9XD4TBW } }
  - at: -20 14:00
    by: staff
    do: briefings.publish-recap
    with:
      recap:
        recording: https://video.example.org/sb79-recording
        summary: >-
          Both planners said the same thing: start with the map. Until you know which stops qualify and which parcels are near them, the
          council can’t weigh its options, and residents will assume the worst.


          Three things to do next:


          - Ask your regional planning agency which of your stops qualify.

          - Compare what the law allows on those parcels with your current zoning. Some may already meet it.

          - Hold a study session on whether to write a local plan.

- stream: briefing/testifying
  acts:
  - at: -70 13:30
    by: staff
    do: briefings.announce
    with:
      plan:
        title: Your first time testifying at the Capitol
        summary: What to expect at a committee hearing, and how to make two minutes count.
        starts: -52 12:00
        minutes: 60
        moderator: *moderator
        speakers: ["Mayor, Pacifica", "Council Member, Modesto"]
        video: *video
        admission: { places: 300, closes: -53 12:00, takesGuests: true, needsBy: -57, contact: *members }
        contact: *staff
  - at: -60 10:00
    by: staff
    do: briefings.enter
    with:
      people:
      - { attendee: eq-member-02, particulars: { name: Council Member, organization: Arcata } }
      - { attendee: eq-member-09, particulars: { name: Council Member, organization: Bishop } }
      - { attendee: eq-member-12, particulars: { name: Council Member, organization: Petaluma } }
      - { attendee: eq-member-26, particulars: { name: Council Member, organization: Brawley } }
      - { attendee: rt-member-02, particulars: { name: Council Member, organization: Crescent City } }
      - { attendee: rt-member-10, particulars: { name: Council Member, organization: Holtville } }
  - { at: -52 13:00, by: staff, do: briefings.end }
  - { at: -51 09:15, by: staff, do: briefings.correct-minutes, with: { attendee: eq-member-12, minutes: 60 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: eq-member-02, minutes: 58 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: eq-member-09, minutes: 60 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: eq-member-26, minutes: 47 } }
  - { by: staff, do: briefings.correct-minutes, with: { attendee: rt-member-02, minutes: 60 } }
  - by: staff
    do: briefings.publish-recap
    with:
      recap:
        recording: https://video.example.org/testifying-recording
        summary: >-
          Lead witnesses usually get about two minutes. Everyone else gives only a name, a city and a position. Check with league staff
          beforehand so you know which you’ll be.


          - Say your position in the first sentence.

          - Give one example from your own city, with a number in it.

          - Send your letter before the committee’s deadline, so that your city is listed in the analysis.

          - Keep the whole day free. Bills are rarely heard in the order you expect.

letters:
- bill: 202520260RULE1
  at: -9 10:00
  sample: |-
    On behalf of the {city}, I ask that the regulations list the costs for which producers must pay cities.

    {What will the law cost your city?}
  to: { kind: Named, name: CalRecycle }
  answers:
  - field: What will the law cost your city?
    texts:
    - Beyond carts and trucks, we expect new costs for outreach, contamination checks and reporting.
    - Our material travels for hours before it is sorted, so most of our new cost is transportation.
  writers: [eq-member-17, eq-member-25]

threads:
- id: sb54-regulations
  group: eq
  title: "SB 54 packaging rules: what should our comments say?"
  bill: 202520260RULE1
  readers: AllMembers
  posts:
  - at: -11 09:35
    by: staff
    text: >-
      CalRecycle is taking comments on its draft regulations for SB 54, the packaging law. The law says producers have to cover our
      added costs. The regulations will decide which costs count and how we get paid. Tell us what your city needs, and we’ll draft
      the league’s comments from this thread. There’s also a briefing on the law coming up.
  - by: eq-member-17
    agree: [eq-member-07, eq-member-27, eq-member-05, eq-member-11]
    text: >-
      Ask for a written list of eligible costs. Carts and trucks are the easy part. I’m more worried about outreach, contamination
      checks and the staff time for reporting. If those aren’t named, we’ll be arguing about them every year.
  - by: eq-member-15
    stance: Question
    agree: [eq-member-35, eq-member-13]
    text: >-
      Who gets the check in a city with a franchise hauler? If it goes straight to the hauler, I need to see the amount, or I can’t
      show the council that ratepayers got the benefit.
  - by: staff
    reply: 3
    text: >-
      We’ll ask that each city be able to choose, and that it get a statement of every payment made for its service area. In the
      meantime, have your attorney look at the change-in-law clause in your franchise agreement.
  - at: -7 10:10
    by: eq-member-25
    agree: [eq-member-09, eq-member-18, eq-member-02, eq-member-26]
    text: >-
      Please don’t let them settle on one statewide rate per ton. Our material rides for hours before anyone sorts it. For a rural
      town, transportation is most of the cost.
  - by: eq-member-05
    reply: 2
    quote: staff time for reporting
    agree: [eq-member-01, eq-member-03]
    text: >-
      And the timing matters. We can’t buy equipment and then wait a year to be paid back. I’d ask for payment up front for large
      purchases, and a firm deadline for the rest.
  - at: -2 14:20
    by: eq-vice-chair
    agree: [eq-member-17, eq-member-25, eq-member-15]
    text: >-
      I’m hearing four requests: a list of eligible costs, a say in who gets paid, rates that reflect rural hauling, and prompt
      payment. If you have a dollar figure from your own city, post it this week. Comments with real numbers get read.
  later:
  - by: eq-member-27
    reply: 7
    text: I can pull our sorting and contamination costs for the last two years. I’ll send them to staff by Friday.
  - by: eq-member-11
    text: Let’s add a fifth, a way to settle disputes. A small city shouldn’t have to sue the producers over a denied invoice.
  - by: eq-member-09
    reply: 5
    text: Same for us. I’ll ask our hauler for the mileage so that staff have a second rural example.
