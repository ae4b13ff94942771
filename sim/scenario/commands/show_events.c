#include "sim/scenario/commands/show_events.h"
#include "model/reports/event_log.h"
#include "sim/scenario/language/powershell_table.h"

enum { MESSAGE_ROOM = 512 };

static void add_event(struct scenario *scenario, struct table *table, struct world_log_line line) {
  const struct cluster *cluster = world_cluster(scenario->world);
  enum log_id id = line.logged.id;
  struct string_list nodes = {0};
  struct text joined = {0};
  char message[MESSAGE_ROOM];
  (void)event_log_text(cluster, &line.logged, message, sizeof message);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if ((line.logged.writers >> i & 1) != 0)
      string_list_add(&nodes, cluster_name(cluster, OBJECT_NODE, i));
  string_list_join(&nodes, &joined);
  scenario_add_row(
      scenario, table,
      MEMBERS(member_seconds("Time", line.at), member_number("Id", event_log_number(id)),
              member_text("Level", event_log_level_name(event_log_level(id))),
              member_shown_as(member_list("Nodes", &nodes), "Nodes", text_get(&joined)),
              member_text("Message", message),
              member_text("LogName", event_log_channel_name(event_log_channel(id))),
              member_text("ProviderName", event_log_provider_name(event_log_channel(id)))));
  table->failed = table->failed || joined.failed;
  text_free(&joined);
  string_list_free(&nodes);
}

void show_events(struct scenario *scenario) {
  struct table table = {.column_count = 7,
                        .unprinted = 2,
                        .columns = {{"Time", true},
                                    {"Id", true},
                                    {"Level", false},
                                    {"Nodes", false},
                                    {"Message", false},
                                    {"LogName", false},
                                    {"ProviderName", false}}};
  uint64_t begin = 0, end = 0;
  world_log_range(scenario->world, &begin, &end);
  for (uint64_t i = begin; i < end; i++)
    add_event(scenario, &table, world_log_line(scenario->world, i));
  if (begin == end)
    text_add(&scenario->output, "no events\n");
  scenario_print_table(scenario, &table);
}
