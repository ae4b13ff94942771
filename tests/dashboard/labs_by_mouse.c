/* Every lab can be solved with the mouse, or says that it needs the console.
 * Usage: labs_by_mouse LAB...
 *
 * For each command of a solution that changes something, the test takes the menu entry or fills in
 * the dialog that resembles it most, and runs that in its place.  There must be one with the same
 * cmdlet, and the lab must be solved in the end.  WSFCSIM_VERBOSE prints the replacements. */
#include "sim/browser/browser.h"
#include "sim/requests/world.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/words.h"
#include "sim/training/labs/lab_description.h"
#include "tests/dashboard/line_likeness.h"
#include "tests/dashboard/watched_scenario.h"
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SOLUTION_MAX = 256, ROUNDS_MAX = 3 };

static struct browser *browser;
static struct dashboard_query query;
static struct text answers; /* to the last line, as JSON */
static unsigned by_menu, by_dialog;

/* The line of the solution, and the best commands for it so far. */
static struct words wanted_words;
static struct terms wanted;
static struct {
  struct likeness likeness;
  struct text lines;
  bool is_dialog;
} best;

/* --- the page --- */

static void open_lab(const struct lab *lab) {
  struct text source = {0}, error = {0};
  lab_write(lab, false, &source);
  browser = browser_open(
      &(struct browser_source){.is_lab = true, .name = lab->name, .text = text_get(&source)},
      &error);
  if (browser == NULL) {
    printf("%s\n", text_get(&error));
    exit(1);
  }
  browser_set_clock(browser, BROWSER_PAUSED, 100);
  query = (struct dashboard_query){0};
  text_free(&source);
}

/* Returns false if the line was refused or is invalid. */
static bool run(const char *line) {
  text_clear(&answers);
  browser_run(browser, 0, line);
  browser_skip_wait(browser);
  while (browser_pace(browser) == BROWSER_HURRIES)
    browser_tick(browser, 0);
  browser_take_answers(browser, &answers);
  return strstr(text_get(&answers), "\"result\":\"done\"") != NULL;
}

/* Parses only the object that follows `key`, or the whole frame for "". */
static json_t *read_frame(const char *key) {
  struct text json = {0};
  browser_frame(browser, &query, &json);
  const char *at = strstr(text_get(&json), key);
  json_t *part = at == NULL ? NULL : json_loads(strchr(at, '{'), JSON_DISABLE_EOF_CHECK, NULL);
  text_free(&json);
  return part;
}

static void consider(const char *lines, bool is_dialog) {
  struct likeness likeness = terms_compare(&wanted, lines);
  if (!likeness.has_verb || (best.likeness.has_verb && likeness.score <= best.likeness.score))
    return;
  best.likeness = likeness;
  best.is_dialog = is_dialog;
  text_clear(&best.lines);
  text_add(&best.lines, lines);
}

/* --- filling in a dialog --- */

struct filling {
  const char *name;
  json_t *given; /* for each key an array of values */
  json_t *form;
  long score;
};

/* Keeps the values if they make the commands more alike.  Takes over `values`. */
static void try_values(struct filling *filling, const char *key, json_t *values) {
  struct text request = {0}, lines = {0};
  json_t *given = json_copy(filling->given), *list = NULL, *item = NULL;
  size_t i = 0;
  json_object_set_new(given, key, values);
  text_add(&request, filling->name);
  json_object_foreach(given, key, list) {
    if (json_array_size(list) == 0)
      text_format(&request, "\n%s=", key);
    json_array_foreach(list, i, item) {
      text_format(&request, "\n%s=%s", key, json_string_value(item));
    }
  }
  query.form = text_get(&request);
  json_t *form = read_frame("\"form\":{");
  query.form = NULL;
  json_array_foreach(json_object_get(form, "lines"), i, item) {
    text_format(&lines, "%s\n", json_string_value(item));
  }
  if (json_is_true(json_object_get(form, "ready")))
    consider(text_get(&lines), true);
  long score = terms_compare(&wanted, text_get(&lines)).score;
  bool better = score > filling->score;
  json_decref(better ? filling->given : given);
  json_decref(better ? filling->form : form);
  if (better)
    *filling = (struct filling){filling->name, given, form, score};
  text_free(&request);
  text_free(&lines);
}

static const json_t *field_at(const struct filling *filling, size_t place) {
  return json_array_get(json_object_get(filling->form, "fields"), place);
}

/* Tries the list without the option, with it at the end and at the beginning, and with it alone. */
static void try_list_option(struct filling *filling, size_t place, const char *key,
                            json_t *option) {
  json_t *without = json_array(), *value = NULL;
  size_t i = 0;
  json_array_foreach(json_object_get(field_at(filling, place), "values"), i, value) {
    if (!json_equal(value, option))
      json_array_append(without, value);
  }
  json_t *last = json_copy(without), *first = json_copy(without);
  json_array_append(last, option);
  json_array_insert(first, 0, option);
  try_values(filling, key, without);
  try_values(filling, key, last);
  try_values(filling, key, first);
  try_values(filling, key, json_pack("[O]", option));
}

