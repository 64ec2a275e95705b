"""Step 3 of a pass: decides which objects are applied or pruned next, and in which order. It does no I/O.

Called by `act.rollout`. Each folder has one subject; start with `applying.waves`. The planners take a `steps.Snapshot`
and return a `steps.Plan`. `rules` has the table of what differs between the operations.
"""
