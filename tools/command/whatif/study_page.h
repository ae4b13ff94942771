#ifndef TOOLS_COMMAND_WHATIF_STUDY_PAGE_H
#define TOOLS_COMMAND_WHATIF_STUDY_PAGE_H
/* The parts of report.html before and after the study's JSON data.  tools/build/study_page.cmake
 * generates them from tools/command/whatif/study_page. */
#include <stddef.h>

extern const unsigned char study_page_head[], study_page_tail[];
extern const size_t study_page_head_size, study_page_tail_size;

#endif
