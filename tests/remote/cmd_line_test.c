/* How a command line is read: by cmd.exe, by a program, and by PowerShell. */
#include "tools/command/common/pwsh_arguments.h"
#include "tools/command/remote/cmd_syntax.h"
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#define COUNT(rows) (sizeof(rows) / sizeof((rows)[0]))

/* Compares a list with items in brackets, and frees it. */
static void expect_items(struct string_list *list, const char *expected, const char *line) {
  struct text shown = {0};
  for (const char *item = NULL; (item = string_list_next(list, item)) != NULL;)
    text_format(&shown, "[%s]", item);
  cr_expect_str_eq(text_get(&shown), expected, "%s gave %s", line, text_get(&shown));
  text_free(&shown);
  string_list_free(list);
}

Test(cmd_line, arguments_are_split_as_by_CommandLineToArgvW) {
  static const char *const rows[][2] = {{"\"a b c\" d\te", "[a b c][d][e]"},
                                        {"\"ab\\\"c\" \"\\\\\" d", "[ab\"c][\\][d]"},
                                        {"a\\\\\\b d\"e f\"g h", "[a\\\\\\b][de fg][h]"},
                                        {"a\\\\\\\"b c d", "[a\\\"b][c][d]"},
                                        {"a\\\\\\\\\"b c\" d e", "[a\\\\b c][d][e]"},
                                        {"a\"b\"\" c d", "[ab\"][c][d]"},
                                        {"\"x \"\"\"y\"\"\" z\"", "[x \"y\" z]"},
                                        {"\"\" 'a b' \"open ", "[]['a][b'][open ]"},
                                        {"  ", ""}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    struct string_list arguments = {0};
    cmd_split_arguments(rows[i][0], CMD_QUOTES_OF_WINDOWS, &arguments);
    expect_items(&arguments, rows[i][1], rows[i][0]);
  }
}

/* The last row of the examples in Microsoft's "Parsing C command-line arguments". */
Test(cmd_line, for_the_C_library_two_quotes_do_not_end_the_quoting) {
  struct string_list arguments = {0};
  cmd_split_arguments("a\"b\"\" c d", CMD_QUOTES_OF_C, &arguments);
  expect_items(&arguments, "[ab\" c d]", "two quotes");
}

Test(cmd_line, output_goes_to_files) {
  struct cmd_command command;
  const char *line = "echo a >> \"x & y\".txt 2>e&b";
  cr_expect_eq(cmd_read_command(&line, &command), CMD_VALID);
  const struct cmd_file *output = &command.files[0], *errors = &command.files[1];
  cr_expect(command.output == CMD_OUTPUT_FILE && command.errors == CMD_ERROR_FILE);
  cr_expect(output->appends && output->length == 11 && strncmp(output->name, "\"x & y", 6) == 0);
  cr_expect(!errors->appends && errors->length == 1 && errors->name[0] == 'e');
  cr_expect_str_eq(line, "b");
  text_free(&command.text);
}

Test(cmd_line, a_command_ends_at_an_operator_outside_quotes) {
  static const struct {
    const char *line, *text, *rest;
    enum cmd_link link;
    enum cmd_stream output, errors;
  } rows[] = {{"a \"b & c | d > e\"", "a \"b & c | d > e\"", "", CMD_END, CMD_STDOUT, CMD_STDERR},
              {"a ^& b^^ \"^\"& c", "a & b^ \"^\"", "c", CMD_THEN, CMD_STDOUT, CMD_STDERR},
              {"a \"x\\\" && b", "a \"x\\\" ", "b", CMD_IF_SUCCEEDED, CMD_STDOUT, CMD_STDERR},
              {"@a>NUL||b", "a", "b", CMD_IF_FAILED, CMD_NUL, CMD_STDERR},
              {"a >nul 2>&1", "a  ", "", CMD_END, CMD_NUL, CMD_NUL},
              {"a 2>&1 >nul", "a  ", "", CMD_END, CMD_NUL, CMD_STDOUT},
              {"2>nul a2>&2", "a2", "", CMD_END, CMD_NUL, CMD_NUL},
              {"a\r\nb", "a", "\nb", CMD_END, CMD_STDOUT, CMD_STDERR},
              {"a^", "a", "", CMD_END, CMD_STDOUT, CMD_STDERR}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    struct cmd_command command;
    const char *line = rows[i].line;
    cr_expect_eq(cmd_read_command(&line, &command), CMD_VALID, "%s", rows[i].line);
    cr_expect_str_eq(text_get(&command.text), rows[i].text);
    cr_expect_str_eq(line, rows[i].rest);
    cr_expect(command.link == rows[i].link && command.output == rows[i].output &&
                  command.errors == rows[i].errors,
              "%s", rows[i].line);
    text_free(&command.text);
  }
}

Test(cmd_line, other_syntax_is_named) {
  static const struct {
    const char *line;
    enum cmd_syntax syntax;
  } rows[] = {{"a | b", CMD_PIPE},      {"a > null", CMD_VALID},    {"a >", CMD_INVALID},
              {"a <n", CMD_INPUT_FILE}, {"&& b", CMD_INVALID},      {"a ||", CMD_INVALID},
              {" (a)", CMD_BLOCK},      {"a (b) <nul &", CMD_VALID}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    struct cmd_command command;
    const char *line = rows[i].line;
    cr_expect_eq(cmd_read_command(&line, &command), rows[i].syntax, "%s", rows[i].line);
    text_free(&command.text);
  }
}

