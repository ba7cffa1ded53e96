# Runs the parts of .ci/run side by side, for each push and pull request.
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
    strategy:
      fail-fast: false
      matrix:
        part: [quick, slow, system, compose]
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.thorough && 120 || 60 }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests of upgrades build released versions from the history
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/run ${{ matrix.part }}
        env:
          THOROUGH: ${{ inputs.thorough }}
