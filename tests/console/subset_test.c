/* What the comparison with PowerShell cannot see: the host's side, messages, limits and pausing. */
#include "tests/console/language_host.h"
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

enum { BUDGET = 1000, MOST_STEPS = 100000000 };

struct row {
  const char *text, *expected;
};

#define COUNT(rows) (sizeof(rows) / sizeof((rows)[0]))

/* The linker sends all allocations here, so that the n-th one can fail. */
void *__real_malloc(size_t size);
void *__real_calloc(size_t count, size_t size);
void *__real_realloc(void *old, size_t size);
void *__wrap_malloc(size_t size);
void *__wrap_calloc(size_t count, size_t size);
void *__wrap_realloc(void *old, size_t size);

static long allocations_left = -1;

static bool may_allocate(void) {
  return allocations_left < 0 || allocations_left-- != 0;
}

void *__wrap_malloc(size_t size) {
  return may_allocate() ? __real_malloc(size) : NULL;
}

void *__wrap_calloc(size_t count, size_t size) {
  return may_allocate() ? __real_calloc(count, size) : NULL;
}

void *__wrap_realloc(void *old, size_t size) {
  return may_allocate() ? __real_realloc(old, size) : NULL;
}

/* An expected text that ends without a line end is the beginning of the output. */
static void expect_rows(const struct row *rows, size_t count, size_t budget) {
  for (size_t i = 0; i < count; i++) {
    struct language_host host;
    cr_assert(language_host_open(&host));
    const char *output = language_host_run(&host, rows[i].text, budget, MOST_STEPS),
               *expected = rows[i].expected;
    size_t length = strlen(expected);
    bool is_whole = length == 0 || expected[length - 1] == '\n';
    cr_expect(strncmp(output, expected, length + is_whole) == 0, "%s\n%s", rows[i].text, output);
    language_host_close(&host);
  }
}

