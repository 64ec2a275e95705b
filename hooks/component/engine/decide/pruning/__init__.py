"""Decides what is deleted, kept or asked about if manifests are removed, or if the Component is deleted.

Start with `keep_or_delete`, which decides for one object. `related_objects` adds what that object needs or contains,
and `inventory_verdicts` combines both for a Component. `planner` turns the verdicts into steps, and `removal_waits`
says which of them wait for objects that are not ready.
"""