static void try_field(struct filling *filling, size_t place) {
  json_t *field = json_deep_copy(field_at(filling, place)), *option = NULL;
  const char *key = text_at(field, "key"), *kind = text_at(field, "kind");
  size_t i = 0;
  json_array_foreach(json_object_get(field, "options"), i, option) {
    if (strcmp(kind, "choice") == 0)
      try_values(filling, key, json_pack("[O]", json_object_get(option, "value")));
    else
      try_list_option(filling, place, key, json_object_get(option, "value"));
  }
  /* Removing an object would resemble any command that names it. */
  bool removes = strncmp(wanted.term[wanted.verb], "remove-", strlen("remove-")) == 0;
  if (strcmp(kind, "flag") == 0 && (removes || strcmp(key, "remove") != 0)) {
    try_values(filling, key, json_pack("[s]", "0"));
    try_values(filling, key, json_pack("[s]", "1"));
  }
  for (i = 1; strncmp(kind, "text", 4) == 0 && i < wanted_words.count; i++)
    if (wanted_words.word[i].text[0] != '-')
      try_values(filling, key, json_pack("[s]", wanted_words.word[i].text));
  for (i = 1; strcmp(kind, "number") == 0 && i < wanted.count; i++) {
    size_t digits = strspn(wanted.term[i], "0123456789"); /* without the unit */
    if (digits > 0)
      try_values(filling, key, json_pack("[s%]", wanted.term[i], digits));
  }
  json_decref(field);
}

/* Changes one field after the other for as long as that helps.  It begins with the last, because a
 * field can hide those after it. */
static void fill_in(const char *name) {
  struct filling filling = {.name = name, .given = json_object(), .score = LONG_MIN};
  long before = LONG_MIN;
  try_values(&filling, "none", json_array());
  for (int round = 0; round < ROUNDS_MAX && filling.score > before; round++) {
    before = filling.score;
    for (size_t place = json_array_size(json_object_get(filling.form, "fields")); place-- > 0;)
      try_field(&filling, place);
  }
  json_decref(filling.given);
  json_decref(filling.form);
}

/* --- looking through the menus --- */

static void try_menu(const json_t *inspection) {
  json_t *action = NULL;
  size_t i = 0;
  json_array_foreach(json_object_get(inspection, "actions"), i, action) {
    consider(text_at(action, "line"), false);
  }
}

/* Filling in is slow, so only the dialogs of objects that the line may be about are tried. */
static void try_dialogs(const json_t *inspection) {
  json_t *item = NULL, *section = NULL;
  size_t i = 0, j = 0;
  const char *kind = text_at(inspection, "kind");
  bool is_named = strcmp(kind, "cluster") == 0 || strcmp(kind, "pool") == 0 ||
                  terms_mention(&wanted, text_at(inspection, "name")) ||
                  strncmp(text_at(inspection, "name"), "Cluster Virtual Disk",
                          strlen("Cluster Virtual Disk")) == 0;
  json_array_foreach(json_object_get(inspection, "dialogs"), i, item) {
    const char *resource = strstr(text_at(item, "label"), ": ");
    if (resource != NULL ? terms_mention(&wanted, resource + 2) : is_named)
      fill_in(text_at(item, "form"));
  }
  json_array_foreach(json_object_get(inspection, "sections"), i, section) {
    json_array_foreach(json_object_get(section, "properties"), j, item) {
      struct likeness likeness = terms_compare(&wanted, text_at(item, "edit"));
      if (likeness.has_verb && likeness.missing <= 1)
        fill_in(text_at(item, "form"));
    }
  }
}

typedef void visitor(const json_t *inspection);

static void visit(const char *kind, const char *name, visitor *look) {
  query.inspect_kind = kind;
  query.inspect_name = name;
  json_t *inspection = read_frame("\"inspection\":{");
  if (inspection != NULL)
    look(inspection);
  json_decref(inspection);
  query.inspect_kind = query.inspect_name = NULL;
}

static void visit_all(visitor *look) {
  static const char *const lists[][2] = {
      {"nodes", "node"}, {"workloads", NULL}, {"networks", "network"}, {"volumes", "volume"}};
  json_t *frame = read_frame(""), *cursor = json_object_get(frame, "cursor"), *object = NULL;
  size_t at = 0;
  query.generation = (uint64_t)number_at(cursor, "generation");
  query.events = (uint64_t)number_at(cursor, "events");
  query.marks = (uint64_t)number_at(cursor, "marks");
  visit("cluster", "", look);
  visit("pool", "", look);
  for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
    json_array_foreach(json_object_get(frame, lists[i][0]), at, object) {
      visit(lists[i][1] != NULL ? lists[i][1] : text_at(object, "kind"), text_at(object, "name"),
            look);
    }
  json_decref(frame);
}

/* Returns false if nothing offers the line's cmdlet. */
static bool find_commands(const char *line) {
  size_t column = 0;
  (void)words_split(line, &wanted_words, &column);
  terms_read(line, &wanted);
  best.likeness.has_verb = false;
  visit_all(try_menu);
  if (!best.likeness.has_verb || best.likeness.missing > 0)
    visit_all(try_dialogs);
  return best.likeness.has_verb;
}

