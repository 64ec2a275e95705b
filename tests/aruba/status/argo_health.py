from __future__ import annotations

ARGO_HEALTH = {"InProgress": "Progressing", "Failed": "Degraded", "Current": "Healthy", "Terminating": "Progressing"}
"""Argo CD's health for each result of kstatus."""
