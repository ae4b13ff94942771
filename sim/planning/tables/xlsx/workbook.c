/* Finds the parts of a workbook, and reads its shared strings. */
#include "model/state/object_name.h"
#include "sim/planning/tables/xlsx/workbook_state.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PART_SIZE = 256, PARTS_MAX = 4096, CELL_SIZE_MAX = 4 * 32767 /* Excel's limit, in UTF-8 */ };

void cell_text_enter(struct cell_text *cell, const char *element, bool begins) {
  if (strcmp(element, "t") == 0)
    cell->open = begins ? &cell->text : NULL;
  else if (strcmp(element, "v") == 0)
    cell->open = begins ? &cell->value : NULL;
  else if (strcmp(element, "rPh") == 0)
    cell->phonetic = begins;
}

void cell_text_add(struct cell_text *cell, const char *text, size_t length) {
  if (cell->open != NULL && !cell->phonetic && cell->open->used < CELL_SIZE_MAX)
    text_add_n(cell->open, text, length);
}

enum { ESCAPE_LENGTH = sizeof "_xHHHH_" - 1 };

/* The UTF-16 unit of the escape at `p`, or 0 if there is none. */
static unsigned escaped_unit(const char *p) {
  bool is_escape =
      p[0] == '_' && p[1] == 'x' && strspn(p + 2, "0123456789abcdefABCDEF") == 4 && p[6] == '_';
  return is_escape ? (unsigned)strtoul(p + 2, NULL, 16) : 0;
}

void cell_text_decode(struct text *text) {
  size_t used = 0;
  for (const char *p = text_get(text); *p != '\0';) {
    uint32_t c = escaped_unit(p);
    uint32_t low = c >= 0xD800 && c < 0xDC00 ? escaped_unit(p + ESCAPE_LENGTH) : 0;
    bool is_pair = low >= 0xDC00 && low < 0xE000;
    /* NUL and half a surrogate pair have no UTF-8, so their escapes stay. */
    if (c == 0 || (c >= 0xD800 && c < 0xE000 && !is_pair)) {
      text->bytes[used++] = *p++;
      continue;
    }
    p += is_pair ? 2 * ESCAPE_LENGTH : ESCAPE_LENGTH;
    used += object_text_put(is_pair ? 0x10000 + ((c - 0xD800) << 10) + (low - 0xDC00) : c,
                            text->bytes + used);
  }
  text->used = used;
  if (text->bytes != NULL)
    text->bytes[used] = '\0';
}

void workbook_add_cell(struct workbook *workbook, struct sheet_builder *builder, const char *text) {
  sheet_builder_add_cell(builder, text, strlen(text));
  if (builder->failed)
    (void)xml_package_fail(&workbook->package, "out of memory");
  if (workbook->cell_bytes + sheet_builder_size(builder) > (size_t)WORKBOOK_CELLS_MIB_MAX << 20)
    (void)xml_package_fail(&workbook->package,
                           "the workbook unpacks to more than %d MiB of cells, which is the limit: "
                           "save the sheets that are needed as CSV",
                           WORKBOOK_CELLS_MIB_MAX);
}

/* --- relationships: how one part refers to others --- */

enum { RELATION_ID, RELATION_TYPE, RELATION_PART };

struct relations {
  struct workbook *workbook;
  char folder[PART_SIZE]; /* of the part, with its slash */
  struct sheet table;
  struct sheet_builder builder;
};

