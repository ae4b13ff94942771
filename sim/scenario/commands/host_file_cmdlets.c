/* PowerShell's own cmdlets for the files and folders of simulated hosts. */
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/host_files.h"
#include "sim/scenario/language/calendar.h"
#include "sim/scenario/language/object_list.h"
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/text/characters.h"
#include "sim/text/regex.h"
#include <string.h>

static bool has(const struct cmdlet *cmdlet, const char *flag) {
  return cmdlet_argument(cmdlet, flag) != NULL;
}

/* --- dir --- */

static bool is_listed(const struct host_files *files, const struct host_file *file) {
  const struct cmdlet *cmdlet = files->cmdlet;
  const char *name = file_path_name(file->path), *filter = cmdlet_value(cmdlet, "Filter");
  if (has(cmdlet, file->is_folder ? "File" : "Directory") ||
      (filter != NULL && !name_pattern_matches(filter, name)))
    return false;
  if (strlen(file->path) == strlen(files->wanted.path))
    return !file->is_folder && files->pattern == NULL;
  return (has(cmdlet, "Recurse") || host_files_is_child(files, file)) &&
         (files->pattern == NULL || name_pattern_matches(files->pattern, name));
}

/* Only logs have a time. */
static void add_file(struct scenario *scenario, struct table *table, const struct host_file *file) {
  char date[CALENDAR_TEXT_SIZE];
  struct member written =
      file->text == NULL
          ? member_text("LastWriteTime", NULL)
          : member_shown_as(member_seconds("LastWriteTime", file->written), "LastWriteTime",
                            calendar_date_text(file->written, date));
  scenario_add_row(
      scenario, table,
      MEMBERS(member_text("Mode", file->is_folder ? "d-----" : "-a----"), written,
              file->is_folder ? member_text("Length", NULL) : member_number("Length", file->length),
              member_text("Name", file_path_name(file->path)), member_text("FullName", file->path),
              member_text("Extension", file_path_extension(file->path)),
              member_bool("PSIsContainer", file->is_folder)));
}

static struct table table_of_files(const char *name_column) {
  return (struct table){
      .column_count = 4,
      .columns = {
          {"Mode", false}, {"LastWriteTime", true}, {"Length", true}, {name_column, false}}};
}

void cmdlet_dir(struct cmdlet *cmdlet) {
  const char *path = cmdlet_value(cmdlet, "Path");
  struct table table = table_of_files(has(cmdlet, "Recurse") ? "FullName" : "Name");
  struct host_files files;
  if (host_files_find(&files, cmdlet, path != NULL ? path : ".")) {
    if (files.count == 0)
      host_files_report_missing(&files);
    for (size_t i = 0; i < files.count; i++)
      if (is_listed(&files, &files.files[i]))
        add_file(cmdlet->scenario, &table, &files.files[i]);
    scenario_print_table(cmdlet->scenario, &table);
  }
  host_files_free(&files);
}

/* --- New-Item and Remove-Item --- */

/* The item itself and everything below it. */
static size_t count_items(struct cmdlet *cmdlet, const struct file_name *name) {
  struct host_files files = {.cmdlet = cmdlet, .wanted = *name};
  size_t count = host_files_collect(&files) ? files.count : 0;
  host_files_free(&files);
  return count;
}

/* Missing parents get rows of their own, so that they stay when the folder is removed. */
static bool make_folder(struct cmdlet *cmdlet, struct file_name name) {
  struct hardware_edit edit;
  hardware_edit_begin(&edit, CLUSTER_NONE);
  while (strlen(name.path) > file_path_root(name.path) && count_items(cmdlet, &name) == 0) {
    uint32_t folder = hardware_edit_add(&edit, HARDWARE_CLUSTER, HW_FOLDER);
    hardware_edit_set_text(&edit, folder, HW_FOLDER_PATH, name.path);
    hardware_edit_set(&edit, folder, HW_FOLDER_VOLUME, name.volume);
    name.path[file_path_name(name.path) - name.path - 1] = '\0';
  }
  name.file = disk_file_find(name.cluster, name.volume, name.path);
  return file_check_new(cmdlet, &name) && cmdlet_apply_edit(cmdlet, &edit, NULL);
}

static void refuse_as_gap(struct cmdlet *cmdlet, const char *what) {
  scenario_note_gap(cmdlet->scenario, "feature", "%s", what);
  cmdlet_error_as(cmdlet, "NotModelled", "NotImplemented", "%s is not modelled.", what);
}

void cmdlet_mkdir(struct cmdlet *cmdlet) {
  struct table table = table_of_files("Name");
  struct file_name parent, name;
  const char *child = has(cmdlet, "Name") ? cmdlet_value(cmdlet, "Name") : ".";
  if (!file_name_read(cmdlet, "Path", &parent) ||
      !file_name_parse(cmdlet, parent.host, parent.path, child, &name) ||
      !file_check_volume(cmdlet, &name))
    return;
  if (!has(cmdlet, "Force") && count_items(cmdlet, &name) > 0)
    cmdlet_error_as(cmdlet, "DirectoryExist", "ResourceExists", "'%s' already exists.", name.path);
  else if (make_folder(cmdlet, name))
    add_file(cmdlet->scenario, &table, &(struct host_file){.path = name.path, .is_folder = true});
  scenario_print_table(cmdlet->scenario, &table);
}

