"""Builds the site, and the pictures of the pages."""
