using System.Reflection;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace CalCities.Collab.Testing;

using EndpointCompiler = Func<Delegate, RequestDelegateFactoryOptions, RequestDelegateMetadataResult?, RequestDelegateResult>;

/// <summary>
/// At a host's first request, ASP.NET Core compiles the handlers of all its endpoints, of which a test calls two or three. Hosts in a
/// test's process compile each when it is first called. Hosts that are processes of their own, and those of a long run, are left alone.
/// </summary>
internal static class LazyEndpoints
{
    /// <summary>MapGet and the others cache RequestDelegateFactory.Create in a static field, which this fills first.</summary>
    public static void Install() => typeof(EndpointRouteBuilderExtensions).GetNestedTypes(BindingFlags.NonPublic)
        .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public))
        .Single(field => field.FieldType == typeof(EndpointCompiler) && field.Name.EndsWith("__Create", StringComparison.Ordinal))
        .SetValue(null, (EndpointCompiler)CompileLater);

    private static RequestDelegateResult CompileLater(
        Delegate handler, RequestDelegateFactoryOptions options, RequestDelegateMetadataResult? metadata)
    {
        var compiled = new Lazy<RequestDelegate>(() => RequestDelegateFactory.Create(handler, options, metadata).RequestDelegate);
        return new(http => compiled.Value(http), metadata?.EndpointMetadata ?? []);
    }
}
