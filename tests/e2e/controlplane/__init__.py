"""Runs a real control plane."""
