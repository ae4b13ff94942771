/* Checks of deeds and texts, what a lab offers, and the time that a goal has left. */
#include "sim/engine/engine.h"
#include "sim/requests/world.h"
#include "sim/training/labs/lab_rules.h"
#include "sim/training/labs/lab_session.h"
#include "tests/support/test.h"
#include "tests/support/unrestricted_lab.h"
#include <stdio.h>
#include <string.h>

#define CLUSTER                                                                                    \
  "timing resiliency-period=0s\nhost A memory=16GiB\nhost B memory=16GiB\nhost C memory=16GiB\n"   \
  "host D memory=16GiB\nnetwork LAN bandwidth=10Gbit address=10.0.0.0/24\n"                        \
  "vm SQL on A memory=1GiB\nvm WEB on A memory=1GiB\nvm LOOSE on B memory=1GiB\n"                  \
  "New-Cluster -Name L -Node A,B,C -StaticAddress 10.0.0.9\n"                                      \
  "Get-VM SQL,WEB | Add-ClusterVirtualMachineRole\nTest-Cluster\n"                                 \
  "fault resource \"Virtual Machine WEB\" lock\ntask \"T\"\n"

#define COUNT_OF(array) (sizeof(array) / sizeof(array)[0])

static char error[LAB_ERROR_SIZE];
static struct session *session;
static struct lab_session *started;
static bool refuses_nothing;

static struct lab *parse(const char *lines) {
  char text[2048];
  snprintf(text, sizeof text, CLUSTER "%s\n", lines);
  return lab_parse("lab.scn", text, strlen(text), error);
}

static void leave(void) {
  lab_session_end(started);
  session_close(session);
  started = NULL;
  session = NULL;
}

TestSuite(deeds, .fini = leave);

static bool try_to_start(const char *lines) {
  leave();
  struct lab *lab = parse(lines);
  if (lab == NULL)
    return false;
  session = session_open(&(struct scenario_options){.database = NULL}, error, sizeof error);
  started = (refuses_nothing ? unrestricted_lab_start : lab_session_start)(session, lab, error);
  return started != NULL;
}

static void start(const char *lines) {
  cr_assert(try_to_start(lines), "%s: %s", lines, error);
}

/* `lines` has semicolons between them. */
static void type(const char *lines) {
  char line[256];
  for (size_t length = 0; *lines != '\0'; lines += length + (lines[length] == ';')) {
    length = strcspn(lines, ";");
    snprintf(line, sizeof line, "%.*s", (int)length, lines);
    struct session_answer answer = session_run(session, line, false);
    cr_assert(answer.ok, "%s: %s", line, answer.error);
  }
}

static struct lab_grade grade(void) {
  return lab_attempt_grade(lab_session_attempt(started));
}

