// Live migrations in SimGrid, for tools/bench_peer: the load of tools/command/bench/bench_peer_load.c.
//
// usage: simgrid_migrations HOSTS MIGRATIONS IDLE
//
// Hosts with 10 Gbit/s in each direction have two machines each, which move to the next host and
// back all the time: up to four share a link in a direction.  A machine has 2 to 6 GiB and dirties
// 30 % of half a link.  IDLE more are there and do nothing.  Prints migrations per second of
// processor time.
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <simgrid/plugins/live_migration.h>
#include <simgrid/s4u.hpp>
#include <string>
#include <unistd.h>
#include <utility>
#include <vector>

namespace s4u = simgrid::s4u;

constexpr double link_speed = 1.175e9; // bytes/s: 94 % of 10 Gbit/s
constexpr int half_link_mib = 560;     // half of it in MiB/s, as the plugin wants it
constexpr int dirty_percent = 30;

constexpr long machines_per_host = 2;

static long wanted, started, ended;

static int memory_mib(std::uint64_t machine)
{
  std::uint64_t number = (machine + 1) * 0x9E3779B97F4A7C15;
  number = (number ^ (number >> 30)) * 0xBF58476D1CE4E5B9;
  return 2048 + static_cast<int>((number ^ (number >> 27)) >> 52);
}

// What a machine computes is what it dirties.
static void compute()
{
  s4u::this_actor::execute(1e18);
}

static void migrate(s4u::VirtualMachine *machine, s4u::Host *here, s4u::Host *there, double after)
{
  s4u::this_actor::sleep_for(after);
  while (started < wanted) {
    started++;
    sg_vm_migrate(machine, there);
    ended++;
    std::swap(here, there);
  }
}

int main(int count, char **arguments)
{
  s4u::Engine engine(&count, arguments);
  if (count != 4) {
    std::fprintf(stderr, "usage: simgrid_migrations HOSTS MIGRATIONS IDLE\n");
    return 2;
  }
  const long hosts = std::atol(arguments[1]), idle = std::atol(arguments[3]);
  wanted = std::atol(arguments[2]);
  // The network model closest to wsfcsim's: flows share a link's bandwidth, with no latency and no
  // acknowledgements.  SimGrid's default simulates more, which would flatter wsfcsim.
  s4u::Engine::set_config("network/model:CM02");
  s4u::Engine::set_config("network/crosstraffic:0");
  sg_vm_live_migration_plugin_init();

  auto *zone = s4u::create_star_zone("cluster");
  std::vector<s4u::Host *> nodes;
  for (long i = 0; i < hosts; i++) {
    auto *host = zone->create_host("node" + std::to_string(i), 1e9)->set_core_count(256)->seal();
    auto *link = zone->create_split_duplex_link("link" + std::to_string(i), link_speed)->seal();
    zone->add_route(host->get_netpoint(), nullptr, nullptr, nullptr,
                    {{link, s4u::LinkInRoute::Direction::UP}}, true);
    nodes.push_back(host);
  }
  zone->seal();

  for (long i = 0; i < machines_per_host * hosts; i++) {
    s4u::Host *here = nodes[i % hosts], *there = nodes[(i + 1) % hosts];
    auto *machine = sg_vm_create_migratable(here, ("vm" + std::to_string(i)).c_str(), 1,
                                            memory_mib(i), half_link_mib, dirty_percent);
    machine->start();
    s4u::Actor::create("compute", machine, compute)->daemonize();
    s4u::Actor::create("migrate", here, migrate, machine, here, there, 0.001 * (i + 1));
  }
  for (long i = 0; i < idle; i++)
    sg_vm_create_migratable(nodes[i % hosts], ("idle" + std::to_string(i)).c_str(), 1, 4096,
                            half_link_mib, dirty_percent)
        ->start();

  std::clock_t began = std::clock();
  engine.run();
  double took = static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
  std::printf("%.1f\n", static_cast<double>(ended) / took);
  std::fflush(stdout);
  _exit(ended == wanted ? 0 : 1); // taking thousands of machines apart is no part of it
}
