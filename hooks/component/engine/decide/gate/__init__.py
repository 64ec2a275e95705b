"""Decides which releases pass the gate of `spec.release`, and what the others wait for."""
