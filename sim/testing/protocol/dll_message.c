#include "sim/testing/protocol/dll_message.h"
#include "model/state/object_name.h"
#include <assert.h>

const char *dll_entry_point(enum dll_message_kind request) {
  static const char *const entry_points[] = {[DLL_STARTUP] = "Startup",
                                             [DLL_OPEN] = "Open",
                                             [DLL_CLOSE] = "Close",
                                             [DLL_ONLINE] = "Online",
                                             [DLL_OFFLINE] = "Offline",
                                             [DLL_TERMINATE] = "Terminate",
                                             [DLL_LOOKS_ALIVE] = "LooksAlive",
                                             [DLL_IS_ALIVE] = "IsAlive",
                                             [DLL_CONTROL] = "ResourceControl",
                                             [DLL_TYPE_CONTROL] = "ResourceTypeControl",
                                             [DLL_REPORT] = "a worker thread",
                                             [DLL_EXIT] = "DllMain"};
  assert(request < DLL_ANSWER);
  return entry_points[request];
}

void dll_message_put(struct text *frame, const struct dll_message *message) {
  frame_begin(frame);
  frame_put_u32(frame, message->kind);
  frame_put_u32(frame, message->dll);
  frame_put_u32(frame, message->resource);
  frame_put_u32(frame, message->code);
  frame_put_u32(frame, message->size);
  frame_put_string(frame, text_get(&message->text));
  frame_put_bytes(frame, text_get(&message->data), message->data.used);
  frame_end(frame);
  frame->failed = frame->failed || message->text.failed || message->data.failed;
}

enum dll_reception dll_message_take(struct text *received, struct dll_message *message) {
  struct frame_reader reader = frame_reader_of(text_get(received), received->used);
  size_t length = frame_get_u32(&reader);
  *message = (struct dll_message){0};
  if (received->failed || length > FRAME_REQUEST_MAX)
    return DLL_MALFORMED;
  if (reader.failed || reader.left < length)
    return DLL_INCOMPLETE;
  reader.left = length;
  uint32_t kind = frame_get_u32(&reader);
  message->dll = frame_get_u32(&reader);
  message->resource = frame_get_u32(&reader);
  message->code = frame_get_u32(&reader);
  message->size = frame_get_u32(&reader);
  frame_get_string(&reader, &message->text);
  frame_get_text(&reader, &message->data);
  if (!frame_is_consumed(&reader) || kind >= DLL_MESSAGE_KINDS || message->text.failed ||
      message->data.failed || !object_text_is_utf8(text_get(&message->text)))
    return DLL_MALFORMED;
  message->kind = (enum dll_message_kind)kind;
  text_skip(received, FRAME_HEADER_SIZE + length);
  return DLL_RECEIVED;
}

void dll_message_free(struct dll_message *message) {
  text_free(&message->text);
  text_free(&message->data);
}
