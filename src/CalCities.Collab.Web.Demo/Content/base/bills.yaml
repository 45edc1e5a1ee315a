# Real bills, from the California Legislature's public data. AB 1018's texts and analyses are made up.
committees:
- { code: CX25, name: Appropriations, short: APPR., districts: [12, 17, 21, 23, 28, 34, 36, 41, 52, 60, 71, 78] }
- { code: CX09, name: Higher Education, short: HIGHER ED. }
- { code: CX10, name: Housing and Community Development, short: H. & C.D.,
    districts: [4, 27, 36, 30, 47, 74, 2, 12, 21, 41, 1, 32] }
- { code: CX13, name: Judiciary, short: JUD. }
- { code: CX15, name: Local Government, short: L. GOV. }
- { code: CX16, name: Natural Resources, short: NAT. RES., districts: [17, 23, 30, 4, 43, 56, 69, 2, 15, 28, 41, 54] }
- { code: CX32, name: Privacy and Consumer Protection, short: P. & C.P. }
- { code: CX19, name: Revenue and Taxation, short: REV. & TAX. }
- { code: CX05, name: Environmental Safety and Toxic Materials, short: E.S. & T.M., districts: [9, 12, 19, 32, 44, 57, 66] }
- { code: CX22, name: Transportation, short: TRANS. }
- { code: CS61, name: Appropriations, short: APPR. }
- { code: CS44, name: Education, short: ED. }
- { code: CS64, name: Environmental Quality, short: E.Q. }
- { code: CS53, name: Judiciary, short: JUD. }
- { code: CS82, name: Local Government, short: L. GOV. }
- { code: CS55, name: Natural Resources and Water, short: N.R. & W. }
- { code: CS58, name: Rules, short: RLS. }
- { code: CS59, name: Transportation, short: TRANS. }

bills:
- bill: SB 79
  subject: "Housing development: transit-oriented development."
  authors: [{ first: Scott, last: Wiener, district: 11, party: DEM }]
  history:
  - 2025-01-15 introduced
  - 2025-01-29 referred CS58
  - 2025-03-05 amended 98 CS58
  - 2025-04-22 do-pass CS82
  - 2025-04-30 do-pass CS61
  - 2025-05-23 do-pass
  - 2025-06-03 passed 21-13
  - 2025-07-02 do-pass CX15
  - 2025-07-16 do-pass CX25
  - 2025-08-29 do-pass
  - 2025-09-11 passed-amended 43-19
  - 2025-09-12 concurred 21-8
  - 2025-10-10 chaptered ch512

- bill: SB 346
  subject: "Local agencies: transient occupancy taxes: short-term rental facilitator."
  authors: [{ first: Maria Elena, last: Durazo, district: 26, party: DEM }]
  history:
  - 2025-02-12 introduced
  - 2025-02-19 referred CS82 CS53
  - 2025-05-07 do-pass 12-0
  - 2025-05-08 second-reading
  - 2025-05-27 passed 38-0
  - 2025-06-05 referred CX15 CX13
  - 2025-07-03 do-pass CX13 9-0
  - 2025-07-16 do-pass 11-0
  - 2025-07-17 second-reading
  - 2025-08-29 passed-amended 64-0
  - 2025-09-02 concurred 40-0
  - 2025-09-09 to-governor
  - 2025-10-13 chaptered ch751

- bill: SB 63
  subject: "San Francisco Bay area: local revenue measure: public transit funding."
  authors: [{ first: Scott, last: Wiener, district: 11, party: DEM }, { first: Jesse, last: Arreguín, district: 7, party: DEM }]
  history:
  - 2025-01-09 introduced
  - 2025-01-29 referred CS58
  - 2025-03-25 amended 98 CS58
  - 2025-04-28 do-pass CS61
  - 2025-04-29 amended 97 CS61
  - 2025-05-23 do-pass
  - 2025-05-23 amended 96
  - 2025-06-02 passed
  - 2025-07-08 do-pass CX19
  - 2025-07-09 amended 95 CX19
  - 2025-07-15 do-pass CX25 4-1
  - 2025-09-03 amended 94
  - 2025-09-04 amended 93
  - 2025-09-09 amended 92
  - 2025-09-12 passed-amended
  - 2025-09-13 concurred
  - 2025-09-17 enrolled 91
  - 2025-10-13 chaptered ch740 90

- bill: AB 648
  subject: "Community colleges: housing: local zoning regulations: exemption."
  authors: [{ first: Rick Chavez, last: Zbur, district: 51, party: DEM }]
  history:
  - 2025-02-13 introduced
  - 2025-03-03 referred CX09 CX15
  - 2025-03-19 do-pass CX15
  - 2025-05-01 do-pass 9-0
  - 2025-05-05 amended 98
  - 2025-05-06 second-reading
  - 2025-05-27 passed 63-5
  - 2025-06-04 referred CS44 CS82
  - 2025-06-18 do-pass CS82 6-1
  - 2025-07-16 do-pass 5-2
  - 2025-07-17 amended 97
  - 2025-09-02 amended 96
  - 2025-09-03 second-reading
  - 2025-09-08 passed-amended 31-5
  - 2025-09-10 concurred 61-8
  - 2025-09-22 to-governor
  - 2025-10-06 chaptered ch378 94

