#include "sim/scenario/language/option_spelling.h"
#include "sim/text/characters.h"
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const struct unit_spelling {
  enum quantity quantity;
  unsigned factor;
  const char *words; /* in any case */
  const char *unit;
} unit_spellings[] = {
    {QUANTITY_BYTES, 1, "M MB MiB megabyte megabytes", "MiB"},
    {QUANTITY_BYTES, 1, "G GB GiB gigabyte gigabytes", "GiB"},
    {QUANTITY_BYTES, 1, "T TB TiB terabyte terabytes", "TiB"},
    {QUANTITY_BYTES, 1, "% percent", "%"}, /* a reserve can be a share of the memory */
    {QUANTITY_BIT_RATE, 1, "M Mb Mb/s Mbit Mbit/s Mbps", "Mbit"},
    {QUANTITY_BIT_RATE, 1, "G Gb Gb/s GbE GigE Gbit Gbit/s Gbps gigabit", "Gbit"},
    {QUANTITY_DURATION, 1, "s sec secs second seconds", "s"},
    {QUANTITY_DURATION, 1, "min mins minute minutes", "min"},
    {QUANTITY_DURATION, 1, "h hr hrs hour hours", "h"},
    {QUANTITY_DURATION, 1, "d day days", "d"},
    {QUANTITY_DURATION, 7, "w week weeks", "d"},
    {QUANTITY_DURATION, 30, "month months", "d"},
    {QUANTITY_DURATION, 365, "y yr yrs year years", "d"},
    {QUANTITY_PERCENT, 1, "% percent", "%"},
    {QUANTITY_FACTOR, 1, ":1 x", ""}};

struct typed_number {
  uint64_t digits, scale; /* the number is digits / scale */
  int decimals;
};

/* Returns the text after the number, or NULL if there is none. */
static const char *take_typed_number(const char *text, struct typed_number *number) {
  enum { DIGITS_MAX = 12 };
  size_t whole = strspn(text, "0123456789");
  size_t decimals =
      text[whole] == '.' || text[whole] == ',' ? strspn(text + whole + 1, "0123456789") : 0;
  bool may_be_thousands = text[whole] == ',' && decimals == 3; /* 1,024 GB */
  if (whole + decimals == 0 || whole + decimals > DIGITS_MAX || may_be_thousands)
    return NULL;
  size_t length = whole + (decimals > 0 ? 1 + decimals : 0);
  *number = (struct typed_number){.scale = 1, .decimals = (int)decimals};
  for (size_t i = 0; i < length; i++) {
    if (i == whole)
      continue;
    number->digits = number->digits * 10 + (uint64_t)(text[i] - '0');
    number->scale *= i > whole ? 10 : 1;
  }
  return text + length;
}

/* Returns NULL if the word is no unit of this quantity. */
static const struct unit_spelling *find_unit_spelling(enum quantity quantity, const char *word) {
  static const struct unit_spelling no_unit = {QUANTITY_FACTOR, 1, "", ""};
  if (word[0] == '\0')
    return quantity == QUANTITY_FACTOR ? &no_unit : NULL;
  /* GB/s are bytes, but GBit are bits. */
  if (quantity == QUANTITY_BIT_RATE && word[1] == 'B' && text_lower(word[2]) != 'i')
    return NULL;
  for (size_t i = 0; i < sizeof unit_spellings / sizeof unit_spellings[0]; i++)
    if (unit_spellings[i].quantity == quantity && utf8_is_listed(word, unit_spellings[i].words))
      return &unit_spellings[i];
  return NULL;
}

const char *option_respell(enum quantity quantity, const char *typed,
                           char spelling[OPTION_SPELLING_SIZE]) {
  struct typed_number number;
  uint64_t value = 0;
  if (quantity_parse(typed, quantity, &value))
    return typed;
  const char *rest = take_typed_number(typed + (typed[0] == '+'), &number);
  const struct unit_spelling *row =
      rest != NULL ? find_unit_spelling(quantity, rest + strspn(rest, " ")) : NULL;
  if (row == NULL)
    return typed;
  value = number.digits * row->factor;
  if (number.decimals == 0)
    (void)snprintf(spelling, OPTION_SPELLING_SIZE, "%" PRIu64 "%s", value, row->unit);
  else
    (void)snprintf(spelling, OPTION_SPELLING_SIZE, "%" PRIu64 ".%0*" PRIu64 "%s",
                   value / number.scale, number.decimals, value % number.scale, row->unit);
  return spelling;
}
