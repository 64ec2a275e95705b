"""Step 1 of a pass: validates the rendered manifests of a Component as dependents. It does no I/O.

Called by the controllers. Start with `validation`.
"""