/* --- a lab --- */

/* Returns false if one of the commands fails. */
static bool run_best(const char *replaced) {
  bool all_done = true;
  for (const char *at = text_get(&best.lines); *at != '\0';) {
    char line[WORDS_TEXT_MAX];
    size_t length = strcspn(at, "\n");
    (void)snprintf(line, sizeof line, "%.*s", (int)length, at);
    at += length + (at[length] != '\0');
    bool done = run(line);
    all_done = all_done && done;
    if (getenv("WSFCSIM_VERBOSE") != NULL)
      printf("    %s\n  > %s%s\n", replaced, line, done ? "" : " (refused)");
  }
  by_menu += !best.is_dialog;
  by_dialog += best.is_dialog;
  return all_done;
}

/* A pipeline that acts on several roles is a menu entry for each of them.  Adds those lines, or
 * nothing for any other line. */
static void split_pipeline(const char *line, struct string_list *lines) {
  char piece[WORDS_TEXT_MAX];
  const char *last = strrchr(line, '|');
  if (last == NULL || strstr(line, "Get-ClusterGroup") != line)
    return;
  (void)snprintf(piece, sizeof piece, "%.*s| Format-List Name", (int)(last - line), line);
  (void)run(piece);
  for (const char *at = text_get(&answers); (at = strstr(at, "Name : ")) != NULL;) {
    at += strlen("Name : ");
    (void)snprintf(piece, sizeof piece, "%s \"%.*s\"", last + 1, (int)strcspn(at, "\\"), at);
    string_list_add(lines, piece);
  }
}

static bool replace_all(const char *line) {
  struct string_list lines = {0};
  bool done = true;
  split_pipeline(line, &lines);
  if (lines.items.used == 0)
    string_list_add(&lines, line);
  for (line = NULL; done && (line = string_list_next(&lines, line)) != NULL;)
    done = find_commands(line) && run_best(line);
  string_list_free(&lines);
  return done;
}

/* A solution may show a command that is refused.  That one is repeated only if a menu has it. */
static bool replace(const char *line, bool succeeds) {
  enum line_effect effect = scenario_line_effect(line);
  if (effect == LINE_AWAITS || effect == LINE_SLEEPS) /* the clock has buttons for these */
    (void)run(line);
  if (effect != LINE_CHANGES && strncmp(line, "Test-Cluster", strlen("Test-Cluster")) != 0)
    return true;
  if (succeeds)
    return replace_all(line);
  if (find_commands(line) && best.likeness.missing + best.likeness.added == 0)
    (void)run_best(line);
  return true;
}

static bool is_solved(const struct lab *lab) {
  json_t *state = read_frame("\"lab\":{"), *check = NULL;
  bool solved = json_is_true(json_object_get(state, "solved"));
  size_t i = 0;
  json_array_foreach(json_object_get(state, "checks"), i, check) {
    if (!json_is_true(json_object_get(check, "met")))
      printf("%s: not met with the mouse: %s\n", lab->name, text_at(check, "text"));
  }
  json_decref(state);
  return solved;
}

static bool solve(const struct lab *lab) {
  uint64_t ends[SOLUTION_MAX];
  bool succeeds[SOLUTION_MAX], offered = true;
  size_t count = lab->solution.count < SOLUTION_MAX ? lab->solution.count : SOLUTION_MAX;
  open_lab(lab);
  for (size_t i = 0; i < count; i++) {
    succeeds[i] = run(lab->solution.items[i]->text);
    ends[i] = world_now(browser_world(browser));
  }
  browser_close(browser);
  open_lab(lab);
  for (size_t i = 0; offered && i < count; i++) {
    char wait[64];
    offered = replace(lab->solution.items[i]->text, succeeds[i]);
    if (!offered)
      printf("%s: no menu or dialog does this: %s\n", lab->name, lab->solution.items[i]->text);
    /* Menu entries do not wait, so the trainee does. */
    uint64_t now = world_now(browser_world(browser));
    (void)snprintf(wait, sizeof wait, "advance %lluus", (unsigned long long)(ends[i] - now));
    if (ends[i] > now)
      (void)run(wait);
  }
  bool solved = offered && is_solved(lab);
  browser_close(browser);
  return solved;
}

int main(int argc, char **argv) {
  unsigned solved = 0, failed = 0, need_console = 0;
  for (int i = 1; i < argc; i++) {
    char error[LAB_ERROR_SIZE];
    struct lab *lab = lab_read(argv[i], error);
    if (lab == NULL) {
      printf("%s\n", error);
      return 2;
    }
    if (lab->needs_console)
      need_console++;
    else if (solve(lab))
      solved++;
    else
      failed++;
    lab_free(lab);
  }
  text_free(&best.lines);
  text_free(&answers);
  printf("%u labs solved with %u menu entries and %u dialogs; %u need the console; %u failed\n",
         solved, by_menu, by_dialog, need_console, failed);
  if (failed > 0)
    printf("Add the missing entry to sim/training/dashboard, or the line \"needs console\" to the "
           "lab.\n");
  return failed > 0 || solved == 0;
}