static const struct row host_rows[] = {
    {"Use-Thing WEB -Node N1,N2 -Force -Wait:$false 007 4GB",
     "Use-Thing [WEB] -Node [N1 N2] -Force -Wait[False] [007] [4GB]\n"},
    {"$p = @{ Name = 'A'; Force = $true; ErrorAction = 'Stop' }; Use-Thing @p -ea 0 x",
     "Use-Thing -Name[A] -Force[True] [x]\n"},
    {"1, 2 | Use-Thing | % { \"got $_\" }", "Use-Thing <- 1\ngot 1\nUse-Thing <- 2\ngot 2\n"},
    {"1, 2 | Use-Things | % { \"got $_\" }", "Use-Things <- 1 2\ngot 1\ngot 2\n"},
    {"@() | Use-Thing; @() | Use-Things", "Use-Things <- \n"},
    {"1..9 | Use-Thing | select -First 1", "Use-Thing <- 1\n1\n"},
    {"select -?; Get-Thing -?", "Get-Help [select]\nGet-Help [Get-Thing]\n"},
    {"Deny-Thing 1; 3", "1\nerror 1:1: Deny-Thing: Denied.\n2\n3\n"},
    {"Deny-Thing 2; 3", "1\nerror 1:1: Deny-Thing: Denied.\n3\n"},
    {"Deny-Thing 3; 3", "1\nerror 1:1: Deny-Thing: Denied.\n"},
    {"Deny-Thing 1 -ErrorAction SilentlyContinue", "1\n2\n"},
    {"Deny-Thing 1 -ErrorAction Stop; 3", "1\nerror 1:1: Deny-Thing: Denied.\n"},
    {"$ErrorActionPreference = 'Stop'; Deny-Thing 1 -ea Continue; Deny-Thing 1; 3",
     "1\nerror 1:34: Deny-Thing: Denied.\n2\n1\nerror 1:61: Deny-Thing: Denied.\n"},
    {"7, 8 | % { $_; 'never' } | Deny-Thing 2; 3", "1\nerror 1:28: Deny-Thing: Denied.\n3\n"},
    {"$t = Get-Thing 1; $t.Size += 1; $t.Size; $t.Live; $t.Name = 'x'; $t.Secret",
     "1025\nT1\nerror 1:59: The property is read-only.\nerror 1:69: The secret is not "
     "simulated.\n"},
    {"$t = Get-Thing; $t[0] -eq (Get-Thing 1); $t[1] -eq 't2'; 'T3' -in $t; \"$t\"",
     "True\nTrue\nTrue\nT1 T2 T3\n"},
    {"(Get-Thing | ? State -ne Up | sort State -Descending).Name; (Get-Thing).State -eq 0",
     "T3\nT2\nUp\n"},
    {"(Get-Thing | ? Uptime -gt 00:02:00).Name; (Get-Thing 2 | % { $_; $_ } | select "
     "-Unique).Count",
     "T2\nT3\n2\n"},
    {"Invoke-Command A, B { Use-Thing; $env:COMPUTERNAME }",
     "Use-Thing on A\nA\nUse-Thing on B\nB\n"},
    {"$x = 1; Invoke-Command A { param($p) $x = $using:x + $p; $x; $args } 2, 5; $x", "3\n5\n1\n"},
    {"$x = 1; Invoke-Command '' { $x += 1; $x }; $x", "2\n1\n"},
    {"$x = 1; Invoke-Command A { $x }", "error 1:28: The variable $x is not set on A. For a "
                                        "variable of this console, write $using:x.\n"},
    {"Select-String ERR C:\\a.log; sls '\\d' -Path C:\\*.log | % Filename",
     "C:\\a.log:2:ERR disk 7\na.log\nb.log\n"},
    {"Get-Thing 2",
     "Name State Size Size(K)\n---- ----- ---- -------\nT1   Up    1024 1\nT2   Down  2048 2\n"},
    {"Get-Thing 1 | fl",
     "Name   : T1\nState  : Up\nSize   : 1024\nUptime : 00:01:30\nLive   : T1\n"},
    {"Get-Thing 1 | ft N*, S*; 'text'; @{ a = 0.5 }",
     "Name State Size\n---- ----- ----\nT1      Up 1024\n\ntext\n\nName                           "
     "Value\n"
     "----                           -----\na                              0.5\n"},
    {"1 | select a; 2 | select a\n3 | select a", "a\n-\n\n\n\na\n-\n\n"},
    {"(Get-Thing | gm -MemberType Property).Name -join ' '", "Live Name Size State Uptime\n"},
    {"[pscustomobject]@{ a = 1 } | gm a",
     "   TypeName: System.Management.Automation.PSCustomObject\n\nName MemberType   Definition\n"
     "---- ----------   ----------\na    NoteProperty int a=1\n"},
    {"Write-Host a -NoNewline; Write-Host b", "ab\n"},
    {"try { Deny-Thing 1 -ea Stop; 3 } catch { $_.Exception.Message }; 4", "1\nDenied.\n4\n"},
    {"try { Deny-Thing 1 } catch { 3 }", "1\nerror 1:7: Deny-Thing: Denied.\n2\n"},
    {"try { Deny-Thing 3 } catch { 3 }", "1\nerror 1:7: Deny-Thing: Denied.\n"},
    {"Invoke-Command A { Deny-Thing 1 } -ea 0; try { Invoke-Command A { Deny-Thing 1 } -ea Stop } "
     "catch { 3 }",
     "1\n2\n3\n"},
    {"try { Invoke-Command A { 1 / 0; 2 } } catch { 3 }",
     "error 1:28: Attempted to divide by zero.\n2\n"},
    {"(sls ERR C:\\a.log).Count", "1\n"},
    {"Write-Verbose a; Write-Verbose b -Verbose", "VERBOSE: b\n"},
};

Test(language, talks_to_its_host) {
  expect_rows(host_rows, COUNT(host_rows), BUDGET);
}

Test(language, can_pause_after_every_step) {
  expect_rows(host_rows, COUNT(host_rows), 1);
}

