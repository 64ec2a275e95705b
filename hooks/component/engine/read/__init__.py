"""Step 1 of a pass, reading: the Component, and its rendered manifests as validated dependents. No I/O."""
