#include "sim/planning/tables/xlsx/xml_package.h"
#include "sim/planning/tables/xlsx/zip_library.h"
#include "sim/text/text.h"
#include <expat.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
  CHUNK_SIZE = 1 << 16,
  DEPTH_MAX = 64,        /* expat allocates memory for every open element */
  TAG_SIZE_MAX = 1 << 20 /* and scans an unfinished tag again with every chunk */
};

static struct zip_library libzip;

bool xml_package_fail(struct xml_package *package, const char *format, ...) {
  char message[400];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(message, sizeof message, format, arguments);
  va_end(arguments);
  if (!package->failed)
    (void)snprintf(package->error, package->room, "%s: %s", package->path, message);
  package->failed = true;
  return false;
}

static bool fail_with(struct xml_package *package, zip_error_t *error) {
  int code = libzip.zip_error_code_zip(error);
  if (code == ZIP_ER_MEMORY)
    return xml_package_fail(package, "out of memory");
  if (code == ZIP_ER_NOPASSWD || code == ZIP_ER_ENCRNOTSUPP)
    return xml_package_fail(package, "the workbook is encrypted: save a copy without its password");
  return xml_package_fail(package, "the workbook is damaged or incomplete (%s)",
                          libzip.zip_error_strerror(error));
}

bool xml_package_open(struct xml_package *package, const void *bytes, size_t size) {
  zip_error_t error;
  if (!zip_library_load(&libzip))
    return xml_package_fail(
        package, "a workbook needs the library libzip: install it, or save the sheets as CSV");
  libzip.zip_error_init(&error);
  zip_source_t *source = libzip.zip_source_buffer_create(bytes, size, 0, &error);
  package->archive =
      source == NULL ? NULL : libzip.zip_open_from_source(source, ZIP_RDONLY, &error);
  if (package->archive == NULL) {
    libzip.zip_source_free(source);
    (void)fail_with(package, &error);
  }
  libzip.zip_error_fini(&error);
  return package->archive != NULL &&
         (libzip.zip_get_num_entries(package->archive, 0) <= XML_PACKAGE_FILES_MAX ||
          xml_package_fail(package, "expected an archive of at most 65,535 files"));
}

void xml_package_close(struct xml_package *package) {
  if (package->archive != NULL)
    libzip.zip_discard(package->archive);
  package->archive = NULL;
}

/* Ignores case.  Some programs write the names in an archive with backslashes. */
static bool is_part(const char *entry, const char *part) {
  for (; *entry != '\0'; entry++, part++)
    if ((*entry == '\\' ? '/' : text_lower(*entry)) != text_lower(*part))
      return false;
  return *part == '\0';
}

/* The index of the part in the archive, or -1. */
static zip_int64_t find_part(const struct xml_package *package, const char *part) {
  zip_int64_t count = libzip.zip_get_num_entries(package->archive, 0);
  for (zip_int64_t i = 0; i < count; i++) {
    const char *entry = libzip.zip_get_name(package->archive, (zip_uint64_t)i, 0);
    if (entry != NULL && is_part(entry, part))
      return i;
  }
  return -1;
}

bool xml_package_has(const struct xml_package *package, const char *part) {
  return find_part(package, part) >= 0;
}

/* --- unpacking --- */

uint64_t xml_package_size(const struct xml_package *package, const char *part) {
  zip_stat_t stat;
  zip_int64_t index = find_part(package, part);
  bool exists =
      index >= 0 && libzip.zip_stat_index(package->archive, (zip_uint64_t)index, 0, &stat) == 0;
  return exists ? stat.size : 0;
}

bool xml_package_can_unpack(struct xml_package *package, uint64_t more) {
  const uint64_t most = (uint64_t)XML_PACKAGE_MIB_MAX << 20;
  return (more <= most && package->unpacked + more <= most) ||
         xml_package_fail(package,
                          "the workbook unpacks to more than %d MiB, which is the limit: save the "
                          "sheets that are needed as CSV",
                          XML_PACKAGE_MIB_MAX);
}

struct open_part {
  struct xml_package *package;
  const char *name;
  zip_file_t *file;
  uint64_t left; /* of its stated size */
};

static bool part_open(struct open_part *part, struct xml_package *package, const char *name) {
  zip_int64_t index = find_part(package, name);
  *part = (struct open_part){package, name, NULL, xml_package_size(package, name)};
  if (index < 0)
    return xml_package_fail(package, "the workbook is damaged (%s is missing)", name);
  if (!xml_package_can_unpack(package, part->left))
    return false;
  part->file = libzip.zip_fopen_index(package->archive, (zip_uint64_t)index, 0);
  return part->file != NULL || fail_with(package, libzip.zip_get_error(package->archive));
}

/* Unpacks up to CHUNK_SIZE bytes.  Returns 0 at the end of the part, and on failure. */
static size_t part_read(struct open_part *part, void *buffer) {
  zip_int64_t size = libzip.zip_fread(part->file, buffer, CHUNK_SIZE);
  if (size >= 0 && (uint64_t)size <= part->left) {
    part->left -= (uint64_t)size;
    return (size_t)size;
  }
  if (size < 0)
    (void)fail_with(part->package, libzip.zip_file_get_error(part->file));
  else
    (void)xml_package_fail(part->package,
                           "the workbook is damaged (%s is larger than the archive states)",
                           part->name);
  return 0;
}

/* --- skimming --- */

struct skimming {
  enum { SKIM_ELSEWHERE, SKIM_AFTER_BRACKET, SKIM_IN_END_TAG } place;
  char name[16]; /* without its prefix; a longer one is cut */
  size_t length;
};

