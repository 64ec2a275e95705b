"""Stored objects: reading, writing, patching, applying, listing and watching them."""
