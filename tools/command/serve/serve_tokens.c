#include "tools/command/serve/serve_tokens.h"
#include "tools/command/serve/ready_file.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <uv.h>

static const struct output_kind token_output = {.name = "a token file of wsfcsim",
                                                .prefix = "export WSFCSIM_TOKEN="};

static bool make(char token[SERVE_TOKEN_DIGITS + 1]) {
  uint64_t random[2];
  if (uv_random(NULL, NULL, random, sizeof random, 0, NULL) != 0)
    return false;
  snprintf(token, SERVE_TOKEN_DIGITS + 1, "%016" PRIx64 "%016" PRIx64, random[0], random[1]);
  return true;
}

static bool read_tokens(FILE *file, struct serve_tokens *tokens) {
  char more = 0;
  return fscanf(file, "export WSFCSIM_TOKEN=%32[0-9a-f] export WSFCSIM_VIEW_TOKEN=%32[0-9a-f] %c",
                tokens->full, tokens->view, &more) == 2 &&
         strlen(tokens->full) == SERVE_TOKEN_DIGITS && strlen(tokens->view) == SERVE_TOKEN_DIGITS &&
         strcmp(tokens->full, tokens->view) != 0;
}

static bool write_tokens(const char *path, const struct serve_tokens *tokens,
                         char error[OUTPUT_ERROR_SIZE]) {
  struct text content = {0};
  ready_file_add(&content, "WSFCSIM_TOKEN", tokens->full);
  ready_file_add(&content, "WSFCSIM_VIEW_TOKEN", tokens->view);
  bool ok = private_file_write(path, &token_output, &content, error);
  text_free(&content);
  return ok;
}

/* Windows' permissions are access control lists, which these bits do not show. */
static void warn_unless_private(const char *path) {
#ifndef _WIN32
  if ((file_identify(path).permissions & 066) != 0)
    (void)complain(
        "serve: warning: other users can read or change the token file %s, and so control "
        "the cluster; delete it to get new tokens in a private file",
        path);
#else
  (void)path;
#endif
}

bool serve_tokens_get(const char *path, struct serve_tokens *tokens,
                      char error[OUTPUT_ERROR_SIZE]) {
  FILE *file = path != NULL ? fopen(path, "rb") : NULL;
  if (file != NULL) {
    bool ok = read_tokens(file, tokens);
    (void)fclose(file);
    if (ok)
      warn_unless_private(path);
    snprintf(error, OUTPUT_ERROR_SIZE, "%.300s is not a token file of wsfcsim; name a new file",
             path);
    return ok;
  }
  if (path != NULL && errno != ENOENT) {
    snprintf(error, OUTPUT_ERROR_SIZE, "%.300s: %s", path, strerror(errno));
    return false;
  }
  snprintf(error, OUTPUT_ERROR_SIZE, "the system gives no random numbers for a token");
  return make(tokens->full) && make(tokens->view) &&
         (path == NULL || write_tokens(path, tokens, error));
}
