"""Step 2 of a pass, observing: finds the resource in the cloud, and what in Kubernetes depends on the object."""
