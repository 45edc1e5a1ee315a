namespace CalCities.Collab.Kernel;

/// <summary>Who changes the pages that anyone may read, whichever slice they belong to.</summary>
public static class PublicPages
{
    public const ActorKinds Editors = ActorKinds.Staff;

    public static readonly Refusal OnlyStaff = new("OnlyStaff", "Only league staff can change the public pages.");
}
