"""Puts the cloud's response last in a message, and removes what differs between two attempts.

Tables, Events and parent Components shorten a message at its end. So the cause and the next step come first, and the
cloud's own words and its trace ID, which only Aruba's support needs, come last.
"""

import re

_QUOTE = "The cloud said: "
_TRACE = "Trace ID: "
_RESPONSE = re.compile(rf"\. (?={_QUOTE}|{_TRACE})")
_STATUS_WITH_TRACE = re.compile(r"\(HTTP (\d+), trace ([^)]+)\)")
_RETRY_TIME = re.compile(r"(The operator retries|sends another request) at \d{4}-\d\d-\d\dT[\d:.]+Z")


def with_quote(cause: str, response: str) -> str:
    """Returns a cause that ends with the cloud's own words, if there are any."""
    return f"{cause}. {_QUOTE}{response}" if response else cause


def split_response(cause: str) -> tuple[str, str]:
    """Returns what helps the reader, and the cloud's response with all trace IDs. The response may be empty."""
    text, *response = _RESPONSE.split(cause, maxsplit=1)
    traces = [trace for _, trace in _STATUS_WITH_TRACE.findall(text)]
    response += [f"{_TRACE}{trace}" for trace in dict.fromkeys(traces) if trace not in "".join(response)]
    return _STATUS_WITH_TRACE.sub(r"(HTTP \1)", text), ". ".join(response)


def response_last(cause: str) -> str:
    text, response = split_response(cause)
    return f"{text.removesuffix('.')}. {response}" if response else text


def without_traces(text: str) -> str:
    """Returns a text by which two messages can be compared: each response has another trace ID."""
    return _STATUS_WITH_TRACE.sub(r"(HTTP \1)", text).partition(f". {_TRACE}")[0]


def without_attempt(text: str) -> str:
    """Returns the cause and the next step, which a retry with the same result does not change."""
    return _RETRY_TIME.sub(r"\1", split_response(text)[0])
