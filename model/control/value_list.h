#ifndef MODEL_CONTROL_VALUE_LIST_H
#define MODEL_CONTROL_VALUE_LIST_H
/* Writes the output of a control code: structures in Windows' layout, and value lists
 * (mscs/value-lists), whose values are aligned to four bytes. Bytes that do not fit are counted, so
 * that the required size can be reported. */
#include "model/control/control_handlers.h"
#include "model/resources/disk.h"
#include "model/state/object_guid.h"

enum { VALUE_PATH_UNITS = 260 }; /* MAX_PATH */

/* Syntax words of disks: CLUSPROP_SYNTAX_DISK_SIGNATURE and so on. */
#define VALUE_DISK_SIGNATURE     UINT32_C(0x00050002)
#define VALUE_SCSI_ADDRESS       UINT32_C(0x00060002)
#define VALUE_DISK_NUMBER        UINT32_C(0x00070002)
#define VALUE_PARTITION_INFO     UINT32_C(0x00080001)
#define VALUE_DISK_GUID          UINT32_C(0x000B0003)
#define VALUE_DISK_SIZE          UINT32_C(0x000C0006)
#define VALUE_PARTITION_INFO_EX  UINT32_C(0x000D0001)
#define VALUE_PARTITION_INFO_EX2 UINT32_C(0x000E0001)

struct value_list {
  const struct control_request *request;
  size_t size;
  size_t begun; /* offset of the current value's data */
};

void value_list_number(struct value_list *list, uint64_t number, unsigned bytes);

/* Writes a string field of `units` UTF-16 units, padded with zeros. */
void value_list_text(struct value_list *list, const char *text, unsigned units);

/* Writes a GUID structure; all zeros for an empty string. */
void value_list_guid(struct value_list *list, const char *guid);

/* The Id of a disk: what kind it is, then its signature or its GUID
 * (mscs/clusctl-resource-type-storage-get-diskid). */
enum { DISK_ID_MBR = 1, DISK_ID_GPT = 2 };
void value_list_disk_id(struct value_list *list, const struct disk_id *id);

/* begin writes a value's syntax and length; end pads its data to a multiple of four bytes. */
void value_list_begin(struct value_list *list, uint32_t syntax, size_t bytes);
void value_list_end(struct value_list *list);

/* Writes a complete numeric value. */
void value_list_add(struct value_list *list, uint32_t syntax, uint64_t number, unsigned bytes);

/* Both return the control code's result. value_list_close() first appends the end mark. */
struct control_answer value_list_answer(const struct value_list *list);
struct control_answer value_list_close(struct value_list *list);

#endif
