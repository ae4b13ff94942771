#include "sim/scenario/real_cluster/restore_file.h"
#include "model/state/digest.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HEADER RESTORE_FILE_PREFIX "1\n"

enum { CHECKSUM_LINE_SIZE = sizeof "checksum 0123456789abcdef\n" - 1 };
enum section { SECTION_NONE, SECTION_BEFORE, SECTION_SEEN, SECTION_JOURNAL };

static const char *const section_names[] = {"", "before", "seen", "journal"};
static const char *const list_names[] = {"common", "private"};
static const char hex_digits[] = "0123456789abcdef";

static const char *const fact_names[] = {
#define FACT(id, label, form) #id,
#include "sim/scenario/real_cluster/object_facts.def"
#undef FACT
};

static const struct {
  const char *name;
  size_t offset;
} entry_flags[] = {{"created", offsetof(struct journal_entry, created)},
                   {"deleted", offsetof(struct journal_entry, deleted)},
                   {"next-offline-action", offsetof(struct journal_entry, has_next_offline_action)},
                   {"preempted", offsetof(struct journal_entry, only_preempted)},
                   {"unseen", offsetof(struct journal_entry, unseen)}};

static void checksum_line(const char *bytes, size_t size, char line[CHECKSUM_LINE_SIZE + 1]) {
  snprintf(line, CHECKSUM_LINE_SIZE + 1, "checksum %016llx\n",
           (unsigned long long)digest_bytes(DIGEST_START, (const uint8_t *)bytes, size));
}

/* --- writing --- */

static void add_hex(struct text *text, uint8_t byte) {
  text_add_n(text, (const char[]){hex_digits[byte >> 4], hex_digits[byte & 15]}, 2);
}

static void add_line(struct text *text, const char *keyword, const char *value) {
  text_format(text, "%s ", keyword);
  for (; *value != '\0'; value++) {
    bool is_plain = (uint8_t)*value >= ' ' && *value != '%';
    text_add_n(text, is_plain ? value : "%", 1);
    if (!is_plain)
      add_hex(text, (uint8_t)*value);
  }
  text_add(text, "\n");
}

static void add_lines(struct text *text, const char *keyword, const struct string_list *values) {
  for (const char *value = NULL; (value = string_list_next(values, value)) != NULL;)
    add_line(text, keyword, value);
  text->failed = text->failed || values->items.failed;
}

static void add_name(struct text *text, const char *keyword, enum control_object kind,
                     const char *name) {
  text_format(text, "%s %d", keyword, (int)kind);
  add_line(text, "", name);
}

static void add_restored_object(struct text *text, const struct snapshot_object *object) {
  add_name(text, "object", object->kind, object->name);
  if (object->id[0] != '\0')
    add_line(text, "id", object->id);
  if (object->incomplete)
    add_line(text, "is", "incomplete");
  for (int fact = 0; fact < FACT_COUNT; fact++)
    if (object->has_fact[fact]) {
      add_line(text, "fact", fact_names[fact]);
      add_lines(text, "item", &object->facts[fact]);
    }
  for (size_t i = 0; i < 2; i++) {
    const struct object_answer *list = &object->properties[i];
    if (list->size == 0)
      continue;
    text_format(text, "%s ", list_names[i]);
    for (size_t at = 0; at < list->size; at++)
      add_hex(text, list->bytes[at]);
    text_add(text, "\n");
  }
}

static void add_snapshot(struct text *text, enum section section,
                         const struct cluster_snapshot *snapshot) {
  add_line(text, "section", section_names[section]);
  for (size_t i = 0; i < snapshot->count; i++)
    add_restored_object(text, &snapshot->objects[i]);
}

void restore_file_add_before(const struct cluster_snapshot *before, struct text *text) {
  text_add(text, HEADER);
  add_snapshot(text, SECTION_BEFORE, before);
}

void restore_file_add_seen(const struct cluster_snapshot *seen, struct text *text) {
  add_snapshot(text, SECTION_SEEN, seen);
}

