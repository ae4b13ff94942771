#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_DISPLAY_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_DISPLAY_H
/* Turns objects into lines, tables and lists.  The rows of a table are held back until its columns
 * can be measured. */
#include "sim/training/console/language/ps_heap.h"

enum ps_layout { PS_LAYOUT_OF_OBJECT, PS_LAYOUT_TABLE, PS_LAYOUT_LIST };

/* An empty line separates a table or a list from its neighbours. */
enum ps_printed { PS_PRINTED_NOTHING, PS_PRINTED_LINE, PS_PRINTED_PARAGRAPH };

struct ps_display {
  struct ps_value pieces; /* an array that takes the text; if it is $null, the host does */
  enum ps_layout layout;
  bool is_uncut, hides_headers;
  enum ps_printed last;
  /* Of the table that is held back.  A view is its own type.  `is_right` has a bool for each label.
   */
  struct ps_value type_name, labels, is_right, cells;
};

/* The type of the output of Format-Table and Format-List; its text is a paragraph. */
#define PS_FORMATTED_TYPE "Microsoft.PowerShell.Commands.Internal.Format.FormatEntryData"

/* A column with this label is printed once, above the table. */
#define PS_HEADING "TypeName"

void ps_display_add(struct ps_heap *heap, struct ps_display *display, struct ps_value value);

/* Prints the table that is held back, and then the text. */
void ps_display_write(struct ps_heap *heap, struct ps_display *display, const char *text);
void ps_display_mark(struct ps_heap *heap, const struct ps_display *display);

#endif
