/* Tables as people, PowerShell, PerfMon and spreadsheets save them. */
#include "sim/planning/tables/sheet.h"
#include "sim/planning/tables/sheet_value.h"
#include "tests/support/test.h"
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Tests run side by side: each has a file of its own. */
#define READ_FILE    WSFCSIM_WORK "/sheet_that_is_read.csv"
#define REFUSED_FILE WSFCSIM_WORK "/sheet_that_is_refused.csv"
#define COLUMNS_FILE WSFCSIM_WORK "/sheet_with_columns.csv"

static void save(const char *path, const char *bytes, size_t length) {
  FILE *file = fopen(path, "wb");
  cr_assert_not_null(file);
  cr_assert_eq(fwrite(bytes, 1, length, file), length);
  cr_assert_eq(fclose(file), 0);
}

/* "1[a][b]3[c]": each row's line, then its cells. */
static void print(const struct sheet *sheet, char *text, size_t room) {
  size_t used = 0;
  text[0] = '\0';
  for (size_t row = 0; row < sheet->row_count; row++) {
    used += (size_t)snprintf(text + used, room - used, "%zu", sheet->rows[row].line);
    for (size_t i = 0; i < sheet->rows[row].count; i++)
      used += (size_t)snprintf(text + used, room - used, "[%s]", sheet_cell(sheet, row, i));
    cr_assert_lt(used, room);
  }
}

#define BYTES(text) text, sizeof(text) - 1

Test(sheet, what_is_read) {
  static const struct {
    const char *bytes;
    size_t length;
    const char *cells;
  } rows[] = {
      {BYTES("a,b\n1,2\n"), "1[a][b]2[1][2]"},
      {BYTES("a,b\r\n1,2"), "1[a][b]2[1][2]"},
      {BYTES("a,b\r1,2;\r"), "1[a][b]2[1][2;]"},
      {BYTES("\xEF\xBB\xBF"
             "a;b\n1,5;2\n"),
       "1[a][b]2[1,5][2]"},
      {BYTES("a;b\n1,5;2,5\n3,5;4,5\n"), "1[a][b]2[1,5][2,5]3[3,5][4,5]"},
      {BYTES("a\tb\n1,5\t2;3\n"), "1[a][b]2[1,5][2;3]"},
      {BYTES("sep=;\na;b,c\n"), "2[a][b,c]"},
      {BYTES("#TYPE Selected.System.String\n\"a\",\"b\"\n"), "2[a][b]"},
      {BYTES("```csv\na,b\n1,2\n```"), "2[a][b]3[1][2]"},
      {BYTES("a,b\n```,\"x\n```\n\"\n"), "1[a][b]2[```][x\n```]"},
      {BYTES("Moves, in May\na;b\n1;2\n3;4\n"), "1[Moves, in May]2[a][b]3[1][2]4[3][4]"},
      {BYTES("\n\na,b\n,\n1,\n"), "3[a][b]5[1][]"},
      {BYTES("a, b \n\" \",\" 2 \"\n"), "1[a][b]2[][2]"},
      {BYTES("a,b\n\"x\r\ny, \"\"z\"\"\",2\n3,4\n"), "1[a][b]2[x\r\ny, \"z\"][2]4[3][4]"},
      {BYTES("\xFF\xFE"
             "a\0,\0\xE4\0\n\0"
             "1\0"),
       "1[a][\u00E4]2[1]"},
      {BYTES("\xFE\xFF"
             "\0a\0,\0b"),
       "1[a][b]"},
      {BYTES("M\xFCnchen,\x80 \x96 \xFF"), "1[M\u00FCnchen][\u20AC \u2013 \u00FF]"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct sheet sheet;
    char error[256] = "", text[512];
    save(READ_FILE, rows[i].bytes, rows[i].length);
    cr_assert(sheet_read(READ_FILE, &sheet, error, sizeof error), "row %zu: %s", i, error);
    print(&sheet, text, sizeof text);
    cr_assert_str_eq(text, rows[i].cells, "row %zu: %s", i, text);
    sheet_free(&sheet);
  }
}

Test(sheet, what_is_refused) {
  static const struct {
    const char *bytes;
    size_t length;
    const char *error;
  } rows[] = {
      {BYTES(""), REFUSED_FILE ": the file is empty"},
      {BYTES("\n \n"), REFUSED_FILE ": the file is empty"},
      {BYTES("a,b\n1,\"2\n3\n"), REFUSED_FILE ":2: a quotation mark that is never closed"},
      {BYTES("a\n1,\"2\"3\n"), REFUSED_FILE ":2: expected a separator at character 6; "},
      {BYTES("a\n1,2\"3\n"), REFUSED_FILE ":2: expected a separator at character 4; "},
      {BYTES("a\nM\x81nchen\n"), REFUSED_FILE ": expected text in UTF-8, UTF-16 or Windows-1252"},
      {BYTES("a\nb\0c\n"), REFUSED_FILE ": expected text, but found a NUL byte"},
      {BYTES("a\0,\0b\0\n\0"), REFUSED_FILE ": expected text, but found a NUL byte, as in UTF-16 "},
  };
  struct sheet sheet;
  char error[256];
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    save(REFUSED_FILE, rows[i].bytes, rows[i].length);
    check_row(i, !sheet_read(REFUSED_FILE, &sheet, error, sizeof error));
    cr_assert_eq(strncmp(error, rows[i].error, strlen(rows[i].error)), 0, "row %zu: %s", i, error);
  }
  cr_assert_not(sheet_read(WSFCSIM_WORK "/no such file", &sheet, error, sizeof error));
  cr_assert_str_eq(error, WSFCSIM_WORK "/no such file: No such file or directory");
}

