using System.Buffers.Binary;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace CalCities.Collab.Testing;

/// <summary>
/// The constructor of Orleans' Catalog calls GC.GetTotalMemory(true) and drops the result. That forces at least two full collections for
/// each host, which stop every test in the process and take a third of the grain tests' time. Hosts of tests run a copy of the
/// constructor without that call. Hosts that are processes of their own, and all hosts in a long run, use the original.
/// </summary>
internal static class OrleansCatalog
{
    private static readonly Type Catalog = typeof(Silo).Assembly.GetType("Orleans.Runtime.Catalog", throwOnError: true)!;
    private static readonly ConstructorInfo Original = Catalog.GetConstructors().Single();
    private static readonly Type[] Parameters = [.. Original.GetParameters().Select(parameter => parameter.ParameterType)];
    private static readonly DynamicMethod Copy = CopyConstructor();

    public static void SkipForcedCollection(IServiceCollection services) =>
        services.Replace(ServiceDescriptor.Singleton(Catalog, Make));

    private static object Make(IServiceProvider provider)
    {
        var catalog = RuntimeHelpers.GetUninitializedObject(Catalog);
        Copy.Invoke(null, [catalog, .. Parameters.Select(provider.GetRequiredService)]);
        return catalog;
    }

    private static DynamicMethod CopyConstructor()
    {
        var opCodes = typeof(OpCodes).GetFields().Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value);
        var copy = new DynamicMethod(Catalog.Name, typeof(void), [Catalog, .. Parameters], Catalog, skipVisibility: true);
        var (info, body) = (copy.GetDynamicILInfo(), Original.GetMethodBody()!);
        var il = body.GetILAsByteArray()!;
        for (var at = 0; at < il.Length;)
        {
            var code = opCodes[il[at] == 0xFE ? BinaryPrimitives.ReadInt16BigEndian(il.AsSpan(at)) : il[at]];
            var operand = il.AsSpan(at + code.Size, SizeOf(code.OperandType));
            if (IsToken(code.OperandType))
                BinaryPrimitives.WriteInt32LittleEndian(operand, TokenInCopy(info, BinaryPrimitives.ReadInt32LittleEndian(operand)));
            at += code.Size + operand.Length;
        }

        var locals = SignatureHelper.GetLocalVarSigHelper();
        foreach (var local in body.LocalVariables)
            locals.AddArgument(local.LocalType);
        info.SetLocalSignature(locals.GetSignature());
        info.SetCode(il, body.MaxStackSize);
        return copy;
    }

    private static int TokenInCopy(DynamicILInfo info, int token) => Catalog.Module.ResolveMember(token) switch
    {
        MethodInfo { Name: nameof(GC.GetTotalMemory) } => info.GetTokenFor(((Func<bool, long>)NoCollection).Method.MethodHandle),
        MethodBase method => info.GetTokenFor(method.MethodHandle, method.DeclaringType!.TypeHandle),
        Type type => info.GetTokenFor(type.TypeHandle),
        var field => info.GetTokenFor(((FieldInfo)field!).FieldHandle, field.DeclaringType!.TypeHandle),
    };

    private static long NoCollection(bool _) => 0;

    private static bool IsToken(OperandType operand) =>
        operand is OperandType.InlineMethod or OperandType.InlineField or OperandType.InlineType or OperandType.InlineTok;

    private static int SizeOf(OperandType operand) => operand switch
    {
        OperandType.InlineNone => 0,
        OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
        OperandType.InlineBrTarget or OperandType.InlineI => 4,
        _ when IsToken(operand) => 4,
        _ => throw new NotSupportedException($"This version of Orleans has an operand of the kind {operand} in the Catalog's constructor."),
    };
}
