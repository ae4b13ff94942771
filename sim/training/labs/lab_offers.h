#ifndef SIM_TRAINING_LABS_LAB_OFFERS_H
#define SIM_TRAINING_LABS_LAB_OFFERS_H
/* The faults, file shares and storage accounts that a lab offers with `permit faults`, `permit
 * shares` and `permit accounts`.  A lab without such a line offers all of them. */
#include "sim/scenario/language/words.h"
#include "sim/training/labs/lab_description.h"

/* These return false and set `error` if the command uses something that the lab does not offer. */
bool lab_offers_faults_of(const struct lab *lab, const struct words *command,
                          char error[LAB_ERROR_SIZE]);
bool lab_offers_shares_of(const struct lab *lab, const struct words *command,
                          char error[LAB_ERROR_SIZE]);
bool lab_offers_accounts_of(const struct lab *lab, const struct words *command,
                            char error[LAB_ERROR_SIZE]);

/* A path that is no share is offered only by a lab that accepts every share. */
bool lab_offers_share(const struct lab *lab, const char *path);
bool lab_offers_account(const struct lab *lab, const char *name);

#endif
