"""The variant `incidents`: bad commits, their reverts, and hotfixes, while a workload may be crashing already."""
