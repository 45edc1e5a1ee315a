# A conversation and the next meeting of each regional division. All of it is made up.
threads:
- id: central-valley-truck-routes
  group: central-valley
  title: Keeping warehouse trucks off neighborhood streets
  readers: AllMembers
  posts:
  - at: -38 09:30
    by: rt-member-29
    stance: Question
    text: >-
      Trucks on residential streets are the complaint I hear most, ahead of potholes. When the freeway backs up, drivers go wherever the
      phone sends them, and that can be right past a school. Has anybody found something that works better than more signs?
  - by: tcpw-member-27
    agree: [ps-member-13, eq-member-29]
    text: >-
      Check whether your truck route connects to anything. It's common for one city's route to end at a county road with a weight limit,
      and then the driver has no legal way through. I'd like to see all of our routes on one map before anyone buys a sign.
  - by: ps-member-13
    reply: 2
    quote: all of our routes on one map
    text: I'd support that. We'll need the counties at the table, since the gaps are mostly on their roads.
  - by: eq-member-29
    agree: [rt-member-29]
    text: >-
      Parking is half of this. A driver who's out of hours has to stop somewhere. If we approve a warehouse with no place to wait and no
      restroom, we shouldn't be surprised to find the rigs on the next street over.
  - by: board-member-11
    stance: Question
    reply: 4
    text: >-
      Would you require that on site, or let several developers pay into one shared lot? Smaller projects will tell us they don't have the
      room.
  - by: board-member-23
    agree: [tcpw-member-27]
    text: >-
      Good discussion. Please ask your engineers for your current route map, in whatever shape it's in. I'll invite the councils of
      governments to help us put them together.
  later:
  - by: eq-member-29
    text: >-
      On the shared lot, I'm fine with it as long as it opens before the warehouse does. I don't want to collect fees for ten years toward
      a lot that never gets built.
  - by: hced-member-29
    text: >-
      Please keep farm haulers in mind. They use different roads than the distribution centers, and they can't wait when a crop is coming
      in.

- id: channel-counties-highway-closures
  group: channel-counties
  title: Staffing city hall when the 101 is closed
  readers: AllMembers
  posts:
  - at: -7 10:00
    by: tcpw-member-19
    stance: Question
    text: >-
      A lot of the people who keep our coastal cities running can't afford to live in them. If a slide closes the 101, the plant operators
      and dispatchers may all be on the wrong side of it. Could we agree ahead of time that stranded employees report to the city where
      they live?
  - by: eq-member-20
    agree: [tcpw-member-19, eq-member-04]
    text: >-
      I like this. We'd probably have some of your people, and you might have a few of ours. It beats having a certified operator sit at
      home for a week.
  - by: board-member-17
    agree: [ps-member-04]
    text: >-
      It's doable, but I'd want three things in writing first: who supervises, whose workers' comp applies, and who pays the overtime.
      Existing mutual aid agreements may cover some of that. They generally assume an employee was sent, though, and here nobody sent
      them.
  - by: eq-member-04
    reply: 3
    quote: who pays the overtime
    text: >-
      My preference is that the home employer keeps paying and we settle up afterward. Nobody should miss a paycheck while we work it out.
  - by: rt-member-20
    text: Please include those of us on Highway 1. With a small crew, it only takes two people stuck out of town to put a city in trouble.
  later:
  - by: hced-member-20
    text: >-
      Talk to the bargaining units early. I think most employees would be glad to help, but they shouldn't first hear about it during a
      storm.
  - by: ps-member-04
    text: >-
      Could each city start with a count of essential staff by home ZIP code? No names. That would tell us whether the numbers even line
      up.
  - by: board-member-17
    text: I can have a two-page outline ready for our lunch meeting. Send me anything your risk manager wants covered.

