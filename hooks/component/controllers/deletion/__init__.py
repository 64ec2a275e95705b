"""Deletes the objects of a Component that is being deleted, and runs its Helm delete hooks.

Called by `reconcile`. Start with `finalize`.
"""
