"""Histories behind a gate: nothing is applied that `confirm` has not shown, and a wait harms nothing else.

This runs with `OPERATOR=gates`, and in every fifth seed of `previews`. The judges see each write in the API server and
the output of the commands. They share no code with the gate, and do not read `status.gate`.

Half of the seeds have a `family` of Components. In the others, one chart waits for approvals, windows or both, on two
replicas. Each object of its `repository` shows its version, and the `user` commits, approves, rolls back, restores and
disturbs at random. The `judge` requires that each write belongs to the approved version, and begins in a window. After
a rollback, the status must list what the waiting release changes then. A release that has begun must finish, a new one
of the `passwords` must not wait behind a release, and the last approved commit must run in the end. Then `unapproved`
changes Secrets and lookups, of which only rotations may pass.

In all seeds, `printed` compares each write with the text that the `approvers` have seen, and `audit` compares the
output of `history` with their approvals.
"""
