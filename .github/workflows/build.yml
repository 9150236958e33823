# Lints, builds and tests each push and pull request. Each step is a command that you can also run by hand.
name: build
on: [push, pull_request]
permissions:
  contents: read
jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: [checks, tests] # These run in parallel.
    runs-on: ubuntu-24.04
    container:
      image: debian:12 # The tests download Apache ZooKeeper's releases from the system's Debian mirror.
      options: --init --privileged # Some tests create namespaces and mounts, and .ci/run fails if they are skipped.
    steps:
      - name: Install Git, which the linters use to list the sources
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends git ca-certificates
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # .ci/includes compares the sources with an earlier commit.
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/vivarium/proofs
          key: linux-${{ matrix.part }}-${{ github.sha }}
          restore-keys: linux-${{ matrix.part }}-
      - run: .ci/run ${{ matrix.part }}
        env:
          VIV_BASE_COMMIT: ${{ github.event.pull_request.base.sha || github.event.before }}
  windows: # Cross-compiled on Linux, and tested under Wine.
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - uses: actions/checkout@v4
      - run: installers/windows/build
      - run: ./test --windows
  macos:
    runs-on: macos-15
    continue-on-error: true # The tests have never run on macOS, so a failure must not block the other jobs.
    steps:
      - uses: actions/checkout@v4
      - run: ./test
