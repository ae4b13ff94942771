#include "model/state/fixed_point.h"
#include <stddef.h>

struct wide {
  uint64_t high, low;
};

static struct wide multiply(uint64_t a, uint64_t b) {
  return (struct wide){.high = fixed_point_upper_product(a, b), .low = a * b};
}

static unsigned leading_zeros(uint64_t x) {
  unsigned zeros = 0;
  for (unsigned half = 32; half > 0; half /= 2)
    if (x >> (64 - half) == 0) {
      zeros += half;
      x <<= half;
    }
  return zeros;
}

/* The next 32 bits of a quotient: of `*rest`, below d, with the next 32 bits of the dividend behind
 * it.  The upper half of d, whose highest bit is set, gives a first guess, at most two too large.
 */
static uint64_t next_digit(uint64_t *rest, uint64_t next, uint64_t d) {
  uint64_t d1 = d >> 32, d0 = d & UINT32_MAX;
  uint64_t digit = *rest / d1, left = *rest % d1;
  while (left <= UINT32_MAX && (digit > UINT32_MAX || digit * d0 > (left << 32 | next))) {
    digit--;
    left += d1;
  }
  *rest = (*rest << 32 | next) - digit * d; /* what is above 64 bits is 0 in the end */
  return digit;
}

/* Schoolbook long division with digits of 32 bits; the plain division serves whenever it can. */
static uint64_t divide(struct wide n, uint64_t d, uint64_t *remainder) {
  assert(d != 0 && n.high < d);
  if (n.high == 0) {
    *remainder = n.low % d;
    return n.low / d;
  }
  unsigned shift = leading_zeros(d);
  uint64_t rest = shift == 0 ? n.high : n.high << shift | n.low >> (64 - shift);
  uint64_t low = n.low << shift;
  uint64_t quotient = next_digit(&rest, low >> 32, d << shift) << 32;
  quotient |= next_digit(&rest, low & UINT32_MAX, d << shift);
  *remainder = rest >> shift;
  return quotient;
}

uint64_t fixed_point_multiply_divide_wide(uint64_t a, uint64_t b, uint64_t c) {
  assert(c != 0);
  struct wide product = multiply(a, b);
  uint64_t remainder = 0;
  if (product.high == 0)
    return product.low / c;
  return product.high >= c ? UINT64_MAX : divide(product, c, &remainder);
}

uint64_t fixed_point_multiply_divide_up_wide(uint64_t a, uint64_t b, uint64_t c) {
  assert(c != 0);
  struct wide product = multiply(a, b);
  uint64_t remainder = 0;
  if (product.high >= c)
    return UINT64_MAX;
  uint64_t quotient = divide(product, c, &remainder);
  return remainder != 0 && quotient != UINT64_MAX ? quotient + 1 : quotient;
}

uint64_t fixed_point_square_root(uint64_t x) {
  uint64_t root = 0, bit = (uint64_t)1 << 62;
  while (bit > x)
    bit >>= 2;
  for (; bit != 0; bit >>= 2) {
    if (x >= root + bit) {
      x -= root + bit;
      root = (root >> 1) + bit;
    } else {
      root >>= 1;
    }
  }
  return root;
}

int64_t fixed_point_log2(uint64_t x) {
  assert(x != 0);
  int64_t whole = 31;
  while ((x >> 63) == 0) {
    x <<= 1;
    whole--;
  }
  int64_t result = whole * FIXED_ONE;
  x >>= 32; /* 1.31 */
  for (int bit = 31; bit >= 0; bit--) {
    x = (x * x) >> 31;
    if (x >= (uint64_t)1 << 32) {
      x >>= 1;
      result += (int64_t)1 << bit;
    }
  }
  return result;
}

uint64_t fixed_point_exp2(int64_t x) {
  assert(x < 31 * FIXED_ONE);
  int64_t whole = x >= 0 ? x / FIXED_ONE : -((-x + FIXED_ONE - 1) / FIXED_ONE);
  uint64_t fraction = (uint64_t)(x - whole * FIXED_ONE);
  /* 2^(1/2), 2^(1/4), 2^(1/8) ... as 1.31 numbers: each is fixed_point_square_root() of the one
   * before.  The result is a 2.62 number. */
  static const uint32_t roots[32] = {
      0xB504F333, 0x9837F051, 0x8B95C1E3, 0x85AAC367, 0x82CD8698, 0x8164D1F3, 0x80B1ED4F,
      0x8058D7D2, 0x802C6436, 0x8016302E, 0x800B179B, 0x80058BAE, 0x8002C5CF, 0x800162E5,
      0x8000B172, 0x800058B8, 0x80002C5B, 0x8000162D, 0x80000B16, 0x8000058A, 0x800002C4,
      0x80000161, 0x800000B0, 0x80000057, 0x8000002B, 0x80000015, 0x8000000A, 0x80000004,
      0x80000001, 0x80000000, 0x80000000, 0x80000000};
  uint64_t result = (uint64_t)1 << 62;
  for (int i = 0; i < 32; i++)
    if ((fraction >> (31 - i)) & 1)
      result = (result >> 31) * roots[i] + ((result & INT32_MAX) * roots[i] >> 31);
  if (whole < -32)
    return 0;
  return whole <= 30 ? result >> (30 - whole) : result << (whole - 30);
}

