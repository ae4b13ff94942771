#ifndef TOOLS_COMMAND_REHEARSE_FAKETIME_BYPASS_H
#define TOOLS_COMMAND_REHEARSE_FAKETIME_BYPASS_H
#include <stdbool.h>

/* Whether /proc shows that a process of this session uses a clock that libfaketime does not speed
 * up. Its calls cannot show that, because one thread may poll while another one's time limit hangs.
 */
bool faketime_is_bypassed(int session);

#endif
