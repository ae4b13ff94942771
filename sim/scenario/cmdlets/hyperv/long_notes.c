#include "sim/scenario/cmdlets/hyperv/long_notes.h"
#include <stdlib.h>
#include <string.h>

enum {
  PART_BYTES_MAX = HARDWARE_TEXT_SIZE - 1,
  PART_BYTES_MIN = PART_BYTES_MAX - 3, /* a part ends between two characters */
  PARTS_MAX = CMDLET_NOTES_MAX / PART_BYTES_MIN,
  PART_ENTRIES_SIZE = HARDWARE_TEXT_SIZE + 64, /* in an edit, with the removal of an old part */
  LARGE_EDIT_SIZE = HARDWARE_EDIT_SIZE + PARTS_MAX * PART_ENTRIES_SIZE
};

static_assert((int)PARTS_MAX < (int)HARDWARE_EDIT_DEVICES_MAX, "one edit adds all parts");

static uint32_t next_part(const struct cluster *cluster, uint32_t owner, uint32_t after) {
  return hardware_next(cluster, owner, HW_NOTES_PART, after);
}

/* --- writing --- */

static bool enlarge_edit(struct cmdlet *cmdlet, struct hardware_edit *edit) {
  if (cmdlet->large_edit == NULL)
    cmdlet->large_edit = malloc(LARGE_EDIT_SIZE);
  if (cmdlet->large_edit == NULL)
    return scenario_bad(cmdlet->scenario, 0, "out of memory");
  hardware_edit_move(edit, cmdlet->large_edit, LARGE_EDIT_SIZE);
  return true;
}

static void remove_parts(struct hardware_edit *edit, const struct cluster *cluster,
                         uint32_t owner) {
  for (uint32_t part = CLUSTER_NONE; (part = next_part(cluster, owner, part)) != CLUSTER_NONE;)
    hardware_edit_remove(edit, part);
}

/* Gives the setting as much of the text as it holds, and returns the rest. */
static const char *set_beginning(struct hardware_edit *edit, uint32_t owner,
                                 enum hardware_item setting, const char *text) {
  char beginning[HARDWARE_TEXT_SIZE];
  size_t length = 0;
  while (length < PART_BYTES_MAX && text[length] != '\0')
    length++;
  while (length > PART_BYTES_MIN && ((unsigned char)text[length] & 0xC0) == 0x80)
    length--;
  memcpy(beginning, text, length);
  beginning[length] = '\0';
  hardware_edit_set_text(edit, owner, setting, beginning);
  return text + length;
}

bool long_notes_set(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t owner,
                    enum hardware_item setting, const char *notes) {
  assert(strlen(notes) <= CMDLET_NOTES_MAX);
  const char *rest = set_beginning(edit, owner, setting, notes);
  if (*rest != '\0' && !enlarge_edit(cmdlet, edit))
    return false;
  remove_parts(edit, world_cluster(cmdlet->scenario->world), owner);
  for (uint32_t number = 1; *rest != '\0'; number++) {
    uint32_t part = hardware_edit_add(edit, owner, HW_NOTES_PART);
    hardware_edit_set(edit, part, HW_NOTES_PART_NUMBER, number);
    rest = set_beginning(edit, part, HW_NOTES_PART_TEXT, rest);
  }
  return true;
}

bool long_notes_copy_rest(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t from,
                          uint32_t to) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  uint32_t part = next_part(cluster, from, CLUSTER_NONE);
  if (part != CLUSTER_NONE && !enlarge_edit(cmdlet, edit))
    return false;
  remove_parts(edit, cluster, to);
  for (; part != CLUSTER_NONE; part = next_part(cluster, from, part))
    hardware_edit_copy(edit, cluster, HW_NOTES_PART, part,
                       hardware_edit_add(edit, to, HW_NOTES_PART));
  return true;
}

/* --- reading --- */

static void join_parts(struct text *notes, const struct cluster *cluster, uint32_t owner) {
  const char *texts[HARDWARE_EDIT_DEVICES_MAX] = {NULL};
  for (uint32_t part = CLUSTER_NONE; (part = next_part(cluster, owner, part)) != CLUSTER_NONE;) {
    uint64_t number = hardware_number(cluster, part, HW_NOTES_PART_NUMBER);
    assert(number < HARDWARE_EDIT_DEVICES_MAX); /* the setting's range */
    texts[number] = hardware_text(cluster, part, HW_NOTES_PART_TEXT);
  }
  for (size_t i = 1; i < HARDWARE_EDIT_DEVICES_MAX && texts[i] != NULL; i++)
    text_add(notes, texts[i]);
}

void long_notes_add_row(struct scenario *scenario, struct table *table,
                        struct hardware_object *object, uint32_t owner) {
  const struct cluster *cluster = world_cluster(scenario->world);
  bool is_long = next_part(cluster, owner, CLUSTER_NONE) != CLUSTER_NONE;
  struct text notes = {0};
  for (size_t i = 0; is_long && i < object->count; i++)
    if (strcmp(object->members[i].name, "Notes") == 0) {
      text_add(&notes, object->members[i].text);
      join_parts(&notes, cluster, owner);
      object->members[i] = member_text("Notes", notes.bytes);
      break;
    }
  if (notes.failed)
    (void)scenario_bad(scenario, 0, "out of memory");
  else
    scenario_add_row(scenario, table, object->members);
  text_free(&notes);
}
