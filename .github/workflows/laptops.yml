# Runs the README's test command on Windows and macOS. No release waits for it.
name: Windows and macOS
on:
  push:
    branches: ["**"]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: windows-latest, command: '.\mvnw.cmd test' }
          - { runner: macos-latest, command: ./mvnw test }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ${{ matrix.command }} --batch-mode --no-transfer-progress