Test(language, refuses_by_name_before_anything_runs) {
  static const struct row rows[] = {
      {"1; function f { }", "error 1:4: The console does not support the keyword 'function'.\n"},
      {"1\n  try { } finally { }",
       "error 2:11: The console does not support the keyword 'finally'.\n"},
      {"1; try { } catch [IO.IOException] { }",
       "error 1:18: The console does not support catch with a type"},
      {"1 | % { switch ($_) { } }",
       "error 1:9: The console does not support the keyword 'switch'.\n"},
      {"1; if (0) { Get-Nothing }", "error 1:13: There is no command Get-Nothing.\n"},
      {"1; 'ä' > f.txt", "error 1:8: The console does not support redirection"},
      {"1; Get-Thing 2>$null", "error 1:14: The console does not support redirection"},
      {"1; Get-Thing && 2", "error 1:14: The console does not support && and ||."},
      {"1; & 'Get-Thing'", "error 1:4: The console does not support the operator &.\n"},
      {"1; . .\\a.ps1", "error 1:4: The console does not support dot-sourcing.\n"},
      {"1; 1 == 1", "error 1:6: PowerShell has no operators == and !=."},
      {"1; 1 -is [int]", "error 1:6: The console does not support the operator -is.\n"},
      {"1; 1 ? 2 : 3", "error 1:6: The console does not support the operators ? and ??."},
      {"1; [xml]'a'", "error 1:4: The console does not support the type [xml].\n"},
      {"1; [IO.File]::Delete('a')", "error 1:4: The console does not support [IO.File]::Delete."},
      {"1; [int]$n = 5", "error 1:12: The console does not support variables with a type."},
      {"1; $a, $b = 1, 2", "error 1:11: The console does not support an assignment to several"},
      {"1; (1).Where{ $_ }", "error 1:8: The console does not support the method Where. Pipe"},
      {"1; (Get-Thing).Delete()", "error 1:16: The console does not support the method Delete.\n"},
      {"1; @'\na\n'@", "error 1:4: The console does not support here-strings."},
      {"1; 1.5d", "error 1:4: The console has no decimal numbers"},
      {"1; $?", "error 1:4: The console does not support $?,"},
      {"1; $WhatIfPreference = $true",
       "error 1:4: The console does not support $WhatIfPreference,"},
      {"1; $env:PATH = 1", "error 1:14: Only a variable of your own"},
      {"1; New-Object System.Net.WebClient",
       "error 1:4: The console does not support the type 'System.Net.WebClient'."},
      {"1; 1 | % -Parallel { }",
       "error 1:10: In the console, ForEach-Object has no parameter -Parallel."},
      {"1; 1 | select -E x",
       "error 1:15: In the console, Select-Object has several parameters that begin with -E."},
      {"1; 1 | ft | sort", "error 1:8: Format-Table turns objects into text"},
      {"1; 1 | ? { $_ -eq Online }",
       "error 1:19: Expected a value, but found the word Online. Put text in quotes"},
      {"1; Use-Thing ` \n a", "error 1:14: A backtick continues a line only"},
      {"else { 1 }", "error 1:1: 'else' has no 'if'."},
      {"'\xFF'", "error 1:1: The text is not UTF-8.\n"},
  };
  expect_rows(rows, COUNT(rows), BUDGET);
}

