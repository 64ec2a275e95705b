"""The settings that all operators have, and the loader for an operator's settings class.

A setting is one field of a dataclass. The field `log_level` is read from the file `log-level`, else from the variable
`<PREFIX>LOG_LEVEL` of the environment.
"""

import difflib
import re
from collections.abc import Iterator, Mapping
from dataclasses import Field, dataclass, field, fields
from typing import Any, ClassVar, Generic, NamedTuple, Self, TypeVar

from hooks.common.parsing.text import strip_invisible
from hooks.common.settings.parsers import Parse, count, level, one_of, tokens

S = TypeVar("S", bound="CommonSettings")

_SERVICE_VARIABLE = re.compile(r"_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT|PORT_\d+_(TCP|UDP|SCTP)(_\w+)?)$")
"""Matches variables that Kubernetes sets for each Service; the name of a Service may begin like `PREFIX`."""


def parsed_by(
    parse: Parse, *, alias: str = "", fallback: str = "", in_secret: bool = False, protects: bool = False
) -> dict[str, Any]:
    """Returns field metadata: the parser, a second key, and a variable without prefix that has the lowest precedence.

    `in_secret` is for a value that belongs in the Secret although messages may show it. `protects` is for a setting
    whose default is not the safest choice. Its empty value is an error, because it was probably meant to restrict.
    """
    return {"parse": parse, "alias": alias, "fallback": fallback, "in_secret": in_secret, "protects": protects}


class LoadResult(NamedTuple, Generic[S]):
    """The settings, or None and one line for each error."""

    settings: S | None
    faults: tuple[str, ...]
    warnings: tuple[str, ...]


@dataclass(frozen=True, kw_only=True)
class CommonSettings:
    """The settings of every operator. `body_limit` is in bytes. Fields without `repr` are secret and never shown."""

    PREFIX: ClassVar[str]

    hook_auth: str = field(default="required", metadata=parsed_by(one_of("required", "none")))
    hook_token: tuple[str, ...] = field(default=(), repr=False, metadata=parsed_by(tokens))
    body_limit: int = field(default=64 * 2**20, metadata=parsed_by(count(2**40)))
    in_flight: int = field(default=200, metadata=parsed_by(count(100_000)))
    log_level: str = field(default="info", metadata=parsed_by(level, fallback="LOG_LEVEL"))

    def required(self) -> Mapping[str, str]:
        """Returns the fields that must be set, with a description of the expected value."""
        return {}

    def conflicts(self) -> tuple[str, ...]:
        """Returns one line for each combination of settings that is not valid."""
        return ()

    def remarks(self) -> tuple[str, ...]:
        """Returns one line for each setting that is accepted, but not used as it is."""
        return ()

    @classmethod
    def all_fields(cls) -> list[Field[Any]]:
        """Returns the operator's own settings, then the common ones: the order of faults, chart and reference page."""
        common = {spec.name for spec in fields(CommonSettings)}
        return sorted(fields(cls), key=lambda spec: spec.name in common)

    @classmethod
    def variable(cls, name: str) -> str:
        """Returns the environment variable of a field or key."""
        return cls.PREFIX + name.replace("-", "_").upper()

    @classmethod
    def load(cls, config: Mapping[str, str], secret: Mapping[str, str], environ: Mapping[str, str]) -> LoadResult[Self]:
        """Parses the settings. `config` and `secret` are file contents by key; they take precedence over `environ`."""
        aliases = {spec.metadata["alias"]: _key(spec) for spec in cls.all_fields() if spec.metadata["alias"]}
        files = {aliases.get(key, key): raw for source in (config, secret) for key, raw in source.items()}
        values: dict[str, Any] = {}
        faults = []
        for spec in cls.all_fields():
            raw, source = _find_value(cls, spec, files, environ)
            if not raw:
                faults += [_describe_empty(spec, source)] if source else []
                continue
            try:
                values[spec.name] = spec.metadata["parse"](raw)
            except ValueError as fault:
                faults.append(_describe_invalid(spec, raw, source, fault))
        loaded = cls(**values)
        faults += [*_describe_missing(loaded, faults), *loaded.conflicts()]
        remarks = (*_describe_unknown(cls, files, environ), *loaded.remarks())
        return LoadResult(None if faults else loaded, tuple(faults), remarks)


def _key(spec: Field[Any]) -> str:
    return spec.name.replace("_", "-")


def _find_value(
    cls: type[CommonSettings], spec: Field[Any], files: Mapping[str, str], environ: Mapping[str, str]
) -> tuple[str, str]:
    """Returns the text of a setting and its source, which is empty if the setting is not set.

    Empty text counts as not set, because ConfigMaps have empty keys, unless the setting protects something.
    """
    alias, fallback = spec.metadata["alias"], spec.metadata["fallback"]
    variables = [cls.variable(spec.name), *([cls.variable(alias)] if alias else []), *([fallback] if fallback else [])]
    candidates = [(files.get(_key(spec)), f"file {_key(spec)}"), *((environ.get(name), name) for name in variables)]
    present = ((strip_invisible(raw), source) for raw, source in candidates if raw is not None)
    return next(((raw, source) for raw, source in present if raw or spec.metadata["protects"]), ("", ""))


def _describe_empty(spec: Field[Any], source: str) -> str:
    return f"{_key(spec)}: empty ({source}): set a value, or remove it to accept the default, which is less safe"


def _describe_invalid(spec: Field[Any], raw: str, source: str, error: ValueError) -> str:
    value = "(hidden)" if not spec.repr else repr(raw if len(raw) <= 80 else raw[:80] + "…")
    return f"{_key(spec)}: {value} ({source}): {error}"


def _describe_missing(settings: CommonSettings, faults: list[str]) -> Iterator[str]:
    by_name = {spec.name: spec for spec in settings.all_fields()}
    for name, expected in settings.required().items():
        key = _key(by_name[name])
        if not getattr(settings, name) and not any(fault.startswith(f"{key}:") for fault in faults):
            yield f"{key}: missing: expected {expected}, {_describe_location(settings, by_name[name])}"


def _describe_location(settings: CommonSettings, spec: Field[Any]) -> str:
    folder = "--secret-dir" if spec.metadata["in_secret"] or not spec.repr else "--config-dir"
    return f"as file {_key(spec)} in {folder} or in {settings.variable(spec.name)}"


def _describe_unknown(cls: type[CommonSettings], files: Mapping[str, str], environ: Mapping[str, str]) -> Iterator[str]:
    keys = {_key(spec) for spec in cls.all_fields()}
    variables = {cls.variable(key) for key in (*keys, *(spec.metadata["alias"] for spec in cls.all_fields())) if key}
    for key in sorted(files.keys() - keys):
        yield f"{key}: unknown key, ignored{_suggest(key, keys)}"
    prefixed = {name for name in environ if name.startswith(cls.PREFIX) and not _SERVICE_VARIABLE.search(name)}
    for name in sorted(prefixed - variables):
        yield f"{name}: unknown variable, ignored{_suggest(name, variables)}"


def _suggest(name: str, names: set[str]) -> str:
    matches = difflib.get_close_matches(name, names, n=1)
    return f"; did you mean {matches[0]}?" if matches else ""
