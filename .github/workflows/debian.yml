# Runs a command of the gates as root on Debian 12, whose package names .ci/prepare has. On Ubuntu, for example,
# Chromium is only a snap.
name: debian
on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true
      minutes:
        description: The limit for the command, without the setup of the container
        type: number
        required: true
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      # Tests mount file systems and create network namespaces. Some kill processes, whose children an init must reap.
      options: --privileged --init
      volumes:
        # For new loop devices, and for a /dev/shm that is larger than Docker's 64 MB.
        - /dev:/dev
        # Journals behave differently on the container's overlayfs.
        - /tmp
      env:
        LANG: C.UTF-8
    defaults:
      run:
        shell: bash
    steps:
      - name: Install what .ci/prepare expects
        # Git comes first: without it, the checkout has no history. The workspace belongs to the runner's user.
        run: |
          apt-get -qq update
          DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends \
            ca-certificates git maven openjdk-17-jdk-headless unzip
          git config --system safe.directory '*'
      - uses: actions/checkout@v7
        with:
          # The rolling upgrade builds a released commit.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          set-default: false
      # Debian's Node.js is too old for ESLint.
      - uses: actions/setup-node@v7
        with:
          node-version: 20
      # For Gradle and the Windows JDK.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: ${{ inputs.command }}
        timeout-minutes: ${{ inputs.minutes }}
        env:
          COMMAND: ${{ inputs.command }}
        run: JAVA_HOME_25=$JAVA_HOME_25_X64 bash -c "$COMMAND"
