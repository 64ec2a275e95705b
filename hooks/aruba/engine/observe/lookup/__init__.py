"""Finds the object's cloud resource, and decides when to read it again. Start with `resource`."""
