// Parses and runs WQL, the query language of WMI (learn.microsoft.com/windows/win32/wmisdk/wql-sql-for-wmi):
// SELECT with its WHERE clause, ASSOCIATORS OF and REFERENCES OF.
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using CimType = Microsoft.Management.Infrastructure.CimType;

namespace Wsfcsim
{
    internal sealed class CimQuery
    {
        /// <summary>The class after FROM. Columns has the selected properties, or is null for *.</summary>
        private CimClass Class { get; set; }
        internal List<string> Columns { get; private set; }
        private Func<CimRow, bool> _condition = row => true;

        /// <summary>The object that ASSOCIATORS OF and REFERENCES OF begin at; null for SELECT.</summary>
        private string Path { get; set; }
        private bool References { get; set; }
        private readonly Dictionary<string, string> _options = new Dictionary<string, string>(
            StringComparer.OrdinalIgnoreCase
        );

        private string Option(string name) => _options.TryGetValue(name, out string value) ? value : null;

        // --- tokens ---

        private enum Kind
        {
            Word,
            Text,
            Number,
            Sign,
            End,
        }

        private struct Token
        {
            internal Kind Kind;
            internal string Text;
        }

        // In a string, a backslash may only escape a backslash or a quote.
        private static readonly Regex Tokens = new Regex(
            @"\G\s*(?:(?<Word>[A-Za-z_]\w*(?:\.\w+)?)"
                + @"|(?<Text>'(?:[^'\\]|\\['""\\])*'|""(?:[^""\\]|\\['""\\])*"")"
                + @"|(?<Number>-?[0-9]+(?:\.[0-9]+)?)"
                + @"|(?<Sign><=|>=|<>|!=|[=<>(),*]))",
            RegexOptions.CultureInvariant
        );
        private static readonly Kind[] Kinds = { Kind.Word, Kind.Text, Kind.Number, Kind.Sign };

        private readonly List<Token> _tokens = new List<Token>();
        private int _at;

        private CimQuery(string text)
        {
            int at = 0;
            int end = text.TrimEnd().Length;
            while (at < end)
            {
                Match match = Tokens.Match(text, at);
                if (!match.Success)
                    throw CimError.Query();
                Kind kind = Kinds.First(one => match.Groups[one.ToString()].Success);
                string word = match.Groups[kind.ToString()].Value;
                _tokens.Add(
                    new Token
                    {
                        Kind = kind,
                        Text = kind == Kind.Text ? Plain(word.Substring(1, word.Length - 2)) : word,
                    }
                );
                at = match.Index + match.Length;
            }
            _tokens.Add(new Token { Kind = Kind.End, Text = "" });
        }

        private static string Plain(string text) => Regex.Replace(text, @"\\(.)", "$1");

        private Token Next => _tokens[_at];

        private bool Takes(string word)
        {
            if (Next.Kind == Kind.Text || !CimSchema.Same(Next.Text, word))
                return false;
            _at++;
            return true;
        }

        private void Expect(string word)
        {
            if (!Takes(word))
                throw CimError.Query();
        }

        private string Take(Kind kind)
        {
            if (Next.Kind != kind)
                throw CimError.Query();
            return _tokens[_at++].Text;
        }

        // --- statements ---

        private static readonly Regex Relation = new Regex(
            @"^\s*(?<what>ASSOCIATORS|REFERENCES)\s+OF\s*\{(?<path>.+)\}(?:\s*WHERE\s+(?<options>.+))?\s*$",
            RegexOptions.IgnoreCase | RegexOptions.Singleline
        );
        private static readonly Regex Options = new Regex(
            @"^(?:\s*(?<name>AssocClass|ResultClass|ResultRole|Role)\s*=\s*(?<value>\w+)\s*)+$",
            RegexOptions.IgnoreCase
        );
        private static readonly Regex UnmodelledOption = new Regex(
            @"\b(ClassDefsOnly|SchemaOnly|KeysOnly|Required(Assoc)?Qualifier)\b",
            RegexOptions.IgnoreCase
        );

