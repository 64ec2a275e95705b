name: Check
on: pull_request
permissions: {}
jobs:
  check:
    runs-on: ubuntu-24.04
    permissions: {contents: read}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      # The package is not on a public index. The variable has the URL of its wheel, or git+https://HOST/PATH@TAG.
      - run: pipx install "aruba-cloud-operator[component] @ ${OPERATOR_URL:?set this variable of the repository}"
        env:
          OPERATOR_URL: ${{ vars.OPERATOR_URL }}
      - run: kubectl-component check . -o github
