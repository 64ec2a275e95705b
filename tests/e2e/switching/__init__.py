"""Installs folders and charts with the real Flux and Helm, switches each to a Component, and goes back."""