- id: desert-mountain-ambulance-transfers
  group: desert-mountain
  title: Long hospital transfers leave us without an ambulance
  readers: AllMembers
  posts:
  - at: -52 13:30
    by: gtlr-member-24
    stance: Question
    text: >-
      When a patient has to go to a hospital three hours away, that ambulance is gone for most of a shift. I worry about the next 911
      call. How are the rest of you covering the gap, and who's paying for it?
  - by: hced-member-25
    agree: [eq-member-09, gtlr-member-24]
    text: >-
      Before talking money, ask the county EMS agency for the hours when no unit was available in your area. The usual report shows
      average response time, which can look fine even when a town was uncovered all night.
  - by: rt-member-09
    text: >-
      Add the interstate to that. One bad crash on a holiday weekend can tie up everything nearby, and most of those patients are just
      passing through. Local taxpayers are carrying a statewide load.
  - by: ps-member-09
    reply: 3
    quote: a statewide load
    agree: [eq-member-25]
    text: Same in the mountains. The funding follows how many people live here, and the calls follow how many came up for the weekend.
  - by: eq-member-25
    agree: [ps-member-09]
    text: >-
      I'd ask for a separate transfer unit in the next county contract, even if several towns have to share it. Flying patients out helps
      until the weather turns, so I wouldn't build the plan around that.
  later:
  - by: tcpw-member-24
    text: >-
      Let's count the time crews spend waiting outside the emergency room, too. That can add an hour or two before they even start home.
  - by: eq-member-09
    text: I'd be glad to help write the data request. If we all ask for the same thing, we can compare answers across county lines.

- id: east-bay-illegal-dumping
  group: east-bay
  title: Illegal dumping that moves from one city to the next
  readers: AllMembers
  posts:
  - at: -5 09:00
    by: eq-member-27
    stance: Question
    text: >-
      My sense is that when one city cracks down on a dumping spot, the same trucks just go a few exits down the freeway. I doubt this is
      mostly residents with an old couch. It looks like paid haulers who pocket the dump fee. Is there any interest in going after them
      together?
  - by: tcpw-member-25
    agree: [eq-member-27, ps-member-11]
    text: >-
      Yes. Each of us may have one citation against the same hauler, and nobody sees the pattern. I think a district attorney would take
      six cases in one file a lot more seriously.
  - by: hced-member-27
    reply: 2
    quote: six cases in one file
    text: >-
      We'd need to agree on what goes in that file. Photos, a plate, and anything in the pile with an address on it. Crews tend to clear
      the evidence before code enforcement gets there, because we've told them to be fast.
  - by: eq-member-11
    agree: [board-member-21]
    text: >-
      I'm in, as long as we also make the legal way easier. In a lot of apartment buildings only the owner can schedule a bulky pickup. A
      tenant who's moving out on Saturday is going to pay whoever has a truck.
  - by: tcpw-member-10
    reply: 4
    text: I hadn't thought to check that. I'll ask what our franchise agreement says.
  - by: board-member-40
    stance: Question
    agree: [eq-member-27]
    text: Has anyone had luck getting the railroads to clean up their right of way? Residents don't care who owns it. They call us.
  later:
  - by: board-member-35
    text: >-
      On the railroads, I'd ask for one contact for the whole corridor and a standing right of entry. Getting permission one pile at a
      time takes longer than the cleanup.
  - by: ps-member-26
    text: >-
      If plate readers are part of this, please bring the privacy rules at the same time. That will be the first question at any council
      meeting.
  - by: board-member-53
    text: This is on the agenda for our dinner meeting. Bring your code enforcement lead if you can.

- id: imperial-county-salton-sea-dust
  group: imperial-county
  title: "Salton Sea dust: what should we ask the state for?"
  readers: AllMembers
  posts:
  - at: -19 10:30
    by: ps-member-10
    stance: Question
    text: >-
      I'd like us to go to Sacramento with one short list on the Salton Sea. The updates we get are about acres of habitat and dust
      control. Parents ask me whether it's safe to send their kids out to recess, and I don't have a good answer. What goes on the list?
  - by: rt-member-26
    agree: [ps-member-10, eq-member-26]
    text: >-
      Air monitors in town, where people live, and a text alert in Spanish and English. A map on an agency website doesn't reach someone
      who's been in the field since five.
  - by: eq-member-26
    agree: [eq-member-10, rt-member-26]
    text: >-
      Filters for classrooms and senior centers, with money for replacements. It's much easier to find a grant for the unit than for the
      filters it needs every few months.
  - by: hced-member-10
    reply: 1
    quote: one short list
    text: >-
      I'll support it, but at the south end we're also breathing the border traffic and whatever blows off unpaved roads. Can we word it
      so the whole valley qualifies?
  - by: rt-member-10
    agree: [hced-member-10]
    text: >-
      Agreed on the whole valley. And let's invite them down here instead of flying up. I'd rather make our case on the shoreline on a
      windy afternoon.
  later:
  - by: eq-member-10
    text: I'd ask for a waiver of the local match, too. Otherwise the smallest cities won't even apply.
  - by: hced-member-26
    text: We should bring the school districts along. Their nurses can describe this better than any of us.

