#ifndef SIM_WHATIF_QUESTIONS_PATCH_REMEDY_H
#define SIM_WHATIF_QUESTIONS_PATCH_REMEDY_H
/* Searches for the cheapest change after which every drain of an arm finds enough memory. */
#include "sim/whatif/questions/inquiry.h"

void patch_remedy_advise(struct inquiry *inquiry, size_t arm);

#endif
