"""The exceptions that end a step of the probe."""


class ProbeError(Exception):
    """A step cannot continue. The message says why, and may quote the cloud.

    `summary` is published in the report, so it contains no names or IDs. Without it, the last exchange is described.
    """

    def __init__(self, message: str, summary: str = "") -> None:
        super().__init__(message)
        self.summary = summary


class MissingResourceError(Exception):
    """A step needs a resource that an earlier step could not create. The message is its kind."""
