# Numbers, subjects, authors and histories are public data of the California Legislature (leginfo.legislature.ca.gov). They come from
# its bulk extract of March 2025, its bill search of February 22, 2026, and Open States' copies of its bill histories.
# No history goes past February 22, 2026, and minor steps are left out. The summaries and positions in the other files are made up.
committees:
- { code: CS42, name: "Business, Professions and Economic Development", short: B. P. & E.D. }
- { code: CS48, name: Governmental Organization, short: G.O. }
- { code: CS56, name: "Labor, Public Employment and Retirement", short: "L., P.E. & R." }
- { code: CS60, name: Health, short: HEALTH }
- { code: CS66, name: Military and Veterans Affairs, short: M. & V.A. }
- { code: CS72, name: Public Safety, short: PUB. S. }
- { code: CS74, name: Human Services, short: HUMAN S. }
- { code: CS75, name: Housing, short: HOUSING, districts: [11, 2, 3, 13, 19, 24, 27, 33, 36, 38, 40] }
- { code: CS83, name: Revenue and Taxation, short: REV. & TAX. }
- { code: CX08, name: Health, short: HEALTH }
- { code: CX14, name: Labor and Employment, short: L. & E. }
- { code: CX17, name: Public Employment and Retirement, short: P. E. & R. }
- { code: CX24, name: "Water, Parks and Wildlife", short: "W. P., & W." }
- { code: CX33, name: Business and Professions, short: B. & P. }
- { code: CX37, name: "Arts, Entertainment, Sports, and Tourism", short: "A.,E.,S., & T." }
- { code: CX38, name: Military and Veterans Affairs, short: M. & V.A. }
- { code: CX39, name: Communications and Conveyance, short: C. & C. }
- { code: CX81, name: Emergency Management, short: E.M. }

bills:
# More steps of two bills in base. SB 72 stops short of becoming law, since the groups here still debate it.
# The days of their referrals in the second house are not from those sources, and may be off.
- bill: AB 306
  history:
  - 2025-03-12 do-pass CX25 12-0
  - 2025-03-19 do-pass 14-0
  - 2025-04-01 passed 71-0
  - 2025-04-23 referred CS75 CS82
- bill: SB 72
  history:
  - 2025-04-08 do-pass CS61 6-0
  - 2025-04-28 suspense
  - 2025-05-23 do-pass 5-0
  - 2025-06-03 passed 37-0
  - 2025-06-09 referred CX24
  - 2025-07-01 do-pass CX25 12-0

- bill: AB 762
  subject: "Disposable, battery-embedded vapor inhalation device: prohibition."
  authors:
  - { first: Jacqui, last: Irwin, district: 42, party: DEM }
  - { first: Lori, last: Wilson, district: 11, party: DEM }
  history:
  - 2025-02-18 introduced
  - 2025-03-28 referred CX05 CX33
  - 2025-03-28 amended 98 CX05
  - 2025-04-09 do-pass CX33 4-1
  - 2025-04-29 canceled
  - 2026-01-13 do-pass CX25 10-5
  - 2026-01-14 amended 97 CX25
  - 2026-01-22 suspense
  - 2026-01-22 do-pass 11-4
  - 2026-01-22 second-reading
  - 2026-01-26 amended 96
  - 2026-01-29 passed 50-17
