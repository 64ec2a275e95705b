"""What the passes of both operators need: the Kubernetes port, fenced patches, freshness checks and requeue times.

Nothing here makes requests or reads a clock by itself. Start with `ports`.
"""
