using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using CalCities.Collab.Accounts;
using Microsoft.AspNetCore.Identity;

namespace CalCities.Collab.SignIn;

/// <summary>
/// The user handle that a device stores with a passkey. Identity uses the account's id, but an older id is a plain hash of an address,
/// which Web Authentication forbids (section 14.6.1). So devices get a keyed handle, which is swapped back for Identity.
/// </summary>
internal sealed class PasskeyHandles(UserManager<Account> users, IAccountBook book)
{
    /// <summary>Identity's options for a new passkey, with the handle in place of the account's id.</summary>
    public async Task<string> ToDevice(string options, string account)
    {
        var json = JsonNode.Parse(options)!;
        json["user"]!["id"] = await HandleOf(account);
        return json.ToJsonString();
    }

    /// <summary>A device's answer, with the account's id in place of its handle. Any other answer is left for Identity to judge.</summary>
    public async Task<string> FromDevice(string credential)
    {
        try
        {
            var json = JsonNode.Parse(credential);
            var (id, handle) = ((string?)json?["id"], (string?)json?["response"]?["userHandle"]);
            var account = id is null ? null : await users.FindByPasskeyIdAsync(Base64Url.DecodeFromChars(id));
            if (account is null || handle != await HandleOf(account.Id))
                return credential;
            json!["response"]!["userHandle"] = Encode(account.Id);
            return json.ToJsonString();
        }
        catch (Exception failure) when (failure is JsonException or FormatException or InvalidOperationException or ArgumentException)
        {
            return credential;
        }
    }

    private async Task<string> HandleOf(string account) => Encode((await book.KeyForIds()).Digest($"passkey {account}"));

    private static string Encode(string text) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(text));
}
