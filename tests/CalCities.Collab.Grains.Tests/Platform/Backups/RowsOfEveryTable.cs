using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Backups;

/// <summary>Fills the tables that a short debate leaves empty, so that a backup has something of each to keep.</summary>
internal static class RowsOfEveryTable
{
    public static Task Add(IHubDatabase database)
    {
        // A file as earlier releases stored it.
        var text = Encoding.UTF8.GetBytes("The people of the State of California do enact as follows:");
        var hash = Convert.ToHexStringLower(SHA256.HashData(text));
        var anything = string.Concat(Enumerable.Range(1, 0x2000).Select(c => (char)c)) + "\\N \\. 🗳️";
        return database.Write((connection, transaction) => connection.ExecuteAsync(
            """
            insert into texts (hash, body) values (@hash, @text);
            insert into audit (at, actor, action, detail) values (1, 'clerk', 'signed-in', @anything), (2, 'clerk', '', '');
            insert into reply_keys values ('secret', 'eq-chair', 'thread/bins', 'stamp');
            insert into legal_hold values (1, 4);
            insert into paused_passkeys values (@text);
            insert into sent_notices values ('member', 'email', 1, 0, 4);
            insert into sent_mail values ('secret', 'hash', 4, @anything);
            insert into message_id_key values (1, '00112233445566778899aabbccddeeff');
            insert into incoming_mail values ('m-1', 4, '', 'mayor@davis.example', @anything);
            insert into data_protection_keys (name, xml) values ('key-1', '<key />');
            insert into refused_policy_commands (command, policy, stream, code, sentence, at)
                values ('when:1', 'when', 'thread/bins', 'NotOpen', 'It is closed.', 3);
            insert into parked_steps values ('when', 1, 0, 'thread/bins', null, 'JsonException', 3)
            """, new { hash, text, anything }, transaction));
    }
}
