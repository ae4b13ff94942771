#include "model/properties/property_schema.h"
#include "model/properties/property_list.h"

static const struct property_schema schema[] = {
#define PROPERTY(number, set, id, name, scope, access, format, initial, text, least, most, server, \
                 availability)                                                                     \
  {number,                                                                                         \
   name,                                                                                           \
   SCHEMA_SET_##set,                                                                               \
   SCOPE_##scope,                                                                                  \
   ACCESS_##access,                                                                                \
   FORMAT_##format,                                                                                \
   SERVER_##server,                                                                                \
   AVAILABILITY_##availability,                                                                    \
   initial,                                                                                        \
   least,                                                                                          \
   most,                                                                                           \
   text},
#include "model/properties/properties.def"
};

/* Sets and rows counted together say where a set begins. */
enum {
#define PROPERTY_SET(set, name) PLACE_OF_SET_##set,
#define PROPERTY(number, set, id, name, scope, access, format, initial, text, least, most, server, \
                 availability)                                                                     \
  PLACE_OF_##id,
#include "model/properties/properties.def"
  PLACE_COUNT
};

static const uint16_t first_rows[SCHEMA_SET_COUNT + 1] = {
#define PROPERTY_SET(set, name) PLACE_OF_SET_##set - SCHEMA_SET_##set,
#include "model/properties/properties.def"
    SCHEMA_COUNT};

static const char *const set_names[] = {
#define PROPERTY_SET(set, name) name,
#include "model/properties/properties.def"
};

/* By the number of the row, which must be there once. */
static const uint16_t row_of_number[SCHEMA_COUNT] = {
#define PROPERTY(number, set, id, name, scope, access, format, initial, text, least, most, server, \
                 availability)                                                                     \
  [number] = SCHEMA_##id,
#include "model/properties/properties.def"
};

const struct property_schema *property_schema_at(enum property_row row) {
  assert((unsigned)row < SCHEMA_COUNT);
  return &schema[row];
}

enum property_row property_schema_row(const struct property_schema *row) {
  assert(row >= schema && row < schema + SCHEMA_COUNT);
  return (enum property_row)(row - schema);
}

enum property_row property_set_first(enum property_set set) {
  assert((unsigned)set <= SCHEMA_SET_COUNT);
  return (enum property_row)first_rows[set];
}

enum property_row property_set_end(enum property_set set) {
  assert((unsigned)set <= SCHEMA_SET_COUNT);
  return (enum property_row)first_rows[set < SCHEMA_SET_COUNT ? set + 1 : set];
}

const char *property_set_name(enum property_set set) {
  assert((unsigned)set < SCHEMA_SET_COUNT);
  return set_names[set];
}

/* Slots follow the rows there were when databases and digests got their first form; the rows that
 * came later are behind every slot there can be. */
enum { FIRST_SLOT = 463 };
#define LATER_ROWS (UINT32_C(1) << 31)

uint32_t property_which_of_row(enum property_row row) {
  uint32_t number = property_schema_at(row)->number;
  return number < FIRST_SLOT ? number : LATER_ROWS + number;
}

uint32_t property_which_of_slot(uint32_t slot) {
  assert(slot < LATER_ROWS - FIRST_SLOT);
  return FIRST_SLOT + slot;
}

bool property_which_is_row(uint32_t which) {
  return which < FIRST_SLOT || which >= LATER_ROWS;
}

enum property_row property_which_row(uint32_t which) {
  assert(property_which_is_row(which));
  uint32_t number = which < FIRST_SLOT ? which : which - LATER_ROWS;
  assert(number < SCHEMA_COUNT);
  return (enum property_row)row_of_number[number];
}

uint32_t property_which_slot(uint32_t which) {
  assert(!property_which_is_row(which));
  return which - FIRST_SLOT;
}

bool property_which_exists(const struct cluster *cluster, uint32_t which) {
  if (!property_which_is_row(which))
    return property_which_slot(which) < cluster->count[OBJECT_PROPERTY];
  return which < FIRST_SLOT || which - LATER_ROWS < SCHEMA_COUNT;
}

/* The servers of the schema before 2008 R2 are older than any level here. */
static enum functional_level first_level(enum property_server server) {
  switch (server) {
  case SERVER_WS2012:
    return LEVEL_WS2012;
  case SERVER_WS2012R2:
    return LEVEL_WS2012R2;
  case SERVER_WS2016:
    return LEVEL_WS2016;
  case SERVER_WS2022:
    return LEVEL_WS2022;
  case SERVER_WS2025:
    return LEVEL_WS2025;
  case SERVER_UNPUBLISHED:
  case SERVER_WS2003:
  case SERVER_WS2008:
  case SERVER_WS2008R2:
    break;
  }
  return LEVEL_WS2008R2;
}

bool property_schema_exists(const struct property_schema *row, enum functional_level level) {
  assert((unsigned)level < LEVEL_COUNT);
  switch (row->availability) {
  case AVAILABILITY_LASTS:
  case AVAILABILITY_RECORDED:
  case AVAILABILITY_RESERVED:   /* there, and without effect */
  case AVAILABILITY_NOT_LISTED: /* there, once it has been set */
    return level >= first_level(row->server);
  case AVAILABILITY_UNTIL_WS2008R2:
    return level <= LEVEL_WS2008R2;
  case AVAILABILITY_UNTIL_WS2012:
    return level >= first_level(row->server) && level <= LEVEL_WS2012;
  case AVAILABILITY_UNTIL_WS2003:
  case AVAILABILITY_HEADER_ONLY:
  case AVAILABILITY_PAGE_MISSING:
    break;
  }
  return false;
}

