# Made-up stand-ins for the league’s documents. Other content cites the policy by its paragraphs, and amends policy 7.
scripts:
- stream: document/bylaws
  acts:
  - at: -108 10:00
    by: staff
    do: library.add-edition
    with:
      head: { number: 1, shelf: Bylaws, title: Bylaws, adopted: 2022-09-09 }
      text: |
        These sample bylaws were written for the demonstration. They are not the league’s actual bylaws.

        # Article I: Name and Purpose
        **Name.** This organization is the League of California Cities, called the league in these bylaws.
        **Purpose.** The league represents the common interests of California’s cities before the state and federal governments and the courts, educates city officials, and helps cities learn from one another.
        **Nonpartisanship.** The league does not endorse or oppose candidates for public office.

        # Article II: Membership
        **Eligibility.** Any California city may become a member by paying its dues. Its elected and appointed officials may then take part in the league’s activities.
        **Withdrawal.** A city may withdraw by sending written notice of its council’s decision. Dues already paid are not refunded.
        **Suspension.** The Board of Directors may suspend a city whose dues are more than 90 days late, after giving it 30 days’ written notice and an opportunity to respond.

        # Article III: Dues
        **Amount.** The Board sets annual dues according to population, using the state’s most recent estimates.
        **Increases.** An increase requires the approval of two thirds of the directors present. Cities must be notified at least 90 days before it takes effect.
        **Hardship.** The Board may reduce or defer the dues of a city affected by a disaster or fiscal emergency.

        # Article IV: General Assembly
        **Annual meeting.** The General Assembly meets at the Annual Conference whenever there is business to decide.
        **Delegates.** Each member city has one vote. Its council names one voting delegate and up to two alternates. The vote may pass among those three officials, but not to another person or city.
        **Quorum.** Delegates from a majority of the member cities make a quorum.
        **Voting.** Unless these bylaws provide otherwise, a question is decided by a majority of the votes cast.

        # Article V: Resolutions
        **Submission.** A member city, division, department, caucus or policy committee may propose a resolution on a matter of statewide importance to cities. It must be submitted at least 60 days before the Annual Conference.
        **Review.** The president refers each resolution to one or more policy committees. The General Resolutions Committee considers their recommendations and reports to the General Assembly.
        **Effect.** A resolution adopted by the General Assembly becomes league policy.

        # Article VI: Board of Directors
        **Authority.** The Board governs the league and decides its positions between meetings of the General Assembly.
        **Members.** The Board consists of:
        (a) the four officers;
        (b) one director from each regional division, department and caucus;
        (c) twelve directors at large; and
        (d) one director from each of the ten largest cities.
        **Meetings.** The Board meets at least four times a year. A majority of the directors make a quorum.
        **Ballot measures.** A position on a statewide ballot measure requires the approval of two thirds of the directors present.
        **Vacancies.** A director’s seat becomes vacant when the director leaves city office. The body that chose the director fills the seat for the rest of the term.

        # Article VII: Officers
        **Offices.** The officers are the president, the first vice president, the second vice president and the immediate past president. Each must be an elected official of a member city and serves for one year.
        **President.** The president chairs the Board and the General Assembly, speaks for the league, and makes the appointments described in these bylaws.
        **Succession.** If the president is absent or the office is vacant, the first vice president serves, followed by the second vice president.

        # Article VIII: Policy Committees
        **Role.** Policy committees study legislation and recommend positions to the Board. A recommendation is not the league’s position until the Board adopts it.
        **Appointments.** Each division appoints two members to each committee, each department and caucus appoints one, and the president appoints up to sixteen. The president also names the chair and vice chair.
        **Balance.** Elected officials must make up a majority of each committee.
        **Terms.** Members serve for one year, ending at the close of the Annual Conference, and may be reappointed.

        # Article IX: Divisions, Departments and Caucuses
        **Divisions.** Each member city belongs to the regional division in which it is located.
        **Departments.** Officials who hold the same kind of office may meet as a department to share professional knowledge and advise the league.
        **Caucuses.** The Board may recognize caucuses that represent the diversity of city officials. Any official of a member city may join a caucus.
        **Limits.** These groups may choose their own officers and adopt their own rules, consistent with these bylaws. They may advise the Board on legislation, but may not take a position in the league’s name.

        # Article X: Meetings and Ethics
        **Notice.** The agenda of a regular meeting of the Board or a policy committee must be posted at least 72 hours in advance.
        **Remote participation.** A member who attends remotely counts as present if everyone can hear one another.
        **Conflicts of interest.** A member with a personal financial interest in a matter must disclose it and may not discuss or vote on the matter. The minutes must record the recusal.
        **Minutes.** Each body must keep minutes that show every motion and its result.

        # Article XI: Finances and Staff
        **Budget.** The Board adopts a budget before each fiscal year begins and arranges for an independent audit after it ends. The audit is available to every member city.
        **Executive director.** The Board appoints an executive director, who hires and supervises league staff. Staff may take a position on a bill when existing league policy settles the question.
        **Public funds.** Dues and other public funds may not be used to support or oppose a ballot measure.

        # Article XII: Amendments
        **Proposal.** The Board or any ten member cities may propose an amendment. Its full text must be sent to every member city at least 45 days before the vote.
        **Adoption.** An amendment requires two thirds of the votes cast in the General Assembly. It takes effect when the meeting adjourns, unless it names a later date.

