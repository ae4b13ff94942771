/* The help of the scenario language: it fits a screen, names everything, and its examples work. */
#include "sim/scenario/command_help.h"
#include "sim/scenario/commands/deed.h"
#include "sim/scenario/help_topics.h"
#include "sim/scenario/reading/hardware_reading.h"
#include "sim/scenario/session.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

enum { SCREEN_LINES = 40, SCREEN_COLUMNS = 80 };

static struct text shown;

static void free_shown(void) {
  text_free(&shown);
}

TestSuite(help, .fini = free_shown);

static const char *help_for(const char *command, const char *topic) {
  char line[128];
  struct words words;
  (void)snprintf(line, sizeof line, "help %s %s", command, topic);
  text_clear(&shown);
  cr_assert(words_begin(line, "help", &words));
  cr_expect(command_help_answer(&(struct own_commands){0}, &words, &shown), "%s is unknown", line);
  return text_get(&shown);
}

static void expect_one_screen(const char *command, const char *topic) {
  size_t lines = 0;
  for (const char *at = help_for(command, topic); *at != '\0'; at = strchr(at, '\n') + 1, lines++)
    cr_expect_leq(strcspn(at, "\n"), SCREEN_COLUMNS, "help %s %s is too wide", command, topic);
  cr_expect_leq(lines, SCREEN_LINES, "help %s %s has %zu lines", command, topic, lines);
}

static bool has_word(const char *text, const char *word, const char *ends) {
  for (const char *at = text; (at = strstr(at, word)) != NULL; at++)
    if (at > text && strchr(" \n", at[-1]) != NULL && strchr(ends, at[strlen(word)]) != NULL)
      return true;
  return false;
}

Test(help, every_topic_fits_a_screen) {
  expect_one_screen("", "");
  for (size_t i = 0; i < scenario_word_count(); i++) {
    const char *command = scenario_word_at(i).name, *topic = NULL;
    for (size_t k = 0; (topic = help_topic_name(command, k)) != NULL; k++)
      expect_one_screen(command, topic);
  }
}

Test(help, every_command_is_in_a_group) {
  const char *overview = help_for("", "");
  for (size_t i = 0; i < scenario_word_count(); i++) {
    struct scenario_word word = scenario_word_at(i);
    cr_expect(word.cmdlet || has_word(overview, word.name, " \n"),
              "add '%s' to a group in sim/scenario/command_help.c", word.name);
  }
}

/* The topics replace the usage line, so they must name each of its options. */
Test(help, every_option_is_explained) {
  static const char *const commands[] = {"host", "vm", "guest", "fault"};
  for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
    const struct scenario_word *command = scenario_word_find(commands[i]);
    const char *topic = NULL;
    text_clear(&shown);
    for (size_t k = 0; (topic = help_topic_name(command->name, k)) != NULL; k++)
      cr_assert(help_topic_add(&shown, command, topic));
    for (const char *at = command->usage; *at != '\0'; at += strspn(at, " [|")) {
      char key[64];
      size_t length = strcspn(at, " [|=");
      (void)snprintf(key, sizeof key, "%.*s", (int)length + 1, at);
      cr_expect(at[length] != '=' || strstr(text_get(&shown), key) != NULL,
                "explain '%s %s' in sim/scenario/help_topics.def", command->name, key);
      at += strcspn(at, " [|");
    }
  }
}

Test(help, every_fault_property_and_deed_is_explained) {
#define FAULT(kind, names, word, quantity, event, argument, repair)                                \
  cr_expect(has_word(help_for("fault", kind), kind, " "));
#define OR(kind, word, quantity, event, argument, repair)
#include "model/state/fault.def"
  for (int deed = 0; deed < DEED_COUNT; deed++)
    cr_expect(has_word(help_for("check", "deeds"), deed_word((enum deed)deed), " ,.\n"));
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    struct text names = {0};
    hardware_reading_list((enum object_kind)kind, &names);
    for (char *name = names.used > 0 ? strtok(names.bytes, ", ") : NULL; name != NULL;
         name = strtok(NULL, ", ")) {
      const char *topic = property_reading_kind_word((enum object_kind)kind);
      cr_expect(has_word(help_for("check", topic), name, " \n"),
                "explain %s in 'check %s' of sim/scenario/help_topics.def", name, topic);
    }
    text_free(&names);
  }
}

Test(help, the_examples_are_valid) {
  static const char *const lines[] = {
      "host NODE1 memory=64GiB",
      "host NODE2 memory=64GiB",
      "host NODE3 memory=64GiB",
      "network LAN bandwidth=10Gbit",
      "vm SQL01 on NODE1 memory=8GiB",
      "New-Cluster -Name LAB -Node NODE1,NODE2,NODE3",
      "Add-ClusterVirtualMachineRole SQL01",
#define TOPIC(command, name, title)
#define EXAMPLE(line, remark) line,
#define TERM(term, meaning)
#define PARAGRAPH(paragraph)
#define LINES(text)
#include "sim/scenario/help_topics.def"
  };
  char error[512] = "";
  struct session *session = session_open(&(struct scenario_options){0}, error, sizeof error);
  cr_assert_not_null(session, "%s", error);
  for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
    struct session_answer answer = session_run(session, lines[i], false);
    cr_expect(answer.ok && !answer.refused, "%s: %s", lines[i],
              answer.ok ? answer.output : answer.error);
  }
  session_close(session);
}
