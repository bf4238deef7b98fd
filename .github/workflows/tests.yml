name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  default:
    name: mvn verify
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp verify

  compose:
    name: docker compose up -d
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      PULL_BASE_IMAGE: 'true'
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: tests/compose/stock
      - run: tests/compose/fleet

  build:
    name: .ci/run build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/in-debian build
      # An artifact would lose the modes and times of single files.
      - run: git ls-files -z --others --directory | sudo tar --null --files-from - -cf "$RUNNER_TEMP/build.tar"
      - uses: actions/upload-artifact@v6
        with:
          name: ci-build
          path: ${{ runner.temp }}/build.tar
          compression-level: 1
          retention-days: 1

  stage:
    name: .ci/run --all ${{ matrix.stage }}
    needs: build
    strategy:
      fail-fast: false
      matrix:
        stage: [unit, nodes, networks, containers, lint]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          # The linters compare with earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/download-artifact@v7
        with:
          name: ci-build
          path: ${{ runner.temp }}
      - run: tar -xf "$RUNNER_TEMP/build.tar"
      - run: .ci/in-debian --all ${{ matrix.stage }}
      - if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-of-${{ matrix.stage }}
          path: |
            **/target/*-reports
            target/test-logs
            tests/target/scenarios-*
            tests/target/*.png