- stream: document/events
  acts:
  - at: -108 10:00
    by: staff
    do: library.add-edition
    with:
      head: { number: 1, shelf: EventPolicies, title: Event and Meeting Policies, adopted: -110 }
      text: |

        # Conduct
        Everyone at a league event, in person or online, is entitled to be treated with respect. Disagree with ideas without attacking the people who hold them.
        Harassment, threats and repeated disruption are not allowed. The chair or league staff may ask anyone who engages in them to leave.
        To report a concern, speak to any league staff member or contact the General Counsel. No one may retaliate against a person who makes a report.

        # Accessibility
        If you need captions, an interpreter or another accommodation, tell us when you register or contact the Office of the Clerk. Five business days’ notice is helpful, but we will try to meet any request.

        # Registration and Credit
        Each attendee must register separately. When an event is full, open places go to people on the waiting list in the order in which they joined it.
        If you can’t attend, cancel your registration so that someone else can have your place. If the league cancels an event, it will notify everyone who registered.
        When an event offers continuing education credit, its page lists the requirements. Certificates are issued only to registered attendees who meet them.

        # Recordings and Privacy
        Briefings may be recorded and posted publicly. Do not include confidential information in a question.
        Presentations provide general information and are not legal advice. Consult your city attorney about your city’s circumstances.

        # Open Meetings
        Agendas are posted at least 72 hours before a regular meeting.
        A majority of a city council may attend the same league event, but they may not discuss their own city’s business among themselves. The same rule applies to online discussions.
        These sample policies were written for the demonstration. They are not the league’s actual policies.

