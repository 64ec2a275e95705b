"""The fake storage service: volumes, snapshots, backups and restores. `app` mounts it; start with `volume`."""