static bool was_created_before(const struct change_journal *journal, size_t index) {
  const struct journal_entry *entry = &journal->entries[index];
  for (const struct journal_entry *earlier = journal->entries; earlier < entry; earlier++)
    if (earlier->created && earlier->unseen && earlier->kind == entry->kind &&
        strcmp(earlier->name, entry->name) == 0)
      return true;
  return false;
}

/* Until the run has seen that an object of its own is gone, one entry stands for all objects that
 * it creates under that name. The file then need not be written again for each of them. */
void restore_file_add_journal(const struct change_journal *journal, struct text *text) {
  add_line(text, "section", section_names[SECTION_JOURNAL]);
  if (journal->moves_others)
    add_line(text, "run", journal->moves_all ? "moves-others" : "moves-some");
  add_lines(text, "lasting", &journal->lasting);
  for (size_t i = 0; i < journal->count; i++) {
    struct journal_entry entry = journal->entries[i];
    entry.deleted = entry.deleted && !(entry.created && entry.unseen);
    if ((entry.created && entry.deleted) || was_created_before(journal, i))
      continue;
    add_name(text, "entry", entry.kind, entry.original);
    if (strcmp(entry.name, entry.original) != 0)
      add_line(text, "renamed", entry.name);
    for (size_t flag = 0; flag < sizeof entry_flags / sizeof entry_flags[0]; flag++)
      if (*(const bool *)((const char *)&entry + entry_flags[flag].offset))
        add_line(text, "is", entry_flags[flag].name);
    add_lines(text, "intent", &entry.intents);
  }
}

void restore_file_add_checksum(struct text *text) {
  char line[CHECKSUM_LINE_SIZE + 1];
  checksum_line(text_get(text), text->used, line);
  text_add(text, line);
}

/* --- reading; these functions return NULL, or what was expected --- */

struct parser {
  struct restore_file *file;
  enum section section;
  struct snapshot_object *object; /* the one that the lines describe, or NULL */
  struct string_list *items;      /* of its latest fact, or NULL */
  struct journal_entry *entry;    /* the same in the journal */
  bool out_of_memory;
};

/* Returns -1 unless the text begins with two hexadecimal digits. */
static int read_hex(const char *text) {
  const char *high = text[0] != '\0' ? strchr(hex_digits, text[0]) : NULL;
  const char *low = high != NULL && text[1] != '\0' ? strchr(hex_digits, text[1]) : NULL;
  return low != NULL ? (int)((high - hex_digits) * 16 + (low - hex_digits)) : -1;
}

static bool unescape(char *value) {
  char *out = value;
  for (const char *in = value; *in != '\0';) {
    int byte = *in == '%' ? read_hex(in + 1) : (uint8_t)*in;
    if (byte <= 0)
      return false;
    in += *in == '%' ? 3 : 1;
    *out++ = (char)byte;
  }
  *out = '\0';
  return object_text_is_utf8(value);
}

static const char *keep(struct parser *parser, struct string_list *list, const char *value) {
  string_list_add(list, value);
  parser->out_of_memory = list->items.failed;
  return NULL;
}

/* "3 Mail". Returns the name, or NULL. */
static const char *read_name(const char *value, enum control_object *kind) {
  if (value[0] < '0' + CONTROL_OBJECT_RESOURCE || value[0] > '0' + CONTROL_OBJECT_AFFINITYRULE ||
      value[1] != ' ')
    return NULL;
  *kind = (enum control_object)(value[0] - '0');
  bool is_valid =
      strlen(value + 2) < NAME_BYTES_MAX && (*kind == CONTROL_OBJECT_CLUSTER) == (value[2] == '\0');
  return is_valid ? value + 2 : NULL;
}

