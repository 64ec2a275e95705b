"""Computes the desired state of a Component: from its source to the validated objects and Helm hooks.

`reconcile` first calls `inputs`, then `state`. Start with `state`.
"""