- id: inland-empire-blocked-crossings
  group: inland-empire
  title: Freight trains blocking crossings
  readers: GroupOnly
  posts:
  - at: -64 14:00
    by: tcpw-member-23
    stance: Question
    text: >-
      A stopped freight train can cut a neighborhood off from its fire station, and I've heard from parents who are afraid kids will climb
      between the cars. I understand we can't fine the railroad. So what can we do?
  - by: eq-member-24
    agree: [tcpw-member-23]
    text: >-
      Grade separations are the real fix, but they take many years and we all compete for the same money. I'd rather we agree on the five
      worst crossings in the region and back each other's applications.
  - by: rt-member-08
    stance: Question
    reply: 2
    quote: the five worst crossings
    text: >-
      Worst by what measure? If it's traffic counts, the big arterials win every time, and the neighborhood with one way out never makes
      the list.
  - by: ps-member-24
    agree: [rt-member-08, gtlr-member-08]
    text: >-
      I'd weight emergency response heavily. In the meantime, a sensor or camera that tells dispatch a crossing is blocked would let them
      send the engine another way. That's something a city could afford now.
  - by: board-member-08
    agree: [eq-member-24]
    text: >-
      Please have your staff report every blockage on the Federal Railroad Administration's site and keep a copy. We'll need more than
      stories when we sit down with the railroads.
  later:
  - by: gtlr-member-08
    text: I'd add school walking routes to the scoring. In some places a pedestrian bridge might solve the scariest part for much less.
  - by: hced-member-24
    text: Let's bring our congressional offices in before the list is final. Most of the authority here is federal.

- id: los-angeles-county-debris-plans
  group: los-angeles-county
  title: What to have ready before you need to rebuild
  readers: AllMembers
  posts:
  - at: -9 11:00
    by: cs-member-15
    stance: Question
    text: >-
      I'm working on a checklist for the first month after a major fire or earthquake, written for a city with a very small building
      department. Our plans are pretty good on the first three days and thin after that. What would you want signed and on the shelf?
  - by: eq-member-31
    agree: [cs-member-15, eq-member-36]
    text: >-
      On-call contracts for plan check and inspection, competitively bid with the federal clauses already in them. You don't want to find
      out a year later that the way you hired someone makes the work ineligible for reimbursement.
  - by: eq-member-36
    agree: [board-member-25]
    text: >-
      Decide what "rebuild what you had" means. Same footprint? A little bigger? What if it was nonconforming? Families need that answer
      to deal with their insurance, and it's a miserable thing to debate in front of people who just lost their homes.
  - by: board-member-25
    reply: 3
    quote: "Same footprint?"
    text: And scan your old building plans. The owner's copy was in the house, so yours may be the only proof of what was there.
  - by: gtlr-member-35
    stance: Question
    agree: [board-member-38]
    text: >-
      Can we include renters? In the southeast cities I worry more about an earthquake and older apartments. A permit center doesn't do
      much for a family that needs somewhere to sleep near their school.
  - by: cs-member-15
    reply: 5
    text: Yes, that's a hole in my draft. I'll add a section and send it to you first.
  later:
  - by: hced-member-35
    text: >-
      Contract cities should ask the county how many inspectors they'd really get. I suspect a lot of us are counting on the same people.
  - by: tcpw-member-29
    text: Please make it work for landslides too. They move slowly, and aid programs don't always treat them as a disaster.
  - by: board-member-50
    text: We'll give this the main slot at the general membership meeting. I'd like every city to go home with the checklist.

