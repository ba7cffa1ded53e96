# Runs the README's test command and docker compose up for each push and pull request.
# The other workflows call it with the profile "thorough".
name: Tests
on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
    inputs:
      thorough:
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.thorough && 150 || 60 }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # with "thorough", the tests of upgrades build released versions from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The runner has the other programs that the tests need.
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq libfaketime strace
      - run: .ci/lint
      - run: .ci/test-mvnw
      - run: ./mvnw -B -ntp -DrequirePrograms ${{ inputs.thorough && '-Pthorough' || '' }} verify
  compose:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - run: .ci/test-compose
        env:
          COMPOSE_TEST_REQUIRED: "true"
