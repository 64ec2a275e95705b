"""Finds out why an object is not ready, for `why`, `reconcile` and the live page. Start with `search`.

The modules `cloud`, `component`, `service` and `workload` each diagnose one type of object, and `diagnosis` explains a
missing object and suggests a similar name.
"""
