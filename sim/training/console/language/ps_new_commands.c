/* New-Object, Add-Member and New-TimeSpan. */
#include "sim/text/characters.h"
#include "sim/training/console/language/ps_commands.h"
#include "sim/training/console/language/ps_convert.h"
#include "sim/training/console/language/ps_operators.h"
#include "sim/training/console/language/ps_time.h"

bool ps_check_new_type(struct ps_heap *heap, struct ps_value name) {
  const char *text = ps_chars(ps_to_string(heap, name)),
             *plain = utf8_after_prefix(text, "System.", false);
  bool is_collection =
      utf8_same_name(plain != NULL ? plain : text, "Collections.Specialized.StringCollection");
  if (!is_collection && !utf8_is_listed(text, "PSObject PSCustomObject"))
    ps_raise(heap, PS_ENDS_TEXT,
             "The console does not support the type '%s'. New-Object makes a "
             "System.Collections.Specialized.StringCollection or a PSObject.",
             text);
  return is_collection;
}

static void end_new_object(struct ps_stage *stage) {
  struct ps_heap *heap = stage->heap;
  bool is_collection = ps_check_new_type(heap, ps_given(stage, "TypeName"));
  struct ps_value properties =
      ps_has(stage, "Property") ? ps_given(stage, "Property") : ps_table(heap);
  if (properties.type != PS_TABLE || (is_collection && ps_has(stage, "Property")))
    ps_raise(heap, PS_ENDS_STATEMENT,
             "-Property takes a hash table with the properties of a PSObject.");
  ps_give(stage, PS_REPLY_OBJECT,
          is_collection ? ps_string_collection(heap)
                        : ps_cast(heap, ps_find_cast("pscustomobject"), properties));
}

const struct ps_command ps_new_object = {
    {"New-Object", "",
     "TypeName= Property=", "Makes a StringCollection, or an object with properties of your own.",
     "$names = New-Object System.Collections.Specialized.StringCollection"},
    "TypeName",
    .end = end_new_object};

/* `memory` is the name of the new property, and `pending` its value. */
static void prepare_add_member(struct ps_stage *stage) {
  struct ps_value kind = ps_given(stage, ps_has(stage, "Type") ? "Type" : "MemberType");
  bool is_note = ps_has(stage, "NotePropertyName");
  stage->memory = ps_given(stage, is_note ? "NotePropertyName" : "Name");
  stage->pending = ps_given(stage, is_note ? "NotePropertyValue" : "Value");
  if (ps_size(stage->memory) == 0 ||
      (is_note ? kind.type != PS_NULL : !utf8_same_name(ps_chars(kind), "NoteProperty")))
    ps_raise(stage->heap, PS_ENDS_TEXT,
             "In the console, Add-Member takes NoteProperty NAME VALUE, or -NotePropertyName and "
             "-NotePropertyValue.");
}

static void process_add_member(struct ps_stage *stage, struct ps_value object,
                               struct ps_value row) {
  (void)row;
  if (object.type != PS_OBJECT || ps_map_of(object)->type_name.type != PS_NULL)
    ps_raise(stage->heap, PS_ENDS_TEXT,
             "In the console, Add-Member changes only your own objects, such as those of "
             "Select-Object.");
  else if (ps_find(object, stage->memory) != NULL && !ps_is_on(stage, "Force"))
    ps_raise(stage->heap, PS_ENDS_STATEMENT,
             "The object already has a member '%s'. -Force replaces it.", ps_chars(stage->memory));
  if (stage->heap->fault == 0)
    ps_remove(stage->heap, object, stage->memory); /* the new one comes last */
  ps_store(stage->heap, object, stage->memory, stage->pending);
  if (ps_is_on(stage, "PassThru"))
    ps_give(stage, PS_REPLY_OBJECT, object);
  ps_tolerate_fault(stage);
}

const struct ps_command ps_add_member = {
    {"Add-Member", "",
     "MemberType= Type= Name= Value= NotePropertyName= NotePropertyValue= Force PassThru "
     "InputObject=",
     "Adds a property to an object of your own.",
     "[pscustomobject]@{ VM = 'WEB' } | Add-Member NoteProperty Owner Sales -PassThru"},
    "MemberType Name Value",
    .prepare = prepare_add_member,
    .process = process_add_member};

static void end_new_time_span(struct ps_stage *stage) {
  static const char *const names[] = {"Days", "Hours", "Minutes", "Seconds", "Milliseconds"};
  static const int64_t units[] = {PS_DAY, PS_HOUR, PS_MINUTE, PS_SECOND, 1000};
  struct ps_heap *heap = stage->heap;
  struct ps_value span = ps_span(0);
  int to_date = ps_find_cast("datetime");
  bool has_dates = ps_has(stage, "Start") || ps_has(stage, "End");
  if (has_dates &&
      !(ps_has(stage, "Start") && ps_has(stage, "End") && ps_entry_at(stage->bound, 2) == NULL))
    ps_raise(heap, PS_ENDS_TEXT,
             "In the console, give either -Start and -End, or numbers such as -Minutes. For the "
             "present, write (Get-Date).");
  if (has_dates)
    span = ps_calculate(heap, PS_SUBTRACT, ps_cast(heap, to_date, ps_given(stage, "End")),
                        ps_cast(heap, to_date, ps_given(stage, "Start")));
  for (size_t i = 0; i < sizeof units / sizeof units[0] && heap->fault == 0; i++)
    span = ps_move_time(heap, span, ps_need_int(heap, ps_given(stage, names[i])), units[i]);
  ps_give(stage, PS_REPLY_OBJECT, span);
}

const struct ps_command ps_new_time_span = {
    {"New-TimeSpan", "", "Days= Hours= Minutes= Seconds= Milliseconds= Start= End=",
     "Makes a time span.", "New-TimeSpan -Minutes 5"},
    "Start End",
    .end = end_new_time_span};
