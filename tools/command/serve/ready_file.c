#include "tools/command/serve/ready_file.h"
#include "sim/scenario/language/quoting.h"
#include <uv.h>

static const struct output_kind ready_output = {.name = "a ready file of wsfcsim",
                                                .prefix = "export WSFCSIM_SERVER="};

bool ready_file_check(const char *path, char error[OUTPUT_ERROR_SIZE]) {
  return output_check(path, &ready_output, NULL, error);
}

void ready_file_add(struct text *content, const char *name, const char *value) {
  text_format(content, "export %s=", name);
  quoting_add(content, value, QUOTE_SH);
  text_add(content, "\n");
}

static int finish(uv_fs_t *request, int result) {
  uv_fs_req_cleanup(request);
  return result;
}

/* output_write() would keep the permissions of an older file; mkstemp gives mode 0600. */
bool private_file_write(const char *path, const struct output_kind *kind,
                        const struct text *content, char error[OUTPUT_ERROR_SIZE]) {
  struct output_target target;
  char temporary[FILE_PATH_SIZE + 8];
  uv_fs_t request;
  if (!output_check(path, kind, &target, error))
    return false;
  if (target.path[0] == '\0' || content->failed)
    return output_write(path, kind, content, error);
  snprintf(temporary, sizeof temporary, "%s.XXXXXX", target.path);
  int file = uv_fs_mkstemp(NULL, &request, temporary, NULL);
  if (file >= 0)
    snprintf(temporary, sizeof temporary, "%s", request.path);
  if (finish(&request, file) < 0)
    return output_fail(path, uv_strerror(file), error);
  uv_buf_t buffer = uv_buf_init(content->bytes, (unsigned)content->used);
  int result = finish(&request, uv_fs_write(NULL, &request, file, &buffer, 1, 0, NULL));
  (void)finish(&request, uv_fs_close(NULL, &request, file, NULL));
  if (result >= 0)
    result = (size_t)result < content->used
                 ? UV_ENOSPC
                 : finish(&request, uv_fs_rename(NULL, &request, temporary, target.path, NULL));
  if (result == 0)
    return true;
  (void)finish(&request, uv_fs_unlink(NULL, &request, temporary, NULL));
  return output_fail(path, uv_strerror(result), error);
}

bool ready_file_write(const char *path, const struct text *content, char error[OUTPUT_ERROR_SIZE]) {
  return private_file_write(path, &ready_output, content, error);
}

void ready_file_remove(const char *path) {
  struct output_target target;
  char error[OUTPUT_ERROR_SIZE];
  uv_fs_t request;
  if (output_check(path, &ready_output, &target, error) && target.path[0] != '\0')
    (void)finish(&request, uv_fs_unlink(NULL, &request, target.path, NULL));
}
