"""The cron dialect: that of Kubernetes' CronJob, with at most one run in an hour."""

import re
from types import MappingProxyType

MACROS = MappingProxyType(
    {"@hourly": "0 * * * *", "@daily": "0 0 * * *", "@weekly": "0 0 * * 0", "@monthly": "0 0 1 * *"}
)
EXPRESSION_PATTERN = rf"^ *([0-9]+( +[^ ]+){{4}}|{'|'.join(MACROS)}) *$"
"""The CRD checks this too. The rest needs a parser, which the cost limits of CEL do not allow."""
EXPRESSION_RULE = (
    "must have five fields and a single number as the minute, such as '30 2 * * *', because a schedule runs at most "
    f"once an hour. The only macros are {', '.join(MACROS)}: write @midnight as @daily, and @yearly as '0 0 1 1 *'. "
    "A time zone belongs in the field timeZone"
)
_UNRESTRICTED = r"(\S*,)?\*(/0*1)?(,\S*)?"
"""A field with a term that stands for any value. For a CronJob, `*/2` and `1-31` are restrictions."""


def to_debian(expression: str) -> str:
    """Translates an expression into the dialect of Debian's cron, which the library cronsim reads and checks."""
    fields = [_normalize(field) for field in MACROS.get(expression.strip(), expression).split()]
    if len(fields) != 5:
        return ""
    minute, hour, day, month, weekday = fields
    # In Debian's cron, `1/2` goes on to 7, which is Sunday.
    weekday = re.sub(r"(^|,)(0*[0-6]|[A-Za-z]+)/", r"\1\2-6/", weekday)
    # A day must match both fields if one is unrestricted, and otherwise either. Debian looks for a leading `*`.
    day = "*" if re.fullmatch(_UNRESTRICTED, day) else day.replace("*", "1-31")
    weekday = "*" if re.fullmatch(_UNRESTRICTED, weekday) else weekday.replace("*", "0-6")
    return f"{minute} {hour} {day} {month} {weekday}"


def _normalize(field: str) -> str:
    """Removes what a CronJob ignores: empty items of a list, plus signs, and the end of a range such as `*-5`."""
    items = (re.sub(r"^[*?](-[^/]*)?", "*", item) for item in field.split(",") if item)
    return re.sub(r"(^|[-,/])\+(?=\d)", r"\1", ",".join(items))
