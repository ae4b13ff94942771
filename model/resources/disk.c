#include "model/resources/disk.h"
#include "model/properties/property_list.h"
#include "model/properties/stored_property.h"
#include "model/state/digest.h"
#include "model/storage/pool_volume.h"
#include <string.h>

_Static_assert((int)DISK_RECORD_MAX == (int)PROPERTY_VALUE_MAX, "a record is a stored value");

#define MIB UINT64_C(0x100000)

enum { FIRST_LETTER = 'E', LAST_LETTER = 'Z' }; /* of disks that a scenario does not describe */

const char *disk_file_system_name(enum disk_file_system file_system) {
  static const char *const names[] = {"NTFS", "ReFS", "FAT32", "exFAT", "RAW"};
  assert((unsigned)file_system < FILE_SYSTEM_COUNT);
  return names[file_system];
}

enum { QUORUM_BYTES = 50000000 };

uint32_t disk_quorum_partition(const struct disk *disk) {
  uint32_t found = DISK_PARTITIONS_MAX;
  for (uint32_t i = 0; i < disk->partition_count; i++)
    if (disk->partitions[i].file_system == FILE_SYSTEM_NTFS &&
        disk->partitions[i].size >= QUORUM_BYTES &&
        (found == DISK_PARTITIONS_MAX || disk->partitions[i].size < disk->partitions[found].size))
      found = i;
  return found;
}

uint32_t disk_letters(const struct disk *disk) {
  uint32_t letters = 0;
  for (uint32_t i = 0; i < disk->partition_count; i++)
    if (disk->partitions[i].letter != 0)
      letters |= UINT32_C(1) << (disk->partitions[i].letter - 'A');
  return letters;
}

/* --- layout --- */

/* Where the first partition begins: behind the reserved one of a GPT disk. */
static uint64_t first_offset(const struct disk *disk) {
  return disk->id.gpt ? 16 * MIB : MIB;
}

uint64_t disk_room(const struct disk *disk) {
  uint64_t taken = first_offset(disk) + (disk->id.gpt ? MIB : 0); /* the backup GPT */
  return disk->size > taken ? disk->size - taken : 0;
}

/* Computes partition numbers, offsets and volume GUIDs. False if the partitions do not fit. */
static bool lay_out(struct disk *disk) {
  uint64_t offset = first_offset(disk), room = disk_room(disk);
  uint64_t key = disk->id.gpt ? digest_text(DIGEST_START, disk->id.guid)
                              : digest_number(DIGEST_START, disk->id.signature);
  for (uint32_t i = 0; i < disk->partition_count; i++) {
    struct disk_partition *partition = &disk->partitions[i];
    if (partition->size == 0 || partition->size > room || partition->free > partition->size)
      return false;
    partition->number = i + 1 + disk->id.gpt;
    partition->offset = offset;
    offset += partition->size;
    room -= partition->size;
    object_guid_write(digest_number(key, partition->number), partition->volume);
  }
  return true;
}

void disk_complete(const struct cluster *cluster, struct disk *disk) {
  uint64_t key =
      digest_number(digest_text(digest_number(DIGEST_START, cluster->seed), "disk"), disk->number);
  uint64_t room = disk_room(disk);
  if (disk->id.gpt && disk->id.guid[0] == '\0')
    object_guid_write(key, disk->id.guid);
  if (!disk->id.gpt && disk->id.signature == 0)
    disk->id.signature = (uint32_t)key | 1;
  for (uint32_t i = 0; i < disk->partition_count; i++) {
    struct disk_partition *partition = &disk->partitions[i];
    if (partition->size == 0 && i + 1 == disk->partition_count)
      partition->size = room;
    if (partition->free > partition->size)
      partition->free = partition->size;
    room = partition->size < room ? room - partition->size : 0;
  }
}

/* --- records --- */

enum { RECORD_ID_OFFSET = 4 }; /* the identity follows the disk's number */

struct record {
  uint8_t *bytes;
  size_t at;
};

static void put_disk_number(struct record *record, uint64_t number, unsigned bytes) {
  for (unsigned i = 0; i < bytes; i++, record->at++)
    if (record->at < DISK_RECORD_MAX)
      record->bytes[record->at] = (uint8_t)(number >> (8 * i));
}

