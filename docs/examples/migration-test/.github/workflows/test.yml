# Replace OWNER/wsfcsim with the repository that publishes wsfcsim's releases.
name: Migration tests
on: [push, pull_request]
jobs:
  test:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: OWNER/wsfcsim@v0.13.0
      - run: sudo apt-get install -y cmake pkg-config libcriterion-dev
      - run: cmake -B build
      - run: cmake --build build
      - run: ctest --test-dir build --output-on-failure
