// Cmdlets that get and set the private properties, owners and dependencies of a cluster object.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>The private properties of an object.</summary>
    internal static class Parameters
    {
        private static ClusterObject Target(ClusterCmdlet cmdlet) =>
            cmdlet.Input as ClusterObject
            ?? (
                cmdlet.Has("InputObject")
                    ? throw new ClusterCmdletException(
                        "An object of the cluster is expected.",
                        ClusApi.InvalidParameter
                    )
                    : new Cluster(cmdlet.ClusterName)
            );

        internal static void Get(ClusterCmdlet cmdlet)
        {
            ClusterObject target = Target(cmdlet);
            List<Property> all;
            try
            {
                using (ClusterHandle handle = target.Open())
                    all = handle.Properties(true).ToList();
            }
            catch (ClusterCmdletException e)
            {
                throw e.About($"The properties of '{target}' could not be read.");
            }
            cmdlet.Each(cmdlet.Texts("Name") ?? new List<string> { "*" }, name =>
            {
                var pattern = new WildcardPattern(name, WildcardOptions.IgnoreCase);
                List<Property> found = all.Where(property => pattern.IsMatch(property.Name)).ToList();
                if (found.Count == 0 && !WildcardPattern.ContainsWildcardCharacters(name))
                    throw new ClusterCmdletException($"'{target}' has no property '{name}'.", ClusApi.InvalidParameter);
                foreach (Property property in found)
                    cmdlet.WriteObject(
                        new ClusterParameter
                        {
                            ClusterObject = target,
                            Name = property.Name,
                            Value = name == "*" ? property.Value : UnfilledProperties.Read(target, property, all),
                            ParameterType = property.Type,
                            IsReadOnly = property.ReadOnly,
                        }
                    );
            });
        }

        internal static void Set(ClusterCmdlet cmdlet)
        {
            if (!cmdlet.Has("Name") && !cmdlet.Has("Value") && !cmdlet.Has("Multiple"))
            {
                List<object> inputs = Lines.Items(cmdlet.Input).ToList();
                if (inputs.Count > 0 && inputs.All(input => input is ClusterParameter { ClusterObject: { } }))
                {
                    inputs.ForEach(input => cmdlet.Collect((ClusterParameter)input, all => SetTogether(cmdlet, all)));
                    return;
                }
            }
            ClusterObject target = cmdlet.Input is ClusterParameter given ? given.ClusterObject : Target(cmdlet);
            IEnumerable<KeyValuePair<string, object>> wanted = cmdlet.Has("Multiple")
                ? cmdlet
                    .Value<Hashtable>("Multiple")
                    .Cast<DictionaryEntry>()
                    .Select(pair => new KeyValuePair<string, object>(pair.Key.ToString(), pair.Value))
                : new[]
                {
                    new KeyValuePair<string, object>(
                        cmdlet.Value<string>("Name") ?? (cmdlet.Input as ClusterParameter)?.Name,
                        cmdlet.Value<object>("Value")
                    ),
                };
            Set(cmdlet, target, wanted);
        }

        // One request for each object: values such as an address and its mask are only valid together.
        private static void SetTogether(ClusterCmdlet cmdlet, IEnumerable<ClusterParameter> parameters) =>
            cmdlet.Each(parameters.GroupBy(one => one.ClusterObject), group =>
                Set(cmdlet, group.Key, group.Select(one => new KeyValuePair<string, object>(one.Name, one.Value)))
            );

        private static void Set(
            ClusterCmdlet cmdlet,
            ClusterObject target,
            IEnumerable<KeyValuePair<string, object>> wanted
        )
        {
            string sentence = $"The properties of '{target}' could not be set.";
            int status;
            try
            {
                using (ClusterHandle handle = target.Open())
                {
                    List<Property> there = handle.Properties(true).ToList();
                    status = handle.Set(
                        true,
                        wanted.Select(pair => Change(cmdlet, there, pair.Key, pair.Value)).ToArray()
                    );
                }
            }
            catch (ClusterCmdletException e)
            {
                throw e.About(sentence);
            }
            if (status == ClusApi.PropertiesStored)
                cmdlet.WriteWarning(
                    $"The properties of '{target}' were stored. Some take effect when it next comes online."
                );
            else if (status != ClusApi.Success)
                throw new ClusterCmdletException(sentence, status);
        }

        private static Property Change(ClusterCmdlet cmdlet, List<Property> there, string name, object value)
        {
            Property found = there.Find(property => ClusterObject.Same(property.Name, name));
            bool deletes = cmdlet.IsOn("Delete");
            if (name == null || (found == null && !cmdlet.IsOn("Create")) || (value == null && !deletes))
                throw new ClusterCmdletException(null, ClusApi.InvalidParameter);
            return new Property
            {
                Name = found?.Name ?? name,
                Type = found?.Type ?? PropertyList.TypeOf(value),
                Value = deletes ? null : value,
            };
        }
    }

    /// <summary>Preferred owners of a group, possible owners of a resource.</summary>
    internal static class Owners
    {
        private static ClusterObject Target(ClusterCmdlet cmdlet)
        {
            if (cmdlet.Input is ClusterGroup || cmdlet.Input is ClusterResource)
                return (ClusterObject)cmdlet.Input;
            if (cmdlet.Input is ClusterSharedVolume volume)
                return new ClusterResource(volume.ObjectName, volume.ClusterName);
            string group = cmdlet.Value<string>("Group"),
                resource = cmdlet.Value<string>("Resource");
            if ((group == null) == (resource == null))
                throw new ClusterCmdletException(
                    $"{cmdlet.CmdletName} needs a group or a resource: -Group or -Resource.",
                    ClusApi.InvalidParameter
                );
            return group != null
                ? (ClusterObject)new ClusterGroup(group, cmdlet.ClusterName)
                : new ClusterResource(resource, cmdlet.ClusterName);
        }

        internal static void Get(ClusterCmdlet cmdlet)
        {
            ClusterObject target = cmdlet.Has("ResourceType")
                ? new ClusterResourceType(cmdlet.Value("ResourceType", ""), cmdlet.ClusterName)
                : cmdlet.Input as ClusterResourceType ?? Target(cmdlet);
            try
            {
                List<string> names = (target as ClusterGroup)?.PreferredOwners()
                    ?? (target as ClusterResourceType)?.PossibleOwners()
                    ?? ((ClusterResource)target).PossibleOwners();
                cmdlet.WriteObject(
                    new ClusterOwnerNodeList
                    {
                        ClusterObject = target,
                        OwnerNodes = names.Select(name => new ClusterNode(name, target.ClusterName)).ToList(),
                    }
                );
            }
            catch (ClusterCmdletException e)
            {
                throw e.About($"The owners of '{target}' could not be read.");
            }
        }
    }

    /// <summary>The dependencies of a resource on other resources.</summary>
    internal static class Dependencies
    {
        internal static void Get(ClusterCmdlet cmdlet) => cmdlet.Each(cmdlet.Resources("Resource"), resource =>
            {
                string expression = null;
                ClusterCmdlet.Ask(resource, $"The dependencies of '{resource}' could not be read.", handle =>
                {
                    expression = ClusterObject.Text(
                        (char[] text, ref uint length) =>
                            ClusApi.GetClusterResourceDependencyExpression(handle.Value, text, ref length)
                    );
                    return ClusApi.Success;
                });
                if (cmdlet.IsOn("Guid"))
                    expression = Regex.Replace(expression, @"(?<=\[)[^\]]+", name =>
                        new ClusterResource(name.Value, resource.ClusterName).Id
                    );
                cmdlet.WriteObject(
                    new ClusterResourceDependency { Resource = resource, DependencyExpression = expression }
                );
            });

        // An expression can be longer than a line of the scenario language.
        internal static void Set(ClusterCmdlet cmdlet) =>
            cmdlet.Each(cmdlet.Resources("Resource"), resource =>
                ClusterCmdlet.Ask(resource, $"The dependencies of '{resource}' could not be set.", handle =>
                    SetExpression(handle, cmdlet.Value("Dependency", ""))
                )
            );

        private static int SetExpression(ClusterHandle resource, string expression)
        {
            int status = ClusApi.SetClusterResourceDependencyExpression(resource.Value, expression);
            if (status != ClusterCmdletException.ResourceNotFound)
                return status;
            string reason = Regex
                .Matches(expression, @"\[([^\]]*)\]")
                .Cast<Match>()
                .Select(provider => ClusterHandle.ReasonWithHint(status, provider.Groups[1].Value))
                .FirstOrDefault(found => found != null);
            throw new ClusterCmdletException(null, status, reason);
        }
    }
}
