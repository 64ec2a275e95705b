"""Takes over an application that Helm or Flux has installed, without changing it or running its install hooks.

Start with `helm_release`, which `desired` calls to find the release. `release` then calls `check` before it writes.
"""
