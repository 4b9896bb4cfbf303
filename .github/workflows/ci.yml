name: ci
on:
  push:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  verify:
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
  development-machines:
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
        java: [17, 25]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - if: runner.os == 'Windows'
        shell: cmd
        run: mvnw.cmd --batch-mode --no-transfer-progress -DskipTests package
      - if: runner.os != 'Windows'
        run: ./mvnw --batch-mode --no-transfer-progress -DskipTests package
      - shell: bash
        run: tools/systems/check here
  release:
    # What the tests do not make: Javadoc, jars of sources and the lists of what each artifact brings along. No test is
    # called "none", but projects outside of the checkout are built with all that, by Gradle too.
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: ./mvnw --batch-mode --no-transfer-progress -Prelease -Dtest=none -Dsynod.gradle=gradle deploy
  release-steps:
    # The release gate, on request and for each tag. Each of its steps gets a machine.
    if: github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ubuntu-latest
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: echo "steps=$(.ci/steps --list | jq -R . | jq -sc .)" >> "$GITHUB_OUTPUT"
  release-gate:
    needs: release-steps
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.release-steps.outputs.steps) }}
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
      - if: matrix.step == 'windows'
        uses: mamba-org/setup-micromamba@v2
      - run: sudo env "PATH=$PATH" "JAVA_HOME_17=$JAVA_HOME_17_X64" "JAVA_HOME_25=$JAVA_HOME_25_X64" .ci/steps ${{ matrix.step }}
