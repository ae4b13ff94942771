// Tells which code of a script its own arguments leave out, as `if (-not $NoRestart) { ... }` does with -NoRestart.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal sealed class ParameterGuards
    {
        // A block that is evaluated has a $PSBoundParameters of its own.
        private const string Bound = "PSBoundParameters",
            BoundCopy = "wsfcsimBoundParameters";

        private static readonly string[] PureMethods =
        [
            "ContainsKey",
            "Contains",
            "IsNullOrEmpty",
            "IsNullOrWhiteSpace",
        ];

        // The parameters whose values are known, and never change.
        private readonly Dictionary<string, object?> _values = new(StringComparer.OrdinalIgnoreCase);

        internal ParameterGuards(ScriptBlockAst script, Dictionary<string, object> given)
        {
            foreach (ParameterAst parameter in script.ParamBlock?.Parameters ?? Enumerable.Empty<ParameterAst>())
            {
                string name = parameter.Name.VariablePath.UserPath;
                if (script.Find(one => Sets(one, name) && one != parameter, true) != null)
                    continue;
                if (given.TryGetValue(name, out object? value))
                    _values[name] = value;
                else if (parameter.DefaultValue == null)
                    _values[name] = Unset(parameter.StaticType);
                else if (IsKnown(parameter.DefaultValue))
                    _values[name] = Evaluate(parameter.DefaultValue.Extent.Text)?.FirstOrDefault();
            }
            _values[Bound] = given;
        }

        /// <summary>Whether the arguments skip the node, or switch it off as in -AutoReboot:$Reboot.</summary>
        internal bool LeaveOut(Ast node) =>
            Truth((node as CommandParameterAst)?.Argument) == false
            || RemoteScript.Ancestors(node).Prepend(node).Any(one => IsNotChosen(one) || FollowsReturn(one));

        private static object? Unset(Type type) =>
            type == typeof(string) ? ""
            : type.IsValueType ? Activator.CreateInstance(type)
            : null;

        private static string NameOf(VariableExpressionAst variable) =>
            Regex.Replace(variable.VariablePath.UserPath, "(?i)^(script|local):", "");

        // A function's parameter of the same name is another variable.
        private static bool Sets(Ast node, string variable) =>
            (
                (node as AssignmentStatementAst)?.Left
                ?? (node as ParameterAst)?.Name
                ?? (node as ForEachStatementAst)?.Variable
            )?.Find(one => one is VariableExpressionAst used && CimSchema.Same(NameOf(used), variable), false) != null;

        // Such an expression reads only parameters, and has no effect.
        private bool IsKnown(Ast expression) =>
            expression.Find(
                one =>
                    one switch
                    {
                        VariableExpressionAst used => !used.IsConstantVariable() && !_values.ContainsKey(NameOf(used)),
                        InvokeMemberExpressionAst call => !PureMethods.Contains($"{call.Member}", StandIn.AnyCase),
                        MemberExpressionAst member => member.Static,
                        UnaryExpressionAst unary => unary.TokenKind is not (TokenKind.Not or TokenKind.Exclaim),
                        CommandExpressionAst command => command.Redirections.Count > 0,
                        _ => one is not (ExpressionAst or PipelineAst or StatementBlockAst or TypeConstraintAst)
                            || one is ScriptBlockExpressionAst,
                    },
                true
            ) == null;

        private IEnumerable<PSObject>? Evaluate(string text)
        {
            text = Regex.Replace(text, @"(?i)(?<=\$)(script|local):", "");
            try
            {
                return ScriptBlock
                    .Create(Regex.Replace(text, $@"(?i)(?<=\$){Bound}\b", BoundCopy))
                    .InvokeWithContext(
                        null,
                        _values
                            .Select(one => new PSVariable(one.Key == Bound ? BoundCopy : one.Key, one.Value))
                            .ToList()
                    );
            }
            catch (RuntimeException)
            {
                return null;
            }
        }

        // Null if the arguments alone do not decide it.
        private bool? Truth(Ast? condition) =>
            condition switch
            {
                null => null,
                PipelineAst pipeline => Truth(pipeline.GetPureExpression()),
                ParenExpressionAst inner => Truth(inner.Pipeline),
                UnaryExpressionAst { TokenKind: TokenKind.Not or TokenKind.Exclaim } not => !Truth(not.Child),
                BinaryExpressionAst { Operator: TokenKind.And } both => Truth(both.Left) & Truth(both.Right),
                BinaryExpressionAst { Operator: TokenKind.Or } either => Truth(either.Left) | Truth(either.Right),
                _ when IsKnown(condition) && Evaluate($"[bool]({condition.Extent.Text})") is { } result =>
                    LanguagePrimitives.IsTrue(result.Single()),
                _ => null,
            };

        // Whether a block of the `if` runs, once the statement is reached.
        private bool? Runs(IfStatementAst choice, Ast? block)
        {
            bool? isReached = true;
            foreach ((PipelineBaseAst condition, StatementBlockAst body) in choice.Clauses)
            {
                if (body == block)
                    return isReached & Truth(condition);
                isReached &= !Truth(condition);
            }
            return isReached;
        }

        // PowerShell itself matches the cases, each of which returns where its block begins.
        private bool IsPassedOver(SwitchStatementAst choice, Ast block)
        {
            if (
                choice.Flags.HasFlag(SwitchFlags.File)
                || !IsKnown(choice.Condition)
                || !choice.Clauses.All(one => IsKnown(one.Item1))
            )
                return false;
            string options = string.Concat(
                new[] { SwitchFlags.Regex, SwitchFlags.Wildcard, SwitchFlags.CaseSensitive }
                    .Where(flag => choice.Flags.HasFlag(flag))
                    .Select(flag => $" -{flag}")
            );
            string cases = string.Concat(
                choice.Clauses.Select(one => $"{one.Item1.Extent.Text} {{ {one.Item2.Extent.StartOffset} }}\n")
            );
            string otherwise = $"default {{ {choice.Default?.Extent.StartOffset} }}";
            return Evaluate($"switch{options} ({choice.Condition.Extent.Text}) {{ {cases}{otherwise} }}")
                    ?.Any(start => block.Extent.StartOffset.Equals(start.BaseObject)) == false;
        }

        private bool IsNotChosen(Ast node) =>
            node is StatementBlockAst
            && node.Parent switch
            {
                IfStatementAst choice => Runs(choice, node) == false,
                SwitchStatementAst choice => IsPassedOver(choice, node),
                _ => false,
            };

        private bool FollowsReturn(Ast node) =>
            node is StatementAst statement
            && ((node.Parent as StatementBlockAst)?.Statements ?? (node.Parent as NamedBlockAst)?.Statements)
                ?.TakeWhile(earlier => earlier != statement)
                .OfType<IfStatementAst>()
                .Any(Leaves) == true;

        private bool Leaves(IfStatementAst choice) =>
            choice
                .Clauses.Select(clause => (StatementBlockAst?)clause.Item2)
                .Append(choice.ElseClause)
                .Any(block =>
                    block?.Statements.LastOrDefault()
                        is ReturnStatementAst
                            or ExitStatementAst
                            or ContinueStatementAst
                            or BreakStatementAst
                    && Runs(choice, block) == true
                );
    }
}
