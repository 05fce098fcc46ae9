# Runs the README's test command. The lanes with real servers are in .ci/run, which needs Debian and root.
name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          # The whole history, as in a contributor's clone.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: dev/test
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: test-output-${{ matrix.os }}
          path: |
            target/test-*.log
            **/target/surefire-reports
