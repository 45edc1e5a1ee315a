using CalCities.Collab.Mail;

namespace CalCities.Collab.Weekly;

internal static class WeeklyHosting
{
    public static IServiceCollection AddLeagueWeek(this IServiceCollection services) =>
        services.AddSingleton<BillsOfWeekReader>().AddSingleton<ComingWeekReader>().AddSingleton<LeagueWeekReader>();

    public static IServiceCollection AddWeeklyMail(this IServiceCollection services) =>
        services.AddSingleton<IMailSource, WeeklyMailSource>().AddSingleton<IMailWriter, WeeklyMailWriter>();
}
