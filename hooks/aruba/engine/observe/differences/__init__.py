"""Compares the spec with the cloud resource. Start with `diff`."""
