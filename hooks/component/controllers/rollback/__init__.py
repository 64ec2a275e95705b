"""Records the revisions that were ready, and rolls back to one on request or after a failed upgrade.

Called by `reconcile`. Start with `roll_back`; `remediation` decides when a rollback starts automatically.
"""