- id: monterey-bay-farmworker-housing
  group: monterey-bay
  title: Farmworker housing and who builds it
  readers: AllMembers
  posts:
  - at: -45 09:00
    by: gtlr-member-03
    stance: Question
    text: >-
      When an employer buys houses or a motel for guest workers, I understand why. They have to provide beds. But the families who were
      renting there often work in the same fields. How do we get more of that housing built new?
  - by: hced-member-03
    agree: [gtlr-member-03, cs-member-18]
    text: >-
      Make new construction the faster option. If buying a motel takes two months and building takes three years, I know which one I'd
      pick. I'd like to see a set of plans that any of our cities would accept.
  - by: cs-member-03
    reply: 2
    quote: any of our cities would accept
    text: I'm for it, but sewer capacity will stop a project in a small city long before design review does. We need help with that piece.
  - by: hced-member-19
    agree: [cs-member-03, gtlr-member-18]
    text: >-
      Please don't lose sight of year-round families. Dormitories won't help two households sharing one apartment. I'd want buildings that
      can convert to family units later.
  - by: eq-member-03
    text: >-
      Hotel and restaurant workers on the Peninsula are competing for those same apartments and then driving an hour. The coastal cities
      have a stake in this, and I'd like us included.
  later:
  - by: gtlr-member-18
    text: >-
      Let's invite a couple of growers and a nonprofit builder to the same meeting. I'd like to hear each of them react to the other's
      numbers.
  - by: board-member-16
    text: I'll make those calls. If you know of a site that already has water and sewer, tell me before we meet.

- id: north-bay-evacuation-routes
  group: north-bay
  title: Our evacuation plans all use the same roads
  readers: AllMembers
  posts:
  - at: -4 08:30
    by: tcpw-member-26
    stance: Question
    text: >-
      I've been reading our neighbors' evacuation plans. Each makes sense by itself, but they all seem to assume the freeway will be clear
      when we get to it. Has anyone modeled several cities leaving at once?
  - by: ps-member-27
    agree: [tcpw-member-26, rt-member-12]
    text: >-
      Some studies do, but ask what they assumed about cars per household. People take every vehicle they own. In my experience the backup
      starts at a handful of intersections, and it's often a signal in the next jurisdiction with nobody assigned to it.
  - by: rt-member-12
    reply: 2
    quote: a signal in the next jurisdiction
    agree: [eq-member-28]
    text: And that signal may be dark if the power's been shut off. Battery backup along the main routes would be first on my list.
  - by: cs-member-26
    agree: [cs-member-11]
    text: >-
      Visitors worry me. They don't know their zone, they haven't signed up for alerts, and they may have come in a hired van. I'd like a
      zone map on the door of every hotel room and vacation rental.
  - by: ps-member-12
    text: >-
      Please include the cities on the receiving end. If people are heading east toward Solano, an early call lets us open parking and
      shelters before they arrive.
  later:
  - by: eq-member-28
    text: Who's picking up people who don't drive? I'd like to know whether the care homes are all relying on the same bus company.
  - by: hced-member-28
    text: A tabletop exercise would bring that out quickly. Let's do one across county lines, with CHP and Caltrans in the room.
  - by: ps-member-27
    text: Happy to help write the scenario. I'd set it at two in the morning with cell service down.

- id: orange-county-e-bikes
  group: orange-county
  title: One set of e-bike rules for kids who ride through three cities
  readers: AllMembers
  posts:
  - at: -8 13:00
    by: cs-member-21
    stance: Question
    text: >-
      I can't get through the grocery store without hearing about e-bikes. A student can cross two city lines on the way to school and be
      under different sidewalk rules in each. Could we at least agree on the basics?
  - by: gtlr-member-21
    agree: [cs-member-21, ps-member-06]
    text: >-
      I'd start by separating e-bikes from the ones that are really electric motorcycles. Those cause most of the complaints I get, and
      many parents honestly don't know what they bought.
  - by: eq-member-22
    agree: [gtlr-member-06]
    text: >-
      The schools have more pull than we do. If you need a safety class and a sticker to park on campus, kids will take the class. It also
      gives someone a chance to look at the bike.
  - by: rt-member-22
    agree: [ps-member-22]
    text: >-
      Be careful with sidewalk bans. Plenty of adults ride to work because it's what they can afford, and I won't tell them to get into 45
      mph traffic where there's no bike lane.
  - by: cs-member-21
    reply: 4
    quote: Be careful with sidewalk bans.
    text: That's fair. I could live with a sidewalk speed limit and a duty to yield. It's the speed that scares people.
  later:
  - by: ps-member-06
    text: >-
      For a first offense I'd offer a Saturday class that a parent has to attend. I think that gets a family's attention faster than a
      fine.
  - by: tcpw-member-06
    text: Before we draft anything, can one of our city attorneys tell us how much room the Vehicle Code leaves us?
  - by: board-member-52
    text: Yes, I'll line that up for our breakfast meeting, and I'll invite the county education office too.

