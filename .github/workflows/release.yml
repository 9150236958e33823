# Builds and tests the programs of a version tag, packages them, and uploads a draft release. See installers/release/README.md.
# Only the steps that sign receive the secrets.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  tag:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - run: installers/release/check-tag "$GITHUB_REF_NAME"
  linux:
    needs: tag
    strategy:
      fail-fast: false
      matrix:
        image: ["debian:12", "debian:13", "ubuntu:24.04"]
    runs-on: ubuntu-24.04
    container:
      image: ${{ matrix.image }}
      options: --init --privileged # The package tests create namespaces and mounts.
    steps:
      - name: Install Git, which the library's tests use to copy the sources
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends git ca-certificates
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
      - run: installers/release/build build/package
      - run: installers/release/test build/package
      - run: installers/release/debian build/package build/dist
        env:
          MAINTAINER: ${{ vars.MAINTAINER }}
      - if: matrix.image == 'debian:12' # It has the oldest glibc.
        run: |
          curl --fail --location --retry 3 --output build/runtime "$RUNTIME_URL"
          echo "$RUNTIME_SHA256  build/runtime" | sha256sum --check
          installers/release/appimage build/package build/dist build/runtime
        env:
          RUNTIME_URL: https://github.com/AppImage/type2-runtime/releases/download/20251108/runtime-x86_64
          RUNTIME_SHA256: 2fca8b443c92510f1483a883f60061ad09b46b978b2631c807cd873a47ec260d
      - uses: actions/upload-artifact@v4
        with:
          name: linux-${{ strategy.job-index }}
          path: build/dist
          if-no-files-found: error
  windows:
    needs: tag
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - uses: actions/checkout@v4
      - run: installers/windows/build
      - run: ./test --windows
      - run: installers/release/windows build/windows build/dist
        env:
          WINDOWS_CERTIFICATE: ${{ secrets.WINDOWS_CERTIFICATE }}
          WINDOWS_CERTIFICATE_PASSWORD: ${{ secrets.WINDOWS_CERTIFICATE_PASSWORD }}
          WINDOWS_TIMESTAMP_URL: ${{ secrets.WINDOWS_TIMESTAMP_URL }}
      - uses: actions/upload-artifact@v4
        with:
          name: windows
          path: build/dist
          if-no-files-found: error
  macos:
    needs: tag
    runs-on: macos-15
    steps:
      - uses: actions/checkout@v4
      - run: installers/release/build build/package
      - run: installers/release/test build/package
      - run: installers/release/macos build/package build/dist
        env:
          MACOS_CERTIFICATE: ${{ secrets.MACOS_CERTIFICATE }}
          MACOS_CERTIFICATE_PASSWORD: ${{ secrets.MACOS_CERTIFICATE_PASSWORD }}
          MACOS_NOTARY_KEY: ${{ secrets.MACOS_NOTARY_KEY }}
          MACOS_NOTARY_KEY_ID: ${{ secrets.MACOS_NOTARY_KEY_ID }}
          MACOS_NOTARY_ISSUER: ${{ secrets.MACOS_NOTARY_ISSUER }}
      - uses: actions/upload-artifact@v4
        with:
          name: macos
          path: build/dist
          if-no-files-found: error
  image:
    needs: tag
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - run: installers/setup --tests --container
      - run: sudo installers/release/image build/dist
      - run: sudo IMAGE_ARCHIVE="$(realpath build/dist/*.tar)" /usr/bin/python3 tests/container/image_test.py
      - uses: actions/upload-artifact@v4
        with:
          name: image
          path: build/dist
          if-no-files-found: error
  publish:
    # A job uploads its packages only after its tests have passed, so a failure withholds only that job's packages.
    needs: [tag, linux, windows, macos, image]
    if: ${{ !cancelled() && needs.tag.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: build/dist
          merge-multiple: true
      - run: installers/release/publish "$GITHUB_REF_NAME" build/dist
        env:
          GH_TOKEN: ${{ github.token }}
          INCOMPLETE: ${{ contains(needs.*.result, 'failure') || contains(needs.*.result, 'cancelled') }}
