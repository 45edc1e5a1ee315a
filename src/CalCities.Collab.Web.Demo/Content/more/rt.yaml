# The Revenue and Taxation Policy Committee. The bills are real; everything said or decided here is made up.
scripts:
- stream: position/202520260AB698
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would require a city to publish an analysis of the effect on housing before it adopts a real estate transfer tax.
  - { by: staff, do: positions.set-tier, with: { tier: Priority } }
  - at: -78 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: Concerns }
      analysis: >-
        A city would have to publish a study of the effect on housing before adopting a transfer tax. The study itself is manageable,
        and the bill doesn't cap the tax. Our concern is the precedent of the state setting conditions on a charter city's taxes.
- stream: position/202520260SB296
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would exempt the homes of totally disabled veterans from property tax, without repaying local governments.
  - at: -53 14:00
    by: staff
    do: positions.recommend
    with:
      words: { position: SupportIfAmended, condition: to reimburse local governments for the lost revenue }
      analysis: >-
        The bill fully exempts the homes of totally disabled veterans and says that the state won't reimburse the loss. The cost would
        fall most heavily on communities near military bases. Staff recommend supporting the benefit and asking the state to pay for it.
- stream: position/202520260SB723
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would let counties exempt property worth up to $20,000 from property tax, twice the current limit.
  - { by: staff, do: positions.set-tier, with: { tier: Watch } }
- stream: position/202520260SB74
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would create state grants for local infrastructure projects that run into unforeseen costs after construction starts.
  - at: -104 14:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: the state should share the cost of local infrastructure"
- stream: position/202520260AB1265
  acts:
  - at: -4 09:30
    by: staff
    do: positions.summarize
    with:
      text: Would continue a state income tax credit for rehabilitating historic buildings.
  - at: -4 14:00
    by: staff
    do: positions.take-under-policy
    with:
      words: { position: Support }
      policy: "Sample policy: encourage investment in downtowns through incentives that leave local revenue intact"
- stream: position/202520260AB330
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Keeps local utility taxes on prepaid wireless service collected at the register until 2031.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: rt, words: { position: Support }, day: 2025-02-06, print: 20250AB33099INT, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-02-21, print: 20250AB33099INT, source: Demonstration }
- stream: position/202520260SB87
  acts:
  - at: -104 09:30
    by: staff
    do: positions.summarize
    with:
      text: Extends the sales tax break for fundraising sales by all-volunteer fire departments.
  - at: -104 14:00
    by: staff
    do: positions.enter-decision
    with: { group: rt, words: { position: Support }, day: 2025-06-25, print: 20250SB8797AMD, source: Demonstration }
  - by: staff
    do: positions.enter-decision
    with: { group: board, words: { position: Support }, day: 2025-07-10, print: 20250SB8797AMD, source: Demonstration }

meetings:
- id: rt-first
  group: rt
  title: Revenue and Taxation Policy Committee meeting
  starts: -70 10:00
  place: { address: "1400 K Street, Sacramento", room: Second floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Sales tax trends and online sales }
  - kind: Action
    title: "AB 698: analysis before a transfer tax"
    bill: AB 698
    recommends: { position: Concerns }
    moved: { position: OpposeUnlessAmended, condition: to let the impartial analysis for the ballot satisfy the requirement }
    no: 6
    abstain: 2
- id: rt-second
  group: rt
  title: Revenue and Taxation Policy Committee meeting
  starts: -45 10:00
  place: { address: "1400 K Street, Sacramento", room: Second floor meeting room }
  items:
  - { kind: Informational, title: Welcome and introductions }
  - { kind: PublicComment, title: Public comment }
  - { kind: Action, title: Approval of the minutes, approves: rt-first }
  - { kind: Informational, title: State mandate reimbursement claims }
  - kind: Action
    title: "SB 296: property tax exemption for disabled veterans"
    bill: SB 296
    recommends: { position: SupportIfAmended, condition: to reimburse local governments for the lost revenue }
    no: 2
    abstain: 3
    rollCall: true

