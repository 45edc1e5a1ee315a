# Two issues of the magazine, all made up. An issue’s articles share a day, so that they share a month.
scripts:
- stream: article/before-the-next-dry-year
  acts:
  - at: -3 09:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Magazine
        title: Before the next dry year
        summary: The best time to prepare for a drought is while the reservoirs are full. Here are five questions for your water manager.
        isCoverStory: true
        body: |
          ![A water tower above a small town, with mountains behind it and a river in front.](/pictures/{picture:water-tower.webp}.webp)

          Droughts end, and attention moves on. The lawns turn green, the emergency ordinance expires and the plan for a second well slips to next year’s budget. Then comes another dry winter, and every city in the region is calling the same three drilling companies.

          A council does not need an engineering degree to break that cycle. It needs to ask a few plain questions while there is still time to act on the answers.

          # What happens if we lose our largest source?

          Ask for the answer in days. A city that depends on one well, canal or treatment plant may be a single failure away from trucking in water. A connection to a neighboring system is often the least expensive insurance available, and it protects both communities.

          # How much water never reaches a customer?

          Old pipes leak, and old meters run slow. The city has already paid to pump and treat that water. Finding the worst leaks will not draw a crowd to a ribbon cutting, but it can cost much less than a new supply.

          # Can our rates survive conservation?

          Most of a utility’s costs stay the same when customers use less. If revenue depends mainly on the amount sold, a successful conservation campaign ends in a rate increase, and residents feel punished for doing what they were asked.

          > Build the reserve in wet years, and explain the drought rates before you need them.

          # Who runs out first?

          It may not be one of your customers. Mobile home parks and homes on shallow wells just outside the city limits are often the first to go dry, and their residents will come to city hall for help. Agree with the county now on who responds and who pays.

          # Which project is ready to build?

          Grants tend to appear during emergencies and come with short deadlines. They go to cities that have finished the design and environmental review. Keeping one project ready is a small expense that can bring in a large award.

          # Put it on the calendar

          Schedule a study session each spring, when the snowpack is known, and ask the same five questions. Share the answers with the league as well. As the state considers long-term supply targets, [cities are making the case](/priorities/2026-climate) that those targets must reflect the differences between regions.

          *This article was made up for the demonstration. It did not appear in Western City.*

- stream: article/a-year-at-the-capitol
  acts:
  - at: -3 09:20
    by: staff
    do: articles.publish
    with:
      text:
        kind: Magazine
        title: A year at the Capitol, on one page
        summary: The Legislature follows much the same calendar every year. Knowing it tells you when your city’s voice counts most.
        body: |
          By the time a bill makes the news, the best chance to change it has often passed. Cities that get results plan their year around the Legislature’s. Share this chart with your council, and keep a copy beside the city’s own meeting calendar.

          ![A chart of the legislative year in seven steps, from the opening of the session in January to the Governor’s decisions in early fall. The text below describes each step.](/pictures/{picture:legislative-year.webp}.webp)

          # Winter: choose your bills

          The session opens in January, which is the time for your council to adopt its legislative platform. Most new bills arrive just before the February deadline, and there are usually about two thousand of them. No city can follow that many. Pick the few that matter most to yours, and rely on the league to watch the rest.

          # Spring: make your case

          Policy committees hold their hearings in March and April. This is when authors are most willing to take amendments, so send your letters and offer to testify.

          In May, the appropriations committees decide which costly bills move forward, and each house votes on its own bills. A credible estimate of what a bill would cost your city is more useful now than another statement of principle.

          # Summer: read it again

          The budget is due in June, and bills start over in the second house through July. Many have been amended by then, and a few have become entirely different bills. Reread each one and write again.

          Final votes come in late summer, often hundreds in a week. There is no time for letters. Call your own legislators, and keep it brief.

          # Fall: one more letter

          In early fall, the Governor signs or vetoes the bills that passed. Send a new letter asking for a signature or a veto, because the ones you sent to committees were about earlier versions. Most new laws take effect on January 1, so ask your departments what they will need to change.

          Fall is also the best time to build relationships. Legislators are back in their districts and looking for ideas for next year. Invite yours to tour a project, and tell them about one problem that a bill could solve.

          The exact dates change from year to year. [Advocacy tools](/advocacy) shows what is being heard this week.

          *This article was made up for the demonstration. It did not appear in Western City.*

