namespace CalCities.Collab.Live;

/// <summary>How current a page's content is.</summary>
public enum LiveState
{
    /// <summary>Nothing has come yet.</summary>
    Loading,

    /// <summary>It was up to date when its grain last answered, twenty seconds ago at most.</summary>
    Live,

    /// <summary>The last read failed and is being repeated: what is shown may be old.</summary>
    Behind,

    /// <summary>This version of the program can't show an event of the log. What is shown ends before it, and stays so.</summary>
    Broken,
}
