#include "sim/engine/transfer.h"
#include "model/machines/vm_migration.h"
#include "model/state/fixed_point.h"
#include "model/state/inlining.h"
#include "sim/engine/random_stream.h"
#include <assert.h>
#include <string.h>

enum { SECOND = 1000000 };

static uint64_t time_for(uint64_t bytes, uint64_t rate) {
  if (bytes == 0)
    return 0;
  uint64_t time = rate == 0 ? TRANSFER_NEVER : fixed_point_multiply_divide_up(bytes, SECOND, rate);
  return time < TRANSFER_LONGEST ? time : TRANSFER_NEVER;
}

static uint64_t later(uint64_t at, uint64_t duration) {
  return duration >= TRANSFER_NEVER - at ? TRANSFER_NEVER : at + duration;
}

static uint64_t noise(const struct transfer *transfer, const struct guest_memory *guest,
                      uint32_t round) {
  if (guest->noise == 0)
    return FIXED_ONE;
  return random_stream_lognormal(transfer->noise_seed, RANDOM_DIRTY_MEMORY, transfer->noise_key,
                                 transfer_noise_draw(transfer->attempt, round), guest->noise);
}

/* The most bytes that may be left for the blackout. */
static uint64_t most_left(const struct transfer *transfer) {
  return fixed_point_multiply_divide(transfer->rate, transfer->blackout_goal, SECOND);
}

/* The first rounds have the places they had when 30 were the most: what was saved then goes on as
 * it would have. */
uint64_t transfer_noise_draw(uint32_t attempt, uint32_t round) {
  enum { FIRST = 31 };
  assert(round <= TRANSFER_ROUNDS_MAX);
  return round < FIRST
             ? (uint64_t)attempt * FIRST + round
             : (UINT64_C(1) << 40) + (uint64_t)attempt * (TRANSFER_ROUNDS_MAX + 1) + round;
}

void transfer_copy(struct transfer *to, const struct transfer *from) {
  static const struct transfer nothing;
  if (from == NULL)
    from = &nothing;
  if (to->attempt == 0 && from->attempt == 0)
    return; /* both are zero, and may lie in memory that nobody has touched */
  memcpy(to, from,
         offsetof(struct transfer, rounds) + (from->round_count + 1) * sizeof from->rounds[0]);
}

bool transfer_has_begun(const struct transfer *transfer) {
  return transfer->round_count > 0 || transfer->rounds[0].ended_at != 0;
}

void transfer_begin(struct transfer *transfer, const struct guest_memory *guest, uint64_t now) {
  assert(transfer->stage == TRANSFER_IDLE);
  assert(transfer->round_cap >= 1 && transfer->round_cap <= TRANSFER_ROUNDS_MAX);
  transfer->stage = TRANSFER_COPIES;
  transfer->rate = 0;
  transfer->round_count = 1;
  transfer->rounds[0] = (struct transfer_round){
      .started_at = now, .ended_at = TRANSFER_NEVER, .bytes = guest_memory_first_pass(guest)};
  transfer->segment_round = 0;
  transfer->segment_at = now;
  transfer->segment_done = 0;
}

/* Plans from the segment on: when its round ends, what the guest dirtied meanwhile, and so forth
 * until a round leaves little enough or the cap is reached. */
static OUT_OF_LINE void plan_rounds(struct transfer *transfer, const struct guest_memory *guest) {
  uint32_t k = transfer->segment_round;
  uint64_t at = transfer->segment_at, left = transfer->rounds[k].bytes - transfer->segment_done;
  uint64_t enough = most_left(transfer), planned = 0;
  for (uint32_t i = 0; i <= k; i++)
    planned += transfer->rounds[i].bytes;
  for (;; k++) {
    struct transfer_round *round = &transfer->rounds[k], *next = &transfer->rounds[k + 1];
    round->ended_at = later(at, time_for(left, transfer->rate));
    transfer->round_count = k + 1;
    *next = (struct transfer_round){.started_at = TRANSFER_NEVER, .ended_at = TRANSFER_NEVER};
    if (round->ended_at == TRANSFER_NEVER)
      return;
    next->bytes = guest_memory_dirtied(guest, round->ended_at - round->started_at,
                                       noise(transfer, guest, k + 1));
    if (k + 1 >= transfer->round_cap || next->bytes <= enough)
      break;
    next->started_at = round->ended_at;
    at = round->ended_at;
    left = next->bytes;
    planned += left;
  }
  transfer->planned = planned;
}

/* plan_rounds() for a guest that dirties along a line.  Each round waits for the one before, so its
 * two divisions are multiplications here, by fractions of 2^64.  False, with nothing done,
 * where the numbers are too large or too small for that. */
