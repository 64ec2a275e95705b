"""Step 3 of a pass: reduces what was read and observed to a few enums, and picks exactly one `Step`. No I/O.

Called by `reconcile`. Start with `step`.
"""
