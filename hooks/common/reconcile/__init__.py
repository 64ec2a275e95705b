"""What the passes of both operators need: the Kubernetes port, fenced patches, freshness checks and requeue times.

Requests and the time come through the ports that the caller passes. Start with `ports`.
"""
