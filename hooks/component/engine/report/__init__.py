"""Step 5 of a pass: turns its outcome into the state, the conditions and the requeue time. It does no I/O.

Called by the controllers. Start with `outcome`, then `status`, which also applies `spec.timeout`.
"""
