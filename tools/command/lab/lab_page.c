/* wsfcsim lab page: one HTML file with the simulator, labs and sandboxes. */
#include "tools/command/lab/lab_page.h"
#include "model/state/digest.h"
#include "sim/scenario/default_cluster.h"
#include "sim/text/growing_array.h"
#include "tools/command/common/folder_listing.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/common/web_page.h"
#include "tools/command/lab/lab_actions.h"
#include "tools/command/lab/lab_course.h"
#include "tools/command/lab/page_sources.h"
#include "tools/command/subcommands.h"
#include <stdlib.h>
#include <string.h>

static const char sandbox_name[] = "sandbox";

/* Built parts, which follow the other sandboxes on a page with the whole built-in course. */
static const struct {
  const char *part, *title;
  const char *earlier_digest; /* up to 0.12.0, when its VMs had no switch */
} larger_sandboxes[] = {
    {"sandboxes/watch-a-migration.scn", NULL, "f38ffbbd4ca89414"},

    {"sandboxes/four-nodes.scn", NULL, "3891f9aea5e78cac"},

    {"sandboxes/two-sites.scn", NULL, "2c3f59ab1bf2db79"},

    {"sandboxes/spaces-direct.scn", NULL, "ecbf3855b114030d"},

    {"sandboxes/bare-hosts.scn", NULL, "a85e25039c500348"},

    {"sandboxes/sixteen-hosts.scn", "16 nodes and 400 VMs", "98d20c21576e28cb"}};

static bool page_out_of_memory(char error[LAB_ERROR_SIZE]) {
  snprintf(error, LAB_ERROR_SIZE, "out of memory");
  return false;
}

static bool add_scenario(struct page_sources *sources, const char *path, const char *title,
                         const char *earlier_digest, char error[LAB_ERROR_SIZE]) {
  struct scenario_file file;
  bool ok = scenario_file_read(path, &file, error, LAB_ERROR_SIZE) &&
            page_sources_add_scenario(sources, path, &file, title, earlier_digest, error);
  scenario_file_free(&file);
  return ok;
}

static bool add_default_cluster(struct page_sources *sources, char error[LAB_ERROR_SIZE]) {
  static const char text[] =
      DEFAULT_CLUSTER_SCENARIO "New-VMSwitch Production -NetAdapterName LAN "
                               "-ComputerName NODE1,NODE2 | Out-Null\n"
                               "Connect-VMNetworkAdapter SQL01 -SwitchName Production\n";
  struct scenario_file file;
  bool ok = scenario_file_parse(sandbox_name, text, strlen(text), &file, error, LAB_ERROR_SIZE) &&
            page_sources_add_scenario(sources, sandbox_name, &file, "Two nodes and one VM",
                                      "83d5512ab4d7823c", error);
  scenario_file_free(&file);
  return ok;
}

static bool add_labs(struct page_sources *sources, const struct lab_course *course,
                     char error[LAB_ERROR_SIZE]) {
  bool ok = true;
  for (size_t i = 0; ok && i < course->count; i++)
    ok = page_sources_add_lab(sources, lab_share(course->labs[i]), error);
  if (sources->title[0] == '\0')
    memcpy(sources->title, course->title, sizeof sources->title);
  return ok;
}

/* A trainer's file of the same name takes the place of one. */
static bool add_larger_sandboxes(struct page_sources *sources, char error[LAB_ERROR_SIZE]) {
  char path[FILE_PATH_SIZE];
  bool ok = true;
  for (size_t i = 0; ok && i < sizeof larger_sandboxes / sizeof larger_sandboxes[0]; i++)
    ok = page_sources_have(sources, larger_sandboxes[i].part) ||
         (web_page_find_part(larger_sandboxes[i].part, path, error, LAB_ERROR_SIZE) &&
          add_scenario(sources, path, larger_sandboxes[i].title, larger_sandboxes[i].earlier_digest,
                       error));
  return ok;
}

static bool add_built_in(struct page_sources *sources, char error[LAB_ERROR_SIZE]) {
  return add_labs(sources, sources->built_in, error) && add_default_cluster(sources, error) &&
         add_larger_sandboxes(sources, error);
}

