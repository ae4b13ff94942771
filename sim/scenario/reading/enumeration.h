#ifndef SIM_SCENARIO_READING_ENUMERATION_H
#define SIM_SCENARIO_READING_ENUMERATION_H
/* Iterates over any ClusAPI enumeration of names, growing the buffer as needed. */
#include "sim/scenario/reading/cluster_reader.h"

/* Wraps ClusterEnum or a similar function, without the type output. */
typedef DWORD enumeration_next(const struct clusapi_table *api, void *list, DWORD index,
                               WCHAR *name, DWORD *units);

struct enumeration {
  void *list; /* the enumeration's handle; NULL if it could not be opened */
  enumeration_next *next;
  const char *kind, *of; /* for error messages: "resources of", "SQL01"; `of` may be NULL */
};

/* Calls `visit` for each name until it returns false. Returns a Win32 status. Errors and overlong
 * names are recorded (unread.h). */
uint32_t enumeration_visit(struct scenario *scenario, HCLUSTER cluster,
                           const struct enumeration *enumeration, reader_visit *visit,
                           void *context);

#endif
