"""Removes the Aruba operator's finalizer and records from an object. Start with `metadata`."""
