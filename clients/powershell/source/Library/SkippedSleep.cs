// Start-Sleep without the wait: it then passes simulated time only.
#nullable enable
using System;
using System.Collections;
using System.Globalization;
using System.Management.Automation;

namespace Wsfcsim
{
    public static class SkippedSleep
    {
        /// <summary>Whether the last Start-SimulatedCluster had -SkipSleep, or a lab began; else null.</summary>
        internal static bool? Chosen { get; set; }

        /// <summary>Tasks of labs ask for waits of up to several hours.</summary>
        internal static void BeginLab() => Chosen = Environment.GetEnvironmentVariable("WSFCSIM_SKIP_SLEEP") != "0";

        private static bool IsOn =>
            Chosen ?? Environment.GetEnvironmentVariable("WSFCSIM_SKIP_SLEEP") is not (null or "" or "0");

        /// <summary>Takes the arguments of Start-Sleep. Returns false if the caller has to sleep.</summary>
        public static bool Pass(IDictionary arguments)
        {
            if (!IsOn && !JobSteps.AreAnyWaiting)
                return false;
            double microseconds = arguments["Duration"] is { } span
                ? LanguagePrimitives.ConvertTo<TimeSpan>(span).Ticks / 10
                : LanguagePrimitives.ConvertTo<double>(arguments["Seconds"]) * 1e6
                    + LanguagePrimitives.ConvertTo<double>(arguments["Milliseconds"]) * 1e3;
            if (!IsOn)
                JobClock.Sleep(TimeSpan.FromTicks((long)microseconds * 10));
            else if (microseconds >= 1)
                using (RunningJobs.Watch())
                    Library.Run("advance " + microseconds.ToString("F0", CultureInfo.InvariantCulture) + "us");
            CimSubscription.Deliver();
            return true;
        }
    }
}
