"""Takes over an application that Helm, Flux or Argo CD has installed, without changing it or rerunning Helm's hooks.

Start with `helm_release`, which `desired` calls to find the release. Before `release` writes, it calls
`replaced` for the settings of Flux, and `check` for the objects.
"""
