#include "sim/http/http_request.h"
#include "model/state/object_name.h"
#include "sim/server/server_link.h"
#include <jansson.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct http_route routes[] = {
#define ROUTE(method, path, action, member, limit) {method, path, HTTP_##action, member, limit},
#include "sim/http/http_routes.def"
#undef ROUTE
};

void http_request_refuse(struct http_request *request, unsigned status, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(request->error, sizeof request->error, format, arguments);
  va_end(arguments);
  request->status = status;
}

/* Returns what follows a lower-case prefix in any case, or NULL. */
static const char *after(const char *text, const char *prefix) {
  for (; text != NULL && *prefix != '\0'; text++, prefix++)
    if ((*text >= 'A' && *text <= 'Z' ? *text - 'A' + 'a' : *text) != *prefix)
      return NULL;
  return text;
}

/* A web page can point a name of its own at 127.0.0.1 (DNS rebinding).  The port is not compared,
 * because a tunnel changes it. */
static bool is_own_host(const char *host, const char *address) {
  char own[96];
  snprintf(own, sizeof own, "%.*s", (int)(strrchr(address, ':') - address), address);
  const char *const names[] = {own, "localhost", "127.0.0.1", "[::1]"};
  for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
    const char *rest = after(host, names[i]);
    if (rest != NULL &&
        (*rest == '\0' || (*rest == ':' && rest[1 + strspn(rest + 1, "0123456789")] == '\0')))
      return true;
  }
  return false;
}

static bool is_own_origin(const struct http_head *head) {
  const char *rest = after(head->origin, "http://");
  return rest != NULL && head->host != NULL && strcmp(rest, head->host) == 0;
}

static bool has_token(const struct http_head *head, const char *token) {
  const char *given = after(head->authorization, "bearer ");
  return given != NULL && server_token_matches(token, given);
}

static bool is_json(const char *content_type) {
  const char *rest = after(content_type, "application/json");
  return rest != NULL && (*rest == '\0' || *rest == ';' || *rest == ' ');
}

static bool is_number(const char *text) {
  size_t digits = strspn(text, "0123456789");
  return digits > 0 && digits <= 18 && text[digits] == '\0';
}

void http_request_check(const struct http_head *head, const struct http_policy *policy,
                        struct http_request *request) {
  const struct http_route *route = NULL;
  for (size_t i = 0; i < sizeof routes / sizeof routes[0]; i++)
    if (strcmp(routes[i].path, head->path) == 0)
      route = &routes[i];
  *request = (struct http_request){.route = route, .has_since = head->since != NULL};
  if (policy->address != NULL && !is_own_host(head->host, policy->address))
    http_request_refuse(request, 421, "expected the server's address, or localhost, as Host");
  else if (head->origin != NULL && !is_own_origin(head))
    http_request_refuse(request, 403, "requests from other web pages are refused");
  else if ((route == NULL || route->action != HTTP_HEALTH) && !has_token(head, policy->token))
    http_request_refuse(request, 401,
                        "expected 'Authorization: Bearer' with the value of WSFCSIM_TOKEN");
  else if (route == NULL)
    http_request_refuse(request, 404, "there is no such route");
  else if (strcmp(route->method, head->method) != 0)
    http_request_refuse(request, 405, "expected %s", route->method);
  else if (route->member != NULL && !is_json(head->content_type))
    http_request_refuse(request, 415, "expected 'Content-Type: application/json'");
  else if (head->since != NULL && !is_number(head->since))
    http_request_refuse(request, 400, "since: expected a whole number");
  else if (head->since != NULL)
    request->since = strtoull(head->since, NULL, 10);
}

void http_request_read_body(struct http_request *request, const struct text *body,
                            struct text *value) {
  json_error_t error;
  json_t *object = json_loadb(text_get(body), body->used, JSON_REJECT_DUPLICATES, &error);
  const char *member = json_string_value(json_object_get(object, request->route->member));
  if (object == NULL)
    http_request_refuse(request, 400, "line %d, column %d: expected JSON: %s", error.line,
                        error.column,
                        object_text_is_utf8(error.text) ? error.text : "invalid UTF-8");
  else if (member == NULL || json_object_size(object) != 1)
    http_request_refuse(request, 400, "expected an object with one member, the string \"%s\"",
                        request->route->member);
  else
    text_add(value, member);
  if (value->failed)
    http_request_refuse(request, 503, "out of memory");
  json_decref(object);
}
