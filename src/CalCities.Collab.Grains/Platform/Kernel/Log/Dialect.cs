using System.Data;
using System.Text.Json;
using Dapper;
using Microsoft.Data.Sqlite;

namespace CalCities.Collab.Kernel.Log;

/// <summary>What the dialects spell differently and Dapper doesn't hide.</summary>
internal static class Dialect
{
    static Dialect()
    {
        SqlMapper.AddTypeHandler(new ArrayParameter<string>());
        SqlMapper.AddTypeHandler(new ArrayParameter<int>());
        SqlMapper.AddTypeHandler(new ArrayParameter<long>());
    }

    /// <summary>The condition that a column is among the values of a parameter: an array of strings or integers, of any length.</summary>
    public static string Among(bool isPostgres, string column, string parameter) =>
        isPostgres ? $"{column} = any({parameter})" : $"{column} in (select value from json_each({parameter}))";

    /// <summary>SQLite has no arrays. Dapper would make a parameter of each value, and binding those takes quadratic time.</summary>
    private sealed class ArrayParameter<T> : SqlMapper.TypeHandler<T[]>
    {
        public override void SetValue(IDbDataParameter parameter, T[]? value) =>
            parameter.Value = parameter is SqliteParameter ? JsonSerializer.Serialize(value) : value;

        public override T[] Parse(object value) => (T[])value;
    }
}
