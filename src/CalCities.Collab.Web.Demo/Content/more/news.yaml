# News stories, all made up.
scripts:
- stream: article/keep-building-standards-local
  acts:
  - at: -2 09:15
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: Cities ask lawmakers to keep building standards local
        summary: The league opposes AB 306, which would bar cities from adding their own standards for new homes until 2031. Letters from cities are needed now.
        body: |
          ![Homes on a dry hillside below the mountains, with one more being framed.](/pictures/{picture:hillside-homes.webp}.webp)

          A house in a foothill canyon faces different risks than a house on a beach or over a fault. That is why California lets cities strengthen the state building code when local climate, geology or topography requires it. AB 306 would put that authority on hold for homes until 2031.

          The league opposes the bill and is asking every member city to write to the Senate Housing Committee.

          # What the bill would do

          The state updates its building code every three years. Cities then adopt it, along with any local changes that they can justify with written findings. Those changes are usually modest: a stronger foundation on a steep lot, a higher floor in a flood plain or wiring that lets an owner add equipment later.

          AB 306 would pause new local changes for residential buildings, with narrow exceptions. Its supporters say that a stable code would lower the cost of building and help families rebuild after disasters.

          # Why the league opposes it

          Cities share that goal. They also know that land, labor and financing account for most of the price of a home, and that a missing safeguard costs far more to add after the walls are up.

          A pause would also leave cities unable to act on what they learn. After a fire, flood or earthquake, building officials find out which details held and which failed. They should not have to wait years to apply those lessons.

          The position follows [existing league policy](/library/policy/2/4.1), so staff were able to take it without waiting for a Board meeting.

          # What your city can do

          1. **Ask your building official** which local standards the city has now and which it had planned to adopt.
          2. **Send a letter.** [Start from the league’s sample](/advocacy) and add one local example. A committee remembers a particular street or hillside better than a general objection.
          3. **Call your senator,** especially if they serve on the committee.
          4. **Follow the bill** so that you hear right away if it is amended or set for a hearing.

          If your council has not taken a position, check whether your legislative platform already allows the mayor to sign a letter. [Legislative Affairs](/contact) can help you prepare a staff report.

          *This story was made up for the demonstration. It is not league news or legal advice.*

- stream: article/packaging-law-costs
  acts:
  - at: -6 14:10
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: Packaging law shifts recycling costs to producers
        summary: SB 54 requires producers to reimburse cities for collecting and processing packaging. Good records will decide how much your city gets back.
        body: |
          ![Blue, green and gray collection carts at a curb.](/pictures/{picture:recycling-carts.webp}.webp)

          For decades, cities and their ratepayers have paid to collect whatever packaging manufacturers chose to sell. SB 54, which became law in 2022, moves much of that cost to the companies that make it.

          By 2032, single-use packaging sold in California must be recyclable or compostable. Producers must reimburse local governments for the cost of collecting and processing it, and they must pay $5 billion over ten years to address the harm that plastic pollution has already done.

          # Why the rules matter

          The law sets the goals. State regulations will settle the details, including which costs qualify, what proof a city must provide and how a disagreement with producers is resolved. The Environmental Quality Policy Committee is following that rulemaking and wants to hear from cities.

          Small cities have raised one concern in particular. If filing a claim takes a consultant, the places with the fewest staff may never collect what they are owed.

          # Four things to do now

          1. **Record what you spend today.** Separate the cost of collection, sorting, public education and contamination. Without a baseline, it will be hard to show which costs are new.
          2. **Read your franchise agreement.** Find out whether a reimbursement would go to the city or the hauler, and how it would reach ratepayers.
          3. **Ask your processor what it can handle.** Cities may have to accept materials that their sorting facilities now reject.
          4. **Name one contact.** Otherwise, notices and deadlines tend to get lost between public works, finance and the hauler.

          # What residents will notice

          At first, very little. Carts and collection days stay the same. Over time, the list of what belongs in the blue cart should become more consistent from one city to the next, and packaging that can’t be recycled should begin to leave store shelves.

          Be careful about promising lower rates. Reimbursement should ease future increases, but labor, fuel and trucks will still make up most of the bill.

          The league is holding a free briefing on what the law means for local governments. [See upcoming briefings](/briefings) to register, and bring the person who manages your hauling contract.

          *This story was made up for the demonstration. It is not league news or legal advice.*

