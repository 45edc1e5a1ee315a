using System.Reflection;
using CalCities.Collab.Api;
using CalCities.Collab.Architecture;
using CalCities.Collab.Contributions;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;

namespace CalCities.Collab.Security;

public sealed class WebRightsTests
{
    private static readonly RightsTable Rights = PageLibraries.Rights;

    /// <summary>All that the program answers, mapped as Program.cs maps it but not started.</summary>
    [Fact, Everyday]
    public async Task Every_address_of_the_program_stands_in_the_table_once()
    {
        await using var app = Program.Build(["--Demo:Enabled=true", $"--ConnectionStrings:Hub=Data Source={Path.Combine(Path.GetTempPath(), Guid.NewGuid().ToString("N"))}"]);

        var problems = (
            from source in ((IEndpointRouteBuilder)app).DataSources
            from endpoint in source.Endpoints.OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["GET"]
            let act = RightsGate.ActOf(endpoint, method)
            let rowCount = Rights.Of(act).Length
            where method != "OPTIONS" && rowCount != 1
            select $"\"{act}\" is in {rowCount} rows. Put it in exactly one, in its slice's IRights class.").Distinct().ToList();

        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }

    /// <summary>A static page takes its own forms, through PostForm.</summary>
    [Fact]
    public async Task Only_signing_in_files_and_programs_have_endpoints_that_take_a_post_and_each_form_needs_its_token()
    {
        string[] signingIn =
        [
            "/invitation", "/me/passkeys", "/me/passkeys/options", "/signin/code", "/signin/demo", "/signin/link", "/signin/mail",
            "/signin/passkey", "/signin/passkey/options", "/signout",
        ];
        string[] downloads = ["/admin/year/download", "/cities/{slug}/record/download", "/letters/{bill}/record", "/me/record/download"];
        // The upload checks the form's token itself, as the file arrives. The others take JSON, or have a secret in their address.
        string[] withoutToken =
        [
            "/admin/imports/upload", "/api/v1/bills/{id}/commands", "/api/v1/groups/{id}/commands", "/api/v1/lists/{id}/commands",
            "/api/v1/threads/{id}/commands", "/inbox/stop/{token}", "/me/devices/renew",
        ];
        var database = Path.Combine(Path.GetTempPath(), Guid.NewGuid().ToString("N"));
        await using var app = Program.Build(["--Demo:Enabled=true", $"--ConnectionStrings:Hub=Data Source={database}"]);

        var byNeedOfToken = ((IEndpointRouteBuilder)app).DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<ComponentTypeMetadata>() is null)
            .Where(endpoint => endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Except(["GET", "HEAD"]).Any() is true)
            .ToLookup(
                endpoint => endpoint.Metadata.GetMetadata<IAntiforgeryMetadata>() is { RequiresValidation: true },
                endpoint => endpoint.RoutePattern.RawText);

        Assert.Equal(withoutToken, byNeedOfToken[false].Order(StringComparer.Ordinal));
        Assert.Equal(
            signingIn.Concat(downloads).Concat(["/briefings/{id}/acts", "/presses"]).Order(StringComparer.Ordinal),
            byNeedOfToken[true].Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_right_to_a_page_or_an_endpoint_is_declared_in_its_own_slice()
    {
        var database = Path.Combine(Path.GetTempPath(), Guid.NewGuid().ToString("N"));
        await using var app = Program.Build(["--Demo:Enabled=true", $"--ConnectionStrings:Hub=Data Source={database}"]);
        var declaredIn = (from type in PageLibraries.Types
                          where typeof(IRights).IsAssignableFrom(type)
                          from row in (ImmutableArray<Right>)type.GetProperty(nameof(IRights.Rows))!.GetValue(null)!
                          from act in row.Acts
                          select (act, Slice: Naming.SliceOf(type))).ToLookup(pair => pair.act, pair => pair.Slice, StringComparer.Ordinal);

        Assert.Empty(from source in ((IEndpointRouteBuilder)app).DataSources
                     from endpoint in source.Endpoints.OfType<RouteEndpoint>()
                     let handler = endpoint.Metadata.GetMetadata<ComponentTypeMetadata>()?.Type
                         ?? endpoint.Metadata.GetMetadata<MethodInfo>()?.DeclaringType
                     where handler is not null && PageLibraries.Types.Contains(handler)
                     from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["GET"]
                     let act = RightsGate.ActOf(endpoint, method)
                     from slice in declaredIn[act]
                     where slice != Naming.SliceOf(handler)
                     select $"{act} is answered in {handler.Namespace}, but its right is in {slice}");
    }

    /// <summary>A form that another site's page sends with a member's cookie does nothing: programs, who have no cookie, are the exception; and mail programs, who stop a kind of mail by a secret in the address (RFC 8058). An uploaded extract asks for it itself, before a gigabyte is written: ImportsPageTests sees it.</summary>
    [Fact]
    public async Task Everything_in_the_program_that_changes_something_asks_for_its_forms_token()
    {
        await using var app = Program.Build(["--Demo:Enabled=true", $"--ConnectionStrings:Hub=Data Source={Path.Combine(Path.GetTempPath(), Guid.NewGuid().ToString("N"))}"]);

        Assert.Equal([], from endpoint in ((IEndpointRouteBuilder)app).DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>()
                         let methods = endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? []
                         where methods.Any(method => method is not ("GET" or "HEAD" or "OPTIONS"))
                         where endpoint.Metadata.GetMetadata<Microsoft.AspNetCore.Antiforgery.IAntiforgeryMetadata>() is not { RequiresValidation: true }
                         let path = $"/{endpoint.RoutePattern.RawText!.TrimStart('/')}"
                         where !OriginCheck.IsLive(path) && !path.StartsWith("/api/v1/", StringComparison.Ordinal) && path is not ("/inbox/stop/{token}" or "/admin/imports/upload")
                         where path != "/me/devices/renew"   // a service worker has no form; it sends JSON, and its origin is checked
                         select path);
    }

    [Fact]
    public void Every_method_of_the_hub_for_programs_stands_in_the_table() =>
        Assert.Empty(from method in typeof(LiveHub).GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
                     where !method.IsVirtual && !method.IsSpecialName && Rights.Of($"hub {method.Name}").IsEmpty
                     select method.Name);

    /// <summary>Within a circuit no request is made from page to page, so the gate sees none: a page that not everyone may open is one that circuits don't route to.</summary>
    [Fact]
    public void A_page_that_only_some_may_open_is_not_reached_from_within_a_circuit() =>
        Assert.Empty(from type in PageLibraries.Types
                     from route in type.GetCustomAttributes<RouteAttribute>()
                     where type.GetCustomAttribute<ExcludeFromInteractiveRoutingAttribute>() is null
                     from row in Rights.Of($"page {route.Template}")
                     where (row.May & Relations.Everyone) != Relations.Everyone || row.Never != ActorKinds.Nobody
                     select route.Template);
}
