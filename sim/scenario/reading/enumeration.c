#include "sim/scenario/reading/enumeration.h"
#include "sim/scenario/reading/unread.h"
#include <stdlib.h>

/* A name buffer that moves to the heap for names longer than the language allows. */
struct name_room {
  WCHAR first[SCENARIO_NAME_UNITS];
  WCHAR *more;
  DWORD units;
};

/* A buffer that is too small gives the length without the terminator (the functions' pages). */
static uint32_t next_name(const struct clusapi_table *api, const struct enumeration *enumeration,
                          DWORD index, struct name_room *room, DWORD *units) {
  for (;;) {
    *units = room->units;
    uint32_t status = enumeration->next(api, enumeration->list, index,
                                        room->more != NULL ? room->more : room->first, units);
    if (status != WIN32_MORE_DATA || *units < room->units || *units > UINT16_MAX)
      return status;
    WCHAR *more = realloc(room->more, (*units + 1) * sizeof *more);
    if (more == NULL)
      return WIN32_NOT_ENOUGH_MEMORY;
    room->more = more;
    room->units = *units + 1;
  }
}

static DWORD length_of(const WCHAR *wide, DWORD room) {
  DWORD units = 0;
  while (units < room && wide[units] != 0)
    units++;
  return units;
}

/* The name in UTF-8; false with a note where the language has no such names. */
static bool take_name(struct scenario *scenario, const struct enumeration *enumeration,
                      const struct name_room *room, char name[NAME_BYTES_MAX]) {
  enum { SHOWN = 40 };
  const WCHAR *wide = room->more != NULL ? room->more : room->first;
  DWORD units = length_of(wide, room->units);
  bool fits = units <= RESOURCE_NAME_UNITS_MAX;
  scenario_narrow_text(wide, fits ? units : SHOWN, name, NAME_BYTES_MAX);
  if (fits && name[0] != '\0')
    return true;
  unread_note(scenario, "%s%s%s: names of %u characters are not supported: %s...",
              enumeration->kind, enumeration->of != NULL ? " " : "",
              enumeration->of != NULL ? enumeration->of : "", (unsigned)units, name);
  return false;
}

uint32_t enumeration_visit(struct scenario *scenario, HCLUSTER cluster,
                           const struct enumeration *enumeration, reader_visit *visit,
                           void *context) {
  const struct clusapi_table *api = scenario->backend.api;
  struct name_room room = {.units = SCENARIO_NAME_UNITS};
  uint32_t status = enumeration->list == NULL ? api->GetLastError() : (uint32_t)WIN32_SUCCESS;
  assert(visit != NULL);
  for (DWORD i = 0; status == WIN32_SUCCESS; i++) {
    char name[NAME_BYTES_MAX];
    DWORD units = 0;
    status = next_name(api, enumeration, i, &room, &units);
    if (status != WIN32_SUCCESS)
      break;
    if (take_name(scenario, enumeration, &room, name) && !visit(scenario, cluster, name, context))
      break;
  }
  free(room.more);
  if (status == WIN32_NOT_ENOUGH_MEMORY && scenario->world != NULL) /* ours, not a cluster's */
    scenario->output.failed = true;
  return status == WIN32_NO_MORE_ITEMS
             ? (uint32_t)WIN32_SUCCESS
             : unread_status(scenario, status, enumeration->kind, enumeration->of);
}
