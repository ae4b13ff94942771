// A PowerShell session on a simulated host: a new runspace, which keeps its state until it is disposed.
#nullable enable
using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;
using System.Reflection;
using System.Threading;

namespace Wsfcsim
{
    internal sealed class HostSession : IDisposable
    {
        private const int StopCheckMilliseconds = 200;
        private static readonly string[] Modules = { "Wsfcsim", "FailoverClusters", "Hyper-V" };
        private static InitialSessionState? _template;

        private readonly string _host;
        private readonly string _endpoint;
        private readonly Runspace _runspace;

        /// <summary>Opens a session that has the functions and aliases of the module Wsfcsim.</summary>
        internal HostSession(string host, PSCmdlet caller)
        {
            StandInFile.RefuseSession();
            _host = host;
            _endpoint = RemoteEndpoint.Of(caller);
            _runspace = RunspaceFactory.CreateRunspace(
                LazyInitializer.EnsureInitialized(ref _template, () =>
                    MakeTemplate(caller.MyInvocation.MyCommand.Module)
                )
            );
            NewRunspaces.Exempt(_runspace);
            _runspace.Open();
            SessionStateProxy state = _runspace.SessionStateProxy;
            state.Applications.Clear(); // a Windows host has none of this machine's programs
            state.SetVariable(RemoteScript.HostVariable, host);
            UserModules.Watch(state.InvokeCommand);
            WindowsPaths.FindScripts(state.InvokeCommand);
            // Runspaces would share the template's dictionary.
            state.SetVariable("PSDefaultParameterValues", new DefaultParameterDictionary());
            HostFolders.AddDrives(state.Drive, state.Provider.GetOne("FileSystem"), host);
            WindowsFolders.UseFoldersOf(host, state);
            RealFolderGuard.NoteSession(_runspace, host);
            state.Drive.New(WSManProvider.MakeDrive(state.Provider), "global");
            RegistryProvider.AddDrive(state.Drive, state.Provider);
        }

        public void Dispose() => _runspace.Dispose();

        private static string FileOf(string module, string suffix) =>
            Path.Combine(Library.Modules, module, module + suffix);

        // Importing modules costs ten times as much as opening a runspace, so the template lists their commands.
        private static InitialSessionState MakeTemplate(PSModuleInfo module)
        {
            InitialSessionState template = InitialSessionState.CreateDefault();
            template.Commands.Remove("Restart-Computer", null);
            template.Commands.Remove("Stop-Computer", null);
            foreach (Type type in typeof(HostSession).Assembly.GetExportedTypes())
                if (type.GetCustomAttribute<CmdletAttribute>() is CmdletAttribute cmdlet)
                {
                    string name = cmdlet.VerbName + "-" + cmdlet.NounName;
                    template.Commands.Add(new SessionStateCmdletEntry(name, type, null));
                    foreach (string alias in type.GetCustomAttributes<AliasAttribute>().SelectMany(a => a.AliasNames))
                        template.Commands.Add(new SessionStateAliasEntry(alias, name));
                }
            template.Providers.Add(new SessionStateProviderEntry(WSManProvider.Name, typeof(WSManProvider), null));
            template.Providers.Add(
                new SessionStateProviderEntry(RegistryProvider.Name, typeof(RegistryProvider), null)
            );
            foreach (FunctionInfo function in module.ExportedFunctions.Values)
                template.Commands.Add(EntryOf(function));
            foreach (AliasInfo alias in module.ExportedAliases.Values)
                template.Commands.Add(new SessionStateAliasEntry(alias.Name, alias.Definition));
            foreach (string name in Modules)
                template.Formats.Add(new SessionStateFormatEntry(FileOf(name, ".Format.ps1xml")));
            foreach (TypeData type in PlaceholderProperties.Types().Append(RealProcesses.WithoutKill()))
                template.Types.Add(new SessionStateTypeEntry(type, false));
            return template;
        }

