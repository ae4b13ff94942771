#include "sim/scenario/language/gap_record.h"
#include "model/state/object_name.h"
#include "sim/text/characters.h"
#include "sim/text/growing_array.h"
#include <inttypes.h>
#include <string.h>

static const char excused_prefix[] = "excused ";

static uint64_t sum(uint64_t a, uint64_t b) {
  return a > UINT64_MAX - b ? UINT64_MAX : a + b;
}

/* The texts come from scripts and end up in lines, JSON and terminals. The copy is therefore
 * well-formed UTF-8 without control characters. */
static void copy_text(char *to, size_t room, const char *from, size_t length) {
  if (length >= room)
    length = utf8_character_start(from, room - 1);
  memcpy(to, from, length);
  to[length] = '\0';
  bool is_utf8 = object_text_is_utf8(to);
  for (size_t i = 0; i < length; i++) {
    unsigned char byte = (unsigned char)to[i];
    if (byte < ' ' || byte == 0x7F || (byte > 0x7F && !is_utf8))
      to[i] = '?';
  }
}

static bool same_text(const char *a, const char *b) {
  while (*a != '\0' && text_lower(*a) == text_lower(*b)) {
    a++;
    b++;
  }
  return *a == *b;
}

static void add_entry(struct gap_record *record, const struct gap *gap) {
  for (size_t i = 0; i < record->count; i++) {
    struct gap *known = &record->gaps[i];
    if (!same_text(known->name, gap->name) || !same_text(known->kind, gap->kind))
      continue;
    known->count = sum(known->count, gap->count);
    known->excused = sum(known->excused, gap->excused);
    if (known->place[0] == '\0')
      memcpy(known->place, gap->place, sizeof known->place);
    return;
  }
  struct gap *gaps = record->count < GAPS_MAX
                         ? array_with_one_more(record->gaps, record->count, sizeof *gaps)
                         : NULL;
  if (gaps == NULL) {
    record->unlisted = sum(record->unlisted, gap->count);
    return;
  }
  record->gaps = gaps;
  gaps[record->count++] = *gap;
}

bool gap_kind_is_error(const char *kind) {
  return strcmp(kind, GAP_DISPLAYED_ERROR) == 0 || strcmp(kind, GAP_FAILED_SET_UP) == 0 ||
         strcmp(kind, GAP_UNMET_FAULT) == 0;
}

static void add(struct gap_record *record, const struct gap *gap) {
  bool is_error = gap_kind_is_error(gap->kind);
  struct gap_record **part = is_error ? &record->errors : &record->stand_ins;
  if (!is_error && strcmp(gap->kind, GAP_STAND_IN) != 0 &&
      strcmp(gap->kind, GAP_USED_STAND_IN) != 0)
    add_entry(record, gap);
  else if (*part != NULL || (*part = calloc(1, sizeof *record)) != NULL)
    add_entry(*part, gap);
  else if (is_error)
    record->unlisted = sum(record->unlisted, gap->count);
}

void gap_record_add(struct gap_record *record, const char *kind, const char *name,
                    const char *place, uint64_t count) {
  struct gap gap = {.count = count};
  copy_text(gap.kind, sizeof gap.kind, kind, strlen(kind));
  copy_text(gap.name, sizeof gap.name, name, strlen(name));
  if (place != NULL)
    copy_text(gap.place, sizeof gap.place, place, strlen(place));
  add(record, &gap);
}

void gap_record_excuse(struct gap_record *record) {
  struct gap_record *parts[] = {record, record->errors};
  for (size_t part = 0; part < sizeof parts / sizeof parts[0]; part++)
    for (size_t i = 0; parts[part] != NULL && i < parts[part]->count; i++)
      parts[part]->gaps[i].excused = parts[part]->gaps[i].count;
}

const struct gap *gap_record_at(const struct gap_record *record, size_t index, struct gap *room) {
  if (index < record->count)
    return &record->gaps[index];
  if (index > record->count || record->unlisted == 0)
    return NULL;
  *room = (struct gap){.kind = "other", .name = "(not listed)", .count = record->unlisted};
  return room;
}

