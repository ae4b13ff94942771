/* The commands Format-*, Out-* and Write-*. */
#include "sim/training/console/language/ps_commands.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"
#include <string.h>

/* --- Format-Table, Format-List and Out-String --- */

static void prepare_format(struct ps_stage *stage) {
  const struct ps_command *command = stage->command;
  stage->display =
      (struct ps_display){.pieces = stage->items,
                          .layout = command == &ps_format_table  ? PS_LAYOUT_TABLE
                                    : command == &ps_format_list ? PS_LAYOUT_LIST
                                                                 : PS_LAYOUT_OF_OBJECT,
                          .is_uncut = ps_is_on(stage, "Wrap") ||
                                      ps_need_int(stage->heap, ps_given(stage, "Width")) > 120,
                          .hides_headers = ps_is_on(stage, "HideTableHeaders"),
                          .last = command == &ps_out_string ? PS_PRINTED_LINE : PS_PRINTED_NOTHING};
  ps_add_keys(stage, ps_given(stage, "Property"), "Name Label FormatString");
  if (ps_has(stage, "GroupBy") && ps_given(stage, "GroupBy").type != PS_STRING)
    ps_raise(stage->heap, PS_ENDS_TEXT, "In the console, -GroupBy takes the name of one property.");
}

/* A format may be written as N1 or as {0:N1}. */
static void apply_formats(struct ps_stage *stage, struct ps_value row) {
  const struct ps_entry *format = NULL;
  for (size_t i = 0; (format = ps_entry_at(stage->formats, i)) != NULL; i++) {
    struct ps_entry *cell = ps_find(row, format->key);
    struct text text = {0};
    if (cell != NULL && strchr(ps_chars(format->value), '{') != NULL) {
      cell->value = ps_format(stage->heap, format->value, cell->value);
    } else if (cell != NULL) {
      ps_print_formatted(stage->heap, cell->value, ps_chars(format->value), &text);
      cell->value = ps_take_text(stage->heap, &text);
    }
  }
}

/* -GroupBy does not sort.  `memory` is the heading of the last object. */
static void begin_group(struct ps_stage *stage, struct ps_value object) {
  struct ps_heap *heap = stage->heap;
  struct ps_value name = ps_given(stage, "GroupBy"), row = ps_table(heap);
  struct text text = {0};
  ps_read_key(stage, object, (struct ps_entry){name, name, false}, row);
  const struct ps_entry *key = ps_entry_at(row, 0);
  if (key == NULL)
    return;
  text_format(&text, "   %s: ", ps_chars(key->key));
  ps_print(key->value, &text);
  text_add(&text, "\n");
  struct ps_value heading = ps_take_text(heap, &text);
  if (!ps_same_key(heading, stage->memory))
    ps_display_write(heap, &stage->display, ps_chars(heading));
  stage->memory = heading;
}

/* Strings and numbers are printed as they are, whatever the properties. */
static void process_format(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  bool has_properties = object.type > PS_ENUM && object.type != PS_STRING;
  if (has_properties && ps_has(stage, "GroupBy"))
    begin_group(stage, object);
  apply_formats(stage, row);
  ps_display_add(stage->heap, &stage->display,
                 row.type != PS_NULL && has_properties ? row : object);
}

static struct ps_value displayed_text(struct ps_stage *stage) {
  ps_display_write(stage->heap, &stage->display, "");
  if (stage->command == &ps_out_string && stage->display.last == PS_PRINTED_PARAGRAPH)
    ps_append(stage->heap, stage->items, ps_string(stage->heap, "\n"));
  return ps_operate_on_one(stage->heap, PS_JOIN, stage->items);
}

static void end_format(struct ps_stage *stage) {
  struct ps_value text = displayed_text(stage),
                  object = ps_own_object(stage->heap, PS_FORMATTED_TYPE, NULL);
  if (ps_size(text) == 0 || object.type != PS_OBJECT)
    return;
  ps_map_of(object)->text = text;
  ps_map_of(object)->view_is_text = ps_map_of(object)->is_partial = true;
  ps_give(stage, PS_REPLY_OBJECT, object);
}

static void end_string(struct ps_stage *stage) {
  struct ps_value text = displayed_text(stage);
  if (!ps_is_on(stage, "Stream")) {
    ps_give(stage, PS_REPLY_OBJECT, text);
    return;
  }
  for (const char *line = ps_chars(text), *end = NULL; (end = strchr(line, '\n')) != NULL;
       line = end + 1)
    ps_give(stage, PS_REPLY_OBJECT, ps_substring(stage->heap, line, end));
}