- stream: article/homelessness-funding
  acts:
  - at: -101 11:05
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: State budget adds $500 million for local homelessness programs
        summary: The money will keep shelters and outreach teams running for another year. Cities are still asking for funding they can count on.
        body: |
          ![The State Capitol between trees.](/pictures/{picture:state-capitol.webp}.webp)

          The state budget includes $500 million for local homelessness programs. The first proposal had included nothing, and cities spent months explaining what that would mean: shelters closing, outreach teams laid off and rental assistance ending for families who had only just been housed.

          Legislators said that those local examples changed the discussion. Thank you to every official who wrote, called or came to Sacramento.

          # What the money can pay for

          - Operating shelters and interim housing
          - Street outreach and case management
          - Short-term rental assistance
          - Services that help people stay in permanent housing

          Programs that are already running will have priority. Cities that want to start something new should be ready to show how they will pay for it after the grant ends.

          # How it reaches cities

          The largest cities will receive their share directly. All others apply through their county or regional continuum of care, which must submit a joint plan to the state.

          If your city is not already part of that planning, ask to join now. Decisions about shelter locations and outreach routes are made early, and they are difficult to change once the plan is signed. Bring your latest count, a list of what the city already spends and one clear request.

          # What is still missing

          This is one-time money. A city can’t responsibly sign a ten-year lease or hire permanent staff on a grant that may not be renewed, and service providers lose experienced workers every time funding is in doubt.

          Smaller cities also have no guaranteed share, although many of them now run programs of their own. That is why [ongoing funding for cities of every size](/priorities/2026-homelessness) remains one of the league’s priorities.

          # Help make next year’s case

          Keep track of results from the first day: how many people were served, how many moved into permanent housing and how many were still housed a year later. Invite your legislators to see a program in person.

          Then send your numbers to [Legislative Affairs](/contact). Budget hearings begin again early in the year, and the strongest testimony will come from cities that can show what the last round accomplished.

          *This story was made up for the demonstration. It is not league news or legal advice.*

- stream: article/landfill-hearings
  acts:
  - at: -24 15:20
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: Committee reviews a bill on new landfills
        summary: SB 594 would require a public hearing before a new landfill gets its permit. Cities are asking how it would work with the hearings they already hold.
        body: |
          ![A collection truck on a road through the hills.](/pictures/{picture:collection-truck.webp}.webp)

          Every city needs somewhere to send its trash, and no neighborhood wants to be that place. SB 594 would give residents a stronger voice before a new landfill is permitted, particularly in communities that already live with heavy pollution.

          The bill passed the Senate 27 to 9 and moved to the Assembly. The league’s Environmental Quality Policy Committee is reviewing it and will make a recommendation to the Board of Directors.

          # Where cities agree

          [League policy](/library/policy/2/2.1) already says that neighbors should be heard in public before a landfill is permitted. People who live near a site know things that an application may leave out, such as which road the school buses use and where the creek goes in a wet year.

          # Where they have questions

          The main one is how the state would decide which communities are covered. Different maps and scoring methods give different answers, and a city needs to know at the start of a project which rules apply.

          The second is duplication. Cities already hold hearings on land use permits and environmental reviews. An additional hearing could reach people whom those miss, or it could ask the same residents to give up another evening to say the same thing.

          The third is cost. If landfills become harder to open, trucks will travel farther, and ratepayers will pay for the extra miles. Rural cities with only one site within reach are especially concerned.

          # What happens next

          The committee can recommend that the league support the bill, oppose it or ask for amendments. Its recommendation becomes the league’s position only if the Board adopts it. Until then, each city is free to write to the Legislature on its own behalf.

          # How to weigh in

          The committee would like to hear from cities that host a landfill, border one or expect to need a new one. It helps to know how many years of capacity you have left, how far your trucks travel now and what hearings were held the last time a site was permitted or expanded.

          Members can sign in and join the discussion. Anyone can find the next meeting on [the committee’s page](/league/eq).

          *This story was made up for the demonstration. It is not league news or legal advice.*

- stream: article/transit-housing-law
  acts:
  - at: -33 10:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: News
        title: "Transit housing law: what to check first"
        summary: SB 79 allows taller apartment buildings near major transit stops. The league opposed it, and is now helping cities put it into practice.
        body: |
          ![A light rail train in front of apartment buildings.](/pictures/{picture:transit-housing.webp}.webp)

          SB 79 became law in October 2025. It sets state standards for the height and density of housing near certain rail and rapid bus stops, and those standards can override local zoning.

          The league opposed the bill because it sets aside plans that cities had developed with their residents and that the state had already approved. The Legislature decided otherwise. The job now is to apply the law well and to document any problems that need fixing.

          # Find out whether it applies to you

          Many cities are not affected at all. The law covers only certain counties and certain kinds of transit service, and an ordinary bus stop does not qualify. Check with your regional planning agency before you brief the council.

          Look beyond your own boundary, too. A station in the next city may be close enough to affect parcels in yours.

          # Map the parcels

          Once you know the stops, map the surrounding parcels and compare the state standards with your current zoning. In some downtowns the difference is small. In single-family neighborhoods it may be large.

          Add what you know about each area: fire and flood hazards, historic buildings, existing rental homes, and the capacity of water and sewer lines. Your city attorney can tell you which of these make a difference under the law.

          # Consider a local plan

          The law gives cities some room to adopt their own plan for station areas, subject to state review. That can let a city put more homes on a commercial corridor and fewer on a narrow hillside street. It takes staff time and public meetings, so decide early whether it is worth the effort.

          # Tell residents what has changed

          People should not learn about the law from a construction fence. Publish the map, explain which decisions still belong to the city, and give your planning commission a briefing before the first application arrives.

          # Tell us what you run into

          Major laws are usually followed by cleanup bills. If a definition is unclear or a deadline is unworkable, send the details to [Legislative Affairs](/contact). The Housing, Community, and Economic Development Policy Committee will use those examples to recommend changes.

          *This story was made up for the demonstration. It is not league news or legal advice.*
