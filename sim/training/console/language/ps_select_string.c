/* Select-String.  It has the host read files, as Get-Content does.
 *
 * `memory` is the path of the file whose lines arrive, and `count` the number of the last line.
 * `items` has the lines that -Context may still show, and `operation` counts those that the
 * `pending` match still gets. */
#include "sim/training/console/language/ps_commands.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/language/ps_operators.h"
#include <inttypes.h>
#include <string.h>

#define FILE_TYPE "System.IO.FileInfo"

static const char *file_name(struct ps_value path) {
  const char *slash = strrchr(ps_chars(path), '\\');
  return slash == NULL ? ps_chars(path) : slash + 1;
}

static int32_t context_lines(const struct ps_stage *stage, size_t side) {
  struct ps_value context = ps_given(stage, "Context");
  return ps_need_int(stage->heap, ps_item(context, ps_count(context) > 1 ? side : 0));
}

static void prepare(struct ps_stage *stage) {
  if (ps_count(ps_given(stage, "Pattern")) == 0)
    ps_raise(stage->heap, PS_ENDS_STATEMENT, "The parameter -Pattern needs a value.");
  if (ps_has(stage, "Path") == (stage->is_piped || ps_has(stage, "InputObject")))
    ps_raise(stage->heap, PS_ENDS_STATEMENT, "The command takes either piped lines or -Path.");
  if (context_lines(stage, 0) < 0 || context_lines(stage, 1) < 0)
    ps_raise(stage->heap, PS_ENDS_STATEMENT, "-Context cannot be negative.");
  if (ps_has(stage, "Path"))
    ps_put(stage->heap, stage->bound, "InputObject", ps_bool(true)); /* see process() */
}

static void add_line(const struct ps_stage *stage, const char *mark, int64_t number,
                     struct ps_value line, struct text *out) {
  text_add(out, out->used > 0 ? "\n" : "");
  text_add(out, ps_has(stage, "Context") ? mark : "");
  if (stage->memory.type == PS_STRING)
    text_format(out, "%s:%" PRId64 ":", ps_chars(stage->memory), number);
  ps_print(line, out);
}

static struct ps_value make_part(struct ps_heap *heap, const char *type_name, const char *start,
                                 const char *end) {
  struct ps_value part = ps_own_object(heap, type_name, NULL),
                  text = start == NULL ? ps_string(heap, "") : ps_substring(heap, start, end);
  ps_put(heap, part, "Success", ps_bool(start != NULL));
  ps_put(heap, part, "Value", text);
  if (heap->fault == 0) {
    ps_map_of(part)->text = text;
    ps_map_of(part)->is_partial = true;
  }
  return part;
}

/* Returns the pattern that matches, or $null.  Appends the match to `matches`. */
static struct ps_value search(struct ps_stage *stage, struct ps_value line,
                              struct ps_value matches) {
  struct ps_heap *heap = stage->heap;
  struct ps_value patterns = ps_given(stage, "Pattern");
  struct regex_match match;
  for (size_t i = 0; i < ps_count(patterns) && heap->fault == 0; i++) {
    struct regex *regex =
        ps_compile(heap, ps_item(patterns, i),
                   ps_is_on(stage, "SimpleMatch") ? REGEX_LITERAL : REGEX_EXPRESSION,
                   ps_is_on(stage, "CaseSensitive"));
    size_t groups = ps_search(heap, regex, line, &match) ? regex_group_count(regex) : 0;
    regex_free(regex);
    if (groups == 0)
      continue;
    struct ps_value whole = make_part(heap, "System.Text.RegularExpressions.Match", match.start[0],
                                      match.end[0]),
                    parts = ps_array(heap);
    for (size_t group = 0; group < groups; group++)
      ps_append(heap, parts,
                make_part(heap, "System.Text.RegularExpressions.Group", match.start[group],
                          match.end[group]));
    ps_put(heap, whole, "Groups", parts);
    ps_append(heap, matches, whole);
    return ps_to_string(heap, ps_item(patterns, i));
  }
  return ps_null();
}