/* Returns true if the character completes an end tag. */
static bool skim_character(struct skimming *skimming, char c) {
  if (c == '<') {
    skimming->place = SKIM_AFTER_BRACKET;
    skimming->length = 0;
  } else if (skimming->place != SKIM_IN_END_TAG) {
    bool begins = skimming->place == SKIM_AFTER_BRACKET && c == '/';
    skimming->place = begins ? SKIM_IN_END_TAG : SKIM_ELSEWHERE;
  } else if (c == '>') {
    skimming->place = SKIM_ELSEWHERE;
    skimming->name[skimming->length] = '\0';
    return true;
  } else if (c == ':') {
    skimming->length = 0;
  } else if (skimming->length + 1 < sizeof skimming->name) {
    skimming->name[skimming->length++] = c;
  }
  return false;
}

bool xml_package_skim(struct xml_package *package, const char *part,
                      void (*end)(void *context, const char *name), void *context) {
  struct skimming skimming = {0};
  struct open_part source;
  if (!part_open(&source, package, part))
    return false;
  char *chunk = malloc(CHUNK_SIZE);
  if (chunk == NULL)
    (void)xml_package_fail(package, "out of memory");
  for (size_t size = 0;
       chunk != NULL && !package->failed && (size = part_read(&source, chunk)) > 0;)
    for (size_t at = 0; at < size; at++)
      if (skim_character(&skimming, chunk[at]))
        end(context, skimming.name);
  free(chunk);
  (void)libzip.zip_fclose(source.file);
  return !package->failed;
}

/* --- parsing --- */

struct parsing {
  struct xml_package *package;
  const char *part;
  const struct xml_handlers *handlers;
  void *context;
  XML_Parser parser;
  size_t depth;
  size_t pending; /* bytes since the last element or text */
};

static const char *local_name(const char *name) {
  const char *colon = strchr(name, ':');
  return colon == NULL ? name : colon + 1;
}

const char *xml_attribute(const char **attributes, const char *name) {
  for (; attributes[0] != NULL; attributes += 2)
    if (strcmp(local_name(attributes[0]), name) == 0)
      return attributes[1];
  return "";
}

static bool damaged(struct parsing *parsing, const char *why) {
  return xml_package_fail(parsing->package, "the workbook is damaged (%s:%lu: %s)", parsing->part,
                          (unsigned long)XML_GetCurrentLineNumber(parsing->parser), why);
}

/* Notes that the parser has made progress.  Returns whether the handlers still want events. */
static bool continues(struct parsing *parsing) {
  parsing->pending = 0;
  if (!parsing->package->failed && !parsing->package->done)
    return true;
  (void)XML_StopParser(parsing->parser, XML_FALSE);
  return false;
}

static void XMLCALL on_begin(void *data, const XML_Char *name, const XML_Char **attributes) {
  struct parsing *parsing = data;
  if (++parsing->depth > DEPTH_MAX)
    (void)damaged(parsing, "elements are nested too deeply; the limit is 64");
  if (continues(parsing))
    parsing->handlers->begin(parsing->context, local_name(name), attributes);
}

static void XMLCALL on_end(void *data, const XML_Char *name) {
  struct parsing *parsing = data;
  parsing->depth--;
  if (continues(parsing) && parsing->handlers->end != NULL)
    parsing->handlers->end(parsing->context, local_name(name));
}

static void XMLCALL on_text(void *data, const XML_Char *text, int length) {
  struct parsing *parsing = data;
  if (continues(parsing) && parsing->handlers->text != NULL)
    parsing->handlers->text(parsing->context, text, (size_t)length);
}

/* The format forbids document types, whose entities could expand without limit. */
static void XMLCALL on_document_type(void *data, const XML_Char *name, const XML_Char *system,
                                     const XML_Char *public, int has_subset) {
  (void)name;
  (void)system;
  (void)public;
  (void)has_subset;
  (void)damaged(data, "a document type is not allowed");
  (void)continues(data);
}

/* Returns false at the end of the part, and on failure. */
static bool parse_chunk(struct parsing *parsing, struct open_part *source) {
  struct xml_package *package = parsing->package;
  void *buffer = XML_GetBuffer(parsing->parser, CHUNK_SIZE);
  if (buffer == NULL)
    return xml_package_fail(package, "out of memory");
  size_t size = part_read(source, buffer);
  if (package->failed)
    return false;
  package->unpacked += size;
  parsing->pending += size;
  if (parsing->pending > TAG_SIZE_MAX)
    return damaged(parsing, "a tag is too long; the limit is 1 MiB");
  if (XML_ParseBuffer(parsing->parser, (int)size, size == 0) != XML_STATUS_OK && !package->done)
    return XML_GetErrorCode(parsing->parser) == XML_ERROR_NO_MEMORY
               ? xml_package_fail(package, "out of memory")
               : damaged(parsing, XML_ErrorString(XML_GetErrorCode(parsing->parser)));
  return size > 0 && !package->done && !package->failed;
}

bool xml_package_parse(struct xml_package *package, const char *part,
                       const struct xml_handlers *handlers, void *context) {
  struct open_part source;
  if (!part_open(&source, package, part))
    return false;
  struct parsing parsing = {.package = package,
                            .part = part,
                            .handlers = handlers,
                            .context = context,
                            .parser = XML_ParserCreate(NULL)};
  package->done = false;
  if (parsing.parser == NULL) {
    (void)xml_package_fail(package, "out of memory");
  } else {
    XML_SetUserData(parsing.parser, &parsing);
    XML_SetElementHandler(parsing.parser, on_begin, on_end);
    XML_SetCharacterDataHandler(parsing.parser, on_text);
    XML_SetStartDoctypeDeclHandler(parsing.parser, on_document_type);
    while (parse_chunk(&parsing, &source))
      continue;
    XML_ParserFree(parsing.parser);
  }
  (void)libzip.zip_fclose(source.file);
  return !package->failed;
}
