name: Weekly

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions: {}

jobs:
  # A commit runs only a part of the slow tests. This is `.ci/run --all`.
  everything:
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml
    with:
      turn: all

  # The other jobs use the OpenAPI files that the Makefile pins. This one shows when Aruba has changed its API.
  newest-openapi:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.14"
      - run: make contract OPENAPI_REVISION=HEAD
