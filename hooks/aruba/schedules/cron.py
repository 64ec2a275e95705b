"""The cron dialect of a BackupSchedule: that of Kubernetes' CronJob, with at most one run in an hour.

The CRD has the same rules. They are regular expressions, because the cost limits of CEL do not allow for a parser.
"""

import re
from collections.abc import Iterable
from types import MappingProxyType
from typing import NamedTuple

_MACROS = MappingProxyType(
    {
        "@hourly": "0 * * * *",
        "@daily": "0 0 * * *",
        "@midnight": "0 0 * * *",
        "@weekly": "0 0 * * 0",
        "@monthly": "0 0 1 * *",
        "@yearly": "0 0 1 1 *",
        "@annually": "0 0 1 1 *",
    }
)
_STEP = "(/0*[1-9][0-9]*)?"
_UNRESTRICTED = r"(\S*,)?[*?](/0*1)?(,\S*)?"
"""A field with a term that stands for any value. For a CronJob, `*/2` and `1-31` are restrictions."""


class ExpressionRule(NamedTuple):
    """A pattern that is searched in the lower-case expression."""

    pattern: str
    is_required: bool
    """Whether a valid expression has the pattern, or lacks it."""
    message: str


class _Field(NamedTuple):
    values: range
    names: tuple[str, ...] = ()

    def any_of(self, values: Iterable[int]) -> str:
        """Returns a pattern for the numbers and names of these values."""
        chosen = list(values)
        names = (name for value, name in zip(self.values, self.names, strict=False) if value in chosen)
        return f"({'|'.join([_numbers(chosen), *names])})"

    def terms(self, *extensions: str) -> str:
        """Returns a pattern for a list of values, ranges and steps."""
        value = self.any_of(self.values)
        term = "|".join([f"([*?]|{value}(-{value})?){_STEP}", *extensions])
        return f"({term})(,({term}))*"

    def reversed_ranges(self) -> str:
        values = self.values
        return "|".join(f"{self.any_of([start])}-{self.any_of(range(values[0], start))}" for start in values[1:])


_HOUR, _DAY = _Field(range(24)), _Field(range(1, 32))
_MONTH = _Field(range(1, 13), ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"))
_WEEKDAY = _Field(range(8), ("sun", "mon", "tue", "wed", "thu", "fri", "sat"))


def _numbers(values: Iterable[int]) -> str:
    """Returns a pattern for these numbers, with any leading zeros."""
    units: dict[int, str] = {}
    for value in values:
        units[value // 10] = units.get(value // 10, "") + str(value % 10)
    classes = {tens: digits if len(digits) == 1 else f"[{digits}]" for tens, digits in units.items()}
    return "|".join(f"0*{tens or ''}{digits.replace('0123456789', '0-9')}" for tens, digits in classes.items())


def _field_rule(position: int, name: str, pattern: str, allowed: str) -> ExpressionRule:
    """An expression that does not have five fields is left to `FORM_RULE`, so that it gets only one message."""
    other_form = "^ *([^ ]+( +[^ ]+){0,3})? *$|^ *([^ ]+ +){5}[^ ]"
    own = rf"^ *([^ ]+ +){{{position}}}[\t\r\n]*{pattern}[\t\r\n]*( |$)"
    return ExpressionRule(f"{other_form}|{own}", True, f"has an invalid {name}: use {allowed}")


def _missing_dates(days: range, months: tuple[int, ...]) -> str:
    """Returns a pattern for the expressions that select only these days, and only these months."""
    terms = []
    for start in months:
        first, steps_by_limit = _MONTH.any_of([start]), dict[int, list[int]]()
        for step in range(1, 13):  # a range can span other months if its step skips them
            limit = next((month for month in range(start, 13, step) if month not in months), 13)
            steps_by_limit.setdefault(limit, []).append(step)
        terms.append(f"{first}(-{first})?")
        for limit, steps in steps_by_limit.items():
            end = _MONTH.any_of(range(start, limit))
            if limit < 13:
                terms.append(f"{first}-{end}/({_numbers(steps)})")
            else:
                terms.append(f"{first}(-{end})?/({_numbers(steps)}|0*(1[3-9]|[2-9][0-9]|[1-9][0-9]{{2,}}))")
    day = rf"{_DAY.any_of(days)}([-/][-/0-9]+)?"
    return rf"{day}(,{day})*\s+(({'|'.join(terms)})(,|\s+))+"


_REVERSED_RANGES = "|".join(field.reversed_ranges() for field in (_Field(range(32)), _MONTH, _WEEKDAY))
_MISSING_DATES = f"{_missing_dates(range(30, 32), (2,))}|{_missing_dates(range(31, 32), (2, 4, 6, 9, 11))}"
_SYNTAX = "with *, lists, ranges and steps above 0"
FORM_RULE = ExpressionRule(
    rf"^ *([0-9]+( +[^ ]+){{4}}|{'|'.join(_MACROS)}) *$",
    True,
    f"must be one of {', '.join(_MACROS)}, or have five fields between spaces and a single number as the minute, such "
    "as '30 2 * * *'. A schedule runs at most once an hour, and its time zone is in spec.timeZone",
)
FIELD_RULES = (
    ExpressionRule(r"^ *0*([6-9][0-9]|[1-9][0-9]{2,}) ", False, "has an invalid minute: use 0 to 59"),
    _field_rule(1, "hour", _HOUR.terms(), f"0 to 23, {_SYNTAX}"),
    _field_rule(2, "day-of-month", _DAY.terms(f"lw?{_STEP}"), f"1 to 31, {_SYNTAX}"),
    _field_rule(3, "month", _MONTH.terms(), f"1 to 12 or JAN to DEC, {_SYNTAX}"),
    _field_rule(
        4,
        "day-of-week",
        _WEEKDAY.terms("0*[0-7]l", f"{_WEEKDAY.any_of(_WEEKDAY.values)}#0*[1-5]"),
        f"0 to 7 or SUN to SAT, {_SYNTAX}",
    ),
    ExpressionRule(
        rf"[\s,]({_REVERSED_RANGES})([\s,/]|$)",
        False,
        "has a range that ends before it begins: write two ranges, or a list",
    ),
    ExpressionRule(
        rf"^\s*\S+\s+\S+\s+({_MISSING_DATES}){_UNRESTRICTED}\s*$", False, "matches no date: correct its day or month"
    ),
)


def find_fault(expression: str) -> str | None:
    """Returns what is wrong with an expression."""
    rules, text = (FORM_RULE, *FIELD_RULES), expression.lower()
    return next(
        (rule.message for rule in rules if bool(re.search(rule.pattern, text, re.ASCII)) != rule.is_required), None
    )


def to_debian(expression: str) -> str:
    """Translates a valid expression into the dialect of Debian's cron, which the library cronsim reads."""
    minute, hour, day, month, weekday = _MACROS.get(expression.strip().lower(), expression).replace("?", "*").split()
    # In Debian's cron, `1/2` goes on to 7, which is Sunday.
    weekday = re.sub(r"(^|,)(0*[0-6]|[A-Za-z]+)/", r"\1\2-6/", weekday)
    # A day must match both fields if one is unrestricted, and otherwise either. Debian looks for a leading `*`.
    day = "*" if re.fullmatch(_UNRESTRICTED, day) else day.replace("*", "1-31")
    weekday = "*" if re.fullmatch(_UNRESTRICTED, weekday) else weekday.replace("*", "0-6")
    return f"{minute} {hour} {day} {month} {weekday}"
