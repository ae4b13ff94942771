// A global object whose destructor runs a function of agent_test.c.  The build puts one into the
// program, one into a library that wraps ClusAPI, and one into a library that ends after ClusAPI.
#include <stdlib.h>
#include <unistd.h>
#ifdef WRAPS_CLUSAPI
#include <clusapi.h>
#endif

namespace {
struct Global {
  void (*work)() = nullptr;

#ifdef WRAPS_CLUSAPI
  Global() noexcept {
    if (getenv("OPEN_BEFORE_MAIN") != nullptr)
      CloseCluster(OpenCluster(nullptr));
  }
#endif

  // The pause lets other threads make calls in each phase of the exit.
  ~Global() {
    usleep(3000);
    if (work != nullptr)
      work();
  }
} global;
} // namespace

extern "C" void SETTER(void (*work)()) {
  global.work = work;
}