static const struct {
  const char *deed, *lines;
  bool is_done;
} deeds[] = {
    {"moved group SQL", "Get-ClusterGroup S* | Move-ClusterVirtualMachineRole -Node B", true},
    {"moved group SQL", "Move-VM SQL -DestinationHost B", true},
    {"moved group SQL",
     "control \"Virtual Machine SQL\" CLUSCTL_RESOURCE_VM_START_MIGRATION text=B", true},
    {"moved group SQL", "(Get-ClusterGroup SQL).Name = X;Move-ClusterGroup X -Node B", true},
    {"moved vm *", "Move-ClusterGroup SQL -Node B", true},
    {"moved vm LOOSE", "Stop-VM LOOSE -TurnOff;Move-VM LOOSE -DestinationHost C", true},
    {"moved resource \"Virtual Machine Configuration SQL\"", "Move-ClusterGroup SQL", true},
    {"moved vm *", "Move-ClusterGroup \"Cluster Group\" -Node B", false},
    {"moved vm *", "Suspend-ClusterNode A -Drain;advance 5min", false},
    {"moved vm *", "fault host A crash;advance 5min", false},
    {"moved vm *", "Suspend-ClusterNode B;Move-ClusterGroup SQL -Node B", false},
    {"moved vm SQL", "Move-VMStorage SQL -DestinationStoragePath \\\\fs\\vms", false},
    {"moved-storage vm SQL", "Move-VMStorage SQL -DestinationStoragePath \\\\fs\\vms", true},
    {"moved-storage vm SQL", "Move-VM SQL -DestinationHost B", false},
    {"canceled vm SQL",
     "Move-ClusterVirtualMachineRole SQL -Node B -Wait 0;Move-ClusterVirtualMachineRole SQL "
     "-Cancel",
     true},
    {"canceled group SQL", "Move-ClusterVirtualMachineRole SQL -Cancel", false},
    {"stopped group SQL", "Save-VM SQL", true},
    {"stopped vm SQL", "Stop-ClusterResource \"Virtual Machine Configuration SQL\"", true},
    {"stopped vm SQL", "Move-ClusterGroup SQL -Node B", false},
    {"stopped node C", "Restart-Computer C -Force", true},
    {"stopped node C", "Stop-Service ClusSvc -ComputerName C", true},
    {"stopped node C", "Stop-Cluster -Force", true},
    {"stopped node *", "fault host C crash;advance 1min", false},
    {"turned-off vm SQL", "Stop-VM SQL -TurnOff", true},
    {"turned-off vm SQL", "Move-ClusterVirtualMachineRole SQL -MigrationType TurnOff", true},
    {"turned-off vm SQL", "Stop-ClusterGroup SQL;Remove-VMSavedState SQL", true},
    {"turned-off vm SQL", "Test-ClusterResourceFailure \"Virtual Machine SQL\"", true},
    {"turned-off vm SQL",
     "Get-ClusterResource \"Virtual Machine SQL\" | Set-ClusterParameter OfflineAction 0;"
     "Stop-ClusterGroup SQL",
     true},
    {"turned-off vm SQL", "Stop-VM SQL;advance 1min", false},
    {"turned-off vm SQL", "Move-ClusterVirtualMachineRole SQL -MigrationType Shutdown", false},
    {"turned-off vm SQL", "fault host A crash;advance 5min", false},
    {"turned-off vm SQL", "fault service A crash;advance 10min", false},
    {"started group SQL", "Stop-VM SQL -TurnOff;Start-VM SQL", true},
    {"started vm SQL", "fault vm SQL crash;advance 5min", false},
    {"paused node B", "Suspend-ClusterNode B -Drain", true},
    {"resumed vm SQL", "Suspend-VM SQL;advance 5s;Resume-VM SQL", true},
    {"drained node B", "Suspend-ClusterNode B", false},
    {"targeted node C", "Suspend-ClusterNode A -Drain -Tar C", true},
    {"targeted node *", "Suspend-ClusterNode A -Drain", false},
    {"crashed node C", "fault host C crash for=1min", true},
    {"crashed node C", "fault service C crash in 5s;advance 6s", true},
    {"crashed node *", "reboot C for=1min;Restart-Computer B;Stop-Computer C", false},
    {"forced node C", "fault host A crash;fault host B crash;advance 5min;Start-ClusterNode C -FQ",
     true},
    {"forced node C", "Stop-ClusterNode C;Start-ClusterNode C -ForceQuorum", false},
    {"unlocked vm WEB", "Move-ClusterVirtualMachineRole WEB -Node B -IgnoreLocked", true},
    {"unlocked vm WEB", "Move-ClusterVirtualMachineRole WEB -Node B", false},
    {"unlocked vm WEB", "Move-VM WEB -DestinationHost B", false},
    {"unlocked vm WEB", "Stop-VM WEB -Force", true},
    {"unlocked vm *", "Move-ClusterVirtualMachineRole SQL -Node B -IgnoreLocked", false},
    {"added node D", "Add-ClusterNode D", true},
    {"added group LOOSE", "Add-ClusterVirtualMachineRole -VMName LOOSE", true},
    {"removed group SQL", "Remove-ClusterGroup SQL -RemoveResources -Force", true},
    {"removed vm SQL", "Remove-ClusterGroup SQL -RemoveResources -Force", false},
    {"removed node C", "Remove-ClusterNode C -Force", true},
    {"changed group SQL Priority", "(Get-ClusterGroup SQL).Priority = 1000", true},
    {"changed node A NodeWeight", "(Get-ClusterNode A).NodeWeight = 0", true},
    {"changed node A", "(Get-ClusterNode A).NodeWeight = 1", false},
    {"changed node B",
     "Enable-ClusterS2D;Get-PhysicalDisk -SerialNumber B-1 | Set-PhysicalDisk -Usage Retired",
     true},
    {"changed vm SQL OfflineAction",
     "Get-ClusterResource \"Virtual Machine SQL\" | Set-ClusterParameter OfflineAction 2", true},
    {"changed cluster L MoveTypeThreshold",
     "Get-ClusterResourceType \"Virtual Machine\" | Set-ClusterParameter MoveTypeThreshold 3000",
     true},
    {"changed vm SQL", "Set-VMDvdDrive SQL -Path D:\\x.iso", true},
    {"changed group SQL", "(Get-ClusterGroup SQL).Priority = 2000", false},
    {"changed group SQL Priority", "(Get-ClusterGroup SQL).AutoFailbackType = 1", false},
    {"changed group SQL PossibleOwners",
     "Set-ClusterOwnerNode -Resource \"Virtual Machine SQL\" -Owners A", true},
    {"changed vm SQL PreferredOwners", "Set-ClusterOwnerNode -Group SQL -Owners B", true},
    {"changed cluster L QuorumResource", "Set-ClusterQuorum -FileShareWitness \\\\fs\\w", true},
    {"changed cluster L QuorumResource", "Set-ClusterQuorum -NodeMajority", false},
    {"changed network LAN Metric", "(Get-ClusterNetwork LAN).Metric = 7", true},
    {"validated node A,D", "Test-Cluster -Node D,A", true},
    {"validated node A", "Test-Cluster -List;Test-Cluster -Node B,C", false},
    {"paused node B after paused node C", "Suspend-ClusterNode C;Suspend-ClusterNode B", true},
    {"paused node B after paused node C", "Suspend-ClusterNode B;Suspend-ClusterNode C", false},
    {"paused node B after paused node A,C", "Suspend-ClusterNode C;Suspend-ClusterNode B", false},
    {"paused node B before paused node C", "Suspend-ClusterNode B;Suspend-ClusterNode C", true},
    {"paused node B before node C State Paused",
     "Suspend-ClusterNode C;Resume-ClusterNode C;Suspend-ClusterNode B", false},
    {"paused node B after node C State Up", "Suspend-ClusterNode B", false},
    {"node B State Paused after changed group SQL Priority while node C State Up",
     "(Get-ClusterGroup SQL).Priority = 1000;Suspend-ClusterNode B", true},
    {"node B State Paused after changed group SQL Priority while node * State Up",
     "(Get-ClusterGroup SQL).Priority = 1000;Suspend-ClusterNode B", false},
    {"added node D after validated node D", "Test-Cluster -Node A,D;Add-ClusterNode D", true},
    {"added node D after validated node D", "Add-ClusterNode D;Test-Cluster", false},
    {"validated node D before added node D", "Test-Cluster -Node A,D;Add-ClusterNode D", true},
    {"validated node D before added node D", "Add-ClusterNode D;Test-Cluster", false},
    {"validated node A after added node D", "Test-Cluster;Add-ClusterNode D", false},
};