static void put_text(struct record *record, const char *text) {
  put_disk_number(record, strlen(text), 1);
  for (; *text != '\0'; text++)
    put_disk_number(record, (uint8_t)*text, 1);
}

static void put_id(struct record *record, const struct disk_id *id) {
  put_disk_number(record, id->gpt, 1);
  put_disk_number(record, id->signature, 4);
  put_text(record, id->guid);
}

size_t disk_write(const struct disk *disk, uint8_t bytes[DISK_RECORD_MAX]) {
  struct record record = {.bytes = bytes};
  put_disk_number(&record, disk->number, RECORD_ID_OFFSET);
  put_id(&record, &disk->id);
  put_disk_number(&record, disk->size, 8);
  put_disk_number(&record, disk->partition_count, 1);
  for (uint32_t i = 0; i < disk->partition_count; i++) {
    const struct disk_partition *partition = &disk->partitions[i];
    put_disk_number(&record, partition->size, 8);
    put_disk_number(&record, partition->free, 8);
    put_disk_number(&record, (uint8_t)partition->letter, 1);
    put_disk_number(&record, partition->file_system, 1);
    put_text(&record, partition->label);
  }
  return record.at <= DISK_RECORD_MAX ? record.at : 0;
}

struct reading {
  const uint8_t *bytes;
  size_t size, at;
  bool failed;
};

static uint64_t take_disk_number(struct reading *reading, unsigned bytes) {
  uint64_t number = 0;
  reading->failed = reading->failed || reading->size - reading->at < bytes;
  for (unsigned i = 0; i < bytes && !reading->failed; i++)
    number |= (uint64_t)reading->bytes[reading->at++] << (8 * i);
  return number;
}

static void take_text(struct reading *reading, char *text, size_t room) {
  size_t length = (size_t)take_disk_number(reading, 1);
  reading->failed = reading->failed || length >= room;
  for (size_t i = 0; i < length && !reading->failed; i++)
    text[i] = (char)take_disk_number(reading, 1);
  text[reading->failed ? 0 : length] = '\0';
}

static bool is_letter(char letter) {
  return letter == 0 || (letter >= 'A' && letter <= 'Z' && letter != 'C');
}

static bool take_partition(struct reading *reading, struct disk_partition *partition) {
  partition->size = take_disk_number(reading, 8);
  partition->free = take_disk_number(reading, 8);
  partition->letter = (char)take_disk_number(reading, 1);
  uint64_t file_system = take_disk_number(reading, 1);
  take_text(reading, partition->label, sizeof partition->label);
  if (reading->failed || !is_letter(partition->letter) || file_system >= FILE_SYSTEM_COUNT)
    return false;
  partition->file_system = (enum disk_file_system)file_system;
  return partition->label[0] == '\0' ||
         object_name_check(partition->label, DISK_LABEL_UNITS_MAX) == NULL;
}

static bool is_id(const struct disk_id *id) {
  char guid[GUID_TEXT];
  return id->gpt
             ? id->signature == 0 && object_guid_read(id->guid, guid) && strcmp(id->guid, guid) == 0
             : id->signature != 0 && id->guid[0] == '\0';
}

bool disk_read(const uint8_t *record, size_t size, struct disk *disk) {
  struct reading reading = {.bytes = record, .size = size};
  *disk = (struct disk){.number = (uint32_t)take_disk_number(&reading, 4)};
  disk->id.gpt = take_disk_number(&reading, 1) != 0;
  disk->id.signature = (uint32_t)take_disk_number(&reading, 4);
  take_text(&reading, disk->id.guid, sizeof disk->id.guid);
  disk->size = take_disk_number(&reading, 8);
  disk->partition_count = (uint32_t)take_disk_number(&reading, 1);
  if (reading.failed || disk->number == 0 || disk->number > DISK_NUMBER_MAX || !is_id(&disk->id) ||
      disk->partition_count > DISK_PARTITIONS_MAX)
    return false;
  for (uint32_t i = 0; i < disk->partition_count; i++)
    if (!take_partition(&reading, &disk->partitions[i]))
      return false;
  return reading.at == size && lay_out(disk);
}

