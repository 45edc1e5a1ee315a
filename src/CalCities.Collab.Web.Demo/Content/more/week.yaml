# Staff's paragraph in this week's email. The hub assembles the rest from the other files.
scripts:
- stream: weekly/league
  acts:
  - at: -3 16:00
    by: staff
    do: weekly.write-paragraph
    with:
      day: today
      text: Committees hear several of our bills this month. A short letter with one fact from your city counts for more than any of ours.
