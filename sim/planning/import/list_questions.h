#ifndef SIM_PLANNING_IMPORT_LIST_QUESTIONS_H
#define SIM_PLANNING_IMPORT_LIST_QUESTIONS_H
/* A message about a list, with the options that answer it.  The command line gets the options as
 * words of the message.  With options->has_buttons, they are data in estate->questions instead;
 * clients/web/source/planner/job.ts has its type.  Internal to sim/planning/import. */
#include "sim/planning/import/estate_rows.h"

enum list_topic {
  TOPIC_KIND, /* the six questions of the manual; these four end the import */
  TOPIC_OVERLAP,
  TOPIC_TOTAL,
  TOPIC_UNIT,
  TOPIC_HOST, /* these two leave a positive verdict open */
  TOPIC_FIGURE,
  TOPIC_ERROR, /* any other error */
  TOPIC_REMARK /* a caution that can be answered */
};

enum list_answer {
#define ANSWER(id, word, label, meaning) LIST_##id,
#include "sim/planning/import/list_answers.def"
#undef ANSWER
};

struct list_question {
  struct estate *estate;
  enum list_topic topic;
  const struct planner_file *table;
  struct text title, text; /* the title is for the page */
  struct text answers;     /* JSON */
  const char *detail;      /* of the next answer, or NULL */
};

/* Appends words about options, which a page with buttons does not need. */
void list_advise(struct list_question *question, const char *words);

/* These add an answer.  The command line gets `before` and the option, or nothing if `before` is
 * NULL. */
void list_offer_table(struct list_question *question, const char *before, enum list_answer answer,
                      const struct planner_file *table);
void list_offer_column(struct list_question *question, const char *before, enum list_answer answer,
                       size_t column);
void list_offer_row(struct list_question *question, const char *before, enum list_answer answer,
                    size_t row, const char *name);

/* Offers to leave out either table, each with its detail.  Workbooks go as a whole. */
void list_offer_either(struct list_question *question, const char *before,
                       const struct planner_file *const tables[2], const char *const details[2]);

/* Offers to count `table` beside `other`. */
void list_offer_both(struct list_question *question, const struct planner_file *table,
                     const struct planner_file *other);

/* Offers what a host can be: up, down, or not in the cluster. */
void list_offer_host(struct list_question *question, const char *name);

/* These end a question and free it.  Its text becomes a line of the error, an open doubt, or only
 * a question of the page. */
void list_refuse(struct list_question *question);
void list_doubt(struct list_question *question);
void list_show(struct list_question *question);

#endif
