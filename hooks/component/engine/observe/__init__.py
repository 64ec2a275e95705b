"""Step 2 of a pass: reads the live objects, and determines who owns them and whether they are ready.

Called by `act.rollout`. Start with `live`.
"""