- stream: document/policy
  acts:
  - at: -108 10:00
    by: staff
    do: library.add-edition
    with:
      head: { number: 1, shelf: StandingPolicies, title: Summary of Existing Policy and Guiding Principles, adopted: 2022-05-13 }
      text: |
        This sample was written for the demonstration. It is not the league’s actual policy.

        # Community Services
        Funding for shelter and services should be ongoing and should reach cities of every size.
        State agencies should work with cities to resolve encampments on state land.
        The league supports funding for parks, libraries, child care and programs for older adults, with priority for neighborhoods that have the least access to them.
        People with serious mental illness or addiction should be able to get treatment near their homes. Cities should be consulted when the state or a county plans those services.

        # Environmental Quality
        Neighbors should be notified before a landfill is permitted.
        State targets for water supply should allow for differences between regions.
        Producers should pay to collect and recycle the products and packaging that they sell. Cities should keep control of their collection programs and franchise agreements.

        # Governance, Transparency, and Labor Relations
        Advisory bodies should be free to meet remotely as long as the public can take part.
        The league supports open meetings and access to public records. Deadlines should be workable for a small staff, and the same standards should apply to state government.
        Pay, benefits and working conditions should be decided through local bargaining. The league opposes state mandates that increase pension or workers’ compensation costs without funding them.

        # Housing, Community, and Economic Development
        Cities should set the building standards that local climate and geology require.
        Every city should plan for its fair share of housing. The league opposes laws that override a local housing plan that the state has approved.
        The state should provide ongoing funding for affordable housing and for the planning that it requires of cities.
        New development should pay for the public facilities that it needs. Fees should be published and based on actual costs.

        # Public Safety
        Cities should decide how their emergency services are organized.
        The league supports funding for police and fire training, crisis response and the statewide mutual aid system.
        The state should reimburse cities promptly for disaster response and recovery.
        Cities should keep their authority to regulate cannabis businesses, fireworks and other activities that affect neighborhood safety.

        # Revenue and Taxation
        Cities should get the information they need to collect local taxes.
        The league opposes any effort to take, borrow or delay local revenue. When the state creates a tax exemption, it should replace the revenue that cities lose.
        The state should pay the full cost of any new program that it requires cities to carry out.
        Cities and regions should be free to ask their voters to fund local services.

        # Transportation, Communications, and Public Works
        Local streets need funding that keeps pace with their cost.
        Cities should manage their own streets and rights of way, and should have the tools to make them safe for people who walk, bike and drive.
        The league supports contracting rules that let cities deliver public works quickly and at a fair price.
  - at: -108 10:30
    by: staff
    do: library.add-edition
    with:
      head: { number: 2, shelf: StandingPolicies, title: Summary of Existing Policy and Guiding Principles, adopted: 2024-05-10 }
      text: |
        This sample was written for the demonstration. It is not the league’s actual policy.

        # Community Services
        Funding for shelter and services should be ongoing and should reach cities of every size.
        State agencies should work with cities to resolve encampments on state land.
        The league supports funding for parks, libraries, child care and programs for older adults, with priority for neighborhoods that have the least access to them.
        People with serious mental illness or addiction should be able to get treatment near their homes. Cities should be consulted when the state or a county plans those services.

        # Environmental Quality
        Neighbors should be heard in public before a landfill is permitted.
        State targets for water supply should allow for differences between regions.
        Producers should pay to collect and recycle the products and packaging that they sell. Cities should keep control of their collection programs and franchise agreements.
        The league supports state funding to prepare for wildfire, flooding, extreme heat and sea level rise. Deadlines for new environmental requirements should reflect the technology and funding available.

        # Governance, Transparency, and Labor Relations
        Advisory bodies should be free to meet remotely as long as the public can take part.
        The league supports open meetings and access to public records. Deadlines should be workable for a small staff, and the same standards should apply to state government.
        Pay, benefits and working conditions should be decided through local bargaining. The league opposes state mandates that increase pension or workers’ compensation costs without funding them.
        Cities should be able to use automated tools and other new technology responsibly, under rules that protect privacy and are proportionate to the risk.

        # Housing, Community, and Economic Development
        Cities should set the building standards that local climate and geology require.
        Every city should plan for its fair share of housing. The league opposes laws that override a local housing plan that the state has approved.
        The state should provide ongoing funding for affordable housing and for the planning that it requires of cities.
        New development should pay for the public facilities that it needs. Fees should be published and based on actual costs.

        # Public Safety
        Cities should decide how their emergency services are organized.
        The league supports funding for police and fire training, crisis response and the statewide mutual aid system.
        The state should reimburse cities promptly for disaster response and recovery.
        Cities should keep their authority to regulate cannabis businesses, fireworks and other activities that affect neighborhood safety.

        # Revenue and Taxation
        Cities should get the information they need to collect local taxes.
        The league opposes any effort to take, borrow or delay local revenue. When the state creates a tax exemption, it should replace the revenue that cities lose.
        The state should pay the full cost of any new program that it requires cities to carry out.
        Cities and regions should be free to ask their voters to fund local services.

        # Transportation, Communications, and Public Works
        Local streets need funding that keeps pace with their cost.
        Cities should manage their own streets and rights of way, and should have the tools to make them safe for people who walk, bike and drive.
        Every household should have affordable broadband and a reliable way to call 911, including during a power outage.
        The league supports contracting rules that let cities deliver public works quickly and at a fair price.
