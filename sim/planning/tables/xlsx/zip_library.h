#ifndef SIM_PLANNING_TABLES_XLSX_ZIP_LIBRARY_H
#define SIM_PLANNING_TABLES_XLSX_ZIP_LIBRARY_H
/* libzip, loaded only for a workbook. Linking it would load OpenSSL in every run of the program.
 * The Windows build links a libzip without encryption. */
#include <stdbool.h>
#include <zip.h>

#define ZIP_LIBRARY_FUNCTIONS(FUNCTION)                                                            \
  FUNCTION(discard)                                                                                \
  FUNCTION(error_code_zip)                                                                         \
  FUNCTION(error_fini)                                                                             \
  FUNCTION(error_init)                                                                             \
  FUNCTION(error_strerror)                                                                         \
  FUNCTION(fclose)                                                                                 \
  FUNCTION(file_get_error)                                                                         \
  FUNCTION(fopen_index)                                                                            \
  FUNCTION(fread)                                                                                  \
  FUNCTION(get_error)                                                                              \
  FUNCTION(get_name)                                                                               \
  FUNCTION(get_num_entries)                                                                        \
  FUNCTION(open_from_source)                                                                       \
  FUNCTION(source_buffer_create)                                                                   \
  FUNCTION(source_free)                                                                            \
  FUNCTION(stat_index)

struct zip_library {
#define ZIP_LIBRARY_MEMBER(name) __typeof__(zip_##name) *zip_##name;
  ZIP_LIBRARY_FUNCTIONS(ZIP_LIBRARY_MEMBER)
#undef ZIP_LIBRARY_MEMBER
};

/* Returns false if the library is not installed. */
bool zip_library_load(struct zip_library *library);

#endif