static void begin_relation(void *context, const char *name, const char **attributes) {
  struct relations *relations = context;
  const char *type = strrchr(xml_attribute(attributes, "Type"), '/');
  const char *target = xml_attribute(attributes, "Target");
  char part[2 * PART_SIZE];
  if (strcmp(name, "Relationship") != 0 || type == NULL)
    return;
  if (relations->table.row_count == PARTS_MAX)
    (void)xml_package_fail(&relations->workbook->package, "the workbook has more than %d parts",
                           PARTS_MAX);
  bool is_absolute = target[0] == '/' || target[0] == '\\';
  (void)snprintf(part, sizeof part, "%s%s", is_absolute ? "" : relations->folder,
                 target + is_absolute);
  for (char *p = part; (p = strchr(p, '\\')) != NULL;)
    *p = '/';
  workbook_add_cell(relations->workbook, &relations->builder, xml_attribute(attributes, "Id"));
  workbook_add_cell(relations->workbook, &relations->builder, type + 1);
  workbook_add_cell(relations->workbook, &relations->builder, part);
  sheet_builder_end_row(&relations->builder, 0);
}

/* Reads the relationships of a part, or with "" those of the package. */
static bool relations_read(struct workbook *workbook, const char *part,
                           struct relations *relations) {
  static const struct xml_handlers handlers = {begin_relation, NULL, NULL};
  const char *slash = strrchr(part, '/'), *name = slash == NULL ? part : slash + 1;
  char path[2 * PART_SIZE];
  *relations = (struct relations){.workbook = workbook, .builder.sheet = &relations->table};
  (void)snprintf(relations->folder, PART_SIZE, "%.*s", (int)(name - part), part);
  (void)snprintf(path, sizeof path, "%s_rels/%s.rels", relations->folder, name);
  return xml_package_parse(&workbook->package, path, &handlers, relations);
}

/* The first row with this value in the column, or SIZE_MAX. */
static size_t relations_find(const struct relations *relations, size_t column, const char *value) {
  for (size_t row = 0; row < relations->table.row_count; row++)
    if (strcmp(sheet_cell(&relations->table, row, column), value) == 0)
      return row;
  return SIZE_MAX;
}

/* The first part of this type, or NULL. */
static const char *relations_part(const struct relations *relations, const char *type) {
  size_t row = relations_find(relations, RELATION_TYPE, type);
  return row == SIZE_MAX ? NULL : sheet_cell(&relations->table, row, RELATION_PART);
}

/* --- the list of sheets --- */

struct sheet_list {
  const struct relations *relations;
  struct sheet_builder builder;
  size_t seen;
};

static void begin_sheet(void *context, const char *name, const char **attributes) {
  struct sheet_list *list = context;
  struct workbook *workbook = list->relations->workbook;
  const struct sheet *table = &list->relations->table;
  if (strcmp(name, "workbookPr") == 0 && xml_attribute(attributes, "date1904")[0] != '\0')
    workbook->from_1904 = strchr("1t", xml_attribute(attributes, "date1904")[0]) != NULL;
  if (strcmp(name, "sheet") != 0)
    return;
  if (++list->seen > PARTS_MAX)
    (void)xml_package_fail(&workbook->package, "the workbook has more than %d sheets", PARTS_MAX);
  size_t row = relations_find(list->relations, RELATION_ID, xml_attribute(attributes, "id"));
  if (row == SIZE_MAX || strcmp(sheet_cell(table, row, RELATION_TYPE), "worksheet") != 0)
    return; /* a chart */
  struct text title = {0};
  text_add(&title, xml_attribute(attributes, "name"));
  cell_text_decode(&title);
  list->builder.failed = list->builder.failed || title.failed;
  workbook_add_cell(workbook, &list->builder, text_get(&title));
  text_free(&title);
  workbook_add_cell(workbook, &list->builder, sheet_cell(table, row, RELATION_PART));
  sheet_builder_end_row(&list->builder, 0);
}

static bool read_sheet_list(const struct relations *relations, const char *part) {
  static const struct xml_handlers handlers = {begin_sheet, NULL, NULL};
  struct workbook *workbook = relations->workbook;
  struct sheet_list list = {.relations = relations, .builder.sheet = &workbook->sheets};
  return xml_package_parse(&workbook->package, part, &handlers, &list) &&
         (workbook->sheets.row_count > 0 ||
          xml_package_fail(&workbook->package, "the file has no worksheet"));
}

/* --- shared strings --- */

