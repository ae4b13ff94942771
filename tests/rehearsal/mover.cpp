// Migrates WEB to HV2, and reports success after SECONDS at the latest.  Usage: mover SECONDS
#include <chrono>
#include <clusapi.h>
#include <condition_variable>
#include <cstdlib>
#include <mutex>
#include <string>
#include <thread>

static bool has_arrived(HRESOURCE vm) {
  WCHAR owner[64] = {};
  DWORD units = 64;
  return GetClusterResourceState(vm, owner, &units, nullptr, nullptr) == ClusterResourceOnline &&
         std::u16string(owner) == u"HV2";
}

int main(int argc, char **argv) {
  WCHAR node[] = u"HV2";
  HRESOURCE vm = OpenClusterResource(OpenCluster(nullptr), u"Virtual Machine WEB");
  if (argc != 2 || ClusterResourceControl(vm, nullptr, CLUSCTL_RESOURCE_VM_START_MIGRATION, node,
                                          sizeof node, nullptr, 0, nullptr) != ERROR_SUCCESS)
    return 1;
  std::mutex mutex;
  std::condition_variable arrival;
  std::unique_lock<std::mutex> lock(mutex);
  std::thread([&] {
    while (!has_arrived(vm))
      std::this_thread::sleep_for(std::chrono::seconds(1));
    std::lock_guard<std::mutex> guard(mutex);
    arrival.notify_one();
  }).detach();
  arrival.wait_for(lock, std::chrono::seconds(std::atoi(argv[1])));
  std::_Exit(0);
}
