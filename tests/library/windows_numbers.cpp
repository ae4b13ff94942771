// std::to_string() and std::to_wstring() keep all 64 bits, although %lu reads 32 in clusapi-win32.
#include <windows.h>

template <class Number> static bool converts(Number number, const std::string &digits) {
  return std::to_string(number) == digits &&
         std::to_wstring(number) == std::wstring(digits.begin(), digits.end());
}

static bool converts_whole_numbers() {
  return converts<ULONGLONG>(8ULL << 30, "8589934592") &&
         converts<uint64_t>(UINT64_MAX, "18446744073709551615") &&
         converts<unsigned long long>(UINT64_MAX, "18446744073709551615") &&
         converts<int64_t>(INT64_MIN, "-9223372036854775808") &&
         converts<long long>(INT64_MIN, "-9223372036854775808") &&
         converts<DWORD>(UINT32_MAX, "4294967295") && converts<LONG>(-1, "-1") &&
         converts(0.015625, "0.015625");
}

int wmain() {
  return converts_whole_numbers() ? 0 : 1;
}
