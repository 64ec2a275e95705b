"""Step 3 of a pass: decides which objects are applied or pruned next, and in which order. It does no I/O.

Called by `act.rollout`. Start with `waves`; `hook_steps` plans the Helm hooks.
"""
