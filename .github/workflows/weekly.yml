# Runs the tests that take too long for each push.
name: Weekly
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  thorough:
    uses: ./.github/workflows/tests.yml
    with:
      thorough: true
  fresh-seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-programs
      - run: ./mvnw -B -ntp test -Dtest=FreshSeedsTest -Ddynamo.minutes=60
      - name: Real processes under a new schedule of faults
        if: ${{ !cancelled() }}
        run: ./mvnw -B -ntp verify -DskipUTs -Dit.test=ChaosIT "-Ddynamo.chaos.seed=$GITHUB_RUN_NUMBER"
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-programs
      - run: ./mvnw -B -ntp verify -DskipUTs -Dgroups=soak -DexcludedGroups=none -DtestTimeout=2h
  distributions:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-programs
      # Only root can install the Debian package.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/test-dist