static const char *read_list(struct parser *parser, struct object_answer *list, const char *value) {
  size_t size = strlen(value) / 2;
  if (list->bytes != NULL || size == 0 || value[2 * size] != '\0')
    return "one property list of each kind";
  list->bytes = malloc(size);
  parser->out_of_memory = list->bytes == NULL;
  for (size_t i = 0; list->bytes != NULL && i < size; i++) {
    int byte = read_hex(value + 2 * i);
    if (byte < 0)
      return "hexadecimal digits";
    list->bytes[i] = (uint8_t)byte;
    list->size = list->room = i + 1;
  }
  return NULL;
}

static const char *read_of_object(struct parser *parser, const char *keyword, const char *value) {
  struct snapshot_object *object = parser->object;
  if (strcmp(keyword, "item") == 0 && parser->items != NULL)
    return keep(parser, parser->items, value);
  for (int fact = 0; strcmp(keyword, "fact") == 0 && fact < FACT_COUNT; fact++)
    if (strcmp(value, fact_names[fact]) == 0) {
      object->has_fact[fact] = true;
      parser->items = &object->facts[fact];
      return NULL;
    }
  for (size_t i = 0; i < 2; i++)
    if (strcmp(keyword, list_names[i]) == 0)
      return read_list(parser, &object->properties[i], value);
  if (strcmp(keyword, "id") == 0 && strlen(value) < sizeof object->id)
    memcpy(object->id, value, strlen(value) + 1);
  else if (strcmp(keyword, "is") == 0 && strcmp(value, "incomplete") == 0)
    object->incomplete = true;
  else
    return "an object's ID, fact or property list";
  return NULL;
}

static const char *read_of_snapshot(struct parser *parser, const char *keyword, const char *value) {
  struct restore_file *file = parser->file;
  enum control_object kind = CONTROL_OBJECT_INVALID;
  if (strcmp(keyword, "object") != 0)
    return parser->object != NULL ? read_of_object(parser, keyword, value) : "an object";
  const char *name = read_name(value, &kind);
  if (name == NULL)
    return "the kind and name of an object";
  parser->object =
      snapshot_append(parser->section == SECTION_BEFORE ? &file->before : &file->seen, kind, name);
  parser->items = NULL;
  parser->out_of_memory = parser->object == NULL;
  return NULL;
}

static bool can_be_created(enum control_object kind) {
  return kind != CONTROL_OBJECT_CLUSTER && kind != CONTROL_OBJECT_NETWORK &&
         kind != CONTROL_OBJECT_NETINTERFACE;
}

static const char *read_of_entry(struct parser *parser, const char *keyword, const char *value) {
  struct journal_entry *entry = parser->entry;
  if (strcmp(keyword, "intent") == 0)
    return keep(parser, &entry->intents, value);
  if (strcmp(keyword, "renamed") == 0 && snapshot_kind_is_renamable(entry->kind) &&
      strlen(value) < sizeof entry->name) {
    memcpy(entry->name, value, strlen(value) + 1);
    return NULL;
  }
  for (size_t i = 0; i < sizeof entry_flags / sizeof entry_flags[0]; i++)
    if (strcmp(keyword, "is") == 0 && strcmp(value, entry_flags[i].name) == 0) {
      *(bool *)((char *)entry + entry_flags[i].offset) = true;
      return entry->created && !can_be_created(entry->kind) ? "an object that a run can create"
                                                            : NULL;
    }
  return "an entry's flag, intent or new name";
}

static const char *read_of_journal(struct parser *parser, const char *keyword, const char *value) {
  struct change_journal *journal = &parser->file->journal;
  enum control_object kind = CONTROL_OBJECT_INVALID;
  if (strcmp(keyword, "lasting") == 0)
    return keep(parser, &journal->lasting, value);
  bool moves_all = strcmp(value, "moves-others") == 0;
  if (strcmp(keyword, "run") == 0 && (moves_all || strcmp(value, "moves-some") == 0)) {
    journal->moves_others = true;
    journal->moves_all = moves_all;
    return NULL;
  }
  if (strcmp(keyword, "entry") != 0)
    return parser->entry != NULL ? read_of_entry(parser, keyword, value) : "an entry";
  const char *name = read_name(value, &kind);
  if (name == NULL)
    return "the kind and name of an object";
  parser->entry = journal_append(journal, kind, name);
  parser->out_of_memory = parser->entry == NULL;
  return NULL;
}