- bill: SB 601
  subject: "Water: waste discharge."
  authors: [{ first: Benjamin, last: Allen, district: 24, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-05 referred CS64 CS53
  - 2025-04-07 do-pass CS53 5-3
  - 2025-04-08 amended 98 CS53
  - 2025-04-21 amended 97 CS53
  - 2025-05-01 do-pass CS61 10-3
  - 2025-05-05 amended 96 CS61
  - 2025-05-19 suspense
  - 2025-05-23 do-pass 5-1
  - 2025-05-23 amended 95
  - 2025-06-04 passed 23-12
  - 2025-06-19 referred CX13 CX05
  - 2025-06-25 amended 94 CX13
  - 2025-07-02 do-pass CX05 8-2
  - 2025-07-10 amended 93 CX05
  - 2025-07-16 do-pass CX25 5-2
  - 2025-08-20 suspense
  - 2025-08-29 postponed
- bill: SB 501
  subject: "Responsible Battery Recycling Act of 2022: covered batteries."
  authors: [{ first: Benjamin, last: Allen, district: 24, party: DEM }]
  history:
  - 2025-02-19 introduced
  - 2025-02-26 referred CS64 CS53
  - 2025-03-24 amended 98 CS64
  - 2025-04-03 do-pass CS53 6-0
  - 2025-04-07 amended 97 CS53
  - 2025-04-23 do-pass CS61 11-0
  - 2025-05-05 suspense
  - 2026-01-05 amended 96 CS61
  - 2026-01-05 referred CS64
  - 2026-01-13 do-pass CS61 5-2
  - 2026-01-14 amended 95 CS61
  - 2026-01-20 suspense
  - 2026-01-22 do-pass 5-2
  - 2026-01-22 second-reading
  - 2026-01-27 passed 30-10
- bill: AB 1153
  subject: Illegal disposal site abatement.
  authors: [{ first: Mia, last: Bonta, district: 18, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-10 referred CX16
  - 2025-04-21 do-pass CX25 14-0
  - 2025-04-22 amended 98 CX25
  - 2025-04-30 suspense
  - 2025-05-23 postponed
  - 2026-01-22 do-pass 11-0
  - 2026-01-22 amended 97
  - 2026-01-26 second-reading
  - 2026-01-29 passed 75-0
- bill: AB 66
  subject: "California Environmental Quality Act: exemption: egress route projects: fire safety."
  authors: [{ first: David, last: Tangipa, district: 8, party: REP }]
  history:
  - 2024-12-03 introduced
  - 2025-02-24 referred CX16
  - 2025-02-24 amended 98 CX16
  - 2025-03-25 do-pass CX25 10-0
  - 2025-04-09 suspense
  - 2025-05-23 do-pass 14-0
  - 2025-05-27 second-reading
  - 2025-06-05 passed 58-1
  - 2025-06-18 referred CS64 CS55
  - 2025-07-02 do-pass CS55 7-0
  - 2025-07-03 amended 97 CS55
  - 2025-07-16 canceled
- bill: AB 996
  subject: "Public Resources: sea level rise plans."
  authors: [{ first: Gail, last: Pellerin, district: 28, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-10 referred CX16
  - 2025-03-10 amended 98 CX16
  - 2025-04-21 amended 97 CX16
  - 2025-04-29 do-pass CX25 14-0
  - 2025-04-30 amended 96 CX25
  - 2025-05-14 suspense
  - 2025-05-23 do-pass 11-0
  - 2025-05-23 amended 95
  - 2025-06-02 passed 75-0
  - 2025-06-11 referred CS55
  - 2025-06-24 do-pass CS61 7-0
  - 2025-07-07 suspense
  - 2025-08-29 do-pass 7-0
  - 2025-08-29 second-reading
  - 2025-09-04 passed-unamended 39-0
  - 2025-09-08 enrolled 94
  - 2025-09-11 to-governor
  - 2025-10-03 chaptered ch286 93
- bill: SB 454
  subject: "State Water Resources Control Board: PFAS Mitigation Program."
  authors: [{ first: Jerry, last: McNerney, district: 5, party: DEM }]
  history:
  - 2025-02-19 introduced
  - 2025-02-26 referred CS64
  - 2025-03-24 amended 98 CS64
  - 2025-04-07 do-pass CS61 8-0
  - 2025-04-08 amended 97 CS61
  - 2025-04-21 suspense
  - 2025-05-23 do-pass 6-0
  - 2025-05-23 amended 96
  - 2025-05-28 passed 37-0
  - 2025-06-05 referred CX05
  - 2025-06-18 do-pass CX25 7-0
  - 2025-07-02 suspense
  - 2025-08-29 do-pass 15-0
  - 2025-09-02 amended 95
  - 2025-09-08 passed-amended 79-0
  - 2025-09-09 concurred 40-0
  - 2025-09-12 enrolled 94
  - 2025-09-17 to-governor
  - 2025-10-01 vetoed
- bill: SB 496
  subject: "Advanced Clean Fleets Regulation: appeals advisory committee: exemptions."
  authors: [{ first: Melissa, last: Hurtado, district: 16, party: DEM }]
  history:
  - 2025-02-19 introduced
  - 2025-02-26 referred CS64 CS59
  - 2025-04-03 do-pass CS59 8-0
  - 2025-04-07 amended 98 CS59
  - 2025-04-23 do-pass CS61 15-0
  - 2025-05-05 suspense
  - 2026-02-02 died
- bill: AB 810
  subject: "Local government: internet websites and email addresses."
  authors: [{ first: Jacqui, last: Irwin, district: 42, party: DEM }]
  history:
  - 2025-02-19 introduced
  - 2026-02-02 died
- bill: AB 736
  subject: The Affordable Housing Bond Act of 2026.
  authors:
  - { first: Buffy, last: Wicks, district: 14, party: DEM }
  - { first: Matt, last: Haney, district: 17, party: DEM }
  - { first: Sharon, last: Quirk-Silva, district: 67, party: DEM }
  history:
  - 2025-02-18 introduced
  - 2025-03-03 referred CX10
  - 2025-04-09 do-pass CX25 10-1
  - 2025-04-10 amended 98 CX25
  - 2025-04-30 suspense
  - 2025-05-23 do-pass 11-2
  - 2025-05-27 second-reading
  - 2025-06-03 passed 65-11
- bill: AB 956
  subject: "Accessory dwelling units: ministerial approval: single-family dwellings."
  authors: [{ first: Sharon, last: Quirk-Silva, district: 67, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-17 referred CX10 CX15
  - 2025-03-17 amended 98 CX10
  - 2025-04-28 do-pass CX15 11-0
  - 2025-05-01 do-pass CX25 9-0
  - 2025-05-14 do-pass 12-2
  - 2025-05-15 second-reading
  - 2025-05-23 passed 58-4
  - 2025-06-04 referred CS75 CS82
  - 2025-06-24 postponed
- bill: AB 1294
  subject: "Planning and zoning: housing development: standardized application form."
  authors: [{ first: Matt, last: Haney, district: 17, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-17 referred CX10 CX15
  - 2025-03-17 amended 98 CX10
  - 2025-04-09 do-pass CX15 12-0
  - 2025-04-22 amended 97 CX15
  - 2025-05-01 do-pass CX25 10-0
  - 2025-05-14 suspense
  - 2025-05-23 do-pass 14-0
  - 2025-06-02 passed 78-0
  - 2025-06-11 referred CS75 CS82
  - 2025-06-12 amended 96 CS75
  - 2025-07-02 do-pass CS82 10-0
  - 2025-07-03 amended 95 CS82
- bill: AB 748
  subject: "Single-family and multifamily housing units: preapproved plans."
  authors: [{ first: John, last: Harabedian, district: 41, party: DEM }]
  history:
  - 2025-02-18 introduced
  - 2026-01-05 referred CX10 CX15
  - 2026-01-05 amended 98 CX10
  - 2026-01-14 do-pass CX15 11-0
  - 2026-01-14 do-pass CX25 8-0
  - 2026-01-22 do-pass 15-0
  - 2026-01-22 second-reading
  - 2026-01-26 passed 75-0
- bill: AB 11
  subject: The Social Housing Act.
  authors: [{ first: Alex, last: Lee, district: 24, party: DEM }]
  history:
  - 2024-12-02 introduced
  - 2025-02-03 referred CX10
  - 2025-04-28 do-pass CX25 7-3
  - 2025-05-07 suspense
  - 2025-05-23 do-pass 11-3
  - 2025-05-27 second-reading
  - 2025-06-02 passed 47-20
  - 2025-06-11 referred CS75 CS48
  - 2025-06-26 canceled
- bill: AB 557
  subject: California Factory-Built Housing Law.
  authors: [{ first: Tina, last: McKinnor, district: 61, party: DEM }]
  history:
  - 2025-02-12 introduced
  - 2025-03-24 referred CX10 CX15
  - 2025-03-24 amended 98 CX10
  - 2025-04-24 do-pass CX15 11-0
  - 2025-04-24 amended 97 CX15
  - 2025-04-28 referred CX25
  - 2025-05-21 suspense
  - 2025-05-23 do-pass 13-0
  - 2025-06-02 passed 76-0
  - 2025-06-11 referred CS75
  - 2025-07-09 canceled
- bill: AB 609
  subject: "California Environmental Quality Act: exemption: housing development projects."
  authors: [{ first: Buffy, last: Wicks, district: 14, party: DEM }]
  history:
  - 2025-02-13 introduced
  - 2025-03-24 referred CX16 CX10
  - 2025-03-24 amended 98 CX16
  - 2025-04-23 do-pass CX10 12-0
  - 2025-04-24 amended 97 CX10
  - 2025-05-01 do-pass CX25 11-0
  - 2025-05-05 amended 96 CX25
  - 2025-05-14 do-pass 15-0
  - 2025-05-15 second-reading
  - 2025-05-19 passed 67-0
- bill: AB 650
  subject: "Planning and zoning: housing element: regional housing needs allocation."
  authors: [{ first: Diane, last: Papan, district: 21, party: DEM }]
  history:
  - 2025-02-13 introduced
  - 2025-03-28 referred CX10 CX15
  - 2025-03-28 amended 98 CX10
  - 2025-04-24 do-pass CX15 11-0
  - 2025-04-24 amended 97 CX15
  - 2025-05-01 do-pass CX25 9-0
  - 2025-05-21 suspense
  - 2025-05-23 do-pass 14-0
  - 2025-06-02 passed 79-0
  - 2025-06-11 referred CS75
  - 2025-07-02 do-pass CS61 11-0
  - 2025-07-14 suspense
  - 2025-08-29 do-pass 7-0
  - 2025-08-29 amended 96
  - 2025-09-03 amended 95
  - 2025-09-05 amended 94
  - 2025-09-10 passed-amended 40-0
  - 2025-09-11 concurred 80-0
  - 2025-09-15 enrolled 93
  - 2025-09-23 to-governor
  - 2025-10-13 vetoed
- bill: AB 698
  subject: "Local taxation: real property transfers."
  authors: [{ first: Buffy, last: Wicks, district: 14, party: DEM }]
  history:
  - 2025-02-14 introduced
  - 2025-03-28 referred CX15
  - 2025-03-28 amended 98 CX15
  - 2025-05-01 do-pass 10-0
  - 2025-05-05 amended 97
  - 2025-05-06 second-reading
  - 2025-06-02 amended 96
  - 2025-06-05 passed 68-0
- bill: SB 296
  subject: "Property taxation: exemption: disabled veteran homeowners."
  authors: [{ first: Bob, last: Archuleta, district: 30, party: DEM }]
  history:
  - 2025-02-10 introduced
  - 2025-02-19 referred CS83 CS66
  - 2025-03-19 amended 98 CS83
  - 2025-03-26 do-pass CS66 5-0
  - 2025-04-29 do-pass CS61 4-0
  - 2025-05-12 suspense
  - 2025-05-23 do-pass 6-0
  - 2025-05-29 passed 38-0
  - 2025-06-09 referred CX38 CX19
  - 2025-07-02 do-pass CX19 8-0
  - 2025-07-03 amended 97 CX19
  - 2025-07-15 suspense
- bill: SB 723
  subject: "Property taxation: exemption: low-value properties."
  authors: [{ first: Steven, last: Choi, district: 37, party: REP }]
  history:
  - 2025-02-21 introduced
  - 2025-03-12 referred CS83
  - 2025-05-07 amended 98 CS83
  - 2025-05-14 do-pass CS61 5-0
  - 2025-05-19 suspense
  - 2025-05-23 do-pass 6-0
  - 2025-05-29 passed 38-0
  - 2025-06-05 referred CX19
  - 2025-06-24 suspense
  - 2025-07-01 amended 97 CX19
- bill: SB 74
  subject: "Office of Land Use and Climate Innovation: Infrastructure Gap-Fund Program."
  authors: [{ first: Kelly, last: Seyarto, district: 32, party: REP }]
  history:
  - 2025-01-15 introduced
  - 2025-01-29 referred CS82
  - 2025-03-05 amended 98 CS82
  - 2025-03-24 amended 97 CS82
  - 2025-04-03 do-pass CS61 7-0
  - 2025-04-07 amended 96 CS61
  - 2025-04-21 suspense
  - 2025-05-23 do-pass 6-0
  - 2025-05-29 passed 38-0
  - 2025-06-05 referred CX15
  - 2025-06-18 do-pass CX25 10-0
  - 2025-07-02 suspense
- bill: AB 1265
  subject: "Income taxes: credits: rehabilitation of certified historic structures."
  authors: [{ first: Matt, last: Haney, district: 17, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-17 referred CX10 CX19
  - 2025-04-09 do-pass CX19 12-0
  - 2025-04-10 amended 98 CX19
  - 2025-05-05 suspense
  - 2026-01-05 amended 97 CX19
  - 2026-01-15 do-pass CX25 5-0
  - 2026-01-16 amended 96 CX25
  - 2026-01-22 suspense
  - 2026-01-22 do-pass 15-0
  - 2026-01-22 second-reading
  - 2026-01-26 passed 73-0
- bill: AB 330
  subject: Local Prepaid Mobile Telephony Services Collection Act.
  authors: [{ first: Chris, last: Rogers, district: 2, party: DEM }]
  history:
  - 2025-01-27 introduced
  - 2025-02-10 referred CX19
  - 2025-03-17 suspense
  - 2025-04-29 do-pass CX25 5-0
  - 2025-05-21 suspense
  - 2025-05-23 do-pass 11-0
  - 2025-06-02 passed 63-2
  - 2025-06-11 referred CS83
  - 2025-06-25 do-pass CS61 4-0
  - 2025-07-08 second-reading
  - 2025-09-08 passed-unamended 36-0
  - 2025-09-10 enrolled 98
  - 2025-09-15 to-governor
  - 2025-10-10 chaptered ch553 97
- bill: SB 87
  subject: "Sales and Use Tax Law: consumer designation: all-volunteer fire departments."
  authors: [{ first: Kelly, last: Seyarto, district: 32, party: REP }]
  history:
  - 2025-01-21 introduced
  - 2025-01-29 referred CS83
  - 2025-02-24 amended 98 CS83
  - 2025-03-12 do-pass CS61 5-0
  - 2025-04-07 suspense
  - 2025-05-23 do-pass 6-0
  - 2025-05-29 passed 38-0
  - 2025-06-05 referred CX19
  - 2025-06-12 amended 97 CX19
  - 2025-06-24 do-pass CX25 5-0
  - 2025-07-02 do-pass 14-0
  - 2025-08-28 passed-amended 75-0
  - 2025-09-03 concurred 40-0
  - 2025-09-05 enrolled 96
  - 2025-09-09 to-governor
  - 2025-10-01 chaptered ch212
- bill: SB 828
  subject: "Fireworks licenses and permits: disqualifying conditions: storage facilities: local jurisdictions."
  authors: [{ first: Christopher, last: Cabaldon, district: 3, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-12 referred CS58
  - 2025-03-26 amended 98 CS58
  - 2025-04-02 referred CS82
  - 2025-09-11 amended 97 CS82
  - 2025-09-12 referred CS58
  - 2026-01-05 amended 96 CS58
  - 2026-01-05 referred CS48 CS82
  - 2026-01-13 do-pass CS82 14-0
  - 2026-01-14 do-pass CS61 7-0
  - 2026-01-20 suspense
  - 2026-01-22 do-pass 7-0
  - 2026-01-22 second-reading
  - 2026-01-26 passed 39-0
- bill: AB 262
  subject: California Individual Assistance Act.
  authors: [{ first: Jessica, last: Caloza, district: 52, party: DEM }]
  history:
  - 2025-01-16 introduced
  - 2025-02-10 referred CX81
  - 2025-04-03 amended 98 CX81
  - 2025-04-08 do-pass CX25 5-2
  - 2025-04-30 suspense
  - 2025-05-23 do-pass 11-3
  - 2025-05-23 amended 97
  - 2025-06-02 passed 63-11
  - 2025-06-11 referred CS48
- bill: SB 691
  subject: "Body-worn cameras: policies."
  authors: [{ first: Aisha, last: Wahab, district: 10, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-05 referred CS72
  - 2025-04-21 amended 98 CS72
  - 2025-04-30 do-pass CS61 6-0
  - 2025-05-12 suspense
  - 2026-01-05 amended 97 CS61
  - 2026-01-22 do-pass 6-0
  - 2026-01-22 second-reading
  - 2026-01-27 passed 33-0
- bill: AB 300
  subject: "Fire hazard severity zones: State Fire Marshal."
  authors: [{ first: Tom, last: Lackey, district: 34, party: REP }]
  history:
  - 2025-01-23 introduced
  - 2025-02-10 referred CX24
  - 2025-02-14 amended 98 CX24
  - 2025-02-20 referred CX16 CX81
  - 2025-03-25 do-pass CX81 13-0
  - 2025-03-26 amended 97 CX81
  - 2025-04-23 amended 96 CX81
  - 2025-05-01 do-pass CX25 7-0
  - 2025-05-05 amended 95 CX25
  - 2025-05-14 do-pass 15-0
  - 2025-05-23 passed 72-0
  - 2025-06-04 referred CS48 CS55
  - 2025-06-24 do-pass CS55 15-0
  - 2025-07-09 do-pass CS61 7-0
  - 2025-08-18 suspense
- bill: SB 758
  subject: "Public health: nitrous oxide."
  authors: [{ first: Thomas, last: Umberg, district: 34, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-12 referred CS72 CS53
  - 2025-04-08 canceled
  - 2026-01-05 amended 98 CS72
  - 2026-01-14 do-pass CS61 5-0
  - 2026-01-15 amended 97 CS61
  - 2026-01-20 suspense
  - 2026-01-22 do-pass 7-0
  - 2026-01-22 amended 96
  - 2026-01-26 second-reading
  - 2026-01-27 passed 40-0
- bill: AB 476
  subject: Metal theft.
  authors: [{ last: Mark González, district: 54, party: DEM }]
  history:
  - 2025-02-10 introduced
  - 2025-02-24 referred CX33
  - 2025-04-30 do-pass CX25 9-0
  - 2025-05-01 amended 96 CX25
  - 2025-05-14 suspense
  - 2025-05-23 do-pass 14-0
  - 2025-06-03 passed 79-0
  - 2025-06-18 referred CS42 CS72
  - 2025-06-19 amended 95 CS42
  - 2025-07-07 do-pass CS72 11-0
  - 2025-07-15 do-pass CS61 6-0
  - 2025-07-16 amended 94 CS61
  - 2025-08-18 suspense
  - 2025-08-29 do-pass 7-0
  - 2025-08-29 amended 93
  - 2025-09-04 amended 92
  - 2025-09-11 passed-amended 40-0
  - 2025-09-12 concurred 80-0
  - 2025-09-24 to-governor
  - 2025-10-13 chaptered ch694
- bill: SB 274
  subject: Automated license plate recognition systems.
  authors: [{ first: Sabrina, last: Cervantes, district: 31, party: DEM }]
  history:
  - 2025-02-04 introduced
  - 2025-02-14 referred CS58
  - 2025-03-26 amended 98 CS58
  - 2025-04-02 referred CS53 CS72
  - 2025-04-10 amended 97 CS53
  - 2025-04-23 do-pass CS72 10-2
  - 2025-04-30 do-pass CS61 5-1
  - 2025-05-01 amended 96 CS61
  - 2025-05-12 suspense
  - 2025-05-23 do-pass 5-1
  - 2025-05-23 amended 95
  - 2025-06-03 passed 26-10
  - 2025-06-16 referred CX22 CX32
  - 2025-07-08 do-pass CX32 12-4
  - 2025-07-17 do-pass CX25 9-4
  - 2025-07-17 amended 94 CX25
  - 2025-08-20 suspense
  - 2025-08-29 do-pass 10-3
  - 2025-09-05 amended 93
  - 2025-09-13 passed-amended 41-29
  - 2025-09-13 concurred 28-6
  - 2025-09-23 to-governor
  - 2025-10-01 vetoed
- bill: AB 1421
  subject: "Vehicles: Road Usage Charge Technical Advisory Committee."
  authors: [{ first: Lori, last: Wilson, district: 11, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-13 referred CX22
  - 2026-01-05 amended 98 CX22
  - 2026-01-13 do-pass CX25 12-1
  - 2026-01-22 suspense
  - 2026-01-22 do-pass 11-1
  - 2026-01-22 second-reading
  - 2026-01-29 passed 49-21
- bill: AB 1198
  subject: "Public works: prevailing wages."
  authors: [{ first: Matt, last: Haney, district: 17, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-10 referred CX14
  - 2025-04-03 do-pass CX25 7-0
  - 2025-04-23 suspense
  - 2025-05-23 postponed
  - 2026-01-22 do-pass 12-1
  - 2026-01-22 amended 98
  - 2026-01-26 second-reading
  - 2026-01-29 passed 65-6
- bill: AB 891
  subject: "Transportation: Quick-Build Pilot Program."
  authors: [{ first: Rick Chavez, last: Zbur, district: 51, party: DEM }]
  history:
  - 2025-02-19 introduced
  - 2025-03-03 referred CX22
  - 2025-04-08 do-pass CX25 12-4
  - 2025-05-14 suspense
  - 2025-05-23 do-pass 11-3
  - 2025-06-04 passed 61-17
  - 2025-06-18 referred CS59
  - 2025-06-25 amended 98 CS59
  - 2025-07-09 do-pass CS61 11-4
  - 2025-08-25 suspense
- bill: AB 647
  subject: Abandoned recreational vehicles.
  authors: [{ last: Mark González, district: 54, party: DEM }]
  history:
  - 2025-02-13 introduced
  - 2025-03-28 referred CX10 CX15
  - 2025-03-28 amended 98 CX10
  - 2025-04-24 do-pass CX15 8-2
  - 2025-04-24 amended 97 CX15
  - 2025-04-30 canceled
  - 2026-01-05 amended 96 CX15
  - 2026-01-05 referred CX22
  - 2026-01-13 do-pass CX25 15-0
  - 2026-01-22 suspense
  - 2026-01-22 do-pass 15-0
  - 2026-01-22 second-reading
  - 2026-01-26 passed 68-0
- bill: AB 431
  subject: Advanced Air Mobility Infrastructure Act.
  authors: [{ first: Lori, last: Wilson, district: 11, party: DEM }]
  history:
  - 2025-02-05 introduced
  - 2025-02-18 referred CX22
  - 2025-04-29 do-pass CX25 15-0
  - 2025-04-30 amended 98 CX25
  - 2025-05-14 suspense
  - 2025-05-23 do-pass 14-0
  - 2025-06-02 passed 79-0
  - 2025-06-11 referred CS59
  - 2025-07-08 canceled
- bill: SB 720
  subject: Automated traffic enforcement system programs.
  authors: [{ first: Angelique, last: Ashby, district: 8, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-26 amended 98 CS59
  - 2025-04-09 do-pass CS53 12-0
  - 2025-04-30 do-pass CS61 13-0
  - 2025-05-01 amended 97 CS61
  - 2025-05-19 suspense
  - 2025-05-23 do-pass 4-2
  - 2025-06-03 passed 31-3
  - 2025-06-09 referred CX22 CX32
  - 2025-07-15 do-pass CX32 15-0
  - 2025-07-17 do-pass CX25 13-2
  - 2025-07-17 amended 96 CX25
  - 2025-08-20 suspense
  - 2025-08-29 do-pass 12-3
  - 2025-09-02 amended 95
  - 2025-09-04 amended 94
  - 2025-09-12 passed-amended 68-8
  - 2025-09-13 concurred 33-3
  - 2025-09-18 enrolled 93
  - 2025-09-23 to-governor
  - 2025-10-13 chaptered ch782 92
- bill: AB 544
  subject: "Electric bicycles: required equipment."
  authors: [{ first: Laurie, last: Davies, district: 74, party: REP }]
  history:
  - 2025-02-11 introduced
  - 2025-02-24 referred CX22
  - 2025-03-05 amended 98 CX22
  - 2025-03-24 amended 97 CX22
  - 2025-04-08 do-pass CX25 16-0
  - 2025-04-30 do-pass 14-0
  - 2025-05-08 passed 69-0
  - 2025-05-21 referred CS59
  - 2025-06-10 do-pass CS61 13-0
  - 2025-07-01 second-reading
  - 2025-07-03 passed-unamended 35-0
  - 2025-07-08 enrolled 96
  - 2025-07-11 to-governor
  - 2025-07-14 chaptered ch36 95
- bill: SB 329
  subject: "Alcohol and drug recovery or treatment facilities: investigations."
  authors: [{ first: Catherine, last: Blakespear, district: 38, party: DEM }]
  history:
  - 2025-02-11 introduced
  - 2025-02-19 referred CS60
  - 2025-03-27 do-pass CS61 10-0
  - 2025-03-28 amended 98 CS61
  - 2025-04-21 suspense
  - 2025-05-23 do-pass 6-0
  - 2025-05-29 passed 38-0
  - 2025-06-05 referred CX08
  - 2025-06-25 do-pass CX25 15-0
  - 2025-07-02 suspense
  - 2025-08-29 postponed
- bill: AB 750
  subject: "Homeless shelters: safety regulations."
  authors: [{ first: Sharon, last: Quirk-Silva, district: 67, party: DEM }]
  history:
  - 2025-02-18 introduced
  - 2025-03-03 referred CX10 CX13
  - 2025-03-27 do-pass CX13 10-0
  - 2025-04-08 do-pass CX25 10-0
  - 2025-04-09 amended 98 CX25
  - 2025-04-30 do-pass 13-0
  - 2025-05-19 passed 67-1
  - 2025-05-28 referred CS75 CS53
  - 2025-06-10 amended 97 CS75
  - 2025-06-25 do-pass CS53 9-1
  - 2025-07-01 canceled
- bill: SB 16
  subject: Ending Street Homelessness Act.
  authors: [{ first: Catherine, last: Blakespear, district: 38, party: DEM }]
  history:
  - 2024-12-02 introduced
  - 2025-01-29 referred CS58
  - 2025-03-25 amended 98 CS58
  - 2025-04-02 referred CS75 CS60
  - 2025-04-23 do-pass CS60 10-0
  - 2025-04-24 amended 97 CS60
  - 2025-04-28 referred CS61
  - 2025-05-12 suspense
  - 2025-05-23 do-pass 5-0
  - 2025-06-03 passed 29-2
  - 2025-06-09 referred CX10 CX15
  - 2025-06-23 amended 96 CX10
  - 2025-07-10 postponed
- bill: AB 654
  subject: Homelessness resource telephone system.
  authors: [{ first: Jessica, last: Caloza, district: 52, party: DEM }]
  history:
  - 2025-02-13 introduced
  - 2025-03-17 referred CX10 CX39
  - 2025-04-21 amended 98 CX10
  - 2025-04-28 do-pass CX39 11-0
  - 2025-05-01 do-pass CX25 8-2
  - 2025-05-21 suspense
  - 2025-05-23 do-pass 12-2
  - 2025-06-03 passed 61-14
  - 2025-06-18 referred CS74 CS82
  - 2025-07-01 do-pass CS82 4-1
  - 2025-07-16 do-pass CS61 5-2
  - 2025-08-18 suspense
- bill: SB 490
  subject: Alcohol and drug programs.
  authors: [{ first: Thomas, last: Umberg, district: 34, party: DEM }]
  history:
  - 2025-02-19 introduced
  - 2025-02-26 referred CS72
  - 2025-03-26 amended 98 CS72
  - 2025-04-03 canceled
  - 2026-01-05 amended 97 CS72
  - 2026-01-05 referred CS60
  - 2026-01-15 do-pass CS61 9-0
  - 2026-01-20 suspense
  - 2026-01-22 do-pass 7-0
  - 2026-01-22 second-reading
  - 2026-01-26 passed 39-0
- bill: AB 492
  subject: "Alcohol and drug programs: licensing."
  authors: [{ first: Avelino, last: Valencia, district: 68, party: DEM }]
  history:
  - 2025-02-10 introduced
  - 2025-02-24 referred CX08
  - 2025-04-02 do-pass CX25 15-0
  - 2025-04-23 do-pass 15-0
  - 2025-05-05 passed 76-0
  - 2025-05-14 referred CS60
  - 2025-06-12 do-pass CS61 6-0
  - 2025-07-01 second-reading
  - 2025-09-02 passed-unamended 38-1
  - 2025-09-04 enrolled 98
  - 2025-09-09 to-governor
  - 2025-10-06 chaptered ch368 97
- bill: AB 424
  subject: "Alcohol and other drug programs: complaints."
  authors: [{ first: Laurie, last: Davies, district: 74, party: REP }]
  history:
  - 2025-02-05 introduced
  - 2025-02-18 referred CX08
  - 2025-03-19 amended 98 CX08
  - 2025-04-23 do-pass CX25 16-0
  - 2025-05-21 do-pass 15-0
  - 2025-05-27 passed 76-0
  - 2025-06-04 referred CS60
  - 2025-06-26 do-pass CS61 11-0
  - 2025-07-14 suspense
  - 2025-08-29 do-pass 7-0
  - 2025-08-29 second-reading
  - 2025-09-04 passed-unamended 39-0
  - 2025-09-08 enrolled 97
  - 2025-09-11 to-governor
  - 2025-10-03 chaptered ch261 96
- bill: SB 456
  subject: "Contractors: exemptions: muralists."
  authors: [{ first: Angelique, last: Ashby, district: 8, party: DEM }]
  history:
  - 2025-02-19 introduced
  - 2025-02-26 referred CS42
  - 2025-04-02 amended 98 CS42
  - 2025-04-07 do-pass CS61 10-0
  - 2025-04-22 second-reading
  - 2025-06-02 passed 38-0
  - 2025-06-12 referred CX37 CX33
  - 2025-06-24 do-pass CX33 9-0
  - 2025-07-08 do-pass CX25 17-0
  - 2025-08-20 do-pass 15-0
  - 2025-08-21 second-reading
  - 2025-09-04 passed-unamended 78-0
  - 2025-09-08 enrolled 97
  - 2025-09-10 to-governor
  - 2025-10-13 chaptered ch758 96
- bill: AB 1337
  subject: Information Practices Act of 1977.
  authors: [{ first: Christopher, last: Ward, district: 78, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-17 referred CX32
  - 2025-04-07 do-pass CX25 12-0
  - 2025-04-08 amended 98 CX25
  - 2025-04-30 suspense
  - 2025-05-23 do-pass 11-1
  - 2025-05-23 amended 97
  - 2025-06-02 passed 64-0
  - 2025-06-11 referred CS53
- bill: AB 1383
  subject: "Public employees’ retirement benefits: safety members."
  authors: [{ first: Tina, last: McKinnor, district: 61, party: DEM }]
  history:
  - 2025-02-21 introduced
  - 2025-03-10 referred CX17
  - 2025-03-10 amended 98 CX17
  - 2025-04-11 amended 97 CX17
  - 2025-04-23 do-pass CX25 7-0
  - 2025-05-14 suspense
  - 2025-05-23 postponed
  - 2026-01-22 do-pass 12-0
  - 2026-01-22 amended 96
  - 2026-01-26 second-reading
  - 2026-01-29 passed 70-2
- bill: AB 340
  subject: "Employer-employee relations: confidential communications."
  authors: [{ first: Patrick, last: Ahrens, district: 26, party: DEM }]
  history:
  - 2025-01-28 introduced
  - 2025-02-18 referred CX17
  - 2025-03-05 amended 98 CX17
  - 2025-03-19 do-pass CX25 6-0
  - 2025-04-23 suspense
  - 2025-05-23 do-pass 11-0
  - 2025-06-03 passed 65-1
  - 2025-06-18 referred CS56 CS53
  - 2025-06-25 do-pass CS53 4-1
  - 2025-07-16 do-pass CS61 10-2
  - 2025-08-18 suspense
- bill: AB 1109
  subject: "Evidentiary privileges: union agent-represented worker privilege."
  authors: [{ first: Ash, last: Kalra, district: 25, party: DEM }]
  history:
  - 2025-02-20 introduced
  - 2025-03-13 referred CX13
  - 2025-04-08 do-pass 9-0
  - 2025-04-09 second-reading
  - 2025-05-12 passed 59-6
  - 2025-06-11 referred CS53 CS61
  - 2025-07-02 do-pass CS61 10-2
  - 2025-07-14 suspense
- bill: SB 84
  subject: "Disability access: construction-related accessibility claims: notice of violation and opportunity to correct."
  authors:
  - { first: Roger, last: Niello, district: 6, party: REP }
  - { first: Angelique, last: Ashby, district: 8, party: DEM }
  - { first: Anna, last: Caballero, district: 14, party: DEM }
  history:
  - 2025-01-17 introduced
  - 2025-01-29 referred CS53 CS61
  - 2025-04-02 amended 98 CS53
  - 2025-04-23 do-pass CS61 11-0
  - 2025-05-05 suspense
  - 2025-05-23 do-pass 6-0
  - 2025-05-23 amended 97
  - 2025-06-04 passed 34-2
  - 2025-06-16 referred CX13 CX25
  - 2025-06-18 amended 96 CX13
- bill: AB 259
  subject: "Open meetings: local agencies: teleconferences."
  authors: [{ last: Blanca Rubio, district: 48, party: DEM }]
  history:
  - 2025-01-16 introduced
  - 2025-02-10 referred CX15
  - 2025-04-10 do-pass 9-0
  - 2025-04-21 amended 98
  - 2025-04-22 second-reading
  - 2025-05-05 passed 73-0
  - 2025-05-14 referred CS82 CS53
  - 2025-06-27 postponed
- bill: AB 339
  subject: "Local public employee organizations: notice requirements."
  authors: [{ first: Liz, last: Ortega, district: 20, party: DEM }]
  history:
  - 2025-01-28 introduced
  - 2025-02-18 referred CX17
  - 2025-03-19 do-pass CX25 4-0
  - 2025-04-09 suspense
  - 2025-05-23 do-pass 11-2
  - 2025-05-23 amended 98
  - 2025-06-02 passed 51-11
  - 2025-06-11 referred CS56
  - 2025-06-18 amended 97 CS56
  - 2025-07-14 do-pass CS61 4-1
  - 2025-07-15 amended 96 CS61
  - 2025-08-18 suspense
  - 2025-08-29 do-pass 5-2
  - 2025-08-29 amended 95
  - 2025-09-04 passed-amended 28-11
  - 2025-09-08 concurred 52-12
  - 2025-09-10 enrolled 94
  - 2025-09-15 to-governor
  - 2025-10-13 chaptered ch687 93
