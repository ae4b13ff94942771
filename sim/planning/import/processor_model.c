#include "sim/planning/import/processor_model.h"
#include <string.h>

enum { XEON_5000 = 2, XEON_E = 20, XEON_SCALABLE = 40, EPYC = 2 };

struct processor_model processor_model_read(const char *name) {
  struct processor_model model = {.amd =
                                      strstr(name, "AMD") != NULL || strstr(name, "EPYC") != NULL};
  const char *number = name;
  while (*number != '\0' && strspn(number, "0123456789") == 0)
    number++;
  if (model.amd) { /* EPYC 7543 and 75F3 are of the third generation */
    if (strstr(name, "EPYC") != NULL && strcspn(number, " ") >= 4 &&
        strchr("123456789", number[3]) != NULL)
      model.generation = EPYC + (unsigned)(number[3] - '0');
  } else if (strstr(name, "Xeon") == NULL && strstr(name, "XEON") == NULL) {
    return model;
  } else if (number > name && number[-1] == 'E' && number[0] != '\0' &&
             number[1] == '-') { /* E5-2650 v2 */
    const char *version = strpbrk(number, "vV");
    bool numbered = version != NULL && strspn(version + 1, "0123456789") == 1;
    model.generation = XEON_E + (numbered ? (unsigned)(version[1] - '0') : 1);
  } else if (number > name && number[-1] != '-' &&
             strspn(number, "0123456789") == 4) {   /* Gold 6230 is the second, X5670 the sixth */
    bool is_xeon_6 = strstr(name, "(R) 6") != NULL; /* it has no Gold or Platinum in its name */
    model.generation = (number[-1] == ' ' ? XEON_SCALABLE : XEON_5000) +
                       (is_xeon_6 ? 6 : (unsigned)(number[1] - '0'));
  }
  return model;
}
