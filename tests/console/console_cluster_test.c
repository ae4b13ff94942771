/* What the console does with a cluster, where real PowerShell is no oracle: the transcript, undo,
 * refusals, gaps and limits. */
#include "sim/requests/world.h"
#include "sim/training/console/session_console.h"
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static struct session *session;
static struct session_console console;
static struct text kept;

static const char *type(const char *text) {
  cr_assert(session_console_run(&console, text), "%s: %s", text, text_get(&console.errors));
  return text_get(&console.output);
}

static void open_hosts(void) {
  char error[512];
  session = session_open(&(struct scenario_options){.limits = NULL}, error, sizeof error);
  cr_assert(session != NULL && session_console_open(&console, session));
  type("domain lab.example\nhost N1 memory=64GiB\nhost N2 memory=64GiB\nhost N3 memory=64GiB\n"
       "network LAN bandwidth=1Gbit\nnetwork LM bandwidth=10Gbit\ndisk 1 size=100GiB\n"
       "vm WEB on N1 memory=4GiB\nvm LOCAL on N2 memory=1GiB");
}

static void open_cluster(void) {
  open_hosts();
  type("New-Cluster -Name LAB -Node N1,N2 -NoStorage\nAdd-ClusterVirtualMachineRole -VMName WEB");
}

static void close_all(void) {
  session_console_close(&console);
  session_close(session);
  text_free(&kept);
}

/* The lines that a text adds to the transcript. */
static const char *lines_of(const char *text) {
  const struct transcript *transcript = session_transcript(session);
  size_t first = transcript->count;
  type(text);
  text_clear(&kept);
  for (size_t i = first; i < transcript->count; i++)
    text_format(&kept, "%s\n", transcript->lines[i].command);
  return text_get(&kept);
}

static void undo_to(uint64_t digest, const char *text) {
  cr_assert(session_undo(session).ok);
  cr_assert_eq(world_digest(session_world(session)), digest, "undo of %s", text);
}

TestSuite(console_cluster, .init = open_cluster, .fini = close_all);
TestSuite(console_hosts, .init = open_hosts, .fini = close_all);

Test(console_cluster, the_transcript_has_single_commands_that_are_undone_together) {
  static const char *const rows[][2] = {
      {"Stop-VM WEB", "Stop-VM WEB -AsInPowerShell\n"},
      {"Stop-VM WEB -AsJob", "Stop-VM WEB -AsJob -AsInPowerShell\n"},
      {"save-vm W*", "Save-VM -Name WEB -AsInPowerShell\n"},
      {"Get-VM WEB | Move-ClusterVirtualMachineRole -Node N2",
       "Get-VM -Name WEB\nGet-VM WEB | Move-ClusterVirtualMachineRole -Node N2\n"},
      {"Get-ClusterNode | % { $_.NodeWeight = $true }",
       "Get-ClusterNode\n(Get-ClusterNode N1).NodeWeight = 1\n(Get-ClusterNode N2).NodeWeight = "
       "1\n"},
      {"(Get-ClusterNetwork LM).Role = ClusterAndClient",
       "(Get-ClusterNetwork LM).Role = ClusterAndClient\n"},
      {"$p = @{Name='WEB'; Node='N2'}\nMove-ClusterGroup @p\nadvance 1s",
       "Move-ClusterGroup -Name WEB -Node N2\nadvance 1s\n"},
      {"foreach ($n in 'N2','N3') { fault host $n crash }",
       "fault host N2 crash\nfault host N3 crash\n"},
      {"Invoke-Command N2 { Suspend-ClusterNode }", "Suspend-ClusterNode -Name N2\n"},
      {"1..50 | % { Get-ClusterGroup WEB; Get-VM } | Out-Null; Start-Sleep 1",
       "Get-ClusterGroup -Name WEB\nGet-VM\nStart-Sleep -Seconds 1\n"},
  };
  uint64_t digest = world_digest(session_world(session));
  for (size_t i = 0; i < COUNT(rows); i++) {
    const char *lines = lines_of(rows[i][0]);
    cr_assert_str_eq(lines, rows[i][1], "%s gives\n%s", rows[i][0], lines);
    undo_to(digest, rows[i][0]);
  }
}

