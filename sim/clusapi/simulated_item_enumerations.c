/* The Ex enumerations: they give items with ids and names, and of groups and resources what a
 * program shows first.  An item's texts stand behind it in the caller's buffer; a buffer that is
 * too small gets 234 and the size that is needed. */
#include "sim/clusapi/clusapi_session.h"
#include <string.h>

enum { TEXT_BYTES_MAX = 2 * NAME_BYTES_MAX };

/* --- an item --- */

struct item {
  const struct kept_members *members;
  uint32_t index;
  uint8_t *out;
  size_t room, needed; /* bytes */
};

/* A text behind what is there; where it stands, or NULL when it does not fit any more. */
static LPWSTR put(struct item *item, const uint8_t *utf16, size_t size) {
  bool fits = item->needed <= item->room && size <= item->room - item->needed;
  uint8_t *at = fits ? item->out + item->needed : NULL;
  if (fits)
    memcpy(at, utf16, size);
  item->needed += size;
  return (LPWSTR)(void *)at;
}

static LPWSTR put_text(struct item *item, enum kept_text kind, LPDWORD bytes) {
  uint8_t utf16[TEXT_BYTES_MAX];
  const char *text = kept_members_text(item->members, item->index, kind);
  size_t size = object_name_to_utf16le(text, utf16, sizeof utf16);
  assert(size <= sizeof utf16);
  *bytes = (DWORD)size;
  return put(item, utf16, size);
}

/* Copies the item's head in front of its texts, where all of it fits. */
static DWORD finish(struct item *item, const void *head, size_t size, LPDWORD bytes) {
  bool fits = item->needed <= item->room;
  *bytes = (DWORD)item->needed;
  if (fits)
    memcpy(item->out, head, size);
  return fits ? (DWORD)WIN32_SUCCESS : clusapi_fail(WIN32_MORE_DATA);
}

/* With the place that a handle gives; or why it gives none. */
static DWORD begin(const void *handle, enum handle_kind kind, DWORD index, struct item *item,
                   void *out, const DWORD *room, size_t head) {
  if (room == NULL)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  *item =
      (struct item){.index = index, .out = out, .room = out != NULL ? *room : 0, .needed = head};
  return clusapi_member(handle, kind, index, &item->members);
}

/* --- of the cluster and of nodes --- */

static DWORD give_item(const void *handle, enum handle_kind kind, DWORD index,
                       CLUSTER_ENUM_ITEM *out, LPDWORD bytes) {
  CLUSTER_ENUM_ITEM head = {.dwVersion = CLUSTER_ENUM_ITEM_VERSION_1};
  struct item item;
  DWORD status = begin(handle, kind, index, &item, out, bytes, sizeof head);
  if (status != WIN32_SUCCESS)
    return status;
  head.dwType = kept_members_type(item.members, index);
  head.lpszId = put_text(&item, KEPT_ID, &head.cbId);
  head.lpszName = put_text(&item, KEPT_NAME, &head.cbName);
  return finish(&item, &head, sizeof head, bytes);
}

/* The options are reserved. */
HCLUSENUMEX WINAPI simulated_ClusterOpenEnumEx(HCLUSTER cluster, DWORD types, LPVOID options) {
  (void)options;
  return clusapi_open_cluster_members(cluster, HANDLE_ENUM_EX, types);
}

DWORD WINAPI simulated_ClusterEnumEx(HCLUSENUMEX handle, DWORD index, CLUSTER_ENUM_ITEM *item,
                                     LPDWORD bytes) {
  return give_item(handle, HANDLE_ENUM_EX, index, item, bytes);
}

HNODEENUMEX WINAPI simulated_ClusterNodeOpenEnumEx(HNODE node, DWORD types, LPVOID options) {
  (void)options;
  return clusapi_open_members(node, HANDLE_NODE, HANDLE_NODE_ENUM_EX, types,
                              CLUSTER_NODE_ENUM_ALL | CLUSTER_NODE_ENUM_PREFERRED_GROUPS);
}

DWORD WINAPI simulated_ClusterNodeEnumEx(HNODEENUMEX handle, DWORD index, CLUSTER_ENUM_ITEM *item,
                                         LPDWORD bytes) {
  return give_item(handle, HANDLE_NODE_ENUM_EX, index, item, bytes);
}

/* --- groups and resources --- */

