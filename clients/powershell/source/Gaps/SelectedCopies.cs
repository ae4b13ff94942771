// Select-Object * copies the values of all properties. That is no gap, but reading one of them from the copy is.
#nullable enable
using System.Collections;
using System.Collections.Generic;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    /// <summary>
    /// Joins the lists of -OutVariable in the pipe that Select-Object writes to. So it sees each copy before the next
    /// command does.
    /// </summary>
    internal sealed class SelectedCopies : ArrayList
    {
        // Commands that run one after the other can share a pipe.
        private static readonly ConditionalWeakTable<object, SelectedCopies> OfPipes = new();

        private readonly List<PropertyGap> _gaps = new();
        private PSCmdlet? _select;
        private object? _original;
        private bool _isWritten;

        /// <summary>If Select-Object is reading the property, its next copy gets the gap.</summary>
        internal static void Expect(PropertyGap gap)
        {
            if (
                RunningScript.Cmdlet is not { } select
                || select.GetType().Name != "SelectObjectCommand"
                || RunningScript.Internal(select.CommandRuntime, "OutputPipe") is not { } pipe
            )
                return;
            SelectedCopies copies = OfPipes.GetValue(pipe, Join);
            object? original = RunningScript.Internal(select, "InputObject");
            if (copies._isWritten || copies._select != select || !ReferenceEquals(copies._original, original))
                copies._gaps.Clear();
            (copies._select, copies._original, copies._isWritten) = (select, original, false);
            copies._gaps.Add(gap);
        }

        private static SelectedCopies Join(object pipe)
        {
            var copies = new SelectedCopies();
            const int OutputStream = 0;
            pipe.GetType()
                .GetMethod("AddVariableList", RunningScript.AnyMember)
                ?.Invoke(pipe, new object[] { OutputStream, copies });
            return copies;
        }

        public override int Add(object? value)
        {
            if (
                value is PSObject copy
                && RunningScript.Cmdlet == _select
                && (!_isWritten || IsOfSameInput)
                && RunningScript.Internal(copy, "InstanceMembers") is PSMemberInfoCollection<PSMemberInfo> members
            )
            {
                _isWritten = true;
                PropertyGaps.Mark(members, name => _gaps.Find(gap => gap.Property == name));
            }
            return -1;
        }

        // -ExpandProperty and -Unique write several copies in a row.
        private bool IsOfSameInput => ReferenceEquals(_original, RunningScript.Internal(_select, "InputObject"));
    }
}
