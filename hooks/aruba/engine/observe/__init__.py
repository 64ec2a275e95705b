"""Step 2 of a pass: finds the cloud resource, compares it with the spec, and lists the object's children and users.

Called by `reconcile`. Start with `resource`, then `diff`.
"""
