/* Get-WinEvent: what a node wrote into its event log. */
#include "model/hardware/hardware.h"
#include "model/nodes/node.h"
#include "model/reports/event_log.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/cluster/event_fields.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/hash_table.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/calendar.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/text/characters.h"
#include "sim/text/string_list.h"
#include <stdio.h>
#include <string.h>

enum { IDS_MAX = 32, TEXT_ROOM = 512, MESSAGE_WIDTH = 66, LEVEL_VERBOSE = 5 };

struct event_filter {
  bool has_log, has_provider;
  uint64_t channels, providers; /* bit per log */
  uint32_t levels;              /* bit per level; 0: all */
  int64_t start, end;
  char problem[TEXT_ROOM]; /* a log or provider that does not exist */
  uint32_t id_count, ids[IDS_MAX];
  uint32_t node;
  uint64_t most;
  bool oldest_first;
};

static uint64_t channels_of(const char *log) {
  uint64_t channels = 0;
  for (unsigned i = 0; i < LOG_CHANNEL_COUNT; i++)
    if (name_pattern_matches(log, event_log_channel_name((enum log_channel)i)))
      channels |= UINT64_C(1) << i;
  return channels;
}

static uint64_t channels_of_provider(const char *provider) {
  uint64_t channels = 0;
  for (unsigned i = 0; i < LOG_CHANNEL_COUNT; i++)
    if (name_pattern_matches(provider, event_log_provider_name((enum log_channel)i)))
      channels |= UINT64_C(1) << i;
  return channels;
}

/* --- conditions, as parameters or as @{LogName='System';Id=1069,1205} --- */

/* Each takes one value of its key, and returns false if it is invalid. */
typedef bool condition_taker(const char *text, struct event_filter *filter);

static bool take_log(const char *text, struct event_filter *filter) {
  filter->has_log = true;
  filter->channels |= channels_of(text);
  if (channels_of(text) == 0)
    (void)snprintf(filter->problem, sizeof filter->problem,
                   "There is not an event log that matches \"%s\".", text);
  return true;
}

static bool take_provider(const char *text, struct event_filter *filter) {
  filter->has_provider = true;
  filter->providers |= channels_of_provider(text);
  if (channels_of_provider(text) == 0)
    (void)snprintf(filter->problem, sizeof filter->problem,
                   "There is not an event provider that matches \"%s\".", text);
  return true;
}

static bool take_id(const char *text, struct event_filter *filter) {
  uint64_t number = 0;
  if (filter->id_count == IDS_MAX || !quantity_parse(text, QUANTITY_COUNT, &number) ||
      number > UINT32_MAX)
    return false;
  filter->ids[filter->id_count++] = (uint32_t)number;
  return true;
}

static bool take_level(const char *text, struct event_filter *filter) {
  uint64_t level = 0;
  if (!quantity_parse(text, QUANTITY_COUNT, &level) || level > LEVEL_VERBOSE)
    return false;
  filter->levels |= 1u << level;
  return true;
}

static bool take_start(const char *text, struct event_filter *filter) {
  return calendar_parse_date(text, &filter->start);
}

/* A date has whole seconds, and includes the last of them. */
static bool take_end(const char *text, struct event_filter *filter) {
  bool is_date = calendar_parse_date(text, &filter->end);
  filter->end += is_date ? 999999 : 0;
  return is_date;
}

static bool take_pair(const struct hash_pair *pair, struct event_filter *filter) {
  static const struct {
    const char *key;
    condition_taker *take;
  } keys[] = {{"LogName", take_log}, {"ProviderName", take_provider}, {"Id", take_id},
              {"Level", take_level}, {"StartTime", take_start},       {"EndTime", take_end}};
  bool good = false;
  for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
    if (object_name_is(pair->name, keys[i].key))
      for (char *rest = pair->value, *value = NULL; (value = string_list_cut(&rest)) != NULL;) {
        good = keys[i].take(value, filter);
        if (!good)
          break;
      }
  return good;
}

