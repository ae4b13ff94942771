/* Tells `wsfcsim remote` whether a host can run a command, and when the command must end. */
#include "model/state/status.h"
#include "sim/requests/server_names.h"
#include "sim/requests/world_hardware.h"
#include "sim/testing/protocol/remote_host.h"
#include "sim/testing/server/server_state.h"
#include <stdio.h>
#include <stdlib.h>

enum { ENDING_TIME_MAX = 10000000 }; /* microseconds */

struct host_wait {
  struct server_wait wait;
  uint32_t node;
  uint64_t booted_at;
};

static bool has_power(const struct world *world, uint32_t node) {
  return cluster_host(world_view_of_host(world, node), node)->powered;
}

void server_find_host(struct server *server, const char *name, struct remote_answer *answer) {
  const struct world *world = server_world(server);
  struct named_host found = server_names_find_host(world_cluster(world), name);
  if (found.node == CLUSTER_NONE) {
    remote_answer_fail(answer, WIN32_CLUSTER_NODE_NOT_FOUND, "there is no host '%s'", name);
    return;
  }
  const char *folder = server->options.host_folder != NULL
                           ? server->options.host_folder(server->options.context)
                           : NULL;
  if (folder == NULL) {
    remote_answer_fail(answer, WIN32_ACCESS_DENIED,
                       "the server cannot create a temporary folder for the files of its hosts");
    return;
  }
  struct remote_host host = {.answers = !found.offline && has_power(world, found.node),
                             .booted_at = world_host_booted_at(world, found.node),
                             .generation = server->generation};
  snprintf(host.name, sizeof host.name, "%s",
           cluster_name(world_cluster(world), OBJECT_NODE, found.node));
  snprintf(host.folder, sizeof host.folder, "%s", folder);
  remote_host_put(&answer->line.output, &host);
}

void server_list_hosts(struct server *server, struct remote_answer *answer) {
  const struct cluster *cluster = world_cluster(server_world(server));
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (!cluster_is_deleted(cluster, OBJECT_NODE, node))
      frame_put_string(&answer->line.output, cluster_name(cluster, OBJECT_NODE, node));
}

static bool has_stopped(struct server *server, struct server_wait *wait) {
  const struct host_wait *watched = (const struct host_wait *)wait;
  return !has_power(server->world, watched->node) ||
         world_host_booted_at(server->world, watched->node) != watched->booted_at;
}

/* The clock does not jump until the client has ended the host's command and left. A script that
 * waits for the restart of its own host would otherwise run on. */
static void end_host_wait(struct server *server, struct server_wait *wait, enum wait_end end) {
  if (end == WAIT_MET) {
    wait->client->held_until = server_wall_time(server) + ENDING_TIME_MAX;
    server->plan.is_current = false;
  }
  server_answer(server, wait->receiver, &(struct remote_answer){.line.ok = true});
  free(wait);
}

void server_await_host_stop(struct server *server, struct server_client *client,
                            const char *request, struct server_receiver *receiver) {
  char *rest = NULL;
  uint64_t generation = strtoull(request, &rest, 10), booted_at = strtoull(rest, &rest, 10);
  uint32_t node =
      server_names_find(world_cluster(server_world(server)), OBJECT_NODE, rest + (*rest == ' '));
  struct host_wait *watched = malloc(sizeof *watched);
  if (watched == NULL) {
    struct remote_answer answer = {0};
    remote_answer_fail(&answer, WIN32_NOT_ENOUGH_MEMORY, "out of memory");
    server_answer(server, receiver, &answer);
    return;
  }
  *watched = (struct host_wait){.wait = {.client = client,
                                         .receiver = receiver,
                                         .follows_steps = true,
                                         .drive = DRIVES_NEVER,
                                         .deadline = NEVER,
                                         .is_met = has_stopped,
                                         .end = end_host_wait},
                                .node = node,
                                .booted_at = booted_at};
  if (node == CLUSTER_NONE || generation != server->generation ||
      has_stopped(server, &watched->wait))
    end_host_wait(server, &watched->wait, WAIT_MET);
  else
    server_park(server, &watched->wait);
}
