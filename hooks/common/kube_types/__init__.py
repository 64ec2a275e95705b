"""Kubernetes types as small immutable values, without I/O and without a clock.

`hooks.kube` returns them and both engines read them. Start with `objects` and `results`. `labels` evaluates
selectors, `quantities` reads sizes, and `merging` merges as `kubectl apply` does.
"""