/* --- the disks of the world --- */

static bool read_slot(const struct cluster *cluster, uint32_t slot, struct disk *disk) {
  if (slot == CLUSTER_NONE)
    return false;
  const struct stored_property *stored = cluster_property(cluster, slot);
  bool sound = disk_read(stored->value, stored->size, disk);
  assert(sound);
  return sound;
}

bool disk_at(const struct cluster *cluster, uint32_t place, struct disk *disk) {
  uint32_t slot = stored_property_first(cluster, DISK_HOLDER);
  for (; slot != CLUSTER_NONE && place > 0; place--)
    slot = stored_property_next(cluster, slot);
  return read_slot(cluster, slot, disk);
}

static bool same_id(const struct disk_id *a, const struct disk_id *b) {
  return a->gpt == b->gpt && a->signature == b->signature && strcmp(a->guid, b->guid) == 0;
}

static bool has_a_letter_twice(const struct disk *disk) {
  for (uint32_t i = 0; i < disk->partition_count; i++)
    for (uint32_t k = 0; k < i; k++)
      if (disk->partitions[i].letter != 0 &&
          disk->partitions[i].letter == disk->partitions[k].letter)
        return true;
  return false;
}

/* "Disk 12" */
static const char *name_of(const struct disk *disk, char name[16]) {
  char digits[8];
  size_t at = 5, count = 0;
  memcpy(name, "Disk ", at);
  for (uint32_t n = disk->number; n > 0; n /= 10)
    digits[count++] = (char)('0' + n % 10);
  while (count > 0)
    name[at++] = digits[--count];
  name[at] = '\0';
  return name;
}

bool disk_define(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct disk disk, other;
  char name[16];
  if (event->list == NULL || !disk_read(event->list, event->list_size, &disk))
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  for (uint32_t slot = stored_property_first(cluster, DISK_HOLDER);
       read_slot(cluster, slot, &other); slot = stored_property_next(cluster, slot))
    if (other.number == disk.number || same_id(&other.id, &disk.id) ||
        (disk_letters(&other) & disk_letters(&disk)) != 0)
      return effects_refuse(effects, WIN32_OBJECT_ALREADY_EXISTS);
  if (has_a_letter_twice(&disk))
    return effects_refuse(effects, WIN32_OBJECT_ALREADY_EXISTS);
  uint32_t slot =
      stored_property_keep(cluster, DISK_HOLDER, false, name_of(&disk, name),
                           PROPERTY_SYNTAX_BINARY, event->list, (uint32_t)event->list_size);
  if (slot == CLUSTER_NONE)
    return effects_refuse_beyond(effects, LIMIT_VALUES);
  effects_change(effects, PROPERTY_STORED_VALUE, slot, 0, event->list_size);
  return true;
}

/* --- disks of resources --- */

static const struct stored_property *stored_of(const struct cluster *cluster, uint32_t resource,
                                               const char *name) {
  uint32_t slot = stored_property_find(
      cluster, (struct property_holder){CONTROL_OBJECT_RESOURCE, resource}, true, name);
  return slot == CLUSTER_NONE ? NULL : cluster_property(cluster, slot);
}

struct disk_id disk_id_of_resource(const struct cluster *cluster, uint32_t resource) {
  struct disk_id id = {.gpt = false};
  char text[NAME_BYTES_MAX];
  struct pool_volume volume;
  if (pool_volume_of(cluster, resource, &volume)) {
    id.gpt = true;
    pool_volume_guid(cluster, &volume, id.guid);
    return id;
  }
  const struct stored_property *guid = stored_of(cluster, resource, "DiskIdGuid");
  if (guid != NULL && object_name_from_utf16le(guid->value, guid->size, text, sizeof text) &&
      object_guid_read(text, id.guid)) {
    id.gpt = true;
    return id;
  }
  id.guid[0] = '\0';
  const struct stored_property *signature = stored_of(cluster, resource, "DiskSignature");
  for (unsigned i = 0; signature != NULL && i < 4; i++)
    id.signature |= (uint32_t)signature->value[i] << (8 * i);
  if (id.signature == 0) {
    cluster_guid(cluster, OBJECT_RESOURCE, resource, text);
    id.signature = (uint32_t)digest_text(DIGEST_START, text) | 1;
  }
  return id;
}

