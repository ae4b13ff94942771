// The PowerShell that --keep-powershell keeps alive. For each command it runs pwsh's own entry point again, so that
// arguments, streams and exit codes mean what they mean to a new process. host_pwsh.c sends the commands.
#nullable enable
using System;
using System.Collections;
using System.IO;
using System.Linq;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading;

namespace Wsfcsim
{
    public static class KeptPowerShell
    {
        // Each command leaves an assembly or two behind, which .NET cannot unload.
        private const int CommandsMax = 200;
        private const int StackBytes = 16 << 20;

        /// <summary>True in the runspace that only calls Serve, where nobody would see an error.</summary>
        internal static bool IsStarting { get; private set; } =
            Environment.GetCommandLineArgs().Last() == "[Wsfcsim.KeptPowerShell]::Serve()";

        /// <summary>Takes commands from the socket that is the standard input.</summary>
        public static void Serve()
        {
            // At its end a host closes all runspaces that it finds, and must not find this one.
            ((IDictionary)FieldOfRunspaces("s_runspaceDictionary").GetValue(null)!).Remove(Runspace.DefaultRunspace.Id);
            IsStarting = false;
            int channel = Descriptors.TakeInput();
            IDictionary variables = Environment.GetEnvironmentVariables();
            for (int count = 1; Descriptors.ReceiveStreams(channel) is string[] message; count++)
            {
                int variablesEnd = Array.IndexOf(message, "");
                Restore(variables);
                foreach (string[] parts in message.Take(variablesEnd).Skip(1).Select(one => one.Split('=', 2)))
                    Environment.SetEnvironmentVariable(parts[0], parts[1]);
                Directory.SetCurrentDirectory(message[0]);
                Environment.ExitCode = Run(message.Skip(variablesEnd + 1).ToArray());
                if (count == CommandsMax)
                    Environment.Exit(Environment.ExitCode);
                Gaps.EndCommand();
                ModuleStart.ReportAtExit();
                Descriptors.ReleaseStreams();
                Descriptors.Answer(channel);
            }
        }

        private static void Restore(IDictionary variables)
        {
            foreach (string name in Environment.GetEnvironmentVariables().Keys)
                Environment.SetEnvironmentVariable(name, null);
            foreach (DictionaryEntry variable in variables)
                Environment.SetEnvironmentVariable((string)variable.Key, (string?)variable.Value);
        }

        private static int Run(string[] arguments)
        {
            int code = 0;
            string[]? inner = InnerCall(arguments);
            Console.InputEncoding = Console.OutputEncoding = new UTF8Encoding(false); // this also drops Console.In
            WindowsLineEnds.InstallIfWanted();
            Library.Reattach();
            // This thread belongs to the runspace that called Serve.
            var thread = new Thread(() => code = StartHost(inner ?? arguments), StackBytes);
            thread.Start();
            thread.Join();
            return inner != null && code != 0 ? 1 : code;
        }

        // Over WinRM, ansible-core 2.14 encodes each call of PowerShell as the script of another one. That script would
        // start a new process, and exit with 0 or 1.
        private static string[]? InnerCall(string[] arguments)
        {
            const int ConfigurationLength = 2;
            if (arguments.Length < 2 || arguments[arguments.Length - 2] != "-EncodedCommand")
                return null;
            string encoded = arguments[arguments.Length - 1];
            if (encoded.Length % 4 != 0 || !Regex.IsMatch(encoded, @"^[A-Za-z0-9+/]+={0,2}\z"))
                return null;
            Match call = Regex.Match(
                Encoding.Unicode.GetString(Convert.FromBase64String(encoded)),
                @"^PowerShell (-NoProfile -NonInteractive -ExecutionPolicy \w+ -EncodedCommand [A-Za-z0-9+/=]+)\z"
            );
            return call.Success
                ? arguments.Take(ConfigurationLength).Concat(call.Groups[1].Value.Split(' ')).ToArray()
                : null;
        }

        // The host can start only once, so each command gets a copy of its assembly, and PowerShell must forget the
        // runspace of the last one.
        private static int StartHost(string[] arguments)
        {
            FieldOfRunspaces("s_primaryRunspace").SetValue(null, null);
            string file = Assembly.Load("Microsoft.PowerShell.ConsoleHost").Location;
            Assembly host = new AssemblyLoadContext("command").LoadFromAssemblyPath(file);
            MethodInfo start = host.GetType("Microsoft.PowerShell.UnmanagedPSEntry", true)!
                .GetMethod("Start", new[] { typeof(string[]), typeof(int) })!;
            return (int)start.Invoke(null, new object[] { arguments, arguments.Length })!;
        }

        private static FieldInfo FieldOfRunspaces(string name) =>
            typeof(Runspace).GetField(name, BindingFlags.NonPublic | BindingFlags.Static)
            ?? throw new NotSupportedException(
                $"--keep-powershell needs Runspace.{name}, which this PowerShell lacks."
            );
    }
}
