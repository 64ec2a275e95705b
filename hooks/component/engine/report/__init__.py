"""Step 5 of a pass, reporting: the outcome as state, conditions and the time of the next call. No I/O."""