- id: peninsula-grid-connections
  group: peninsula
  title: Finished buildings waiting for power
  readers: GroupOnly
  posts:
  - at: -27 15:00
    by: hced-member-17
    stance: Question
    text: >-
      The question I dread from builders is when they'll get power, because I have no idea. An affordable project can be finished and
      paying interest while it waits on a transformer. Is anyone getting reliable dates from the utility?
  - by: hced-member-01
    agree: [board-member-39]
    text: >-
      Not that I'd repeat in public. It's awkward to encourage people to go all-electric and then tell them the panel upgrade could take
      months.
  - by: board-member-15
    agree: [hced-member-17, rt-member-17]
    text: >-
      A standing monthly call with one list of projects is worth trying. In fairness, be ready to hear that some of the delay is ours.
      Encroachment permits and limits on night work come up a lot.
  - by: eq-member-17
    reply: 3
    quote: some of the delay is ours
    agree: [board-member-15]
    text: >-
      From the utility side of the counter, it also helps to hear about a project at entitlement. Large equipment has long lead times, and
      nobody can order for a load they don't know is coming.
  - by: board-member-30
    stance: Question
    text: Do we know how housing gets ranked against a data center on the same substation? I'd like that explained.
  later:
  - by: board-member-26
    text: I'd ask that too. And if we bring them one list for both counties, we may get someone who can make a commitment.
  - by: board-member-51
    text: Send me your delayed projects with the date each one applied for service. I'll ask for a meeting once I have them.

- id: redwood-empire-legislative-visit
  group: redwood-empire
  title: Planning a legislative staff tour of the North Coast
  readers: GroupOnly
  posts:
  - at: -14 09:30
    by: gtlr-member-17
    stance: Question
    text: >-
      I'd like to invite legislative and budget staff up for two days. With the driving, that's about four stops. What do they most need
      to see?
  - by: gtlr-member-02
    agree: [tcpw-member-17, cs-member-02]
    text: >-
      A small wastewater plant, with the operator giving the tour. Then hand them a sewer bill and show them how few households are paying
      for the next upgrade.
  - by: hced-member-18
    text: >-
      The harbor. There's a lot of talk in Sacramento about what could happen on Humboldt Bay, and I want them thinking about where the
      workers would live and see a doctor.
  - by: rt-member-02
    reply: 1
    quote: With the driving
    agree: [hced-member-02]
    text: >-
      Don't apologize for the driving. Put them in a van on 101 south of Crescent City and let them sit at the one-way traffic control
      like the rest of us.
  - by: ps-member-18
    agree: [tcpw-member-02]
    text: >-
      Lake County tends to get dropped from these because we're off the highway. Could they come in on 20 and have lunch with us? I'd like
      to talk about what insurance costs are doing to home sales.
  - by: staff
    text: >-
      We can help with invitations. Please check with us before anyone offers to cover meals or lodging, because gift rules apply. One
      page per stop, with one specific request, is plenty.
  later:
  - by: tcpw-member-17
    text: I can write the wastewater page. I'll keep it to what an upgrade costs per household, in a small system and a large one.
  - by: eq-member-18
    text: Leave an hour with nothing scheduled. I've had my best conversations with staffers over coffee after the presentation was over.

- id: riverside-county-cooling-centers
  group: riverside-county
  title: Cooling centers close before it cools off
  readers: AllMembers
  posts:
  - at: -73 10:00
    by: cs-member-07
    stance: Question
    text: >-
      Most cooling centers keep office hours, and in the desert it can still be over 100 well after dinner. The people who need them most
      are at work until then anyway. Has anyone figured out how to staff evenings?
  - by: ps-member-07
    agree: [cs-member-07, eq-member-23]
    text: >-
      The heat calls that stay with me are older people alone at home, with an air conditioner they were afraid to run. They aren't going
      to drive to a center. A phone check and a ride would reach more of them.
  - by: eq-member-23
    reply: 2
    quote: A phone check and a ride
    text: The meal delivery programs already know who those people are. I'd start there before building a new list.
  - by: rt-member-23
    agree: [tcpw-member-22]
    text: Try calling it something else. Families who'd never go to a cooling center will come to open gym or a movie at the library.
  - by: rt-member-07
    agree: [board-member-20]
    text: >-
      From the budget side, evenings get much easier if neighboring cities take turns. Agree on one temperature trigger and split the
      nights, so it's planned staffing and not last-minute overtime.
  later:
  - by: gtlr-member-22
    text: Taking turns only works if the bus runs late enough to get people home. Let's ask the transit agencies before we set hours.
  - by: cs-member-22
    text: And please allow pets. I know people who won't leave the dog in a hot house, so they both stay.

