"""Previews a Component for the CLI: the operator's own passes with dry runs in place of writes, or a render offline.

The command `plan` calls `planner`, which is the module to read first. The command `render` calls `offline`.
"""