static const struct {
  const char *documented, *recorded;
} two_names[] = {{"DynamicQuorum", "DynamicQuorumEnabled"},
                 {"ClusterEnforcedAntiAffinity", "ClusterEnforcedAntiaffinity"}};

const char *property_recorded_name(const char *name) {
  for (size_t i = 0; i < sizeof two_names / sizeof two_names[0]; i++)
    if (object_name_is(name, two_names[i].documented))
      return two_names[i].recorded;
  return name;
}

const char *property_documented_name(const char *name) {
  for (size_t i = 0; i < sizeof two_names / sizeof two_names[0]; i++)
    if (object_name_is(name, two_names[i].recorded))
      return two_names[i].documented;
  return name;
}

const char *property_schema_listed_name(const struct property_schema *row) {
  return row->set == SCHEMA_SET_CLUSTER ? property_recorded_name(row->name) : row->name;
}

static const uint16_t recorded_order[] = {
#define WRITABLE_AT(id, first, last) SCHEMA_##id,
#include "model/properties/recorded_lists.def"
};

static const struct {
  bool is_listed;
  uint8_t first_writable, last_writable;
} recorded_rows[SCHEMA_COUNT] = {
#define WRITABLE_AT(id, first, last) [SCHEMA_##id] = {true, LEVEL_##first, LEVEL_##last},
#include "model/properties/recorded_lists.def"
};

bool property_schema_is_read_only(const struct cluster *cluster,
                                  const struct property_schema *row) {
  enum property_row which = property_schema_row(row);
  if (!recorded_rows[which].is_listed)
    return row->access == ACCESS_READ_ONLY;
  return cluster->level < recorded_rows[which].first_writable ||
         cluster->level > recorded_rows[which].last_writable;
}

const struct property_schema *property_schema_next(enum property_set set, uint32_t *place) {
  const uint32_t recorded_count = sizeof recorded_order / sizeof recorded_order[0];
  while (*place < recorded_count) {
    enum property_row row = (enum property_row)recorded_order[(*place)++];
    if (schema[row].set == set)
      return &schema[row];
  }
  for (;;) {
    uint32_t row = (uint32_t)property_set_first(set) + *place - recorded_count;
    if (row >= (uint32_t)property_set_end(set))
      return NULL;
    (*place)++;
    if (!recorded_rows[row].is_listed)
      return &schema[row];
  }
}

const struct property_schema *property_schema_find(enum property_set set, enum property_scope scope,
                                                   const char *name, enum functional_level level) {
  assert((unsigned)set <= SCHEMA_SET_COUNT);
  if (object_name_check(name, RESOURCE_NAME_UNITS_MAX) != NULL)
    return NULL;
  if (set == SCHEMA_SET_CLUSTER && scope == SCOPE_COMMON)
    name = property_documented_name(name);
  for (uint32_t n = property_set_first(set); n < (uint32_t)property_set_end(set); n++)
    if (schema[n].scope == scope && object_name_equal(schema[n].name, name) &&
        property_schema_exists(&schema[n], level))
      return &schema[n];
  return NULL;
}

/* The property that the update of September 2022 adds (MIG-061), or a newer node to a cluster of
 * 2012 R2 (UPG-001); otherwise NULL. */
static const struct property_schema *added_by_update(const struct cluster *cluster) {
  if (cluster->level == LEVEL_WS2012R2 && cluster->level_published)
    return &schema[SCHEMA_CLUSTER_CLUSTER_FUNCTIONAL_LEVEL];
  return cluster->level == LEVEL_WS2022 && cluster->switches[SWITCH_PARALLEL_MIGRATIONS_2022] != 0
             ? &schema[SCHEMA_CLUSTER_MAXIMUM_PARALLEL_MIGRATIONS]
             : NULL;
}

bool property_schema_exists_in(const struct cluster *cluster, const struct property_schema *row) {
  return property_schema_exists(row, cluster->level) || row == added_by_update(cluster);
}

const struct property_schema *property_schema_find_in(const struct cluster *cluster,
                                                      enum property_set set,
                                                      enum property_scope scope, const char *name) {
  const struct property_schema *added = added_by_update(cluster);
  if (added != NULL && added->set == set && added->scope == scope &&
      object_name_is(name, added->name))
    return added;
  const struct property_schema *row = property_schema_find(set, scope, name, cluster->level);
  return row != NULL && property_schema_exists_in(cluster, row) ? row : NULL;
}

uint32_t property_schema_syntax(const struct property_schema *row) {
  static const uint32_t syntaxes[] = {
      [FORMAT_UNKNOWN] = 0,
      [FORMAT_BINARY] = PROPERTY_SYNTAX_BINARY,
      [FORMAT_DWORD] = PROPERTY_SYNTAX_DWORD,
      [FORMAT_FILETIME] = PROPERTY_SYNTAX_FILETIME,
      [FORMAT_MULTI_SZ] = PROPERTY_SYNTAX_MULTI_SZ,
      [FORMAT_SECURITY_DESCRIPTOR] = PROPERTY_SYNTAX_SECURITY_DESCRIPTOR,
      [FORMAT_SZ] = PROPERTY_SYNTAX_SZ,
      [FORMAT_ULARGE_INTEGER] = PROPERTY_SYNTAX_ULARGE_INTEGER,
  };
  assert((unsigned)row->format < sizeof syntaxes / sizeof syntaxes[0]);
  return syntaxes[row->format];
}

bool property_schema_takes(const struct property_schema *row, uint64_t number) {
  assert(row->format == FORMAT_DWORD || row->format == FORMAT_ULARGE_INTEGER);
  return (number >= row->least && number <= row->most) || number == row->initial;
}
