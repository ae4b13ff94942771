// Environment variables ignore case on Windows only, so each is set in the spellings that scripts use.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;

namespace Wsfcsim
{
    internal static class HostVariables
    {
        /// <summary>For ComputerName also COMPUTERNAME, computername, Computername and computerName.</summary>
        private static IEnumerable<string> Spellings(string name) =>
            new[]
            {
                name,
                name.ToUpperInvariant(),
                name.ToLowerInvariant(),
                name[0] + name.Substring(1).ToLowerInvariant(),
                char.ToLowerInvariant(name[0]) + name.Substring(1),
                name.Replace("Dns", "DNS"),
            }.Distinct();

        internal static void Set(string name, string? value)
        {
            foreach (string spelling in Spellings(name))
                Environment.SetEnvironmentVariable(spelling, value);
        }

        internal static void SetPlatform()
        {
            SetMissing("OS", "Windows_NT");
            SetMissing("Processor_Architecture", "AMD64");
        }

        /// <summary>Keeps the values that the process has. One in upper case is used for the other spellings.</summary>
        internal static void SetMissing(string name, string value)
        {
            value = Environment.GetEnvironmentVariable(name.ToUpperInvariant()) ?? value;
            foreach (string spelling in Spellings(name).Where(one => Environment.GetEnvironmentVariable(one) == null))
                Environment.SetEnvironmentVariable(spelling, value);
        }
    }
}
