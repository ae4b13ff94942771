#ifndef MODEL_STATE_INLINING_H
#define MODEL_STATE_INLINING_H
/* Hints for the few functions that every step runs through.  They change no result. */

#ifdef __GNUC__
/* What it calls becomes part of it: an object is looked up, and its index
 * asserted, once and not by every helper. */
#define FLATTENED __attribute__((flatten))
/* The rare part of a function, which would make the usual one save registers for it. */
#define OUT_OF_LINE __attribute__((noinline))
/* Its calls are kept away from the code that runs. */
#define COLD __attribute__((cold, noinline))
#else
#define COLD
#define FLATTENED
#define OUT_OF_LINE
#endif

#endif
