"""Installs, upgrades and deletes a given chart with a Component, on a real control plane."""
