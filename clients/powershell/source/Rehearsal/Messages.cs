// Lists the mail and the web requests of a rehearsed script, and holds them back unless they are to be sent.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Reflection;

namespace Wsfcsim
{
    internal static class Messages
    {
        private const string Mail = "Send-MailMessage",
            WebRequest = "Invoke-WebRequest";
        private static readonly bool AreSent = Rehearsal.Setting("SENDS") != "";

        private static readonly Dictionary<string, (string Class, string Address, Type Unsent)> Senders = new()
        {
            [Mail] = ("SendMailMessage", "From", typeof(UnsentMail)),
            [WebRequest] = ("InvokeWebRequestCommand", "Uri", typeof(UnsentWebRequest)),
            ["Invoke-RestMethod"] = ("InvokeRestMethodCommand", "Uri", typeof(UnsentRestMethod)),
        };

        private static Type RealClass(string name) =>
            Assembly
                .Load("Microsoft.PowerShell.Commands.Utility")
                .GetType("Microsoft.PowerShell.Commands." + Senders[name].Class, true)!;

        /// <summary>Watches the real cmdlets in all runspaces, however a script gets hold of them.</summary>
        internal static void Watch()
        {
            foreach (var sender in Senders)
            {
                var cmdlet = new CmdletInfo(sender.Key, RealClass(sender.Key));
                RunningScript.SetInternal(cmdlet, "Context", RunningScript.Context);
                MissingNames.AddAttribute<ValidateArgumentsAttribute>(
                    cmdlet,
                    sender.Value.Address,
                    "Validation",
                    new SendingAttribute(sender.Key)
                );
            }
        }

        internal static void Redirect(CommandLookupEventArgs lookup)
        {
            if (
                AreSent
                || ((lookup.Command as AliasInfo)?.ResolvedCommand ?? lookup.Command) is not CmdletInfo cmdlet
                || !Senders.TryGetValue(cmdlet.Name, out var sender)
                || !MissingNames.WasToRun() // Pester reads the real parameters for its mocks
            )
                return;
            lookup.Command = new CmdletInfo(cmdlet.Name, sender.Unsent);
            RunningScript.SetInternal(lookup.Command, "Context", RunningScript.Context);
        }

        // The path of a webhook is its password, and the output of a rehearsal often goes into a log.
        private static string Server(Uri address) =>
            address.IsAbsoluteUri ? address.Authority : address.OriginalString.Split('/', '?')[0].Split('@').Last();

        private sealed class SendingAttribute(string cmdlet) : ValidateArgumentsAttribute
        {
            protected override void Validate(object arguments, EngineIntrinsics engineIntrinsics)
            {
                if (RunningScript.Cmdlet is UnsentMessage)
                    return;
                if (!AreSent)
                {
                    Gaps.Record(GapKind.Feature, $"an unsent {cmdlet} that is not called by its name");
                    throw new ValidationMetadataException("The rehearsal sends nothing without --send.");
                }
                string server = arguments is Uri address ? " to " + Server(address) : "";
                Rehearsal.Tell("sent", $"{cmdlet}{server}{Rehearsal.Place}");
            }
        }

        [Cmdlet(VerbsCommunications.Send, "MailMessage")]
        internal sealed class UnsentMail : UnsentMessage;

        [Cmdlet(VerbsLifecycle.Invoke, "WebRequest", DefaultParameterSetName = "StandardMethod")]
        internal sealed class UnsentWebRequest : UnsentMessage;

        [Cmdlet(VerbsLifecycle.Invoke, "RestMethod", DefaultParameterSetName = "StandardMethod")]
        internal sealed class UnsentRestMethod : UnsentMessage;

        /// <summary>Takes exactly the parameters of the real cmdlet.</summary>
        internal abstract class UnsentMessage : PSCmdlet, IDynamicParameters
        {
            private string Name => MyInvocation.MyCommand.Name;

            public object GetDynamicParameters() => Activator.CreateInstance(RealClass(Name))!;

            private object? Given(string parameter) => ((IDictionary)MyInvocation.BoundParameters)[parameter];

            protected override void ProcessRecord()
            {
                if (Name == Mail)
                    Report($"mail \"{Given("Subject")}\" to {string.Join(", ", Lines.Items(Given("To")))}");
                else
                    AnswerWebRequest();
            }

            private static void Report(string message) => Rehearsal.Tell("unsent", $"{message}{Rehearsal.Place}");

            private void AnswerWebRequest()
            {
                const int Ok = 200;
                string method = $"{Given("CustomMethod") ?? Given("Method") ?? "Get"}".ToUpperInvariant(),
                    server = Server(LanguagePrimitives.ConvertTo<Uri>(Given("Uri")));
                Report($"{method} to {server}");
                if (method is "GET" or "DEFAULT" or "HEAD")
                    Gaps.Record(GapKind.Feature, "the answer to an unsent GET to " + server);
                if (Given("StatusCodeVariable") is string variable)
                    SessionState.PSVariable.Set(variable, Ok);
                var response = new
                {
                    StatusCode = Ok,
                    StatusDescription = "OK",
                    Content = "",
                    Headers = new Hashtable(),
                };
                WriteObject(Name == WebRequest ? CustomObject.Extend(new PSObject(), response) : "");
            }
        }
    }
}
