// The library's answer to a line of the scenario language.  sim/testing/library/wsfcsim.h describes its JSON.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    public sealed class Answer
    {
        private readonly Record _json;
        private IReadOnlyList<IReadOnlyDictionary<string, string>>? _objects;

        /// <summary>Throws if the line was not a valid command, or if there is no cluster.</summary>
        internal Answer(Record json)
        {
            if (!json.Get<bool>("ok"))
                throw ClusterCmdletException.Said(json.Text("error"), json.Get<int>("status"));
            _json = json;
            Values = Items<Record>("values");
            List<Record> types = Items<Record>("types");
            for (int i = 0; i < types.Count; i++)
            {
                int end = i + 1 < types.Count ? types[i + 1].Get<int>("first") : Values.Count;
                for (int k = types[i].Get<int>("first"); k < end; k++)
                    Values[k].ClassName = (string?)types[i]["class"];
            }
            Errors = Items<Record>("errors").ConvertAll(ClusterCmdletException.From);
        }

        private List<T> Items<T>(string name) => (_json[name] as object[])?.Cast<T>().ToList() ?? new List<T>();

        /// <summary>The objects that the command returned.</summary>
        public IReadOnlyList<Record> Values { get; }

        /// <summary>The requests that the cluster refused.</summary>
        public IReadOnlyList<ClusterCmdletException> Errors { get; }

        public bool Refused => Errors.Count > 0;

        /// <summary>The line is a check or an await that does not hold.  Output says why.</summary>
        public bool Failed => _json["failed"] is true;

        /// <summary>Nothing was refused, a control code had no error status, and what the line asserts holds.</summary>
        public bool Succeeded => _json["succeeded"] is true;

        /// <summary>The command's warnings.  They are also a part of Output.</summary>
        public IReadOnlyList<string> Notices => Items<string>("notices");

        /// <summary>The library's warnings.</summary>
        public IReadOnlyList<string> Warnings => Items<string>("warnings");

        /// <summary>Why an assertion that holds may prove less than it seems, or null.</summary>
        internal string? Note => (string?)_json["note"];

        /// <summary>The cluster's clock.</summary>
        public TimeSpan Time => _json.Get<TimeSpan>("time");

        /// <summary>On a server: changes whenever a client loads another scenario or lab.</summary>
        internal long Loads => _json["loads"] == null ? 0 : _json.Get<long>("loads");

        /// <summary>The printed text, for display only.</summary>
        public string Output => _json.Text("output");

        /// <summary>The rows of the printed tables as strings, for scripts written before Values existed.</summary>
        public IReadOnlyList<IReadOnlyDictionary<string, string>> Objects =>
            _objects ??= Items<Record>("objects").ConvertAll(row => row.Names.ToDictionary(name => name, row.Text));

        /// <summary>Throws the first error, if there is one.</summary>
        internal Answer OrThrow() => Refused ? throw Errors[0] : this;
    }
}
