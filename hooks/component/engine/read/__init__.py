"""Step 1 of a pass: parses the Component, and validates its rendered manifests as dependents. It does no I/O.

Called by the controllers. Start with `component`, then `validation`.
"""
