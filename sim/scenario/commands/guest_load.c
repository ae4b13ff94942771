#include "sim/scenario/commands/guest_load.h"
#include "model/state/fixed_point.h"
#include "sim/requests/world_load.h"
#include <inttypes.h>
#include <string.h>

enum { SECOND = 1000000, MEGABYTE = 1000000 };

/* Guests rewrite the same pages, so dirty memory grows as a power of time. The curves are fitted
 * from 1 s to 25 s to database servers with few and many clients (docs/fidelity.md, loads). Below a
 * second, growth is almost linear. */
static const struct {
  const char *name;
  uint32_t megabytes, percent; /* dirty after a second, and the exponent */
} loads[] = {{"light", 50, 65}, {"heavy", 123, 68}, {"idle", 1, 50}};

enum { PERCENT_WITHIN_A_SECOND = 92 };

/* Between two points of the curve the straight line is less than 1 % off. */
static const uint64_t windows_below[] = {10000, 30000, 100000, 300000};
static const uint64_t steps[] = {10, 15, 22, 33, 47, 68}; /* tenths, in every decade from 1 s on */
enum { DECADES = 4 };

static void add_point(struct world_vm *vm, size_t load, uint64_t window) {
  int64_t percent = window < SECOND ? PERCENT_WITHIN_A_SECOND : loads[load].percent;
  uint64_t seconds = fixed_point_multiply_divide(window, (uint64_t)FIXED_ONE, SECOND);
  uint64_t power = fixed_point_exp2(fixed_point_log2(seconds) * percent / 100);
  vm->points[vm->point_count].window = window;
  vm->points[vm->point_count++].bytes = fixed_point_multiply_divide(
      (uint64_t)loads[load].megabytes * MEGABYTE, power, (uint64_t)FIXED_ONE);
}

/* Gives the VM the dirty curve of this load.  Returns false if no load has this name. */
static bool guest_load_set(struct world_vm *vm, const char *name) {
  size_t load = 0;
  while (load < sizeof loads / sizeof loads[0] && strcmp(loads[load].name, name) != 0)
    load++;
  if (load == sizeof loads / sizeof loads[0])
    return false;
  vm->point_count = 0;
  for (size_t i = 0; i < sizeof windows_below / sizeof windows_below[0]; i++)
    add_point(vm, load, windows_below[i]);
  uint64_t decade = SECOND / 10;
  for (unsigned i = 0; i < DECADES; i++, decade *= 10)
    for (size_t k = 0; k < sizeof steps / sizeof steps[0]; k++)
      add_point(vm, load, steps[k] * decade);
  add_point(vm, load, 10 * decade);
  return true;
}

static bool is_same_curve(const struct world_vm *a, const struct world_vm *b) {
  return a->point_count == b->point_count &&
         memcmp(a->points, b->points, a->point_count * sizeof a->points[0]) == 0;
}

void guest_load_write(const struct world_vm *vm, struct text *text) {
  if (vm->point_count == 0 || (vm->point_count == 1 && vm->points[0].window == SECOND)) {
    text_format(text, "dirty-rate=%" PRIu64 "B/s", vm->point_count == 0 ? 0 : vm->points[0].bytes);
    return;
  }
  for (size_t i = 0; i < sizeof loads / sizeof loads[0]; i++) {
    struct world_vm named = {.point_count = 0};
    if (guest_load_set(&named, loads[i].name) && is_same_curve(&named, vm)) {
      text_format(text, "load=%s", loads[i].name);
      return;
    }
  }
  for (uint32_t i = 0; i < vm->point_count; i++)
    text_format(text, "%s%" PRIu64 "us:%" PRIu64 "B", i == 0 ? "dirty-curve=" : ",",
                vm->points[i].window, vm->points[i].bytes);
}

static bool unknown_load(struct scenario *scenario, const struct word *word, const char *expected) {
  return scenario_bad(scenario, word->column, "'%s': expected %s", word->text, expected);
}

/* dirty-curve=1s:100MiB,5s:300MiB - windows ascend, bytes do not fall. */
static bool parse_curve(struct scenario *scenario, const struct word *word, const char *text,
                        struct world_vm *vm) {
  static const char expected[] =
      "points such as 1s:100MiB,5s:300MiB, windows ascending, sizes not falling, at most 32";
  char piece[64];
  vm->point_count = 0;
  while (*text != '\0') {
    size_t length = strcspn(text, ",");
    uint64_t window = 0, bytes = 0;
    if (length >= sizeof piece || vm->point_count == WORLD_CURVE_POINTS_MAX)
      return unknown_load(scenario, word, expected);
    memcpy(piece, text, length);
    piece[length] = '\0';
    char *colon = strchr(piece, ':');
    if (colon == NULL)
      return unknown_load(scenario, word, expected);
    *colon = '\0';
    uint32_t n = vm->point_count;
    if (!quantity_parse(piece, QUANTITY_DURATION, &window) ||
        !quantity_parse(colon + 1, QUANTITY_BYTES, &bytes) ||
        window <= (n > 0 ? vm->points[n - 1].window : 0) ||
        bytes < (n > 0 ? vm->points[n - 1].bytes : 0))
      return unknown_load(scenario, word, expected);
    vm->points[n].window = window;
    vm->points[n].bytes = bytes;
    vm->point_count++;
    text += length + (text[length] == ',');
  }
  return vm->point_count > 0 || unknown_load(scenario, word, expected);
}

bool guest_load_is_assumed(struct scenario *scenario, uint32_t vm) {
  const struct word word = {.text = LIGHT_DIRTY_CURVE};
  struct world_vm own, assumed;
  world_get_load(scenario->world, vm, &own);
  return parse_curve(scenario, &word, word.text, &assumed) && is_same_curve(&own, &assumed);
}

bool guest_load_is_option(const struct word *word) {
  return scenario_value(word, "load") != NULL || scenario_value(word, "dirty-rate") != NULL ||
         scenario_value(word, "dirty-curve") != NULL;
}

bool guest_load_read(struct scenario *scenario, const struct word *word, struct world_vm *vm) {
  bool taken = false;
  if (scenario_value(word, "load") != NULL)
    return guest_load_set(vm, scenario_value(word, "load")) ||
           unknown_load(scenario, word, GUEST_LOADS);
  if (scenario_value(word, "dirty-curve") != NULL)
    return parse_curve(scenario, word, scenario_value(word, "dirty-curve"), vm);
  vm->point_count = 1;
  vm->points[0].window = SECOND;
  return scenario_quantity(scenario, word, "dirty-rate", QUANTITY_BYTE_RATE, &vm->points[0].bytes,
                           &taken);
}

bool guest_load_check_line(struct scenario *scenario, const struct words *words, size_t first,
                           bool *is_named) {
  const struct word *load = NULL, *other = NULL;
  for (const struct word *word = words->word + first; word < words->word + words->count; word++)
    if (scenario_value(word, "load") != NULL)
      load = word;
    else if (guest_load_is_option(word))
      other = word;
  *is_named = load != NULL;
  return load == NULL || other == NULL ||
         scenario_bad(scenario, other->column, "'%s' and '%s' exclude each other", load->text,
                      other->text);
}
