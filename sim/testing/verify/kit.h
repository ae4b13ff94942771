#ifndef SIM_TESTING_VERIFY_KIT_H
#define SIM_TESTING_VERIFY_KIT_H
/* What a check works with. A check makes calls and states what it expects. It agrees if it compared
 * something and found no difference. Only the first difference, or reason to skip, is kept. */
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/testing/verify/verify.h"

#define KIT_SECOND UINT64_C(1000000)

/* The name of no object. */
#define KIT_UNKNOWN_NAME "wsfcsim-unknown"

struct kit_object {
  enum control_object kind;
  char name[NAME_BYTES_MAX];
  void *handle;  /* NULL if the cluster has no such object */
  bool lacks_ex; /* it was opened with full access, because only the Ex functions offer less */
};

enum { KIT_A, KIT_B, KIT_C, KIT_RESOURCES };
enum { KIT_STATES_MAX = 16, KIT_ANSWER_ROOM = 1 << 18 };

struct kit {
  struct scenario *scenario;
  const struct clusapi_table *api;
  HCLUSTER cluster;
  struct verify_result *result;
  struct verify_check *check; /* the one that runs */
  bool compared, decided;
  uint32_t lost;                      /* the status with which the connection failed, or 0 */
  struct kit_object nodes[NODES_MAX]; /* those that are up */
  size_t node_count;
  struct kit_object samples[CONTROL_OBJECT_CLUSTER + 1]; /* one of each kind, only to be read */
  struct kit_object role, resources[KIT_RESOURCES];
  struct kit_object vm_role, vm;
  const struct kit_object *source,
      *destination; /* the owner of the check's role, and another node */
  struct {
    bool by_group_move; /* the cluster does not support START_MIGRATION */
    bool attempted, recorded;
    uint32_t states[KIT_STATES_MAX]; /* of the first migration, without repetitions */
    size_t count;
  } migration;
  _Alignas(8) uint8_t answer[KIT_ANSWER_ROOM];
  DWORD answer_size;
};

typedef void kit_check(struct kit *kit, uint32_t argument);
#define CHECK(id, need, function, argument, rule, source) kit_check function;
#include "sim/testing/verify/checks.def"
#undef CHECK

/* --- verdicts (kit_verdicts.c); each returns whether the check can go on --- */

bool kit_expect(struct kit *kit, bool holds, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
bool kit_expect_status(struct kit *kit, const char *call, uint32_t got, uint32_t wanted);
bool kit_expect_number(struct kit *kit, const char *what, uint64_t got, uint64_t wanted);
bool kit_expect_name(struct kit *kit, const char *what, const char *got, const char *wanted);

/* 0 or ERROR_IO_PENDING. */
bool kit_expect_accepted(struct kit *kit, const char *call, uint32_t got);

/* ERROR_INVALID_DATA or ERROR_INVALID_PARAMETER, which a client must treat alike for the input of a
 * control code (MS-CMRP 3.1.4.2.74, 3.1.4.2.78). */
bool kit_expect_invalid_input(struct kit *kit, const char *call, uint32_t got);

/* Agrees with either value of a switch, and reports which one the cluster has. */
bool kit_observe(struct kit *kit, enum model_switch which, const char *what, uint64_t got,
                 uint64_t first, uint64_t second);

/* The check is not run. Always false. */
bool kit_skip(struct kit *kit, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* For a step that only prepares the check: its failure is no difference, but a reason to skip. */
bool kit_prepared(struct kit *kit, const char *step, uint32_t status);

/* --- objects (kit_objects.c) --- */

/* Returns a Win32 status. */
uint32_t kit_open(struct kit *kit, enum control_object kind, const char *name, DWORD access,
                  struct kit_object *object);
void kit_close(struct kit *kit, struct kit_object *object);

/* The sample of a kind, or NULL after skipping the check. */
const struct kit_object *kit_sample(struct kit *kit, enum control_object kind);

/* Sends a code with the given buffers; the size goes to answer_size. `host` may be NULL. */
uint32_t kit_control(struct kit *kit, const struct kit_object *object, HNODE host, uint32_t code,
                     const struct object_buffers *buffers);

/* Sends a code without input; the output is in `answer`. */
uint32_t kit_read(struct kit *kit, const struct kit_object *object, uint32_t code);

/* Expects a code to return a string. */
bool kit_read_text(struct kit *kit, const struct kit_object *object, uint32_t code,
                   char text[NAME_BYTES_MAX]);

/* Finds a property in the list in `answer`. */
bool kit_find_property(const struct kit *kit, const char *name, struct property_item *item);

/* A common or private DWORD property, writable or not; UINT64_MAX if it cannot be read. */
uint64_t kit_number(struct kit *kit, const struct kit_object *object, bool is_private,
                    const char *name);
uint32_t kit_set_number(struct kit *kit, const struct kit_object *object, bool is_private,
                        const char *name, uint32_t value);

/* The names of the cluster's objects of a CLUSTER_ENUM type, for string_list_free(). */
struct string_list kit_list(struct kit *kit, DWORD type);
reader_visit kit_add_name; /* the context is a string_list */
bool kit_list_has(const struct string_list *list, const char *name);
size_t kit_list_count(const struct string_list *list);

/* The state of a group or resource, -1 if it cannot be read. `owner` may be NULL. */
int64_t kit_state(struct kit *kit, const struct kit_object *object, char owner[NAME_BYTES_MAX]);
bool kit_expect_state(struct kit *kit, const struct kit_object *object, int64_t wanted);
bool kit_expect_owner(struct kit *kit, const struct kit_object *group, const char *wanted);

/* Sets `source` to the group's owner, and `destination` to another node that is up and is among
 * `allowed`, unless that is NULL. Either is NULL if there is none. */
void kit_choose_nodes(struct kit *kit, const struct kit_object *group,
                      const struct string_list *allowed);

/* Whether there is a destination; otherwise skips the check. */
bool kit_has_destination(struct kit *kit);

/* --- waiting; it ends early after Ctrl-C or a lost connection --- */

typedef bool kit_condition(struct kit *kit, void *context);
bool kit_wait(struct kit *kit, uint64_t microseconds, kit_condition *condition, void *context);
bool kit_await_state(struct kit *kit, const struct kit_object *object, int64_t state,
                     uint64_t microseconds);

/* Waits until the group is in this state on a node other than `source`. */
bool kit_await_arrival(struct kit *kit, const struct kit_object *group, int64_t state,
                       uint64_t microseconds);

#endif
