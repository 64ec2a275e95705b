"""Helpers and shared scenarios for the tests of the Component operator."""
