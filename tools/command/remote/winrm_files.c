#include "tools/command/remote/winrm_files.h"

#ifdef WSFCSIM_WINRM
#include "sim/testing/protocol/remote_host.h"
#include "sim/text/json_writer.h"
#include "tools/command/common/host_session.h"
#include "tools/command/common/temporary_folder.h"
#include "tools/command/serve/ready_file.h"
#include "tools/command/serve/serve_address.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PASSWORD, CERTIFICATE, ENDPOINTS, INVENTORY, INVENTORY_INI, FILE_COUNT };
enum { PATH_SIZE = FILE_PATH_SIZE + 32 };

static const struct {
  const char *name, *variable;
} published[FILE_COUNT] = {[PASSWORD] = {"password", "WSFCSIM_WINRM_PASSWORD_FILE"},
                           [CERTIFICATE] = {"certificate.pem", "WSFCSIM_WINRM_CERTIFICATE"},
                           [ENDPOINTS] = {"endpoints.tsv", "WSFCSIM_WINRM_ENDPOINTS"},
                           [INVENTORY] = {"inventory.json", "WSFCSIM_WINRM_INVENTORY"},
                           [INVENTORY_INI] = {"inventory.ini", "WSFCSIM_WINRM_INVENTORY_INI"}};

static const char *path_of(const struct winrm_files *files, int file, char path[PATH_SIZE]) {
  snprintf(path, PATH_SIZE, "%s/%s", files->folder, published[file].name);
  return path;
}

void winrm_files_add_host(struct winrm_files *files, const char *name, const char *https,
                          const char *http) {
  char address[SERVE_ADDRESS_SIZE];
  const char *port = strrchr(https, ':');
  int brackets = https[0] == '[';
  snprintf(address, sizeof address, "%.*s", (int)(port - https) - 2 * brackets, https + brackets);
  text_format(&files->endpoints, "%s\thttps://%s/wsman", name, https);
  if (*http != '\0')
    text_format(&files->endpoints, "\thttp://%s/wsman", http);
  text_add(&files->endpoints, "\n");
  if (files->hosts.used == 0)
    json_begin_object(&files->hosts, "hosts");
  json_begin_object(&files->hosts, name);
  json_put_string(&files->hosts, "ansible_host", address);
  json_put_number(&files->hosts, "ansible_port", strtoul(port + 1, NULL, 10));
  json_end_object(&files->hosts);
  if (files->ini.used == 0)
    text_add(&files->ini, "[windows]\n");
  text_format(&files->ini, "%s ansible_host=%s ansible_port=%s\n", name, address, port + 1);
}

/* ansible-test wants the group "windows", and reads only the INI form. */
static void write_inventories(struct winrm_files *files, const char *password, struct text *json) {
  char certificate[PATH_SIZE];
  const char *const variables[][2] = {
      {"ansible_connection", "winrm"},
      {"ansible_user", WINRM_USER},
      {"ansible_password", password},
      {"ansible_winrm_scheme", "https"},
      {"ansible_winrm_transport", "basic"},
      {"ansible_winrm_ca_trust_path", path_of(files, CERTIFICATE, certificate)}};
  json_begin_object(json, NULL);
  json_begin_object(json, "all");
  text_add(json, text_get(&files->hosts));
  json_end_object(json);
  json_begin_object(json, "children");
  json_begin_object(json, "windows");
  text_add(json, text_get(&files->hosts));
  text_add(json, "}}}");
  json_begin_object(json, "vars");
  text_add(&files->ini, "\n[windows:vars]\n");
  for (size_t i = 0; i < sizeof variables / sizeof variables[0]; i++) {
    json_put_string(json, variables[i][0], variables[i][1]);
    text_format(&files->ini, "%s=\"%s\"\n", variables[i][0], variables[i][1]);
  }
  text_add(json, "}}}\n");
  json->failed = json->failed || files->hosts.failed;
}

/* It is in the server's private folder, so that it goes with the server if the listener is killed.
 */
static bool make_folder(struct winrm_files *files, const char *name) {
  char error[REMOTE_ERROR_SIZE], path[FILE_PATH_SIZE];
  struct remote_host host;
  if (!remote_host_find(name, &host, error))
    return false;
  host.folder[session_parent_length(host.folder)] = '\0';
  return temporary_folder_make(host.folder, "wsfcsim-winrm", path) == 0 &&
         file_resolve(path, files->folder) == 0;
}

int winrm_files_publish(struct winrm_files *files, const char *host,
                        const struct winrm_secrets *secrets) {
  static const struct output_kind kind = {.name = "a file of wsfcsim winrm", .prefix = ""};
  char path[PATH_SIZE], error[OUTPUT_ERROR_SIZE] = "out of memory";
  struct text password = {0}, inventory = {0};
  const struct text *contents[FILE_COUNT] = {[PASSWORD] = &password,
                                             [CERTIFICATE] = &secrets->certificate,
                                             [ENDPOINTS] = &files->endpoints,
                                             [INVENTORY] = &inventory,
                                             [INVENTORY_INI] = &files->ini};
  if (!make_folder(files, host))
    return complain("winrm: cannot create a temporary folder: %s", strerror(errno));
  text_add(&password, secrets->password);
  write_inventories(files, secrets->password, &inventory);
  bool ok = uv_os_setenv("WSFCSIM_WINRM_USER", WINRM_USER) == 0;
  for (int i = 0; ok && i < FILE_COUNT; i++)
    ok = private_file_write(path_of(files, i, path), &kind, contents[i], error) &&
         uv_os_setenv(published[i].variable, path) == 0;
  text_free(&password);
  text_free(&inventory);
  return ok ? EXIT_AS_EXPECTED : complain("winrm: %s", error);
}

void winrm_files_remove(struct winrm_files *files) {
  char path[PATH_SIZE];
  if (files->folder[0] != '\0') {
    for (int i = 0; i < FILE_COUNT; i++)
      (void)unlink(path_of(files, i, path));
    (void)rmdir(files->folder);
  }
  text_free(&files->endpoints);
  text_free(&files->hosts);
  text_free(&files->ini);
}
#endif
