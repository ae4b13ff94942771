#include "sim/planning/tables/table_file.h"
#include "sim/planning/tables/sheet.h"
#include "sim/planning/tables/workbook.h"
#include "sim/text/file_text.h"
#include "sim/text/whole_file.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool begins(const struct table_file *file, const char *signature) {
  return file->size >= strlen(signature) && memcmp(file->bytes, signature, strlen(signature)) == 0;
}

/* Excel wraps an encrypted workbook in the container of .xls files, as a stream of this name. */
static bool is_encrypted(const struct table_file *file) {
  static const char name[] = "E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e";
  for (size_t at = 0; at + sizeof name <= file->size; at++)
    if (file->bytes[at] == name[0] && memcmp(file->bytes + at, name, sizeof name) == 0)
      return true;
  return false;
}

/* PerfMon's binary logs have no signature. */
static bool is_counter_log(const char *path) {
  const char *extension = strrchr(path, '.');
  return extension != NULL && (strcmp(extension, ".blg") == 0 || strcmp(extension, ".BLG") == 0);
}

static const char *advice_on_bytes(const char *path, const struct table_file *file) {
  if (is_counter_log(path))
    return "a binary performance log cannot be read: convert it with relog FILE.blg -f CSV -o "
           "FILE.csv";
  if (begins(file, "%PDF-"))
    return "a PDF cannot be read: export its table as .xlsx or CSV";
  if (begins(file, "\x89PNG") || begins(file, "\xFF\xD8\xFF"))
    return "a picture cannot be read: export its table as .xlsx or CSV";
  if (begins(file, "ElfFile"))
    return "an event log cannot be read: convert it with Get-WinEvent -Path FILE.evtx | Export-Csv";
  if (!begins(file, "\xD0\xCF\x11\xE0"))
    return NULL;
  return is_encrypted(file)
             ? "the workbook is encrypted: save a copy without its password or sensitivity label"
             : "an Excel 97-2003 workbook (.xls) cannot be read: save it as .xlsx or CSV";
}

static const char *advice_on_text(const struct table_file *file) {
  if (begins(file, "<Objs"))
    return "PowerShell's XML cannot be read: write the file with ConvertTo-Json or Export-Csv "
           "instead of Export-Clixml";
  if (begins(file, "<!DOCTYPE html"))
    return "this is a saved report or another web page: expected a table as .xlsx, CSV or JSON";
  return begins(file, "<") ? "XML cannot be read: save the file as .xlsx, CSV or JSON" : NULL;
}

bool table_file_read(const char *path, struct table_file *file, char *error, size_t room) {
  char problem[WHOLE_FILE_PROBLEM_ROOM];
  struct file_text text = {0};
  *file = (struct table_file){0};
  file->bytes = whole_file_read(path, FILE_TEXT_BYTES_MAX, &file->size, problem);
  const char *advice = file->bytes == NULL ? problem : advice_on_bytes(path, file);
  file->is_workbook = advice == NULL && (begins(file, "PK\x03\x04") || begins(file, "PK\x05\x06"));
  if (advice == NULL && !file->is_workbook) {
    advice = file_text_decode(file->bytes, file->size, &text);
    free(file->bytes);
    *file = (struct table_file){
        .bytes = text.bytes, .size = text.size, .windows_1252 = text.is_windows_1252};
    advice = advice != NULL ? advice : advice_on_text(file);
  }
  if (advice == NULL)
    return true;
  file_text_describe(path, text.damaged_line, advice, error, room);
  free(file->bytes);
  file->bytes = NULL;
  return false;
}

static bool read_first_sheet(const char *path, const struct table_file *file, struct sheet *sheet,
                             char *error, size_t room) {
  struct workbook *workbook = workbook_open(path, file->bytes, file->size, error, room);
  bool good = workbook != NULL && workbook_expect_sheet(workbook, 0) &&
              workbook_read_sheet(workbook, 0, SIZE_MAX, sheet);
  workbook_close(workbook);
  if (!good || sheet->row_count > 0)
    return good;
  (void)snprintf(error, room, "%s: the first sheet is empty", path);
  sheet_free(sheet);
  return false;
}

bool sheet_read(const char *path, struct sheet *sheet, char *error, size_t room) {
  struct table_file file;
  *sheet = (struct sheet){0};
  if (!table_file_read(path, &file, error, room))
    return false;
  bool good = file.is_workbook ? read_first_sheet(path, &file, sheet, error, room)
                               : sheet_parse(path, file.bytes, file.size, sheet, error, room);
  sheet->windows_1252 = good && file.windows_1252;
  free(file.bytes);
  return good;
}
