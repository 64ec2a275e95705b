"""Decides how a Component waits for other Components, and what it tells them."""
