#include "sim/testing/library/library_gaps.h"
#include "model/control/control_codes.h"
#include "sim/clusapi/sdk/clusapi.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/gap_summary.h"
#include "sim/testing/library/call_observer.h"
#include "sim/testing/library/failed_exit.h"
#include "sim/testing/library/library_server.h"
#include "sim/testing/library/running_test.h"
#include "sim/testing/library/wsfcsim.h"
#include "sim/testing/protocol/calling_thread.h"
#include "sim/testing/protocol/process_forks.h"
#include "sim/testing/protocol/remote_lines.h"
#include "sim/testing/protocol/windows_programs.h"
#include "sim/text/environment.h"
#include "sim/text/file_identity.h"
#include "sim/text/shared_library.h"
#include <errno.h>
#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

typedef void place_finder(char *place, DWORD size);

static struct {
  uv_once_t once;
  uv_mutex_t lock;  /* no other lock is taken while this one is held */
  int cancel_state; /* of the thread that has the lock */
  struct gap_record record;
  /* The end of the process reads these two without the lock, while other threads still run. */
  _Atomic(uv_pid_t)
      owner; /* the process that met a gap, and not one that was forked from it later */
  atomic_bool is_unreported; /* a gap could not be written to the file of GAP_FILE_VARIABLE */
  atomic_bool is_in_lab, is_at_prompt;
  place_finder *find_place;
  char *strict, *allowed; /* see WsfcsimJudgeGapsBy() */
  int exit_status;
} gaps = {.once = UV_ONCE_INIT};

/* The name of a gap that the calling thread does not record at the moment, or NULL. */
static _Thread_local const char *excused_gap;

static void lock(void) {
  int cancel_state = DEFER_CANCEL();
  uv_mutex_lock(&gaps.lock);
  PROCESS_FORKS_PASS_GATE(FORK_LOCK_GAPS, &gaps.lock);
  gaps.cancel_state = cancel_state;
}

static void unlock(void) {
  int cancel_state = gaps.cancel_state;
  uv_mutex_unlock(&gaps.lock);
  RESUME_CANCEL(cancel_state);
}

/* --- the end of the process --- */

static struct gap_policy policy(void) {
  return gap_policy_of(gaps.strict != NULL ? gaps.strict : environment_value(GAP_STRICT_VARIABLE),
                       gaps.allowed != NULL ? gaps.allowed : environment_value(GAP_ALLOW_VARIABLE));
}

/* Only the outermost judge fails, so that a gap stops no later step of the same run. */
void library_gaps_judge_at_exit(void) {
  if (gaps.owner != uv_os_getpid())
    return;
  bool is_in_file = environment_value(GAP_FILE_VARIABLE) != NULL && !gaps.is_unreported;
  (void)fflush(stdout); /* not every stream: a thread in fgets() keeps the lock of its own */
  lock();
  struct gap_policy rules = policy();
  if (is_in_file || gap_server_judges())
    gap_policy_only_list(&rules);
  if (!is_in_file)
    gap_summary_print_as_client(&rules, &gaps.record);
  bool fails = gap_policy_fails(&rules, &gaps.record) && gaps.exit_status == 0;
  unlock();
  if (fails)
    failed_exit(GAP_EXIT_CODE);
}

void library_gaps_set_lab(bool is_in_lab) {
  gaps.is_in_lab = is_in_lab;
}

bool library_gaps_is_at_prompt(void) {
  return gaps.is_at_prompt;
}

#ifdef __GLIBC__
static void keep_exit_status(int status, void *context) {
  (void)context;
  gaps.exit_status = status & 0xFF;
}
#endif

/* The library must stay loaded until the process ends, even if the program unloads it. */
static void prepare_judged_exit(void) {
  static const char *const files[] = {
#if defined _WIN32
    "clusapi.dll",
#elif defined __APPLE__
    "@rpath/libclusapi.0.dylib",
#else
    "libclusapi.so.0",
#endif
    NULL
  };
  bool stays = shared_library_load(files, NULL, 0);
#ifdef __GLIBC__
  if (stays)
    (void)on_exit(keep_exit_status, NULL);
#else
  (void)stays;
#endif
}

