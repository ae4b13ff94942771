#ifndef SIM_TESTING_WINDOWS_SHIM_WIDE_STREAMS_H
#define SIM_TESTING_WINDOWS_SHIM_WIDE_STREAMS_H
/* std::wcout and std::wostringstream for a wchar_t of 16 bits.  Those of libstdc++.so are made for
 * 32 bits; these write UTF-8 to the narrow stream of the same name, which does the rest. */
#include "sim/testing/windows_shim/stringapiset.h"
#include <iomanip>
#include <iostream>
#include <sstream>
#include <string>

namespace wsfcsim {

inline std::string narrow(const wchar_t *text, std::size_t count) {
  int size =
      WideCharToMultiByte(CP_UTF8, 0, text, static_cast<int>(count), nullptr, 0, nullptr, nullptr);
  std::string bytes(static_cast<std::size_t>(size), '\0');
  WideCharToMultiByte(CP_UTF8, 0, text, static_cast<int>(count), &bytes[0], size, nullptr, nullptr);
  return bytes;
}

inline std::wstring widen(const std::string &bytes) {
  int count =
      MultiByteToWideChar(CP_UTF8, 0, bytes.data(), static_cast<int>(bytes.size()), nullptr, 0);
  std::wstring text(static_cast<std::size_t>(count), L'\0');
  MultiByteToWideChar(CP_UTF8, 0, bytes.data(), static_cast<int>(bytes.size()), &text[0], count);
  return text;
}

class wide_output {
public:
  explicit wide_output(std::ostream &stream) : stream_(stream) {}
  wide_output &operator<<(const wchar_t *text) {
    stream_ << narrow(text, wcslen(text));
    return *this;
  }
  wide_output &operator<<(wchar_t *text) {
    return *this << static_cast<const wchar_t *>(text);
  }
  wide_output &operator<<(const std::wstring &text) {
    stream_ << narrow(text.data(), text.size());
    return *this;
  }
  wide_output &operator<<(wchar_t unit) {
    stream_ << narrow(&unit, 1);
    return *this;
  }
  wide_output &operator<<(std::ostream &(*manipulator)(std::ostream &)) {
    stream_ << manipulator;
    return *this;
  }
  wide_output &operator<<(std::ios_base &(*manipulator)(std::ios_base &)) {
    stream_ << manipulator;
    return *this;
  }
  template <class T> wide_output &operator<<(const T &value) {
    stream_ << value;
    return *this;
  }
  wide_output &flush() {
    stream_.flush();
    return *this;
  }
  explicit operator bool() const {
    return !stream_.fail();
  }

private:
  std::ostream &stream_;
};

struct text_buffer { /* must be constructed before the base that writes to it */
  std::ostringstream bytes;
};

class wide_text_output : private text_buffer, public wide_output {
public:
  wide_text_output() : wide_output(bytes) {}
  std::wstring str() const {
    return widen(bytes.str());
  }
  void str(const std::wstring &text) {
    bytes.str(narrow(text.data(), text.size()));
  }
};

} // namespace wsfcsim

namespace std {
static wsfcsim::wide_output wsfcsim_wcout(cout);
static wsfcsim::wide_output wsfcsim_wcerr(cerr);
typedef wsfcsim::wide_text_output wsfcsim_wostringstream;
} // namespace std

#define wcout          wsfcsim_wcout
#define wcerr          wsfcsim_wcerr
#define wclog          wsfcsim_wcerr
#define wostringstream wsfcsim_wostringstream
#define wstringstream  wsfcsim_wostringstream

#endif
