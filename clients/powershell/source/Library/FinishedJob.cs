// The job that -AsJob returns. The work is done before the command returns, because all runspaces share one clock.
#nullable enable
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    public sealed class FinishedJob : Job
    {
        private static readonly ConditionalWeakTable<Cmdlet, FinishedJob> Running =
            new ConditionalWeakTable<Cmdlet, FinishedJob>();

        private FinishedJob(string command, string? name)
            : base(command, name) { }

        public override bool HasMoreData => Output.Count + Error.Count > 0;
        public override string Location { get; } = Library.Computer;
        public override string StatusMessage => "";

        public override void StopJob() { }

        /// <summary>Until End is called, the job receives what is written through Write.</summary>
        public static void Begin(PSCmdlet caller, string? name) =>
            Running.Add(
                caller,
                new FinishedJob(caller.MyInvocation.MyCommand.Name, string.IsNullOrEmpty(name) ? null : name)
            );

        /// <summary>Writes the job, if one has begun.</summary>
        public static void End(PSCmdlet caller)
        {
            if (!Running.TryGetValue(caller, out FinishedJob? job))
                return;
            Running.Remove(caller);
            job.SetJobState(job.Error.Count > 0 && job.Output.Count == 0 ? JobState.Failed : JobState.Completed);
            caller.JobRepository.Add(job);
            caller.WriteObject(job);
        }

        internal static void Write(Cmdlet caller, object? value)
        {
            if (!Running.TryGetValue(caller, out FinishedJob? job))
                caller.WriteObject(value);
            else if (value != null)
                job.Output.Add(PSObject.AsPSObject(value));
        }

        internal static void WriteError(Cmdlet caller, ErrorRecord error)
        {
            if (Running.TryGetValue(caller, out FinishedJob? job))
                job.Error.Add(error);
            else
                caller.WriteError(error);
        }
    }
}
