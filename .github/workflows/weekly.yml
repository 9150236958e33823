# Runs the tests that take too long for each push: the package, the library's builds, GCC and the sanitizers.
name: weekly
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init --privileged # The package tests create namespaces and mounts.
    steps:
      - name: Install Git, which the library's tests use to copy the sources
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends git ca-certificates
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
      - run: ./test --all
