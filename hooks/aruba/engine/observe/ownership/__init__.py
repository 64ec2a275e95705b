"""Decides which object a cloud resource belongs to, and which one it may adopt. Start with `owners`."""
