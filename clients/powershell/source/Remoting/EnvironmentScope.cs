// Environment variables and the working directory belong to the process, so a block's changes must be undone.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation.Runspaces;

namespace Wsfcsim
{
    /// <summary>The time in which a runspace runs a block as a simulated host.</summary>
    internal sealed class EnvironmentScope : IDisposable
    {
        private static readonly List<EnvironmentScope> Open = new List<EnvironmentScope>();

        private readonly Runspace _runspace;
        private IDictionary _variables;
        private string _directory;

        internal EnvironmentScope(Runspace runspace, string host)
        {
            _runspace = runspace;
            lock (Open)
            {
                _variables = Environment.GetEnvironmentVariables();
                _directory = Environment.CurrentDirectory;
                Open.Add(this);
                Library.Visit(runspace, host);
                WindowsFolders.UseFoldersOf(host);
                HostVariables.SetPlatform();
                TellRehearsal(host);
            }
        }

        public void Dispose()
        {
            lock (Open)
            {
                int index = Open.IndexOf(this);
                Open.RemoveAt(index);
                bool nested = index > 0 && Open[index - 1]._runspace == Runspace.DefaultRunspace;
                // A block that runs beside this one keeps its variables: the last one to end restores them.
                if (index < Open.Count)
                    (Open[index]._variables, Open[index]._directory) = (_variables, _directory);
                else if (index == 0 || nested)
                    Restore();
                Library.Visit(_runspace, null);
                TellRehearsal("");
            }
        }

        // Of several blocks at once, the rehearsal could not tell which one acts.
        private static void TellRehearsal(string host) =>
            Rehearsal.Tell("visits", Open.Count == 1 && !Library.IsJob ? host : "");

        private void Restore()
        {
            IEnumerable<string> current = Environment.GetEnvironmentVariables().Keys.Cast<string>();
            foreach (string name in current.Union(_variables.Keys.Cast<string>()))
                if (Environment.GetEnvironmentVariable(name) != (string?)_variables[name])
                    Environment.SetEnvironmentVariable(name, (string?)_variables[name]);
            if (System.IO.Directory.Exists(_directory))
                Environment.CurrentDirectory = _directory;
        }
    }
}