Test(language, ends_the_text_at_what_only_running_shows) {
  static const struct row rows[] = {
      {"1; $vm.Name; 2", "1\nerror 1:4: The variable $vm is not set.\n"},
      {"$count++; 2", "error 1:1: The variable $count is not set.\n"},
      {"\"a $typo\"; 2", "error 1:4: The variable $typo is not set.\n"},
      {"$_; 2", "error 1:1: The variable $_ is not set. It exists only in a block"},
      {"(Get-Thing 1).PSObject; 2",
       "error 1:15: The console does not support the property PSObject of the type Thing.\n"},
      {"'{0:C}' -f 1; 2",
       "error 1:9: The console does not support the format 'C' for a value of the type Int32.\n"},
      {"'a b'.Split(' ', 2); 2",
       "error 1:7: The console does not support the method Split with 2 arguments.\n"},
      {"try { 'a' -match '(?(b)a)' } catch { 1 }; 2",
       "error 1:11: The pattern '(?(b)a)' is not supported: the console would misread what begins "
       "with (?.\n"},
      {"try { 'ab'.Remove(1) } catch { 1 }; 2",
       "error 1:12: The console does not support the method Remove of the type String.\n"},
      {"try { throw 'a' } catch { $_.CategoryInfo }; 2",
       "error 1:30: The console does not support the property CategoryInfo of the type "
       "ErrorRecord.\n"},
      {"foreach ($i in 1) { Invoke-Command A { break } }; 2",
       "error 1:40: In the console, break and continue cannot leave"},
      {"1 | ft -GroupBy { 1 }; 2",
       "error 1:5: ft: In the console, -GroupBy takes the name of one property.\n"},
      {"'a'..'c'; 2", "error 1:4: The console has no ranges of letters.\n"},
      {"1 | ft @{ e = { 1 }; Width = 3 }; 2",
       "error 1:5: ft: In the console, a calculated property of Format-Table has no key 'Width'."},
      {"Get-Thing -ErrorAction Inquire; 2",
       "error 1:1: Get-Thing: The console does not support the error action 'Inquire'."},
  };
  expect_rows(rows, COUNT(rows), BUDGET);
}

Test(language, knows_when_more_lines_must_follow) {
  static const char *const incomplete[] = {"a `",      "a `\r\n",
                                           "a |",      "a | # b\n",
                                           "a 1,",     "1 +",
                                           "$a =",     "if (1)",
                                           "if (1) {", "if (1) { } else",
                                           "do { }",   "foreach ($a in",
                                           "(1",       "@(",
                                           "@{ a = 1", "$a[",
                                           "'a",       "\"a $(1",
                                           "<# a",     "% { 1\n\n",
                                           "'a'.Trim("};
  static const char *const complete[] = {"",    "a `\n\n", "a # {",        "'{'",  "if (1) { }",
                                         "1 )", "$a.",     "function f {", "a b`{"};
  for (size_t i = 0; i < COUNT(incomplete); i++)
    cr_expect(ps_is_incomplete(incomplete[i], NULL), "%s", incomplete[i]);
  for (size_t i = 0; i < COUNT(complete); i++)
    cr_expect(!ps_is_incomplete(complete[i], NULL), "%s", complete[i]);
}

Test(language, stops_at_its_limits) {
  static const struct row rows[] = {
      {"1..2000000",
       "error 1:2: An array or a hash table in the console can have at most 1000000 items.\n"},
      {"$s = 'x'; while (1) { $s += $s }",
       "error 1:26: A string in the console can have at most 16 MB.\n"},
      {"$b = { 1 | % $b }; 1 | % $b",
       "error 1:8: The console runs at most 256 commands at once.\n"},
      {"$a = 1, 2; $a[0] = $a; $a.Name",
       "error 1:27: The console follows at most 16 arrays inside each other.\n"},
      {"$a = 1, 2; $a[0] = $a; $a", "error 1:24: The console follows at most 16 arrays"},
      {"$h = @{}; $h.h = $h; $o = [pscustomobject]$h; $o.h = $o; \"$o\"; $o | sort | fl",
       "@{h=}\n\nh : @{h=}\n"},
      {"'a' * 40 -match '^(a+)+b'", "False\n"},
  };
  expect_rows(rows, COUNT(rows), BUDGET);
}