static bool parse_table(struct scenario *scenario, const struct cmdlet_parameter *parameter,
                        struct event_filter *filter) {
  struct hash_table table;
  bool good = hash_table_read(parameter, &table);
  for (size_t i = 0; i < table.count && good; i++)
    good = take_pair(&table.pairs[i], filter);
  return (good && (filter->has_log || filter->has_provider)) ||
         scenario_bad(
             scenario, parameter->column,
             "-FilterHashtable: expected @{LogName='LOG';Id=NUMBER,...}; the other keys are "
             "ProviderName, Level (1 to 5), StartTime and EndTime (2025-01-31T22:00:00)");
}

static void take_each(const struct cmdlet_parameter *parameter, condition_taker *take,
                      struct event_filter *filter) {
  for (size_t i = 0; parameter != NULL && i < parameter->value_count; i++)
    (void)take(parameter->values[i], filter);
}

/* --- the filter --- */

/* The log of the node that was named, or of the first one that is there. */
static uint32_t first_node(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (node_takes_part(cluster, i))
      return i;
  return CLUSTER_NONE;
}

static bool parse(const struct cmdlet *cmdlet, struct event_filter *filter) {
  struct scenario *scenario = cmdlet->scenario;
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct cmdlet_parameter *name = cmdlet_argument(cmdlet, "LogName");
  const struct cmdlet_parameter *table = cmdlet_argument(cmdlet, "FilterHashtable");
  const struct cmdlet_parameter *list = cmdlet_argument(cmdlet, "ListLog");
  const struct cmdlet_parameter *most = cmdlet_argument(cmdlet, "MaxEvents");
  const struct cmdlet_parameter *computer = cmdlet_argument(cmdlet, "ComputerName");
  const struct cmdlet_parameter *provider = cmdlet_argument(cmdlet, "ProviderName");
  if ((name != NULL) + (table != NULL) + (list != NULL) + (provider != NULL) != 1)
    return scenario_bad(
        scenario, cmdlet->column,
        "Get-WinEvent: expected -LogName, -ProviderName or -FilterHashtable, or -ListLog");
  if (name != NULL && strncmp(name->values[0], "@{", 2) == 0) /* it has the same position */
    table = name;
  else
    take_each(name != NULL ? name : list, take_log, filter);
  take_each(provider, take_provider, filter);
  if (table != NULL && !parse_table(scenario, table, filter))
    return false;
  if (filter->has_provider)
    filter->channels = filter->providers & (filter->has_log ? filter->channels : UINT64_MAX);
  filter->most = most != NULL ? most->number : UINT64_MAX;
  filter->oldest_first = cmdlet_argument(cmdlet, "Oldest") != NULL;
  filter->node = computer == NULL ? first_node(cluster)
                                  : world_meet_server_name(scenario->world, computer->values[0]);
  return true;
}

/* Event 21502 is in System, and also in the log of its provider. */
static enum log_channel channel_for(const struct event_filter *filter, enum log_id id) {
  enum log_channel channel = event_log_channel(id);
  return channel == LOG_SYSTEM_HYPER_V && ((filter->channels >> channel) & 1) == 0
             ? LOG_HIGH_AVAILABILITY
             : channel;
}

static bool takes(const struct event_filter *filter, const struct world_log_line *line) {
  const struct logged *logged = &line->logged;
  bool wanted = filter->id_count == 0;
  for (uint32_t i = 0; i < filter->id_count; i++)
    wanted = wanted || filter->ids[i] == event_log_number(logged->id);
  return wanted && (int64_t)line->at >= filter->start && (int64_t)line->at <= filter->end &&
         (filter->levels == 0 || ((filter->levels >> event_log_level(logged->id)) & 1) != 0) &&
         ((filter->channels >> channel_for(filter, logged->id)) & 1) != 0 &&
         ((logged->writers >> filter->node) & 1) != 0;
}

/* --- printing --- */

/* As the table cuts its last column; no letter is cut in two. */
static void cut(char *message) {
  if (strlen(message) > MESSAGE_WIDTH)
    strcpy(message + utf8_character_start(message, MESSAGE_WIDTH - 3), "...");
}

