// Prepares the arguments of Invoke-Wsfcsim and Assert-Wsfcsim, which join them with blanks.
#nullable enable
using System.Collections;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal sealed class LineWordsAttribute : ArgumentTransformationAttribute
    {
        internal static bool HasComment(string text) => Regex.IsMatch(text, @"(^|\s)#");

        public override object Transform(EngineIntrinsics engineIntrinsics, object inputData)
        {
            if (StandIn.Bare(inputData) is not IList { Count: > 1 } arguments)
                return inputData;
            string[] words = arguments.Cast<object>().Select(Text).ToArray();
            // These are the lines of a file. Joined with blanks, all after the first comment would be a part of it.
            if (Regex.IsMatch(words[0], @"^$|[\s#]") && words.Any(HasComment))
                return string.Join("\n", words);
            return words.Select(word => word == "" || word[0] == '#' ? Lines.Quote(word) : word).ToArray();
        }

        // PowerShell has made an array of a word with commas: fault partition A,B C cut
        private static string Text(object argument) =>
            StandIn.Bare(argument) is IList list
                ? string.Join(
                    ",",
                    list.Cast<object>().Select(Text).Select(name => name.Contains(' ') ? Lines.Quote(name) : name)
                )
                : LanguagePrimitives.ConvertTo<string>(argument);
    }
}
