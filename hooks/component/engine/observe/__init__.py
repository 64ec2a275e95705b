"""Step 2 of a pass, observing: reads the live objects, and says whose they are and whether they are ready."""
