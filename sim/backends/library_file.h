#ifndef SIM_BACKENDS_LIBRARY_FILE_H
#define SIM_BACKENDS_LIBRARY_FILE_H
/* The file name of the ClusAPI library on this system, and the name under which a process has
 * loaded it. */

#if defined _WIN32
#define CLUSAPI_LIBRARY_FILE "clusapi.dll"
#elif defined __APPLE__
#define CLUSAPI_LIBRARY_FILE        "libclusapi.dylib"
#define CLUSAPI_LIBRARY_LOADED_FILE "libclusapi.0.dylib"
#else
#define CLUSAPI_LIBRARY_FILE        "libclusapi.so"
#define CLUSAPI_LIBRARY_LOADED_FILE "libclusapi.so.0"
#endif

#endif
