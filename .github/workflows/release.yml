# Publishes a version when it is tagged, for example: git tag v1.0.0 && git push origin v1.0.0
# The jar is attached to the release on GitHub, and the image is pushed to ghcr.io under the name of this repository.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  # These include the upgrade from the last release.
  tests:
    uses: ./.github/workflows/tests.yml
    with:
      thorough: true

  # Each image is built and started on its own kind of processor.
  image:
    needs: tests
    strategy:
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-26.04 }
          - { architecture: arm64, runner: ubuntu-26.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
      - run: .ci/release-kind "$GITHUB_REF_NAME"
      - run: echo "IMAGE=ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}-${{ matrix.architecture }}" >>"$GITHUB_ENV"
      - run: docker build --build-arg "VERSION=${GITHUB_REF_NAME#v}" --build-arg "COMMIT=$(git rev-parse HEAD | cut -c 1-8)" --tag "$IMAGE" .
      - run: .ci/test-image "$IMAGE" "${GITHUB_REF_NAME#v}"
      - run: echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
        env:
          GH_TOKEN: ${{ github.token }}
      - run: docker push "$IMAGE"

  publish:
    needs: image
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # for the other tags
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -B -ntp -Dmaven.test.skip=true "-Drevision=${GITHUB_REF_NAME#v}" package
      - run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          tags=(--tag "$image:$version")
          case $(.ci/release-kind "$GITHUB_REF_NAME") in
            latest) kind=--latest; tags+=(--tag "$image:latest") ;;
            older) kind=--latest=false ;;
            *) kind=--prerelease ;;
          esac
          echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker buildx imagetools create "${tags[@]}" "$image:$version-amd64" "$image:$version-arm64"
          gh release create "$GITHUB_REF_NAME" target/mini-dynamo.jar --verify-tag --generate-notes "$kind"
        env:
          GH_TOKEN: ${{ github.token }}