        // The public constructor parses the function at once, although a block calls few of them.
        private static SessionStateFunctionEntry EntryOf(FunctionInfo function) =>
            typeof(SessionStateFunctionEntry)
                .GetMethod(
                    "GetDelayParsedFunctionEntry",
                    BindingFlags.NonPublic | BindingFlags.Static,
                    null,
                    new[] { typeof(string), typeof(string), typeof(bool) },
                    null
                )
                ?.Invoke(null, new object[] { function.Name, function.Definition, false }) as SessionStateFunctionEntry
            ?? new SessionStateFunctionEntry(function.Name, function.Definition);

        private PowerShell NewShell()
        {
            var shell = PowerShell.Create();
            shell.Runspace = _runspace;
            return shell;
        }

        private void ImportModules()
        {
            using PowerShell shell = NewShell();
            shell
                .AddCommand("Import-Module")
                .AddArgument(Modules.Select(name => FileOf(name, ".psd1")).ToArray())
                .AddParameter("ErrorAction", ActionPreference.Stop)
                .Invoke();
        }

        /// <summary>Runs a block, then writes its output and messages to the caller in their order.</summary>
        /// <remarks>`computerName` becomes the results' PSComputerName, unless it is null.</remarks>
        internal void Invoke(
            PSCmdlet caller,
            RemoteScript script,
            IEnumerable<object?> arguments,
            IEnumerable<object?> input,
            string? computerName
        )
        {
            var values = new RemoteValues();
            foreach (KeyValuePair<string, object?> variable in script.Variables)
                _runspace.SessionStateProxy.SetVariable(variable.Key, values.Send(variable.Value));
            using PowerShell shell = NewShell().AddScript(script.Text);
            foreach (object? argument in arguments)
                shell.AddArgument(values.Send(argument));
            using var sent = new PSDataCollection<object?>(input.Select(values.Send));
            using var output = new PSDataCollection<PSObject>();

            // The caller's pipeline must not run while the block's environment is in place.
            var writes = new ConcurrentQueue<Action>();
            void Forward<T>(PSDataCollection<T> stream, Action<T> write) =>
                stream.DataAdded += (sender, added) => writes.Enqueue(() => write(stream[added.Index]));
            output.DataAdded += (sender, added) =>
            {
                PSObject? copy = RemoteValues.Receive(output[added.Index], computerName);
                writes.Enqueue(() => CommandJob.Write(caller, copy));
            };
            shell.Streams.Error.DataAdded += (sender, added) => ShownErrors.Locate(shell.Streams.Error[added.Index]);
            Forward(shell.Streams.Error, error =>
                CommandJob.WriteError(caller, ErrorRecords.KeepId(error), blockGoesOn: true)
            );
            Forward(shell.Streams.Warning, record => caller.WriteWarning(record.Message));
            Forward(shell.Streams.Verbose, record => caller.WriteVerbose(record.Message));
            Forward(shell.Streams.Information, caller.WriteInformation);
            try
            {
                using var environment = new EnvironmentScope(_runspace, _host);
                RemoteEndpoint.Enter(_endpoint);
                if (script.NeedsModules)
                    ImportModules();
                if (StandInFile.Name != "")
                    using (PowerShell first = NewShell())
                        first.AddScript("[Wsfcsim.StandInFile]::Run($null)").Invoke();
                if (CallerStandIns.PassTo(_runspace))
                    using (PowerShell first = NewShell())
                        first.AddScript("[Wsfcsim.CallerStandIns]::WatchProperties()").Invoke();
                IAsyncResult running = shell.BeginInvoke(sent, output);
                while (!running.AsyncWaitHandle.WaitOne(StopCheckMilliseconds))
                    if (caller.Stopping)
                        shell.Stop();
                shell.EndInvoke(running);
            }
            catch (RuntimeException e)
            {
                writes.Enqueue(() => CommandJob.WriteError(caller, ErrorRecords.KeepId(e.ErrorRecord)));
            }
            foreach (Action write in writes)
                write();
        }
    }
}