const struct ps_command ps_format_table = {
    {"Format-Table", "ft", "Property= GroupBy= AutoSize Wrap HideTableHeaders InputObject=",
     "Shows objects as a table.", "Get-ClusterNode | Format-Table Name, State, NodeWeight"},
    "Property",
    .prepare = prepare_format,
    .process = process_format,
    .end = end_format};

const struct ps_command ps_format_list = {
    {"Format-List", "fl", "Property= GroupBy= Force InputObject=",
     "Shows each property of an object on a line of its own.", "Get-Cluster | Format-List *"},
    "Property",
    .prepare = prepare_format,
    .process = process_format,
    .end = end_format};

const struct ps_command ps_out_string = {
    {"Out-String", "",
     "Stream Width= InputObject=", "Turns objects into the text that the console would show.",
     "Get-ClusterGroup | Out-String -Stream | Select-String Offline"},
    "",
    .prepare = prepare_format,
    .process = process_format,
    .end = end_string};

/* --- the others --- */

static void process_host(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  (void)row;
  ps_display_add(stage->heap, &stage->session->console, object);
}

static void end_host(struct ps_stage *stage) {
  ps_write(stage->session, "");
}

const struct ps_command ps_out_host = {
    {"Out-Host", "oh", "InputObject=", "Shows objects at once, instead of passing them on.",
     "Get-ClusterNode | Out-Host"},
    "",
    .process = process_host,
    .end = end_host};

const struct ps_command ps_out_null = {
    {"Out-Null", "", "InputObject=", "Discards objects.", "Start-ClusterGroup WEB | Out-Null"},
    "",
    .process = NULL};

static void process_output(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  (void)row;
  if (stage->is_piped || ps_is_on(stage, "NoEnumerate"))
    ps_give(stage, PS_REPLY_OBJECT, object);
  else
    ps_give_all(stage, object);
}

const struct ps_command ps_write_output = {
    {"Write-Output", "echo write", "InputObject= NoEnumerate",
     "Passes its arguments on as objects.", "Write-Output 'Draining'"},
    "InputObject",
    .takes_rest = true,
    .takes_null = true,
    .process = process_output};

static void write_line(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  struct ps_value items = ps_array(stage->heap);
  struct text text = {0};
  (void)row;
  if (stage->command == &ps_write_verbose && !ps_is_on(stage, "Verbose"))
    return;
  ps_flatten(stage->heap, object.type == PS_TABLE ? ps_list_pairs(stage->heap, object) : object,
             items, 0);
  text_add(&text, stage->command == &ps_write_warning   ? "WARNING: "
                  : stage->command == &ps_write_verbose ? "VERBOSE: "
                                                        : "");
  for (size_t i = 0; i < ps_count(items); i++) {
    if (i > 0 && ps_has(stage, "Separator"))
      ps_print(ps_given(stage, "Separator"), &text);
    else if (i > 0)
      text_add(&text, " ");
    ps_print_local(ps_item(items, i), &text);
  }
  text_add(&text, ps_is_on(stage, "NoNewline") ? "" : "\n");
  ps_write(stage->session, ps_chars(ps_take_text(stage->heap, &text)));
}

static void end_write(struct ps_stage *stage) {
  if (!stage->is_piped)
    write_line(stage, ps_given(stage, stage->command->positions), ps_null());
}

const struct ps_command ps_write_host = {
    {"Write-Host", "", "Object= NoNewline Separator= ForegroundColor= BackgroundColor=",
     "Shows text at once, instead of passing it on. The console has no colors.",
     "Write-Host \"Draining $node\""},
    "Object",
    .takes_rest = true,
    .takes_null = true,
    .process = write_line,
    .end = end_write};

const struct ps_command ps_write_warning = {
    {"Write-Warning", "", "Message=", "Shows a warning.", "Write-Warning 'A node is down'"},
    "Message",
    .process = write_line,
    .end = end_write};

const struct ps_command ps_write_verbose = {{"Write-Verbose", "", "Message= Verbose",
                                             "Shows a message if -Verbose is given.",
                                             "Write-Verbose 'Draining' -Verbose"},
                                            "Message",
                                            .process = write_line,
                                            .end = end_write};

static void process_error(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  (void)row;
  ps_give(stage, PS_ENDS_NOTHING, ps_to_string(stage->heap, object));
}

static void end_error(struct ps_stage *stage) {
  if (!stage->is_piped)
    process_error(stage, ps_given(stage, "Message"), ps_null());
}

const struct ps_command ps_write_error = {
    {"Write-Error", "", "Message=", "Reports an error, after which the text continues.",
     "Write-Error 'A node is down'"},
    "Message",
    .process = process_error,
    .end = end_error};
