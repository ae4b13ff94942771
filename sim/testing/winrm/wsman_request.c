#include "sim/testing/winrm/wsman_request.h"
#include "sim/testing/winrm/tls_library.h"
#include <expat.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DEPTH_MAX = 32, HEADER_BYTES_MAX = 512, VARIABLES_BYTES_MAX = 32768 };
enum { TIMEOUT_DEFAULT = 60000, TIMEOUT_MAX = 86400000, ENVELOPE_DEFAULT = 153600 };

/* The elements whose text is not stored as it is. They continue enum wsman_field. */
enum { INPUT = WSMAN_FIELD_COUNT, TIMEOUT, ENVELOPE_LIMIT, VARIABLE, IGNORED };

/* expat joins a namespace and a name with a space. */
static const struct element {
  const char *name;
  int use;
} elements[] = {{WSMAN_ADDRESSING " Action", WSMAN_ACTION},
                {WSMAN_ADDRESSING " MessageID", WSMAN_MESSAGE_ID},
                {WSMAN_MANAGEMENT " ResourceURI", WSMAN_RESOURCE},
                {WSMAN_MANAGEMENT " Selector", WSMAN_SHELL_ID},
                {WSMAN_MANAGEMENT " OperationTimeout", TIMEOUT},
                {WSMAN_MANAGEMENT " MaxEnvelopeSize", ENVELOPE_LIMIT},
                {WSMAN_SHELL " Command", WSMAN_LINE},
                {WSMAN_SHELL " Arguments", WSMAN_LINE},
                {WSMAN_SHELL " DesiredStream", WSMAN_STREAMS},
                {WSMAN_SHELL " Stream", INPUT},
                {WSMAN_SHELL " WorkingDirectory", WSMAN_FOLDER},
                {WSMAN_SHELL " Variable", VARIABLE},
                {NULL, IGNORED}};

struct reader {
  XML_Parser parser;
  struct wsman_request *request;
  unsigned depth;
  int use;             /* of the open element */
  struct text content; /* its text so far */
};

static void fail(struct reader *reader, const char *problem) {
  if (reader->request->error[0] == '\0')
    snprintf(reader->request->error, sizeof reader->request->error, "line %lu: %s",
             (unsigned long)XML_GetCurrentLineNumber(reader->parser), problem);
  (void)XML_StopParser(reader->parser, XML_FALSE);
}

/* Reads an xs:duration without years and months, such as PT1M2.5S. */
static bool read_duration(const char *text, uint64_t *milliseconds) {
  static const struct {
    char letter;
    uint64_t milliseconds;
  } units[] = {{'D', 86400000}, {'H', 3600000}, {'M', 60000}, {'S', 1000}};
  uint64_t sum = 0;
  if (*text++ != 'P' || strpbrk(text, "DHMS") == NULL)
    return false;
  for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
    if (i == 1 && *text != '\0' && *text++ != 'T')
      return false;
    size_t whole = strspn(text, "0123456789"), length = whole;
    if (text[length] == '.')
      length += 1 + strspn(text + length + 1, "0123456789");
    if (whole == 0 || text[length] != units[i].letter)
      continue;
    sum += whole > 9 ? TIMEOUT_MAX : strtoull(text, NULL, 10) * units[i].milliseconds;
    for (uint64_t at = whole + 1, scale = units[i].milliseconds / 10; at < length; scale /= 10)
      sum += (uint64_t)(text[at++] - '0') * scale;
    text += length + 1;
  }
  *milliseconds = sum < TIMEOUT_MAX ? sum : TIMEOUT_MAX;
  return *text == '\0';
}

static const char *attribute(const char **attributes, const char *name) {
  for (; *attributes != NULL; attributes += 2)
    if (strcmp(attributes[0], name) == 0)
      return attributes[1];
  return "";
}

static void set_header(struct reader *reader, int field, const char *value) {
  if (strlen(value) > HEADER_BYTES_MAX)
    fail(reader, "expected a value of at most 512 bytes");
  text_clear(&reader->request->fields[field]);
  text_format(&reader->request->fields[field], "%.*s", (int)HEADER_BYTES_MAX, value);
}

static void begin_variable(struct reader *reader, const char *name) {
  if (*name == '\0' || strchr(name, '=') != NULL)
    fail(reader, "expected the Name of a variable, without =");
  text_format(&reader->content, "%s=", name);
}

