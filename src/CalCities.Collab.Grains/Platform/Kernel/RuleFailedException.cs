namespace CalCities.Collab.Kernel;

/// <summary>
/// Pure domain code threw: a decider, a policy or a deadline. That is a bug and never an outage, so waiting doesn't help.
/// The message is only the type of the original exception, whose own message may quote what a member wrote.
/// </summary>
[GenerateSerializer, Alias("kernel.rule-failed")]
internal sealed class RuleFailedException(string message, Exception innerException) : Exception(message, innerException)
{
    /// <summary>Runs code that does no I/O, and wraps whatever it throws.</summary>
    public static T WrapFailures<T>(Func<T> pureCode)
    {
        try
        {
            return pureCode();
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            throw new RuleFailedException(failure.GetType().Name, failure);
        }
    }

    /// <summary>Finds one among an exception and its causes.</summary>
    public static RuleFailedException? In(Exception? failure) =>
        failure is null ? null : failure as RuleFailedException ?? In(failure.InnerException);
}
