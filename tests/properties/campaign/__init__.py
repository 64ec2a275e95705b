"""The campaign of the Aruba operator's lifecycle, and the command that runs all campaigns.

`stacks`, `groups`, `managed`, `resize`, `rebuild` and `schedules` are its variants. `chaos` injects the faults, `user`
acts as the user, and `harness` connects both with a running system.
"""
