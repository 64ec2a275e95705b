"""Plays incidents and their remedies on a real control plane, with a Component and with a Flux Kustomization."""