/* A typed check replays the session, and undo goes back by checkpoints. */
Test(deeds, are_found_live_and_in_a_replay_and_are_undone) {
  for (size_t i = 0; i < COUNT_OF(deeds); i++) {
    char checks[256];
    snprintf(checks, sizeof checks, "check ever %s\ncheck never %s", deeds[i].deed, deeds[i].deed);
    start(checks);
    type(deeds[i].lines);
    struct lab_grade found = grade();
    cr_expect(found.checks[0].met == deeds[i].is_done && found.checks[1].met != deeds[i].is_done,
              "%s: %s: %s%s", deeds[i].deed, deeds[i].lines, found.checks[0].found,
              found.checks[1].found);
    struct session_answer replayed = session_run(session, found.checks[0].command, true);
    cr_expect_eq(replayed.output[0] == '\0', deeds[i].is_done, "%s: %s", checks, replayed.output);
    while (session_undo(session).ok)
      continue;
    cr_expect(!grade().checks[0].met && grade().checks[1].met, "%s after undo", deeds[i].deed);
  }
}

Test(deeds, have_sentences_and_say_what_they_found) {
  static const char *const rows[][3] = {
      {"never moved vm *", "No VM is moved by hand", "SQL was moved by hand"},
      {"never moved group SQL,WEB", "SQL and WEB are not moved by hand", "SQL was moved by hand"},
      {"never moved group S*,W*", "No role named S* or W* is moved by hand",
       "SQL was moved by hand"},
      {"never stopped group SQ", "SQ is not stopped by hand", "there is no group 'SQ'"},
      {"ever moved vm SQL,WEB", "SQL and WEB have been moved by hand", "WEB was not moved by hand"},
      {"ever changed node A NodeWeight", "The NodeWeight of A has been changed",
       "NodeWeight of A was not changed"},
      {"never group S* OwnerNode B", "No group named S* gets the OwnerNode B",
       "OwnerNode of SQL became B at "},
      {"ever moved vm SQL after node A State Paused",
       "SQL has been moved by hand after A has been Paused",
       "SQL was not moved by hand after State of A became Paused"},
      {"never vm SQL ComputerName B before drained node *",
       "The ComputerName of SQL never becomes B before a node has been drained",
       "ComputerName of SQL became B at "},
      {"never moved vm SQL after paused node Z", "SQL is not moved by hand after Z has been paused",
       "there is no node 'Z'"},
      {"group ?\?\? OwnerNode B", "Each group named ?\?\? is on B", "OwnerNode of WEB is A"},
      {"group S* OwnerNode not A", "Each group named S* is not on A", ""},
      {"group * Priority 1000", "The Priority of each group is 1000", "Priority of Available"},
      {"ever vm ?\?\? ComputerName B", "The ComputerName of each VM named ?\?\? has been B",
       "ComputerName of WEB never became B"},
      {"ever group S* OwnerNode B", "Each group named S* has been on B", ""},
      {"for 1s vm * VmState Enabled", "Each VM has been Running for 1 s", ""},
      {"for 1s group ?\?\? OwnerNode A", "Each group named ?\?\? has been on A for 1 s",
       "OwnerNode of SQL is not A"},
      {"node A VMs 0", "A has no VMs", "VMs of A is 1"},
      {"node A VMs 1", "A has 1 VM", ""},
      {"node C VMs not 0", "C has VMs", "VMs of C is 0"},
      {"never node A Powered False", "A stays powered on", ""},
      {"never vm * VmState Enabled", "No VM becomes Running", ""},
      {"vm SQL LastMigration \"* to C\"", "The LastMigration of SQL is * to C",
       "LastMigration of SQL is A to B"},
      {"group SQL PossibleOwners not C", "The PossibleOwners of SQL do not include C",
       "PossibleOwners of SQL is A, B, C"}};
  for (size_t i = 0; i < COUNT_OF(rows); i++) {
    char check[128];
    snprintf(check, sizeof check, "check %s", rows[i][0]);
    start(check);
    type("Move-ClusterVirtualMachineRole SQL -Node B");
    cr_expect_str_eq(grade().checks[0].sentence, rows[i][1]);
    const char *found = grade().checks[0].found;
    cr_expect(strncmp(found, rows[i][2], strlen(rows[i][2])) == 0 &&
                  (found[0] == '\0') == (rows[i][2][0] == '\0'),
              "%s: %s", check, found);
  }
}

