"""Helpers that many tests share. docs/contributing/toolkit.md shows how to start the system, wait and inject faults.

- `kinds` creates and edits the subject of any kind, and finds the requests that were sent for it.
- A *stack* is a set of objects that refer to each other, such as a server with its network and volumes. `stack_of`
  returns its manifests, and `shop` has manifests with data.
- `pages` reads the code blocks of a page as steps.
- `component/scenarios_*.py` have scenarios that run twice: in virtual time in `tests/component`, and with a real API
  server in `tests/e2e`.
- `widget`, `claim` and `hook_job` return an object of an invented CRD, a PVC, and a Job that is a Helm hook. `takes`
  and `ready_after` say how long a simulated Job runs or a workload starts: a duration, `failed` or `never`.
- `Commands` runs lines of `kubectl component` or `kubectl aruba`, and returns their output.
- `CLOUD` and `CLOUD_FOR_TESTS` are two host names of the simulated cloud. Faults of the network affect only the first,
  which the operator uses.
- `cluster.requests` has the method and path of each request that the Component operator has sent to Kubernetes.
"""
