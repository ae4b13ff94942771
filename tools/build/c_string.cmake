# c_string(TEXT RESULT) sets RESULT to a C string literal with the bytes of TEXT.
# CMake writes a literal much faster than an array of numbers, and the compiler reads it much faster.
function(c_string text result)
  string(REPLACE "\\" "\\\\" text "${text}")
  string(REPLACE "\"" "\\\"" text "${text}")
  string(REPLACE "?" "\\?" text "${text}") # two of them could begin a trigraph
  string(REPLACE "\r" "\\r" text "${text}")
  string(REPLACE "\n" "\\n\"\n\"" text "${text}")
  set(${result} "\"${text}\"" PARENT_SCOPE)
endfunction()

# ISO C promises only literals of 4,095 bytes.  gcc and clang have no such limit.
set(allow_long_strings "#pragma GCC diagnostic ignored \"-Woverlength-strings\"\n")
