/* Any bytes as the XML parts of a workbook, separated by form feeds: its sheets are read, or it is
 * refused with a reason.  The archive is built here, because a fuzzer cannot guess checksums. */
#include "sim/planning/tables/workbook.h"
#include "sim/text/text.h"
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

static const char *const parts[] = {"1.xml",      "s.xml", "t.xml", "w.xml", "_rels/w.xml.rels",
                                    "_rels/.rels"};

static uint32_t crc32_of(const uint8_t *bytes, size_t size) {
  uint32_t crc = UINT32_MAX;
  for (size_t i = 0; i < size; i++) {
    crc ^= bytes[i];
    for (int bit = 0; bit < 8; bit++)
      crc = crc >> 1 ^ (crc & 1) * 0xEDB88320u;
  }
  return ~crc;
}

static void put_number(struct text *out, size_t number, size_t size) {
  for (; size > 0; size--, number >>= 8)
    text_pad(out, (char)(number & 0xFF), 1);
}

/* The fields that the local header and the directory entry of an uncompressed file share. */
static void put_description(struct text *out, const char *name, uint32_t crc, size_t size) {
  put_number(out, 10, 10); /* version 1.0; no flags, compression or time */
  put_number(out, crc, 4);
  put_number(out, size, 4);
  put_number(out, size, 4);
  put_number(out, strlen(name), 4);
}

static void pack(const uint8_t *bytes, size_t size, struct text *archive) {
  struct text directory = {0};
  size_t count = 0;
  for (size_t at = 0; count < sizeof parts / sizeof parts[0] && at < size; count++) {
    const uint8_t *end = memchr(bytes + at, '\f', size - at);
    size_t length = end == NULL ? size - at : (size_t)(end - bytes) - at;
    uint32_t crc = crc32_of(bytes + at, length);
    text_add(&directory, "PK\1\2\1\1");
    put_description(&directory, parts[count], crc, length);
    put_number(&directory, 0, 10);
    put_number(&directory, archive->used, 4);
    text_add(&directory, parts[count]);
    text_add(archive, "PK\3\4");
    put_description(archive, parts[count], crc, length);
    text_add(archive, parts[count]);
    text_add_n(archive, (const char *)bytes + at, length);
    at += length + 1;
  }
  text_add_n(archive, text_get(&directory), directory.used);
  size_t start = archive->used - directory.used;
  text_add(archive, "PK\5\6");
  put_number(archive, 0, 4);
  put_number(archive, count, 2);
  put_number(archive, count, 2);
  put_number(archive, directory.used, 4);
  put_number(archive, start, 6); /* and no comment */
  text_free(&directory);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct text archive = {0};
  char error[600] = "";
  pack(bytes, size, &archive);
  struct workbook *workbook = workbook_open("w", archive.bytes, archive.used, error, sizeof error);
  bool good = workbook != NULL;
  for (size_t i = 0; good && workbook_sheet_name(workbook, i) != NULL; i++) {
    struct sheet sheet;
    good = workbook_read_sheet(workbook, i, SIZE_MAX, &sheet);
    for (size_t row = 0; row < sheet.row_count; row++)
      if (sheet.rows[row].count == 0)
        abort();
    sheet_free(&sheet);
  }
  if (good != (error[0] == '\0'))
    abort();
  workbook_close(workbook);
  text_free(&archive);
  return 0;
}