        internal static CimQuery Parse(string space, string text)
        {
            Match relation = Relation.Match(text);
            if (!relation.Success)
                return Select(space, text);
            var query = new CimQuery("")
            {
                Path = relation.Groups["path"].Value.Trim(),
                References = CimSchema.Same(relation.Groups["what"].Value, "REFERENCES"),
            };
            if (relation.Groups["options"].Success)
            {
                Match unmodelled = UnmodelledOption.Match(relation.Groups["options"].Value);
                if (unmodelled.Success)
                    throw CimError.NotModelled(unmodelled.Value);
                Match options = Options.Match(relation.Groups["options"].Value);
                if (!options.Success)
                    throw CimError.Query();
                for (int i = 0; i < options.Groups["name"].Captures.Count; i++)
                    query._options[options.Groups["name"].Captures[i].Value] = options
                        .Groups["value"]
                        .Captures[i]
                        .Value;
            }
            return query;
        }

        private static CimQuery Select(string space, string text, bool ofEvents = false)
        {
            var query = new CimQuery(text);
            query.Expect("SELECT");
            var columns = new List<string>();
            if (!query.Takes("*"))
                do columns.Add(query.Take(Kind.Word));
                while (query.Takes(","));
            query.Expect("FROM");
            query.Class = CimSchema.Find(space, query.Take(Kind.Word));
            query.Columns = columns.Count == 0 ? null : columns;
            query.Check();
            if (ofEvents)
                query.TakeWatched();
            if (query.Takes("WHERE"))
                query._condition = query.Or();
            query.Take(Kind.End);
            return query;
        }

        /// <summary>Builds a SELECT query from the parameters -Filter and -Property.</summary>
        internal static CimQuery Of(CimClass type, string filter, IEnumerable<string> properties)
        {
            // Windows pastes -Property into a SELECT statement, so "*" and "Name, State" are valid.
            List<string> columns = properties?.SelectMany(list => list.Split(',')).Select(name => name.Trim()).ToList();
            var query = new CimQuery(filter ?? "")
            {
                Class = type,
                Columns = columns?.Contains("*") == true ? null : columns,
            };
            query.Check();
            if (query.Next.Kind != Kind.End)
                query._condition = query.Or();
            query.Take(Kind.End);
            return query;
        }

        private void Check()
        {
            foreach (string name in Columns ?? Enumerable.Empty<string>())
                if (
                    !name.StartsWith("__", StringComparison.Ordinal)
                    && Class.Property(name) == null
                    && !Class.Lacks(name)
                )
                    throw CimError.Query();
        }

        // Get-CimInstance returns the keys even if they are not selected. Get-WmiObject hides them again.
        private bool Shows(CimDeclaration property) =>
            property.IsKey || Columns == null || Columns.Any(name => CimSchema.Same(name, property.Name));

        // A real host has more instances of these classes, one of which may be what a filter looks for.
        private static readonly string[] PartlyKnown =
        {
            "MSFT_NetIPAddress",
            "Win32_NetworkAdapter",
            "Win32_NetworkAdapterConfiguration",
            "Win32_Service",
        };

        /// <summary>Returns the matching instances on one computer.</summary>
        internal IEnumerable<CimInstance> Run(CimPlace place, string space, bool shallow, bool keyOnly)
        {
            if (Path == null)
            {
                bool isEmpty = true;
                foreach (CimRow row in CimRows.Below(place, Class, shallow))
                    using (row)
                        if (_condition(row))
                        {
                            isEmpty = false;
                            Columns
                                ?.FindAll(name => !name.StartsWith("__", StringComparison.Ordinal) && Class.Lacks(name))
                                .ForEach(name => row.ReadSupplied(name));
                            yield return row.Instance(one => keyOnly ? one.IsKey : Shows(one));
                        }
                if (
                    isEmpty
                    && PartlyKnown.Contains(Class.CimClassName)
                    && StandIn.Find(StandInKind.Class, Class.CimClassName, place.Host) == null
                )
                    Gaps.Record(GapKind.Value, "other instances of " + Class.CimClassName);
                yield break;
            }
            CimInstance from = Find(place, space, Path);
            IEnumerable<CimRow> found = References
                ? CimRows
                    .Related(from, Option("ResultClass"), null, Option("Role"), null)
                    .Select(one => (CimRow)one.Key)
                : CimRows
                    .Related(from, Option("AssocClass"), Option("ResultClass"), Option("Role"), Option("ResultRole"))
                    .Select(one => one.Value);
            foreach (CimRow row in found)
                using (row)
                    yield return row.Instance();
        }

        // --- events ---

