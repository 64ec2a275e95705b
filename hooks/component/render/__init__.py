"""Renders the files of a source to Kubernetes objects. Called by `controllers.desired`.

Start with `renderer`. It runs in the webhook server with `pool` and `process`, and sends a `job` to a sandboxed
`worker` process, which runs the `pipeline`.

Charts and templates are other people's programs. They can loop, fill the memory or name files of the machine. They also
read the cluster and generate random values, although all replicas must get the same objects. So a render is a pure
function that runs in a sandbox:

- The worker asks the webhooks for each lookup. So it needs no credentials, and the webhooks know what a result depends
  on.
- The worker also decrypts SOPS files and evaluates CEL expressions, because neither the parsers nor the CEL library
  have limits of their own. A job contains the keys of only one Component.
- A worker serves one Component after another. So the sandbox protects the webhooks and the machine, but it does not
  protect a job from an exploit in an earlier job.
"""