void cmdlet_new_item(struct cmdlet *cmdlet) {
  const char *type = cmdlet_value(cmdlet, "ItemType"); /* PowerShell takes its beginning too */
  if (type != NULL && type[0] != '\0' && utf8_after_prefix("Directory", type, false) != NULL)
    cmdlet_mkdir(cmdlet);
  else
    refuse_as_gap(cmdlet, "New-Item without -ItemType Directory");
}

void cmdlet_remove_item(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  struct file_name name;
  uint32_t folder = CLUSTER_NONE;
  if (!file_name_read(cmdlet, "Path", &name) || !file_check_volume(cmdlet, &name))
    return;
  do
    folder = hardware_next_with_text(name.cluster, HW_FOLDER_PATH, name.path, folder);
  while (folder != CLUSTER_NONE &&
         hardware_number(name.cluster, folder, HW_FOLDER_VOLUME) != name.volume);
  disk_edit_begin(&edit, &name);
  size_t removable = folder != CLUSTER_NONE ? 1 : 0;
  if (!disk_file_exists(name.cluster, name.file) && count_items(cmdlet, &name) > removable)
    refuse_as_gap(cmdlet, "Removing a log, a system folder or a folder with content");
  else if (folder != CLUSTER_NONE)
    hardware_edit_remove(&edit, folder);
  else if (file_name_open(cmdlet, "Path", &name) && file_check_closed(cmdlet, &name))
    disk_edit_delete(&edit, name.cluster, name.file);
  if (edit.size > 0)
    (void)cmdlet_apply_edit(cmdlet, &edit, NULL);
}

/* --- Test-Path --- */

void cmdlet_test_path(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *type = cmdlet_argument(cmdlet, "PathType");
  const char *wanted = type != NULL ? type->values[0] : "Any";
  bool any = object_name_is(wanted, "Any"), folder = object_name_is(wanted, "Container");
  bool exists = false;
  struct host_files files;
  if (type != NULL && !any && !folder && !object_name_is(wanted, "Leaf")) {
    (void)scenario_bad(cmdlet->scenario, type->column,
                       "-PathType '%s': expected Any, Container or Leaf", wanted);
    return;
  }
  if (host_files_find(&files, cmdlet, cmdlet_value(cmdlet, "Path"))) {
    for (size_t i = 0; i < files.count; i++)
      exists = exists || (host_files_name(&files, &files.files[i]) &&
                          (any || files.files[i].is_folder == folder));
    scenario_print_line(cmdlet->scenario, MEMBERS(member_bool("Value", exists)));
  }
  host_files_free(&files);
}

/* --- reading --- */

struct file_line {
  const struct host_file *file;
  const char *text;
  uint64_t number, count; /* from 1, and of the whole file */
};

typedef void line_visit(struct cmdlet *cmdlet, const struct file_line *line, void *context);

/* Cuts the file's text into its lines. */
static void each_line_of(struct cmdlet *cmdlet, struct host_file *file, line_visit *visit,
                         void *context) {
  struct file_line line = {.file = file};
  for (const char *at = file->text; (at = strchr(at, '\n')) != NULL; at++)
    line.count++;
  for (char *at = file->text, *end = NULL; (end = strchr(at, '\n')) != NULL; at = end + 1) {
    end[end > at && end[-1] == '\r' ? -1 : 0] = '\0';
    line.text = at;
    line.number++;
    visit(cmdlet, &line, context);
  }
}

static void each_line(struct cmdlet *cmdlet, const char *path, line_visit *visit, void *context) {
  struct host_files files;
  bool found = host_files_find(&files, cmdlet, path);
  if (found && files.count == 0)
    host_files_report_missing(&files);
  for (size_t i = 0; found && i < files.count; i++) {
    struct host_file *file = &files.files[i];
    if (!host_files_name(&files, file) || (file->is_folder && files.pattern != NULL))
      continue;
    if (file->text != NULL) {
      each_line_of(cmdlet, file, visit, context);
    } else if (file->is_folder) {
      cmdlet_error_as(cmdlet, "GetContainerContentException", "InvalidOperation",
                      "'%s' is a folder. dir lists it.", file->path);
    } else {
      scenario_note_gap(cmdlet->scenario, "feature", "the content of a virtual disk");
      cmdlet_error_as(cmdlet, "NotModelled", "NotImplemented",
                      "The content of '%s' is not modelled.", file->path);
    }
  }
  host_files_free(&files);
}

