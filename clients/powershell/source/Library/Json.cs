// Parses the library's JSON answers. The JSON reader of .NET Standard 2.0 takes a minute on a long string.
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Text;

namespace Wsfcsim
{
    /// <summary>An object becomes a Record, an array an object[], and a number a uint, ulong or decimal.</summary>
    internal sealed class Json
    {
        private static readonly char[] Special = { '"', '\\' };
        private readonly string _text;
        private int _at;

        private Json(string text)
        {
            _text = text;
        }

        internal static Record Read(string text) => (Record)new Json(text).Value();

        private char Next()
        {
            while (char.IsWhiteSpace(_text[_at]))
                _at++;
            return _text[_at];
        }

        private object Value()
        {
            switch (Next())
            {
                case '"':
                    return String();
                case '[':
                    var list = new List<object>();
                    Items(']', () => list.Add(Value()));
                    return list.ToArray();
                case '{':
                    var members = new Dictionary<string, object>();
                    Items('}', () =>
                    {
                        Next();
                        string name = String();
                        Next();
                        _at++; // the colon
                        members[name] = Value();
                    });
                    return new Record(members);
                default:
                    int start = _at;
                    while (",]} \n".IndexOf(_text[_at]) < 0)
                        _at++;
                    return Literal(_text.Substring(start, _at - start));
            }
        }

        private static object Literal(string text)
        {
            switch (text)
            {
                case "null":
                    return null;
                case "true":
                    return true;
                case "false":
                    return false;
            }
            if (!ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong number))
                return decimal.Parse(text, CultureInfo.InvariantCulture);
            return number <= uint.MaxValue ? (object)(uint)number : number;
        }

        private void Items(char end, Action item)
        {
            _at++;
            while (Next() != end)
                if (_text[_at] == ',')
                    _at++;
                else
                    item();
            _at++;
        }

        private string String()
        {
            int start = ++_at,
                end = _text.IndexOfAny(Special, start);
            if (_text[end] == '"')
            {
                _at = end + 1;
                return _text.Substring(start, end - start);
            }
            var text = new StringBuilder();
            for (; _text[_at] != '"'; _at++)
                text.Append(_text[_at] == '\\' ? Escaped() : _text[_at]);
            _at++;
            return text.ToString();
        }

        private char Escaped()
        {
            char c = _text[++_at];
            if (c != 'u')
                return c == 'n' ? '\n'
                    : c == 't' ? '\t'
                    : c == 'r' ? '\r'
                    : c == 'b' ? '\b'
                    : c == 'f' ? '\f'
                    : c;
            _at += 4;
            return (char)int.Parse(_text.Substring(_at - 3, 4), NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        }
    }
}