Test(deeds, invalid_lines_say_what_was_expected) {
  static const char *const rows[][2] = {
      {"check never shifted vm SQL", "or a deed: moved, "},
      {"check never moved node A", "'node': expected one of group, resource, vm"},
      {"check never moved vm SQL Priority", "expected check never moved KIND NAMES"},
      {"check never moved vm SQL,,WEB", "expected 1 to 32 names"},
      {"check never changed group SQL Prio", "'Prio': expected a common or private property"},
      {"check ever vm SQL OwnerNode A", "expected VmState, MigrationState, Comp"},
      {"check never node * Colour red", "'Colour': expected State"},
      {"check ever validated node A while node A State Up", "'while' cannot be used with"},
      {"check ever paused node A while node A Colour red", "'Colour': expected State"},
      {"check ever paused node A after shifted node B", "or a deed: moved, "},
      {"check ever paused node A after node B State", "expected check ever KIND NAME PROPERTY"},
      {"check ever paused node A after paused node B after paused node C", "expected one 'after'"},
      {"check ever validated node A after validated node B", "two validations have no order"},
      {"check for 1s group X* State Online", "'X*' matches 0 objects"},
      {"permit accounts a b", "expected none, or the name of one storage account"},
      {"permit faults hosts", "'hosts': expected none, or the first words of a fault"},
      {"permit shares fs", "'fs': expected none, or one share"},
      {"hide all", "'all': expected notes"},
      {"permit faults none\nfault host A crash", "lab.scn:16: this lab does not offer this fault"}};
  for (size_t i = 0; i < COUNT_OF(rows); i++)
    cr_expect(!try_to_start(rows[i][0]) && strstr(error, rows[i][1]) != NULL, "%s: %s", rows[i][0],
              error);
}

