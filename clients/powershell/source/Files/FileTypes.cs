// [IO.File], [IO.Directory] and [IO.Path] for scripts.  They are generated at import, so that they have every method
// and overload of the running version of .NET.
#nullable enable
using System;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Reflection.Emit;

namespace Wsfcsim.Windows
{
    internal static class FileTypes
    {
        private static readonly string[] PathParameters =
        {
            "path",
            "linkPath",
            "sourceFileName",
            "destFileName",
            "destinationFileName",
            "destinationBackupFileName",
            "sourceDirName",
            "destDirName",
        };

        private static readonly MethodInfo ToRealPath = typeof(WindowsPaths).GetMethod(nameof(WindowsPaths.ForDotNet))!;

        internal static (string Name, Type Replacement)[] Make()
        {
            ModuleBuilder module = AssemblyBuilder
                .DefineDynamicAssembly(new AssemblyName("Wsfcsim.FileTypes"), AssemblyBuilderAccess.Run)
                .DefineDynamicModule("Wsfcsim.FileTypes");
            return Array.ConvertAll(new[] { typeof(File), typeof(Directory), typeof(Path) }, original =>
                ("IO." + original.Name, Copy(module, original))
            );
        }

        private static Type Copy(ModuleBuilder module, Type original)
        {
            const BindingFlags Members = BindingFlags.Public | BindingFlags.Static;
            TypeBuilder type = module.DefineType(
                "Wsfcsim.Windows.Host" + original.Name,
                TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed
            );
            foreach (MethodInfo method in original.GetMethods(Members))
                AddMethod(type, method);
            FieldInfo[] fields = original.GetFields(Members);
            foreach (FieldInfo field in fields)
                type.DefineField(field.Name, field.FieldType, FieldAttributes.Public | FieldAttributes.Static);
            Type copy = type.CreateTypeInfo()!;
            foreach (FieldInfo field in fields)
                copy.GetField(field.Name)!.SetValue(null, field.GetValue(null));
            return copy;
        }

        // A method of Path calls its counterpart in PathMethods.  The others get real paths as their arguments.
        private static void AddMethod(TypeBuilder type, MethodInfo original)
        {
            ParameterInfo[] parameters = original.GetParameters();
            Type[] types = Array.ConvertAll(parameters, parameter => parameter.ParameterType);
            bool isOfPath = original.DeclaringType == typeof(Path);
            MethodBuilder method = type.DefineMethod(
                original.Name,
                MethodAttributes.Public | MethodAttributes.Static,
                original.ReturnType,
                types
            );
            ILGenerator code = method.GetILGenerator();
            foreach (ParameterInfo parameter in parameters)
            {
                ParameterBuilder copy = method.DefineParameter(
                    parameter.Position + 1,
                    parameter.Attributes & ~ParameterAttributes.HasDefault,
                    parameter.Name
                );
                if (parameter.IsOptional && parameter.DefaultValue != null)
                    copy.SetConstant(parameter.DefaultValue);
                if (parameter.ParameterType.IsArray && parameter.IsDefined(typeof(ParamArrayAttribute)))
                    copy.SetCustomAttribute(
                        new CustomAttributeBuilder(
                            typeof(ParamArrayAttribute).GetConstructor(Type.EmptyTypes)!,
                            Array.Empty<object>()
                        )
                    );
                code.Emit(OpCodes.Ldarg_S, (byte)parameter.Position);
                if (!isOfPath && parameter.ParameterType == typeof(string) && PathParameters.Contains(parameter.Name))
                    code.Emit(OpCodes.Call, ToRealPath);
            }
            code.Emit(
                OpCodes.Call,
                (isOfPath ? typeof(PathMethods).GetMethod(original.Name, types) : null) ?? original
            );
            code.Emit(OpCodes.Ret);
        }
    }
}