void library_gaps_prepare_exit(void) {
  static uv_once_t once = UV_ONCE_INIT;
  uv_once(&once, prepare_judged_exit);
}

static void create_gaps_lock(void) {
  if (uv_mutex_init(&gaps.lock) != 0)
    abort(); /* as libuv does when it cannot lock */
}

static void lock_and_unlock(void) {
  lock();
  unlock();
}

static void start_gaps(void) {
  static const struct fork_handlers fork_handlers = {lock_and_unlock, create_gaps_lock};
  create_gaps_lock();
  process_forks_watch(FORK_LOCK_GAPS, &fork_handlers);
}

/* --- recording --- */

/* The file is not created here: it is gone when the program that would read it has ended. */
static bool append_to_file(const char *path, const struct text *lines) {
  uv_fs_t request;
  uv_file file = uv_fs_open(NULL, &request, path, UV_FS_O_WRONLY | UV_FS_O_APPEND, 0, NULL);
  uv_fs_req_cleanup(&request);
  if (file < 0)
    return false;
  uv_buf_t buffer = uv_buf_init(lines->bytes, (unsigned)lines->used);
  bool written = uv_fs_write(NULL, &request, file, &buffer, 1, -1, NULL) == (int)lines->used;
  uv_fs_req_cleanup(&request);
  (void)uv_fs_close(NULL, &request, file, NULL);
  uv_fs_req_cleanup(&request);
  return written;
}

/* Applies lines of gap_record.h to every record that this process feeds. */
static void publish(const struct text *lines) {
  const char *path = environment_value(GAP_FILE_VARIABLE);
  lock();
  gaps.owner = uv_os_getpid();
  gaps.record.unlisted += lines->failed;
  gap_record_read(&gaps.record, text_get(lines));
  if (path != NULL && !append_to_file(path, lines)) {
    gaps.is_unreported = true;
    if (file_identify(path).type == FILE_IS_REGULAR)
      (void)remove(path); /* so that its reader does not take it for complete */
  }
  unlock();
  library_gaps_prepare_exit();
  if (library_server_table() != NULL)
    remote_add_gaps(text_get(lines));
}

static void publish_line(const char *line) {
  struct text lines = {.bytes = NULL};
  int number = errno;
  DWORD last_error = GetLastError();
  uv_once(&gaps.once, start_gaps);
  text_add(&lines, line);
  publish(&lines);
  text_free(&lines);
  SetLastError(last_error);
  errno = number;
}

/* A judge further out cannot know what this process has accepted.  Returns whether the run fails.
 */
static bool excuse_accepted(struct gap_record *met) {
  lock();
  struct gap_policy rules = policy();
  if (gaps.is_in_lab)
    gap_policy_only_list(&rules);
  gap_policy_excuse(&rules, met);
  if (environment_value(GAP_STRICT_JUDGE_VARIABLE) != NULL)
    rules = gap_policy_of("1", environment_value(GAP_ALLOW_VARIABLE));
  bool fails = gap_policy_fails(&rules, met);
  unlock();
  return fails;
}

static void note(const char *kind, const char *name, const char *place, uint64_t count) {
  char found[GAP_TEXT_ROOM] = "";
  struct gap_record one = {.gaps = NULL};
  struct text lines = {.bytes = NULL};
  int number = errno;
  DWORD last_error = GetLastError();
  uv_once(&gaps.once, start_gaps);
  if (strcmp(kind, "function") == 0)
    library_observe_call(name, 0);
  if (place == NULL && gaps.find_place != NULL)
    gaps.find_place(found, sizeof found);
  gap_record_add(&one, kind, name, place != NULL ? place : found, count);
  bool fails = excuse_accepted(&one);
  gap_record_write(&one, &lines);
  publish(&lines);
  if (fails)
    running_test_fail(&one);
  gap_record_clear(&one);
  text_free(&lines);
  SetLastError(last_error);
  errno = number;
}

void WINAPI WsfcsimNoteGap(const char *kind, const char *name, const char *place) {
  note(kind != NULL ? kind : "other", name != NULL ? name : "", place, 1);
}

