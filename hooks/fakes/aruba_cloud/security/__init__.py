"""The fake key management service. `app` mounts it; start with `kms`."""
