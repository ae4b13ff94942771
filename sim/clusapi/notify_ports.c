#include "sim/clusapi/notify_ports.h"
#include "model/nodes/node.h"
#include "model/quorum/quorum.h"
#include <stdlib.h>

/* --- what a filter wants --- */

static bool is_about(const struct notify_filter *filter, const struct world *world,
                     const struct notification *notification) {
  enum object_kind subject = notification_subject(notification->id);
  char room[NAME_BYTES_MAX];
  if (filter->name != NULL)
    return object_name_equal(notification_object_name(world_cluster(world), notification, room),
                             filter->name);
  if (filter->kind == OBJECT_CLUSTER || subject == filter->kind)
    return filter->kind == OBJECT_CLUSTER || notification->object == filter->object;
  return notification_type(notification->id) == CLUSTER_OBJECT_TYPE_GROUP &&
         filter->kind == OBJECT_GROUP && notification->parent == filter->object;
}

/* A place is used again when no notification is kept of the object that was there. */
static bool is_there(const struct notify_filter *filter, const struct world *world) {
  return filter->kind == OBJECT_CLUSTER ||
         filter->uses == cluster_uses(world_cluster(world), filter->kind, filter->object);
}

/* Of keys a filter hears as the second question says. */
static bool wants(const struct notify_filter *filter, const struct world *world,
                  const struct notification *notification) {
  bool kind = filter->type == 0 ? (filter->bits & notification_v1(notification->id)) != 0
                                : filter->type == notification_type(notification->id) &&
                                      (filter->bits & notification_filter(notification->id)) != 0;
  return kind && notification_type(notification->id) != CLUSTER_OBJECT_TYPE_REGISTRY &&
         is_about(filter, world, notification);
}

static const struct {
  DWORD first;
  uint64_t second;
} registry_changes[] = {
    {CLUSTER_CHANGE_REGISTRY_NAME, CLUSTER_CHANGE_REGISTRY_NAME_V2},
    {CLUSTER_CHANGE_REGISTRY_ATTRIBUTES, CLUSTER_CHANGE_REGISTRY_ATTRIBUTES_V2},
    {CLUSTER_CHANGE_REGISTRY_VALUE, CLUSTER_CHANGE_REGISTRY_VALUE_V2},
    {CLUSTER_CHANGE_REGISTRY_SUBTREE, CLUSTER_CHANGE_REGISTRY_SUBTREE_V2},
};

enum { REGISTRY_CHANGES = sizeof registry_changes / sizeof registry_changes[0] };

uint64_t notify_registry_v2(DWORD changes) {
  uint64_t second = 0;
  for (size_t i = 0; i < REGISTRY_CHANGES; i++)
    second |= (changes & registry_changes[i].first) != 0 ? registry_changes[i].second : 0;
  return second;
}

/* Whether the filter wants a change of the registry, of whatever key. */
static bool wants_registry(const struct notify_filter *filter, DWORD change) {
  return filter->type == 0 ? (filter->bits & change) != 0
                           : filter->type == CLUSTER_OBJECT_TYPE_REGISTRY &&
                                 (filter->bits & notify_registry_v2(change)) != 0;
}

/* Without a key of its own a filter watches the root (MS-CMRP 3.1.4.2.58). */
static bool wants_key(const struct notify_filter *filter, const struct notification *notification,
                      struct registry_told *told) {
  return wants_registry(filter, CLUSTER_CHANGE_REGISTRY_NAME | CLUSTER_CHANGE_REGISTRY_VALUE) &&
         registry_told_by(notification, told) && wants_registry(filter, told->change) &&
         registry_heard_at(filter->name == NULL ? "" : filter->name,
                           wants_registry(filter, CLUSTER_CHANGE_REGISTRY_SUBTREE), told);
}

/* A group also gains a resource that is created, and loses one that is deleted (MS-CMRP
 * 3.1.4.2.138).  Returns false if the notification is about neither. */
static bool change_of_members(const struct world *world, struct notification *notification) {
  if (notification->id == NOTIFICATION_RESOURCE_ADDED) {
    notification->id = NOTIFICATION_GROUP_GAINED;
    return true;
  }
  if (notification->id != NOTIFICATION_RESOURCE_DELETED)
    return false;
  notification->id = NOTIFICATION_GROUP_LOST;
  notification->parent = cluster_resource(world_cluster(world), notification->object)->group;
  return true;
}

