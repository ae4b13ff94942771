#ifndef SIM_TRAINING_DASHBOARD_FORM_DRAFT_H
#define SIM_TRAINING_DASHBOARD_FORM_DRAFT_H
/* What form.c and form_fields.c collect while the function of a form runs. */
#include "sim/training/dashboard/form.h"
#include <stdarg.h>

struct form_option {
  uint32_t value;
  bool chosen;
};

struct form_draft {
  struct string_list given; /* KEY=VALUE */
  struct text title;
  struct text intro, obstacle; /* the help and the problem of the form itself */
  struct text fields;          /* a sequence of JSON objects, of which the last one is open */
  struct text help, problem;   /* of the last field */
  bool has_problem;

  struct form_option *options; /* for the next field */
  size_t option_count;
  struct text option_labels; /* a sequence of JSON objects */
  uint32_t *selected;        /* the values of the last list */

  struct string_list lines;
  struct text line;    /* the last command */
  size_t dropped_size; /* it is dropped if it has no more bytes than this */
  bool failed;         /* memory ran out */
};

/* Ends the last field, or the form's head. */
void form_draft_end_field(struct form_draft *draft);

void form_draft_format(struct text *text, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));

#endif
