namespace CalCities.Collab.Mail;

/// <summary>No mail can go, whichever it is. The message names the cause and the setting, then what the other side said.</summary>
internal sealed class MailSetupException(string advice, string said = "")
    : Exception(string.IsNullOrWhiteSpace(said) ? advice : $"{advice} ({said.ReplaceLineEndings(" ").Trim()})");
