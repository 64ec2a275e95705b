"""Plays generated charts through generated histories, with the real Helm and with a Component, and compares them."""