- id: sacramento-valley-home-insurance
  group: sacramento-valley
  title: Residents did the fire work and still lost their insurance
  readers: AllMembers
  posts:
  - at: -31 11:30
    by: tcpw-member-14
    stance: Question
    text: >-
      I keep hearing from people who cleared the brush, replaced the vents and got a nonrenewal anyway. It makes it hard to ask their
      neighbors to spend the money. What are you telling them?
  - by: tcpw-member-40
    agree: [tcpw-member-14, ps-member-38]
    text: >-
      I tell them the work is worth doing because it may save the house, and I don't promise anything about the premium. One hardened home
      on a street of wood fences doesn't change the risk much. Whole blocks have to do it.
  - by: tcpw-chair
    agree: [ps-member-36, board-member-28]
    text: >-
      What bothers me is that a town can put real money into fuel breaks and have no idea whether the insurers' models know they exist.
      I'd like one place to report that work, and some assurance that it gets used.
  - by: ps-member-36
    reply: 3
    quote: one place to report that work
    text: Yes, and keep it simple. Some of our cities don't have anyone who does mapping.
  - by: rt-member-39
    agree: [cs-member-36]
    text: >-
      Down on the valley floor we have the same conversation about levees and flood insurance. I'm glad to back the foothill cities on
      this, and I may ask for the favor back.
  - by: board-member-56
    text: I'll ask the Department of Insurance to send someone to our next meeting. Bring examples, with the names removed.
  later:
  - by: ps-member-38
    text: >-
      Please include downtown businesses. An old building on Main Street is hard to insure, and without coverage the owner can't get a
      loan to fix it.
  - by: board-member-49
    text: I'd also like to hear what help there is for retirees. Many of them know exactly what needs doing and can't pay for it.

- id: san-diego-county-storm-channels
  group: san-diego-county
  title: Permits to clear storm channels take too long
  readers: GroupOnly
  posts:
  - at: -22 14:30
    by: tcpw-member-05
    stance: Question
    text: >-
      Here's the cycle as I see it. A channel fills with brush while you wait for permits, the brush becomes habitat, and now you need
      mitigation too. Meanwhile the people next to it watch every forecast. Would a joint permit for routine maintenance be realistic?
  - by: hced-member-05
    agree: [tcpw-member-05, ps-member-05]
    text: >-
      I think so, but expect a few years of work up front. The agencies will want every site mapped, with the method and a yearly limit.
      Finding mitigation land is the hard part, and that's where going in together would help most.
  - by: board-member-18
    stance: Question
    reply: 2
    quote: Finding mitigation land
    text: Could a small city buy into that later? Some of us couldn't front the cost of a study.
  - by: ps-member-21
    agree: [eq-member-21]
    text: >-
      Speaking from the bottom of a watershed, please plan this by creek. If upstream clears its channel and downstream hasn't, the water
      just reaches the bottleneck sooner, along with the trash.
  - by: eq-member-05
    agree: [tcpw-member-20]
    text: >-
      I'd bring the lagoon and river groups in at the start. They want the invasive plants out too, and it'll go better if they helped
      pick the sites.
  later:
  - by: hced-member-05
    text: >-
      On buying in later, I'd set shares by miles of channel and leave the door open. Every site has to be in the environmental document,
      though, so list yours now.
  - by: gtlr-member-20
    text: >-
      Count me as interested. I'd also like to know what to do about privately owned stretches, where the owner may not even realize it's
      theirs.

