// Registry and cryptographic checkpoints of resources.
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Checkpoints
    {
        // CLCTL_*_REGISTRY_CHECKPOINT and CLCTL_*_CRYPTO_CHECKPOINT
        private const uint AddRegistry = 0x4000A2,
            DeleteRegistry = 0x4000A6,
            GetRegistry = 0xA9,
            AddCrypto = 0x4000AE,
            DeleteCrypto = 0x4000B2,
            GetCrypto = 0xB5;

        private static ClusterResource ResourceOf(object checkpoint) =>
            (checkpoint as ClusterCryptoCheckpoint)?.Resource ?? ((ClusterRegistryCheckpoint)checkpoint).Resource;

        private static string TextOf(object checkpoint) =>
            checkpoint is ClusterCryptoCheckpoint key
                ? $"{key.CryptoType}\\{key.Name}\\{key.Key}"
                : ((ClusterRegistryCheckpoint)checkpoint).Name;

        private static void Send(object checkpoint, uint ofRegistry, uint ofCrypto, string done) =>
            ClusterCmdlet.Ask(
                ResourceOf(checkpoint),
                $"The checkpoint '{TextOf(checkpoint)}' of '{ResourceOf(checkpoint)}' could not be {done}.",
                handle =>
                    handle.Change(
                        checkpoint is ClusterCryptoCheckpoint ? ofCrypto : ofRegistry,
                        Encoding.Unicode.GetBytes(TextOf(checkpoint) + "\0")
                    )
            );

        private static string[] Texts(ClusterHandle handle, uint code) =>
            handle.AskText(code).Split('\0', StringSplitOptions.RemoveEmptyEntries);

        /// <summary>Returns the resource's checkpoints that match the parameters; by default both kinds.</summary>
        private static List<object> Chosen(ClusterCmdlet cmdlet, ClusterResource resource)
        {
            var name = new WildcardPattern(cmdlet.Value("CheckpointName", "*"), WildcardOptions.IgnoreCase);
            bool registry = cmdlet.IsOn("RegistryCheckpoint"),
                crypto = cmdlet.IsOn("CryptoCheckpoint");
            var found = new List<object>();
            ClusterCmdlet.Ask(resource, $"The checkpoints of '{resource}' could not be read.", handle =>
            {
                if (registry || !crypto)
                    found.AddRange(
                        Texts(handle, GetRegistry)
                            .Where(name.IsMatch)
                            .Select(text => new ClusterRegistryCheckpoint { Resource = resource, Name = text })
                    );
                if (crypto || !registry)
                    found.AddRange(
                        Texts(handle, GetCrypto)
                            .Select(text => text.Split('\\', 3))
                            .Where(parts => name.IsMatch(parts[1]))
                            .Select(parts => new ClusterCryptoCheckpoint
                            {
                                Resource = resource,
                                CryptoType = parts[0],
                                Name = parts[1],
                                Key = parts[2],
                            })
                    );
                return ClusApi.Success;
            });
            return found;
        }

        internal static void Get(ClusterCmdlet cmdlet) =>
            cmdlet.Each(
                cmdlet.Has("ResourceName") || cmdlet.HasTarget
                    ? cmdlet.Resources("ResourceName")
                    : ClusterHandle
                        .NamesOf(cmdlet.ClusterName, ClusApi.EnumResource)
                        .Select(name => new ClusterResource(name, cmdlet.ClusterName)),
                resource => cmdlet.WriteObject(Chosen(cmdlet, resource), true)
            );

        internal static void Add(ClusterCmdlet cmdlet) => cmdlet.Each(cmdlet.Resources("ResourceName"), resource =>
            {
                if (cmdlet.Has("RegistryCheckpoint") == cmdlet.Has("CryptoCheckpointName"))
                    throw new ClusterCmdletException(
                        "Add-ClusterCheckpoint needs either -RegistryCheckpoint or -CryptoCheckpointName.",
                        ClusApi.InvalidParameter
                    );
                object checkpoint = cmdlet.Has("RegistryCheckpoint")
                    ? (object)
                        new ClusterRegistryCheckpoint
                        {
                            Resource = resource,
                            Name = cmdlet.Value<string>("RegistryCheckpoint"),
                        }
                    : new ClusterCryptoCheckpoint
                    {
                        Resource = resource,
                        Name = cmdlet.Value<string>("CryptoCheckpointName"),
                        CryptoType = cmdlet.Value<string>("CryptoCheckpointType"),
                        Key = cmdlet.Value<string>("CryptoCheckpointKey"),
                    };
                Send(checkpoint, AddRegistry, AddCrypto, "added");
                cmdlet.WriteObject(checkpoint);
            });

        private static void Delete(object checkpoint) => Send(checkpoint, DeleteRegistry, DeleteCrypto, "removed");

        internal static void Remove(ClusterCmdlet cmdlet)
        {
            if (cmdlet.Input is ClusterRegistryCheckpoint || cmdlet.Input is ClusterCryptoCheckpoint)
            {
                if (cmdlet.ShouldProcess(TextOf(cmdlet.Input)))
                    Delete(cmdlet.Input);
                return;
            }
            string name = cmdlet.Value("CheckpointName", "*");
            cmdlet.Each(cmdlet.Resources("ResourceName"), resource =>
            {
                List<object> chosen = Chosen(cmdlet, resource);
                if (chosen.Count == 0 && !WildcardPattern.ContainsWildcardCharacters(name))
                    throw new ClusterCmdletException($"'{resource}' has no checkpoint '{name}'.", ClusApi.NotFound);
                cmdlet.Each(chosen, Delete);
            });
        }
    }
}
