"""The data campaign with BackupSchedules: every eighth seed of `OPERATOR=data`, and all of `OPERATOR=copies`.

After any losses, renames, reverts, restores and deletions, the user can still get the data of the last good copy,
unless they asked to destroy it. `observer` watches the simulated cloud, `harness` compares the statuses with it,
and `recovery` uses them. The user's actions are in `runs`, `renames`, `losses` and `removals`.
"""
