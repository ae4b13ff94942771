// Stands between a script and PowerShell's user interface, through which every prompt and displayed error passes.
#nullable enable
using System;
using System.Collections.Generic;
using System.Collections.ObjectModel;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Host;
using System.Management.Automation.Runspaces;
using System.Net;
using System.Reflection;
using System.Security;

namespace Wsfcsim
{
    public sealed class QuestioningHost : PSHostUserInterface
    {
        private const int RememberedLength = 400;
        private const string Internals = "System.Management.Automation.Internal.Host.";
        private static readonly FieldInfo? External = typeof(PSObject)
            .Assembly.GetType(Internals + "InternalHostUserInterface")
            ?.GetField("_externalUI", RunningScript.AnyMember);

        private readonly PSHostUserInterface? _real; // a remote block has none
        private readonly Exception? _refusal;
        private string _written = "";

        private QuestioningHost(PSHostUserInterface? real, Exception? refusal = null) =>
            (_real, _refusal) = (real, refusal);

        public override PSHostRawUserInterface? RawUI => _real?.RawUI;
        public override bool SupportsVirtualTerminal => _real?.SupportsVirtualTerminal == true;

        private static PSHostUserInterface? OfRunspace =>
            (RunningScript.Internal(RunningScript.Context, "InternalHost") as PSHost)?.UI;

        // Many scripts print their question, and then read without a prompt.
        private string LastLine => _written.TrimEnd().Split('\n').Last();

        private PSHostUserInterface Real
        {
            get
            {
                if (_real == null)
                    Console.ReadLine();
                return _real ?? throw new HostException("Nobody answers the questions of a remote block.");
            }
        }

        /// <summary>Takes effect in the current runspace.</summary>
        internal static void Install() => Install(OfRunspace);

        internal static void Install(PSHostUserInterface? outer)
        {
            if (outer == null)
                return;
            var real = External?.GetValue(outer) as PSHostUserInterface;
            if (real is not QuestioningHost && (real != null || Question.AreAnswered))
                External?.SetValue(outer, new QuestioningHost(real));
        }

        /// <summary>Calls `ask`. If that offers a choice, `refusal` is thrown, and no input is read.</summary>
        internal static bool WithoutChoices(PSHostUserInterface outer, Exception refusal, Func<bool> ask)
        {
            var real = External?.GetValue(outer) as PSHostUserInterface;
            External?.SetValue(outer, new QuestioningHost(real, refusal));
            try
            {
                return ask();
            }
            finally
            {
                External?.SetValue(outer, real);
            }
        }

        /// <summary>Makes $Host.UI.RawUI.ReadKey() a question.</summary>
        internal static TypeData KeyReading()
        {
            var type = new TypeData(Internals + "InternalHostRawUserInterface");
            type.Members["ReadKey"] = new ScriptMethodData(
                "ReadKey",
                ScriptBlock.Create("[Wsfcsim.QuestioningHost]::KeyOf($Host.UI.ReadLine())")
            );
            return type;
        }

        public static KeyInfo KeyOf(string line)
        {
            char key = (line + "\r")[0];
            return new KeyInfo(char.ToUpperInvariant(key), key, 0, true);
        }

        // --- questions ---

        private static SecureString Secure(string text) => new NetworkCredential("", text).SecurePassword;

        private static string Plain(string label) => label.Replace("&", "");

        public override string ReadLine()
        {
            var question = new Question(LastLine, Consent.To(LastLine));
            return question.Answer() ?? question.LeaveTo(() => Real.ReadLine());
        }

        public override SecureString ReadLineAsSecureString()
        {
            var question = new Question(LastLine, Consent.Password) { IsSecret = true };
            return question.Answer() is string answer
                ? Secure(answer)
                : question.LeaveTo(() => Real.ReadLineAsSecureString());
        }

