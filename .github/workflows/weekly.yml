# Fuzzing, mutants and new random sessions can find an old fault, so they do not judge a single commit.
name: Weekly

on:
  schedule:
    - cron: '17 3 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/ci.yml
    with:
      level: release