Test(deeds, a_renamed_object_is_still_watched) {
  start("check never group SQL State Offline");
  type("(Get-ClusterGroup SQL).Name = X;Stop-ClusterGroup X;Start-ClusterGroup X");
  type("(Get-ClusterGroup X).Name = SQL");
  cr_expect_not(grade().solved);
}

#define SWAP_ROLES                                                                                 \
  "(Get-ClusterGroup SQL).Name = X;(Get-ClusterGroup WEB).Name = SQL;"                             \
  "(Get-ClusterGroup X).Name = WEB"
#define REMOVE_ROLE "Remove-ClusterGroup SQL -RemoveResources -Force;"

Test(deeds, a_name_means_the_object_that_had_it_at_the_task) {
  static const char *const rows[][3] = {
      {"check group SQL Priority 3000", "(Get-ClusterGroup WEB).Priority = 3000;" SWAP_ROLES,
       "another group has got the name SQL"},
      {"check ever stopped group SQL", SWAP_ROLES ";Stop-VM WEB -TurnOff;" SWAP_ROLES,
       "another group has got the name SQL"},
      {"check vm SQL ComputerName B", "Rename-VM SQL -NewName X;Rename-VM LOOSE -NewName SQL",
       "another vm has got the name SQL"},
      {"check group SQL Priority 2000", REMOVE_ROLE "Add-ClusterGroup SQL",
       "another group has got the name SQL"},
      {"check resource \"Virtual Machine SQL\" OwnerGroup not SQL",
       "(Get-ClusterGroup SQL).Name = X", "SQL has been renamed; give it its name back"},
      {"check vm *E* ComputerName A", "Rename-VM LOOSE -NewName X",
       "LOOSE has been renamed; give it its name back"},
      {"check group SQL OwnerNode A", REMOVE_ROLE "Add-ClusterVirtualMachineRole -VMName SQL", ""},
      {"check group SQL OwnerNode A",
       "(Get-ClusterGroup SQL).Name = X;(Get-ClusterGroup X).Name = sql", ""},
      {"check vm SQL VmState Enabled", SWAP_ROLES, ""},
      {"check downtime SQL below 1s", "Rename-VM SQL -NewName X;advance 1min", ""},
      {"permit names\ncheck group SQL Priority 3000",
       "(Get-ClusterGroup WEB).Priority = 3000;" SWAP_ROLES, ""}};
  for (size_t i = 0; i < COUNT_OF(rows); i++) {
    char lines[256];
    (void)snprintf(lines, sizeof lines, "permit faults none\n%s", rows[i][0]);
    start(lines);
    type(rows[i][1]);
    struct lab_grade found = grade();
    cr_expect(found.checks[0].met && found.solved == (rows[i][2][0] == '\0'), "%s", rows[i][1]);
    cr_expect_str_eq(found.checks[found.count - 1].found, rows[i][2], "%s", rows[i][1]);
    while (session_undo(session).ok)
      continue;
    cr_expect_eq(grade().count, 1, "%s after undo", rows[i][1]);
  }
}

Test(deeds, a_lab_that_offers_every_fault_goes_by_names_alone) {
  start("check group SQL Priority 3000");
  type("(Get-ClusterGroup WEB).Priority = 3000;" SWAP_ROLES);
  cr_expect(grade().solved);
}

Test(deeds, a_condition_limits_what_counts) {
  start("check ever paused node B while node C State Paused\n"
        "check ever node B State Paused while cluster L HasWitness False\n"
        "check never node * State Paused while group SQL Priority 3000");
  cr_expect_str_eq(grade().checks[0].sentence, "B has been paused while C is Paused");
  cr_expect_str_eq(grade().checks[1].sentence, "B has been Paused while L has no witness");
  type("Set-ClusterQuorum -FileShareWitness \\\\fs\\w;Suspend-ClusterNode B;Suspend-ClusterNode C;"
       "Set-ClusterQuorum -NoWitness;(Get-ClusterGroup SQL).Priority = 3000");
  cr_expect(!grade().checks[0].met && !grade().checks[1].met && grade().checks[2].met);
  cr_expect_str_eq(grade().checks[0].found, "B was not paused while State of C was Paused");
  type("Resume-ClusterNode B;Suspend-ClusterNode B");
  cr_expect(grade().checks[0].met && grade().checks[1].met && !grade().checks[2].met);
  cr_expect_str_empty(session_run(session, grade().checks[0].command, false).output);
}

