/* Reads the live migration events of the collector's inventory, and the memory of their VMs. */
#include "sim/planning/calibrate/measured_file.h"
#include "sim/planning/calibrate/migration_events.h"
#include "sim/planning/tables/inventory_file.h"
#include "sim/planning/tables/sheet_value.h"
#include "sim/scenario/language/name_index.h"
#include "sim/text/file_text.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Jansson does not keep line numbers, so each event is found again by its member "time". */
static void go_to_next_event(const char **text, size_t *line) {
  const char *found = strstr(*text, "\"time\":");
  if (found == NULL) /* so that the next event does not search the same text again */
    *text += strlen(*text);
  for (; found != NULL && *text <= found; ++*text)
    *line += **text == '\n';
}

static const char *field(const struct inventory *entry, size_t index) {
  const char *text = inventory_text_at(entry, "fields", index);
  return text == NULL ? "" : text;
}

static bool take_inventory_event(const struct inventory *entry, struct migration_event *event) {
  static const struct sheet no_locale = {0};
  int64_t microseconds = 0;
  if (sheet_time(&no_locale, inventory_text(entry, "time"), &microseconds) != SHEET_VALUE)
    return false;
  event->at = (double)microseconds / 1e6;
  event->host = inventory_text(entry, "node");
  return migration_event_from_fields(event, field(entry, 0), field(entry, 2));
}

static size_t take_events(const struct inventory *inventory, const char *path, const char *text,
                          struct migration_event *events, struct text *notes) {
  const struct inventory *entry = NULL;
  size_t count = 0, line = 1;
  for (size_t i = 0; (entry = inventory_item(inventory, "events", i)) != NULL; i++) {
    enum migration_event_kind kind = migration_event_kind((double)inventory_number(entry, "id"));
    go_to_next_event(&text, &line);
    events[count] = (struct migration_event){.kind = kind, .line = line};
    if (kind != MIGRATION_EVENT_START && kind != MIGRATION_EVENT_END)
      continue;
    if (take_inventory_event(entry, &events[count]))
      count++;
    else
      text_format(notes, "%s:%zu: expected a time, and fields with a VM name%s; skipped\n", path,
                  line, kind == MIGRATION_EVENT_END ? " and a number of seconds" : "");
  }
  return count;
}

static void take_inventory_memory(const struct inventory *vm, struct measurement *one) {
  double assigned = (double)inventory_number(vm, "memoryAssigned");
  double memory = assigned > 0 ? assigned : (double)inventory_number(vm, "memoryStartup");
  double demand = (double)inventory_number(vm, "memoryDemand");
  one->memory = memory > 0 ? memory : UNKNOWN;
  if (!measurement_is_timed(one) && demand > 0 && demand < memory) /* else the duration tells */
    one->used = demand;
}

/* Of VMs with the same name, the first counts.  Returns false if memory runs out. */
static bool take_memory_sizes(const struct inventory *inventory, struct measurements *measurements,
                              size_t from) {
  struct name_index vms = name_index_exact();
  bool good = true;
  for (size_t i = inventory_count(inventory, "vms"); good && i-- > 0;)
    good = name_index_add(&vms, inventory_text(inventory_item(inventory, "vms", i), "name"), i);
  for (size_t i = from; good && i < measurements->count; i++) {
    size_t vm = name_index_find(&vms, measurements->items[i].machine);
    if (vm != NAME_INDEX_NONE)
      take_inventory_memory(inventory_item(inventory, "vms", vm), &measurements->items[i]);
  }
  name_index_free(&vms);
  return good;
}

static bool measure(const struct inventory *inventory, const char *path, const char *text,
                    struct measurements *measurements, struct text *error) {
  struct migration_event *events = calloc(inventory_count(inventory, "events") + 1, sizeof *events);
  size_t before = measurements->count;
  inventory_note_problems(inventory, path, &measurements->notes);
  size_t count =
      events == NULL ? 0 : take_events(inventory, path, text, events, &measurements->notes);
  bool good = events != NULL && migration_events_measure(events, count, path, measurements) &&
              take_memory_sizes(inventory, measurements, before);
  free(events);
  if (!good)
    text_format(error, "%s: %s", path, measurements_problem(measurements));
  else if (count == 0)
    text_format(&measurements->notes,
                "%s: the inventory has no live migration events; the collector's -Days sets how "
                "far back it reads\n",
                path);
  return good;
}

bool measured_inventory_read(const char *path, struct measurements *measurements, char *error,
                             size_t room) {
  struct text message = {0};
  size_t size = 0;
  char *text = file_text_read(path, FILE_TEXT_BYTES_MAX, &size, error, room);
  if (text == NULL)
    return false;
  struct inventory *inventory = inventory_parse(path, text, size, &message);
  bool good = inventory != NULL && measure(inventory, path, text, measurements, &message);
  (void)snprintf(error, room, "%s", text_get(&message));
  inventory_close(inventory);
  text_free(&message);
  free(text);
  return good;
}