Test(sheet, columns) {
  struct sheet sheet;
  char error[256];
  save(COLUMNS_FILE, BYTES("Moves\nName,Memory (MB)\nSQL01\n"));
  cr_assert(sheet_read(COLUMNS_FILE, &sheet, error, sizeof error));
  cr_assert_eq(sheet_column(&sheet, "name"), SHEET_NO_COLUMN);
  sheet_head_at(&sheet, 1);
  cr_assert_eq(sheet_column(&sheet, "name"), 0);
  cr_assert_eq(sheet_column(&sheet, "memory (mb)"), 1);
  cr_assert_eq(sheet_column(&sheet, "memory"), SHEET_NO_COLUMN);
  cr_assert_str_eq(sheet_cell(&sheet, 2, 0), "SQL01");
  cr_assert_str_eq(sheet_cell(&sheet, 2, 1), ""); /* the row is shorter */
  sheet_free(&sheet);
}

/* What 1,234 means is seen from the other numbers of the table. */
Test(sheet, numbers) {
  static const struct {
    const char *others, *text;
    enum sheet_value value;
    double number;
  } rows[] = {
      {"", "", SHEET_EMPTY, 0},
      {"", "8", SHEET_VALUE, 8},
      {"", "-0.5", SHEET_VALUE, -0.5},
      {"", "1,5", SHEET_VALUE, 1.5},
      {"", "1.5e-3", SHEET_VALUE, 0.0015},
      {"", "0,125", SHEET_VALUE, 0.125},
      {"", "1,234.5", SHEET_VALUE, 1234.5},
      {"", "1.234,5", SHEET_VALUE, 1234.5},
      {"", "1,234,567", SHEET_VALUE, 1234567},
      {"", "1,234", SHEET_AMBIGUOUS, 0},
      {"2.5", "1,234", SHEET_VALUE, 1234},
      {"2,5", "1,234", SHEET_VALUE, 1.234},
      {"2,5|2.5", "1,234", SHEET_AMBIGUOUS, 0},
      {"", "1,23,4", SHEET_OTHER, 0},
      {"", "8 GB", SHEET_OTHER, 0},
      {"", "--1", SHEET_OTHER, 0},
      {"", "1.", SHEET_OTHER, 0},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct sheet sheet = {0};
    double number = 0;
    char others[32];
    snprintf(others, sizeof others, "%s", rows[i].others);
    for (char *one = strtok(others, "|"); one != NULL; one = strtok(NULL, "|"))
      sheet_learn(&sheet, one);
    check_row(i, sheet_number(&sheet, rows[i].text, &number) == rows[i].value);
    check_row(i, rows[i].value != SHEET_VALUE || fabs(number - rows[i].number) < 1e-9);
  }
}

Test(sheet, times) {
  static const struct {
    const char *others, *text;
    double seconds; /* since 2025-01-31 00:00; -1: none */
  } rows[] = {
      {"", "2025-01-31 16:57:53", 61073},
      {"", "2025-01-31T16:57:53.25Z", 61073.25},
      {"", "2025-01-31T16:57:53+02:00", 61073 - 7200},
      {"", "1/31/2025 4:57:53 PM", 61073},
      {"", "1/31/2025 4:57:53\u202FPM", 61073},
      {"", "1/31/2025 12:00:01 am", 1},
      {"", "31/1/2025 16:57:53", 61073},
      {"", "31.01.2025 16:57:53", 61073},
      {"", "01/31/2025 16:57:53.874", 61073.874},
      {"", "2/1/2025 00:00:00", 86400},
      {"31/1/2025 00:00:00", "1/2/2025 00:00:00", 86400},
      {"", "2025-01-31 4:57:53 p.m.", 61073},
      {"", "2025-01-31 16 h 57 min 53 s", 61073},
      {"", "2025. 01. 31. 16:57:53", 61073},
      {"", "2025. 1. 31. 오후 4:57:53", 61073},
      {"", "2025/1/31 上午12:00:01", 1},
      {"", "2025-01-31", -1},
      {"", "2025-13-31 00:00", -1},
      {"", "1/31/2025 13:00 PM", -1},
      {"", "yesterday", -1},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct sheet sheet = {0};
    int64_t microseconds = 0;
    sheet_learn(&sheet, rows[i].others);
    enum sheet_value value = sheet_time(&sheet, rows[i].text, &microseconds);
    check_row(i, value == (rows[i].seconds < 0 ? SHEET_OTHER : SHEET_VALUE));
    check_row(i, value != SHEET_VALUE ||
                     fabs((double)microseconds / 1e6 - 1738281600 - rows[i].seconds) < 1e-6);
  }
}
