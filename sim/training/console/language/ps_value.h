#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_VALUE_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_VALUE_H
/* The values of the console's PowerShell (docs/training/console.md).
 *
 * Values are copied freely and never freed by their user: the heap collects what no variable or
 * running statement can reach, and only inside ps_start() and ps_run(), between two steps.  A host
 * may therefore use a value until it returns from its callback or calls one of those two.
 *
 * No function here needs a check of its result.  If memory runs out or a limit is passed, it
 * records a fault in the heap and returns $null.  Every function accepts $null or a value of
 * another type than it expects, and then does nothing.  The run ends with the fault at its next
 * step. */
#include "sim/text/text.h"
#include <stdint.h>

enum ps_type {
  PS_NULL,
  PS_BOOL,   /* `integer` is 0 or 1 */
  PS_INT,    /* Int32, in `integer` */
  PS_LONG,   /* Int64, in `integer` */
  PS_DOUBLE, /* in `real` */
  PS_ENUM,   /* `integer` and `enumeration` */
  PS_SPAN,   /* TimeSpan: `integer` is in microseconds */
  PS_DATE,   /* DateTime: `integer` is in microseconds since 1 January 2025, as in calendar.h */
  PS_STRING,
  PS_ARRAY, /* an array, or a StringCollection */
  PS_TABLE, /* a hash table */
  PS_OBJECT,
  PS_BLOCK
};

/* It must outlive the heap.  `names` is written as in C, without blanks: "Unknown=-1,Up,Down". */
struct ps_enumeration {
  const char *type_name, *names;
};

/* A value of all zeros is $null. */
struct ps_value {
  enum ps_type type;
  union {
    int64_t integer;
    double real;
  };
  union {
    struct ps_cell *cell;
    const struct ps_enumeration *enumeration;
  };
};

struct ps_heap;

/* How far an error reaches. */
enum ps_reach {
  PS_ENDS_NOTHING = 1, /* a cmdlet's non-terminating error, which -ErrorAction governs */
  PS_ENDS_STATEMENT,   /* PowerShell's terminating error: the next statement runs */
  PS_ENDS_TEXT         /* a refusal or a limit: nothing more runs */
};

/* Records a fault, unless one is recorded already.  It ends at least the statement.  Returns $null.
 */
struct ps_value ps_raise(struct ps_heap *heap, enum ps_reach reach, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

struct ps_value ps_null(void);
struct ps_value ps_bool(bool value);
struct ps_value ps_integer(int64_t value); /* Int32 if it fits */
struct ps_value ps_long(int64_t value);
struct ps_value ps_double(double value);
struct ps_value ps_span(int64_t microseconds);
struct ps_value ps_date(int64_t microseconds);
struct ps_value ps_enum(const struct ps_enumeration *enumeration, int64_t number);

/* Ignores case.  Returns $null if the enumeration has no such name. */
struct ps_value ps_enum_named(const struct ps_enumeration *enumeration, const char *name);

/* Copies the text, which is UTF-8.  NULL gives $null. */
struct ps_value ps_string(struct ps_heap *heap, const char *text);

/* The text of a string, and "" for any other value. */
const char *ps_chars(struct ps_value string);

struct ps_value ps_array(struct ps_heap *heap);

/* An array that has the methods Add, Remove and Clear. */
struct ps_value ps_string_collection(struct ps_heap *heap);
void ps_append(struct ps_heap *heap, struct ps_value array, struct ps_value item);

/* These two treat any value as a list: $null has no item, and a single value is its only item.
 * ps_item() returns $null beyond the end. */
size_t ps_count(struct ps_value value);
struct ps_value ps_item(struct ps_value value, size_t index);

struct ps_value ps_table(struct ps_heap *heap);

/* Why a property is read.  This decides what happens if the simulator does not have it. */
enum ps_reading {
  PS_READ_FOR_VIEW,   /* a view or a wildcard has selected it */
  PS_READ_FOR_COLUMN, /* Format-Table, Format-List or Select-Object names it */
  PS_READ_FOR_VALUE   /* the result is computed from it */
};

/* What a host says about one of its objects.  All texts are copied.  A column of a view is
 * [>][LABEL=]PROPERTY[/MB|/size] or LABEL='TEXT', as in the catalogue's views.csv. */
struct ps_description {
  const char *type_name; /* Microsoft.HyperV.PowerShell.VirtualMachine */
  const char *identity;  /* objects of one type and identity are equal; NULL: equal to itself */
  const char *text;      /* what "$object" gives; NULL: the type name */
  const char *view;      /* the default columns, "Name,State,>Size"; > aligns right; NULL: all */
  bool view_is_list;     /* the view's properties are printed one below the other */
  bool view_is_text;     /* the object is printed as its text */
};

struct ps_value ps_object(struct ps_heap *heap, const struct ps_description *description);

/* Its texts live as long as the object.  `type_name` is NULL unless ps_object() made the value. */
struct ps_description ps_describe(struct ps_value object);

#define PS_ERROR_TYPE "System.Management.Automation.ErrorRecord"

/* An error as `catch` and -ErrorVariable have it: "$_" and $_.Exception.Message are the message. */
struct ps_value ps_error_record(struct ps_heap *heap, const char *message);

/* Gives an object another identity and text. */
void ps_rename(struct ps_heap *heap, struct ps_value object, const char *name);

/* Adds or replaces a property of an object, or an entry of a hash table.  Names ignore case. */
void ps_put(struct ps_heap *heap, struct ps_value object, const char *name, struct ps_value value);

/* Adds a column of the view that is no property, such as MemoryAssigned(M).  With the label "Size
 * shown", it is what the view prints for the property Size. */
void ps_put_column(struct ps_heap *heap, struct ps_value object, const char *label,
                   struct ps_value value);

/* Reads what ps_put() stored, without asking the host.  Returns false if there is no such name. */
bool ps_get(struct ps_value object, const char *name, struct ps_value *value);

struct ps_entry {
  struct ps_value key, value;
  bool is_column; /* see ps_put_column() */
};

/* The entries of a hash table or object in the order of insertion; NULL after the last one.  The
 * pointer is valid until the next change. */
const struct ps_entry *ps_entry_at(struct ps_value object, size_t index);

/* What `if` makes of the value. */
bool ps_is_true(struct ps_value value);

/* Appends what "$value" gives.  A number that was typed as an argument keeps its spelling: 007. */
void ps_print(struct ps_value value, struct text *out);

/* The same as a string value. */
struct ps_value ps_to_string(struct ps_heap *heap, struct ps_value value);

/* Converts as [long] does, so '4GB' and 2.5 are accepted.  Returns false if that fails. */
bool ps_to_integer(struct ps_value value, int64_t *integer);

/* The full name of the value's .NET type: System.Int32. */
const char *ps_type_name(struct ps_value value);

#endif