Test(console_hosts, new_cluster_adds_the_eligible_disks) {
  uint64_t digest = world_digest(session_world(session));
  cr_assert_str_eq(lines_of("New-Cluster LAB -Node N1,N2"),
                   "New-Cluster LAB -Node N1,N2 -AsInPowerShell\n");
  cr_assert_str_eq(text_get(&console.output), "Name\n----\nLAB\n");
  undo_to(digest, "New-Cluster");
  type("New-Cluster LAB -Node N1,N2");
  cr_assert_str_eq(type("\"$((Get-ClusterResource 'Cluster Disk 1').State)\""), "Online\n");
  cr_assert_str_eq(type("Get-ClusterAvailableDisk"), "");
}

Test(console_cluster, a_new_folder_exists_until_it_is_removed_or_undone) {
  uint64_t digest = world_digest(session_world(session));
  cr_assert_str_eq(type("$null = New-Item D:/VMs -ItemType Directory; Test-Path D:/VMs"), "True\n");
  undo_to(digest, "New-Item");
  cr_assert_str_eq(type("md D:/VMs/Old | rmdir; Test-Path D:/VMs,D:/VMs/Old"), "True\nFalse\n");
}

Test(console_cluster, what_if_changes_nothing) {
  static const char *const rows[][2] = {
      {"Stop-VM WEB -WhatIf", "\"Stop-VM\" on target \"WEB\""},
      {"Get-VM L* | Remove-VM -Force -WhatIf", "\"Remove-VM\" on target \"LOCAL\""},
      {"Restart-VM W* -WhatIf", "\"Restart-VM\" on target \"WEB\""},
      {"Suspend-ClusterNode N1 -Drain -WhatIf", "\"Suspend-ClusterNode\" on target \"N1\""},
      {"md VMs -WhatIf", "\"mkdir\" on target \"VMs\""},
      {"Stop-Service ClusSvc -WhatIf", "\"Stop-Service\" on target \"ClusSvc\""},
      {"Stop-Cluster -wi", "\"Stop-Cluster\" on target \"the cluster\""},
  };
  uint64_t digest = world_digest(session_world(session));
  for (size_t i = 0; i < COUNT(rows); i++) {
    cr_assert_not_null(strstr(type(rows[i][0]), rows[i][1]), "%s", text_get(&console.output));
    cr_assert_eq(world_digest(session_world(session)), digest, "%s", rows[i][0]);
  }
}

Test(console_cluster, users_text_stays_text) {
  static const char *const texts[] = {
      "'-Force'", "'a,b'",   "'a | Stop-Cluster'", "'a; b'",    "'$null'",      "'it''s \"so\"'",
      "'W*'",     "'a`[b]'", "'# no comment'",     "'@(a, b)'", "'(Get-VM).x'", "'007'"};
  for (size_t i = 0; i < COUNT(texts); i++) {
    text_clear(&kept);
    text_format(&kept,
                "$t = %s; $g = Add-ClusterGroup -Name $t; $g.Description = $t\n"
                "$g.AntiAffinityClassNames = $t, 'z'; $c = $g.AntiAffinityClassNames\n"
                "\"$($g.Name -ceq $t) $($g.Description -ceq $t) $($c.Count) $($c[0] -ceq $t)\"\n"
                "$g | Remove-ClusterGroup -Force; (Get-ClusterGroup).Name -join ','",
                texts[i]);
    const char *output = type(text_get(&kept));
    cr_assert_str_eq(output, "True True 2 True\nAvailable Storage,Cluster Group,WEB\n", "%s: %s",
                     texts[i], output);
  }
}

/* tests/powershell/agreement.Tests.ps1 compares objects with the modules, but types no lone cmdlet.
 */
