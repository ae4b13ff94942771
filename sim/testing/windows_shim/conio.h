#ifndef SIM_TESTING_WINDOWS_SHIM_CONIO_H
#define SIM_TESTING_WINDOWS_SHIM_CONIO_H
/* <conio.h>, and <io.h> as far as it is about the console. */
#include "sim/testing/windows_shim/windows.h"

#define _O_TEXT    0x4000
#define _O_U16TEXT 0x20000
#define _O_U8TEXT  0x40000

#ifdef __cplusplus
extern "C" {
#endif

int _getch(void);
int _kbhit(void);
int _setmode(int descriptor, int mode);

#ifdef __cplusplus
}
#endif

#define _fileno fileno

#endif