Test(cmd_line, a_program_is_known_by_any_path_and_case) {
  static const char *const rows[][3] = {
      {"PowerShell.EXE -c", "powershell", " -c"},
      {"\"C:\\Program Files\\PowerShell\\7\\pwsh.exe\" a", "pwsh", " a"},
      {"C:/Windows/System32/shutdown.exe /r", "shutdown", " /r"},
      {"cmd/c x", "cmd", "/c x"},
      {"chcp.com", "chcp", ""},
      {"/bin/sh", "", "/bin/sh"}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    struct text program = {0};
    const char *rest = cmd_read_program(rows[i][0], &program);
    cr_expect_str_eq(rest, rows[i][2]);
    cr_expect_str_eq(text_get(&program), rows[i][1]);
    text_free(&program);
  }
}

Test(cmd_line, cmd_removes_the_outer_quotes) {
  static const char *const rows[][2] = {{" /c a \"b\"", "a \"b\""},
                                        {"/D /q/C\"a \"b\" c\" d", "a \"b\" c d"},
                                        {"/c \"C:\\a b\\c.exe\" d", "\"C:\\a b\\c.exe\" d"},
                                        {"/s /c \"C:\\a b\\c.exe\" d", "C:\\a b\\c.exe d"},
                                        {"/c \"", ""},
                                        {"/k a", NULL},
                                        {"/V:ON /c a", NULL},
                                        {"/v:off /c a", "a"},
                                        {"", NULL}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    struct text line = {0};
    cr_expect_eq(cmd_read_inner_line(rows[i][0], &line) == NULL, rows[i][1] != NULL, "%s",
                 rows[i][0]);
    cr_expect_str_eq(text_get(&line), rows[i][1] != NULL ? rows[i][1] : "");
    text_free(&line);
  }
}

static const char *lookup(const void *context, const char *name) {
  (void)context;
  return strcmp(name, "A") == 0 ? "<%A%>" : NULL;
}

Test(cmd_line, only_known_variables_are_expanded) {
  struct text line = {0};
  cmd_expand("| % { 5 %B%A% } %% %A", lookup, NULL, &line);
  cr_expect_str_eq(text_get(&line), "| % { 5 %B<%A%> } %% %A");
  text_clear(&line);
  cmd_expand("%A%A%", lookup, NULL, &line);
  cr_expect_str_eq(text_get(&line), "<%A%>A%");
  text_free(&line);
}

Test(cmd_line, powershell_between_percent_signs_is_no_variable) {
  static const char *const variables[] = {"OS", "ProgramFiles(x86)", "a:b=c", "_1:~0,2"};
  static const char *const others[] = {"", " { $_ } | ", "20a", "(a)", "a b"};
  for (size_t i = 0; i < COUNT(variables); i++)
    cr_expect(cmd_is_variable(variables[i]), "%s", variables[i]);
  for (size_t i = 0; i < COUNT(others); i++)
    cr_expect_not(cmd_is_variable(others[i]), "%s", others[i]);
}

Test(cmd_line, the_length_counts_utf16) {
  struct text line = {0};
  text_pad(&line, 'a', CMD_LINE_MAX - 3);
  text_add(&line, "\xC3\xA4\xF0\x9F\x98\x80");
  cr_expect_not(cmd_is_too_long(text_get(&line)));
  text_add(&line, "a");
  cr_expect(cmd_is_too_long(text_get(&line)));
  text_free(&line);
}

static void locate(const char *path, struct text *located) {
  text_format(located, "<%s>", path);
}

Test(cmd_line, arguments_of_powershell_become_those_of_pwsh) {
  static const struct {
    bool is_windows_powershell;
    const char *given, *expected;
  } rows[] = {
      {true, "-NoProfile 1 + 2", "[-NoProfile][-Command][1][+][2]"},
      {false, "-NoProfile a.ps1 -f x", "[-NoProfile][-File][<a.ps1>][-f][x]"},
      {true, "-ExecutionPolicy Bypass -F a -c b", "[-ExecutionPolicy][Bypass][-File][<a>][-c][b]"},
      {true, "-Version 5.1 -Sta -w Hidden /enc QQA=", "[/enc][QQA=]"},
      {false, "-Version", "[-Version]"},
      {true, "-c a -File b", "[-c][a][-File][b]"},
      {true, "-InputFormat None -", "[-InputFormat][None][-Command][-]"},
      {false, "/tmp/a.ps1", "[-File][</tmp/a.ps1>]"},
      {true, "-File", "[-File]"},
      {true, "", ""}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    const struct pwsh_dialect dialect = {rows[i].is_windows_powershell, locate, NULL};
    struct string_list given = {0}, arguments = {0};
    cmd_split_arguments(rows[i].given, CMD_QUOTES_OF_WINDOWS, &given);
    pwsh_translate_arguments(&given, &dialect, &arguments);
    expect_items(&arguments, rows[i].expected, rows[i].given);
    string_list_free(&given);
  }
}

Test(cmd_line, pwsh_shows_its_prompt_unless_it_ends_after_a_script) {
  static const struct {
    const char *given;
    bool shows_prompt;
  } rows[] = {{"", true},
              {"-NoProfile -wd /srv/scripts", true},
              {"-noe -File a.ps1", true},
              {"-ec QQA= -NoExit", true},
              {"-ExecutionPolicy", true},
              {"-File a.ps1 -NoExit", false},
              {"-NoProfile a.ps1", false},
              {"-c 1", false},
              {"-EncodedCommand QQA=", false},
              {"-Version", false}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    struct string_list given = {0};
    cmd_split_arguments(rows[i].given, CMD_QUOTES_OF_WINDOWS, &given);
    char **vector = string_list_vector(&given);
    cr_expect_eq(pwsh_shows_prompt(vector), rows[i].shows_prompt, "%s", rows[i].given);
    free(vector);
    string_list_free(&given);
  }
}
