"""Step 2 of a pass: finds the cloud resource, compares it with the spec, and lists the object's children and users.

Called by `reconcile`. Each folder has one subject; start with `lookup.resource`, and then `differences.diff`.
"""
