"""The limit of a Component that both the render workers and the engine check."""

MAX_OBJECTS = 3500
"""Limits the inventory. etcd refuses a Component with about 3,700 objects."""