static void on_start(void *context, const char *name, const char **attributes) {
  struct reader *reader = context;
  struct wsman_request *request = reader->request;
  const struct element *element = elements;
  const char *command = attribute(attributes, "CommandId"), *end = attribute(attributes, "End");
  if (reader->depth == 0 && strcmp(name, WSMAN_SOAP " Envelope") != 0)
    fail(reader, "expected an envelope of SOAP 1.2");
  if (++reader->depth > DEPTH_MAX)
    fail(reader, "the elements are nested too deeply");
  if (reader->use != IGNORED)
    fail(reader, "expected text, not an element");
  while (element->name != NULL && strcmp(element->name, name) != 0)
    element++;
  reader->use = element->use;
  text_clear(&reader->content);
  if (*command != '\0')
    set_header(reader, WSMAN_COMMAND_ID, command);
  if (element->use == WSMAN_SHELL_ID && strcmp(attribute(attributes, "Name"), "ShellId") != 0)
    reader->use = IGNORED;
  if (element->use == INPUT && strcmp(attribute(attributes, "Name"), "stdin") != 0 &&
      strcmp(wsman_field(request, WSMAN_RESOURCE), WSMAN_SHELL "/cmd") == 0)
    fail(reader, "expected the stream stdin");
  if (element->use == VARIABLE)
    begin_variable(reader, attribute(attributes, "Name"));
  if (element->use == INPUT)
    request->ends_input = strcmp(end, "true") == 0 || strcmp(end, "True") == 0 || *end == '1';
}

static void on_text(void *context, const char *text, int length) {
  struct reader *reader = context;
  if (reader->use != IGNORED)
    text_add_n(&reader->content, text, (size_t)length);
}

static const char *trimmed(struct text *text) {
  while (text->used > 0 && strchr(" \t\r\n", text->bytes[text->used - 1]) != NULL)
    text->bytes[--text->used] = '\0';
  return text_get(text) + strspn(text_get(text), " \t\r\n");
}

static void on_end(void *context, const char *name) {
  (void)name;
  struct reader *reader = context;
  struct wsman_request *request = reader->request;
  struct text *line = &request->fields[WSMAN_LINE];
  const char *value = reader->use == WSMAN_LINE || reader->use == VARIABLE
                          ? text_get(&reader->content)
                          : trimmed(&reader->content);
  if (reader->use == WSMAN_LINE) {
    text_format(line, "%s%s", line->used > 0 && *value != '\0' ? " " : "", value);
  } else if (reader->use < WSMAN_FIELD_COUNT) {
    set_header(reader, reader->use, value);
  } else if (reader->use == INPUT && !tls_base64_decode(value, &request->input)) {
    fail(reader, "expected base64");
  } else if (reader->use == TIMEOUT && !read_duration(value, &request->timeout)) {
    fail(reader, "expected a duration such as PT60S");
  } else if (reader->use == ENVELOPE_LIMIT) {
    request->envelope_limit = strtoull(value, NULL, 10);
    if (value[strspn(value, "0123456789")] != '\0' || request->envelope_limit < WSMAN_ENVELOPE_MIN)
      fail(reader, "expected a size of at least 8192");
  } else if (reader->use == VARIABLE) {
    string_list_add(&request->variables, value);
    if (request->variables.items.used > VARIABLES_BYTES_MAX)
      fail(reader, "expected at most 32 KiB of variables");
  }
  if (reader->content.failed || request->variables.items.failed)
    fail(reader, "out of memory");
  reader->use = IGNORED;
  reader->depth--;
}

/* Without a DTD there are no entities, which could expand without bounds or name a file. */
static void on_doctype(void *context, const char *name, const char *system, const char *public,
                       int has_subset) {
  (void)name;
  (void)system;
  (void)public;
  (void)has_subset;
  fail(context, "a DTD is not allowed");
}

bool wsman_request_read(const char *body, size_t size, struct wsman_request *request) {
  *request = (struct wsman_request){.timeout = TIMEOUT_DEFAULT, .envelope_limit = ENVELOPE_DEFAULT};
  struct reader reader = {XML_ParserCreateNS(NULL, ' '), request, .use = IGNORED};
  if (reader.parser == NULL) {
    snprintf(request->error, sizeof request->error, "out of memory");
    return false;
  }
  XML_SetUserData(reader.parser, &reader);
  XML_SetElementHandler(reader.parser, on_start, on_end);
  XML_SetCharacterDataHandler(reader.parser, on_text);
  XML_SetStartDoctypeDeclHandler(reader.parser, on_doctype);
  if (size > WSMAN_BODY_MAX)
    fail(&reader, "the request is too long");
  else if (XML_Parse(reader.parser, body, (int)size, XML_TRUE) != XML_STATUS_OK)
    fail(&reader, XML_ErrorString(XML_GetErrorCode(reader.parser)));
  for (size_t i = 0; i < WSMAN_FIELD_COUNT; i++)
    if (request->fields[i].failed || request->input.failed)
      fail(&reader, "out of memory");
  XML_ParserFree(reader.parser);
  text_free(&reader.content);
  return request->error[0] == '\0';
}

void wsman_request_free(struct wsman_request *request) {
  for (size_t i = 0; i < WSMAN_FIELD_COUNT; i++)
    text_free(&request->fields[i]);
  text_free(&request->input);
  string_list_free(&request->variables);
}
