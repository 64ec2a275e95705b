"""Finds the objects of a checkout, in the same way for every command that takes a folder.

Start with `folder.open_checkout`, and then `roots.read_roots`. `discovery` decides which files are manifests, and
`sources` which Flux sources fetch this repository.
"""