struct string_reading {
  struct workbook *workbook;
  struct sheet_builder builder;
  struct cell_text cell;
};

static void begin_string(void *context, const char *name, const char **attributes) {
  struct string_reading *reading = context;
  (void)attributes;
  cell_text_enter(&reading->cell, name, true);
}

static void end_string(void *context, const char *name) {
  struct string_reading *reading = context;
  cell_text_enter(&reading->cell, name, false);
  if (strcmp(name, "si") != 0)
    return;
  reading->builder.failed = reading->builder.failed || reading->cell.text.failed;
  cell_text_decode(&reading->cell.text);
  workbook_add_cell(reading->workbook, &reading->builder, text_get(&reading->cell.text));
  text_clear(&reading->cell.text);
}

static void string_text(void *context, const char *text, size_t length) {
  struct string_reading *reading = context;
  cell_text_add(&reading->cell, text, length);
}

static bool read_strings(struct workbook *workbook, const char *part) {
  static const struct xml_handlers handlers = {begin_string, end_string, string_text};
  struct string_reading reading = {.workbook = workbook, .builder.sheet = &workbook->strings};
  bool good = xml_package_parse(&workbook->package, part, &handlers, &reading);
  workbook->string_count = reading.builder.cell_count;
  workbook->cell_bytes += sheet_builder_size(&reading.builder);
  text_free(&reading.cell.text);
  text_free(&reading.cell.value);
  return good;
}

/* --- the workbook --- */

static bool read_main_part(struct workbook *workbook, const char *part) {
  struct xml_package *package = &workbook->package;
  struct relations relations;
  bool good = relations_read(workbook, part, &relations) && read_sheet_list(&relations, part);
  const char *strings = relations_part(&relations, "sharedStrings");
  const char *styles = relations_part(&relations, "styles");
  if (good && strings != NULL && xml_package_has(package, strings))
    good = workbook_count_cells(workbook, strings) && read_strings(workbook, strings);
  if (good && styles != NULL && xml_package_has(package, styles))
    good = cell_formats_read(workbook, styles);
  sheet_free(&relations.table);
  return good;
}

static bool read_package(struct workbook *workbook) {
  struct xml_package *package = &workbook->package;
  struct relations relations;
  if (xml_package_has(package, "xl/workbook.bin"))
    return xml_package_fail(package, "a binary workbook (.xlsb) cannot be read: save it as .xlsx");
  if (xml_package_has(package, "content.xml"))
    return xml_package_fail(package, "an OpenDocument file cannot be read: save it as .xlsx");
  if (!xml_package_has(package, "_rels/.rels"))
    return xml_package_fail(package, "this ZIP archive is not a workbook: unpack it first");
  bool good = relations_read(workbook, "", &relations);
  const char *part = relations_part(&relations, "officeDocument");
  good = good && (part != NULL ? read_main_part(workbook, part)
                               : xml_package_fail(package, "the file has no worksheet"));
  sheet_free(&relations.table);
  return good;
}

struct workbook *workbook_open(const char *path, const void *bytes, size_t size, char *error,
                               size_t room) {
  struct workbook *workbook = calloc(1, sizeof *workbook);
  if (workbook == NULL) {
    (void)snprintf(error, room, "%s: out of memory", path);
    return NULL;
  }
  workbook->package = (struct xml_package){.path = path, .error = error, .room = room};
  if (xml_package_open(&workbook->package, bytes, size) && read_package(workbook))
    return workbook;
  workbook_close(workbook);
  return NULL;
}

void workbook_close(struct workbook *workbook) {
  if (workbook == NULL)
    return;
  xml_package_close(&workbook->package);
  sheet_free(&workbook->sheets);
  sheet_free(&workbook->strings);
  text_free(&workbook->formats);
  free(workbook);
}

const char *workbook_sheet_name(const struct workbook *workbook, size_t index) {
  return index < workbook->sheets.row_count ? sheet_cell(&workbook->sheets, index, 0) : NULL;
}
