"""Previews a change or a deletion. Start with `components` or `cloud`, and then `output`."""
