"""The exceptions that end a step of the probe."""

from hooks.aruba.model.failure import Failure


class ProbeError(Exception):
    """A step cannot continue. The message says why, and may quote the cloud.

    `summary` is published in the report, so it contains no names or IDs. Without it, the last exchange is described.
    """

    def __init__(self, message: str, summary: str = "") -> None:
        super().__init__(message)
        self.summary = summary


class PublicProbeError(ProbeError):
    """The message contains no names or IDs, so it is also the summary."""

    def __init__(self, message: str) -> None:
        super().__init__(message, message)


class ReadError(ProbeError):
    """A read of the cloud has failed, which leaves a question open."""

    def __init__(self, failure: Failure) -> None:
        super().__init__(failure.text)
        self.failure = failure


class MissingResourceError(Exception):
    """A step needs a resource that an earlier step could not create. The message is its kind."""