/* a * b of Q32.32 numbers that are not negative. */
static int64_t product_of(int64_t a, int64_t b) {
  assert(a >= 0 && b >= 0);
  return (int64_t)fixed_point_multiply_divide((uint64_t)a, (uint64_t)b, (uint64_t)FIXED_ONE);
}

/* Stirling's series at x + 8, where its third term is below 2^-24, and back by
 * gamma(x + 1) = x gamma(x). */
int64_t fixed_point_log2_gamma(int64_t x) {
  const int64_t log2_e = 6196328019, half_log2_2pi = 5694044581; /* Q32.32 */
  int64_t steps = 0;
  assert(x >= FIXED_ONE && x <= 16 * FIXED_ONE);
  for (int i = 0; i < 8; i++, x += FIXED_ONE)
    steps += fixed_point_log2((uint64_t)x);
  int64_t twelfth = (int64_t)fixed_point_multiply_divide((uint64_t)FIXED_ONE, (uint64_t)FIXED_ONE,
                                                         12 * (uint64_t)x);
  int64_t cube = product_of(product_of(x, x), x) / FIXED_ONE * 360; /* its whole part is enough */
  int64_t series = twelfth - FIXED_ONE / cube;
  return product_of(x - FIXED_ONE / 2, fixed_point_log2((uint64_t)x)) - product_of(x, log2_e) +
         half_log2_2pi + product_of(series, log2_e) - steps;
}

bool fixed_point_normal(uint64_t u, uint64_t v, int64_t *out) {
  assert(out != NULL);
  /* Signed fractions in -1 .. 1 with 30 bits; s = x^2 + y^2 must lie inside the disc. */
  int64_t x = (int64_t)(u >> 33) - ((int64_t)1 << 30), y = (int64_t)(v >> 33) - ((int64_t)1 << 30);
  uint64_t s = (uint64_t)(x * x) + (uint64_t)(y * y); /* 4.60 */
  if (s == 0 || s >= (uint64_t)1 << 60)
    return false;
  /* -2 ln(s) / s = -2 ln(2) log2(s) / s */
  int64_t log = -fixed_point_log2((s >> 28) == 0 ? 1 : s >> 28);
  uint64_t numerator = fixed_point_multiply_divide((uint64_t)log, UINT64_C(5954088944), FIXED_ONE);
  uint64_t ratio = fixed_point_multiply_divide(numerator, (uint64_t)1 << 60, s);
  if (ratio >= (uint64_t)1 << 62)
    return false; /* s so near 0 that no other draw comes close to it */
  unsigned shift = 0;
  while (((ratio << shift) >> 62) == 0 && shift < 32)
    shift += 2;
  uint64_t factor = fixed_point_square_root(ratio << shift) << (16 - shift / 2); /* Q32.32 */
  uint64_t magnitude =
      fixed_point_multiply_divide((uint64_t)(x < 0 ? -x : x), factor, (uint64_t)1 << 30);
  *out = x < 0 ? -(int64_t)magnitude : (int64_t)magnitude;
  return true;
}

uint64_t fixed_point_lognormal(int64_t deviation, int64_t normal) {
  /* exp(d n) = 2 ^ (d n log2(e)) */
  bool negative = (deviation < 0) != (normal < 0);
  uint64_t product =
      fixed_point_multiply_divide((uint64_t)(deviation < 0 ? -deviation : deviation),
                                  (uint64_t)(normal < 0 ? -normal : normal), (uint64_t)FIXED_ONE);
  uint64_t exponent =
      fixed_point_multiply_divide(product, UINT64_C(6196328019), (uint64_t)FIXED_ONE);
  assert(exponent < 31 * (uint64_t)FIXED_ONE);
  return fixed_point_exp2(negative ? -(int64_t)exponent : (int64_t)exponent);
}