Test(console_cluster, a_cmdlet_alone_prints_what_its_objects_would) {
  static const char *const lines[] = {
      "Get-VM",         "Get-ClusterNetwork", "Get-VMHost",
      "Get-VMMemory *", "Get-Volume",         "Get-Disk -CimSession N2",
      "Get-VMSwitch",   "Get-Service",        "Get-ClusterS2D"};
  (void)type("New-VMSwitch Guests -SwitchType Private");
  for (size_t i = 0; i < COUNT(lines); i++) {
    char statement[80], *alone = text_duplicate(type(lines[i]));
    (void)snprintf(statement, sizeof statement, "$r = %s; $r", lines[i]);
    cr_expect(alone != NULL && alone[0] != '\0' && strcmp(type(statement), alone) == 0, "%s: %s",
              lines[i], alone);
    free(alone);
  }
}

Test(console_cluster, lines_behave_as_in_the_modules) {
  static const char *const rows[][2] = {
      {"Get-Volume", "DriveLetter FriendlyName FileSystemType DriveType HealthStatus "},
      {"(Get-VMScsiController WEB).Drives.Count", "0\n"},
      {"[int](Get-Service ClusSvc).Status; (Get-Service ClusSvc).Status -eq 'Running'",
       "4\nTrue\n"},
      {"Get-VM WEB | ft Name, NumaAligned; ", "Name NumaAligned\n---- -----------\nWEB\n"},
      {"show gaps", "VirtualMachine.NumaAligned"},
      {"Wait-VM WEB -For IPAddress; 'heard'", "heard\n"},
      {"(Get-ClusterNode 'N[2-9]', 'X[12]').Name", "N2\n"},
      {"(tnc N2 -Port 445).TcpTestSucceeded", "True\n"},
      {"Set-VMProcessor WEB -Reserve 0 -Confirm:0", ""},
      {"Set-VMProcessor WEB -CompatibilityForMigrationEnabled 0 -Credential me; 'set'", "set\n"},
      {"Disable-VMMigration -ComputerName N2\n"
       "$r = Move-ClusterVirtualMachineRole WEB N2 -ErrorAction SilentlyContinue\n"
       "if ($r) { 'moved' } else { 'failed' }",
       "failed\n"},
      {"(Compare-VM WEB N2).Incompatibilities.Count", "1\n"}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    const char *output = type(rows[i][0]);
    cr_expect_not_null(strstr(output, rows[i][1]), "%s: %s", rows[i][0], output);
  }
}

Test(console_cluster, a_drive_of_a_checkpoint_is_not_taken_for_that_of_its_vm) {
  (void)type("New-VM DB -NewVHDPath db.vhdx -NewVHDSizeBytes 1GB; Checkpoint-VM DB First");
  cr_assert_not(
      session_console_run(&console, "(Get-VMSnapshot DB).HardDrives | Remove-VMHardDiskDrive"));
  cr_assert_str_eq(type("(Get-VM DB).HardDrives.Count"), "1\n");
}

Test(console_cluster, hosts_and_piped_objects_are_used_or_gaps) {
  static const char *const rows[][3] = {
      /* text, output, gap */
      {"(Get-ClusterNode N1 | Get-ClusterSharedVolume).Name", "Cluster Disk 1\n", "No gaps"},
      {"@(Get-ClusterNode N2 | Get-ClusterSharedVolume).Count", "0\n", "No gaps"},
      {"(Get-ClusterGroup WEB | Get-ClusterSharedVolume).Name", "Cluster Disk 1\n",
       "ClusterGroup | Get-ClusterSharedVolume"},
      {"(Get-VHD -VMId $id -ComputerName N1).Size", "1073741824\n", "No gaps"},
      {"@(Get-VHD -VMId $id -ComputerName N2 -ErrorAction Ignore).Count", "0\n", "No gaps"},
      {"@(Invoke-Command N2 { Get-VHD -VMId $using:id -ErrorAction Ignore }).Count", "0\n",
       "No gaps"},
      {"(Get-VHD $path -ComputerName N2).Size", "1073741824\n", "in use on another host"},
      {"$v = Move-ClusterSharedVolume 'Cluster Disk 1' -Node N2 -Wait 0\n"
       "\"$($v.State) $($v.SharedVolumeInfo) $($v.SharedVolumeInfo.FaultState)\"",
       "OfflinePending C:\\ClusterStorage\\Volume1 NoFaults\n", "No gaps"},
      {"advance 1min\nfault storage * lost\nadvance 1min\n$null -eq $v.SharedVolumeInfo", "True\n",
       "ClusterSharedVolume.SharedVolumeInfo"},
  };
  type("Get-ClusterAvailableDisk | Add-ClusterDisk | Add-ClusterSharedVolume\n"
       "Move-ClusterSharedVolume 'Cluster Disk 1' -Node N2\n"
       "Move-ClusterSharedVolume 'Cluster Disk 1' -Node N1\n"
       "$path = 'C:\\ClusterStorage\\Volume1\\web.vhdx'; $id = (Get-VM WEB).Id\n"
       "New-VHD $path -SizeBytes 1GB\nAdd-VMHardDiskDrive WEB -ControllerType SCSI -Path $path");
  for (size_t i = 0; i < COUNT(rows); i++) {
    type("clear gaps");
    cr_assert_str_eq(type(rows[i][0]), rows[i][1], "%s: %s", rows[i][0], text_get(&console.output));
    cr_assert_not_null(strstr(type("show gaps"), rows[i][2]), "%s", rows[i][0]);
  }
}

