/* Settings from measured migrations: what is read from each kind of file, whether known settings
 * come back, and how well a measured run predicts others. */
#include "sim/planning/calibrate/calibration.h"
#include "sim/planning/calibrate/measured_file.h"
#include "sim/planning/calibrate/migration_replay.h"
#include "sim/planning/calibrate/statistics.h"
#include "tests/support/test.h"
#include <math.h>
#include <stdio.h>
#include <string.h>

#define MEASURED WSFCSIM_SOURCE "/tests/vectors/measured/"
#define GIB      (1024.0 * 1024 * 1024)
#define MIB      (1024.0 * 1024)

static bool near(double value, double wanted, double part) {
  return fabs(value - wanted) <= part * fabs(wanted) + 1e-9;
}

static void read_file(const char *path, struct measurements *measurements) {
  char error[512] = "";
  *measurements = (struct measurements){0};
  cr_assert(measured_file_read(path, measurements, error, sizeof error), "%s", error);
}

/* Tests run side by side: each has a file of its own. */
static bool read_text(const char *path, const char *text, struct measurements *measurements,
                      char *error, size_t room) {
  FILE *file = fopen(path, "wb");
  cr_assert_not_null(file);
  fputs(text, file);
  cr_assert_eq(fclose(file), 0);
  *measurements = (struct measurements){0};
  return measured_file_read(path, measurements, error, room);
}

/* 10 Gbit/s; SQL01 uses 20 GiB and dirties 300 MiB a second, WEB01 uses 5 GiB.  One file counts the
 * pages of a pass down, the other one shows each pass as a whole, with decimal commas. */
Test(calibration, counters) {
  static const char *const files[] = {MEASURED "counters.csv", MEASURED "counters-de.csv"};
  for (size_t i = 0; i < 2; i++) {
    struct measurements measurements;
    struct calibration calibration;
    read_file(files[i], &measurements);
    cr_assert_eq(measurements.count, 2);
    cr_assert_str_eq(text_get(&measurements.notes), "");
    cr_assert(calibration_make(&measurements, NULL, NULL, &calibration));
    const struct calibrated_machine *sql = calibration_machine(&calibration, "sql01");
    const struct calibrated_machine *web = calibration_machine(&calibration, "WEB01");
    check_row(i, calibration.rate_source == RATE_FROM_COUNTERS);
    check_row(i, near(calibration.rate, 1.175e9, 0.001));
    check_row(i, sql != NULL && near(sql->used, 20 * GIB, 0.01));
    check_row(i, sql != NULL && near(sql->dirty_factor, 300 * MIB, 0.01) && sql->dirty_power == 1);
    check_row(i, web != NULL && near(web->used, 5 * GIB, 0.1));
    calibration_free(&calibration);
    measurements_free(&measurements);
  }
}

/* The texts of several languages and spellings, and what they say. */
Test(calibration, events) {
  static const struct {
    const char *lines;
    double total, copy, blackout, rest;
    unsigned passes;
  } rows[] = {
      {"22508,1/31/2025 4:57:53 PM,Brownout of 'V': 19.43 seconds; memory passes: 3.\n"
       "22509,1/31/2025 4:57:53 PM,Blackout of 'V': 0.9 seconds; dirty pages: 1000.\n"
       "22507,1/31/2025 4:57:54 PM,The live migration of 'V' succeeded in 23.5 seconds.\n",
       23.5, 19.43, 0.9, 4096000, 3},
      {"20415,31.01.2025 16:57:53,\"\u201EV\u201C (ID 0E0D-9432): 0,9 Sekunden\"\n"
       "22507,31.01.2025 16:57:54,\"\u201EV\u201C: 23,5 Sekunden\"\n",
       23.5, UNKNOWN, 0.9, UNKNOWN, 0},
      {"22508,2025-01-31 16:57:53,\"Machine \"\"V\"\": 19430\u00A0ms\"\n", UNKNOWN, 19.43, UNKNOWN,
       UNKNOWN, 0},
      {"22507,2025-01-31 16:57:53,La migration de l'ordinateur virtuel 'V' a pris 12 secondes.\n",
       12, UNKNOWN, UNKNOWN, UNKNOWN, 0},
      {"22507,2025-01-31 16:57:53,L'ordinateur «\u00A0V\u00A0» : 12 secondes\n", 12, UNKNOWN,
       UNKNOWN, UNKNOWN, 0},
      {"22507,2025-01-31 16:57:53,仮想マシン'V'の移行時間は12.5秒でした\n", 12.5, UNKNOWN, UNKNOWN,
       UNKNOWN, 0},
      {"20415,2025-01-31 16:57:53,'V' 0.9 วินาที (VMID 22222222-AAAA)\n", UNKNOWN, UNKNOWN, 0.9,
       UNKNOWN, 0},
      {"20415,2025-01-31 16:57:53,'V': 0.9 seconds\n20413,2025-01-31 16:57:12,'V' to 'hv2'\n", 41,
       UNKNOWN, 0.9, UNKNOWN, 0},
      /* The first attempt failed. */
      {"20413,2025-01-31 16:50:00,'V'\n20413,2025-01-31 16:57:12,'V'\n20417,2025-01-31 "
       "16:57:53,'V': 2 s\n",
       41, UNKNOWN, 2, UNKNOWN, 0},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct measurements measurements;
    char text[1024], error[512] = "";
    snprintf(text, sizeof text, "Id,TimeCreated,Message\n%s", rows[i].lines);
    cr_assert(
        read_text(WSFCSIM_WORK "/measured_events.csv", text, &measurements, error, sizeof error),
        "row %zu: %s", i, error);
    cr_assert_eq(measurements.count, 1);
    const struct measurement *one = measurements.items;
    check_row(i, strcmp(one->machine, "V") == 0);
    check_row(i, near(one->total, rows[i].total, 0));
    check_row(i, near(one->copy, rows[i].copy, 0));
    check_row(i, near(one->blackout, rows[i].blackout, 0));
    check_row(i, near(one->rest, rows[i].rest, 0));
    check_row(i, one->passes == rows[i].passes);
    measurements_free(&measurements);
  }
}

