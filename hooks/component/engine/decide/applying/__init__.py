"""Decides which object is written next, and when a wave is ready. Start with `waves`, and then `object_steps`."""
