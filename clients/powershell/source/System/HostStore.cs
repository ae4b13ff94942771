// What scripts leave on a host outside the model: registry keys and scheduled tasks. Each entry is a file beside the
// hosts' drives, so all processes that share those drives see it, such as the commands of a remote tool.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.IO;
using System.Management.Automation;
using System.Security.Cryptography;
using System.Text;

namespace Wsfcsim
{
    public sealed class HostStore
    {
        private const int Depth = 5;
        private readonly string _folder;

        public HostStore(string host, string kind) => _folder = $"{Root}/{kind}-{FileName(host)}";

        private static string Root => HostFolders.Root + "/stores";

        // Names ignore case, and may be longer than the name of a file.
        private static string FileName(string name) =>
            BitConverter.ToString(SHA256.HashData(Encoding.UTF8.GetBytes(name.ToUpperInvariant())), 0, 16);

        /// <summary>Resets supplied services, and empties all stores unless they belong to another process.</summary>
        internal static void Clear()
        {
            StandInServices.ForgetChanges();
            if (!HostFolders.IsBorrowed && Directory.Exists(Root))
                Directory.Delete(Root, true);
        }

        public IDictionary<string, object?> Read()
        {
            var entries = new SortedDictionary<string, object?>(StandIn.AnyCase);
            if (Directory.Exists(_folder))
                foreach (string file in Directory.GetFiles(_folder, "*.xml"))
                    try
                    {
                        var pair = (IList)StandIn.Bare(PSSerializer.Deserialize(File.ReadAllText(file)))!;
                        entries[$"{pair[0]}"] = StandIn.Bare(pair[1]);
                    }
                    catch (FileNotFoundException) { } // another process has just removed it
            return entries;
        }

        public void Write(string name, object? value)
        {
            string draft = $"{Directory.CreateDirectory(_folder).FullName}/{Guid.NewGuid()}",
                file = $"{_folder}/{FileName(name)}.xml";
            File.WriteAllText(draft, PSSerializer.Serialize(new[] { name, value }, Depth));
            if (File.Exists(file))
                File.Replace(draft, file, null);
            else
                File.Move(draft, file);
        }

        public void Remove(string name) => File.Delete($"{_folder}/{FileName(name)}.xml");
    }
}
