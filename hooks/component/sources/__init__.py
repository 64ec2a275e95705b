"""Resolves a Component's `spec.sourceRef` to files in memory, and reads the Secrets that the spec names.

Called by `controllers.desired`. Start with `resolve`. Each type of source implements `interface.Source`, and has a row
in `registry.SOURCE_TYPES`.
"""
