#ifndef SIM_PLANNING_TABLES_XLSX_XML_PACKAGE_H
#define SIM_PLANNING_TABLES_XLSX_XML_PACKAGE_H
/* A ZIP archive of XML files, called parts (ECMA-376 part 2).  A part is parsed while it is
 * unpacked, so it is never in memory as a whole. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The most that is unpacked from one workbook.  Parts that are not read do not count. */
enum { XML_PACKAGE_MIB_MAX = 256, XML_PACKAGE_FILES_MAX = 65535 };

struct xml_package {
  const char *path;
  struct zip *archive;
  uint64_t unpacked; /* bytes */
  char *error;
  size_t room;
  bool failed;
  bool done; /* a handler sets it to skip the rest of its part */
};

/* Names are given without their namespace prefix.  `end` and `text` may be NULL. */
struct xml_handlers {
  void (*begin)(void *context, const char *name, const char **attributes);
  void (*end)(void *context, const char *name);
  void (*text)(void *context, const char *text, size_t length);
};

/* Set `path`, `error` and `room` first.  The bytes must outlive the package. */
bool xml_package_open(struct xml_package *package, const void *bytes, size_t size);
void xml_package_close(struct xml_package *package);

bool xml_package_has(const struct xml_package *package, const char *part);
bool xml_package_parse(struct xml_package *package, const char *part,
                       const struct xml_handlers *handlers, void *context);

/* The size of a part, as the archive states it; 0 if the part is missing. */
uint64_t xml_package_size(const struct xml_package *package, const char *part);

/* Fails if `more` bytes would pass XML_PACKAGE_MIB_MAX. */
bool xml_package_can_unpack(struct xml_package *package, uint64_t more);

/* Passes the name of each end tag to `end`, until that fails.  It is many times faster than
 * parsing, because it checks nothing and sees no other content. */
bool xml_package_skim(struct xml_package *package, const char *part,
                      void (*end)(void *context, const char *name), void *context);

/* Sets the error, unless there is one, and stops the parser.  Returns false. */
bool xml_package_fail(struct xml_package *package, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The value of an attribute, or "". */
const char *xml_attribute(const char **attributes, const char *name);

#endif
