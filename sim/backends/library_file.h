#ifndef SIM_BACKENDS_LIBRARY_FILE_H
#define SIM_BACKENDS_LIBRARY_FILE_H
/* The file name of the ClusAPI library on this system. */

#if defined _WIN32
#define CLUSAPI_LIBRARY_FILE "clusapi.dll"
#elif defined __APPLE__
#define CLUSAPI_LIBRARY_FILE "libclusapi.dylib"
#else
#define CLUSAPI_LIBRARY_FILE "libclusapi.so"
#endif

#endif