/* The line of docs/planning/calibrate.md exports fields, which need no message. */
Test(calibration, event_fields) {
  struct measurements measurements;
  char error[512] = "";
  cr_assert(read_text(WSFCSIM_WORK "/measured_fields.csv",
                      "TimeCreated,Id,Field0,Field2,Message\n"
                      "2025-01-31T16:57:12.5000000Z,20413,Bob's 2,hv2,\n"
                      "2025-01-31T16:57:53.0000000Z,20415,Bob's 2,0.9,\n",
                      &measurements, error, sizeof error),
            "%s", error);
  cr_assert_eq(measurements.count, 1);
  cr_assert_str_eq(measurements.items[0].machine, "Bob's 2");
  cr_assert(near(measurements.items[0].total, 40.5, 1e-6));
  cr_assert(near(measurements.items[0].blackout, 0.9, 0));
  measurements_free(&measurements);
}

/* Blackouts without durations are reproduced, below and above the blackout goal. */
Test(calibration, blackouts_alone) {
  struct measurements measurements;
  struct calibration calibration;
  char error[512] = "";
  cr_assert(
      read_text(WSFCSIM_WORK "/measured_blackouts.csv",
                "Id,TimeCreated,Message\n20415,2025-01-31 16:00:00,'A': 0.3 s\n"
                "20415,2025-01-31 17:00:00,'B': 0.7 s\n20417,2025-01-31 18:00:00,'C': 1.5 s\n",
                &measurements, error, sizeof error),
      "%s", error);
  cr_assert(calibration_make(&measurements, NULL, NULL, &calibration));
  cr_assert_eq(calibration.machine_count, 3);
  for (size_t i = 0; i < 3; i++) {
    struct replayed again = {.machine = calibration.machines[i]};
    cr_assert(replay(&calibration, &again));
    cr_assert(near(again.blackout, measurements.items[i].blackout, 0.03), "%zu: %g s", i,
              again.blackout);
  }
  calibration_free(&calibration);
  measurements_free(&measurements);
}

/* What is wrong with a file is said with its line: the first two end the reading, the others leave
 * out a migration. */
