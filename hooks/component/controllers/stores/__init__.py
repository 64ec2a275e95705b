"""What the operator stores in Kubernetes next to a Component: Helm hooks, revisions, and markers for its deletion.

A pass reaches these stores through `Ports`. The three modules are independent of each other.
"""
