# These measures are made up for the demonstration.
scripts:
- stream: bill/202520260INIT1
  acts:
  - at: -62 10:00
    by: staff
    do: bills.enter
    with:
      number: { years: "20252026", measure: INIT, number: 1 }
      subject: "Sample initiative: voter approval of local fees"
      facts: { from: Its proponents, stage: Circulating, commentsDue: +75 17:00 }

- stream: position/202520260INIT1
  acts:
  - at: -19 14:30
    by: staff
    do: positions.recommend
    with:
      words: { position: Oppose }
      analysis: A city would need an election for each increase in a fee, even one that only covers the cost of a service.

- stream: bill/202520260SPON1
  acts:
  - at: -60 09:30
    by: staff
    do: bills.enter
    with:
      number: { years: "20252026", measure: SPON, number: 1 }
      subject: "Sample proposal: let cities set speed limits for e-bikes on trails"
      facts: { from: League staff, stage: SeekingAuthor }

- stream: position/202520260SPON1
  acts:
  - at: -17 11:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Sponsor }
      analysis: One rule for trails that cross city limits would be easier to post and enforce.
