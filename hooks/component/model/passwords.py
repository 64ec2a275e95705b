"""Recognizes passwords by their name, and inside of a longer text such as a connection string or a file."""

import re

_SENSITIVE_NAME = (
    r"(?:passw(?:or)?d[\w.-]{0,40}|pass|passphrase|pwd?|secret|token|credentials?|auth"
    r"|(?:api|access|account|secret|auth|license|encryption|master|private)[-_.]?key)"
)
PASSWORD_FIELD = re.compile(rf"{_SENSITIVE_NAME}\Z", re.IGNORECASE)
PASSWORD_PATH = re.compile(
    rf"(?<!existing)(?:{_SENSITIVE_NAME}|(?<!topology)key|dsn)s?[]}}]?(?:\.value)?$|\b(?:passwords|secrets|tokens)\.",
    re.IGNORECASE,
)
"""The path of a value that comes from a Secret. There, any key counts too."""
PASSWORD_IN_TEXT = re.compile(
    rf"""(?:{_SENSITIVE_NAME}["']?[ \t]*(?:=>|[:=>])|password[ \t]|requirepass[ \t]|identified[ ]by[ ])
        [ \t]*(?:"([^"\n]*)|'([^'\n]*)|(\S+))
    |://[^\s/:]*:(?!\d{{2,5}}/)([^\s/]+|[^\s@]{{1,200}})@
    |:([^\s:@]{{1,200}})@(?:tcp|unix)\(""",
    re.IGNORECASE | re.VERBOSE,
)
"""The value of a setting, of an option or of an XML element, or the password in a URL or in a DSN for MySQL."""


def is_distinctive(password: str) -> bool:
    """Says whether a password is unlikely to be in a text by chance."""
    return len(password) >= (12 if password.isalpha() else 8)
