namespace CalCities.Collab.Elections;

/// <summary>Why a key, an encrypted ballot or a partial decryption is refused.</summary>
public enum BeleniosFault
{
    None,

    /// <summary>Not the compact JSON of the specification, a wrong count of anything, or a proof's number out of range.</summary>
    Malformed,
    TooLarge,
    OtherElection,

    /// <summary>A number that is not in the group, or 1 as a key or credential, whose secret everyone knows.</summary>
    OutsideGroup,
    BadProof,
    BadSignature,
}

/// <summary>A ballot's verdict, with its smart ballot tracker and public credential in decimal; both are empty if refused.</summary>
public sealed record BallotCheck(BeleniosFault Fault, string Tracker, string Credential);
