"""Structural schemas: defaults, pruning, validation and CEL rules. `registry` applies them; start with `schema`."""
