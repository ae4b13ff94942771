#include "tools/command/common/host_session.h"
#include "model/state/object_name.h"
#include "sim/text/file_identity.h"
#include "tools/command/common/folder_listing.h"
#include <stdlib.h>
#include <string.h>
#include <uv.h>

static const char separators[] = "\\/";

const char *session_variable(const char *name) {
  const char *value = getenv(name);
  return value != NULL ? value : "";
}

static char upper(char c) {
  return (char)(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
}

static bool is_letter(char c) {
  return upper(c) >= 'A' && upper(c) <= 'Z';
}

/* The escapes are those of Uri.EscapeDataString(). */
void session_add_host_folder(const char *host, size_t length, struct text *path) {
  text_add(path, "host-");
  for (size_t i = 0; i < length; i++) {
    if (is_letter(host[i]) || strchr("0123456789-._~", host[i]) != NULL)
      text_format(path, "%c", upper(host[i]));
    else
      text_format(path, "%%%02X", (unsigned char)host[i]);
  }
}

static void add_existing_name(const char *name, size_t length, struct text *located) {
  struct string_list entries = {0};
  struct text wanted = {0};
  text_add_n(&wanted, name, length);
  const char *spelling = text_get(&wanted);
  (void)folder_list(text_get(located), &entries);
  for (const char *entry = NULL; (entry = string_list_next(&entries, entry)) != NULL;)
    if (object_name_is(path_base_name(entry), text_get(&wanted)))
      spelling = path_base_name(entry);
  text_format(located, "/%s", spelling);
  text_free(&wanted);
  string_list_free(&entries);
}

/* On Windows the parent of a drive's root is the root. */
static void add_names(const char *path, struct text *located) {
  size_t root = located->used;
  for (path += strspn(path, separators); *path != '\0' && !located->failed;
       path += strspn(path, separators)) {
    size_t length = strcspn(path, separators);
    if (length != 2 || strncmp(path, "..", 2) != 0) {
      if (length != 1 || *path != '.')
        add_existing_name(path, length, located);
    } else if (located->used > root) {
      located->used = (size_t)(strrchr(located->bytes, '/') - located->bytes);
      located->bytes[located->used] = '\0';
    }
    path += length;
  }
}

void session_locate(const char *path, struct text *located) {
  const char *drives = session_variable(SESSION_DRIVES_VARIABLE), *last = strrchr(drives, '/');
  size_t host_length = strncmp(path, "\\\\", 2) == 0 ? strcspn(path + 2, separators) : 0;
  const char *share =
      host_length > 0 && path[2 + host_length] != '\0' ? path + 3 + host_length : "";
  if (last != NULL && is_letter(path[0]) && path[1] == ':') {
    text_format(located, "%s/%c", drives, upper(path[0]));
    add_names(path + 2, located);
  } else if (last != NULL && is_letter(share[0]) && share[1] == '$') {
    text_add_n(located, drives, (size_t)(last + 1 - drives));
    session_add_host_folder(path + 2, host_length, located);
    text_format(located, "/%c", upper(share[0]));
    add_names(share + 2, located);
  } else {
    for (; *path != '\0'; path++)
      text_add_n(located, *path == '\\' ? "/" : path, 1);
  }
}

static bool is_on_drives(const char *located) {
  const char *drives = session_variable(SESSION_DRIVES_VARIABLE);
  return strncmp(located, drives, (size_t)session_parent_length(drives) + 1) == 0;
}

bool session_locate_on_drives(const char *path, struct text *located) {
  const char *drives = session_variable(SESSION_DRIVES_VARIABLE);
  char current[FILE_PATH_SIZE];
  size_t size = sizeof current, length = strlen(drives);
  struct text whole = {0};
  if (strncmp(path, "\\\\", 2) != 0 && !(is_letter(path[0]) && path[1] == ':')) {
    if (uv_cwd(current, &size) != 0 || size < length + 2 || strncmp(current, drives, length) != 0)
      return false;
    text_format(&whole, "%c:%s\\", current[length + 1],
                strspn(path, separators) > 0 ? "" : current + length + 2);
  }
  text_add(&whole, path);
  session_locate(text_get(&whole), located);
  located->failed = located->failed || whole.failed;
  text_free(&whole);
  return is_on_drives(text_get(located)) && strstr(text_get(located), "/../") == NULL;
}

int session_parent_length(const char *hosts_folder) {
  const char *last = strrchr(hosts_folder, '/');
  return last != NULL ? (int)(last - hosts_folder) : 0;
}

uint64_t session_hash(uint64_t hash, const char *text) {
  for (; *text != '\0'; text++)
    hash = (hash ^ (unsigned char)*text) * UINT64_C(0x100000001B3);
  return hash;
}

int session_exit_status(long code) {
  int low = (int)((unsigned long)code & 0xFF);
  return low == 0 && code != 0 ? 1 : low;
}
