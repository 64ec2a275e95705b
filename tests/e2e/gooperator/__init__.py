"""An installation of the Go operator: its chart and kustomization, its less strict CRDs, and the objects it leaves.

An idle process replaces the operator itself, since only what remains after it matters.
"""
