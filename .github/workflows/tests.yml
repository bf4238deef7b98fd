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

  all:
    name: .ci/run --all
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          # .ci/new-files compares with an earlier release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/in-debian
      - if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports
          path: |
            **/target/*-reports
            tests/target/scenarios-*
            tests/target/*.png