static const char *read_line(struct parser *parser, char *line) {
  char *value = strchr(line, ' ');
  if (value == NULL || !unescape(value + 1))
    return "a keyword and a text in UTF-8";
  *value++ = '\0';
  if (parser->section == SECTION_JOURNAL)
    return read_of_journal(parser, line, value);
  if (parser->section != SECTION_NONE && strcmp(line, "section") != 0)
    return read_of_snapshot(parser, line, value);
  if (strcmp(line, "section") != 0 || strcmp(value, section_names[parser->section + 1]) != 0)
    return "the sections before, seen and journal, in this order";
  *parser = (struct parser){.file = parser->file, .section = (enum section)(parser->section + 1)};
  return NULL;
}

static const char *read_lines(struct parser *parser, char *text, size_t *number) {
  const struct cluster_snapshot *before = &parser->file->before;
  for (char *end = NULL; (end = strchr(text, '\n')) != NULL; text = end + 1, ++*number) {
    *end = '\0';
    const char *expected = read_line(parser, text);
    if (expected != NULL || parser->out_of_memory)
      return expected;
  }
  if (*text != '\0' || parser->section != SECTION_JOURNAL)
    return "the section journal, and a line end";
  return before->count > 0 && before->objects[0].kind == CONTROL_OBJECT_CLUSTER
             ? NULL
             : "the cluster as the first object";
}

static const char *check_frame(const char *bytes, size_t size) {
  char checksum[CHECKSUM_LINE_SIZE + 1];
  if (size < strlen(HEADER) || memcmp(bytes, RESTORE_FILE_PREFIX, strlen(RESTORE_FILE_PREFIX)) != 0)
    return "expected a restore file of wsfcsim";
  if (memcmp(bytes, HEADER, strlen(HEADER)) != 0)
    return "expected format 1; the file is damaged, or a later version of wsfcsim wrote it";
  if (size < strlen(HEADER) + CHECKSUM_LINE_SIZE || memchr(bytes, '\0', size) != NULL)
    return "the restore file is damaged";
  checksum_line(bytes, size - CHECKSUM_LINE_SIZE, checksum);
  return memcmp(bytes + size - CHECKSUM_LINE_SIZE, checksum, CHECKSUM_LINE_SIZE) == 0
             ? NULL
             : "the restore file is damaged: it does not end with the checksum of its content";
}

bool restore_file_parse(const char *path, const char *bytes, size_t size, struct restore_file *file,
                        char *error, size_t room) {
  struct parser parser = {.file = file};
  struct text lines = {0};
  size_t number = 2;
  *file = (struct restore_file){0};
  const char *problem = check_frame(bytes, size);
  if (problem != NULL) {
    snprintf(error, room, "%s: %s", path, problem);
    return false;
  }
  text_add_n(&lines, bytes + strlen(HEADER), size - strlen(HEADER) - CHECKSUM_LINE_SIZE);
  char *copy = text_copy(&lines);
  text_free(&lines);
  parser.out_of_memory = copy == NULL;
  const char *expected = copy != NULL ? read_lines(&parser, copy, &number) : NULL;
  free(copy);
  if (parser.out_of_memory)
    snprintf(error, room, "%s: out of memory", path);
  else if (expected != NULL)
    snprintf(error, room, "%s:%zu: the restore file is damaged: expected %s", path, number,
             expected);
  return !parser.out_of_memory && expected == NULL;
}

void restore_file_free(struct restore_file *file) {
  cluster_snapshot_free(&file->before);
  cluster_snapshot_free(&file->seen);
  journal_free(&file->journal);
}
