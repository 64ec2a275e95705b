"""Inspects the settings, permissions and protections of an installation. Each check returns a `finding`."""
