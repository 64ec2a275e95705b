"""Prints messages, tables and YAML for a terminal or a pipe. Start with `formatting`."""
