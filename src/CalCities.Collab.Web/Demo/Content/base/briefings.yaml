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
        bill: SB 72
        starts: +10 10:00
        minutes: 90
        speakers: &speakers [Legislative staff (moderator), "Public Works Director, Riverside", "City Attorney, Davis", "Mayor, Chico"]
        video: https://video.example.org/briefing
        admission:
          places: 1000
          closes: +9 12:00
          takesGuests: true
          needsBy: +5
          partners:
          - { name: Counties’ association, held: 50 }
          - { name: Special districts’ association, held: 50 }
          - { name: Water agencies’ association }
          questions: ["What do you most want to learn?"]
          contact: Member Services, members@example.org
        credits: &credits
        - { kind: Mcle, amount: "1.5 hours, approval pending", minutes: 80 }
        - { kind: Cpe, amount: 1 credit, minutes: 50, polls: 3 }
        contact: Legislative Affairs, bills@example.org
  - { at: -5 11:20, by: rt-member-05, do: briefings.register, with: { particulars: { name: City Manager, organization: Carlsbad } } }
  - { by: rt-member-05, do: briefings.ask, with: { words: "Is there help for a city with no staff to spare?" } }
  - { at: -3 14:05, by: rt-member-07, do: briefings.register, with: { particulars: { name: Finance Director, organization: Moreno Valley } } }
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
        bill: SB 346
        starts: now
        minutes: 90
        speakers: *speakers
        video: https://video.example.org/briefing
        admission:
          places: 1000
          closes: now+90m
          takesGuests: true
          needsBy: -5
          questions: ["What do you most want to learn?"]
          contact: Member Services, members@example.org
        credits: *credits
        contact: Legislative Affairs, bills@example.org