        /// <summary>The class that is polled every Within seconds; null for MSCluster_Event queries.</summary>
        internal CimClass Target { get; private set; }
        internal double Within { get; private set; }

        internal static CimQuery OfEvents(string space, string text) => Select(space, text, true);

        // Looks ahead for the ISA class, because the condition may use its properties before it names the class.
        private void TakeWatched()
        {
            if (!Class.Is("MSCluster_Event") && !Class.Is("__InstanceOperationEvent"))
                throw CimError.Wrong(
                    $"{Class.CimClassName}: expected MSCluster_Event, __InstanceOperationEvent or a subclass."
                );
            if (Takes("WITHIN"))
                Within = double.Parse(Take(Kind.Number), CultureInfo.InvariantCulture);
            if (Class.Is("MSCluster_Event"))
                return;
            List<string> named = _tokens
                .Skip(1)
                .Where(
                    (token, before) => _tokens[before].Kind == Kind.Word && CimSchema.Same(_tokens[before].Text, "ISA")
                )
                .Select(token => token.Text)
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .ToList();
            if (Within <= 0 || named.Count != 1)
                throw CimError.Wrong(
                    $"{Class.CimClassName}: expected WITHIN SECONDS WHERE TargetInstance ISA 'CLASS', with one class."
                );
            Target = CimSchema.Find(Class.Space, named[0]);
        }

        /// <summary>Returns the event if it matches the query, otherwise null.</summary>
        internal CimInstance Match(CimRow row) =>
            row.Class.Is(Class.CimClassName) && _condition(row) ? row.Instance(Shows) : null;

        /// <summary>Reads TargetInstance or PreviousInstance.</summary>
        private Func<CimRow, CimInstance> Embedded(string name)
        {
            CimDeclaration property = Class.Property(name);
            if (Target == null || property?.CimType != CimType.Instance)
                throw CimError.Query();
            return row => (CimInstance)row.Read(property);
        }

        // --- conditions ---

        // The parser is recursive, and a stack overflow would end the PowerShell process.
        private const int MaximumDepth = 1000;

        private Func<CimRow, bool> Or(int depth = 0)
        {
            var terms = new List<Func<CimRow, bool>> { And(depth) };
            while (Takes("OR"))
                terms.Add(And(depth));
            return row => terms.Exists(term => term(row));
        }

        private Func<CimRow, bool> And(int depth)
        {
            var terms = new List<Func<CimRow, bool>> { Not(depth) };
            while (Takes("AND"))
                terms.Add(Not(depth));
            return row => terms.TrueForAll(term => term(row));
        }

        private Func<CimRow, bool> Not(int depth)
        {
            if (depth > MaximumDepth)
                throw CimError.Query();
            if (Takes("NOT"))
            {
                Func<CimRow, bool> denied = Not(depth + 1);
                return row => !denied(row);
            }
            if (Takes("("))
            {
                Func<CimRow, bool> inner = Or(depth + 1);
                Expect(")");
                return inner;
            }
            return Comparison();
        }

        private static readonly Dictionary<string, string> Mirrored = new Dictionary<string, string>
        {
            ["<"] = ">",
            [">"] = "<",
            ["<="] = ">=",
            [">="] = "<=",
        };

        private bool IsConstant =>
            Next.Kind == Kind.Text
            || Next.Kind == Kind.Number
            || CimSchema.Same(Next.Text, "TRUE")
            || CimSchema.Same(Next.Text, "FALSE");

        private Func<CimRow, bool> Comparison()
        {
            if (IsConstant) // constant operator property
            {
                Token constant = _tokens[_at++];
                string mirrored = Take(Kind.Sign);
                return Compare(
                    Take(Kind.Word),
                    Mirrored.TryGetValue(mirrored, out string its) ? its : mirrored,
                    constant
                );
            }
            string name = Take(Kind.Word);
            if (Takes("ISA"))
            {
                Func<CimRow, CimInstance> instance = Embedded(name);
                string type = Take(Kind.Text);
                return row => instance(row).Class.Is(type);
            }
            if (Takes("IS"))
            {
                bool denied = Takes("NOT");
                Expect("NULL");
                return IsNull(name, denied);
            }
            if (Takes("LIKE"))
            {
                Regex pattern = Pattern(Take(Kind.Text));
                Func<CimRow, object> read = Reader(name, out _);
                return row => read(row) is string text && pattern.IsMatch(text);
            }
            string sign = Take(Kind.Sign);
            if ((sign == "=" || sign == "<>" || sign == "!=") && Takes("NULL"))
                return IsNull(name, sign != "=");
            if (
                Target != null
                && Next.Kind == Kind.Word
                && !IsConstant
                && (sign == "=" || sign == "<>" || sign == "!=")
            )
            {
                Func<CimRow, object> left = Reader(name, out _),
                    right = Reader(Take(Kind.Word), out _);
                return row => Equals(left(row), right(row)) == (sign == "=");
            }
            if (!IsConstant)
                throw CimError.Query();
            return Compare(name, sign, _tokens[_at++]);
        }

