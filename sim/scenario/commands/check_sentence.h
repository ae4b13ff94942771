#ifndef SIM_SCENARIO_COMMANDS_CHECK_SENTENCE_H
#define SIM_SCENARIO_COMMANDS_CHECK_SENTENCE_H
/* A check in words for a trainee. These functions take the words of a check command and need no
 * cluster. */
#include "sim/scenario/language/words.h"
#include "sim/text/text.h"

/* Appends what the check requires, without a full stop: "NODE1 is Up". An invalid check is given
 * in its own words. */
void check_sentence(const struct words *check, struct text *sentence);

/* A limit is met when the lab begins, and cannot be met again once it is broken. Every other check
 * is a goal. */
bool check_is_limit(const struct words *check);

/* The text of a trailing `as "TEXT"`, or NULL. An author uses it to hide the cause of a problem, so
 * a trainee sees neither the command of such a check nor the value that it found. */
const char *check_own_sentence(const struct words *check);

/* The number of words before `as "TEXT"`. */
size_t check_word_count(const struct words *check);

enum { CHECK_CONDITION_WORDS = 5 }; /* while|unless KIND NAME PROPERTY VALUE */

/* `ever`, `never` and `held` can end with `after EVENT` or `before EVENT`, and then with
 * conditions.  These return the number of words before the conditions, and before all clauses.  For
 * other checks they are check_word_count(). */
size_t check_order_count(const struct words *check);
size_t check_claim_count(const struct words *check);

/* Writes the EVENT of `after` or `before` as the check "check ever EVENT", whose texts stay those
 * of `check`.  Returns false if there is no such clause. */
bool check_order_event(const struct words *check, struct words *event);

#endif
