#include "sim/testing/http/http_request.h"
#include "model/state/object_name.h"
#include "sim/testing/server/server_link.h"
#include "sim/text/json_error.h"
#include "sim/text/json_limits.h"
#include <jansson.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct http_route routes[] = {
#define ROUTE(method, path, action, access, limit, ...)                                            \
  {method, path, HTTP_##action, HTTP_##access, limit, {__VA_ARGS__}},
#include "sim/testing/http/http_routes.def"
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
    if (text_lower(*text) != *prefix)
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

static enum http_access access_of(const struct http_head *head, const struct http_policy *policy) {
  const char *given = after(head->authorization, "bearer ");
  if (given != NULL && server_token_matches(policy->token, given))
    return HTTP_ADMINISTRATOR;
  return given != NULL && server_token_matches(policy->view_token, given) ? HTTP_VIEWER
                                                                          : HTTP_ANYBODY;
}

static bool is_json(const char *content_type) {
  const char *rest = after(content_type, "application/json");
  return rest != NULL && (*rest == '\0' || *rest == ';' || *rest == ' ');
}

static bool is_number(const char *text) {
  size_t digits = strspn(text, "0123456789");
  return digits > 0 && digits <= 18 && text[digits] == '\0';
}

const char *http_number_name(enum http_number number) {
  static const char *const names[HTTP_NUMBER_COUNT] = {"since", "generation", "events", "marks"};
  return names[number];
}

static void read_numbers(const struct http_head *head, struct http_request *request) {
  request->has_since = head->numbers[HTTP_SINCE] != NULL;
  for (enum http_number i = 0; i < HTTP_NUMBER_COUNT; i++)
    if (head->numbers[i] != NULL && !is_number(head->numbers[i]))
      http_request_refuse(request, 400, "%s: expected a whole number", http_number_name(i));
    else if (head->numbers[i] != NULL)
      request->numbers[i] = strtoull(head->numbers[i], NULL, 10);
}

/* Returns who may learn that the route exists or does not. */
static enum http_access find_route(const struct http_head *head, struct http_request *request) {
  enum http_access access = HTTP_VIEWER;
  for (size_t i = 0; i < sizeof routes / sizeof routes[0]; i++) {
    size_t used = strlen(request->allowed);
    if (strcmp(routes[i].path, head->path) != 0)
      continue;
    bool is_get = strcmp(routes[i].method, "GET") == 0; /* libmicrohttpd omits the body for HEAD */
    snprintf(request->allowed + used, sizeof request->allowed - used, "%s%s", used > 0 ? ", " : "",
             is_get ? "GET, HEAD" : routes[i].method);
    access = routes[i].access < access ? routes[i].access : access;
    if (strcmp(routes[i].method, head->method) == 0 ||
        (is_get && strcmp(head->method, "HEAD") == 0))
      request->route = &routes[i];
  }
  return access;
}

void http_request_check(const struct http_head *head, const struct http_policy *policy,
                        struct http_request *request) {
  *request = (struct http_request){.access = access_of(head, policy)};
  enum http_access least = find_route(head, request);
  const struct http_route *route = request->route;
  if (policy->address != NULL && !is_own_host(head->host, policy->address))
    http_request_refuse(request, 421, "expected the server's address, or localhost, as Host");
  else if (head->origin != NULL && !is_own_origin(head))
    http_request_refuse(request, 403, "requests from other web pages are refused");
  else if (request->access < least)
    http_request_refuse(request, 401,
                        "expected 'Authorization: Bearer' with the value of WSFCSIM_TOKEN");
  else if (request->allowed[0] == '\0')
    http_request_refuse(request, 404, "there is no such route");
  else if (route == NULL)
    http_request_refuse(request, 405, "expected %s", request->allowed);
  else if (request->access < route->access)
    http_request_refuse(request, 403, "this token only allows watching the cluster");
  else if (route->body_limit > 0 && !is_json(head->content_type))
    http_request_refuse(request, 415, "expected 'Content-Type: application/json'");
  else
    read_numbers(head, request);
}

/* --- the body --- */

/* Takes the member out of the object if it is true or false. */
static bool take_flag(json_t *object, const char *key) {
  bool value = json_is_true(json_object_get(object, key));
  if (json_is_boolean(json_object_get(object, key)))
    (void)json_object_del(object, key);
  return value;
}

static void read_members(struct http_request *request, json_t *object) {
  const char *const *names = request->route->members;
  for (size_t i = 0; i < HTTP_MEMBERS_MAX && names[i] != NULL; i++) {
    const char *value = json_string_value(json_object_get(object, names[i]));
    if (value == NULL) {
      http_request_refuse(request, 400, "expected an object with the string \"%s\"", names[i]);
      return;
    }
    text_add(&request->members[i], value);
    (void)json_object_del(object, names[i]);
    if (request->members[i].failed)
      http_request_refuse(request, 503, "out of memory");
  }
  if (request->route->action == HTTP_COMMAND) {
    request->wants_files = take_flag(object, "files");
    request->wants_jump = take_flag(object, "jump");
  }
  if (!json_is_object(object) || json_object_size(object) > 0)
    http_request_refuse(request, 400, "expected an object with only the members of this route");
  else if (strchr(text_get(&request->members[1]), '\n') != NULL)
    http_request_refuse(request, 400, "%s: expected one line", names[1]);
}

void http_request_read_body(struct http_request *request, const struct text *body) {
  json_error_t error;
  const char *problem = json_limits_problem_of_message(text_get(body), body->used);
  if (problem != NULL) {
    http_request_refuse(request, 400, "%s", problem);
    return;
  }
  json_error_reset();
  json_t *object = json_loadb(text_get(body), body->used, JSON_REJECT_DUPLICATES, &error);
  if (object == NULL && json_error_is_memory(error.text))
    http_request_refuse(request, 500, "out of memory");
  else if (object == NULL)
    http_request_refuse(request, 400, "line %d, column %d: expected JSON: %s", error.line,
                        error.column,
                        object_text_is_utf8(error.text) ? error.text : "invalid UTF-8");
  else
    read_members(request, object);
  json_decref(object);
}

void http_request_free(struct http_request *request) {
  for (size_t i = 0; i < HTTP_MEMBERS_MAX; i++)
    text_free(&request->members[i]);
}
