"""Converts what an earlier release or SAP's operator has stored, as far as that needs a request or a render.

`hooks.component.model.conversion` has converted the status before, and no other package knows the old formats.
`hooks_secret` finds Helm hooks outside the stored release, `digests` keeps the stored digests, `hook_records` finds the
records of Helm hooks, and `tokens` computes the confirmations and attempt IDs that still count.

A conversion restarts no Pod, runs no hook and prunes nothing. It only adds to what is stored, so the release before
this one can still read it. The tests are in tests/compat/frozen.
"""
