"""Renders the files of a source to Kubernetes objects (docs/design.md#rendering). Called by `controllers.desired`.

Start with `renderer`. It runs in the webhook server with `pool` and `process`, and sends a `job` to a sandboxed
`worker` process, which runs the `pipeline`.
"""
