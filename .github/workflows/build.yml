# Builds and tests everything, for git hosts that read GitHub's workflows. Each step is a command that runs as well by hand.
# No host has run this file yet. What it calls runs on Debian 12; the part for macOS has run nowhere.
name: build
on: [push, pull_request]
permissions:
  contents: read
jobs:
  linux:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - uses: actions/cache@v4 # compiled objects and lint results
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/vivarium/lint
          key: linux-${{ github.sha }}
          restore-keys: linux-
      - run: .ci/run
  windows: # built on Linux, and tried there under Wine
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - uses: actions/checkout@v4
      - run: installers/windows/build
      - run: ./test --windows
  macos:
    runs-on: macos-15
    steps:
      - uses: actions/checkout@v4
      - run: ./test
