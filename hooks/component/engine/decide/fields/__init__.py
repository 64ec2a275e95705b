"""Decides which fields a write keeps, takes over or restores. Start with `kept_fields`; `drift` finds edits."""