        private Func<CimRow, bool> IsNull(string name, bool denied)
        {
            Func<CimRow, object> read = Reader(name, out _);
            return row => read(row) == null != denied;
        }

        // Each resource has its own private properties, so an unknown name is no error, and has no type.
        private bool IsPrivate(string name) =>
            name.StartsWith("PrivateProperties.", StringComparison.OrdinalIgnoreCase)
            && Class.Property("PrivateProperties") != null;

        private bool IsUntyped(string name) =>
            Class.Lacks(name) || StandInProperties.Names(Class.CimClassName).Contains(name, StandIn.AnyCase);

        private Func<CimRow, object> Reader(string name, out CimType type)
        {
            type = CimType.String;
            if (CimSchema.Same(name, "__CLASS"))
                return row => row.Class.CimClassName;
            string[] parts = name.Split('.');
            if (IsPrivate(name))
                return row =>
                    (row.ReadNamed(row.Class.Property(parts[0])) as CimInstance)?[parts[1]] is object value
                    && !(value is Array or DateTime)
                        ? value
                        : null;
            if (parts.Length == 1 && IsUntyped(name))
                return row => row.ReadSupplied(name);
            Func<CimRow, CimInstance> within = parts.Length > 1 ? Embedded(parts[0]) : null;
            CimDeclaration property = (within == null ? Class : Target).Property(parts.Last())
                ?? throw CimError.AboutProperty(within == null ? Class : Target, parts.Last(), CimError.Query());
            type = property.CimType;
            if (type >= CimType.BooleanArray || type == CimType.Instance)
                throw CimError.Query();
            return row => within == null ? row.ReadNamed(row.Class.Property(name)) : within(row)[property.Name];
        }

        private Func<CimRow, bool> Compare(string name, string sign, Token constant)
        {
            Func<CimRow, object> read = Reader(name, out CimType type);
            bool isEquality = sign == "=" || sign == "<>" || sign == "!=";
            if (!isEquality && (type == CimType.Boolean || !Mirrored.ContainsKey(sign)))
                throw CimError.Query();
            object declared = Constant(type, constant);
            return row =>
            {
                object value = read(row);
                if (value == null)
                    return false;
                object wanted =
                    value is string || !(IsPrivate(name) || IsUntyped(name)) ? declared
                    : value is DateTime ? Time(constant.Text)
                    : value is IConvertible ? Constant(value is bool ? CimType.Boolean : CimType.UInt64, constant)
                    : throw CimError.Query();
                int order =
                    value is CimInstance reference
                        ? string.Compare(reference.Path, (string)wanted, StringComparison.OrdinalIgnoreCase)
                    : value is string text ? string.Compare(text, (string)wanted, StringComparison.OrdinalIgnoreCase)
                    : Comparer<object>.Default.Compare(
                        System.Convert.ChangeType(value, wanted.GetType(), CultureInfo.InvariantCulture),
                        wanted
                    );
                return sign == "=" ? order == 0
                    : sign == "<" ? order < 0
                    : sign == ">" ? order > 0
                    : sign == "<=" ? order <= 0
                    : sign == ">=" ? order >= 0
                    : order != 0;
            };
        }

        private static object Constant(CimType type, Token constant)
        {
            if (type == CimType.String || type == CimType.Reference)
                return constant.Text;
            if (type == CimType.Boolean)
                return CimSchema.Same(constant.Text, "TRUE")
                    || (
                        decimal.TryParse(
                            constant.Text,
                            NumberStyles.Number,
                            CultureInfo.InvariantCulture,
                            out decimal truth
                        )
                            ? truth != 0
                        : CimSchema.Same(constant.Text, "FALSE") ? false
                        : throw CimError.Query()
                    );
            if (type == CimType.DateTime)
                return Time(constant.Text);
            return decimal.TryParse(
                constant.Text,
                NumberStyles.Number,
                CultureInfo.InvariantCulture,
                out decimal number
            )
                ? number
                : throw CimError.Query();
        }