        /// <summary>For Read-Host with a prompt, and for mandatory parameters.</summary>
        public override Dictionary<string, PSObject> Prompt(
            string caption,
            string message,
            Collection<FieldDescription> descriptions
        )
        {
            var answers = new Dictionary<string, PSObject>();
            foreach (FieldDescription field in descriptions)
            {
                bool isSecret = field.ParameterTypeName == nameof(SecureString),
                    isCredential = field.ParameterTypeName == nameof(PSCredential);
                string text = field.Name.Any(char.IsLetter) ? field.Name : LastLine;
                string? agreement =
                    isSecret ? Consent.Password
                    : isCredential ? Consent.User
                    : Consent.To(text);
                var question = new Question(text, agreement) { IsSecret = isSecret };
                if (question.Answer() is not string answer)
                    return question.LeaveTo(() => Real.Prompt(caption, message, descriptions));
                answers[field.Name] = new PSObject(
                    isSecret ? Secure(answer)
                    : isCredential ? CredentialOf(answer)
                    : answer
                );
            }
            return answers;
        }

        public override int PromptForChoice(
            string caption,
            string message,
            Collection<ChoiceDescription> choices,
            int defaultChoice
        )
        {
            if (_refusal != null)
                throw _refusal;
            List<string> labels = choices.Select(choice => choice.Label).ToList();
            int IndexOf(string answer) =>
                answer == ""
                    ? defaultChoice
                    : labels.FindIndex(label =>
                        Plain(label).Equals(answer, StringComparison.OrdinalIgnoreCase)
                        || label.Contains("&" + answer, StringComparison.OrdinalIgnoreCase)
                    );
            var question = new Question($"{caption} {message}", IndexOf("Yes") >= 0 ? "Yes" : null);
            return question.Answer(answer => IndexOf(answer) >= 0) is string chosen
                ? IndexOf(chosen)
                : question.LeaveTo(() => Real.PromptForChoice(caption, message, choices, defaultChoice));
        }

        private static PSCredential CredentialOf(string user) => new(user, Secure(Consent.Password));

        public override PSCredential PromptForCredential(
            string caption,
            string message,
            string userName,
            string targetName
        )
        {
            // With the name of a real account, the wrong password could lock that out.
            var question = new Question(message ?? "Credential", Consent.User);
            return question.Answer() is string user
                ? CredentialOf(user)
                : question.LeaveTo(() => Real.PromptForCredential(caption, message, userName, targetName));
        }

        public override PSCredential PromptForCredential(
            string caption,
            string message,
            string userName,
            string targetName,
            PSCredentialTypes allowedCredentialTypes,
            PSCredentialUIOptions options
        ) => PromptForCredential(caption, message, userName, targetName);

        // --- output ---

        private PSHostUserInterface? Remember(string text)
        {
            _written += text;
            _written = _written.Substring(Math.Max(0, _written.Length - RememberedLength));
            return _real;
        }

        public override void Write(string value) => Remember(value)?.Write(value);

        public override void Write(ConsoleColor foregroundColor, ConsoleColor backgroundColor, string value) =>
            Remember(value)?.Write(foregroundColor, backgroundColor, value);

        public override void WriteLine(string value) => Remember(value + "\n")?.WriteLine(value);

        public override void WriteWarningLine(string message) => Remember(message + "\n")?.WriteWarningLine(message);

        public override void WriteErrorLine(string value)
        {
            if (Library.IsRehearsal)
                ShownErrors.Hear();
            DisplayedErrors.Hear();
            _real?.WriteErrorLine(value);
        }

        public override void WriteDebugLine(string message) => _real?.WriteDebugLine(message);

        public override void WriteVerboseLine(string message) => _real?.WriteVerboseLine(message);

        public override void WriteInformation(InformationRecord record) => _real?.WriteInformation(record);

        public override void WriteProgress(long sourceId, ProgressRecord record) =>
            _real?.WriteProgress(sourceId, record);
    }
}
