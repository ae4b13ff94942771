#include "sim/training/labs/lab_offers.h"
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include <stdio.h>
#include <string.h>

/* Of what is offered, in a line such as "permit faults ...". */
enum { FIRST_OFFERED = 2 };

static bool refuse(const struct lab_commands *permits, const char *what, const char *prefix,
                   char error[LAB_ERROR_SIZE]) {
  struct text list = {.bytes = NULL};
  struct words permit;
  for (size_t i = 0; i < permits->count; i++) {
    if (!words_begin(permits->items[i]->text, "permit", &permit) ||
        words_is(&permit, FIRST_OFFERED, "none"))
      continue;
    text_format(&list, "%s%s", list.used > 0 ? "; " : "; it offers only: ", prefix);
    for (size_t k = FIRST_OFFERED; k < permit.count; k++)
      text_format(&list, "%s%s", k > FIRST_OFFERED ? " " : "", permit.word[k].text);
  }
  snprintf(error, LAB_ERROR_SIZE, "this lab does not offer %s%s", what,
           list.used > 0 ? text_get(&list) : ", nor any other");
  text_free(&list);
  return false;
}

/* --- faults --- */

/* Whether each name of a list such as NODE1,NODE2 matches one of the patterns. */
static bool are_among(const char *names, const char *patterns) {
  char name[NAME_BYTES_MAX], pattern[NAME_BYTES_MAX];
  for (const char *at = names;; at += strcspn(at, ",") + 1) {
    bool found = false;
    snprintf(name, sizeof name, "%.*s", (int)strcspn(at, ","), at);
    for (const char *in = patterns; !found; in += strcspn(in, ",") + 1) {
      snprintf(pattern, sizeof pattern, "%.*s", (int)strcspn(in, ","), in);
      found = object_text_is_utf8(name) && object_text_is_utf8(pattern) &&
              name_pattern_matches(pattern, name);
      if (strchr(in, ',') == NULL)
        break;
    }
    if (!found || strchr(at, ',') == NULL)
      return found;
  }
}

/* The permit's words are the first words of the fault.  `swapped` exchanges its two names. */
static bool begins_with(const struct words *fault, const struct words *permit, bool swapped) {
  for (size_t i = FIRST_OFFERED; i < permit->count; i++) {
    size_t at = i - FIRST_OFFERED + 1;
    if (swapped && (at == 2 || at == 3))
      at = 5 - at;
    bool implies_cut = at == 4 && words_is(permit, i, "cut") && !words_is(fault, at, "mended");
    if (!implies_cut &&
        (at >= fault->count || !are_among(fault->word[at].text, permit->word[i].text)))
      return false;
  }
  return true;
}

bool lab_offers_faults_of(const struct lab *lab, const struct words *command,
                          char error[LAB_ERROR_SIZE]) {
  struct words permit;
  /* `fault none` is no fault, and has a permit of its own. */
  if (lab->faults.count == 0 || !words_is(command, 0, "fault") || words_is(command, 1, "none"))
    return true;
  bool is_symmetric = words_is(command, 1, "link") || words_is(command, 1, "partition");
  for (size_t i = 0; i < lab->faults.count; i++)
    if (words_begin(lab->faults.items[i]->text, "permit", &permit) &&
        (begins_with(command, &permit, false) ||
         (is_symmetric && begins_with(command, &permit, true))))
      return true;
  return refuse(&lab->faults, "this fault", "fault ", error);
}

/* --- shares --- */

/* Copies \\SERVER\SHARE without the server's domain.  Returns false if the path is no share. */
static bool share_of(const char *path, char share[NAME_BYTES_MAX]) {
  if (strncmp(path, "\\\\", 2) != 0)
    return false;
  const char *server = path + 2, *name = server + strcspn(server, "\\");
  bool is_address = server[0] >= '0' && server[0] <= '9';
  name += *name != '\0';
  snprintf(share, NAME_BYTES_MAX, "\\\\%.*s\\%.*s", (int)strcspn(server, is_address ? "\\" : ".\\"),
           server, (int)strcspn(name, "\\'\";,}"), name);
  return true;
}

