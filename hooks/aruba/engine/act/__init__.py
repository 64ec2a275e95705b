"""Step 4 of a pass: carries out the decided `Step`, with at most one write to the cloud.

Called by `reconcile`. Start with `dispatch`.
"""
