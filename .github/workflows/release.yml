name: Release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions:
  contents: read
jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  release-tests:
    uses: ./.github/workflows/suites.yml
    with:
      stages: search release

  # An image gets the JVM of the machine that builds it, so each architecture needs its own runner.
  # These runners come with a JDK 25, kind, kubectl, Helm and skopeo.
  build:
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Check that the tag names the version in pom.xml
        run: grep -Fx "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - name: Install etcdctl, and the tools for the base image
        run: |
          sudo apt-get update
          sudo apt-get install -y mmdebstrap debian-archive-keyring uidmap etcd-client
          # Without root, mmdebstrap needs a user namespace, which Ubuntu restricts.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: make suite NAME=test-dist && make release
      # make setup-kind would build the images again, but the test must use those that are published.
      - name: Follow the README on kind
        run: |
          kind create cluster --name raftcluster --wait 120s
          make deploy-operator
          scripts/test/follow --installed README.md
      - if: failure()
        run: kubectl describe raftclusters,pods --all-namespaces
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.architecture }}
          path: target/release
          if-no-files-found: error

  publish:
    needs: [ci, release-tests, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          path: target
      - name: Collect the files of both architectures
        run: |
          mv target/amd64 target/release
          mv target/arm64/*-arm64.* target/release
      - name: Push the images and the charts
        run: |
          echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          scripts/release/publish target/release "ghcr.io/$GITHUB_REPOSITORY"
      - name: Create the release
        run: |
          gh release create "$GITHUB_REF_NAME" target/release/* --verify-tag \
            --notes "Read [the changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md) before you upgrade."
