#ifndef SIM_PLANNING_IMPORT_PROCESSOR_MODEL_H
#define SIM_PLANNING_IMPORT_PROCESSOR_MODEL_H
/* Reads the product name of a server processor, such as "Intel(R) Xeon(R) Gold 6230 CPU". */
#include <stdbool.h>

struct processor_model {
  bool amd;
  unsigned generation; /* from 2 to 99, and higher for later ones of the vendor; 0 if unknown */
};

struct processor_model processor_model_read(const char *name);

#endif
