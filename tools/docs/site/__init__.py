"""Builds the documentation site with MkDocs, which calls the functions in `build`."""
