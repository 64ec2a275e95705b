"""Histories behind a gate: nothing is applied that `confirm` has not shown, and nothing that was approved stays stuck.

Each object of the `repository` shows its version. The `user` commits, approves, rolls back and disturbs at random, and
tells the `judge` what was approved. The judge sees each write in the API server, and does not read `status.gate`.

This runs with `OPERATOR=gates`, and in every fifth seed of `previews`. A chart waits for approvals, windows or both, on
two replicas. Each write must belong to the version that `confirm` has shown, and must begin in a window. After a
rollback, the status must list what the waiting release changes then. A release that has begun must finish, and the last
approved commit must run in the end. Then `unapproved` changes Secrets and lookups, of which only rotations may pass.
"""
