"""Step 4 of a pass: executes the planned writes until all is done or something must be waited for.

The controllers call `rollout`, which is the module to read first.
"""