static bool wants_news(const struct notify_filter *filter, DWORD news) {
  return filter->type == 0
             ? (filter->bits & port_connection_change_v1(news)) != 0
             : filter->type == CLUSTER_OBJECT_TYPE_CLUSTER && (filter->bits & news) != 0;
}

/* --- what is told next --- */

enum question { OF_OBJECT, OF_MEMBERS, OF_KEY, QUESTIONS };

/* Each flag goes to every filter that asked for it before it happened. */
static bool tell_news(struct notify_port *port, struct notify_indication *indication) {
  struct port_connection *connection = &port->connection;
  while (connection->news != 0) {
    DWORD news = connection->news & ~(connection->news - 1);
    for (; port->next_listener < port->filter_count; port->next_listener++) {
      struct notify_filter *filter = &port->filters[port->next_listener];
      if (filter->since <= connection->known_until && wants_news(filter, news)) {
        *indication = (struct notify_indication){.filter = filter, .news = news};
        return true;
      }
    }
    connection->news &= ~news;
    port->next_listener = 0;
  }
  return false;
}

uint64_t notify_handle_close(DWORD type) {
  switch (type) {
  case 0:
    return CLUSTER_CHANGE_HANDLE_CLOSE;
  case CLUSTER_OBJECT_TYPE_CLUSTER:
    return CLUSTER_CHANGE_CLUSTER_HANDLE_CLOSE_V2;
  case CLUSTER_OBJECT_TYPE_NODE:
    return CLUSTER_CHANGE_NODE_HANDLE_CLOSE_V2;
  case CLUSTER_OBJECT_TYPE_GROUP:
    return CLUSTER_CHANGE_GROUP_HANDLE_CLOSE_V2;
  case CLUSTER_OBJECT_TYPE_RESOURCE:
    return CLUSTER_CHANGE_RESOURCE_HANDLE_CLOSE_V2;
  case CLUSTER_OBJECT_TYPE_NETWORK:
    return CLUSTER_CHANGE_NETWORK_HANDLE_CLOSE_V2;
  case CLUSTER_OBJECT_TYPE_REGISTRY:
    return CLUSTER_CHANGE_REGISTRY_HANDLE_CLOSE_V2;
  default:
    return 0;
  }
}

void notify_port_handle_closed(struct notify_port *port, const struct world *world,
                               const void *handle) {
  uint64_t begin = 0;
  for (uint32_t i = 0; i < port->filter_count; i++) {
    struct notify_filter *filter = &port->filters[i];
    if (filter->handle == handle && (filter->bits & notify_handle_close(filter->type)) != 0) {
      filter->closed = true;
      world_notice_range(world, &begin, &filter->closed_at);
    }
  }
}

static bool tell_of_closing(struct notify_port *port, struct notify_indication *indication) {
  for (uint32_t i = 0; i < port->filter_count; i++)
    if (port->filters[i].closed && port->filters[i].closed_at <= port->next) {
      *indication = (struct notify_indication){.filter = &port->filters[i], .closed = true};
      return true;
    }
  return false;
}

static bool answers_yes(enum question question, const struct world *world,
                        struct notify_indication *indication) {
  struct notification *told = &indication->notification;
  if (question == OF_KEY)
    return wants_key(indication->filter, told, &indication->registry);
  return (question == OF_OBJECT || change_of_members(world, told)) &&
         wants(indication->filter, world, told);
}

/* Asks on about the notification that the port has reached. */
static bool tell_notification(struct notify_port *port, const struct world *world, uint32_t server,
                              struct notify_indication *indication) {
  struct world_notice notice = world_notice(world, port->next);
  if (!world_notice_reaches(&notice, server))
    return false;
  if (notice.notification.id == NOTIFICATION_MEMBERSHIP) {
    port_connection_follow(&port->connection, (struct earlier_moment){world, port->next, server});
    if (tell_news(port, indication))
      return true;
  }
  if (port_connection_misses(&port->connection))
    return false;
  for (; port->next_question < QUESTIONS * port->filter_count; port->next_question++) {
    struct notify_filter *filter = &port->filters[port->next_question / QUESTIONS];
    if (port->next < filter->since || !is_there(filter, world))
      continue;
    *indication = (struct notify_indication){
        .filter = filter, .number = port->next, .notification = notice.notification};
    if (answers_yes((enum question)(port->next_question % QUESTIONS), world, indication))
      return true;
  }
  return false;
}

