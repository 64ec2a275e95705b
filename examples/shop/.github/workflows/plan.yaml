# Comments on each pull request with all that its merge would change in the cluster and in the cloud.
# The plan renders the pull request's templates with these credentials, so GitHub gives them to no fork.
name: Plan
on: pull_request
permissions: {}
jobs:
  plan:
    if: vars.PLAN == 'true' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    permissions: {contents: read, pull-requests: write}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - run: pipx install "aruba-cloud-operator[component] @ ${OPERATOR_URL:?set this variable of the repository}"
        env:
          OPERATOR_URL: ${{ vars.OPERATOR_URL }}
      - name: Plan
        run: |
          printenv KUBECONFIG_CONTENT > "$RUNNER_TEMP/kubeconfig"
          kubectl-component plan . -o markdown --kubeconfig "$RUNNER_TEMP/kubeconfig" > "$RUNNER_TEMP/plan.md"
        env:
          KUBECONFIG_CONTENT: ${{ secrets.KUBECONFIG }}
          ARUBA_CLIENT_ID: ${{ secrets.ARUBA_CLIENT_ID }}
          ARUBA_CLIENT_SECRET: ${{ secrets.ARUBA_CLIENT_SECRET }}
      # A plan that finds a problem fails the job, and is published too. A comment has at most 65,536 characters.
      - name: Publish the plan
        if: ${{ !cancelled() }}
        run: |
          [ -s "$RUNNER_TEMP/plan.md" ] || echo "No plan was possible: see the job's log." > "$RUNNER_TEMP/plan.md"
          cat "$RUNNER_TEMP/plan.md" >> "$GITHUB_STEP_SUMMARY"
          head -c 60000 "$RUNNER_TEMP/plan.md" | gh pr comment "$PULL_REQUEST" --edit-last --create-if-none --body-file -
        env:
          GH_TOKEN: ${{ github.token }}
          PULL_REQUEST: ${{ github.event.pull_request.html_url }}
