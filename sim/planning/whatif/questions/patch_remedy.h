#ifndef SIM_PLANNING_WHATIF_QUESTIONS_PATCH_REMEDY_H
#define SIM_PLANNING_WHATIF_QUESTIONS_PATCH_REMEDY_H
/* Searches for the cheapest change after which every drain of an arm finds enough memory. */
#include "sim/planning/whatif/questions/inquiry.h"

void patch_remedy_advise(struct inquiry *inquiry, size_t arm);

#endif