- id: south-san-joaquin-valley-groundwater
  group: south-san-joaquin-valley
  title: Getting cities heard on groundwater boards
  readers: GroupOnly
  posts:
  - at: -83 09:00
    by: ps-member-29
    stance: Question
    text: >-
      On a lot of groundwater agency boards, the cities have one seat and irrigation districts have the rest. I get along with them fine,
      but when allocations come up I feel outgunned on the technical side. How are you preparing?
  - by: board-member-55
    agree: [board-member-24, gtlr-member-28]
    text: >-
      Make sure you're getting credit for what you put back. Treated wastewater and storm basins both recharge the aquifer. If the
      accounting only shows pumping, a city looks much worse than it is.
  - by: board-member-36
    agree: [rt-member-14]
    text: >-
      Keep subsidence on the table. When the ground sinks it damages wells, sewers and levees, and the bill goes to ratepayers who had
      little to do with the pumping.
  - by: cs-member-13
    text: >-
      I'd be careful about making this cities against growers. If land goes out of production, those are our residents' jobs. I want a
      plan for that as much as I want a fair allocation.
  - by: board-member-27
    reply: 2
    quote: getting credit for what you put back
    agree: [ps-member-29]
    text: >-
      Get that credit into the agency's adopted rules. An understanding with the current general manager won't be much help when there's a
      new one.
  later:
  - by: gtlr-member-39
    text: Could a few of us split the cost of a hydrogeologist? I just need someone to read the packet and tell me which questions to ask.
  - by: tcpw-member-13
    text: >-
      I'd chip in for that. We should also talk about the homes outside city limits whose wells go dry, because they'll be asking to
      connect to us.

meetings:
- id: central-valley-next
  group: central-valley
  title: Central Valley Division dinner meeting
  every: 60
  starts: +11 18:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Community Center, Manteca", room: Banquet room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Truck routes: where city and county maps don't connect" }
  - kind: Action
    title: A regional truck route map
    recommends:
      text: Ask the region's councils of governments to publish one truck route map, including places where drivers can legally park.
  - { kind: Informational, title: Legislative update from league staff }

- id: channel-counties-next
  group: channel-counties
  title: Channel Counties Division luncheon
  every: 60
  starts: +14 12:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Public Library, Carpinteria", room: Community room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: How Caltrans decides to close and reopen a highway }
  - kind: Action
    title: Sharing stranded employees
    recommends:
      text: >-
        Form a working group to draft an agreement that lets essential employees report to a neighboring city during a highway closure.
  - { kind: Informational, title: "Roundtable: housing for city employees" }

- id: desert-mountain-next
  group: desert-mountain
  title: Desert-Mountain Division quarterly meeting
  every: 60
  starts: +22 11:30
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "City Hall, Barstow", room: Council chambers, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Ambulance coverage during long transfers }
  - kind: Action
    title: A joint request for ambulance data
    recommends:
      text: Ask each county EMS agency in the division to report the hours when a community had no ambulance available.
  - { kind: Informational, title: Reports from our policy committee members }

- id: east-bay-next
  group: east-bay
  title: East Bay Division dinner meeting
  every: 60
  starts: +9 18:30
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Senior Center, San Leandro", room: Main hall, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Panel: building a case against repeat illegal dumpers" }
  - { kind: Informational, title: "Bulky pickup for renters: comparing franchise agreements" }
  - kind: Action
    title: Illegal dumping working group
    recommends:
      text: Create a working group of Alameda and Contra Costa County cities to share evidence on haulers who dump in more than one city.

- id: imperial-county-next
  group: imperial-county
  title: Imperial County Division dinner meeting
  every: 60
  starts: +7 18:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Community Center, Brawley", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Update on dust control at the Salton Sea }
  - kind: Action
    title: Our air quality requests to the state
    recommends:
      text: >-
        Ask the state for air monitors in every valley city, bilingual alerts, and filters for schools and senior centers, with no local
        match.
  - { kind: Informational, title: Planning a shoreline tour for legislators }

- id: inland-empire-next
  group: inland-empire
  title: Inland Empire Division breakfast
  every: 60
  starts: +17 08:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "City Hall, Ontario", room: Community room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Blocked rail crossings and emergency response }
  - kind: Action
    title: Ranking grade separation projects
    recommends:
      text: Ask the county transportation authority to rank crossings by emergency access and school walking routes as well as by traffic.
  - { kind: Informational, title: Legislative update from league staff }

- id: los-angeles-county-next
  group: los-angeles-county
  title: Los Angeles County Division general membership meeting
  every: 60
  starts: +19 18:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "Civic Center, Cerritos", room: Community room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Panel: the first month of disaster recovery" }
  - { kind: Informational, title: Helping displaced renters stay close to home }
  - kind: Action
    title: A recovery checklist for small cities
    recommends:
      text: Share the draft recovery checklist with every city in the division and ask for comments within 60 days.

