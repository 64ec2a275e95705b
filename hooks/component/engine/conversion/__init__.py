"""Converts what an earlier release or SAP's operator has stored, as far as that needs a request or a render.

`hooks.component.model.conversion` has converted the status before, and `controllers.stores.conversion` reads what
needs the operator's key. `hooks_secret` finds Helm hooks outside the stored release, `revision_secrets` reads old
Secrets of the history, `digests` keeps the stored digests, `hook_records` finds the records of Helm hooks, and `tokens`
computes the confirmations and attempt IDs that still count.

A conversion restarts no Pod, runs no hook and prunes nothing. The tests are in tests/compat/frozen.
"""
