"""Removes an operator's finalizers and records from objects: `metadata` for cloud objects, and `components`."""
