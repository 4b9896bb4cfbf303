name: ci
on:
  push:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  verify:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          # The rolling upgrade builds a released commit.
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            25
            17
      # As root: tests mount small file systems and create network namespaces.
      - run: sudo env "PATH=$PATH" "JAVA_HOME_17=$JAVA_HOME_17_X64" "JAVA_HOME_25=$JAVA_HOME_25_X64" .ci/run
  release:
    # What the tests do not make: Javadoc, jars of sources and the lists of what each artifact brings along. No test is
    # called "none", but projects outside of the checkout are built with all that, by Gradle too.
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: ./mvnw --batch-mode --no-transfer-progress -Prelease -Drevision=0.0.1 -Dtest=none -Dsynod.gradle=gradle deploy
  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        command: [nightly mutants, nightly seeds, nightly long, nightly soak, nightly newer, fuzz]
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            25
            17
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "JAVA_HOME_25=$JAVA_HOME_25_X64" .ci/${{ matrix.command }}