static struct ps_value make_match(struct ps_stage *stage, struct ps_value line,
                                  struct ps_value pattern, struct ps_value matches) {
  struct ps_heap *heap = stage->heap;
  struct ps_value match = ps_own_object(heap, "Microsoft.PowerShell.Commands.MatchInfo", NULL);
  struct ps_value path =
      stage->memory.type == PS_STRING ? stage->memory : ps_string(heap, "InputStream");
  struct text text = {0};
  for (size_t i = 0; i < ps_count(stage->items); i++)
    add_line(stage, "  ", stage->count - (int64_t)(ps_count(stage->items) - i),
             ps_item(stage->items, i), &text);
  add_line(stage, "> ", stage->count, line, &text);
  struct ps_value shown = ps_take_text(heap, &text);
  ps_put(heap, match, "LineNumber", ps_integer(stage->count));
  ps_put(heap, match, "Line", line);
  ps_put(heap, match, "Filename", ps_string(heap, file_name(path)));
  ps_put(heap, match, "Path", path);
  ps_put(heap, match, "Pattern", pattern);
  ps_put(heap, match, "Matches", matches);
  if (heap->fault == 0) {
    ps_map_of(match)->text = shown;
    ps_map_of(match)->view_is_text = ps_map_of(match)->is_partial = true;
  }
  return match;
}

static void release_match(struct ps_stage *stage) {
  if (stage->pending.type == PS_OBJECT)
    ps_give(stage, PS_REPLY_OBJECT, stage->pending);
  stage->pending = ps_null();
}

/* A line that does not match follows the last match, or may precede the next one. */
static void keep_as_context(struct ps_stage *stage, struct ps_value line) {
  struct ps_list *before = ps_list_of(stage->items);
  struct text text = {0};
  if (stage->pending.type == PS_OBJECT) {
    ps_print(stage->pending, &text);
    add_line(stage, "  ", stage->count, line, &text);
    ps_map_of(stage->pending)->text = ps_take_text(stage->heap, &text);
    stage->operation--;
    return;
  }
  ps_append(stage->heap, stage->items, line);
  if (before->count > (size_t)context_lines(stage, 0))
    memmove(before->items, before->items + 1, --before->count * sizeof *before->items);
}

static void search_line(struct ps_stage *stage, struct ps_value line) {
  struct ps_value matches = ps_array(stage->heap), pattern = search(stage, line, matches);
  stage->count++;
  if ((pattern.type != PS_NULL) == ps_is_on(stage, "NotMatch")) {
    keep_as_context(stage, line);
  } else if (ps_is_on(stage, "Quiet")) {
    stage->is_satisfied = true;
  } else {
    release_match(stage);
    stage->pending = make_match(
        stage, line, pattern.type != PS_NULL ? pattern : ps_item(ps_given(stage, "Pattern"), 0),
        matches);
    stage->operation = context_lines(stage, 1);
    stage->items = ps_array(stage->heap);
  }
  if (stage->operation == 0)
    release_match(stage);
}

static void open_paths(struct ps_stage *stage, struct ps_value paths) {
  for (size_t i = 0; i < ps_count(paths); i++) {
    struct ps_value path = ps_to_string(stage->heap, ps_item(paths, i));
    struct ps_value file = ps_own_object(stage->heap, FILE_TYPE, NULL);
    bool has_wildcards = strpbrk(ps_chars(path), "*?") != NULL;
    ps_put(stage->heap, file, "FullName", path);
    ps_give(stage, has_wildcards ? PS_REPLY_LIST_FILES : PS_REPLY_FEED,
            has_wildcards ? path : file);
  }
}

static void process(struct ps_stage *stage, struct ps_value object, struct ps_value row) {
  (void)row;
  if (object.type == PS_BOOL && ps_has(stage, "Path")) {
    open_paths(stage, ps_given(stage, "Path"));
  } else if (strcmp(ps_type_name(object), FILE_TYPE) == 0) {
    release_match(stage);
    ps_read_property(stage->heap, object, "FullName", PS_READ_FOR_VALUE, &stage->memory);
    stage->count = 0;
    stage->items = ps_array(stage->heap);
    ps_give(stage, PS_REPLY_READ_FILE, stage->memory);
  } else if (strcmp(ps_type_name(object), "System.IO.DirectoryInfo") != 0) {
    search_line(stage, ps_to_string(stage->heap, object));
  }
}

static void end_selection(struct ps_stage *stage) {
  release_match(stage);
  if (stage->is_satisfied)
    ps_give(stage, PS_REPLY_OBJECT, ps_bool(true));
}

const struct ps_command ps_select_string = {
    {"Select-String", "sls",
     "Pattern= Path= SimpleMatch CaseSensitive NotMatch Quiet Context= InputObject=",
     "Finds the lines that match a regular expression.",
     "Get-Content .\\NODE1_cluster.log | Select-String 'ERR|WARN'"},
    "Pattern Path",
    .prepare = prepare,
    .process = process,
    .end = end_selection};