threads:
- id: ab698-transfer-taxes
  group: rt
  title: "AB 698: is a letter of concern enough?"
  bill: AB 698
  readers: GroupOnly
  posts:
  - at: -76 09:30
    by: rt-chair
    text: >-
      AB 698 would require a housing analysis before a city adopts a transfer tax. Staff recommend Concerns. A few of you have told me
      that's too mild, so let's hear it.
  - by: rt-member-27
    stance: Against
    agree: [rt-member-17, rt-member-21, rt-member-12]
    text: >-
      It's too mild. Any finance director would study the effect on housing anyway. But once the study is a legal requirement, whoever
      loses the election can sue over whether it was good enough.
  - by: rt-member-05
    text: I read it as a disclosure bill. It doesn't cap anything, and I'd rather save our opposition for a bill that does.
  - by: rt-member-11
    stance: Question
    text: Does this even reach general law cities?
  - by: staff
    reply: 4
    text: >-
      In practice it affects charter cities, since they are the ones that can set their own transfer tax rates. The bill says expressly
      that it applies to them.
  - by: rt-member-17
    stance: IfAmended
    agree: [rt-member-27, rt-member-22, rt-vice-chair, rt-member-07]
    text: >-
      There's a middle option. Tax measures already get an impartial analysis for the ballot. Let that satisfy the bill, and oppose
      unless the author agrees.
  - by: rt-member-05
    reply: 6
    stance: IfAmended
    text: I could vote for that.
  acts:
  - at: -69 09:15
    by: rt-chair
    do: threads.close
    with:
      outcome: >-
        The committee went further than staff advised. It recommends Oppose unless amended, to let the impartial analysis for the ballot
        satisfy the requirement. The recommendation goes to the Board.
- id: sb723-low-value-property
  group: rt
  title: "SB 723: should this go on our next agenda?"
  bill: SB 723
  readers: AllMembers
  posts:
  - at: -6 11:15
    by: rt-vice-chair
    stance: Question
    text: >-
      SB 723 lets counties exempt property worth up to $20,000, double the current limit. The league has no position, and there's room
      on our next agenda. Is it worth the committee's time?
  - by: rt-member-07
    stance: For
    agree: [rt-member-17, rt-member-15]
    text: >-
      It's small. This is mostly business equipment and boats, where sending the bill can cost the county about as much as it collects.
      I'd support it and move on.
  - by: rt-member-27
    stance: IfAmended
    agree: [rt-member-13, rt-member-14]
    text: >-
      The amount doesn't bother me, but the process does. The supervisors make the decision, cities lose their share, and the state
      doesn't reimburse anyone. At a minimum the county should have to tell us first.
  - by: rt-member-20
    stance: Question
    text: Would this cover possessory interests, like slips and small leases on public property? That could matter more in a harbor town.
  - by: staff
    reply: 4
    text: >-
      We'll confirm that with the author's office. We can also ask a few county auditors for estimates, so the committee has something
      concrete to look at.
  - by: rt-member-18
    text: Small shop owners would be glad to have one less bill. I'd put it on the agenda, but keep it short.
  later:
  - by: rt-member-25
    reply: 3
    stance: IfAmended
    text: Notice plus an estimate of each city's loss would be enough for me.
  - by: rt-member-39
    text: Let's take it up. One small exemption is no problem, but I'd like us to keep a running total of them.
  - by: rt-vice-chair
    text: All right, I'll ask the chair for ten minutes on it.
- id: reserve-policies
  group: rt
  title: How did you settle on your reserve target?
  readers: AllMembers
  posts:
  - at: -38 09:45
    by: rt-member-19
    stance: Question
    text: >-
      We're updating our reserve policy, and every council member has a different percentage in mind. How did you pick yours, and how do
      you explain it to residents who'd rather see the money spent?
  - by: rt-member-17
    agree: [rt-member-07, rt-member-27, rt-member-05, rt-member-15]
    text: >-
      Start with your risks instead of a percentage. Model a recession and the disaster you're most likely to have, and see what it
      takes to get through both. A city that lives on hotel tax needs more than one that lives on property tax.
  - by: rt-member-02
    text: >-
      Add in the wait for disaster reimbursement. A small city has to pay the contractor long before any state or federal money shows
      up.
  - by: rt-member-35
    agree: [rt-member-19, rt-member-01]
    text: >-
      Write down how you'll refill it, too. It's much easier for a council to agree on a repayment schedule before anyone wants to use
      the money.
  - by: rt-member-33
    reply: 2
    stance: Question
    text: Do you count a pension trust as part of the reserve?
  - by: rt-member-17
    reply: 2
    text: No, I'd show it separately. It can only be used for pensions, so counting it makes you look more flexible than you are.
  later:
  - by: rt-member-15
    text: With residents, I talk in months of operations. People understand that right away, and percentages lose them.
  - by: rt-member-10
    text: For very small cities I'd add a dollar minimum. A percentage of a small budget may not cover one well failure.
  - by: rt-member-19
    text: Very helpful. I'll ask our finance staff to bring back two scenarios before we argue about the number again.
