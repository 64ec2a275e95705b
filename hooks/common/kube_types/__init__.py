"""Kubernetes types as small immutable values, without I/O and without a clock."""