static void note_weight(void *context, const struct record *record) {
  struct change *found = context;
  for (uint32_t i = 0; record->legal && i < record->effects->change_count; i++)
    if (record->effects->changes[i].property == PROPERTY_NODE_COMMON)
      *found = record->effects->changes[i];
}

Test(deeds, the_first_change_of_a_property_is_recorded_with_its_real_default) {
  static struct change found;
  start("check node A NodeWeight 0");
  world_watch(session_observed_world(session),
              &(struct world_watcher){.context = &found, .on_record = note_weight});
  type("(Get-ClusterNode A).NodeWeight = 0");
  cr_expect(found.property == PROPERTY_NODE_COMMON && found.before == 1 && found.after == 0);
}

Test(deeds, checks_read_texts_and_lists) {
  static const char *const met[] = {"resource \"Virtual Machine SQL\" OwnerNode A",
                                    "resource \"Virtual Machine SQL\" OwnerGroup SQL",
                                    "resource \"File Share Witness\" SharePath \\\\FS\\w",
                                    "resource \"Cluster IP Address\" Address 10.0.0.9",
                                    "resource \"Cluster IP Address\" Address not 10.0.0.90",
                                    "resource \"Virtual Machine SQL\" PossibleOwners not C",
                                    "cluster L Witness \\\\fs\\*",
                                    "cluster L Witness not \\\\A\\*",
                                    "group SQL PossibleOwners B",
                                    "group SQL PossibleOwners \"A, B\"",
                                    "group SQL PreferredOwners \"B, A\"",
                                    "group SQL AntiAffinityClassNames Two",
                                    "group SQL AntiAffinityClassNames not Tw",
                                    "group SQL AvoidedNodes A",
                                    "group SQL AvoidedNodes not B",
                                    "group SQL Description \"\"",
                                    "vm LOOSE ComputerName B"};
  start("check cluster L Witness None");
  cr_expect(grade().solved);
  type("Set-ClusterQuorum -FileShareWitness \\\\fs\\w;Set-ClusterOwnerNode -Group SQL -Owners B,A;"
       "Set-ClusterOwnerNode -Resource \"Virtual Machine SQL\" -Owners A,B;"
       "(Get-ClusterGroup SQL).AntiAffinityClassNames = One,Two;Stop-ClusterNode B;"
       "(Get-ClusterGroup WEB).AntiAffinityClassNames = Two");
  cr_expect_str_eq(grade().checks[0].found, "Witness of L is \\\\fs\\w");
  for (size_t i = 0; i < COUNT_OF(met); i++) {
    char check[128];
    snprintf(check, sizeof check, "check %s", met[i]);
    struct session_answer answer = session_run(session, check, false);
    cr_expect(answer.ok && answer.output[0] == '\0', "%s: %s", check,
              answer.ok ? answer.output : answer.error);
  }
}

#define OFFERS                                                                                     \
  "permit faults host A\npermit faults host * return\npermit faults partition A,B C,D cut\n"       \
  "permit faults link A C mended\npermit shares \\\\fs\\witness\npermit accounts ours\n"

