using System.Collections;
using System.Linq.Expressions;
using System.Reflection;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Shell;

/// <summary>A control of a <see cref="PostForm{TModel}"/>. Its name, value and error come from a property of the form's model.</summary>
public abstract class PostInput : ComponentBase
{
    /// <summary>The property, as in <c>() => form.Title</c>.</summary>
    [Parameter, EditorRequired] public required Expression<Func<object?>> For { get; set; }

    /// <summary>The entry, where the property is a dictionary.</summary>
    [Parameter] public string? Key { get; set; }

    /// <summary>Needed only where the field's name isn't unique on the page.</summary>
    [Parameter] public string? Id { get; set; }

    /// <summary>The refusals that are about this field, and so are shown beside it.</summary>
    [Parameter] public IReadOnlyList<Refusal> Refusals { get; set; } = [];

    [Parameter(CaptureUnmatchedValues = true)] public IReadOnlyDictionary<string, object>? Attributes { get; set; }

    [CascadingParameter] internal PostFormState Form { get; set; } = null!;

    protected PropertyInfo Property => (PropertyInfo)((MemberExpression)((For.Body as UnaryExpression)?.Operand ?? For.Body)).Member;

    protected string Name => FormBinder.FieldName(Property.Name, Key);

    protected string ElementId => Id ?? Name;

    protected string ErrorId => $"{ElementId}-error";

    protected string Text => Form.Sent?.RefusedText(Name) ?? FormBinder.Format(ValueIn(Form.Model));

    /// <summary>After a conflict: the saved value, if it differs from the one that was sent. Otherwise null.</summary>
    protected string? Theirs =>
        Form.HasConflict && FormBinder.Format(ValueIn(Form.Initial)) is var saved && PlainText.Line(saved) != PlainText.Line(Text)
            ? saved
            : null;

    protected string? Error { get; private set; }

    /// <summary>The given attributes, and those that tie an error to its control. The first control with an error gets the focus.</summary>
    protected IReadOnlyDictionary<string, object> ControlAttributes
    {
        get
        {
            var all = Attributes?.ToDictionary(StringComparer.Ordinal) ?? [];
            if (Error is null)
                return all;
            all["aria-describedby"] = $"{ErrorId} {all.GetValueOrDefault("aria-describedby")}".TrimEnd();
            (all["aria-invalid"], all["autofocus"]) = ("true", true);
            return all;
        }
    }

    protected object? ValueIn(object model) => Key is null ? Property.GetValue(model) : ((IDictionary)Property.GetValue(model)!)[Key];

    protected override void OnParametersSet() => Error = Form.Sent?.TakeError(Name, Refusals);
}
