# What the story's tour needs. The member's district, 12, sits on both committees that hear its bill.
committees:
- { code: CX16, name: Natural Resources, short: NAT. RES., districts: [17, 12, 23, 30, 4, 43, 56, 69, 2, 15, 28, 41] }

# The bill is real. This text is not: it says what the made-up debate takes the bill to say.
bills:
- bill: SB 594
  texts:
  - print: 97
    text:
      title: This text is made up for the demonstration. It is not the Legislature’s.
      sections:
      - label: SECTION 1.
        paragraphs:
        - A new landfill shall not get its permit until the local enforcement agency has held a public hearing on the site.
        - After the hearing, the agency shall find whether the site would put an unfair burden on a community that is already overburdened.
        - The agency shall send its finding and the public’s comments to the regional water board.
        - (This text is made up for the demonstration. It is not the Legislature’s.)