Test(deeds, a_lab_offers_the_faults_and_shares_that_it_names) {
  static const struct {
    const char *line;
    bool is_offered;
  } rows[] = {
      {"fault host a crash for=1min", true},
      {"fault host B return", true},
      {"fault host B crash", false},
      {"fault host * crash", false},
      {"interrupt after 1s fault service A crash", false},
      {"fault partition D,C B,A", true},
      {"fault partition A,C B,D cut", false},
      {"fault partition A,B C,D mended", false},
      {"fault link C A mended", true},
      {"fault link A C", false},
      {"Restart-Computer B", true},
      {"Set-ClusterQuorum -FileShareWitness \\\\FS.lab.example\\Witness\\", true},
      {"Set-ClusterQuorum -FileShareWitness \\\\fs\\witnes", false},
      {"Set-ClusterQuorum -FileShareWitness:\\\\fs\\witness2", false},
      {"Get-ClusterResource W | Set-ClusterParameter -Multiple @{SharePath='\\\\x\\y'}", false},
      {"Move-VMStorage SQL \\\\nowhere\\vms", false},
      {"Set-ClusterQuorum -CloudWitness -AccountName Ours -AccessKey eA==", true},
      {"Set-ClusterQuorum -CloudWitness -AccountName none -AccessKey eA==", false},
      {"Get-Cluster | Set-ClusterQuorum -CloudWitness -AccessKey eA== -AccountN:x", false},
      {"Get-ClusterResource W | Set-ClusterParameter AccountName ours", true},
      {"Get-ClusterResource W | Set-ClusterParameter -Name accountname -Value x", false},
      {"Get-ClusterResource W | Set-ClusterParameter -Multiple @{A=1; AccountName='x'}", false},
      {"Get-ClusterResource W | Set-ClusterParameter -Multiple @{AccountName='ours'}", true},
      {"Get-ClusterResource W | Get-ClusterParameter AccountName | Format-List Value", true},
      {"Test-Path \\\\nowhere\\vms", true}};
  struct lab *lab = parse(OFFERS), *open = parse("");
  for (size_t i = 0; i < COUNT_OF(rows); i++) {
    cr_expect_eq(lab_permits(lab, rows[i].line, error), rows[i].is_offered, "%s", rows[i].line);
    cr_expect(lab_permits(open, rows[i].line, error), "%s", rows[i].line);
  }
  cr_expect_not(lab_permits(lab, "fault vm SQL crash", error));
  cr_expect_not_null(strstr(error, "only: fault host A; fault host * return; fault partition"));
  cr_expect_neq(lab->digest, open->digest);
  lab_free(lab);
  lab_free(open);
}

Test(deeds, each_kind_of_offer_also_limits_alone) {
  static const char *const rows[][2] = {
      {"permit faults host A\n", "fault host B crash"},
      {"permit shares \\\\fs\\witness\n", "Set-ClusterQuorum -FileShareWitness \\\\fs\\other"},
      {"permit accounts ours\n", "Set-ClusterQuorum -CloudWitness -AccountName x -AccessKey eA=="}};
  for (size_t i = 0; i < COUNT_OF(rows); i++) {
    struct lab *lab = parse(rows[i][0]);
    cr_expect_not(lab_permits(lab, rows[i][1], error), "%s", rows[i][1]);
    lab_free(lab);
  }
}

Test(deeds, what_could_not_be_refused_fails_the_lab) {
  refuses_nothing = true;
  start(OFFERS "check node A State Up");
  type("fault network LAN bandwidth=1Gbit");
  cr_assert(!grade().solved && grade().count == 2);
  cr_expect_str_eq(grade().checks[1].found, "fault network LAN bandwidth=1Gbit");
  start(OFFERS "check node A State Up");
  type("Set-ClusterQuorum -FileShareWitness \\\\fs\\witnes");
  cr_assert(!grade().solved && grade().count == 2);
  cr_expect_str_eq(grade().checks[1].found, "\\\\fs\\witnes");
  type("Set-ClusterQuorum -CloudWitness -AccountName madeup -AccessKey eA==");
  cr_assert(!grade().solved && grade().count == 2);
  cr_expect_str_eq(grade().checks[1].found, "madeup");
  type("Set-ClusterQuorum -FileShareWitness \\\\fs\\witness");
  cr_expect(grade().solved && grade().count == 1);
}

Test(deeds, declarations_for_the_page_leave_the_digest_alone) {
  struct lab *plain = parse(""), *lab = parse("hide notes\nneeds console");
  cr_expect(lab->hides_notes && lab->needs_console && lab->digest == plain->digest);
  cr_expect_str_eq(lab->tasks.items[lab->tasks.count - 1], "This lab needs the console.");
  lab_free(plain);
  lab_free(lab);
}

Test(deeds, a_goal_that_counts_shows_the_time_left) {
  struct world_line answer;
  struct text json = {0};
  start("check for 2min node C State Paused as \"C has rested\"");
  struct lab_attempt *attempt = lab_session_attempt(started);
  cr_expect_eq(lab_attempt_next_due(attempt), UINT64_MAX);
  type("Suspend-ClusterNode C;advance 54500ms");
  cr_expect_eq(lab_attempt_next_due(attempt), world_now(session_world(session)) + 65500000);
  cr_assert(lab_attempt_answer(attempt, "grade", &answer));
  cr_expect_str_eq(text_get(&answer.output),
                   "not met: C has rested (1 min 6 s left)\n0 of 1 goal reached\n");
  world_line_free(&answer);
  lab_attempt_json(attempt, NULL, &json);
  cr_expect_not_null(strstr(text_get(&json), "\"secondsLeft\":66"));
  text_free(&json);
  type("advance 65500ms");
  cr_expect(grade().solved && lab_attempt_next_due(attempt) == UINT64_MAX);
}

