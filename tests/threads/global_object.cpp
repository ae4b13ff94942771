// A global object whose destructor runs a function of agent_test.c.  The build puts one into the
// program, one into a library that wraps ClusAPI, and one into a library that ends after ClusAPI.
#include <chrono>
#include <cstdlib>
#include <thread>
#ifdef WRAPS_CLUSAPI
#include <clusapi.h>
#endif

namespace {
struct Global {
  void (*work)() = nullptr;

#ifdef WRAPS_CLUSAPI
  Global() noexcept {
    if (std::getenv("OPEN_BEFORE_MAIN") != nullptr)
      CloseCluster(OpenCluster(nullptr));
  }
#endif

  // The pause lets other threads make calls in each phase of the exit.
  ~Global() {
    std::this_thread::sleep_for(std::chrono::milliseconds(3));
    if (work != nullptr)
      work();
  }
} global;
} // namespace

extern "C" void SETTER(void (*work)()) {
  global.work = work;
}
