/* disk: a disk of the shared storage, with its partitions. */
#include "sim/scenario/language/scenario_state.h"
#include <string.h>

#define ALL_FREE UINT64_MAX /* disk_complete() */

static const char expected[] =
    "size=SIZE, signature=N, guid=GUID, gpt, partition, letter=, label=, filesystem= or free=SIZE";

static bool bad(struct scenario *scenario, const struct word *word, const char *sentence) {
  return scenario_bad(scenario, word->column, "'%s': %s", word->text, sentence);
}

/* signature=, guid= and gpt. */
static bool take_identity(struct scenario *scenario, const struct word *word, struct disk_id *id,
                          bool *taken) {
  const char *guid = scenario_value(word, "guid");
  uint64_t signature = 0;
  if (guid != NULL || strcmp(word->text, "gpt") == 0) {
    *taken = id->gpt = true;
    return guid == NULL || object_guid_read(guid, id->guid) ||
           bad(scenario, word, "expected a GUID such as 3f2504e0-4f89-41d3-9a0c-0305e82c3301");
  }
  if (!scenario_quantity(scenario, word, "signature", QUANTITY_COUNT, &signature, taken))
    return false;
  if (*taken && (signature == 0 || signature > UINT32_MAX))
    return bad(scenario, word, "expected a number from 1 to 0xFFFFFFFF");
  id->signature = *taken ? (uint32_t)signature : id->signature;
  return true;
}

static bool take_letter(struct scenario *scenario, const struct word *word, const char *text,
                        struct disk_partition *partition) {
  char letter = (char)(text[0] >= 'a' && text[0] <= 'z' ? text[0] - 'a' + 'A' : text[0]);
  bool one = letter != '\0' && (text[1] == '\0' || strcmp(text + 1, ":") == 0);
  partition->letter = letter;
  return (one && letter >= 'A' && letter <= 'Z' && letter != 'C') ||
         bad(scenario, word, "expected a drive letter such as S; C is the system disk's");
}

static bool take_file_system(struct scenario *scenario, const struct word *word, const char *text,
                             struct disk_partition *partition) {
  for (unsigned i = 0; i < FILE_SYSTEM_COUNT; i++)
    if (object_name_is(text, disk_file_system_name((enum disk_file_system)i))) {
      partition->file_system = (enum disk_file_system)i;
      return true;
    }
  return bad(scenario, word, "expected NTFS, ReFS, FAT32, exFAT or RAW");
}

static bool take_label(struct scenario *scenario, const struct word *word, const char *text,
                       struct disk_partition *partition) {
  if (text[0] != '\0' && object_name_check(text, DISK_LABEL_UNITS_MAX) != NULL)
    return bad(scenario, word, "expected a label of at most 32 characters");
  memcpy(partition->label, text, strlen(text) + 1);
  return true;
}

/* Parses a partition's options other than size=. */
static bool take_partition(struct scenario *scenario, const struct word *word,
                           struct disk_partition *partition, bool *taken) {
  typedef bool taker(struct scenario *, const struct word *, const char *, struct disk_partition *);
  static const struct {
    const char *key;
    taker *take;
  } keys[] = {{"letter", take_letter}, {"label", take_label}, {"filesystem", take_file_system}};
  for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
    const char *value = scenario_value(word, keys[i].key);
    if (value != NULL) {
      *taken = true;
      return keys[i].take(scenario, word, value, partition);
    }
  }
  return scenario_quantity(scenario, word, "free", QUANTITY_BYTES, &partition->free, taken);
}

static bool is_described(const struct disk_partition *partition) {
  return partition->letter != 0 || partition->label[0] != '\0' || partition->free != ALL_FREE ||
         partition->file_system != FILE_SYSTEM_NTFS;
}

/* Without the word `partition`, partition options describe one partition that fills the disk. */
static bool take_word(struct scenario *scenario, const struct word *word, struct disk *disk,
                      bool *parted) {
  bool taken = false;
  if (strcmp(word->text, "partition") == 0) {
    if (!*parted && is_described(&disk->partitions[0]))
      return bad(scenario, word, "must precede the options of the first partition");
    if (*parted && disk->partition_count == DISK_PARTITIONS_MAX)
      return bad(scenario, word, "a disk has at most 16 partitions");
    disk->partition_count += *parted;
    disk->partitions[disk->partition_count - 1].free = ALL_FREE;
    *parted = true;
    return true;
  }
  struct disk_partition *last = &disk->partitions[disk->partition_count - 1];
  if (!scenario_quantity(scenario, word, "size", QUANTITY_BYTES,
                         *parted ? &last->size : &disk->size, &taken) ||
      (!taken && !take_identity(scenario, word, &disk->id, &taken)) ||
      (!taken && !take_partition(scenario, word, last, &taken)))
    return false;
  return taken || scenario_bad(scenario, word->column, "'%s': expected %s", word->text, expected);
}

/* Reports an error and returns false if the partitions do not fit. */
static bool fits(struct scenario *scenario, const struct words *words, const struct disk *disk) {
  uint64_t room = disk_room(disk);
  for (uint32_t i = 0; i < disk->partition_count; i++) {
    if (disk->partitions[i].size == 0 && i + 1 < disk->partition_count)
      return scenario_bad(scenario, words->word[0].column,
                          "partition %u has no size=; only the last one takes the rest of the disk",
                          i + 1);
    if (disk->partitions[i].size > room || room == 0)
      return scenario_bad(scenario, words->word[0].column,
                          "the partitions do not fit on the disk: %llu bytes are available",
                          (unsigned long long)disk_room(disk));
    uint64_t size = disk->partitions[i].size == 0 ? room : disk->partitions[i].size;
    if (disk->partitions[i].free != ALL_FREE && disk->partitions[i].free > size)
      return scenario_bad(scenario, words->word[0].column,
                          "partition %u has %llu bytes; free= cannot exceed that", i + 1,
                          (unsigned long long)size);
    room -= size;
  }
  return true;
}

bool command_disk(struct scenario *scenario, const struct words *words) {
  struct disk disk = {.partition_count = 1};
  uint64_t number = 0;
  bool parted = false;
  if (words->count < 2 || !quantity_parse(words->word[1].text, QUANTITY_COUNT, &number) ||
      number == 0 || number > DISK_NUMBER_MAX)
    return scenario_bad(scenario, words->word[words->count < 2 ? 0 : 1].column,
                        "expected disk NUMBER size=SIZE, with a number from 1 to %d; 0 is the "
                        "system disk of each host",
                        DISK_NUMBER_MAX);
  disk.number = (uint32_t)number;
  disk.partitions[0].free = ALL_FREE;
  for (size_t i = 2; i < words->count; i++)
    if (!take_word(scenario, &words->word[i], &disk, &parted))
      return false;
  if (disk.size == 0)
    return scenario_bad(scenario, words->word[1].column, "expected size=SIZE");
  if (disk.id.gpt && disk.id.signature != 0)
    return scenario_bad(scenario, words->word[0].column,
                        "a disk has a signature= or a guid=, not both");
  if (!fits(scenario, words, &disk) || !scenario_need_world(scenario))
    return false;
  uint32_t status = world_define_disk(scenario->world, &disk);
  if (status == WIN32_OBJECT_ALREADY_EXISTS)
    return scenario_bad(scenario, words->word[1].column,
                        "another disk has this number, signature, GUID or drive letter");
  return status == WIN32_SUCCESS || scenario_refused(scenario, &words->word[1], status);
}
