"""Step 5 of a pass: builds the status, its conditions, the Events and the requeue time.

Called by `reconcile`. Start with `reply`.
"""