static void print_line(struct scenario *scenario, const struct file_line *line, const char *shown) {
  scenario_print_line(scenario,
                      MEMBERS(member_shown_as(member_text("Line", line->text), "Line", shown),
                              member_number("LineNumber", line->number),
                              member_text("Filename", file_path_name(line->file->path)),
                              member_text("Path", line->file->path)));
}

static void print_if_in_range(struct cmdlet *cmdlet, const struct file_line *line, void *context) {
  const struct cmdlet_parameter *first = cmdlet_argument(cmdlet, "TotalCount");
  const struct cmdlet_parameter *last = cmdlet_argument(cmdlet, "Tail");
  (void)context;
  if ((first == NULL || line->number <= first->number) &&
      (last == NULL || line->count - line->number < last->number))
    print_line(cmdlet->scenario, line, NULL);
}

void cmdlet_get_content(struct cmdlet *cmdlet) {
  if (has(cmdlet, "TotalCount") && has(cmdlet, "Tail"))
    (void)scenario_bad(cmdlet->scenario, cmdlet->column,
                       "-TotalCount and -Tail exclude each other");
  else
    each_line(cmdlet, cmdlet_value(cmdlet, "Path"), print_if_in_range, NULL);
}

/* --- Select-String --- */

struct search {
  struct regex *patterns[CMDLET_VALUES_MAX];
  size_t count;
};

/* Returns false after an error. */
static bool compile(struct cmdlet *cmdlet, struct search *search) {
  const struct cmdlet_parameter *patterns = cmdlet_argument(cmdlet, "Pattern");
  for (; search->count < patterns->value_count; search->count++) {
    const char *pattern = patterns->values[search->count];
    struct regex_problem problem;
    search->patterns[search->count] =
        regex_compile(pattern, has(cmdlet, "SimpleMatch") ? REGEX_LITERAL : REGEX_EXPRESSION,
                      has(cmdlet, "CaseSensitive"), &problem);
    if (search->patterns[search->count] == NULL)
      return scenario_bad(cmdlet->scenario, patterns->column, "-Pattern '%s': %s", pattern,
                          problem.clause[0] != '\0' ? problem.clause : "out of memory");
  }
  return true;
}

static bool is_selected(struct cmdlet *cmdlet, const struct search *search, const char *text) {
  enum regex_result result = REGEX_NO_MATCH;
  struct regex_match match;
  for (size_t i = 0; result == REGEX_NO_MATCH && i < search->count; i++)
    result = regex_find(search->patterns[i], text, &match);
  if (result != REGEX_MATCH && result != REGEX_NO_MATCH)
    return scenario_bad(cmdlet->scenario, cmdlet->column, "-Pattern is too complex");
  return (result == REGEX_MATCH) != has(cmdlet, "NotMatch");
}

static void print_if_selected(struct cmdlet *cmdlet, const struct file_line *line, void *search) {
  struct scenario *scenario = cmdlet->scenario;
  struct text shown = {0};
  if (!is_selected(cmdlet, search, line->text))
    return;
  text_format(&shown, "%s:%llu:%s", file_path_name(line->file->path),
              (unsigned long long)line->number, line->text);
  print_line(scenario, line, scenario->pipeline.collects ? NULL : text_get(&shown));
  scenario->output.failed = scenario->output.failed || shown.failed;
  text_free(&shown);
}

static void keep_selected(struct cmdlet *cmdlet, const struct search *search) {
  struct object_list *list = cmdlet->scenario->pipeline.objects;
  size_t kept = 0;
  for (size_t i = 0; i < list->count; i++) {
    const struct object_property *line = listed_object_find(&list->objects[i], "Line");
    if (line == NULL)
      (void)scenario_bad(cmdlet->scenario, cmdlet->column, "expected lines from Get-Content");
    if (line != NULL && is_selected(cmdlet, search, line->text))
      list->objects[kept++] = list->objects[i];
    else
      listed_object_free(&list->objects[i]);
  }
  list->count = kept;
}

void cmdlet_select_string(struct cmdlet *cmdlet) {
  struct pipeline *pipeline = &cmdlet->scenario->pipeline;
  const struct cmdlet_parameter *paths = cmdlet_argument(cmdlet, "Path");
  struct search search = {.count = 0};
  if (pipeline->fed == (paths != NULL)) {
    (void)scenario_bad(cmdlet->scenario, cmdlet->column,
                       "expected either -Path, or lines from a pipeline: Get-Content FILE | %s",
                       cmdlet->name);
    return;
  }
  bool compiled = compile(cmdlet, &search);
  if (compiled && paths == NULL)
    keep_selected(cmdlet, &search);
  pipeline->collects = pipeline->continues;
  for (size_t i = 0; compiled && paths != NULL && i < paths->value_count; i++)
    each_line(cmdlet, paths->values[i], print_if_selected, &search);
  pipeline->collects = false;
  for (size_t i = 0; i < search.count; i++)
    regex_free(search.patterns[i]);
}
