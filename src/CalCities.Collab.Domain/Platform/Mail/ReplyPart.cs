namespace CalCities.Collab.Mail;

/// <summary>Whose a part of a reply is. Kept emails store these.</summary>
public enum PartKind
{
    Own = 0,
    /// <summary>The writer's own, below her name. If she sends it again, it is part of her signature.</summary>
    BelowName = 1,
    /// <summary>The hub's text that the next part answers.</summary>
    Context = 2,
    /// <summary>A signature, disclaimer or warning that she need not be told of: it is her usual one, or no more than her name.</summary>
    Signature = 3,
    /// <summary>One that the hub sees for the first time.</summary>
    NewSignature = 4,
    /// <summary>An earlier or forwarded email.</summary>
    Foreign = 5,
    /// <summary>It may be hers or someone else's.</summary>
    Uncertain = 6,
    /// <summary>It may be hers, or something that every email of hers has.</summary>
    UncertainSignature = 7,
    /// <summary>The hub's text, with words changed, struck or deleted.</summary>
    Changed = 8,
}

/// <param name="Text">Markdown, with "[cid:…]" where a picture stands.</param>
public sealed record ReplyPart(PartKind Kind, string Text)
{
    public bool IsOwn() => Kind is PartKind.Own or PartKind.BelowName;

    public bool IsPosted() => IsOwn() || Kind == PartKind.Context;

    public bool IsUncertain() => Kind is PartKind.Uncertain or PartKind.UncertainSignature or PartKind.Changed;

    public bool IsSignature() => Kind is PartKind.Signature or PartKind.NewSignature or PartKind.UncertainSignature;

    /// <summary>The parts as one text, without the places of pictures.</summary>
    public static string Join(IEnumerable<ReplyPart> parts) => string.Join("\n\n",
        from part in parts
        from paragraph in MailWords.Picture.Replace(part.Text, "").Split("\n\n")
        where !string.IsNullOrWhiteSpace(paragraph)
        select paragraph.Trim('\n').TrimEnd(' '));
}
