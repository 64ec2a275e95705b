"""The errors of a pass. Their type determines how the queue retries (mc §2.6)."""


class SyncError(Exception):
    """The pass failed: emit a Warning Event on the parent, write nothing, retry with backoff."""


class WebhookError(SyncError):
    """The webhook returned no valid response."""


class ApiError(SyncError):
    """The Kubernetes API returned an error; `code` is the HTTP status."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


class UnsupportedError(SyncError):
    """A feature of Metacontroller that this one does not support."""


class RetryLater(Exception):
    """The webhook returned 429: retry after `after` seconds, without an Event and without backoff."""

    def __init__(self, after: int) -> None:
        super().__init__(f"too many requests, retry after {after} s")
        self.after = after


class NotSyncedError(Exception):
    """A related resource is not cached yet: retry with backoff, without an Event."""

    def __init__(self) -> None:
        super().__init__("related objects are not cached yet")
