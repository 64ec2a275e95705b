"""Histories behind a gate: nothing is applied that `confirm` has not shown, and nothing that was approved stays stuck.

Each object of the `repository` shows its version. The `user` commits, approves, rolls back and disturbs at random, and
tells the `judge` what was approved. The judge sees each write in the API server, and does not read `status.gate`.
"""
