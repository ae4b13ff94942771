#ifndef TOOLS_COMMAND_LAB_BUILT_IN_LABS_H
#define TOOLS_COMMAND_LAB_BUILT_IN_LABS_H
/* The texts of the course, in its order. tools/build/built_in_labs.cmake generates them. */
#include <stddef.h>

struct built_in_lab {
  const char *name;
  const unsigned char *bytes;
  size_t size;
};

extern const struct built_in_lab built_in_labs[];
extern const size_t built_in_lab_count;

/* The released texts of labs that have since been changed, renamed or removed, newest first. They
 * come from the folder "earlier". The last row has no name. */
extern const struct built_in_lab earlier_labs[];

#endif
