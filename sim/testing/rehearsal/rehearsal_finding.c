#include "sim/testing/rehearsal/rehearsal_finding.h"
#include "sim/text/amount_text.h"
#include <stdio.h>

struct phrase finding_time(const struct rehearsal_judge *judge, uint64_t at) {
  struct phrase time;
  (void)snprintf(time.text, sizeof time.text, "+%s",
                 amount_of_seconds((at - judge->began) / 1000000).text);
  return time;
}

static void add_time(const struct rehearsal_judge *judge, uint64_t at, struct text *text) {
  text_format(text, "%s  ", finding_time(judge, at).text);
}

void finding_end_sentence(struct text *text, const char *place) {
  text_format(text, place[0] != '\0' ? " (%s).\n" : "%s.\n", place);
}

void finding_add_setback(const struct rehearsal_judge *judge, const char *request, uint32_t node,
                         const struct setback *setback, struct text *text) {
  if (!setback->happened)
    return;
  add_time(judge, setback->at, text);
  text_format(text, "The %s of %s ", request,
              cluster_name(world_view(judge->world, 0), OBJECT_NODE, node));
  if (setback->refusal != NULL)
    text_format(text, "was refused: %s", setback->refusal);
  else
    text_add(text, "failed");
  finding_end_sentence(text, setback->place);
}

struct text *finding_begin(struct rehearsal_judge *judge, uint32_t node, uint64_t at) {
  if (judge->finding.used > 0)
    return NULL;
  if (node != CLUSTER_NONE && !judge->nodes[node].is_drain_past)
    finding_add_setback(judge, "drain", node, &judge->nodes[node].drain, &judge->finding);
  if (node != CLUSTER_NONE)
    finding_add_setback(judge, "resume", node, &judge->nodes[node].resume, &judge->finding);
  add_time(judge, at, &judge->finding);
  judge->finding_sentence = judge->finding.used;
  return &judge->finding;
}
