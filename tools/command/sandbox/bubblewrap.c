#include "tools/command/sandbox/bubblewrap.h"

/* Of /usr only programs and libraries are shown: /usr/src often has the caller's files, and
 * /usr/sbin has shutdown. */
const char *const bubblewrap_system_paths[] = {"/usr/bin",
                                               "/usr/lib",
                                               "/usr/lib64",
                                               "/usr/local/lib",
                                               "/usr/share/icu",
                                               "/usr/share/zoneinfo",
                                               "/usr/share/terminfo",
                                               "/bin",
                                               "/lib",
                                               "/lib64",
                                               "/etc/alternatives",
                                               "/etc/ld.so.cache",
                                               "/etc/localtime",
                                               NULL};

void bubblewrap_add_words(struct string_list *list, const char *const *words) {
  for (; *words != NULL; words++)
    string_list_add(list, *words);
}

void bubblewrap_isolate(struct string_list *arguments) {
  /* bwrap is started in a new session, so it has no terminal. --new-session is not for all callers,
   * because it takes the sandbox out of the process group that most of them kill at the end. */
  ADD_WORDS(arguments, "--unshare-all", "--unshare-user", "--cap-drop", "ALL", "--die-with-parent");
  /* A caller who is root stays the owner of /proc/sysrq-trigger, even without capabilities. */
  ADD_WORDS(arguments, "--proc", "/proc", "--remount-ro", "/proc", "--dev", "/dev");
}
