"""Structural schemas: defaults, pruning, validation, CEL rules."""
