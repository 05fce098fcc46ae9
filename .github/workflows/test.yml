# Runs the README's test command, the thorough lane, and the lane with real servers.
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
      - uses: ./.github/actions/maven
      - run: dev/test
      - run: dev/test thorough
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: test-output-${{ matrix.os }}
          path: |
            **/target/test-*.log
            **/target/test-*-xml

  zip:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/maven
      - run: dev/package --untested
      - uses: actions/upload-artifact@v5
        with:
          name: zip
          path: target/doudou-*.zip

  windows:
    needs: zip
    runs-on: windows-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v5
        with:
          name: zip
      - run: dev/try-first-chapter doudou-*.zip

  systems:
    runs-on: ubuntu-latest
    # dev/tools needs Debian and root. Tests of partitions create network namespaces.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 120
    env:
      LANG: C.UTF-8
    steps:
      # The JVM takes its home from the user's entry, and scripts take it from HOME.
      - run: sed -i "/^root:/s|:/root:|:$HOME:|" /etc/passwd
      - run: apt-get -qq update && apt-get -qq -y install --no-install-recommends iproute2 maven procps
      - uses: actions/checkout@v5
        with:
          # Earlier releases are built from the history.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory '*'
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/maven
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
          cache-dependency-path: '**/go.sum'
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/setup-python@v6
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: dev/tools
      - run: dev/test systems
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: test-output-systems
          path: |
            **/target/test-*.log
            **/target/test-*-xml
