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
