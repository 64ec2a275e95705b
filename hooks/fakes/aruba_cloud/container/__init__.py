"""The fake container service: Kubernetes clusters (start with `kaas`) and registries. `app` mounts it."""
