#include "sim/testing/protocol/remote_frame.h"
#include <string.h>

static void store(char bytes[4], uint32_t value) {
  for (unsigned i = 0; i < 4; i++)
    bytes[i] = (char)(uint8_t)(value >> (8 * i));
}

void frame_begin(struct text *frame) {
  text_clear(frame);
  frame_put_u32(frame, 0);
}

void frame_end(struct text *frame) {
  if (!frame->failed)
    store(frame->bytes, (uint32_t)(frame->used - FRAME_HEADER_SIZE));
}

void frame_put_u32(struct text *frame, uint32_t value) {
  char bytes[4];
  store(bytes, value);
  text_add_n(frame, bytes, sizeof bytes);
}

void frame_put_u64(struct text *frame, uint64_t value) {
  frame_put_u32(frame, (uint32_t)value);
  frame_put_u32(frame, (uint32_t)(value >> 32));
}

void frame_put_bytes(struct text *frame, const void *bytes, size_t size) {
  frame_put_u32(frame, (uint32_t)size);
  if (size > 0)
    text_add_n(frame, bytes, size);
}

void frame_put_string(struct text *frame, const char *string) {
  frame_put_bytes(frame, string, strlen(string));
}

struct frame_reader frame_reader_of(const void *bytes, size_t size) {
  return (struct frame_reader){.at = bytes, .left = size};
}

static const uint8_t *take(struct frame_reader *reader, size_t size) {
  reader->failed = reader->failed || size > reader->left;
  if (reader->failed)
    return NULL;
  const uint8_t *at = reader->at;
  reader->at += size;
  reader->left -= size;
  return at;
}

uint32_t frame_get_u32(struct frame_reader *reader) {
  const uint8_t *bytes = take(reader, 4);
  uint32_t value = 0;
  for (unsigned i = 0; bytes != NULL && i < 4; i++)
    value |= (uint32_t)bytes[i] << (8 * i);
  return value;
}

uint64_t frame_get_u64(struct frame_reader *reader) {
  uint64_t low = frame_get_u32(reader);
  return low | (uint64_t)frame_get_u32(reader) << 32;
}

const void *frame_get_bytes(struct frame_reader *reader, size_t *size) {
  *size = frame_get_u32(reader);
  const uint8_t *bytes = take(reader, *size);
  if (bytes != NULL)
    return bytes;
  *size = 0;
  return "";
}

void frame_get_text(struct frame_reader *reader, struct text *text) {
  size_t size = 0;
  const char *bytes = frame_get_bytes(reader, &size);
  if (size > 0)
    text_add_n(text, bytes, size);
  reader->failed = reader->failed || text->failed;
}

void frame_get_string(struct frame_reader *reader, struct text *text) {
  frame_get_text(reader, text);
  reader->failed = reader->failed || strlen(text_get(text)) != text->used;
}

bool frame_is_consumed(const struct frame_reader *reader) {
  return !reader->failed && reader->left == 0;
}
