# Writes C sources that use a recorded release (tools/record_release) into the current folder:
#   alone_N.c            includes one header, and checks its declarations and every function that
#                        this header made visible
#   forward.c, reverse.c include all headers, in both orders, and check everything
#   windows.c            the same for the headers that need a 16-bit wchar_t
# A function is assigned to a pointer of its released type.  The compiler checks members and numbers.
# The program compares texts and pointers, and fails if one differs.
# The variable functions=no leaves the functions out, so that the programs need no library.
# With alone=yes, it also writes a source for each header alone.

BEGIN {
  # These have another type today, but accept the released calls.  released_calls.c makes the calls.
  called["  void host_usage_count (struct cluster *, uint32_t, _Bool)"]
  called["  const char *shared_volume_path (const struct cluster *, uint32_t, char *)"]
  called["  void world_restore (struct world *, const struct world *)"]
  called["  LONG ClusterRegCreateKey (HKEY, LPCWSTR, DWORD, DWORD, LPVOID, HKEY *, LPDWORD)"]
}

$1 == "file" {
  header = $2
  if (header ~ /\.h$/ && header !~ /wide_streams/) # that one is C++
    headers[++count] = header
  for (i = 3; i <= NF; i++)
    includes[header] = includes[header] " " $i
  next
}

function declare(code) {
  declarations[header] = declarations[header] code "\n"
}

function assert(condition, problem) {
  return "_Static_assert(" condition ", \"" problem "\");"
}

function compare(condition) {
  declare("if (!(" condition ")) return puts(\"" $2 " no longer has its released value\"), 1;")
}

{ value = substr($0, length($1 $2) + 3) }

$1 == "type" { declare("(void)sizeof(" substr($0, 6) " *);") }
$1 == "variable" { declare("(void)sizeof &" $2 ";") }
$1 == "position" { declare("(void)" $2 ";") }
$1 == "text" { compare("sizeof(" $2 ") == sizeof(" value ") && !memcmp(" $2 ", " value ", sizeof(" value "))") }
$1 == "pointer" { compare($2 " == " value) }
$1 == "bound" { declare(assert($2 " >= " value, $2 " is less than its released value")) }

# The macros of model/compat depend on the order of the headers.  released_calls.c uses them.
$1 == "macro" && header !~ /compat/ {
  declare("#ifndef " $2 "\n#error the released macro " $2 " is gone\n#endif")
}

$1 == "constant" {
  code = assert("(" $2 ") == (" value ")", $2 " no longer has its released value")
  # A source that also includes the event log gets that header's values (docs/upgrading/0.2.0.md).
  if (header ~ /resutils/ && $2 ~ /^LOG_(ERROR|WARNING|INFORMATION)$/)
    code = "#ifndef " $2 "\n" code "\n#endif"
  if (header ~ /win32_errors/ && value ~ /HRESULT/) # that header does not declare the type
    declarations["sim/clusapi/sdk/clusapi.h"] = declarations["sim/clusapi/sdk/clusapi.h"] code "\n"
  else
    declare(code)
}

$1 == "member" {
  split(substr($0, 8), member, "|")
  access = "((" member[1] " *)0)->" member[2]
  if (member[3] == "")
    declare("(void)sizeof +" access ";")
  else
    declare(assert("_Generic(&" access ", __typeof__(" member[3] ") *: 1, default: 0)",
                   member[2] " of " member[1] " is no longer " member[3]))
}

# These exist only if the first release's header came first.  Its record checks them by their old names.
header ~ /compat/ && /_mask \(/ { next }

/^ / && functions != "no" && !($0 in called) {
  match($0, /[A-Za-z_0-9]+ \([^*]/)
  name = substr($0, RSTART, RLENGTH - 3)
  pointer = substr($0, 1, RSTART - 1) "(*volatile released)" substr($0, RSTART + length(name))
  gsub(/__va_list_tag \*/, "__builtin_va_list ", pointer)
  sub(/^  volatile void/, "  void", pointer) # how gcc records _Noreturn
  checks[header] = checks[header] "{" pointer " = " name "; (void)released; }\n"
}

function write_checks(header, source, alone,    included, i) {
  if ((source, header) in written)
    return
  written[source, header]
  printf "%s%s", checks[header], alone == "" || alone == header ? declarations[header] : "" >source
  for (i = split(includes[header], included); i > 0; i--)
    write_checks(included[i], source, alone)
}

function write_source(source, list,    names, n, i) {
  n = split(list, names)
  for (i = 1; i <= n; i++)
    print "#include <" names[i] ">" >source
  print "#include <stdio.h>\n#include <string.h>" >source
  print "int main(void) { /* " (n == 1 ? list : "all headers") " */" >source
  for (i = 1; i <= n; i++)
    write_checks(names[i], source, n == 1 ? list : "")
  print "}" >source
  close(source)
}

END {
  for (i = 1; i <= count; i++) {
    if (headers[i] ~ /win32\//) {
      windows = windows " " headers[i]
      continue
    }
    forward = forward " " headers[i]
    reverse = headers[i] " " reverse
    # Alone, these forwarding headers give the first release's types (model/compat/member_mask.h).
    if (headers[i] ~ /^model\/(companions|dependency|locked_mode)\.h$/ && checks[headers[i]] == "")
      continue
    if (headers[i] ~ /^model\/compat\//)
      continue
    if (alone == "yes")
      write_source("alone_" i ".c", headers[i])
  }
  write_source("forward.c", forward)
  write_source("reverse.c", reverse)
  write_source("windows.c", windows)
}
