# Stand-ins for the league's documents.
scripts:
- stream: document/bylaws
  acts:
  - at: -108 10:00
    by: staff
    do: library.add-edition
    with:
      head: { number: 1, shelf: Bylaws, title: Bylaws, adopted: 2022-09-09 }
      text: |
        # Membership
        Any California city may join by paying its dues. Its officials are then members.
        # General Assembly
        Each member city has one vote, cast by a delegate whom its council names.
        # Board of Directors
        The Board decides the league’s positions between meetings of the General Assembly.
        A position on a statewide ballot measure needs two thirds of the directors present.
        # Policy committees
        Each division appoints two members to each committee, each department and caucus one, and the president up to sixteen.
        Elected officials must be the majority of each committee.
- stream: document/events
  acts:
  - at: -108 10:00
    by: staff
    do: library.add-edition
    with:
      head: { number: 1, shelf: EventPolicies, title: Event and Meeting Policies, adopted: 2024-02-23 }
      text: |
        # Conduct
        Argue with ideas, not with people. Whoever presides may ask anyone who harasses others to leave.
        # Access
        Tell the clerk early if you need captions, an interpreter or another accommodation.
        # Open meetings
        Agendas are posted 72 hours ahead. Don’t discuss your own city’s business here with a majority of your council.
- stream: document/policy
  acts:
  - at: -108 10:00
    by: staff
    do: library.add-edition
    with:
      head: { number: 1, shelf: StandingPolicies, title: Summary of Existing Policy and Guiding Principles, adopted: 2022-05-13 }
      text: |
        # Community Services
        Funding for shelter and services should be ongoing, and reach cities of every size.
        State agencies should work with cities to resolve encampments on state land.
        # Environmental Quality
        Neighbors should be notified before a landfill is permitted.
        State targets for water supply should allow for differences between regions.
        # Governance, Transparency, and Labor Relations
        Advisory bodies should be free to meet remotely as long as the public can take part.
        # Housing, Community, and Economic Development
        Cities should set the building standards that local climate and geology require.
        # Public Safety
        Cities should decide how their emergency services are organized.
        # Revenue and Taxation
        Cities should get the information they need to collect local taxes.
        # Transportation, Communications, and Public Works
        Local streets need funding that keeps pace with their cost.
  - at: -108 10:00
    by: staff
    do: library.add-edition
    with:
      head: { number: 2, shelf: StandingPolicies, title: Summary of Existing Policy and Guiding Principles, adopted: 2024-05-10 }
      text: |
        # Community Services
        Funding for shelter and services should be ongoing, and reach cities of every size.
        State agencies should work with cities to resolve encampments on state land.
        # Environmental Quality
        Neighbors should be heard in public before a landfill is permitted.
        State targets for water supply should allow for differences between regions.
        # Governance, Transparency, and Labor Relations
        Advisory bodies should be free to meet remotely as long as the public can take part.
        # Housing, Community, and Economic Development
        Cities should set the building standards that local climate and geology require.
        # Public Safety
        Cities should decide how their emergency services are organized.
        # Revenue and Taxation
        Cities should get the information they need to collect local taxes.
        # Transportation, Communications, and Public Works
        Local streets need funding that keeps pace with their cost.
