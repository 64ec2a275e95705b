"""Decides when an installation or upgrade begins (start with `operation`), and which Helm hook runs next."""
