#ifndef SIM_PLANNING_IMPORT_LIST_QUESTIONS_H
#define SIM_PLANNING_IMPORT_LIST_QUESTIONS_H
/* A message about a list, with the options that answer it.  The command line gets the options as
 * words of the message.  With options->has_buttons, they are data in estate->questions instead;
 * clients/web/source/planner/job.ts has its type.  Internal to sim/planning/import. */
#include "sim/planning/import/estate_rows.h"

enum list_topic {
  TOPIC_KIND, /* the manual's questions 1 to 4 and any other error end the import */
  TOPIC_OVERLAP,
  TOPIC_TOTAL,
  TOPIC_UNIT,
  TOPIC_ERROR,
  TOPIC_HOST, /* its questions 5 and 6 leave a positive verdict open */
  TOPIC_FIGURE,
  TOPIC_REMARK /* a caution that can be answered */
};

enum list_answer {
#define ANSWER(id, option, word, label, meaning) LIST_##id,
#include "sim/planning/import/list_answers.def"
#undef ANSWER
};

struct list_question {
  struct estate *estate;
  enum list_topic topic;
  const struct planner_file *table;
  struct text title, text; /* the title is for the page */
  struct text answers;     /* JSON */
  struct text detail;      /* of the next answer, for the page */
};

/* Appends words about options, which a page with buttons does not need. */
void list_advise(struct list_question *question, const char *words);

/* These add an answer.  The command line gets `before` and the option, or nothing if `before` is
 * NULL.  A table that is set against `other`, of another file, stands for its whole workbook. */
void list_offer_table(struct list_question *question, const char *before, enum list_answer answer,
                      const struct planner_file *table, const struct planner_file *other);
void list_offer_column(struct list_question *question, const char *before, enum list_answer answer,
                       size_t column);
void list_offer_row(struct list_question *question, const char *before, enum list_answer answer,
                    size_t row, const char *name);

/* Gives the page the question whether a host is a node, and frees it. */
void list_show_host(struct list_question *question, const char *name);

/* Makes the text a line of the error, an open doubt or a caution, and frees the question. */
void list_ask(struct list_question *question);

#endif
