"""The variant `releases`: edits of templates with passwords, blocked upgrades, and restores into a new cluster.

The user inserts random calls, renames templates and keys, splits Secrets, and edits the sections of configuration files
and the users of a loop. The user also blocks upgrades, deletes objects meanwhile, and restores a backup without
statuses into a new cluster. No password may change without a confirmation or pass to another user, and the deleted
objects must return. A restore may run no install hook and restart no Pods. Nothing of a commit with damaged text may be
applied or pruned.
"""
