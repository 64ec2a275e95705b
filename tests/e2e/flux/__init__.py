"""Flux's real source controller, and the servers that it fetches from."""
