"""From the files of a source to Kubernetes objects (docs/design.md#rendering).

`renderer`, `pool` and `process` run in the hooks. They send a `job` to a `worker` process, which runs the `pipeline`.
"""
