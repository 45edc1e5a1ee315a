# Nothing here is the league's real word.
scripts:
- stream: position/202520260SB594
  acts:
  - { at: -61 10:15, by: staff, do: positions.set-tier, with: { tier: Priority } }
  - { by: staff, do: positions.summarize, with: { text: Requires a public hearing before a new landfill gets its permit. } }
  - at: -16 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: SupportIfAmended, condition: the state defines which communities count as overburdened }
      analysis: >-
        The bill requires a public hearing before a landfill is permitted. Cities hold such hearings today. It doesn’t say what
        counts as an overburdened community, and the amendment would settle that.

- stream: position/202520260SB72
  acts:
  - at: -61 10:15
    by: staff
    do: positions.take-under-policy
    with: { words: { position: Watch }, policy: "Sample policy: follow measures that set state targets for water supply" }

- stream: position/202520260AB306
  acts:
  - at: -61 10:15
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Oppose }
      policy: "Sample policy: cities set the building standards that local climate and geology require"
  - { by: staff, do: positions.summarize, with: { text: "Until 2031, cities could not add their own building standards for homes." } }

- stream: position/202520260SB346
  acts:
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: rt, words: { position: Support }, day: 2025-02-12, print: 20250SB34699INT, source: Demonstration }
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-02-12, print: 20250SB34699INT, source: Demonstration }

- stream: position/202520260SB63
  acts:
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: tcpw, words: { position: Support }, day: 2025-09-09, print: 20250SB6392AMD, source: Demonstration }
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-09-09, print: 20250SB6392AMD, source: Demonstration }

- stream: position/202520260SB79
  acts:
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: hced, words: { position: Oppose }, day: 2025-03-05, print: 20250SB7998AMD, source: Demonstration }
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Oppose }, day: 2025-03-05, print: 20250SB7998AMD, source: Demonstration }

- stream: position/202520260AB648
  acts:
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: hced, words: { position: Oppose }, day: 2025-09-02, print: 20250AB64896AMD, source: Demonstration }
  - at: -104 09:30
    by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Oppose }, day: 2025-09-02, print: 20250AB64896AMD, source: Demonstration }

# A division and a caucus have sent their views on SB 594, and another caucus's is due.
- stream: referral/202520260SB594
  acts:
  - { at: -10 10:30, by: staff, do: referrals.refer, with: { committee: eq } }
  - { by: staff, do: referrals.ask, with: { groups: [central-valley, latino, womens], due: +3 } }
  - at: -3 15:20
    by: central-valley/chair
    do: referrals.send-view
    with:
      group: central-valley
      stance: IfAmended
      print: 20250SB59497AMD
      reasons: We support a hearing if it has a deadline. Each year that a site waits is a year of longer hauls and higher rates.
  - at: -2 10:05
    by: latino/chair
    do: referrals.send-view
    with:
      group: latino
      stance: For
      print: 20250SB59497AMD
      reasons: Neighbors should be heard before the permit. Please ask for notices in the languages that they speak.
  - at: -1 11:45
    by: rt-member-05
    do: referrals.comment
    with:
      committee: eq
      text: Please ask who pays for the hearing. Without a fee, the cost falls on the ratepayers of the host county.

letters:
- bill: AB 306
  at: -14 10:00
  sample: |
    On behalf of the {city}, I write to oppose {bill}, which would keep cities from changing building standards for homes.

    {What would your city lose? Give a fact or a number}

    {Your reasons, in your own words}

    We ask the {to} to let cities respond to their own risks of fire, flood and heat:

    - keep local amendments that protect lives
    - give cities a year’s notice of any new state standard
  league: |
    The league opposes AB 306. Cities change building standards to meet the fire, flood and heat that their own residents face.

    We ask the committee to keep that authority in local hands.
  answers:
  - field: What would your city lose? Give a fact or a number
    texts:
    - Two thirds of our homes stand in a zone of very high fire hazard.
    - Our flood maps changed last winter, and our standards with them.
    - Four summers in a row had more than thirty days above 100 degrees.
    - We have changed three standards in ten years, each after a fire.
  - field: Your reasons, in your own words
    texts: [Our building officials know our neighborhoods and what keeps them safe.]
  writers:
    [board-member-04, board-member-13, board-member-22, board-member-31, board-member-40, board-member-49, cs-member-03, cs-member-12,
     cs-member-21, cs-member-30, cs-member-39, eq-member-05, eq-member-14, eq-member-23, eq-member-32, gtlr-member-08, gtlr-member-17,
     gtlr-member-26, gtlr-member-35, hced-member-01, hced-member-10, hced-member-19, hced-member-28, hced-member-37, ps-member-02,
     ps-member-11, ps-member-20, ps-member-29, ps-member-38, rt-member-06, rt-member-15, rt-member-24, rt-member-33, tcpw-member-07,
     tcpw-member-16, tcpw-member-25, tcpw-member-34]
