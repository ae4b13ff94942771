/* What the page shows of a server. */
#include "sim/testing/server/server_state.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/dashboard.h"
#include "sim/training/labs/lab_attempt.h"
#include "sim/training/labs/lab_menus.h"

static void write_clock(const struct server_clock *clock, struct text *json) {
  uint64_t speed = clock->busy_speed > 0 ? clock->busy_speed : clock->speed;
  json_begin_object(json, "clock");
  json_put_string(json, "mode",
                  clock->jumps || clock->busy_speed > 0 ? "auto"
                  : speed > 0                           ? "running"
                                                        : "paused");
  json_put_number(json, "speed", speed > 0 ? speed : 1);
  if (clock->jumps)
    json_put_bool(json, "jumps", true);
  json_end_object(json);
}

void server_state_json(struct server *server, const struct dashboard_query *query,
                       struct text *json) {
  assert(server->dashboard != NULL);
  server_follow_wall_clock(server);
  (void)server_keep(server);
  write_clock(&server->clock, json);
  json_put_bool(json, "ticking", server_time_passes(server));
  struct dashboard_query limited = *query;
  limited.permits = lab_attempt_offers;
  limited.permits_context = server_lab(server);
  limited.hides_causes = lab_attempt_hides_notes(server_lab(server));
  dashboard_write(server->dashboard, server_world(server), &limited, json);
  if (server_lab(server) != NULL)
    lab_attempt_json(server_lab(server), "lab", json);
}