static bool plan_rounds_on_line(struct transfer *transfer, struct dirty_line line) {
  struct transfer_round *round = &transfer->rounds[transfer->segment_round];
  const struct transfer_round *cap = &transfer->rounds[transfer->round_cap];
  const uint64_t rate = transfer->rate, enough = most_left(transfer);
  uint64_t at = transfer->segment_at, lasted = at - round->started_at, planned = 0;
  uint64_t left = round->bytes - transfer->segment_done;
  if (line.rate == 0 || rate <= SECOND || at >= TRANSFER_LONGEST ||
      (left | line.most | lasted | rate | line.rate) >= UINT64_C(1) << 40)
    return false;
  const uint64_t time_per_byte = UINT64_MAX / rate * SECOND; /* a little too small */
  /* Too large by at most 2^-64: over less than 2^41 us that stays below a millionth of a byte. */
  const uint64_t whole = line.rate / SECOND, rest = line.rate % SECOND;
  const uint64_t part = UINT64_MAX / SECOND * rest + (UINT64_MAX % SECOND + 1) * rest / SECOND + 1;
  for (const struct transfer_round *before = transfer->rounds; before <= round; before++)
    planned += before->bytes;
  for (;; lasted = 0) {
    uint64_t takes = fixed_point_upper_product(left, time_per_byte) + 1;
    if (takes * rate - left * SECOND >= rate) /* seldom: it is not the quotient rounded up */
      takes = (left * SECOND + rate - 1) / rate;
    round->ended_at = at += takes;
    left = (lasted + takes) * whole + fixed_point_upper_product(lasted + takes, part);
    left = left < line.most ? left : line.most;
    round++;
    round->bytes = left;
    if (round >= cap || left <= enough)
      break;
    round->started_at = at;
    planned += left;
  }
  round->started_at = round->ended_at = TRANSFER_NEVER;
  transfer->round_count = (uint32_t)(round - transfer->rounds);
  transfer->planned = planned;
  return true;
}

/* All memory can be sent with the guest stopped: no round comes before. */
static void plan_none(struct transfer *transfer) {
  transfer->round_count = 0;
  transfer->planned = 0;
  transfer->rounds[0].ended_at = TRANSFER_NEVER;
}

/* What has arrived stays so, at whatever rate something could flow now. */
static void plan_rest(struct transfer *transfer) {
  struct transfer_round *rest = &transfer->rounds[transfer->round_count];
  if (rest->ended_at <= transfer->segment_at)
    return;
  assert(transfer->segment_done <= rest->bytes);
  rest->ended_at =
      later(transfer->segment_at, time_for(rest->bytes - transfer->segment_done, transfer->rate));
}

void transfer_set_rate(struct transfer *transfer, const struct guest_memory *guest, uint64_t now,
                       uint64_t rate) {
  assert(transfer->stage != TRANSFER_IDLE);
  uint64_t done = 0;
  uint32_t round = transfer_round_at(transfer, now, &done);
  transfer->segment_round = round;
  transfer->segment_at = now;
  transfer->segment_done = done;
  transfer->rate = rate;
  if (transfer->stage == TRANSFER_ENDS)
    plan_rest(transfer);
  else if (round == 0 && !transfer->live_pass_required && now == transfer->rounds[0].started_at &&
           transfer->rounds[0].bytes <= most_left(transfer))
    plan_none(transfer);
  else if (!plan_rounds_on_line(transfer, guest_memory_line(guest)))
    plan_rounds(transfer, guest);
}

void transfer_send_rest(struct transfer *transfer, uint64_t now) {
  assert(transfer->stage == TRANSFER_COPIES);
  transfer->stage = TRANSFER_ENDS;
  transfer->rounds[transfer->round_count].started_at = now;
  transfer->segment_round = transfer->round_count;
  transfer->segment_at = now;
  transfer->segment_done = 0;
  plan_rest(transfer);
}

uint32_t transfer_round_at(const struct transfer *transfer, uint64_t now, uint64_t *done) {
  uint32_t k = transfer->segment_round;
  uint32_t last = transfer->round_count;
  if (transfer->stage == TRANSFER_COPIES && last > 0)
    last--;
  assert(done != NULL && now >= transfer->segment_at);
  while (k < last && transfer->rounds[k].ended_at <= now)
    k++;
  const struct transfer_round *round = &transfer->rounds[k];
  uint64_t from = k == transfer->segment_round ? transfer->segment_at : round->started_at;
  uint64_t before = k == transfer->segment_round ? transfer->segment_done : 0;
  if (now >= round->ended_at) {
    *done = round->bytes;
  } else {
    *done = before + fixed_point_multiply_divide(now - from, transfer->rate, SECOND);
    if (*done > round->bytes)
      *done = round->bytes;
  }
  return k;
}

uint64_t transfer_bytes_at(const struct transfer *transfer, uint64_t now) {
  uint64_t done = 0;
  uint32_t round = transfer_round_at(transfer, now, &done);
  for (uint32_t i = 0; i < round; i++)
    done += transfer->rounds[i].bytes;
  return done;
}

uint32_t transfer_progress_at(const struct transfer *transfer, uint64_t now) {
  uint64_t sent = transfer_bytes_at(transfer, now);
  assert(transfer->stage == TRANSFER_COPIES);
  if (sent == 0 || transfer->planned == 0) /* no plan has come to an end yet */
    return 0;
  if (sent >= transfer->planned)
    return MIGRATION_PROGRESS_COPIED;
  return (uint32_t)fixed_point_multiply_divide(sent, MIGRATION_PROGRESS_COPIED, transfer->planned);
}
