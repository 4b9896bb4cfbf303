name: ci
on:
  push:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  verify:
    uses: ./.github/workflows/debian.yml
    with:
      command: .ci/run
      # It takes about 40 minutes on two cores.
      minutes: 90
  development-machines:
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [macos-26, windows-2025]
        java: [17, 25]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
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
        run: testing/systems/check here
  release:
    # What the tests do not make: Javadoc, jars of sources and the lists of what each artifact brings along. No test is
    # called "none", but projects outside of the checkout are built with all that, by Gradle too. The image has
    # Gradle, Maven and PostgreSQL.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: ./mvnw --batch-mode --no-transfer-progress -Prelease -Dtest=none -Dsynod.gradle=gradle deploy
  release-steps:
    # The release gate, on request and for each tag. Each of its steps gets a machine.
    if: github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        # The baseline of "cost" is from one machine, and counts depend on the kernel and the disk.
        shell: bash
        run: |
          steps=$(.ci/steps --list | grep -vx cost | jq -R . | jq -sc .)
          echo "steps=$steps" >> "$GITHUB_OUTPUT"
          echo "::notice::This workflow omits the step cost. Run '.ci/release cost' on the machine of the baseline."
  release-gate:
    needs: release-steps
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.release-steps.outputs.steps) }}
    uses: ./.github/workflows/debian.yml
    with:
      command: .ci/steps ${{ matrix.step }}
      minutes: 40
