"""Step 1 of a pass: reads the object's spec, references, policies and previous status, without calling the cloud.

Called by `reconcile`. Start with `context`.
"""