void gap_record_clear(struct gap_record *record) {
  if (record->stand_ins != NULL)
    free(record->stand_ins->gaps);
  if (record->errors != NULL)
    free(record->errors->gaps);
  free(record->stand_ins);
  free(record->errors);
  free(record->gaps);
  *record = (struct gap_record){.gaps = NULL};
}

static void write_uses(const char *prefix, uint64_t count, const struct gap *gap,
                       struct text *lines) {
  if (count > 0)
    text_format(lines, "%s%" PRIu64 "\t%s\t%s\t%s\n", prefix, count, gap->kind, gap->name,
                gap->place);
}

void gap_record_write(const struct gap_record *record, struct text *lines) {
  struct gap room;
  const struct gap *gap = NULL;
  const struct gap_record *parts[] = {record, record->stand_ins, record->errors};
  for (size_t part = 0; part < sizeof parts / sizeof parts[0]; part++)
    for (size_t i = 0; parts[part] != NULL && (gap = gap_record_at(parts[part], i, &room)) != NULL;
         i++) {
      write_uses("", gap->count - gap->excused, gap, lines);
      write_uses(excused_prefix, gap->excused, gap, lines);
    }
  if (record->has_migration_code)
    text_add(lines, GAP_LINE_MIGRATION_CODE);
}

/* Reads a tab and the field after it. Returns the end of the field, or NULL without a tab. */
static const char *read_field(const char *at, char *field, size_t room) {
  if (at == NULL || *at != '\t')
    return NULL;
  size_t length = strcspn(at + 1, "\t\n");
  copy_text(field, room, at + 1, length);
  return at + 1 + length;
}

static bool read_gap(const char *line, struct gap *gap) {
  bool is_excused = strncmp(line, excused_prefix, strlen(excused_prefix)) == 0;
  line += is_excused ? strlen(excused_prefix) : 0;
  if (*line < '1' || *line > '9')
    return false;
  char *end = NULL;
  gap->count = strtoull(line, &end, 10);
  gap->excused = is_excused ? gap->count : 0;
  const char *at = read_field(end, gap->kind, sizeof gap->kind);
  at = read_field(at, gap->name, sizeof gap->name);
  at = read_field(at, gap->place, sizeof gap->place);
  return at != NULL && *at == '\n';
}

static void erase_gaps(struct gap_record *record) {
  free(record->gaps);
  record->gaps = NULL;
  record->count = 0;
  record->unlisted = 0;
}

void gap_record_follow(struct gap_record *judged, const struct gap_record *met, const char *place,
                       bool are_excused) {
  if (met->count < judged->count)
    erase_gaps(judged);
  judged->unlisted = met->unlisted;
  judged->has_migration_code = met->has_migration_code;
  for (size_t i = 0; i < met->count; i++) {
    uint64_t known = i < judged->count ? judged->gaps[i].count : 0;
    if (met->gaps[i].count <= known)
      continue;
    struct gap uses = met->gaps[i];
    uses.count -= known;
    uses.excused = are_excused ? uses.count : 0;
    if (place != NULL)
      copy_text(uses.place, sizeof uses.place, place, strlen(place));
    add_entry(judged, &uses);
  }
}

void gap_record_read(struct gap_record *record, const char *lines) {
  while (*lines != '\0') {
    struct gap gap = {.count = 0};
    if (strncmp(lines, GAP_LINE_CLEAR, strlen(GAP_LINE_CLEAR)) == 0)
      erase_gaps(record);
    else if (strncmp(lines, GAP_LINE_MIGRATION_CODE, strlen(GAP_LINE_MIGRATION_CODE)) == 0)
      record->has_migration_code = true;
    else if (read_gap(lines, &gap))
      add(record, &gap);
    else
      record->unlisted = sum(record->unlisted, 1);
    lines += strcspn(lines, "\n");
    lines += *lines == '\n';
  }
}
