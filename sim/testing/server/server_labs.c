/* A lab on a server.  Its checks watch the one world, so they see what every client does. */
#include "model/state/status.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/server/server_state.h"
#include "sim/training/labs/lab_attempt.h"
#include "sim/training/labs/lab_rules.h"
#include <string.h>

struct lab_attempt *server_attempt(const struct server *server) {
  return server->base != NULL ? server->base->origin->attempt : NULL;
}

struct lab_attempt *server_lab(struct server *server) {
  server_enter(&server->own.handles);
  (void)server_world(server);
  return server_attempt(server);
}

static void on_record(void *context, const struct record *record) {
  struct lab_attempt *attempt = server_attempt(context);
  (void)record;
  if (attempt != NULL)
    lab_attempt_observe(attempt);
}

static struct counted_help join_help(struct server *server, const struct lab_attempt *attempt) {
  return help_list_join(&server->help, lab_attempt_lab(attempt)->digest,
                        lab_attempt_counted_help(attempt));
}

void server_leave_lab(struct server *server) {
  if (server_attempt(server) != NULL)
    (void)join_help(server, server_attempt(server));
}

void server_begin_lab(struct server *server) {
  char error[LAB_ERROR_SIZE];
  struct lab_attempt *attempt = server_lab(server);
  if (attempt == NULL)
    return;
  if (!server->lab_watches)
    world_watch(server->world, &(struct world_watcher){.context = server, .on_record = on_record});
  server->lab_watches = true;
  lab_attempt_count_earlier_help(attempt, join_help(server, attempt));
  if (!lab_attempt_begin(attempt, server->world, error))
    server_fail(server, error);
  else if ((server->beginning->seen = lab_attempt_remember(attempt)) == NULL)
    server_fail(server, "out of memory");
}

/* A program that works through ClusAPI reports its commands as comments. */
void server_lab_hear(struct server *server, const char *line) {
  const char *command = line + strspn(line, " \t#");
  if (server_attempt(server) == NULL)
    return;
  lab_attempt_hear(server_attempt(server), command);
  world_history_note(server->world, command);
}

void server_lab_standing(struct server *server, struct text *output) {
  struct lab_attempt *attempt = server_lab(server);
  if (attempt == NULL)
    return;
  struct lab_grade grade = lab_attempt_grade(attempt);
  frame_put_string(output, lab_attempt_lab(attempt)->name);
  frame_put_u32(output, (uint32_t)grade.met);
  frame_put_u32(output, (uint32_t)grade.count);
  frame_put_u32(output, grade.solved);
  struct text score = {0};
  lab_score_print(&grade.score, &score);
  frame_put_string(output, text_get(&score));
  text_free(&score);
}

bool server_lab_answers(struct server *server, uint32_t flags, const char *line,
                        struct remote_answer *answer) {
  char error[LAB_ERROR_SIZE];
  struct words words;
  struct lab_attempt *attempt = server_lab(server);
  if (words_begin(line, "lab", &words))
    remote_answer_fail(answer, WIN32_SUCCESS,
                       "lab: the server opens no files; start the lab in the page, the shell or "
                       "PowerShell, or send its text to PUT /api/lab");
  else if ((flags & REQUEST_PROGRAM) != 0 ? lab_attempt_answer_program(attempt, line, &answer->line)
                                          : lab_attempt_answer(attempt, line, &answer->line))
    return true;
  else if (attempt != NULL && !lab_permits(lab_attempt_lab(attempt), line, error))
    remote_answer_fail(answer, WIN32_SUCCESS, "%s", error);
  return !answer->line.ok;
}
