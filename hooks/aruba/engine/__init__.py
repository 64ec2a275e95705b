"""Reconciles objects of every kind. `reconcile` shows one pass; each package holds one of its steps."""