Test(console_cluster, refusals_name_their_cause_and_change_nothing) {
  static const char *const rows[][3] = {
      /* text, part of the error, gap */
      {"Stop-VM WEB; Export-VM WEB", "1:14: the cmdlet 'Export-VM' is not modelled yet\n",
       "Export-VM"},
      {"Set-Volume", "'Set-Volume' is not modelled yet; 'help'", "Set-Volume"},
      {"Get-ClusterNod", "did you mean 'Get-ClusterNode'?", "Get-ClusterNod"},
      {"Get-VMSan", "the console does not have the cmdlet 'Get-VMSan'", "Get-VMSan"},
      {"Get-ClusterNode -Nome N1", "1:17: Get-ClusterNode has no parameter '-Nome'", NULL},
      {"Get-ClusterLog -Netft", "-Netft is not modelled", "Get-ClusterLog -Netft"},
      {"Test-Path x -IsValid", "-IsValid is not modelled", "Test-Path -IsValid"},
      {"Stop-VM WEB -Fast -WhatIf", "there is no parameter '-Fast'", NULL},
      {"Move-ClusterGroup WEB -WhatIf", "has no parameter '-WhatIf'", NULL},
      {"Stop-VM -Name $null", "the argument is null or empty", NULL},
      {"Get-VM | select Name | Stop-VM", "selected properties cannot be piped", NULL},
      {"Get-VMNetworkAdapter WEB | Remove-VM", "VMNetworkAdapter to Remove-VM", "| Remove-VM"},
      {"(Get-VM WEB).NumaAligned", "no property 'NumaAligned'", "VirtualMachine.NumaAligned"},
      {"(Get-VM WEB).Notes = 'x'", "'Notes' cannot be set", NULL},
      {"$g = Get-ClusterGroup WEB; $g.Description = \"a`nb\"", "line break", NULL},
      {"Invoke-Command N2 { 1 } -AsJob", "-AsJob is not supported", "Invoke-Command -AsJob"},
      {"1\n\nvm X on N9 memory=1GiB\nStop-VM WEB", "3:9: there is no host 'N9'", NULL},
      {"Get-VM |", "1:0: ", NULL},
      {"Set-VM WEB -Notes \"by $HOME\"", "does not support $HOME", NULL},
      {"(Get-ClusterGroup WEB).Description == 'x'", "no operators ==", NULL},
      {"(Get-ClusterGroup WEB).Description = 'x' -as 'y'", "the operator -as", NULL},
      {"(Get-ClusterGroup WEB).Description = Read-Host", "does not have 'Read-Host'", "Read-Host"},
      {"(Get-ClusterNode).NodeWeight = 0", "on several objects at once", NULL},
      {"switch (1) { 1 { Stop-VM WEB } }", "the keyword 'switch'", NULL},
      {"Stop-VM WEB -WarningAction Stop", "-WarningAction is Continue", NULL},
      {"Stop-VM WEB -pv vm", "does not support -PipelineVariable", NULL},
      {"Get-VMSwitch [VW]*", "[ ] among wildcards", NULL},
      {"Restart-VM WEB -Type 1", "-Type: expected", NULL},
      {"Get-VM | ? State == Running", "an operator such as -eq", NULL},
      {"Get-VM | Tee-Object -Variable v", "assign the value to a variable", "Tee-Object"},
      {"try { (Get-VM WEB).NumaAligned } catch { }", "no property", "VirtualMachine.NumaAligned"},
  };
  uint64_t digest = world_digest(session_world(session));
  for (size_t i = 0; i < COUNT(rows); i++) {
    cr_assert_not(session_console_run(&console, rows[i][0]), "%s", rows[i][0]);
    cr_assert_not_null(strstr(text_get(&console.errors), rows[i][1]), "%s: %s", rows[i][0],
                       text_get(&console.errors));
    cr_assert_eq(world_digest(session_world(session)), digest, "%s", rows[i][0]);
    const char *gaps = type("show gaps\nclear gaps");
    cr_assert_not_null(strstr(gaps, rows[i][2] != NULL ? rows[i][2] : "No gaps"), "%s: %s",
                       rows[i][0], gaps);
  }
}

