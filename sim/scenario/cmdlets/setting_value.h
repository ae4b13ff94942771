#ifndef SIM_SCENARIO_CMDLETS_SETTING_VALUE_H
#define SIM_SCENARIO_CMDLETS_SETTING_VALUE_H
/* The values of hardware settings as users write them. */
#include "model/hardware/hardware_edit.h"

enum { SETTING_EXPECTED_SIZE = 200, SETTING_VERSION_SIZE = 16 };

/* Parses a size of PowerShell, whose 4GB are 4GiB. */
bool setting_parse_size(const char *text, uint64_t *bytes);

/* Parses a number, size, boolean or choice.  Returns false if it is malformed or out of range. */
bool setting_parse(enum hardware_item item, const char *text, uint64_t *value);

/* Returns 0 unless the text has this many hexadecimal digits.  Dashes and colons are ignored. */
uint64_t setting_parse_address(const char *text, int digits);

/* Describes the valid values for an error message: "1 to 2048". */
const char *setting_expected(enum hardware_item item, char text[SETTING_EXPECTED_SIZE]);

/* "9.0" for 90; NULL for 0. */
const char *setting_version_text(uint32_t version, char text[SETTING_VERSION_SIZE]);

/* Gives the edit's new VM a version, or its host's default if `text` is NULL.  Returns false if the
 * host does not support it. */
bool setting_add_version(const struct cluster *cluster, struct hardware_edit *edit, uint32_t host,
                         const char *text);

#endif
