#ifndef MODEL_STATE_FIXED_POINT_H
#define MODEL_STATE_FIXED_POINT_H
/* Integer mathematics that gives the same bits everywhere.  Q32.32 where a fraction is needed. */
#include <assert.h>
#include <stdbool.h>
#include <stdint.h>

#define FIXED_ONE ((int64_t)1 << 32)

/* a * b / c, rounded down, with a 128-bit product; UINT64_MAX where the result does not fit.
 * c must not be 0. */
uint64_t fixed_point_multiply_divide_wide(uint64_t a, uint64_t b, uint64_t c);

/* The same rounded up. */
uint64_t fixed_point_multiply_divide_up_wide(uint64_t a, uint64_t b, uint64_t c);

/* Whether 64 bits hold the product, as they nearly always do. */
static inline bool fixed_point_product_fits(uint64_t a, uint64_t b, uint64_t *product) {
#ifdef __GNUC__
  return !__builtin_mul_overflow(a, b, product);
#else
  *product = a * b;
  return a == 0 || *product / a == b;
#endif
}

static inline uint64_t fixed_point_multiply_divide(uint64_t a, uint64_t b, uint64_t c) {
  uint64_t product = 0;
  assert(c != 0);
  return fixed_point_product_fits(a, b, &product) ? product / c
                                                  : fixed_point_multiply_divide_wide(a, b, c);
}

static inline uint64_t fixed_point_multiply_divide_up(uint64_t a, uint64_t b, uint64_t c) {
  uint64_t product = 0;
  assert(c != 0);
  return fixed_point_product_fits(a, b, &product) ? product / c + (product % c != 0)
                                                  : fixed_point_multiply_divide_up_wide(a, b, c);
}

/* a * b / 2^64, rounded down. */
static inline uint64_t fixed_point_upper_product(uint64_t a, uint64_t b) {
#ifdef __SIZEOF_INT128__
  __extension__ typedef unsigned __int128 product; /* one instruction does it */
  return (uint64_t)((product)a * b >> 64);
#else
  uint64_t a1 = a >> 32, a0 = a & UINT32_MAX, b1 = b >> 32, b0 = b & UINT32_MAX;
  uint64_t middle = a1 * b0 + (a0 * b0 >> 32);
  uint64_t cross = a0 * b1 + (middle & UINT32_MAX);
  return a1 * b1 + (middle >> 32) + (cross >> 32);
#endif
}

/* The place of the lowest bit that is set. */
static inline unsigned fixed_point_lowest_bit(uint64_t x) {
  assert(x != 0);
#ifdef __GNUC__
  return (unsigned)__builtin_ctzll(x);
#else
  unsigned place = 0;
  while ((x >> place & 1) == 0)
    place++;
  return place;
#endif
}

/* floor(sqrt(x)) */
uint64_t fixed_point_square_root(uint64_t x);

/* log2 of a Q32.32 number above 0; the error is below 2^-28. */
int64_t fixed_point_log2(uint64_t x);

/* 2 to a Q32.32 exponent below 31, as Q32.32; the relative error is below 2^-26, below -32 it is 0.
 */
uint64_t fixed_point_exp2(int64_t x);

/* log2 of the gamma function of a Q32.32 number from 1 to 16; the error is below 2^-24. */
int64_t fixed_point_log2_gamma(int64_t x);

/* A normal variate (mean 0, deviation 1) as Q32.32 from two uniform 64-bit numbers in the unit
 * disc; false where they fall outside it and must be drawn again (Marsaglia's polar method). */
bool fixed_point_normal(uint64_t u, uint64_t v, int64_t *out);

/* exp(deviation * normal), Q32.32: a lognormal factor whose median is 1. */
uint64_t fixed_point_lognormal(int64_t deviation, int64_t normal);

#endif
