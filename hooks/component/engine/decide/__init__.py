"""Step 3 of a pass, deciding: which objects are applied or pruned next, and in which order. No I/O."""
