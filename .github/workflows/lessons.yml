# Puts the lessons on GitHub Pages. To begin, choose "GitHub Actions" under Settings, Pages, Source, and run this workflow once
# by hand. Each later push publishes them again.
name: Lessons
on:
  push:
    branches: [main]
  workflow_dispatch:
jobs:
  lessons:
    if: github.event.repository.has_pages
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    concurrency: github-pages
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -B -ntp -Plessons compile -Dhome=${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/lessons
      - uses: actions/deploy-pages@v5
        id: deployment
