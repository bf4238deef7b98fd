name: Platforms

on:
  push:
    branches: [main]
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: packaging/check-jdk "$JAVA_HOME"
      - run: mvn -B -ntp -q -DskipTests -Dspotless.check.skip package
      - run: ./mesh package target/packages "linux-$(uname -m)"
      - run: sudo apt-get install -y ./target/packages/*.deb && tests/platforms/smoke /usr/bin/mesh
      - name: Images
        run: |
          archive=target/packages/sovereign-mesh-$(packaging/version)-images-$(uname -m).tar
          tests/kubernetes/images . "$(packaging/version)" "$archive"
          gzip "$archive"
      - if: runner.arch == 'X64'
        run: ./mesh package target/packages windows-x86_64 macos
      - uses: actions/upload-artifact@v6
        with:
          name: packages-${{ runner.arch }}
          path: target/packages
          retention-days: 3

  desktop:
    needs: linux
    strategy:
      fail-fast: false
      matrix:
        include:
          - {os: windows-2025, launcher: mesh.cmd, unpack: unzip -q ./*-windows-x86_64.zip}
          - {os: macos-26, launcher: mesh, unpack: brew install bash && tar -xf ./*-macos.tar.gz}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v7
        with:
          name: packages-X64
      - run: ${{ matrix.unpack }}
      - env:
          LAUNCHER: ${{ matrix.launcher }}
        run: |
          mesh=$PWD/sovereign-mesh-$(packaging/version)/$LAUNCHER
          "$mesh" prepare
          tests/platforms/smoke "$mesh"
          "$mesh" desktop install
          "$mesh" desktop remove
