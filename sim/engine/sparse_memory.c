#ifndef _DEFAULT_SOURCE
#define _DEFAULT_SOURCE /* for madvise() */
#endif
#include "sim/engine/sparse_memory.h"
#include <stdint.h>
#include <stdlib.h>
#ifdef __linux__
#include <sys/mman.h>
#endif

/* With transparent huge pages, the kernel would clear 2 MiB for each array that is touched. */
static void avoid_huge_pages(unsigned char *block, size_t size) {
#ifdef __linux__
  enum { PAGE_MAX = 64 << 10, HUGE_PAGE = 2 << 20 }; /* the range must begin with a page */
  if (size >= HUGE_PAGE)
    (void)madvise(block + -(uintptr_t)block % PAGE_MAX, size - PAGE_MAX, MADV_NOHUGEPAGE);
#else
  (void)block;
  (void)size;
#endif
}

void *sparse_memory_allocate(size_t size) {
  unsigned char *block = calloc(1, size);
  if (block != NULL)
    avoid_huge_pages(block, size);
  return block;
}
