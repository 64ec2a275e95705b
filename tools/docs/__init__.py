"""Builds the site (`site`, for `make docs`) and the pictures of the pages (`derived`, for `make generate`)."""