bool lab_offers_share(const struct lab *lab, const char *path) {
  char share[NAME_BYTES_MAX], offered[NAME_BYTES_MAX];
  struct words permit;
  if (lab->shares.count == 0 || !share_of(path, share))
    return lab->shares.count == 0;
  for (size_t i = 0; i < lab->shares.count; i++)
    if (words_begin(lab->shares.items[i]->text, "permit", &permit) &&
        share_of(permit.word[FIRST_OFFERED].text, offered) && object_text_is_utf8(share) &&
        object_text_is_utf8(offered) && name_pattern_matches(offered, share))
      return true;
  return false;
}

bool lab_offers_shares_of(const struct lab *lab, const struct words *command,
                          char error[LAB_ERROR_SIZE]) {
  char what[NAME_BYTES_MAX + 16], share[NAME_BYTES_MAX];
  for (size_t i = 0; i < command->count; i++) {
    const char *text = command->word[i].text;
    /* A hash table can name several shares. */
    for (const char *at = text; (at = strstr(at, "\\\\")) != NULL; at += 2) {
      bool begins_path = at == text || strchr("='\", ", at[-1]) != NULL;
      if (!begins_path || lab_offers_share(lab, at) || !share_of(at, share))
        continue;
      snprintf(what, sizeof what, "the share %s", share);
      return refuse(&lab->shares, what, "", error);
    }
  }
  return true;
}

/* --- storage accounts --- */

bool lab_offers_account(const struct lab *lab, const char *name) {
  struct words permit;
  for (size_t i = 0; i < lab->accounts.count; i++)
    if (words_begin(lab->accounts.items[i]->text, "permit", &permit) &&
        !words_is(&permit, FIRST_OFFERED, "none") && object_text_is_utf8(name) &&
        object_text_is_utf8(permit.word[FIRST_OFFERED].text) &&
        name_pattern_matches(permit.word[FIRST_OFFERED].text, name))
      return true;
  return lab->accounts.count == 0;
}

/* Returns the text that begins with the account which this word introduces, or NULL.  AccountName
 * is a parameter of Set-ClusterQuorum, and for Set-ClusterParameter a name or a key of a table. */
static const char *account_after(const struct words *command, size_t cmdlet, size_t at) {
  static const char key[] = "AccountName";
  char typed[sizeof key];
  const char *text = command->word[at].text, *cmdlet_name = command->word[cmdlet].text;
  size_t next = at + 1;
  if (object_name_is(cmdlet_name, "Set-ClusterQuorum") && text[0] == '-') {
    size_t length = strcspn(text + 1, ":");
    const char *meant = scenario_parameter_meant(cmdlet_name, text + 1);
    if (meant == NULL || strcmp(meant, key) != 0)
      return NULL;
    if (text[1 + length] == ':' && text[2 + length] != '\0')
      return text + 2 + length;
  } else if (!object_name_is(cmdlet_name, "Set-ClusterParameter")) {
    return NULL;
  } else if (object_name_is(text, key)) {
    next += next < command->count && command->word[next].text[0] == '-'; /* -Value */
  } else {
    for (const char *in = text; *(in += strspn(in, "@{; '\"")) != '\0'; in += strcspn(in, ";")) {
      snprintf(typed, sizeof typed, "%s", in);
      if (object_name_is(typed, key) && strchr(in, '=') != NULL)
        return strchr(in, '=') + strspn(strchr(in, '='), "= '\"");
    }
    return NULL;
  }
  return next < command->count && command->word[next].text[0] != '-' ? command->word[next].text
                                                                     : NULL;
}

bool lab_offers_accounts_of(const struct lab *lab, const struct words *command,
                            char error[LAB_ERROR_SIZE]) {
  char what[NAME_BYTES_MAX + 32], name[NAME_BYTES_MAX];
  for (size_t i = 1, cmdlet = 0; lab->accounts.count > 0 && i < command->count; i++) {
    if (words_is(command, i - 1, "|"))
      cmdlet = i;
    const char *account = i > cmdlet ? account_after(command, cmdlet, i) : NULL;
    if (account == NULL)
      continue;
    snprintf(name, sizeof name, "%.*s", (int)strcspn(account, "'\";} "), account);
    snprintf(what, sizeof what, "the storage account %s", name);
    if (!lab_offers_account(lab, name))
      return refuse(&lab->accounts, what, "", error);
  }
  return true;
}
