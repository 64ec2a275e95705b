"""Resolves a Component's `spec.sourceRef` to files in memory, and reads the Secrets that the spec names.

Called by `controllers.desired`. Start with `resolve`.
"""