static bool add_earlier_labs(struct page_sources *sources, char error[LAB_ERROR_SIZE]) {
  const struct lab_course *course = sources->built_in;
  struct lab_course earlier = {0};
  bool ok = lab_course_add_earlier(&earlier, error);
  for (size_t i = 0; ok && i < earlier.count; i++) {
    const struct lab *lab = earlier.labs[i];
    size_t at = lab_course_find(course, lab->name);
    if (lab_course_find_version(&earlier, lab->name, lab->digest) ==
        i) /* else it was only reworded */
      page_sources_add_earlier_lab(sources, lab, at < course->count ? course->labs[at] : NULL);
  }
  lab_course_free(&earlier);
  return ok;
}

/* --- a trainer's files --- */

struct given_file {
  struct text path;
  struct scenario_file file;
  bool in_folder; /* it was not named itself */
};

struct given_files {
  struct given_file *items;
  size_t count;
};

static bool read_file(struct given_files *files, const char *path, bool in_folder,
                      char error[LAB_ERROR_SIZE]) {
  struct text copy = {0};
  struct given_file *grown = array_with_one_more(files->items, files->count, sizeof *grown);
  if (grown == NULL)
    return page_out_of_memory(error);
  files->items = grown;
  text_add(&copy, path);
  struct given_file *given = &grown[files->count++];
  *given = (struct given_file){.path = copy, .in_folder = in_folder};
  return copy.failed ? page_out_of_memory(error)
                     : scenario_file_read(path, &given->file, error, LAB_ERROR_SIZE);
}

static bool read_folder(struct given_files *files, const char *folder, char error[LAB_ERROR_SIZE]) {
  struct string_list paths = {0};
  size_t before = files->count;
  const char *problem = folder_list(folder, &paths);
  bool ok = true;
  for (const char *path = NULL; ok && (path = string_list_next(&paths, path)) != NULL;)
    if (path_has_scenario_suffix(path) && file_identify(path).type == FILE_IS_REGULAR)
      ok = read_file(files, path, true, error);
  string_list_free(&paths);
  if (problem == NULL && files->count == before && ok)
    problem = "no lab or scenario (*.scn) in this folder";
  if (problem != NULL)
    snprintf(error, LAB_ERROR_SIZE, "%s: %s", folder, problem);
  return ok && problem == NULL;
}

static bool add_operand(struct page_sources *sources, struct given_files *files, const char *path,
                        char error[LAB_ERROR_SIZE]) {
  size_t first = files->count;
  if (!(file_identify(path).type == FILE_IS_FOLDER ? read_folder(files, path, error)
                                                   : read_file(files, path, false, error)))
    return false;
  while (first < files->count && !lab_has_task(&files->items[first].file))
    first++;
  struct lab_course course = {0};
  bool ok = first == files->count ||
            (lab_course_add_path(&course, path, error) && add_labs(sources, &course, error));
  lab_course_free(&course);
  return ok;
}

static bool includes(const struct scenario_file *file, struct file_identity wanted) {
  for (size_t i = 0; i < file->included_count; i++)
    if (file_is_same(file_identify(file->included[i].path), wanted) ||
        includes(&file->included[i], wanted))
      return true;
  return false;
}

/* A file in a folder that another one includes is a part of that one. It may not run alone, and it
 * may show the cause of a fault. */
static bool is_sandbox(const struct given_files *files, const struct given_file *given) {
  struct file_identity identity = file_identify(text_get(&given->path));
  for (size_t i = 0; given->in_folder && i < files->count; i++)
    if (includes(&files->items[i].file, identity))
      return false;
  return !lab_has_task(&given->file);
}