- bill: AB 1018
  subject: Automated decision systems.
  authors: [{ first: Rebecca, last: Bauer-Kahan, district: 16, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-10 referred CX32 CX13
  - 2025-04-10 amended 98 CX32
  - 2025-04-23 do-pass CX13
  - 2025-04-30 do-pass CX25
  - 2025-05-01 amended 97 CX25
  - 2025-05-14 suspense
  - 2025-05-23 do-pass
  - 2025-06-02 passed
  - 2025-06-11 referred CS53
  - 2025-07-03 amended 96 CS53
  - 2025-07-16 do-pass CS61 11-2
  - 2025-07-17 amended 95 CS61
  - 2025-08-18 suspense
  - 2025-08-29 do-pass 5-2
  - 2025-08-29 second-reading
  - 2025-09-05 amended 94
  - 2025-09-08 second-reading
  - 2025-09-13 inactive
  texts:
  - print: 95
    text:
      title: &madeUp This text is made up for the demonstration. It is not the Legislature’s.
      sections:
      - label: SECTION 1.
        paragraphs:
        - &appeal A person whom a sample system turns down may ask that an employee of the city decide again.
        - A city shall review each sample system every year and publish its findings.
        - The maker of a sample system shall give its test results to each customer free of charge.
        - &aside (This text is made up for the demonstration. It is not the Legislature’s.)
  - print: 94
    text:
      title: *madeUp
      sections:
      - label: SECTION 1.
        paragraphs:
        - *appeal
        - A city of 50,000 or more residents shall review each sample system every three years and publish its findings.
        - *aside
      - label: SEC. 2.
        lead: "Section 100 is added to the Sample Code, to read:"
        paragraphs: [100. A sample system exists only as an example.]
  analyses:
  - { date: 2025-08-15, house: Senate, committee: Sample Committee (made up), version: 2025-07-17, file: ab1018-analysis-1.txt }
  - { date: 2025-09-08, house: Senate, committee: Sample Committee (made up), version: 2025-09-05, file: ab1018-analysis-2.txt }

- bill: SB 239
  subject: "Open meetings: teleconferencing: subsidiary body."
  authors: [{ first: Jesse, last: Arreguín, district: 7, party: DEM }]
  history:
  - 2025-01-30 introduced
  - 2025-02-14 referred CS82 CS53
  - 2025-04-03 do-pass CS53
  - 2026-01-27 passed

- bill: SB 569
  subject: "Department of Transportation: homeless encampments."
  authors: [{ first: Catherine, last: Blakespear, district: 38, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-05 referred CS59
  - 2025-04-21 amended 98 CS59
  - 2025-04-23 do-pass CS61 15-0
  - 2025-05-05 suspense
  - 2025-05-23 do-pass 5-1
  - 2025-05-23 second-reading
  - 2025-06-04 passed 38-0
  - 2025-06-16 referred CX22
  - 2025-07-14 postponed

- bill: SB 594
  subject: "Waste discharge permits: landfills."
  authors: [{ first: Steve, last: Padilla, district: 18, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-05 referred CS64
  - 2025-03-24 amended 98 CS64
  - 2025-04-03 do-pass CS61 5-0
  - 2025-04-21 do-pass
  - 2025-04-22 second-reading
  - 2025-06-02 passed 27-9
  - 2025-06-09 referred CX05 CX16
  - 2025-06-24 amended 97 CX05
  - 2025-07-01 canceled

- bill: AB 306
  subject: "Building regulations: state building standards."
  authors: [{ first: Nick, last: Schultz, district: 44, party: DEM }, { first: Robert, last: Rivas, district: 29, party: DEM }]
  history:
  - 2025-01-23 introduced
  - 2025-02-18 referred CX10
  - 2025-03-05 amended 98 CX10

- bill: SB 72
  subject: "The California Water Plan: long-term supply targets."
  authors: [{ first: Anna, last: Caballero, district: 14, party: DEM }]
  history:
  - 2025-01-15 introduced
  - 2025-01-29 referred CS55
  - 2025-03-05 amended 98 CS55

- bill: AB 2002
  subject: "Local government assistance: Regional Early Action Planning Fund."
  authors: [{ first: José, last: Solache, district: 62, party: DEM }]
  history:
  - 2026-02-17 introduced

- bill: AB 2443
  subject: "Telephone corporations: carriers of last resort."
  authors: [{ first: Tina, last: McKinnor, district: 61, party: DEM }]
  history:
  - 2026-02-20 introduced
