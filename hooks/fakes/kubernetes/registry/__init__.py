"""Stores, patches, lists and watches objects, for `http` and `controllers`. Start with `lifecycle`."""
