"""The one exception of the render worker."""


class BadInput(Exception):
    """Something is wrong with the files or values. The text goes into the status, so it never contains a secret."""
