"""Converts what an earlier release or SAP's operator has stored. No other package knows their formats.

The first step runs when data is loaded. `status` converts the status, and `operation` writes down as facts what its
operation must not do. `hooks_secret` finds Helm hooks outside the stored release, and `deletion` serves `undelete`.

The second step needs the inputs or the render: `digests` keeps the stored digests, `hook_records` finds the records of
Helm hooks, and `tokens` computes the confirmations and attempt IDs that still count.

A conversion restarts no Pod, runs no hook and prunes nothing. It only adds to what is stored, so the release before
this one can still read it. The tests are in tests/compat/frozen.
"""
