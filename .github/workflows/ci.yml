name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call: # from weekly.yml
    inputs:
      level:
        description: The level of tools/test, full or release
        type: string
        required: true

permissions:
  contents: read

jobs:
  debian:
    runs-on: ubuntu-24.04
    container:
      image: debian:12 # the tests build libraries from its source packages
      # They wait for orphaned processes, and make sandboxes and bare systems.  A sandbox keeps its overlays in /tmp,
      # so that folder must not be on the container's own overlay.
      options: --init --privileged --volume /tmp
    timeout-minutes: ${{ inputs.level == 'release' && 360 || 90 }}
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git libatomic1 libicu72
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # some tests compare with released versions
      - run: git config --global --add safe.directory "$PWD" # the checkout belongs to the runner's user
      - uses: actions/setup-dotnet@v6 # for Pester and the linters of C#
        with:
          dotnet-version: 11.0.x
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3 # for PowerShell and ruff
      - run: tools/test --${{ inputs.level || 'full' }} | tee "$RUNNER_TEMP/results"
        shell: bash # fails if a command of the pipeline fails
        # A job that reaches its own limit is canceled, and would upload nothing.
        timeout-minutes: ${{ inputs.level == 'release' && 340 || 80 }}
        env:
          WSFCSIM_WERROR: 1
      - name: No test of the sandbox was skipped
        run: test -s "$RUNNER_TEMP/results" && ! grep '^SKIPPED .*sandbox' "$RUNNER_TEMP/results"
      - uses: actions/upload-artifact@v7
        if: ${{ failure() }}
        with:
          name: failures
          path: |
            build/test.log
            build/fuzz/*_fuzz-*

  # As a user with sudo, on a system that restricts namespaces.
  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6 # for Pester
        with:
          dotnet-version: 11.0.x
      - uses: mamba-org/setup-micromamba@v3
      - name: The PowerShell that the tests were written with, instead of the runner's
        run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/conda" --override-channels --channel conda-forge powershell=7.6.6
          echo "$RUNNER_TEMP/conda/powershell" >>"$GITHUB_PATH"
      - name: Let wsfcsim make sandboxes, as docs/install.md says
        run: |
          sudo apt-get update && sudo apt-get install -y bubblewrap
          tools/wsfcsim --version
          sudo sh packaging/allow_sandbox.sh build/release/wsfcsim
      - run: tools/test
      - run: tools/test --only '^(rehearsal|powershell)/sandbox$'
      - name: PSScriptAnalyzer, whose findings do not fail the job
        if: ${{ !cancelled() }}
        continue-on-error: true
        run: tools/lint_powershell

  # The only test that fetches PowerShell from its makers.
  readme:
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init # some tests wait for the end of orphaned processes
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends libatomic1 # for Node.js
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: sh tests/manual/follow_readme.sh
      - run: build/powershell/archive/pwsh --version

  newest-ubuntu:
    runs-on: ubuntu-24.04
    container: ubuntu:26.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - run: tools/wsfcsim run scenarios/start-here/live-migration.scn --explain --db lab.db

  windows-package:
    runs-on: ubuntu-24.04
    container: debian:12 # the libraries are built from source packages, and only those of Debian 12 are tested
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git libatomic1
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: packaging/windows_package.sh
      - uses: actions/upload-artifact@v7
        with:
          name: windows
          path: build/wsfcsim-*-windows-x64.zip
          if-no-files-found: error

  windows:
    needs: windows-package
    runs-on: windows-2022
    timeout-minutes: 30
    defaults:
      run:
        shell: bash # stops at the first command that fails
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: windows
      - name: Unpack
        run: |
          7z x wsfcsim-*-windows-x64.zip -ounpacked
          mv unpacked/wsfcsim-* package
      - name: Scenarios
        working-directory: package
        run: |
          ./wsfcsim.exe run scenarios
          ./wsfcsim.exe run --backend win32 --library 'simulator\clusapi.dll' scenarios/start-here
      - name: Import, what-if and calibration
        working-directory: package
        run: |
          ./wsfcsim.exe import ../tests/vectors/inventory/version-1.json >copy.scn
          ./wsfcsim.exe run copy.scn
          ./wsfcsim.exe whatif ../tests/vectors/estate/vms.csv ../tests/vectors/estate/hosts.csv --lose each --out results
          ./wsfcsim.exe calibrate ../tests/vectors/measured/counters.csv
      - name: Windows PowerShell 5.1 parses the collector
        shell: powershell
        run: |
          $text = Get-Content -Raw package\Export-WsfcsimInventory.ps1
          $null = [scriptblock]::Create($text)

  # Makes a real cluster of one node on the runner.  tests/powershell/real_cluster_job.Tests.ps1 runs the steps that
  # use the package against a simulated one.  Each command has its own step, because PowerShell reports only the last
  # exit code.
  real-cluster:
    needs: windows-package
    strategy:
      fail-fast: false
      matrix:
        include:
          - { server: windows-2022, create: New-Cluster }
          - { server: windows-2025, create: New-WorkgroupCluster }
    runs-on: ${{ matrix.server }}
    timeout-minutes: 45
    continue-on-error: true # it has never run, and a difference from Windows is not the fault of a commit
    defaults:
      run:
        shell: powershell
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: windows
      - id: unpack
        run: |
          Expand-Archive wsfcsim-*-windows-x64.zip unpacked
          Move-Item unpacked/wsfcsim-* package
          $null = New-Item -ItemType Directory results
      - id: feature
        run: Install-WindowsFeature Failover-Clustering, RSAT-Clustering-PowerShell
      - id: cluster
        run: ${{ matrix.create }} -Name CI -Node $env:COMPUTERNAME -NoStorage -AdministrativeAccessPoint None -Force
      - id: verify
        run: package/wsfcsim verify --backend win32 --allow-changes --out results/cluster
      - id: vm
        if: ${{ !cancelled() && steps.cluster.outcome == 'success' }}
        run: |
          Start-Service vmms
          New-VM -Name TestVM -MemoryStartupBytes 256MB -NoVHD | Start-VM
      - id: role
        if: ${{ !cancelled() && steps.vm.outcome == 'success' }}
        run: Add-ClusterVirtualMachineRole -VMName TestVM
      - id: verify-vm
        if: ${{ !cancelled() && steps.role.outcome == 'success' }}
        run: package/wsfcsim verify --backend win32 --allow-changes --vm TestVM --out results/vm
      - id: parameters
        if: ${{ !cancelled() && steps.cluster.outcome == 'success' }}
        run: Get-ClusterResource | Get-ClusterParameter | Export-Csv results/parameters.csv
      - id: capture
        if: ${{ !cancelled() && steps.cluster.outcome == 'success' }}
        run: package/wsfcsim capture >results/capture.scn
      - id: run-capture
        if: ${{ !cancelled() && steps.capture.outcome != 'skipped' }} # a partial capture is worth running too
        run: package/wsfcsim run results/capture.scn
      - id: collect
        if: ${{ !cancelled() && steps.cluster.outcome == 'success' }}
        run: package/Export-WsfcsimInventory.ps1 -Path results/inventory.json
      - id: import
        if: ${{ !cancelled() && steps.collect.outcome == 'success' }}
        run: package/wsfcsim import results/inventory.json >results/import.scn
      - id: summary
        if: ${{ always() }}
        env:
          STEPS: ${{ toJSON(steps) }}
        run: |
          $steps = $env:STEPS | ConvertFrom-Json
          if (Test-Path results/vm/verify.json) {
            $answer = (Get-Content -Raw results/vm/verify.json | ConvertFrom-Json).startMigration.message
          } else {
            $step = 'unpack', 'feature', 'cluster', 'vm', 'role', 'verify-vm' |
              Where-Object { $steps.$_.outcome -ne 'success' } | Select-Object -First 1
            $answer = "START_MIGRATION was not tried: the step '$step' did not succeed."
            if ($step -eq 'verify-vm') { $answer = "START_MIGRATION has no result: the step '$step' did not finish." }
          }
          $rows = $steps.PSObject.Properties | ForEach-Object { "| $($_.Name) | $($_.Value.outcome) |" }
          @("**$answer**", '', '| step | outcome |', '|---|---|') + $rows | Add-Content $env:GITHUB_STEP_SUMMARY
      - uses: actions/upload-artifact@v7
        if: ${{ always() }}
        with:
          name: real-cluster-${{ matrix.server }}
          path: results

  macos:
    runs-on: macos-15 # it has Homebrew and PowerShell
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: tools/wsfcsim run scenarios/start-here/live-migration.scn --explain --db lab.db
      - run: tools/test
      - run: tools/wsfcsim powershell -- -Command 'Get-ClusterGroup SQL01'
        env:
          WSFCSIM_UNCONFINED: 1 # macOS has no sandbox
