"""Step 5 of a pass, reporting: status, conditions, Events and the time of the next call."""
