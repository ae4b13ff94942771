# The tests that a quick run adds for the files that you have changed.  queue.cmake describes subject().
# A row names the tests that are about its folders, not all that use them.  The patterns have no parentheses, because
# CMake allows only nine pairs in the expression that joins them.

# --- the model and its engine ---
subject("model/|sim/engine/" PARTS small_world_test scenario_twins explain differences_test differences defaults
  migration_faults logged_changes world_fields_test)
subject("model/(control|properties|compat)/" PARTS conformance library PESTER recordings)
subject("model/(quorum|placement)/" PARTS quorum explore survival_test)
subject("model/(hardware|storage|views|reports)/" PARTS .*_views disk_view storage_migration pool_database cluster_log reports)
subject("model/updating/" PARTS updating_run PESTER updating windows_update)
subject("sim/explore/" PARTS explore quorum)
subject("sim/store/" PARTS formats owner continue_databases continued_deadlines .*_sweep kill_and_continue pool_database
  quorum reports .*_views disk_view outage_view unbounded_inputs stored_work release_0_6)

# --- scenarios and the shell ---
subject("sim/(scenario|requests|text)/" PARTS command_line options messages shell every_interface library_history explain
  switches host_commands written_scenarios manual_examples manual_scenario_lines output_files differences labs)
subject("sim/scenario/real_cluster/|sim/(backends|verify)/|tools/command/verify/"
  PARTS backend capture capture_realistic safe_runs conformance_kit restore_files)
subject("sim/console/" PARTS shell_console typed_scenarios PESTER console console_language)
subject("tools/command/([a-z_]+\\.|common/|help/|run/|shell/)" PARTS command_line options messages shell shell_console explain
  output_files reports conformance quorum every_interface manual_examples)

# --- programs ---
subject("sim/(library|clusapi|pace|requests|resutils|win32|resource_host)/" PARTS library library_history loading connections
  missing_function resource_dlls manual_c_tutorial manual_migration_python)
subject("sim/win32/|packaging/" PARTS replaced_functions install released_declarations)
subject("sim/(server|remote|http|pace)/|tools/command/serve/" PARTS serve serve_.* journal_files class_files every_interface)
subject("sim/winrm/|tools/command/remote/" PARTS winrm remote_commands)
subject("sim/rehearsal/|tools/command/rehearse/|clients/powershell/(source/Rehearsal|programs)/"
  PARTS rehearse rehearse_movers rehearsal/sandbox rehearsal/verdicts PESTER rehearsed_messages rehearsed_questions)

# --- labs ---
subject("sim/labs/|scenarios/labs/|tools/command/lab/" PARTS labs lab_page lab_command course_test deeds_test attempt_test
  earlier_labs same_grade)
subject("sim/(browser|dashboard)/" PARTS dashboard_scenarios labs_by_mouse sliced_scenarios same_grade browser_work_0_6)

# --- what-if ---
subject("sim/(whatif|planner|browser/planner)/|studies/|tools/command/whatif/" PARTS whatif.* failed_trials report_notices
  report_test survival_test lost_volumes_test planned_restart_test)
subject("sim/(estate|tables)/|clients/collector/" PARTS import inventory_.* collector_.* workbooks full_table_test write_back_test)
subject("sim/calibrate/" PARTS calibrate published_predictions)

# --- the PowerShell modules ---
set(modules clients/powershell)
subject("${modules}/(data/|source/Cluster/|FailoverClusters/)" PESTER cmdlets objects members moves nodes states waiting recordings)
subject("${modules}/(source/HyperV|Hyper-V)/" PESTER hosts vm_input hung_vm disk_files cim_hyperv)
subject("${modules}/(source/Library|Wsfcsim)/" PESTER assertions cmdlets modules module_start error_records waiting)
subject("${modules}/(source/Cim|CimCmdlets|Storage)" PESTER cim cim_.* spaces_direct storage drive_replacement)
subject("${modules}/source/(Gaps|StandIns)/" PESTER gaps stand_ins unfilled_properties absent_features)
subject("${modules}/(source/Updating|ClusterAwareUpdating|PSWindowsUpdate|ScheduledTasks)/" PESTER updating update_agent windows_update)
subject("${modules}/source/(Events|Files|Remoting|System)/" PESTER win_events output_files remoting windows_hosts script_habits)
subject("clients/collector/" PESTER collector collector_problems)

# --- the manual, and a test whose own file has changed ---
subject("docs/" PARTS manual_examples manual_scenario_lines manual_c_tutorial)
string(REGEX MATCHALL "tests/[a-z_0-9/]+" changed_tests "${changed_files}")
foreach(file IN LISTS changed_tests)
  cmake_path(GET file FILENAME name)
  subject(${file} PARTS ${name} PESTER ${name})
endforeach()
