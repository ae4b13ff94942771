/* Compiles and links only if the documented headers still have their released declarations
 * (docs/development/releasing.md).  The tables include each header just before its rows.
 *
 * PROTOTYPE(name, result, (parameters))
 * MEMBER(structure, member, type)   an array is recorded by its first element
 * CONSTANT(name, value)
 * AT_LEAST(name, value)             a limit that may grow
 * NAME(name)                        a constant whose value may change
 * TYPE(type) */
#include <stdarg.h>
#include <stdbool.h>

#define EXPECT(condition, name) _Static_assert(condition, name " has changed");
#define HAS_TYPE(object, type)  _Generic(&(object), __typeof__(type) * : true, default : false)

/* The pointer makes the linker look for the function. */
#define PROTOTYPE(name, result, parameters)                                                        \
  EXPECT(HAS_TYPE(name, result parameters), #name)                                                 \
  __typeof__(name) *const linked_##name = name;
#define MEMBER(structure, member, type)                                                            \
  EXPECT(HAS_TYPE(((structure *)0)->member, type), #member " of " #structure)
#define CONSTANT(name, value) EXPECT((name) == (value), #name)
#define AT_LEAST(name, value) EXPECT((name) >= (value), #name)
#define NAME(name)            EXPECT(sizeof(name) > 0, #name)
#define TYPE(type)            EXPECT(sizeof(type *) > 0, #type)

#include "tests/package/documented_own.def"
#include "tests/package/documented_windows.def"

int main(void) {
  return 0;
}