/* Its clients hear of what the cluster does meanwhile when it is back. */
static bool is_cut_off(const struct cluster *side, uint32_t server) {
  return server != CLUSTER_NONE && quorum_is_enforced(side) && !node_takes_part(side, server) &&
         nodes_taking_part(side) != 0;
}

/* NTF-008: a port that is read too late has lost what the cluster no longer keeps.  On another
 * side of the cluster, anything may be different. */
static void note_losses(struct notify_port *port, const struct cluster *side, uint64_t begin,
                        uint64_t end) {
  bool other_side = port->epoch != side->epoch;
  if (!other_side && port->next >= begin)
    return;
  port_connection_check(&port->connection, side, end);
  if (other_side) {
    port->connection.news |= CLUSTER_CHANGE_CLUSTER_RECONNECT_V2;
    port->epoch = side->epoch;
  }
  port->connection.news |= port->second_interface ? CLUSTER_CHANGE_CLUSTER_LOST_NOTIFICATIONS_V2
                                                  : CLUSTER_CHANGE_CLUSTER_RECONNECT_V2;
  if (port->next < begin) {
    port->next = begin;
    port->next_question = 0;
  }
}

bool notify_port_next(struct notify_port *port, const struct world *world,
                      struct notify_indication *indication) {
  uint64_t begin = 0, end = 0;
  world_notice_range(world, &begin, &end);
  uint32_t server = request_server_of(world, port->node);
  const struct cluster *side = world_view_of_host(world, server);
  if (tell_news(port, indication))
    return true;
  if (is_cut_off(side, server)) {
    port_connection_cut(&port->connection, end);
    return tell_news(port, indication);
  }
  note_losses(port, side, begin, end);
  if (port->connection.is_cut)
    port_connection_check(&port->connection, side, end);
  if (tell_news(port, indication))
    return true;
  for (; port->next < end; port->next++, port->next_question = 0) {
    if (port->next_question == 0 && tell_of_closing(port, indication))
      return true;
    if (tell_notification(port, world, server, indication))
      return true;
  }
  port_connection_check(&port->connection, side, end);
  return tell_of_closing(port, indication) || tell_news(port, indication);
}

void notify_port_told(struct notify_port *port, const struct notify_indication *indication) {
  assert(indication->closed ||
         (indication->news != 0 ? port->next_listener < port->filter_count
                                : port->next_question < QUESTIONS * port->filter_count));
  if (indication->closed)
    indication->filter->closed = false;
  else if (indication->news != 0)
    port->next_listener++;
  else
    port->next_question++;
}

void notify_port_untold(struct notify_port *port, const struct notify_indication *indication) {
  if (indication->closed)
    indication->filter->closed = true;
  else if (indication->news == 0)
    port->next_question--;
  else {
    port->connection.news |= indication->news;
    port->next_listener = (uint32_t)(indication->filter - port->filters);
  }
}

void notify_port_go_back(struct notify_port *port, const struct world *world) {
  uint64_t begin = 0, end = 0;
  world_notice_range(world, &begin, &end);
  if (port->connection.known_until > end)
    port->connection.known_until = end;
  if (port->next <= end)
    return;
  port->next = end;
  port->next_question = 0;
}

void notify_port_keep(struct notify_port *port, uint32_t filter_count) {
  for (uint32_t i = filter_count; i < port->filter_count; i++)
    free(port->filters[i].name);
  port->filter_count = filter_count;
}

static bool make_room(struct notify_port *port) {
  uint32_t room = port->filter_room == 0 ? 8 : 2 * port->filter_room;
  if (port->filter_count < port->filter_room)
    return true;
  struct notify_filter *grown = realloc(port->filters, room * sizeof *grown);
  if (grown == NULL)
    return false;
  port->filters = grown;
  port->filter_room = room;
  return true;
}

void notify_port_close(struct notify_port *port) {
  notify_port_keep(port, 0);
  free(port->filters);
  *port = (struct notify_port){.open = false};
}

bool notify_port_add(struct notify_port *port, const struct session *session,
                     const struct notify_filter *filter) {
  const struct world *world = session->world;
  uint64_t begin = 0, end = 0;
  world_notice_range(world, &begin, &end);
  assert(port->open && begin <= end);
  if (!make_room(port))
    return false;
  if (port->filter_count == 0) {
    port->next = end;
    port->node = session->node;
    port->epoch = world_cluster(world)->epoch;
    port->connection = port_connection_open(session);
  }
  struct notify_filter *added = &port->filters[port->filter_count++];
  *added = *filter;
  added->since = end;
  return true;
}