Test(language, takes_nesting_up_to_its_limit) {
  static const char *const pairs[][2] = {
      {"(", ")"}, {"\"$(", ")\""}, {"1|%{", "}"}, {"if(1){", "}"}, {"@(", ")"}};
  static const size_t depths[] = {PS_NESTING_MAX, 5000};
  struct language_host host;
  cr_assert(language_host_open(&host));
  for (size_t i = 0; i < 2 * COUNT(pairs); i++) {
    struct text text = {0};
    for (size_t k = 0; k <= 2 * depths[i % 2]; k++)
      text_add(&text, k == depths[i % 2] ? "7" : pairs[i / 2][k > depths[i % 2]]);
    const char *output = language_host_run(&host, text.bytes, BUDGET, MOST_STEPS);
    cr_expect(i % 2 == 0 ? strcmp(output, "7\n") == 0 : strstr(output, "too many brackets") != NULL,
              "%s: %s", pairs[i / 2][0], output);
    text_free(&text);
  }
  language_host_close(&host);
}

Test(language, keeps_its_variables_after_a_stop_and_without_memory) {
  struct language_host host;
  cr_assert(language_host_open(&host));
  cr_expect_str_eq(
      language_host_run(&host, "$i = 0; while ($true) { 1 | % { $i++ } }", BUDGET, 50000),
      "stopped\n");
  const char *output = language_host_run(
      &host, "$s = 'x' * 1000 * 8000; $a = @(); while (1) { $a += $s + 1 }", BUDGET, MOST_STEPS);
  cr_expect(strstr(output, "out of memory") != NULL, "%s", output);
  cr_expect_str_eq(language_host_run(&host, "$a = $null; $i -gt 100", BUDGET, MOST_STEPS),
                   "True\n");
  language_host_close(&host);
}

/* Steps count the work of an operation too, such as copying an array or indexing a hash table. */
Test(language, takes_linear_steps_for_a_loop) {
  static const char loop[] =
      "$h = @{}; foreach ($t in Get-Thing $n | ? Size -gt 0) { $h[$t.Name] = $t }; "
      "$h.Values | select Name, @{ n = 'K'; e = { $_.Size / 1KB } } -Unique | ft";
  struct language_host host;
  cr_assert(language_host_open(&host));
  language_host_run(&host, "$n = 250", BUDGET, MOST_STEPS);
  language_host_run(&host, loop, BUDGET, MOST_STEPS);
  size_t few = host.steps;
  language_host_run(&host, "$n = 2000", BUDGET, MOST_STEPS);
  cr_expect(strstr(language_host_run(&host, loop, BUDGET, MOST_STEPS), "\nT2000 2000\n") != NULL);
  cr_expect_lt(host.steps, 10 * few);
  language_host_close(&host);
}

/* A text either gives its usual output or says that it has failed, and the session stays usable. */
Test(language, survives_each_failed_allocation) {
  for (size_t i = 0; i < COUNT(host_rows); i++)
    for (long failing = 0, left = -1; left < 0; failing++) {
      struct language_host host;
      cr_assert(language_host_open(&host));
      text_pad(&host.output, ' ', 1000);
      allocations_left = failing;
      const char *output = language_host_run(&host, host_rows[i].text, BUDGET, MOST_STEPS);
      left = allocations_left;
      allocations_left = -1;
      if (strcmp(output, host_rows[i].expected) != 0 && strstr(output, "out of memory") == NULL &&
          strstr(output, "too large") == NULL)
        cr_assert_fail("%s\nallocation %ld:\n%s", host_rows[i].text, failing, output);
      if (strcmp(language_host_run(&host, "1 + 1", BUDGET, MOST_STEPS), "2\n") != 0)
        cr_assert_fail("%s\nafter allocation %ld", host_rows[i].text, failing);
      language_host_close(&host);
    }
}

Test(language, has_examples_that_it_accepts) {
  for (size_t i = 0; ps_builtin_at(i) != NULL; i++) {
    const struct ps_builtin *builtin = ps_builtin_at(i);
    struct language_host host;
    cr_assert(language_host_open(&host));
    cr_expect_eq(ps_builtin_find(builtin->name), builtin);
    const char *output =
        language_host_run(&host, strstr(builtin->example, builtin->name), BUDGET, MOST_STEPS);
    cr_expect(strstr(output, "console") == NULL && strstr(output, "Expected") == NULL, "%s: %s",
              builtin->name, output);
    language_host_close(&host);
  }
}
