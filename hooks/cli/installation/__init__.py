"""Knows the operators, and how they are installed in a cluster. Start with `operators`, and then `setup`."""
