#ifndef SIM_SCENARIO_LANGUAGE_GAP_RECORD_H
#define SIM_SCENARIO_LANGUAGE_GAP_RECORD_H
/* The answers that were not modelled (docs/gaps.md). A record belongs to a process, a server or a
 * scenario, and never to a world, so that it changes no digest and outlives a cluster. */
#include "sim/text/text.h"
#include <stdint.h>

/* Further gaps are only counted, and longer texts are cut. */
enum { GAPS_MAX = 2000, GAP_KIND_ROOM = 32, GAP_TEXT_ROOM = 512 };

struct gap {
  char kind[GAP_KIND_ROOM];  /* command, parameter, property, ... */
  char name[GAP_TEXT_ROOM];  /* Get-VMVideo */
  char place[GAP_TEXT_ROOM]; /* where it was first met, as FILE:LINE; may be empty */
  uint64_t count;
  uint64_t excused; /* of these uses, those that the program itself allowed, or only lists */
};

/* Entries of these kinds are no gaps. They say that a stand-in was defined, or was used. */
#define GAP_STAND_IN      "stand-in"
#define GAP_USED_STAND_IN "used stand-in"

/* Nor is this: an error of a simulator's command that a script has displayed, and so not handled.
 */
#define GAP_DISPLAYED_ERROR "displayed error"

/* Nor is a failed line of a set-up (set_up.h). The entry's name is the line's output. A name cannot
 * contain a line feed, so each line of that output ends with U+2028. */
#define GAP_FAILED_SET_UP  "failed set-up"
#define GAP_LINE_SEPARATOR "\xE2\x80\xA8"

/* Nor is a fault that had not happened when its cluster ended.  The name says why. */
#define GAP_UNMET_FAULT "unmet fault"

/* Whether the kind is one of these three.  They are mistakes of a test, and no pattern allows them.
 */
bool gap_kind_is_error(const char *kind);

struct gap_record {
  struct gap *gaps; /* in the order in which they were first met */
  size_t count;
  uint64_t unlisted;            /* uses that found no room */
  struct gap_record *stand_ins; /* the entries about stand-ins, or NULL */
  struct gap_record *errors;    /* see gap_kind_is_error(); or NULL */
  bool has_migration_code;      /* no gap: a VM migration code was sent after level 2008 R2 */
};

/* Counts `count` uses. Names are compared without regard to case. `place` may be NULL. */
void gap_record_add(struct gap_record *record, const char *kind, const char *name,
                    const char *place, uint64_t count);

/* Excuses every use so far, so that a judge further out does not fail for it. */
void gap_record_excuse(struct gap_record *record);

/* `judged` is a copy of the gaps of `met`, with places.  This adds the uses that it lacks, or
 * erases it after `met` was erased.  `place` may be NULL. */
void gap_record_follow(struct gap_record *judged, const struct gap_record *met, const char *place,
                       bool are_excused);

/* Returns a gap, and after the last one NULL. Unlisted uses appear as one more gap, in `room`. */
const struct gap *gap_record_at(const struct gap_record *record, size_t index, struct gap *room);

/* Empties the record and frees its memory. */
void gap_record_clear(struct gap_record *record);

/* Between processes a record travels as lines: a count, a kind, a name and a place, separated by
 * tabs. Uses that are excused have a line of their own, which begins with "excused ". The line
 * GAP_LINE_CLEAR erases the gaps before it, and GAP_LINE_MIGRATION_CODE sets has_migration_code. */
#define GAP_LINE_CLEAR          "clear\n"
#define GAP_LINE_MIGRATION_CODE "migration code\n"
void gap_record_write(const struct gap_record *record, struct text *lines);

/* Applies the lines to the record. A line that cannot be read counts as an unlisted use, so that
 * damage never hides a gap. */
void gap_record_read(struct gap_record *record, const char *lines);

#endif
