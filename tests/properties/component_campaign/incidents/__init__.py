"""The variant `incidents`: bad commits, their reverts, and hotfixes, while a workload may be crashing already.

The user commits bad images, invalid objects, harmful policies, renames and hotfixes, and reverts them, with and without
automatic rollback and `spec.wait: false`. The cluster must then equal the working commit, apart from the documented
waits. A working commit may not be rolled back, a renamed workload or quota may leave no gap, an invalid object must
stop its wave, and no wanted PVC may be deleted. Nothing may be pruned that a running post hook may need.
"""
