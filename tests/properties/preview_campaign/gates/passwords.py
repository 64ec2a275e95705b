"""Passwords with any values, and the Secret that must have them unchanged."""

from __future__ import annotations

from base64 import b64decode

from hooks.common.clock import Random
from tests.properties.driver.result import Result
from tests.properties.preview_campaign.gates.writes import current_writer
from tests.support.types import Object

_HINT = "admin is no job on app v1"
TEMPLATE = f"""apiVersion: v1
kind: Secret
metadata: {{name: password}}
data:
  exact: {{{{ .Values.password | b64enc | quote }}}}
stringData:
  text: {{{{ print "is " .Values.password | toJson }}}}
  hint: {_HINT}
"""
_SHORT_WORDS = ("on", "no", "is", "app", "job", "v1", "1", "s", "admin", "text", "default")
_LIKE_YAML = ("true", "null", "~", "0755", "1e3", "- a", "a: b", "{a: 1}", "[", "*a", "# a", "---", "|", " a\n")
_LONG_FORMS = ("{}", "{}", "p@ss:'\"\\{}", "$${{HOME}}{{{{ .x }}}}{}", "<пароль&{}>", "key: {}", "a b\tc%2F+{}==")
"""Each gets a unique word, so that the password occurs nowhere by chance."""
_UNIQUE_PART = "x7Kq"


def is_distinctive(text: str) -> bool:
    """Says whether the text has the unique word of a long password."""
    return _UNIQUE_PART in text


def read_password(live: Object) -> str:
    return _decode(live)["exact"]


def _decode(live: Object) -> dict[str, str]:
    return {key: b64decode(value).decode() for key, value in live["data"].items()}


class Passwords:
    """Draws the passwords of a history. Pass each write to `record`."""

    def __init__(self, rng: Random, result: Result) -> None:
        self._rng = rng
        self._result = result
        self._drawn: list[str] = []
        self._written = 0
        """The position of the last password that the Secret has got."""

    @property
    def current(self) -> str:
        return self._drawn[-1]

    def draw(self) -> str:
        if self._rng.random() < 0.6:
            password = self._rng.choice(_LONG_FORMS).format(f"{_UNIQUE_PART}{len(self._drawn)}Zr4m")
        else:
            password = self._rng.choice([text for text in (*_SHORT_WORDS, *_LIKE_YAML) if text not in self._drawn])
        self._drawn.append(password)
        self._result.log(f"the password is {password!r}")
        return password

    def record(self, _verb: str, _old: Object | None, obj: Object) -> None:
        if (obj["kind"], obj["metadata"]["name"]) != ("Secret", "password") or not current_writer():
            return
        data = _decode(obj)
        password = data["exact"]
        if password not in self._drawn or data != {"exact": password, "text": f"is {password}", "hint": _HINT}:
            self._result.fail(f"the Secret has got {data}, which none of the passwords {self._drawn} renders")
        elif self._drawn.index(password) < self._written:
            self._result.fail(f"the Secret has got the earlier password {password!r} back")
        else:
            self._written = self._drawn.index(password)