void library_gap_of_call(const char *function, uint32_t code) {
  char number[16];
  size_t count = 0;
  const struct control_code *known = code != 0 ? control_code_find(code, &count) : NULL;
  snprintf(number, sizeof number, "0x%08" PRIX32, code);
  if (code == 0)
    note("function", function, NULL, 1);
  else
    note("control code", known != NULL ? known->name : number, NULL, 1);
}

void library_gaps_of_lines(const char *lines) {
  struct gap_record met = {.gaps = NULL};
  struct gap room;
  const struct gap *gap = NULL;
  gap_record_read(&met, lines);
  for (size_t i = 0; (gap = gap_record_at(&met, i, &room)) != NULL; i++)
    if (excused_gap == NULL || strcmp(gap->name, excused_gap) != 0)
      note(gap->kind, gap->name, NULL, gap->count);
  if (met.has_migration_code)
    publish_line(GAP_LINE_MIGRATION_CODE);
  for (size_t i = 0; met.errors != NULL && (gap = gap_record_at(met.errors, i, &room)) != NULL; i++)
    note(gap->kind, gap->name, gap->place, gap->count);
  gap_record_clear(&met);
}

/* --- reading and erasing --- */

/* The file also has the gaps of the other processes of the session, such as those of jobs. */
static void show(struct world_line *answer) {
  const char *path = environment_value(GAP_FILE_VARIABLE);
  struct gap_record shared = {.gaps = NULL};
  lock();
  bool is_shared = path != NULL && !gaps.is_unreported && gap_file_read(path, &shared);
  gap_command_show(is_shared ? &shared : &gaps.record, &answer->output, &answer->typed);
  unlock();
  gap_record_clear(&shared);
}

bool library_gaps_answer(const char *line, struct world_line *answer) {
  enum gap_command command = gap_command_of(line);
  if (command == GAP_COMMAND_NONE)
    return false;
  uv_once(&gaps.once, start_gaps);
  *answer = (struct world_line){.ok = true};
  if (command == GAP_COMMAND_CLEAR) {
    publish_line(GAP_LINE_CLEAR);
    running_test_forget_gaps();
  } else if (library_server_table() == NULL) {
    show(answer);
  }
  return library_server_table() == NULL;
}

/* --- for the PowerShell modules --- */

/* `finder` writes the place in the running script, on the thread that met a gap. */
void WINAPI WsfcsimFindPlacesWith(place_finder *finder);
void WINAPI WsfcsimFindPlacesWith(place_finder *finder) {
  gaps.find_place = finder;
}

/* The values of the two variables of the policy. .NET keeps an environment of its own, so getenv()
 * does not see what a script has set. */
void WINAPI WsfcsimJudgeGapsBy(const char *strict, const char *allowed, BOOL is_at_prompt);
void WINAPI WsfcsimJudgeGapsBy(const char *strict, const char *allowed, BOOL is_at_prompt) {
  gaps.is_at_prompt = is_at_prompt != 0;
  uv_once(&gaps.once, start_gaps);
  lock();
  free(gaps.strict);
  free(gaps.allowed);
  gaps.strict = text_duplicate(strict);
  gaps.allowed = text_duplicate(allowed);
  unlock();
}

/* CreateClusterNotifyPortV2 for CIM events.  Windows has those at every level, and the script has
 * not asked for the function. */
HCHANGE WINAPI WsfcsimCreateEventPort(HCHANGE port, HCLUSTER cluster,
                                      NOTIFY_FILTER_AND_TYPE *filters, DWORD count, DWORD_PTR key);
HCHANGE WINAPI WsfcsimCreateEventPort(HCHANGE port, HCLUSTER cluster,
                                      NOTIFY_FILTER_AND_TYPE *filters, DWORD count, DWORD_PTR key) {
  char name[DIFFERENCE_NAME_SIZE];
  excused_gap = difference_name(DIFFERENCE_NEWER_CreateClusterNotifyPortV2, name);
  port = CreateClusterNotifyPortV2(port, cluster, filters, count, key);
  excused_gap = NULL;
  return port;
}

/* Whether this is a real program of Windows, which is to be a gap instead of being started. */
BOOL WINAPI WsfcsimRefusesProgram(const char *path);
BOOL WINAPI WsfcsimRefusesProgram(const char *path) {
  return windows_program_is_refused_at(path);
}
