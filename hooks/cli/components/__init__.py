"""Reads what only a live Component has: its history, its source, its notes and the edits of its objects."""
