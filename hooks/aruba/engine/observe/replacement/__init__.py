"""Decides when an edit replaces or rebuilds a resource, and in which order. Start with `immutable_edits`."""
