"""Decides when a rollback begins and ends (start with `history`), and what it or a revert must not undo."""