static void print_line(struct scenario *scenario, const struct world_log_line *line,
                       const char **provider) {
  struct text *out = &scenario->output;
  char time[CALENDAR_TEXT_SIZE], message[TEXT_ROOM];
  enum log_channel channel = event_log_channel(line->logged.id);
  const char *name = event_log_provider_name(channel);
  if (*provider == NULL || strcmp(*provider, name) != 0)
    text_format(out, "   ProviderName: %s\n%-26s %8s %-16s %s\n%-26s %8s %-16s %s\n", name,
                "TimeCreated", "Id", "LevelDisplayName", "Message", "-----------", "--",
                "----------------", "-------");
  *provider = name;
  (void)calendar_date_text(line->at, time);
  (void)event_log_text(world_cluster(scenario->world), &line->logged, message, sizeof message);
  cut(message);
  text_format(out, "%-26s %8u %-16s %s\n", time, event_log_number(line->logged.id),
              event_log_level_name(event_log_level(line->logged.id)), message);
}

static const char *machine_name(const struct cluster *cluster, uint32_t node,
                                char name[TEXT_ROOM]) {
  snprintf(name, TEXT_ROOM, "%s.%s", cluster_name(cluster, OBJECT_NODE, node),
           hardware_text(cluster, HARDWARE_CLUSTER, HW_DOMAIN));
  return name;
}

/* The whole of it; the time in seconds of the cluster's clock. */
static void add_object(struct scenario *scenario, struct table *table,
                       const struct event_filter *filter, uint64_t number,
                       const struct world_log_line *line) {
  const struct cluster *cluster = world_cluster(scenario->world);
  enum log_id id = line->logged.id;
  enum log_channel channel = channel_for(filter, id);
  uint32_t node = filter->node;
  struct string_list names = {0}, values = {0};
  char message[TEXT_ROOM], machine[TEXT_ROOM];
  event_fields(cluster, &line->logged, node, &names, &values);
  (void)event_log_text(cluster, &line->logged, message, sizeof message);
  scenario_add_row(
      scenario, table,
      MEMBERS(member_seconds("Time", line->at), member_number("Id", event_log_number(id)),
              member_text("LevelDisplayName", event_log_level_name(event_log_level(id))),
              member_text("Message", message),
              member_text("ProviderName", event_log_provider_name(channel)),
              member_text("LogName", event_log_channel_name(channel)),
              member_text("MachineName", machine_name(cluster, node, machine)),
              member_text("ProviderId", event_log_provider_guid(channel)),
              member_number("Level", event_log_level(id)), member_number("RecordId", number + 1),
              member_list("PropertyNames", &names), member_list("Properties", &values),
              member_bool("HasUserData", channel == LOG_VMMS || channel == LOG_WORKER)));
  string_list_free(&names);
  string_list_free(&values);
}

/* For Format-List and the like: the properties of an event record that administrators ask for. */
static void collect_event(struct scenario *scenario, const struct event_filter *filter,
                          const struct world_log_line *line) {
  const struct cluster *cluster = world_cluster(scenario->world);
  enum log_id id = line->logged.id;
  enum log_channel channel = channel_for(filter, id);
  struct table table = {
      .column_count = 4,
      .columns = {
          {"TimeCreated", false}, {"Id", true}, {"LevelDisplayName", false}, {"Message", false}}};
  char time[CALENDAR_TEXT_SIZE], message[TEXT_ROOM], machine[TEXT_ROOM];
  (void)calendar_date_text(line->at, time);
  (void)event_log_text(cluster, &line->logged, message, sizeof message);
  scenario_add_row(
      scenario, &table,
      MEMBERS(member_shown_as(member_seconds("TimeCreated", line->at), "TimeCreated", time),
              member_number("Id", event_log_number(id)),
              member_text("LevelDisplayName", event_log_level_name(event_log_level(id))),
              member_text("Message", message), member_number("Level", event_log_level(id)),
              member_text("ProviderName", event_log_provider_name(channel)),
              member_text("LogName", event_log_channel_name(channel)),
              member_text("MachineName", machine_name(cluster, filter->node, machine))));
}