        /// <summary>Parses a CIM_DATETIME, which ends with its UTC offset in minutes, or a PowerShell date.</summary>
        private static DateTime Time(string text)
        {
            Match cim = Regex.Match(text, @"^([0-9]{14}\.[0-9]{6})([+-][0-9]{3})$");
            if (cim.Success)
            {
                int minutes = int.Parse(cim.Groups[2].Value, CultureInfo.InvariantCulture);
                string zoned = $"{cim.Groups[1]}{cim.Groups[2].Value[0]}{TimeSpan.FromMinutes(minutes):hh':'mm}";
                return DateTime.TryParseExact(
                    zoned,
                    "yyyyMMddHHmmss.ffffffzzz",
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.None,
                    out DateTime local
                )
                    ? local
                    : throw CimError.Query();
            }
            return LanguagePrimitives.TryConvertTo(text, CultureInfo.InvariantCulture, out DateTime time)
                ? time
                : throw CimError.Query();
        }

        /// <summary>Translates a LIKE pattern: % is any text, _ one character, [a-f] and [^a-f] are sets.</summary>
        private static Regex Pattern(string text)
        {
            string pattern = Regex.Replace(
                text,
                @"\[(?<set>\^?[^\]]+)\]|%|_|.",
                part =>
                    part.Value == "%" ? ".*"
                    : part.Value == "_" ? "."
                    : part.Groups["set"].Success
                        ? "[" + part.Groups["set"].Value.Replace("\\", "\\\\").Replace("[", "\\[") + "]"
                    : Regex.Escape(part.Value),
                RegexOptions.Singleline
            );
            try
            {
                return new Regex(
                    "^" + pattern + "$",
                    RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline
                );
            }
            catch (ArgumentException)
            {
                throw CimError.Query(); // a set such as [z-a] or [^]
            }
        }

        // --- paths ---

        private static readonly Regex ObjectPath = new Regex(
            @"^(?:(?<space>.*):)?(?<class>\w+)(?:\.|(?==))"
                + @"(?:(?<key>\w*)\s*=\s*(?<value>""(?:[^""\\]|\\.)*""|'(?:[^'\\]|\\.)*')\s*,?\s*)+$",
            RegexOptions.Singleline
        );

        /// <summary>
        /// Finds an instance by a path such as \\NODE1\root\MSCluster:MSCluster_Node.Name="NODE1". The server and the
        /// namespace are optional. So are some of several keys, if the others identify one instance.
        /// </summary>
        internal static CimInstance Find(CimPlace place, string space, string path)
        {
            Match match = ObjectPath.Match(path);
            if (!match.Success)
                throw CimError.Query();
            CimClass type = CimSchema.Find(
                match.Groups["space"].Success ? match.Groups["space"].Value : space,
                match.Groups["class"].Value
            );
            var wanted = match
                .Groups["key"]
                .Captures.Cast<Capture>()
                .Zip(match.Groups["value"].Captures.Cast<Capture>(), (key, value) =>
                    new
                    {
                        Property = type.Property(key.Value == "" ? "Name" : key.Value) ?? throw CimError.Query(),
                        Value = Plain(value.Value.Substring(1, value.Value.Length - 2)),
                    }
                )
                .ToList();
            CimDeclaration[] omitted = type
                .CimClassProperties.Where(key => key.IsKey && !wanted.Exists(one => one.Property == key))
                .ToArray();
            if (omitted.Length > 0 && !wanted.Exists(one => one.Property.IsKey))
                throw CimError.NoKey(type, omitted[0].Name);
            CimInstance found = null;
            foreach (CimRow row in CimRows.Below(place, type, false))
                using (row)
                    if (wanted.All(one => CimSchema.Same(row.Read(one.Property)?.ToString(), one.Value)))
                    {
                        if (omitted.Length == 0)
                            return row.Instance();
                        found = found == null ? row.Instance() : throw CimError.NoKey(type, omitted[0].Name);
                    }
            return found ?? throw CimError.Missing(path);
        }
    }
}
