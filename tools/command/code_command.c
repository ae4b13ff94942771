/* wsfcsim code and codes: the control-code registry. */
#include "model/control/control_code_values.h"
#include "model/control/control_codes.h"
#include "sim/scenario/language/quantity.h"
#include "sim/text/characters.h"
#include "tools/command/code_search.h"
#include "tools/command/common/options.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <string.h>

static const char *const type_names[] = {
    [CONTROL_TYPE_ANY] = "any resource type",
    [CONTROL_TYPE_VIRTUAL_MACHINE] = "\"Virtual Machine\"",
    [CONTROL_TYPE_VIRTUAL_MACHINE_CONFIGURATION] = "\"Virtual Machine Configuration\"",
};

static const char *object_text(const struct control_code_fields *fields) {
  const char *name = control_object_name(fields->object);
  return name == NULL ? "no object has this number" : name;
}

static void print_fields(uint32_t code) {
  struct control_code_fields f = control_code_decode(code);
  printf("  object    %-8u bits 24-31  %s\n", f.object, object_text(&f));
  printf("  global    %-8d bit 23      %s\n", f.global,
         f.global ? "is executed on every node" : "is executed on the node that receives it");
  printf("  modify    %-8d bit 22      %s\n", f.modify,
         f.modify ? "changes data; requires All access"
                  : "does not change data; requires Read access");
  printf("  user      %-8d bit 21      %s\n", f.user,
         f.user ? "the function number is defined by the resource type"
                : "the function number is defined by ClusAPI");
  printf("  type      %-8d bit 20      %s\n", f.internal,
         f.internal ? "internal: sent by the Cluster service only" : "external");
  printf("  function  %-8u bits 2-19   operation 0x%X\n", f.function, f.function << 2);
  printf("  access    %-8u bits 0-1    %s\n", f.access, control_access_name(f.access));
}

static void print_names(uint32_t code) {
  size_t count = 0;
  const struct control_code *rows = control_code_find(code, &count);
  if (count == 0)
    puts("unknown control code");
  for (size_t i = 0; i < count; i++) {
    printf("%s\n", rows[i].name);
    if (rows[i].for_type != CONTROL_TYPE_ANY)
      printf("  on a resource of type %s\n", type_names[rows[i].for_type]);
    printf("  from %s, %s\n",
           rows[i].min_server[0] == '\0' ? "an undocumented version" : rows[i].min_server,
           rows[i].status);
    if (rows[i].for_type == CONTROL_TYPE_VIRTUAL_MACHINE &&
        (code == CLUSCTL_RESOURCE_VM_START_MIGRATION ||
         code == CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION))
      puts("  according to MS-CMRP only on WS2008R2; from WS2012 on, MoveClusterGroupEx is the "
           "safe way");
  }
  if (control_code_is_user_macro(code))
    puts("bit 23 may come from CLUSCTL_USER_CODE, which sets it instead of bit 21");
}

static int explain(uint32_t code) {
  printf("0x%08X (%u)\n", code, code);
  code_print_status(code);
  print_names(code);
  print_fields(code);
  return EXIT_AS_EXPECTED;
}

#define OBJECT_NAMES                                                                               \
  "RESOURCE, RESOURCE_TYPE, GROUP, NODE, NETWORK, NETINTERFACE, CLUSTER, GROUPSET, AFFINITYRULE, " \
  "USER or a number up to 255"

static const char *without_prefix(const char *text, const char *prefix) {
  const char *rest = utf8_after_prefix(text, prefix, false);
  return rest != NULL ? rest : text;
}

static bool read_object(const struct command_option *option, const char *text, void *field) {
  uint64_t number = 0;
  if (control_object_by_name(without_prefix(text, "CLUS_OBJECT_"), field))
    return true;
  bool valid = option_quantity(option, text, &number) && number <= UINT8_MAX;
  *(uint8_t *)field = (uint8_t)number;
  return valid;
}

static bool read_function(const struct command_option *option, const char *text, void *field) {
  uint64_t number = 0;
  bool valid = option_quantity(option, text, &number) && number <= UINT32_MAX;
  *(uint32_t *)field = (uint32_t)number;
  return valid;
}

static bool read_access(const struct command_option *option, const char *text, void *field) {
  (void)option;
  return control_access_by_name(without_prefix(text, "CLUS_ACCESS_"), field);
}

struct composition {
  struct control_code_fields fields; /* first, for the offsets of field_option_table */
  uint64_t operation;                /* bits 0 to 23, as Microsoft's pages give them */
};

static int make(const struct command_line *line) {
  struct composition given = {0};
  int result = command_line_store(line, &given);
  if (result != EXIT_AS_EXPECTED)
    return result;
  struct control_code_fields fields = given.fields;
  if (given.operation != 0 && fields.function != 0)
    return complain("code: expected --function or --operation, not both");
  if (control_code_validate(&fields) == NULL)
    fields = control_code_decode(control_code_encode(&fields) | (uint32_t)given.operation);
  const char *wrong = control_code_validate(&fields);
  return wrong != NULL ? complain("code: %s", wrong) : explain(control_code_encode(&fields));
}