/* Windows writes thousands of other events, so finding none of those says nothing. */
static void note_unknown_events(struct scenario *scenario, const struct event_filter *filter) {
  for (uint32_t i = 0; i < filter->id_count; i++) {
    unsigned id = 0;
    while (id < LOG_ID_COUNT && event_log_number((enum log_id)id) != filter->ids[i])
      id++;
    if (id == LOG_ID_COUNT)
      scenario_note_gap(scenario, "feature", "event %u", (unsigned)filter->ids[i]);
  }
}

static void print_log(struct cmdlet *cmdlet, const struct event_filter *filter) {
  struct scenario *scenario = cmdlet->scenario;
  struct table objects = {.column_count = 7,
                          .unprinted = 7,
                          .columns = {{"Time", false},
                                      {"Id", false},
                                      {"LevelDisplayName", false},
                                      {"Message", false},
                                      {"ProviderName", false},
                                      {"LogName", false},
                                      {"MachineName", false}}};
  const char *provider = NULL;
  uint64_t begin = 0, end = 0, printed = 0;
  world_log_range(scenario->world, &begin, &end);
  for (uint64_t i = 0; i < end - begin && printed < filter->most; i++) {
    uint64_t number = filter->oldest_first ? begin + i : end - 1 - i;
    struct world_log_line line = world_log_line(scenario->world, number);
    if (!takes(filter, &line))
      continue;
    printed++;
    if (scenario->pipeline.collects) {
      collect_event(scenario, filter, &line);
      continue;
    }
    print_line(scenario, &line, &provider);
    if (scenario->answer != NULL)
      add_object(scenario, &objects, filter, number, &line);
  }
  scenario_print_table(scenario, &objects);
  if (printed > 0)
    return;
  note_unknown_events(scenario, filter);
  cmdlet_error_as(cmdlet, "NoMatchingEventsFound", "ObjectNotFound",
                  "No events were found that match the specified selection criteria.");
}

static uint64_t count_records(const struct world *world, const struct event_filter *filter) {
  uint64_t begin = 0, end = 0, count = 0;
  world_log_range(world, &begin, &end);
  for (uint64_t i = begin; i < end; i++) {
    struct world_log_line line = world_log_line(world, i);
    count += takes(filter, &line);
  }
  return count;
}

/* Channels of the same name are one log with several providers. */
static void list_logs(struct scenario *scenario, const struct event_filter *filter) {
  struct table table = {.column_count = 2, .columns = {{"RecordCount", true}, {"LogName", false}}};
  uint64_t unlisted = filter->channels;
  scenario_name_class(scenario, "System.Diagnostics.Eventing.Reader.EventLogConfiguration");
  for (unsigned i = 0; i < LOG_CHANNEL_COUNT; i++) {
    if (((unlisted >> i) & 1) == 0)
      continue;
    const char *name = event_log_channel_name((enum log_channel)i);
    struct event_filter log = {
        .channels = channels_of(name), .end = INT64_MAX, .node = filter->node};
    struct string_list providers = {0};
    for (unsigned k = i; k < LOG_CHANNEL_COUNT; k++)
      if (((log.channels >> k) & 1) != 0)
        string_list_add(&providers, event_log_provider_name((enum log_channel)k));
    scenario_add_row(scenario, &table,
                     MEMBERS(member_number("RecordCount", count_records(scenario->world, &log)),
                             member_text("LogName", name),
                             member_list("ProviderNames", &providers)));
    string_list_free(&providers);
    unlisted &= ~log.channels;
  }
  scenario_print_table(scenario, &table);
}

void cmdlet_get_event(struct cmdlet *cmdlet) {
  struct event_filter filter = {.end = INT64_MAX};
  if (!parse(cmdlet, &filter))
    return;
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  if (filter.node == CLUSTER_NONE || !cluster_host(cluster, filter.node)->powered)
    cmdlet_error(cmdlet, WIN32_SUCCESS, "The RPC server is unavailable.");
  else if (filter.problem[0] != '\0')
    cmdlet_error(cmdlet, WIN32_SUCCESS, "%s", filter.problem);
  else if (cmdlet_argument(cmdlet, "ListLog") != NULL)
    list_logs(cmdlet->scenario, &filter);
  else
    print_log(cmdlet, &filter);
}
