/* <inttypes.h> for clusapi-win32.  Its printf reads %lu as 32 bits, as Windows does, but glibc's
 * macros use that letter for 64 bits.  With the letter j they fit their types in both. */
#pragma GCC system_header
#include_next <inttypes.h>

#if defined __GLIBC__ && defined __LP64__
#undef __PRI64_PREFIX
#undef __PRIPTR_PREFIX
#define __PRI64_PREFIX  "j"
#define __PRIPTR_PREFIX "j"
#endif
