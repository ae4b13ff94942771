// Values that cross the boundary between the caller and the session of a simulated host.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    internal sealed class RemoteValues
    {
        // A container that is reached twice, or contains itself, is copied once.
        private readonly Dictionary<object, object> _copies = new Dictionary<object, object>();

        /// <summary>Copies data containers, so that a block cannot change the caller's. Other objects pass.</summary>
        internal object? Send(object? value)
        {
            object? bare = value is PSObject wrapped ? wrapped.BaseObject : value;
            if (bare is ScriptBlock block)
                return ScriptBlock.Create(block.ToString()); // the original would run in the caller's session
            if (value is PSObject { BaseObject: string } text && !text.Properties.OfType<PSNoteProperty>().Any())
                return bare; // serializing removes the wrapper of a cmdlet's output, which -Vhds would notice
            if (bare is PSCustomObject)
                return CopyOf(PSObject.AsPSObject(value));
            if (!(bare is IList || bare is IDictionary))
                return value;
            if (_copies.TryGetValue(bare, out object? known))
                return known;
            object? copy = ShallowCopy(bare);
            if (copy == null)
                return value;
            _copies[bare] = copy;
            if (copy is IDictionary table)
                foreach (DictionaryEntry entry in (IDictionary)bare)
                    table[entry.Key] = Send(entry.Value);
            else if (copy is IList list && !(copy is byte[]))
                for (int i = 0; i < list.Count; i++)
                    list[i] = Send(list[i]);
            return copy;
        }

        private static object? ShallowCopy(object container)
        {
            Type type = container.GetType();
            Type? generic = type.IsGenericType ? type.GetGenericTypeDefinition() : null;
            return container switch
            {
                Array { Rank: 1 } or ArrayList or Hashtable => ((ICloneable)container).Clone(),
                OrderedDictionary => new OrderedDictionary(StringComparer.OrdinalIgnoreCase),
                _ when generic == typeof(List<>) => Activator.CreateInstance(type, container),
                _ when generic == typeof(Dictionary<,>) => Activator.CreateInstance(
                    type,
                    type.GetProperty("Comparer")!.GetValue(container)
                ),
                _ => null,
            };
        }

        private object CopyOf(PSObject original)
        {
            if (_copies.TryGetValue(original, out object? known))
                return known;
            PSObject copy = original.Copy();
            _copies[original] = copy;
            foreach (PSNoteProperty property in copy.Properties.OfType<PSNoteProperty>())
                property.Value = Send(property.Value);
            return copy;
        }

        /// <summary>Serializes a result as remoting does. A null host leaves PSComputerName out.</summary>
        internal static PSObject? Receive(PSObject? result, string? host)
        {
            object? value = PropertyGaps.Transfer(result);
            if (value == null)
                return null;
            PSObject copy = PSObject.AsPSObject(value);
            if (host != null)
            {
                copy.Properties.Remove("PSComputerName");
                copy.Properties.Add(new PSNoteProperty("PSComputerName", host));
            }
            return copy;
        }
    }
}
