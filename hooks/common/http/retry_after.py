"""Reads the header `Retry-After`, which is a number of seconds or a date."""

from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from functools import lru_cache


def parse_retry_after(text: str, now: datetime | None = None, assume_utc: bool = True) -> float | None:
    """Returns the seconds to wait, or None if the header is missing or invalid. A date counts only with `now`."""
    if text.isascii() and text.isdecimal():
        return float(text)
    until = parse_http_date(text, assume_utc)
    return max((until - now).total_seconds(), 0.0) if until and now else None


@lru_cache(maxsize=4)  # all responses of one second have the same date
def parse_http_date(text: str, assume_utc: bool) -> datetime | None:
    """Returns None if the date is invalid. Without `assume_utc`, that includes a date without a time zone."""
    try:
        date = parsedate_to_datetime(text)
    except (ValueError, OverflowError):
        return None
    return date if date.tzinfo else date.replace(tzinfo=UTC) if assume_utc else None