/* The page's first scenario is "sandbox", which a trainer's sandbox.scn replaces. */
static bool add_sandboxes(struct page_sources *sources, const struct given_files *files, bool first,
                          char error[LAB_ERROR_SIZE]) {
  bool ok = true;
  for (size_t i = 0; ok && i < files->count; i++) {
    const struct given_file *given = &files->items[i];
    if (page_source_is_named(text_get(&given->path), sandbox_name) == first &&
        is_sandbox(files, given))
      ok = page_sources_add_scenario(sources, text_get(&given->path), &given->file, NULL, NULL,
                                     error);
  }
  return ok;
}

static bool add_given(struct page_sources *sources, const struct lab_options *options,
                      char error[LAB_ERROR_SIZE]) {
  struct given_files files = {0};
  bool ok = true;
  for (size_t i = 0; ok && i < options->operand_count; i++)
    ok = add_operand(sources, &files, options->operands[i], error);
  ok = ok && add_sandboxes(sources, &files, true, error) &&
       (sources->scenario_count > 0 || add_default_cluster(sources, error)) &&
       add_sandboxes(sources, &files, false, error) &&
       (sources->built_in_count < sources->built_in->count || add_larger_sandboxes(sources, error));
  for (size_t i = 0; i < files.count; i++) {
    scenario_file_free(&files.items[i].file);
    text_free(&files.items[i].path);
  }
  free(files.items);
  return ok;
}

/* --- the pages --- */

bool lab_page_for_server(struct text *html, struct text *policy, char *error, size_t room) {
  char problem[LAB_ERROR_SIZE];
  struct lab_course built_in = {0};
  struct page_sources sources = {.with_solutions = true, .untried = true, .built_in = &built_in};
  bool ok = lab_course_add_built_in(&built_in, problem) && add_built_in(&sources, problem);
  if (!ok)
    snprintf(error, room, "%s", problem);
  ok = ok && web_page_for_server(page_sources_all(&sources), html, policy, error, room);
  page_sources_free(&sources);
  lab_course_free(&built_in);
  return ok;
}

/* Returns "NAME TITLE".  Browsers keep the work of an examination under its name.  That does not
 * depend on the labs' texts, so that a corrected page continues the work. */
static const char *name_exam(const struct page_sources *sources, const char *out,
                             struct text *exam) {
  const char *file = path_base_name(out);
  uint64_t digest = digest_text(digest_text(DIGEST_START, file), sources->title);
  text_format(exam, "%016llx ",
              (unsigned long long)digest_number(digest, sources->digest_of_lab_names));
  if (sources->title[0] != '\0')
    text_format(exam, "%s (%s)", sources->title, file);
  else
    text_add(exam, file);
  return text_get(exam);
}

int lab_page(const struct lab_options *options) {
  char error[LAB_ERROR_SIZE + OUTPUT_ERROR_SIZE];
  struct lab_course built_in = {0};
  struct page_sources sources = {.with_solutions = !options->no_solutions,
                                 .exam = options->exam,
                                 .grades_solutions = options->operand_count > 0,
                                 .built_in = &built_in};
  struct text html = {0}, exam = {0};
  if (options->out == NULL)
    return complain("lab page: expected --out FILE, as in --out labs.html");
  bool ok = lab_course_add_built_in(&built_in, error) &&
            (options->operand_count == 0 ? add_built_in(&sources, error) &&
                                               (options->exam || add_earlier_labs(&sources, error))
                                         : add_given(&sources, options, error)) &&
            web_page_for_file(page_sources_all(&sources), sources.title,
                              options->exam ? name_exam(&sources, options->out, &exam) : NULL,
                              &html, error, sizeof error) &&
            output_write(options->out, &web_page_output, &html, error);
  if (ok) /* the page itself may go to standard output */
    print_format(stderr, "Wrote %s: %zu %s and %zu %s, %zu kB. Open it in a browser.\n",
                 options->out, sources.lab_count, sources.lab_count == 1 ? "lab" : "labs",
                 sources.scenario_count,
                 sources.scenario_count == 1 ? "practice cluster" : "practice clusters",
                 (html.used + 999) / 1000);
  text_free(&html);
  text_free(&exam);
  page_sources_free(&sources);
  lab_course_free(&built_in);
  return ok ? EXIT_AS_EXPECTED : complain("%s", error);
}
