#include "tools/command/common/estate_option.h"

const struct command_option estate_option_table[] = {
    {"--host-memory", OPTION_QUANTITY("SIZE", struct estate_options, host_memory),
     .quantity = QUANTITY_BYTES, .least = 1,
     .help = "Memory of the hosts for which the files state none, such as 512GiB."},
    {"--bandwidth", OPTION_QUANTITY_TEXT("SPEED", struct estate_options, bandwidth),
     .quantity = QUANTITY_BIT_RATE, .least = 1,
     .help = "Speed of the live migration network (default 10Gbit)."},
    {"--place", OPTION_FLAG(struct estate_options, place),
     .help = "Places the VMs on the hosts with the most free memory."},
    {"--anyway", OPTION_FLAG(struct estate_options, anyway),
     .help = "Turns off the VMs that do not fit their host, instead of failing."},
    {0}};
