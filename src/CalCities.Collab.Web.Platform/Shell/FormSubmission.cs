namespace CalCities.Collab.Shell;

/// <summary>
/// The <see cref="PostForm{TModel}"/> that came with this request, and why it was refused. Fields take the errors that are theirs,
/// and <see cref="PostAnswer"/> shows the rest, so none is lost when its field is no longer on the page.
/// </summary>
public sealed class FormSubmission(IFormCollection fields)
{
    private readonly Dictionary<string, string> errors = new(StringComparer.Ordinal);
    private readonly HashSet<string> fieldsShown = new(StringComparer.Ordinal);
    private bool isRefusalShown;

    /// <summary>Called when a field has taken an error.</summary>
    public Action? OnErrorTaken { get; set; }

    /// <summary>The name of the model's type.</summary>
    public string Name { get; } = fields["_handler"].ToString();

    /// <summary>Tells apart the forms of one page that have the same model type.</summary>
    public string Key { get; } = fields["form-key"].ToString();

    /// <summary>Made when the form was drawn, and the same each time that form is sent.</summary>
    public string Id { get; } = fields["form-id"].ToString() is { Length: > 0 } id ? id : NewId();

    /// <summary>Of an edit: what was saved when its form was opened.</summary>
    public string? Revision { get; } = fields["form-revision"].FirstOrDefault();

    /// <summary>Of an edit: what is saved now.</summary>
    public string? SavedRevision { get; set; }

    /// <summary>The browser has a draft of it, and must hear when it is accepted.</summary>
    public bool HasDraft { get; } = fields.ContainsKey("form-has-draft");

    /// <summary>What the form shows if the page is drawn again; null for its initial values.</summary>
    public object? Model { get; set; }

    public Refusal? Refusal { get; set; }

    public bool IsRefused => Refusal is not null || errors.Count > 0;

    /// <summary>The errors that no field shows; null if there are none.</summary>
    public string? OtherErrors
    {
        get
        {
            var sentences = errors.Where(error => !fieldsShown.Contains(error.Key)).Select(error => error.Value).ToList();
            if (Refusal is not null && !isRefusalShown)
                sentences.Insert(0, Refusal.Sentence);
            return sentences.Count == 0 ? null : string.Join(' ', sentences.Distinct(StringComparer.Ordinal));
        }
    }

    public static string NewId() => Guid.NewGuid().ToString("N");

    /// <summary>The same form with the same content is one command. Corrected and sent again, it is another.</summary>
    public CommandId IdOf(ICommand command) => new($"{Id}{Convert.ToHexStringLower(Kinds.OfTheHub.Fingerprint(command))[..16]}");

    public TModel Read<TModel>() where TModel : class
    {
        var model = FormBinder.Read<TModel>(fields, errors);
        Model = model;
        if (SavedRevision is not null && Edits.WouldOverwrite(Revision, SavedRevision, FormBinder.RevisionOf(model)))
            Refusal = Edits.SavedMeanwhile;
        return model;
    }

    public void Refuse(string field, string sentence) => errors.TryAdd(field, sentence);

    /// <summary>The text of a field that has an error, which its model may not be able to hold.</summary>
    public string? RefusedText(string field) => errors.ContainsKey(field) ? fields[field].ToString() : null;

    /// <summary>The error to show beside a field: its own, or the form's refusal if that is one of <paramref name="refusals"/>.</summary>
    public string? TakeError(string field, IEnumerable<Refusal> refusals)
    {
        if (errors.TryGetValue(field, out var sentence))
            fieldsShown.Add(field);
        else if (Refusal is not null && refusals.Contains(Refusal))
            (sentence, isRefusalShown) = (Refusal.Sentence, true);
        else
            return null;
        OnErrorTaken?.Invoke();
        return sentence;
    }
}

/// <summary>What a <see cref="PostForm{TModel}"/> hands down to its fields.</summary>
/// <param name="Initial">The model as the page made it.</param>
/// <param name="Sent">Null unless this is the form that was sent.</param>
/// <param name="HasConflict">It was refused because someone else has saved meanwhile. Sent again, it replaces what they saved.</param>
internal sealed record PostFormState(object Initial, FormSubmission? Sent, bool HasConflict)
{
    public object Model => Sent?.Model ?? Initial;
}
