using Microsoft.AspNetCore.Hosting;

[assembly: HostingStartup(typeof(CalCities.Collab.ClockStartup))]

namespace CalCities.Collab;

/// <summary>ASP.NET Core calls this before the program adds its own services, which keep a clock that is already there.</summary>
public sealed class ClockStartup : IHostingStartup
{
    public void Configure(IWebHostBuilder builder) => builder.ConfigureServices(TestClock.AddTo);
}
