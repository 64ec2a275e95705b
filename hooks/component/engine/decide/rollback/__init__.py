"""Decides when a rollback begins and ends (start with `history`), and which fields it or a revert must not undo.

`pruning.keep_or_delete` decides which objects a rollback may delete.
"""