Test(console_cluster, lines_of_scenarios_that_are_no_powershell_still_run) {
  type("vm O'Brien on N1 memory=1GiB");
  cr_assert_not(console_is_incomplete(console.console, "Get-VM O'Brien"));
  cr_assert_not_null(strstr(type("Get-VM O'Brien"), "O'Brien Running"));
  cr_assert_not_null(strstr(type("Get-WinEvent -FilterHashtable @{LogName=System; Id=1}"),
                            "No events were found"));
  cr_assert(console_is_incomplete(console.console, "Get-VM 'WEB"));
  cr_assert(console_is_incomplete(console.console, "(Get-ClusterGroup WEB).Priority ="));
  cr_assert(console_is_incomplete(console.console, "advance 1s\nGet-VM |"));
  cr_assert_str_eq(type("if (0) { 1 }\nelse { 2 }\nshow time\nGet-VM WEB |\n  % Name"),
                   "2\n0.000000 s\nWEB\n");
}

Test(console_cluster, texts_have_the_meaning_that_powershell_gives_them) {
  static const char *const rows[][2] = {
      /* Both Invoke-Command are at line 1, column 8 of their statements. */
      {"$b = { icm N3 { hostname } }\n$xyz = icm N1,N2 $b\n$xyz", "N3\nN3\n"},
      {"1, 2 | % { Get-VM WEB | Get-VMMemory -ov m } | Out-Null; $m.Count", "1\n"},
      {"Get-VM X -ev e -ea 0\n$e[0].Exception.Message -like '*no virtual machine*'", "True\n"},
      {"Get-VM ('\xE2\x82\xAC' * 400) -ev e -ea 0; \"$e\"[-1]", "\xE2\x82\xAC\n"},
      {"(Get-ClusterGroup WEB).AntiAffinityClassNames = 'a,b'\n(Get-ClusterGroup "
       "WEB).AntiAffinityClassNames.Count",
       "1\n"},
      {"(Get-ClusterGroup WEB).Description = 'web'.Length\n(Get-ClusterGroup WEB).Description",
       "3\n"},
      {"cls; Get-Date -Format yyyy-MM", "2025-01\n"},
      {"Get-VM | ft Name -GroupBy computername",
       "   ComputerName: N1\n\nName\n----\nWEB\n\n   ComputerName: N2\n\nName\n----\nLOCAL\n"},
  };
  for (size_t i = 0; i < COUNT(rows); i++)
    cr_assert_str_eq(type(rows[i][0]), rows[i][1], "%s gives\n%s", rows[i][0],
                     text_get(&console.output));
}

