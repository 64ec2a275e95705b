"""Takes over an application that Helm or Flux has installed, without changing it or running its install hooks.

Start with `helm_release`, which `desired` calls to find the release. Before `release` writes, it calls
`replaced` for the settings of Flux, and `check` for the objects.
"""
