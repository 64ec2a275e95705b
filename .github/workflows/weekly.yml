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
