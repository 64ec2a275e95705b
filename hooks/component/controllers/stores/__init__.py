"""What the operator stores in Kubernetes next to a Component: its release, its revisions, and markers for its deletion.

A pass reaches these stores through `Ports`.
"""
