namespace CalCities.Collab.Accounts;

/// <summary>What can stand against what the account pages are asked.</summary>
public static class AccountRefusals
{
    public static readonly Refusal NoAddress = new("NoAddress", "That isn’t an email address. Write it as name@city.gov.");
    public static readonly Refusal AddressTaken = new("AddressTaken",
        "An account with this address already exists. Find them under Accounts.");
    public static readonly Refusal NoOffice = new("NoOffice", "The office is missing, or longer than 80 characters.");
    public static readonly Refusal AdminsByAdmins = new("AdminsByAdmins", "Only an admin can make another admin. Ask one, or choose another duty.");
    public static readonly Refusal NobodyThere = new("NobodyThere", "This person wasn’t found, or has no email address. Search again.");
    public static readonly Refusal TooManyMails = new("TooManyMails", "This address has reached its hourly email limit. Try again later.");
    public static readonly Refusal NotDone = new("NotDone", "That may not have been saved. Check the list, and try again if it isn’t there.");
    public static readonly Refusal NotTheirClerk = new("NotTheirClerk", "A group’s clerk can give codes only to its members. Staff, clerks and admins sign in by email or passkey.");
    public static readonly Refusal VoteUnderWay = new("VoteUnderWay",
        "One of this person’s groups is voting in an election or by written vote. Try again once that has closed.");
    public static readonly Refusal NoCodes = new("NoCodes", "Only clerks can give out codes. Ask the clerk of the meeting.");
}