Test(calibration, bad_input) {
  static const struct {
    const char *text;
    size_t left;      /* migrations that can be used; SIZE_MAX: the file is refused */
    const char *says; /* behind the file's name */
  } rows[] = {
      {"machine,seconds\nV,soon\n", SIZE_MAX, ":2: seconds 'soon': expected a number"},
      {"name,size\nV,1\n", SIZE_MAX, ":1: expected a header: "},
      {"machine,seconds\n,5\n", SIZE_MAX, ":2: expected the name of a VM"},
      {"machine,seconds\n\"V\nW\",5\n", SIZE_MAX, ":2: expected the name of a VM"},
      {"machine,seconds,memory\nV,5,8\n", SIZE_MAX, ":2: memory '8': expected a size"},
      {"machine,seconds\nV,-5\n", SIZE_MAX, ":2: seconds '-5': expected a duration"},
      {"machine,seconds\nV,1:2\n", SIZE_MAX, ":2: seconds '1:2': expected seconds, or "},
      {"machine,seconds,blackout\nV,5,6\nW,5,1\n", 1,
       ":2: V: a blackout of 6 s is longer than the migration; skipped"},
      {"machine,seconds,blackout\nV,5,5\nW,5,1\n", 1, ":2: V: a blackout of 5 s is as long as "},
      {"machine,seconds\nV,14.119\n", 1,
       ":2: seconds '14.119' is read as a number with three decimals"},
      {"Id,TimeCreated,Message\n20413,2025-01-31 16:57:53,'V' begins\n", 0,
       ":2: V: this migration has no event of its end"},
      {"Id,TimeCreated,Message\n20415,2025-01-31 16:57:53,\n20415,2025-01-31 17:57:53,'V': 1 s\n",
       1,
       ":2: event 20415: expected a text with the VM name in quotation marks and a number of "
       "seconds, found ''; skipped"},
      {"Id,TimeCreated,Message\n20415,2025-01-31 16:57:53,\n", SIZE_MAX,
       ":2: event 20415: expected"},
      {"Id,TimeCreated,Message\n4624,2025-01-31 16:57:53,An account\n", SIZE_MAX,
       ":1: no live migration events"},
      {"(PDH-CSV 4.0),\\\\H\\Hyper-V VM Live Migration(V)\\Transfer Pass: Number,"
       "\\\\H\\Hyper-V VM Live Migration(V)\\Memory Walker: Uncompressed Bytes Sent\n"
       "01/31/2025 21:00:01,1,1000000\n01/31/2025 21:00:02,1,2000000\n01/31/2025 "
       "21:00:50,4,3000000\n",
       0, ":4: V: values are missing before this line, including whole passes; skipped"},
      {"(PDH-CSV 4.0),\\\\H\\Hyper-V VM Live Migration(V)\\Transfer Pass: Number,"
       "\\\\H\\Hyper-V VM Live Migration(V)\\Memory Walker: Uncompressed Bytes Sent\n"
       "01/31/2025 21:00:01,1,1000000\n01/31/2025 20:00:02,1,2000000\n",
       0, ":3: V: the time goes backwards here"},
  };
  static const char path[] = WSFCSIM_WORK "/measured_badly.csv";
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct measurements measurements;
    char error[512] = "";
    bool good = read_text(path, rows[i].text, &measurements, error, sizeof error);
    const char *said = good ? text_get(&measurements.notes) : error;
    check_row(i, good == (rows[i].left != SIZE_MAX));
    check_row(i, !good || measurements.count == rows[i].left);
    cr_assert(strncmp(said, path, strlen(path)) == 0 &&
                  strncmp(said + strlen(path), rows[i].says, strlen(rows[i].says)) == 0,
              "row %zu: %s", i, said);
    measurements_free(&measurements);
  }
}

/* Two that left a host at the same time had half its network each. */
Test(calibration, migrations_at_once) {
  struct measurements measurements;
  char error[512] = "";
  cr_assert(
      read_text(WSFCSIM_WORK "/measured_at_once.csv",
                "machine,started,seconds\nA,2025-01-31 16:00:00,100\nB,2025-01-31 16:00:00,100\n"
                "C,2025-01-31 17:00:00,50\n",
                &measurements, error, sizeof error));
  cr_assert_eq(measurements.count, 3);
  cr_assert(near(measurements.items[0].share, 0.5, 1e-9));
  cr_assert(near(measurements.items[1].share, 0.5, 1e-9));
  cr_assert(near(measurements.items[2].share, 1, 1e-9));
  measurements_free(&measurements);
}

/* Half of the time alone, half of it with half the network. */
Test(calibration, migrations_that_overlap) {
  struct measurements measurements;
  char error[512] = "";
  cr_assert(
      read_text(WSFCSIM_WORK "/measured_overlap.csv",
                "machine,started,seconds\nA,2025-01-31 16:00:00,40\nB,2025-01-31 16:00:20,80\n",
                &measurements, error, sizeof error));
  cr_assert(near(measurements.items[0].share, 0.75, 1e-9));
  cr_assert(near(measurements.items[1].share, 0.875, 1e-9));
  cr_assert_not_null(strstr(text_get(&measurements.notes), ":2: A: the first of 2 migrations"));
  measurements_free(&measurements);
}

struct only {
  size_t index;
};

static bool is_the_one(const void *context, size_t index) {
  return ((const struct only *)context)->index == index;
}

/* Seven runs each of two PostgreSQL guests (github.com/LordWicked/live-migration-thesis-code, MIT):
 * settings made from one run predict the others of its guest. */
Test(calibration, one_run_predicts_the_others) {
  struct measurements measurements;
  double misses[(size_t)14 * 6];
  size_t count = 0;
  read_file(MEASURED "postgresql.csv", &measurements);
  cr_assert_eq(measurements.count, 14);
  for (struct only one = {0}; one.index < 14; one.index++) {
    const struct measurement *source = &measurements.items[one.index];
    struct calibration calibration;
    cr_assert(calibration_make(&measurements, is_the_one, &one, &calibration));
    cr_assert_eq(calibration.migrations, 1);
    struct replayed again = {.machine = *calibration_machine(&calibration, source->machine)};
    cr_assert(replay(&calibration, &again));
    cr_assert(near(again.total, source->total, 0.005), "run %zu: %g s", one.index, again.total);
    for (size_t i = 0; i < 14; i++)
      if (i != one.index && strcmp(measurements.items[i].machine, source->machine) == 0)
        misses[count++] = fabs(again.total / measurements.items[i].total - 1);
    calibration_free(&calibration);
  }
  cr_assert_eq(count, (size_t)14 * 6);
  cr_assert_lt(statistics_median(misses, count), 0.03);
  measurements_free(&measurements);
}
