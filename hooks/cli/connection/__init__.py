"""Selects the cluster and the cloud account, and connects to them. Start with `cluster`."""
