# What single people have set up or applied for.
scripts:
- stream: saved-searches/staff
  acts:
  - { at: -104 09:30, by: staff, do: searches.save, with: { text: Airbnb } }

# This member's inbox shows a hearing's result and a letter deadline.
- stream: following/eq-member-09
  acts:
  - { at: -4 17:30, by: eq-member-09, do: following.follow, with: { subject: bill/202520260SB72 } }
  - { by: eq-member-09, do: following.follow, with: { subject: bill/202520260AB306 } }

- stream: bill-list/city-priorities
  acts:
  - { at: -1 17:30, by: eq-chair, do: lists.create, with: { name: City priorities, sharing: { city: eq-chair } } }
  - by: eq-chair
    do: lists.add
    with:
      bills:
      - { bill: SB 346, tags: [revenue] }
      - { bill: AB 306, tags: [housing, building code] }
      - { bill: SB 72, tags: [water] }
      - { bill: AB 2002, tags: [housing, grants] }
      - { bill: SB 239, tags: [open meetings] }
  - by: eq-chair
    do: lists.edit
    with:
      bills: [SB 346]
      note: { text: Ask Finance whether our occupancy tax ordinance needs a change. }
      position: { to: Support }
  - by: eq-chair
    do: lists.edit
    with:
      bills: [AB 2002]
      note: { text: Planning to estimate what we could apply for. }
      position: { to: Watch }
      owner: { member: eq-chair }

- stream: round/coastal-leadership
  acts:
  - at: -8 09:00
    by: staff
    do: applications.open
    with:
      plan: { title: Coastal Leadership Committee, purpose: CoastalLeadership, groups: [coastal-cities-group], firstDay: -8, lastDay: +47 }

# Three applications wait for the league's president.
- stream: round/policy-committees
  acts:
  - at: -8 09:00
    by: staff
    do: applications.open
    with:
      plan:
        title: Policy committee seats
        purpose: PolicyCommittees
        groups: [cs, eq, gtlr, hced, ps, rt, tcpw]
        firstDay: -8
        lastDay: +42
  - at: -7 13:10
    by: cs-member-02
    do: applications.apply
    with:
      city: cs-member-02
      choices: [rt, hced]
      through: [redwood-empire]
      hasServed: true
      brings: I chair our budget committee and can say what a mandate costs a small city.
  - { by: staff, do: applications.pass, with: { member: cs-member-02, by: redwood-empire } }
  - at: -5 08:40
    by: cs-member-05
    do: applications.apply
    with:
      city: cs-member-05
      choices: [ps, tcpw]
      through: [san-diego-county]
      hasServed: true
      brings: I have run our emergency operations center through two fire seasons.
  - { by: staff, do: applications.pass, with: { member: cs-member-05, by: san-diego-county } }
  - at: -2 16:20
    by: cs-member-11
    do: applications.apply
    with:
      city: cs-member-11
      choices: [hced, rt]
      through: [north-bay]
      hasServed: true
      brings: We just finished our housing element. I would bring what we learned.
  - { by: staff, do: applications.pass, with: { member: cs-member-11, by: north-bay } }

# A request waits for the Latino Caucus's president.
- stream: round/join.latino
  acts:
  - { at: -2 16:20, by: cs-member-03, do: applications.ask-to-join, with: { group: latino, city: cs-member-03 } }

- stream: group/latino
  acts:
  - { at: -8 09:00, by: staff, do: groups.name-lobbyist, with: { lobbyist: { member: staff, contact: "staff@example.org, 916-555-0142" } } }

- stream: group/eq
  acts:
  - { at: -8 09:00, by: staff, do: groups.name-lobbyist, with: { lobbyist: { member: staff, contact: "staff@example.org, 916-555-0142" } } }

# The private caucus's chair has agreed to be named. Its other members are hidden.
- stream: group/lgbtq
  acts:
  - { at: -8 09:10, by: gtlr-member-33, do: groups.show-office, with: { isShown: true } }