static bool is_disk(const struct cluster *cluster, uint32_t resource) {
  return cluster_resource(cluster, resource)->type == TYPE_PHYSICAL_DISK;
}

uint32_t disk_resource(const struct cluster *cluster, const struct disk_id *id) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    if (!is_disk(cluster, i) || cluster_is_deleted(cluster, OBJECT_RESOURCE, i))
      continue;
    struct disk_id its = disk_id_of_resource(cluster, i);
    if (same_id(&its, id))
      return i;
  }
  return CLUSTER_NONE;
}

/* Bit sets of the disk numbers and drive letters that defined disks use. */
struct taken {
  uint64_t numbers[DISK_NUMBER_MAX / 64 + 1];
  uint32_t letters;
};

static bool is_taken(const struct taken *taken, uint32_t number) {
  return number <= DISK_NUMBER_MAX && ((taken->numbers[number / 64] >> (number % 64)) & 1) != 0;
}

/* Assigns free numbers and letters to default disks in resource order, so that later resources do
 * not affect earlier ones. */
static void number_own_disk(const struct cluster *cluster, uint32_t resource, struct disk *disk) {
  struct taken taken = {.letters = 0};
  struct disk other;
  uint32_t letter = FIRST_LETTER - 1;
  for (uint32_t slot = stored_property_first(cluster, DISK_HOLDER);
       read_slot(cluster, slot, &other); slot = stored_property_next(cluster, slot)) {
    taken.numbers[other.number / 64] |= UINT64_C(1) << (other.number % 64);
    taken.letters |= disk_letters(&other);
  }
  for (uint32_t i = 0; i <= resource; i++) {
    if (!is_disk(cluster, i))
      continue;
    do
      disk->number++;
    while (is_taken(&taken, disk->number));
    do
      letter++;
    while (letter <= LAST_LETTER && ((taken.letters >> (letter - 'A')) & 1) != 0);
  }
  disk->partitions[0].letter = (char)(letter <= LAST_LETTER ? letter : 0);
}

/* Compares the identity as it is stored, because decoding a record costs far more. */
static bool find_disk(const struct cluster *cluster, const struct disk_id *id, struct disk *disk) {
  uint8_t bytes[DISK_RECORD_MAX];
  struct record wanted = {.bytes = bytes};
  put_id(&wanted, id);
  uint32_t slot = stored_property_first(cluster, DISK_HOLDER);
  while (slot != CLUSTER_NONE &&
         memcmp(cluster_property(cluster, slot)->value + RECORD_ID_OFFSET, bytes, wanted.at) != 0)
    slot = stored_property_next(cluster, slot);
  return read_slot(cluster, slot, disk);
}

uint32_t disk_volumes(const struct cluster *cluster, uint32_t resource) {
  struct disk_id id = disk_id_of_resource(cluster, resource);
  struct disk disk;
  if (!find_disk(cluster, &id, &disk))
    return 1;
  uint32_t count = 0;
  for (uint32_t i = 0; i < disk.partition_count; i++)
    count += disk_partition_can_be_shared(&disk.partitions[i]);
  return count;
}

void disk_of_resource(const struct cluster *cluster, uint32_t resource, struct disk *disk) {
  struct disk_id id = disk_id_of_resource(cluster, resource);
  assert(is_disk(cluster, resource));
  if (find_disk(cluster, &id, disk))
    return;
  *disk = (struct disk){.id = id, .size = UINT64_C(102400) * MIB, .partition_count = 1};
  disk->partitions[0].size = disk->partitions[0].free = disk_room(disk);
  number_own_disk(cluster, resource, disk);
  struct pool_volume volume;
  if (pool_volume_of(cluster, resource, &volume))
    pool_volume_describe_disk(cluster, &volume, disk);
  bool fits = lay_out(disk);
  assert(fits);
  (void)fits;
  cluster_guid(cluster, OBJECT_RESOURCE, resource, disk->partitions[0].volume);
}
