"""Rolls back to a revision of the history, on request or after a failed upgrade.

Called by `reconcile`. Start with `roll_back`; `remediation` decides when a rollback starts automatically.
"""
