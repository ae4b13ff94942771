/* Digests: every field counts, nothing derived does, and the bytes are these on every machine. */
#include "model/state/digest.h"
#include "model/state/state_field.h"
#include "tests/support/small_lab.h"
#include "tests/support/test.h"

Test(digest, known_values) {
  cr_assert_eq(digest_number(DIGEST_START, 0), UINT64_C(0x3BD44F6B38F227FD));
  cr_assert_eq(digest_text(DIGEST_START, "SQL01"), UINT64_C(0x13A4C85F6609A363));
}

/* Another number that the field can hold. */
static void change(void *object, const struct state_field *field) {
  uint64_t number = state_field_read(object, field);
  state_field_write(object, field, number == field->most ? number - 1 : number + 1);
}

Test(digest, every_field_counts) {
  static const struct cluster_settings settings = {.limits = {2, 2, 2, 2, 2, 16, 2, 2}};
  size_t size = model_size(&settings.limits);
  struct cluster *changed = malloc(size), *c = malloc(size);
  model_init(c, size, &settings);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
    cr_assert_eq(cluster_add(c, (enum object_kind)kind, "one"), 0);
  uint64_t before = digest_cluster(c);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    const struct state_fields *table = state_fields((enum object_kind)kind);
    cr_assert_geq(table->count, table->always);
    for (uint32_t i = 0; i < table->count; i++) {
      if (kind == OBJECT_CLUSTER && strcmp(table->fields[i].column, "defaults") == 0)
        continue; /* see the next test */
      cluster_copy(changed, c);
      change(state_object(changed, (enum object_kind)kind, 0, &table->fields[i]),
             &table->fields[i]);
      cr_assert(table->fields[i].derived || digest_cluster(changed) != before,
                "kind %d, field %u (%s) does not count", kind, i, table->fields[i].column);
    }
  }
  free(changed);
  free(c);
}

Test(digest, switches_count) {
  for (unsigned i = 0; i < SWITCH_COUNT; i++) {
    struct cluster *c = lab();
    uint64_t before = digest_cluster(c);
    c->switches[i] ^= 1;
    cr_assert_neq(digest_cluster(c), before, "switch %u", i);
    free(c);
  }
}

Test(digest, derived_fields_do_not_count) {
  struct cluster *c = lab();
  uint64_t before = digest_cluster(c);
#define HOST_DERIVED(type, name)                cluster_host(c, 0)->name++;
#define NODE_DERIVED(type, name)                cluster_node(c, 0)->name++;
#define CLUSTER_DERIVED(type, name)             c->name = !c->name;
#define GROUP_SHOWN(number, type, name, column) cluster_group(c, 0)->name = GROUP_FAILED;
#include "model/state/fields.def"
  cr_assert_eq(digest_cluster(c), before);
  free(c);
}

static uint64_t step_digest(uint64_t digest, const struct event *event,
                            const struct effects *effects) {
  digest = digest_answer(digest_question(digest, event), event, effects);
  for (uint32_t i = 0; i < effects->change_count; i++)
    digest = digest_change(digest, &effects->changes[i]);
  return digest;
}

Test(digest, steps) {
  struct cluster *c = lab();
  struct effects effects;
  struct event a = {.kind = EVENT_PAUSE_NODE}, b = {.kind = EVENT_PAUSE_NODE, .subject = 1};
  model_step(c, &a, &effects);
  uint64_t first = step_digest(DIGEST_START, &a, &effects);
  cr_assert_eq(first, step_digest(DIGEST_START, &a, &effects));
  cr_assert_neq(first, step_digest(DIGEST_START, &b, &effects));
  effects.status = WIN32_BUSY;
  cr_assert_neq(first, step_digest(DIGEST_START, &a, &effects));
  free(c);
}
