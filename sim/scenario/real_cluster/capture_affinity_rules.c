/* Affinity rules of a running cluster, as the cmdlets that make them again. */
#include "model/placement/affinity_rule.h"
#include "sim/scenario/real_cluster/capture_state.h"
#include <stdlib.h>

struct rule_of {
  struct capture *capture;
  const char *quoted; /* its name, as a word */
};

static void put_group(const char *name, void *context) {
  const struct rule_of *rule = context;
  capture_line(rule->capture, "Add-ClusterGroupToAffinityRule -Groups %s -Name %s",
               TWIN_WORD(rule->capture, GROUP, name), rule->quoted);
}

static void put_rule(const char *name, void *context) {
  struct capture *capture = context;
  const struct object_name object = {CONTROL_OBJECT_AFFINITYRULE, name};
  char quoted[QUOTED_SIZE];
  uint64_t type = 0, enabled = 0;
  struct object_answer list = {0};
  struct property_item groups;
  if (object_number(&capture->real, capture->cluster, &object, false, "RuleType", &type) != 0 ||
      object_number(&capture->real, capture->cluster, &object, false, "Enabled", &enabled) != 0 ||
      object_texts(&capture->real, capture->cluster, &object, CLUSCTL_AFFINITYRULE_GET_GROUPNAMES,
                   &list, &groups) != WIN32_SUCCESS) {
    free(list.bytes);
    return;
  }
  if (type == AFFINITY_RULE_NONE || type >= AFFINITY_RULE_TYPE_COUNT)
    type = AFFINITY_RULE_SAME_NODE; /* the cmdlet makes none of these */
  capture_line(capture, "New-ClusterAffinityRule -Name %s -RuleType %s",
               quoting_write(TWIN_NAME(capture, AFFINITYRULE, name), QUOTE_NAME, quoted),
               affinity_rule_type_name((enum affinity_rule_type)type));
  struct rule_of rule = {capture, quoted};
  object_each_text(&groups, put_group, &rule);
  capture_line(capture, "Set-ClusterAffinityRule -Name %s -Enabled %d", quoted, enabled != 0);
  free(list.bytes);
}

/* A cluster before 2022 does not know the code, and has no rules. */
void capture_affinity_rules(struct capture *capture) {
  static struct object_answer list;
  const struct object_name all = {CONTROL_OBJECT_CLUSTER, NULL};
  struct property_item rules;
  if (capture->real.level >= LEVEL_WS2022 &&
      object_texts(&capture->real, capture->cluster, &all, CLUSCTL_CLUSTER_ENUM_AFFINITY_RULE_NAMES,
                   &list, &rules) == WIN32_SUCCESS)
    object_each_text(&rules, put_rule, capture);
}
