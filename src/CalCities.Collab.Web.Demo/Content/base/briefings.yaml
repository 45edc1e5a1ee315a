scripts:
- stream: briefing/water-targets
  every: 20
  until: +10
  acts:
  - at: -6 09:30
    by: staff
    do: briefings.announce
    with:
      plan:
        title: What state water targets would mean for your city
        summary: What SB 72 asks of cities, what it may cost, and how to weigh in.
        description: >-
          SB 72 is about setting long-term targets for California’s water supply. Cities that run their own water systems would be part
          of meeting them, and every city depends on that supply when it plans for growth.


          We’ll explain what the bill covers, how a statewide target could reach local water plans, and what to ask your water supplier
          now. The last half hour is for your questions.
        bill: SB 72
        starts: +10 10:00
        minutes: 90
        moderator: &moderator Legislative Advocate, League of California Cities
        speakers: ["Public Works Director, Riverside", "City Attorney, Davis", "Mayor, Chico"]
        video: https://video.example.org/briefing
        admission:
          places: 1000
          closes: +9 12:00
          takesGuests: true
          needsBy: +5
          partners:
          - { name: California State Association of Counties, held: 50 }
          - { name: California Special Districts Association, held: 50 }
          - { name: Association of California Water Agencies }
          questions: ["What do you most want to learn?"]
          contact: Member Services, members@example.org
        credits:
        - { kind: Mcle, amount: "1.5 hours, approval pending", minutes: 80 }
        - { kind: Cpe, amount: 1 credit, minutes: 50, polls: 3 }
        contact: Legislative Affairs, bills@example.org
  - { at: -5 11:20, by: rt-member-05, do: briefings.register, with: { particulars: { name: City Manager, organization: Carlsbad } } }
  - { by: rt-member-05, do: briefings.ask, with: { words: "Is there help for a city with no staff to spare?" } }
  - at: -3 14:05
    by: rt-member-07
    do: briefings.register
    with: { particulars: { name: Finance Director, organization: Moreno Valley } }
  - { by: rt-member-07, do: briefings.ask, with: { words: "What should our council do first?" } }
  - { by: staff, do: briefings.add-poll, with: { words: "Has your council discussed this?", choices: [Yes, It is scheduled, Not yet] } }

- stream: briefing/rental-tax
  acts:
  - at: -6 09:30
    by: staff
    do: briefings.announce
    with:
      plan:
        title: Collecting lodging tax from short-term rentals
        summary: How to use SB 346, from the ordinance to the first report.
        description: >-
          It’s hard to collect lodging tax from a rental when you don’t know its address. SB 346 lets a city require booking platforms
          to report where their rentals are, but only after the city adopts an ordinance.


          A city attorney and two finance directors go through what to put in that ordinance, how to match a platform’s report to your
          tax rolls, and how to approach hosts who never registered.
        bill: SB 346
        starts: now-15m
        minutes: 90
        moderator: *moderator
        speakers: ["City Attorney, Davis", "Finance Director, Sunnyvale", "Finance Director, Hayward"]
        video: https://video.example.org/briefing
        admission:
          places: 1000
          closes: now+75m
          takesGuests: true
          needsBy: -5
          questions: ["What do you most want to learn?"]
          contact: Member Services, members@example.org
        credits: [{ kind: Mcle, amount: "1 hour, approval pending", minutes: 55 }]
        contact: Legislative Affairs, bills@example.org
