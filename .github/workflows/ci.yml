name: CI

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
    inputs:
      turn:
        description: The turn of .ci/run, a number or "all". By default, the commit decides.
        type: string

permissions: {}

jobs:
  # .ci/run has the only list of the stages and their groups.
  groups:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    outputs:
      groups: ${{ steps.list.outputs.groups }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: .ci/run --groups >> "$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.group }}
    needs: groups
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.groups.outputs.groups) }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.turn == 'all' && 360 || 60 }}
    permissions:
      contents: read
    # The end-to-end tests install Debian packages as root, and buildah needs to mount file systems.
    container:
      image: golang:1.26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the upgrade tests install earlier commits, and the turn is the number of commits
          persist-credentials: false
      # The environment links to a Python in the other folder, so both are in one cache. Each group installs other things.
      - uses: actions/cache@v5
        with:
          path: |
            .venv
            ~/.cache/aruba-cloud-operator
          key: >-
            ${{ matrix.group }}-${{ hashFiles('.ci/*', 'Containerfile', 'Makefile', 'requirements/**',
            'tests/e2e/debian.py', 'tests/e2e/programs.py', 'tests/e2e/oracles/**', 'tests/e2e/npm/**') }}
      - run: make ci-setup
      - run: make openapi
      - run: .ci/run "$GROUP"
        env:
          GROUP: ${{ matrix.group }}
          REQUIRE_HISTORY: "1" # a missing release fails its tests, instead of skipping them
          TURN: ${{ inputs.turn }}

  # The two commands of the README, with the newest supported Python. The other jobs use the oldest.
  macos:
    runs-on: macos-15
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.14"
      - run: make demo
      - run: make test
