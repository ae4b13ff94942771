#include "sim/whatif/question.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/language/words.h"
#include "sim/whatif/answer.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PIECE_ROOM = 200 };

/* Takes the next item of a comma-separated list.  Returns false at the end. */
static bool next_piece(const char **list, char piece[PIECE_ROOM]) {
  size_t length = strcspn(*list, ",");
  if (**list == '\0')
    return false;
  snprintf(piece, PIECE_ROOM, "%.*s", (int)length, *list);
  *list += length + ((*list)[length] == ',');
  return true;
}

static bool is_member(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->state != NODE_NONE;
}

/* Records the world's boot time as an assumption. */
static void assume_boot(const struct world *world, struct text *study) {
  uint64_t boot = world_timing(world, "boot");
  text_add(study, "assume \"VM boot time\" \"");
  answer_duration(study, boot);
  text_format(study, "\" \"%s\"\n", boot == UINT64_C(30000000) ? "default" : "the scenario");
}

/* --- one host lost --- */

static void lose_host(struct text *study, const char *name) {
  char word[WORDS_QUOTED_ROOM];
  text_format(study, "arm \"%s lost\"\ntrial\nfault host %s crash in 1min\n", name,
              words_quoted(name, word));
}

static bool write_losses(const struct question *question, const struct world *world,
                         struct text *study, char *error, size_t room) {
  char name[PIECE_ROOM];
  const struct cluster *cluster = world_cluster(world);
  const char *list = question->lose;
  bool each = strcmp(list, "each") == 0;
  uint64_t lost = 0;
  for (uint32_t i = 0; each && i < cluster->count[OBJECT_NODE]; i++)
    if (is_member(cluster, i))
      lose_host(study, cluster_name(cluster, OBJECT_NODE, i));
  while (!each && next_piece(&list, name)) {
    uint32_t node = cluster_find(cluster, OBJECT_NODE, name);
    if (node == CLUSTER_NONE) {
      snprintf(error, room, "--lose: there is no host '%s'", name);
      return false;
    }
    if ((lost >> node & 1) != 0) {
      snprintf(error, room, "--lose: '%s' is given twice", name);
      return false;
    }
    lost |= UINT64_C(1) << node;
    lose_host(study, cluster_name(cluster, OBJECT_NODE, node));
  }
  assume_boot(world, study);
  text_add(study, "horizon 2h\n");
  return true;
}

/* --- patching, one node after the other --- */

static void set_speed(const struct cluster *cluster, const char *speed, struct text *study) {
  char word[WORDS_QUOTED_ROOM];
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    text_format(study, "fault network %s bandwidth=%s\n",
                words_quoted(cluster_name(cluster, OBJECT_NETWORK, i), word), speed);
}

static void set_slots(const struct cluster *cluster, const char *slots, struct text *study) {
  char word[WORDS_QUOTED_ROOM];
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (is_member(cluster, i))
      text_format(study, "Set-VMHost -ComputerName %s -MaximumVirtualMachineMigrations %s\n",
                  words_quoted(cluster_name(cluster, OBJECT_NODE, i), word), slots);
}

/* Writes an arm for each combination of network speed and simultaneous live migrations. */
static bool write_arms(const struct question *question, const struct cluster *cluster,
                       struct text *study, char *error, size_t room) {
  const char *speeds = question->network != NULL ? question->network : " ";
  char speed[PIECE_ROOM], slots[PIECE_ROOM];
  uint64_t number = 0;
  if (question->parallel != NULL && cluster->parallel_migrations != 0) {
    snprintf(error, room, "--parallel: MaximumParallelMigrations limits this cluster to %u",
             cluster->parallel_migrations);
    return false;
  }
  while (next_piece(&speeds, speed)) {
    const char *all = question->parallel != NULL ? question->parallel : " ";
    if (question->network != NULL && !quantity_parse(speed, QUANTITY_BIT_RATE, &number)) {
      snprintf(error, room, "--network: '%s': expected %s", speed,
               quantity_expected(QUANTITY_BIT_RATE));
      return false;
    }
    while (next_piece(&all, slots)) {
      if (question->parallel != NULL &&
          (!quantity_parse(slots, QUANTITY_COUNT, &number) || number == 0 || number > 1024)) {
        snprintf(error, room, "--parallel: '%s': expected 1 to 1024, as in 1,2,4", slots);
        return false;
      }
      text_format(study, "arm \"%s%s%s%s\"\n", question->network != NULL ? speed : "",
                  question->network != NULL && question->parallel != NULL ? ", " : "",
                  question->parallel != NULL ? slots : "",
                  question->parallel != NULL ? " at a time" : "");
      if (question->network != NULL)
        set_speed(cluster, speed, study);
      if (question->parallel != NULL)
        set_slots(cluster, slots, study);
    }
  }
  return true;
}

