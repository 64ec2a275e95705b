"""What several commands use. Every other name in `hooks.cli` is a command, and this package imports none of them."""