- stream: article/your-first-100-days
  acts:
  - at: -3 09:30
    by: staff
    do: articles.publish
    with:
      text:
        kind: Magazine
        title: Your first 100 days on the council
        summary: You won the election. Now you have a 600-page agenda packet and a meeting on Tuesday. Start here.
        body: |
          ![A city hall with a clock tower and two palm trees.](/pictures/{picture:city-hall.webp}.webp)

          Campaigning is something you do as an individual. Governing is something you do as a member of a group, in public and under rules that you did not write. Most new council members say that this is the hardest adjustment, and that the first three months set the pattern for the rest of the term.

          # Make three appointments

          Meet with the city manager to learn what is already under way and how to bring requests to staff. In most cities the council gives direction as a body, through the manager, and an offhand remark to an employee can be mistaken for an order.

          Meet with the city attorney to go over your property, income and family ties. It is much better to discover a conflict of interest in an office than on the dais.

          Meet with the city clerk, who knows every filing deadline and required training, and who can tell you how things were handled the last time.

          # Learn the open meeting law

          A majority of the council may not discuss city business outside a public meeting. That includes a chain of calls, texts or emails in which no more than two people are ever talking at once. Assume, too, that anything you write about city business is a public record, even on your own phone.

          # Read the budget with a guide

          Ask the finance director for an hour. Find out which three sources bring in the most revenue, how much of it is restricted and what the forecast looks like in five years. You will probably learn that the council has discretion over much less than you thought.

          # Go and look

          Ride along on a night shift. Tour the treatment plant and the corporation yard. Before a land use hearing, ask the attorney about the rules for visiting the site. Reports make more sense once you have seen what they describe.

          # Ask your questions early

          Send questions to the manager before the meeting. You can still ask them in public, and you will get a better answer.

          # Find colleagues elsewhere

          Whatever your city is facing, another has faced it already. Your regional division is the easiest place to meet those people. The league’s [roadmap for new members](/roadmap) will take you through the first steps.

          *This article was made up for the demonstration. It did not appear in Western City.*

- stream: article/fix-the-good-streets-first
  acts:
  - at: -27 09:00
    by: staff
    do: articles.publish
    with:
      text:
        kind: Magazine
        title: Fix the good streets first
        summary: It sounds backward, and residents will tell you so. It is also the best way to stretch a paving budget.
        isCoverStory: true
        body: |
          ![A roller laying new pavement on a cracked residential street.](/pictures/{picture:street-work.webp}.webp)

          Every public works director has taken this call: “Why is your crew working on a street that looks fine, when mine is falling apart?” It is a fair question, and council members should be ready to answer it.

          # Pavement fails slowly, then quickly

          A new street stays in good condition for years. Then small cracks let water into the base, and the decline speeds up. Once the base has failed, the only real repair is to dig up the street and rebuild it.

          Sealing a street that is still sound costs a small fraction of that. Consider a city with $1 million to spend, at these sample prices:

          | Treatment | Cost per mile | Miles treated |
          | --- | --- | --- |
          | Seal a good street | $50,000 | 20 |
          | Resurface a fair street | $250,000 | 4 |
          | Rebuild a failed street | $1 million | 1 |

          If the city always starts with its worst street, it fixes one mile a year while many others slip from good to fair and from fair to failed. The backlog grows even though the money is spent exactly where the complaints are.

          # Don’t abandon the bad streets

          People live on those streets, and often in neighborhoods that have waited longest for investment. A sound program sets aside a fixed share for reconstruction, keeps potholes filled in the meantime and publishes the order in which streets will be rebuilt. Residents are more patient when they can see their year on a map.

          # Dig once

          Nothing undermines confidence like a trench through new asphalt. Share a five-year paving schedule with every utility, and ask them to finish their underground work first. Plan curb ramps, crosswalks and bike lanes at the same time, since the street has to be striped again anyway.

          # Let the data set the list

          Have every street rated on a regular schedule, and adopt the criteria for choosing projects before anyone knows which streets will qualify. That protects the program from being divided evenly by district regardless of need.

          Then report one number each year: the average condition of the city’s pavement. If it is falling, the council can have an honest conversation about funding while the repairs are still affordable.

          *This article was made up for the demonstration. It did not appear in Western City.*