static int code_command(const struct command_line *line) {
  uint64_t number = 0;
  const char *text = line->operands[0];
  if (text == NULL && line->option_count == 0)
    return complain("code: expected a number, a name, or fields such as --object RESOURCE"
                    " --function 1");
  if (text == NULL)
    return make(line);
  if (line->operand_count + line->option_count > 1)
    return complain("code: expected one number or name, or fields alone");
  const struct control_code *named = control_code_by_name(text);
  if (named != NULL && named->object[0] == '\0') {
    bool page = strncmp(named->status, "page: ", 6) == 0;
    printf("%s\n  has no number: its page says '%s'\n", named->name,
           named->status + (page ? 6 : 0));
    return EXIT_AS_EXPECTED;
  }
  if (named != NULL)
    return explain(named->value);
  if (quantity_parse(text, QUANTITY_COUNT, &number) && number <= UINT32_MAX)
    return explain((uint32_t)number);
  if (code_print_status_named(text) || (text[0] != '\0' && code_print_matches(text) > 0))
    return EXIT_AS_EXPECTED;
  return complain("code: '%s' is neither a known name nor a part of one, nor a 32-bit number such "
                  "as 0x01600004",
                  text);
}

struct listing {
  bool csv;
  uint8_t object; /* 0: all */
};

static int codes_command(const struct command_line *line) {
  struct listing listing = {0};
  int result = command_line_store(line, &listing);
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (line->operand_count > 1)
    return complain("codes: '%s': expected at most one part of a name", line->operands[1]);
  const char *text = line->operand_count > 0 ? line->operands[0] : "";
  size_t matches = 0;
  if (listing.csv)
    puts("name,value,object,global,modify,user,type,function,access,min_server,status");
  for (size_t i = 0; i < control_code_count(); i++) {
    const struct control_code *code = control_code_at(i);
    struct control_code_fields f = control_code_decode(code->value);
    if ((listing.object != 0 && f.object != listing.object) || !code_name_contains(code, text))
      continue;
    matches++;
    if (listing.csv)
      printf("%s,0x%08X,%s,%d,%d,%d,%s,%u,%s,%s,%s\n", code->name, code->value, code->object,
             f.global, f.modify, f.user, code->type, f.function, code->access, code->min_server,
             code->status);
    else
      printf("0x%08X  %s\n", code->value, code->name);
  }
  return matches > 0 || text[0] == '\0' ? EXIT_AS_EXPECTED
                                        : complain("codes: no name contains '%s'", text);
}

static const struct command_option field_option_table[] = {
    {"--object", "OBJECT", read_object, OPTION_FIELD(struct control_code_fields, object, uint8_t),
     .expected = OBJECT_NAMES,
     .help = "Bits 24-31: " OBJECT_NAMES ". A name may begin with CLUS_OBJECT_."},
    {"--global", OPTION_FLAG(struct control_code_fields, global),
     .help = "Bit 23: the code is executed on every node."},
    {"--modify", OPTION_FLAG(struct control_code_fields, modify),
     .help = "Bit 22: the code requires All access."},
    {"--user", OPTION_FLAG(struct control_code_fields, user),
     .help = "Bit 21: a resource type defines the function number."},
    {"--internal", OPTION_FLAG(struct control_code_fields, internal),
     .help = "Bit 20: only the Cluster service sends the code."},
    {"--function", "N", read_function, OPTION_FIELD(struct control_code_fields, function, uint32_t),
     .help = "Bits 2-19: the function number."},
    {"--operation", OPTION_QUANTITY("N", struct composition, operation), .most = 0xFFFFFF,
     .expected = "a number up to 0xFFFFFF",
     .help = "Bits 0-23, in place of --function: the operation code on Microsoft's pages."},
    {"--access", "any|read|write", read_access, offsetof(struct control_code_fields, access),
     .expected = "any, read or write", .help = "Bits 0-1: the access code."},
    {0}};

const struct subcommand code_subcommand = {
    .name = "code",
    .summary = "Explain a control code bit by bit",
    .usages = {"NUMBER | NAME", "--object OBJECT --function N [FIELDS]"},
    .description = "Explains a control code, or composes one from its fields. For a part of a "
                   "name, it lists the codes that contain it. It also recognises Win32 statuses.",
    .groups = {{"Fields", field_option_table, 0}},
    .examples = {{"code 0x01600004", "Explains the code that starts a live migration."},
                 {"code --object RESOURCE --function 1 --modify --user",
                  "Composes the same code."}},
    .operands = OPERANDS_WORDS,
    .run = code_command};

static const struct command_option listing_option_table[] = {
    {"--csv", OPTION_FLAG(struct listing, csv),
     .help = "Prints CSV, with a column for each field."},
    {"--object", "OBJECT", read_object, OPTION_FIELD(struct listing, object, uint8_t),
     .expected = OBJECT_NAMES,
     .help = "Lists only the codes for one kind of object, such as RESOURCE or NODE."},
    {0}};

const struct subcommand codes_subcommand = {
    .name = "codes",
    .summary = "List the control codes",
    .usages = {"[TEXT] [OPTIONS]"},
    .description = "Lists the control codes of ClusAPI with their numbers. With TEXT, it lists "
                   "those whose names contain it.",
    .groups = {{"Options", listing_option_table, 0}},
    .examples = {{"codes --object NODE", "Lists the codes for nodes."},
                 {"codes --csv >codes.csv", "Writes all codes with their fields."}},
    .operands = OPERANDS_WORDS,
    .run = codes_command};
