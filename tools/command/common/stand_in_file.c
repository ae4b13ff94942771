#include "tools/command/common/stand_in_file.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/quoting.h"
#include "sim/text/environment.h"
#include "sim/training/console/module_catalog.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

bool stand_in_file_find(const char *given, char path[FILE_PATH_SIZE]) {
  const char *name = given != NULL ? given : environment_value(GAP_STAND_INS_VARIABLE);
  path[0] = '\0';
  return name == NULL || name[0] == '\0' ||
         (file_identify(name).type == FILE_IS_REGULAR && file_resolve(name, path) == 0) ||
         complain("stand-ins: %s: expected an existing PowerShell file", name) == EXIT_AS_EXPECTED;
}

bool stand_in_file_is_new(const char *path) {
  char resolved[FILE_PATH_SIZE];
  int result =
      file_identify(path).type != FILE_IS_MISSING ? UV_EEXIST : file_resolve(path, resolved);
  return result == 0 ||
         complain("--write-stand-ins: %s: %s", path, uv_strerror(result)) == EXIT_AS_EXPECTED;
}

#define INSTANCE "@{ <PROPERTY> = <VALUE> }"
#define KEY      "<@{ NAME = VALUE }, or $null for no key>"

/* The first row that matches a gap's kind and name gives its line. `skipped` begins the name.
 * Without a parameter of Set-StandIn, the line is `value`, followed by the name. */
static const struct stand_in_form {
  const char *kind, *pattern, *skipped, *parameter, *value;
} stand_in_forms[] = {
    {"command", "*", "", "Command", "{ <VALUE> }"},
    {"class", "*/*", .value = "Set-StandIn -Class <CLASS> " INSTANCE " # Name a class of"},
    {"class", "*", "", "Class", INSTANCE},
    {"value", "other instances of *", "other instances of ", "Class", INSTANCE},
    {"value", "\\*", .value = "# Add counter HOST 'PATH' VALUE to the scenario to set"},
    {"value", "StorageQoSFlow.*",
     .value = "# Give the VM iops= and latency= in the scenario to set"},
    {"property", "Update.IsHidden", .value = "# Mock the function that changes"},
    {"property", "*", "", "Property", "<VALUE>"},
    {"value", "*", "", "Property", "<VALUE>"},
    {"feature", "the service *", "the service ", "Service", "<Running, Stopped or $null>"},
    {"feature", "the caller's stand-in *",
     .value = "# Set it in this file or in the block to avoid"},
    {"feature", "a stand-in that failed*", .value = "# Correct the block of"},
    {"path", "HKLM:*", "", "Registry", KEY},
    {"path", "HKCU:*", "", "Registry", KEY},
    {"path", "*Registry::HKLM*", "", "Registry", KEY},
    {"path", "*Registry::HKCU*", "", "Registry", KEY},
    {"path", "*Registry::HKEY_LOCAL_MACHINE*", "", "Registry", KEY},
    {"path", "*Registry::HKEY_CURRENT_USER*", "", "Registry", KEY},
    {"behaviour", "*", .value = "# Avoid"},
    {"module", "*", .value = "# Add to PSModulePath a module named"},
    {.value = "# Wrap the command that uses"}};

/* Set-StandIn -Property accepts only TYPE.PROPERTY, without wildcards or other punctuation. */
static bool is_property_name(const char *name) {
  static const char punctuation[] = " !\"#$%&'()*+,-./:;<=>?@[\\]^`{|}~";
  const char *dot = name + strcspn(name, punctuation + 1); /* a type may contain spaces */
  return dot > name && dot[0] == '.' && dot[1] != '\0' && strpbrk(dot + 1, punctuation) == NULL;
}

static bool form_suits(const struct stand_in_form *form, const struct gap *gap) {
  bool is_property = form->parameter != NULL && strcmp(form->parameter, "Property") == 0;
  return strcmp(form->kind, gap->kind) == 0 && name_pattern_matches(form->pattern, gap->name) &&
         (!is_property || is_property_name(gap->name));
}

static void add_stand_in(struct text *file, const struct stand_in_form *form,
                         const struct gap *gap) {
  static const char before_value[] = ", value ";
  char name[GAP_TEXT_ROOM];
  snprintf(name, sizeof name, "%s", gap->name + strlen(form->skipped));
  char *value = strcmp(gap->kind, "path") == 0 ? strstr(name, before_value) : NULL;
  if (value != NULL)
    *value = '\0';
  size_t length = strlen(name);
  if (strcmp(gap->kind, "path") == 0 && length > 2 && strcmp(name + length - 2, "\\*") == 0)
    name[length - 2] = '\0'; /* a script that reads KEY\* needs the key */
  text_format(file, "Set-StandIn -%s ", form->parameter);
  quoting_add(file, name, QUOTE_NAME);
  text_format(file, " %s", value != NULL ? "@{ " : form->value);
  if (value != NULL) {
    quoting_add(file, value + strlen(before_value), QUOTE_STRING);
    text_add(file, " = <VALUE> }");
  }
  text_add(file, " # ");
  char *dot = strchr(name, '.');
  if (dot == NULL)
    return;
  *dot = '\0';
  const struct module_property *property = module_property_find(module_class_find(name), dot + 1);
  if (property != NULL)
    text_format(file, "%s, ", property->type);
}

/* The texts of a record have no control characters, so none can end its comment. */
static void add_line_for_gap(struct text *file, const struct gap *gap) {
  const struct stand_in_form *form = stand_in_forms;
  while (form->kind != NULL && !form_suits(form, gap))
    form++;
  text_add(file, "# ");
  if (form->parameter != NULL)
    add_stand_in(file, form, gap);
  else
    text_format(file, "%s %s, or allow this ", form->value, gap->name);
  text_format(file, "%s%s%s\n", gap->kind, gap->place[0] != '\0' ? " at " : "", gap->place);
}

bool stand_in_file_write(const char *path, const struct gap_record *record) {
  struct text text = {0};
  uv_fs_t request;
  text_add(&text, "# # To fill a gap, remove the first # of its line and replace each <...>.\n");
  for (size_t i = 0; i < record->count; i++)
    add_line_for_gap(&text, &record->gaps[i]);
  int file = text.failed ? UV_ENOMEM
                         : uv_fs_open(NULL, &request, path,
                                      UV_FS_O_WRONLY | UV_FS_O_CREAT | UV_FS_O_EXCL, 0666, NULL);
  int result = file;
  if (file >= 0) {
    uv_buf_t buffer = uv_buf_init(text.bytes, (unsigned)text.used);
    uv_fs_req_cleanup(&request);
    result = uv_fs_write(NULL, &request, file, &buffer, 1, 0, NULL) == (int)text.used ? 0 : UV_EIO;
    uv_fs_req_cleanup(&request);
    (void)uv_fs_close(NULL, &request, file, NULL);
    if (result != 0)
      (void)remove(path);
  }
  text_free(&text);
  return result == 0 ||
         complain("--write-stand-ins: %s: %s", path, uv_strerror(result)) == EXIT_AS_EXPECTED;
}
