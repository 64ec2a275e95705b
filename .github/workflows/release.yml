name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions: {}

# A registry cannot refuse to overwrite a tag, so two runs for one version must not overlap.
concurrency: release-${{ github.ref }}

env:
  TAG: ${{ github.ref_name }}
  REGISTRY: ghcr.io/${{ github.repository }} # the make targets convert it to lower case
  REGISTRY_AUTH_FILE: /tmp/registry-auth.json # without a login session, the default is in a folder of root

jobs:
  check:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make release-check
        env:
          GH_TOKEN: ${{ github.token }}

  test:
    needs: check
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml
    with:
      turn: all

  images:
    needs: test
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make release-login
        env:
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_TOKEN: ${{ github.token }}
      - run: make release-images ENGINE=buildah
        env:
          BASE: ${{ vars.BASE_IMAGE }}

  charts:
    needs: images
    runs-on: ubuntu-24.04
    permissions:
      attestations: write
      contents: read
      id-token: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make release-login
        env:
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_TOKEN: ${{ github.token }}
      - run: make release-charts
      # For a private repository, GitHub stores attestations only with its Enterprise plan.
      - uses: actions/attest-build-provenance@v3
        if: ${{ !github.event.repository.private }}
        with:
          subject-checksums: dist/publish/OCI-DIGESTS
      - uses: actions/attest-build-provenance@v3
        if: ${{ !github.event.repository.private }}
        with:
          subject-checksums: dist/publish/SHA256SUMS
      - uses: actions/upload-artifact@v6
        with:
          name: publish
          path: dist/publish
          overwrite: true

  # Only this job uses the version as a name. The others push under the name of the commit.
  page:
    needs: charts
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: publish
          path: dist/publish
      - run: make release-login
        env:
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_TOKEN: ${{ github.token }}
      - run: make release-page
        env:
          GH_TOKEN: ${{ github.token }}