Test(console_cluster, objects_print_as_their_cmdlets_do) {
  static const char *const cmdlets[] = {
      "Get-VM",           "Get-ClusterGroup", "Get-ClusterNetwork", "Get-ClusterAvailableDisk",
      "Get-VMMemory WEB", "Get-PhysicalDisk"};
  type("Enable-ClusterS2D -Confirm:$false");
  for (size_t i = 0; i < COUNT(cmdlets); i++) {
    char piped[64];
    text_clear(&kept);
    text_add(&kept, type(cmdlets[i]));
    (void)snprintf(piped, sizeof piped, "%s | ? { $true }", cmdlets[i]);
    cr_assert_gt(kept.used, 0);
    cr_assert_str_eq(type(piped), text_get(&kept), "%s", text_get(&console.output));
  }
}

Test(console_cluster, a_loop_ends_at_the_limit_or_when_it_is_stopped) {
  console.line_limit = session_transcript(session)->count + 5;
  cr_assert_not(session_console_run(&console, "while ($true) { Start-Sleep 1 }"));
  cr_assert_not_null(strstr(text_get(&console.errors), "a submission cannot hold more commands"));
  cr_assert_eq(session_transcript(session)->count, console.line_limit);

  console.line_limit = 0;
  session_console_begin(&console, "$g = Get-ClusterGroup WEB; while ($g.State -eq 'Online') { }");
  for (size_t i = 0; i < 5; i++) {
    enum console_step step = console_step(console.console);
    cr_assert(step == CONSOLE_BUSY || step == CONSOLE_LINE);
    if (step == CONSOLE_LINE)
      session_console_run_line(&console);
  }
  console_stop(console.console);
  cr_assert_eq(console_step(console.console), CONSOLE_DONE);
  cr_assert_str_eq(type("$g.Name"), "WEB\n");
}

Test(console_cluster, a_disk_of_get_disk_is_added_once) {
  cr_assert_str_eq(type("(Get-Disk -Number 1 | Add-ClusterDisk).Name"), "Cluster Disk 1\n");
  cr_assert_not(session_console_run(&console, "Get-Disk -Number 1 | Add-ClusterDisk"));
  cr_assert_not(session_console_run(&console, "Get-Disk -Number 0 | Add-ClusterDisk"));
}

Test(console_cluster, only_an_empty_text_clears_the_owners) {
  static const char count[] = "(Get-ClusterOwnerNode -Group WEB).OwnerNodes.Count";
  (void)type("Set-ClusterOwnerNode -Group WEB -Owners (Get-ClusterNode)[0]");
  cr_assert_not(session_console_run(&console, "Set-ClusterOwnerNode -Group WEB -Owners @()"));
  cr_assert_str_eq(type(count), "1\n");
  (void)type("Set-ClusterOwnerNode -Group WEB -Owners ''");
  cr_assert_str_eq(type(count), "0\n");
}

Test(console_cluster, a_remote_command_across_a_cut_link_is_a_gap) {
  static const char *const rows[][3] = {
      /* text, output, gap */
      {"fault link N1 N2 on LM\nInvoke-Command N2 { 1 }", "1\n", "No gaps"},
      {"fault link N1 N2\n(Test-NetConnection -ComputerName N2).PingSucceeded", "False\n",
       "No gaps"},
      {"Invoke-Command N3 { Invoke-Command N2 { 2 } }", "2\n", "No gaps"},
      {"Invoke-Command N2 { 3 }", "3\n", "across a cut link"},
      {"(Get-VM -ComputerName N3, N2).Name", "LOCAL\n", "across a cut link"},
      {"(Get-Disk -CimSession N2).Count -gt 0", "True\n", "across a cut link"}};
  for (size_t i = 0; i < COUNT(rows); i++) {
    type("clear gaps");
    cr_expect(strstr(type(rows[i][0]), rows[i][1]) != NULL, "%s", text_get(&console.output));
    cr_expect(strstr(type("show gaps"), rows[i][2]) != NULL, "%s", rows[i][0]);
  }
}

Test(console_hosts, case_is_ignored_as_in_the_names_of_the_cluster) {
  type("vm Łódź on N3 memory=1GiB");
  cr_expect_str_eq(type("(Get-VM łódź -ComputerName N3).Name\n"
                        "(Get-VM -ComputerName N3 | Where-Object Name -eq 'łódź').Name"),
                   "Łódź\nŁódź\n");
}