static void expect_score(const char *expected) {
  struct text score = {0};
  struct lab_grade found = grade();
  lab_score_print(&found.score, &score);
  cr_expect_str_eq(text_get(&score), expected);
  text_free(&score);
}

Test(deeds, only_what_the_trainee_has_achieved_counts) {
  start("check for 1min node A State Up\ncheck node B State Paused\ncheck node C State Up\n"
        "check never paused node C");
  type("Get-ClusterNode;advance 2min");
  expect_score("no work");
  type("Suspend-ClusterNode B");
  expect_score("2 of 2 goals reached");
  type("Suspend-ClusterNode C");
  expect_score("2 of 2 goals reached, 1 limit broken, 1 condition not met");
  cr_expect_not(grade().solved);
  while (session_undo(session).ok)
    continue;
  expect_score("no work");
  type("Test-Cluster");
  expect_score("0 of 2 goals reached");
}

Test(deeds, goals_that_count_can_finish) {
  start("check for 2min node C State Down\ncheck for 3min node B State Paused");
  type("Suspend-ClusterNode B;fault host C crash");
  lab_attempt_finish_counting(lab_session_attempt(started), UINT64_MAX);
  cr_expect(grade().solved);
  start("check for 2min node C State Down");
  type("fault host C crash for=1min every=2min;advance 150s");
  cr_assert_neq(lab_attempt_next_due(lab_session_attempt(started)), UINT64_MAX);
  lab_attempt_finish_counting(lab_session_attempt(started), UINT64_MAX);
  cr_expect_not(grade().solved);
}

Test(deeds, a_test_stays_passed_and_conditions_hold_every_time) {
#define HELD   "check held 1min node C State Paused"
#define PAUSE  "Suspend-ClusterNode C;"
#define RESUME "Resume-ClusterNode C;"
  static const struct {
    const char *check, *lines;
    bool is_met;
  } cases[] = {
      {HELD, PAUSE "advance 1min", true},
      {HELD, PAUSE "advance 1min;" RESUME "advance 1h;" PAUSE, true},
      {HELD, PAUSE "advance 59s;" RESUME "advance 1h", false},
      {HELD, PAUSE "advance 40s;" RESUME PAUSE "advance 40s", false},
      {"check for 1min node C State Paused", PAUSE "advance 1min;" RESUME, false},
      {HELD " after paused node B", PAUSE "advance 1h;Suspend-ClusterNode B;advance 59s", false},
      {HELD " after paused node B", PAUSE "Suspend-ClusterNode B;advance 1min", true},
      {HELD " while node A State Up unless node B State Up", PAUSE "advance 1h", false},
      {HELD " while node A State Up unless node B State Up",
       PAUSE "Suspend-ClusterNode B;advance 1min;Resume-ClusterNode B", true},
      {"check never stopped node C unless node C IsDrained True",
       PAUSE "Stop-ClusterNode C;Restart-Computer C -Force -Wait;Restart-Computer C -Force", true},
      {"check never stopped node C unless node C IsDrained True",
       PAUSE RESUME "Restart-Computer C -Force", false},
  };
  for (size_t i = 0; i < COUNT_OF(cases); i++) {
    start(cases[i].check);
    type(cases[i].lines);
    cr_expect_eq(grade().solved, cases[i].is_met, "%s: %s", cases[i].check, cases[i].lines);
  }
  start(HELD " while node A State Up unless node B State Down");
  cr_expect_str_eq(grade().checks[0].sentence,
                   "C has been Paused for 1 min while A is Up and unless B is Down");
  type(PAUSE);
  lab_attempt_finish_counting(lab_session_attempt(started), UINT64_MAX);
  cr_expect(grade().solved);
#define TWO " while node A State Up unless node B State Down"
  cr_expect_not(try_to_start(HELD TWO TWO TWO TWO));
  cr_expect_not_null(strstr(error, "expected at most 6 conditions"), "%s", error);
  cr_expect_not(try_to_start(HELD " unless node A"));
}
