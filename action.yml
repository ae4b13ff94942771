name: Install wsfcsim
description: >-
  Installs a release of wsfcsim, the simulator of Windows failover clusters, with its PowerShell modules,
  and the headers and libraries for C programs.
  For Ubuntu 24.04 and Debian 12 on x86-64. GitHub's runners already have PowerShell and Pester.

inputs:
  tag:
    description: The tag of the release, such as v0.13.0. The default is the tag that selects this action.
    default: ''
  url:
    description: The folder with the files of the release. The default is the release in this action's repository.
    default: ''

runs:
  using: composite
  steps:
    - shell: sh
      env:
        TAG: ${{ inputs.tag || github.action_ref }}
        URL: ${{ inputs.url }}
        REPOSITORY: ${{ github.action_repository || github.repository }}
      run: |
        sh "$GITHUB_ACTION_PATH/packaging/install_release.sh" \
          "${URL:-$GITHUB_SERVER_URL/$REPOSITORY/releases/download/$TAG}" "$GITHUB_ENV"
