# Writes C sources that use a recorded release (tools/record_release) into the current folder:
#   alone_N.c            includes one header and checks every function that this header made visible
#   forward.c, reverse.c include all headers, in both orders, and check every function
#   windows.c            the same for the headers that need a 16-bit wchar_t
# A check assigns the function to a pointer of its released type.
# Variables: part=N/OF selects the headers that are checked alone.

BEGIN {
  split(part, sample, "/")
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

!($0 in called) {
  match($0, /[A-Za-z_0-9]+ \([^*]/)
  name = substr($0, RSTART, RLENGTH - 3)
  pointer = substr($0, 1, RSTART - 1) "(*volatile released)" substr($0, RSTART + length(name))
  gsub(/__va_list_tag \*/, "__builtin_va_list ", pointer)
  sub(/^  volatile void/, "  void", pointer) # how gcc records _Noreturn
  checks[header] = checks[header] "{" pointer " = " name "; (void)released; }\n"
}

function write_checks(header, source,    included, i) {
  if ((source, header) in written)
    return
  written[source, header]
  printf "%s", checks[header] >source
  for (i = split(includes[header], included); i > 0; i--)
    write_checks(included[i], source)
}

function write_source(source, list,    names, n, i) {
  n = split(list, names)
  for (i = 1; i <= n; i++)
    print "#include <" names[i] ">" >source
  print "int main(void) { /* " (n == 1 ? list : "all headers") " */" >source
  for (i = 1; i <= n; i++)
    write_checks(names[i], source)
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
    if (i % sample[2] == sample[1] % sample[2])
      write_source("alone_" i ".c", headers[i])
  }
  write_source("forward.c", forward)
  write_source("reverse.c", reverse)
  write_source("windows.c", windows)
}
