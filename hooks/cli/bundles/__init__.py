"""Packs local files into a Component and its source, and writes them. Start with `packing`, and then `apply`."""