- id: monterey-bay-next
  group: monterey-bay
  title: Monterey Bay Division lunch meeting
  every: 60
  starts: +13 12:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Community Center, Soledad", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Panel: growers and nonprofit builders on farmworker housing" }
  - { kind: Informational, title: Sewer capacity in the Salinas Valley cities }
  - kind: Action
    title: Shared plans for employee housing
    recommends:
      text: Look for funding for a set of preapproved employee housing plans that can later be converted to family apartments.

- id: north-bay-next
  group: north-bay
  title: North Bay Division dinner meeting
  every: 60
  starts: +6 18:00
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Community Center, Rohnert Park", room: Multipurpose room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Evacuation routes that cross city and county lines }
  - kind: Action
    title: A regional evacuation exercise
    recommends:
      text: Ask the four counties, CHP and Caltrans to join the division's cities in a tabletop evacuation exercise.
  - { kind: Informational, title: Reaching visitors and people who don't drive }

- id: orange-county-next
  group: orange-county
  title: Orange County Division breakfast meeting
  every: 60
  starts: +12 07:30
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Community Center, Tustin", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "E-bikes: what the Vehicle Code leaves to cities" }
  - { kind: Informational, title: Working with school districts on rider training }
  - kind: Action
    title: A model e-bike ordinance
    recommends:
      text: Form a subcommittee to draft common rules for sidewalks and trails that cities may choose to adopt.

- id: peninsula-next
  group: peninsula
  title: Peninsula Division lunch meeting
  every: 60
  starts: +16 11:45
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "Public Library, San Carlos", room: Second floor meeting room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Delays in connecting new housing to the grid }
  - kind: Action
    title: A shared list of projects waiting for power
    recommends:
      text: Compile a list of housing projects waiting for electric service and request quarterly meetings with the utility to review it.
  - { kind: Informational, title: Reports from our policy committee members }

- id: redwood-empire-next
  group: redwood-empire
  title: Redwood Empire Division quarterly meeting
  every: 60
  starts: +24 12:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "City Hall, Eureka", room: Council chambers, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - kind: Action
    title: Legislative staff tour
    recommends:
      text: Host a two-day tour for legislative staff, with stops on wastewater, the harbor, highway access and home insurance.
  - { kind: Informational, title: What treatment plant upgrades cost in a small system }
  - { kind: Informational, title: City roundtable }

- id: riverside-county-next
  group: riverside-county
  title: Riverside County Division dinner meeting
  every: 60
  starts: +21 17:30
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "Community Center, Banning", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Extreme heat: reaching residents who stay home" }
  - kind: Action
    title: Evening hours at cooling centers
    recommends:
      text: Ask the county and the transit agencies to work with cities on one heat trigger, shared evening hours and free rides.
  - { kind: Informational, title: Legislative update from league staff }

- id: sacramento-valley-next
  group: sacramento-valley
  title: Sacramento Valley Division lunch meeting
  every: 60
  starts: +18 11:30
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "City Hall, Auburn", room: Community room, hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: "Home insurance in the foothills: questions for the state" }
  - kind: Action
    title: Credit for community fire prevention
    recommends:
      text: Ask the league's Board to seek a simple way for cities to report fuel reduction work so that insurers take it into account.
  - { kind: Informational, title: Levee maintenance and flood insurance }

- id: san-diego-county-next
  group: san-diego-county
  title: San Diego County Division luncheon
  every: 60
  starts: +8 11:45
  scheduled: -24 11:00
  posted: -2 15:00
  place: { address: "Community Center, La Mesa", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: How a regional permit for channel maintenance would work }
  - kind: Action
    title: Exploring a joint maintenance permit
    recommends:
      text: Survey the division's cities on their storm channels and their interest in sharing the cost of a permit and a mitigation site.
  - { kind: Informational, title: Update on cross-border pollution }

- id: south-san-joaquin-valley-next
  group: south-san-joaquin-valley
  title: South San Joaquin Valley Division dinner meeting
  every: 60
  starts: +27 18:00
  scheduled: -12 14:30
  posted: -2 15:00
  place: { address: "Veterans Hall, Tulare", hasCaptions: true }
  items:
  - { kind: PublicComment, title: Public comment }
  - { kind: Informational, title: Groundwater allocations and credit for city recharge }
  - kind: Action
    title: Sharing a groundwater consultant
    recommends:
      text: Get cost estimates for a hydrogeologist to advise the city representatives on groundwater agency boards.
  - { kind: Informational, title: What idled farmland means for city jobs and revenue }