/* Properties beside the item are not modelled yet, and said so. */
static void *open_all(HCLUSTER cluster, enum handle_kind kind, DWORD type, DWORD bytes,
                      DWORD read_only_bytes, DWORD flags) {
  if (flags != 0 || bytes != 0 || read_only_bytes != 0) {
    clusapi_fail(flags != 0 ? WIN32_INVALID_PARAMETER : WIN32_CALL_NOT_IMPLEMENTED);
    return NULL;
  }
  return clusapi_open_members(cluster, HANDLE_CLUSTER, kind, type, type);
}

HGROUPENUMEX WINAPI simulated_ClusterGroupOpenEnumEx(HCLUSTER cluster, LPCWSTR names, DWORD bytes,
                                                     LPCWSTR read_only_names, DWORD read_only_bytes,
                                                     DWORD flags) {
  (void)names;
  (void)read_only_names;
  return open_all(cluster, HANDLE_GROUP_ENUM_EX, CLUSTER_ENUM_GROUP, bytes, read_only_bytes, flags);
}

HRESENUMEX WINAPI simulated_ClusterResourceOpenEnumEx(HCLUSTER cluster, LPCWSTR names, DWORD bytes,
                                                      LPCWSTR read_only_names,
                                                      DWORD read_only_bytes, DWORD flags) {
  (void)names;
  (void)read_only_names;
  return open_all(cluster, HANDLE_RESOURCE_ENUM_EX, CLUSTER_ENUM_RESOURCE, bytes, read_only_bytes,
                  flags);
}

DWORD WINAPI simulated_ClusterGroupEnumEx(HGROUPENUMEX handle, DWORD index,
                                          CLUSTER_GROUP_ENUM_ITEM *out, LPDWORD bytes) {
  CLUSTER_GROUP_ENUM_ITEM head = {.dwVersion = CLUSTER_GROUP_ENUM_ITEM_VERSION_1};
  struct item item;
  DWORD status = begin(handle, HANDLE_GROUP_ENUM_EX, index, &item, out, bytes, sizeof head);
  if (status != WIN32_SUCCESS)
    return status;
  head.state = (CLUSTER_GROUP_STATE)kept_members_state(item.members, index);
  head.lpszId = put_text(&item, KEPT_ID, &head.cbId);
  head.lpszName = put_text(&item, KEPT_NAME, &head.cbName);
  head.lpszOwnerNode = put_text(&item, KEPT_OWNER, &head.cbOwnerNode);
  return finish(&item, &head, sizeof head, bytes);
}

DWORD WINAPI simulated_ClusterResourceEnumEx(HRESENUMEX handle, DWORD index,
                                             CLUSTER_RESOURCE_ENUM_ITEM *out, LPDWORD bytes) {
  CLUSTER_RESOURCE_ENUM_ITEM head = {.dwVersion = CLUSTER_RESOURCE_ENUM_ITEM_VERSION_1};
  struct item item;
  DWORD status = begin(handle, HANDLE_RESOURCE_ENUM_EX, index, &item, out, bytes, sizeof head);
  if (status != WIN32_SUCCESS)
    return status;
  head.lpszId = put_text(&item, KEPT_ID, &head.cbId);
  head.lpszName = put_text(&item, KEPT_NAME, &head.cbName);
  head.lpszOwnerGroupName = put_text(&item, KEPT_OWNER, &head.cbOwnerGroupName);
  head.lpszOwnerGroupId = put_text(&item, KEPT_OWNER_ID, &head.cbOwnerGroupId);
  return finish(&item, &head, sizeof head, bytes);
}

#define COUNT_AND_CLOSE(Name, HANDLE_TYPE, kind)                                                   \
  DWORD WINAPI simulated_##Name##GetEnumCountEx(HANDLE_TYPE handle) {                              \
    return clusapi_member_count(handle, kind);                                                     \
  }                                                                                                \
  DWORD WINAPI simulated_##Name##CloseEnumEx(HANDLE_TYPE handle) {                                 \
    return clusapi_close_enum(handle, kind);                                                       \
  }
COUNT_AND_CLOSE(Cluster, HCLUSENUMEX, HANDLE_ENUM_EX)
COUNT_AND_CLOSE(ClusterNode, HNODEENUMEX, HANDLE_NODE_ENUM_EX)
COUNT_AND_CLOSE(ClusterGroup, HGROUPENUMEX, HANDLE_GROUP_ENUM_EX)
COUNT_AND_CLOSE(ClusterResource, HRESENUMEX, HANDLE_RESOURCE_ENUM_EX)
#undef COUNT_AND_CLOSE