static bool write_patching(const struct question *question, const struct world *world,
                           struct text *study, char *error, size_t room) {
  const struct cluster *cluster = world_cluster(world);
  const char *reboot = question->reboot != NULL ? question->reboot : "10min";
  char word[WORDS_QUOTED_ROOM];
  if ((question->network != NULL || question->parallel != NULL) &&
      !write_arms(question, cluster, study, error, room))
    return false;
  text_add(study, "trial\n");
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const char *name = words_quoted(cluster_name(cluster, OBJECT_NODE, i), word);
    if (is_member(cluster, i))
      text_format(study,
                  "Suspend-ClusterNode -Name %s -Drain -Wait\nreboot %s for=%s\n"
                  "Resume-ClusterNode -Name %s -Failback Immediate\nawait quiet within 12h\n",
                  name, name, reboot, name);
  }
  text_format(study, "assume \"host restart time\" \"%s\" \"%s\"\n", reboot,
              question->reboot != NULL ? "--reboot" : "default");
  return true;
}

/* --- a year of failures --- */

/* Adds hosts of the same size as the largest one. */
static void add_hosts(const struct cluster *cluster, struct text *study, unsigned long count) {
  uint64_t memory = 0;
  uint32_t slots = 1;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_host(cluster, i)->memory > memory) {
      memory = cluster_host(cluster, i)->memory;
      slots = cluster_host(cluster, i)->migration_slots;
    }
  for (unsigned long i = 1; i <= count; i++)
    text_format(study, "host MORE%lu memory=%lluB slots=%u\nAdd-ClusterNode -Name MORE%lu\n", i,
                (unsigned long long)memory, slots, i);
}

static bool write_year(const struct question *question, const struct world *world,
                       struct text *study, char *error, size_t room) {
  char piece[PIECE_ROOM], *end = NULL;
  const struct cluster *cluster = world_cluster(world);
  const char *list = question->hosts;
  while (list != NULL && next_piece(&list, piece)) {
    unsigned long more = strtoul(piece, &end, 10);
    if (piece[0] != '+' || piece[1] < '0' || piece[1] > '9' || *end != '\0' ||
        more + cluster->count[OBJECT_NODE] > cluster->limits.nodes) {
      snprintf(error, room, "--hosts: '%s': expected +0 to +%u, as in +0,+1", piece,
               cluster->limits.nodes - cluster->count[OBJECT_NODE]);
      return false;
    }
    text_format(study, "arm \"%lu hosts\"\n", cluster->count[OBJECT_NODE] + more);
    add_hosts(cluster, study, more);
  }
  text_add(study, "trial\n"
                  "fault host * crash mean=365d for=4h spread=1.0\n"
                  "operator after=1h\n"
                  "horizon 365d\n"
                  "assume \"time between crashes of a host\" \"365 d (mean)\" \"default\"\n"
                  "assume \"host repair time\" \"4 h (median)\" \"default\"\n"
                  "assume \"time until an operator starts failed roles\" \"1 h\" \"default\"\n");
  assume_boot(world, study);
  return true;
}

/* --- every question --- */

/* Compression is the Windows default.  A scenario that selects TCP/IP cannot be distinguished
 * from one that selects nothing. */
static void assume_compression(const struct world *world, struct text *study) {
  if (world_performance(world) == WORLD_TCP && world_cluster(world)->level >= LEVEL_WS2012R2)
    text_add(study, "migration performance=compression\n"
                    "assume \"performance option of live migrations\" \"compression\" "
                    "\"default since 2012 R2\"\n");
}

bool question_write(const struct question *question, const struct world *world, struct text *study,
                    char *error, size_t room) {
  text_add(study, "advance 10min\n");
  assume_compression(world, study);
  return question->lose != NULL ? write_losses(question, world, study, error, room)
         : question->patch      ? write_patching(question, world, study, error, room)
                                : write_year(question, world, study, error, room);
}
