# Made up, like everything that an official says here.
scripts:
- stream: election/latino-officers
  acts:
  - at: -3 10:00
    by: staff
    do: elections.plan-election
    with:
      terms:
        group: latino
        title: Election of the caucus’s officers
        offices: [{ title: President, seats: 1, role: Chair }, { title: Secretary, seats: 1, role: Member }]
        method: InstantRunoff
        quorum: 3
  - { by: latino/1, do: elections.nominate, with: { office: 0, member: latino/1 } }
  - { by: latino/1, do: elections.accept, with: { nominee: 1, statement: I would start a mentoring program for new council members. } }
  - { by: latino/2, do: elections.nominate, with: { office: 0, member: latino/2 } }
  - { by: latino/2, do: elections.accept, with: { nominee: 2, statement: Our rural members need meetings that they can reach. } }
  - { by: latino/3, do: elections.nominate, with: { office: 0, member: latino/3 } }
  - { by: latino/3, do: elections.accept, with: { nominee: 3, statement: We should speak up earlier on housing bills. } }
  - { by: latino/4, do: elections.nominate, with: { office: 1, member: latino/4 } }
  - { by: staff, do: elections.open, with: { round: 1 } }
  - { by: latino/1, do: elections.cast, with: { round: 1, marks: [[1, 3], [4]] } }
  - { by: latino/2, do: elections.cast, with: { round: 1, marks: [[2, 1], [4]] } }
  - { by: latino/3, do: elections.cast, with: { round: 1, marks: [[3, 2, 1], [4]] } }
  - { by: latino/4, do: elections.cast, with: { round: 1, marks: [[2, 3], [4]] } }
- stream: election/secret-president
  acts:
  - at: -2 10:00
    by: staff
    do: elections.plan-election
    with:
      terms:
        group: asian-pacific-islander
        title: Election of the caucus’s president, by secret ballot
        offices: [{ title: President, seats: 1, role: Chair }]
        method: Majority
        quorum: 5
        secret: true
        inspectors: [eq-member-32, hced-member-32, rt-member-32]
  - { by: ps-member-32, do: elections.nominate, with: { office: 0, member: ps-member-32 } }
  - { by: ps-member-32, do: elections.accept, with: { nominee: 1, statement: I would bring our meetings to the Central Valley. } }
  - { by: tcpw-member-32, do: elections.nominate, with: { office: 0, member: tcpw-member-32 } }
  - { by: tcpw-member-32, do: elections.accept, with: { nominee: 2, statement: Small cities need help with language access. } }
