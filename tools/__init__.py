"""Builds releases, images, overlays and the documentation site. The Makefile calls it; it is not in the wheel."""
