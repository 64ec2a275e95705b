"""Says which calls in a template are rewritten, and makes these calls for the gateway."""

from __future__ import annotations

import inspect
import json
import re
from collections import Counter
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path
from typing import Any

from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes
from hooks.component.render.helm import functions, repeatable
from hooks.component.render.helm.gateway import CALL
from hooks.component.render.helm.rewrite import DELIMITERS, Form, rewrite
from hooks.component.render.job import TRACE_FILE, Job, Reads

SERVED = "served:"
"""Marks the API versions of the cluster. The library adds its own list to them, with versions that are long gone."""

_WHOLE_LIST = re.compile(r'[."]APIVersions\b(?!\.Has\b)|\.Capabilities\s*\|\s*to|to[A-Z]\w+\s+\S*\.Capabilities(?!\.)')
"""Uses of a chart's API versions in which the operator does not see the question."""

_CASTS = {"readFile": " | b64dec", "randInt": " | int"}
"""For results that JSON cannot carry."""
_TYPES = {"str": (str, "a text"), "int": (int, "a whole number")}

_HELPERS = """
{{- define "operator:tpl" }}{{ $text := index . 0 }}
  {{- if and (contains LEFT $text) (regexMatch WORDS $text) }}{{ $text = list "rewrite" $text CALL }}
  {{- else if CUSTOM }}{{ $text = replace "{" "{{`{`}}" $text }}{{ end }}
  {{- tpl $text (index . 1) }}
{{- end }}
{{- define "operator:values" }}{{ $sorted := list }}
  {{- range index .arguments 0 }}{{ $sorted = append $sorted . }}{{ end }}{{ $_ := set . "" $sorted }}
{{- end }}
{{- define "operator:top" }}{{ if and (kindIs "map" .) (kindIs "map" .Template) }}{{ .Template.Name }}{{ end }}{{ end }}
{{- define "operator:caller" }}
  {{- with include "operator:top" . }}{{ . }}{{ else }}{{ if or (kindIs "map" .) (kindIs "slice" .) }}
    {{- range . }}{{ with include "operator:top" . }}{{ . }}
      {{- range $ }}{{ if kindIs "string" . }} {{ . }}{{ end }}{{ end }}
    {{- end }}{{ end }}
  {{- end }}{{ end }}
{{- end }}
"""
"""`operator:tpl` rewrites texts that become templates only at run time.

`operator:values` stores its result under the empty key, because a template can return only text.

`operator:caller` tells the calls of one helper apart: by the file that is being rendered, and by the texts that the
helper got together with the context, as in `include "password" (dict "key" "admin" "context" $)`.
"""


class Dialect:
    """The functions of one chart, or of one folder of templates, which can also read `files`."""

    def __init__(
        self, job: Job, reads: Reads, files: Mapping[str, bytes] | None = None, delimiters: tuple[str, str] = DELIMITERS
    ) -> None:
        self._delimiters = delimiters
        self._trace = job.trace
        self._reads = reads
        self._chart = files is None
        self._dice = repeatable.Dice(job, reads)
        own = functions.of_charts(reads) if files is None else functions.of_templates(reads, files)
        self._functions = {**own, "rewrite": self._rewrite_text, "trace": _trace}
        self._forms = {
            name: Form(f'list "{name}"', CALL + _CASTS.get(name, "")) for name in own if name != functions.KNOWN
        }
        revised = datetime.fromtimestamp(int(job.revised), UTC).isoformat()
        self._forms |= {
            "tpl": Form("list", ' | include "operator:tpl"'),
            "keys": Form("keys", " | sortAlpha"),  # Go returns them in another order each time
            "values": Form("list", ' | set ($_box := dict) "arguments" | include "operator:values" | get $_box'),
            "now": Form(f'toDate "2006-01-02T15:04:05Z07:00" "{revised}"'),
        }
        if files is not None:
            self._forms |= {
                "name": Form(_quoted(job.name)),
                "namespace": Form(_quoted(job.namespace)),
                "componentDigest": Form(_quoted(job.digest)),
                "componentRevision": Form(f"int64 {job.revision}"),
                "kubernetesVersion": self._forms["kubernetesVersion"]._replace(printed=' | dig "GitVersion" ""'),
                "fromJson": Form("mustFromJson"),
            }
        names = "|".join((*self._forms, *repeatable.FUNCTIONS))
        self._words = rf"[^\w.$](?:{names})\b|\.Has\b|APIVersions" if delimiters == DELIMITERS else ""

    @property
    def helpers(self) -> str:
        """The named templates that rewritten calls use."""
        custom = json.dumps(self._delimiters != DELIMITERS)
        parts = {"LEFT": _quoted(self._delimiters[0]), "WORDS": _quoted(self._words), "CALL": CALL, "CUSTOM": custom}
        return re.sub("|".join(parts), lambda found: parts[found[0]], _HELPERS)

    def rewrite(self, path: str, text: str, origin: str = "") -> str:
        """Returns a template as Helm's engine needs it. `path` is for random functions, and `origin` for the trace."""
        seen: Counter[str] = Counter()
        if self._chart and _WHOLE_LIST.search(text):
            functions.all_apis(self._reads)

        def form(word: str) -> Form | None:
            if word in repeatable.FUNCTIONS:
                seen[word] += 1  # unlike a line number, this stays when the file gets other lines
                place = _quoted(f"{path} {seen[word]}")
                return Form(f'list "{word}" {place} (include "operator:caller" $)', CALL + _CASTS.get(word, ""))
            if word.endswith(".APIVersions.Has"):
                if self._chart and functions.unavailable(self._reads):  # otherwise the call is not worth its time
                    return Form(f'list "{functions.KNOWN}"', f'{CALL} | print "{SERVED}" | {word}')
                return Form(f'print "{SERVED}"', f" | {word}")
            return self._forms.get(word)

        def trace(line: int) -> str:
            return f'list "trace" {_quoted(f"{origin}, line {line}")}{CALL}'

        if self._trace and origin:
            return rewrite(text, form, self._delimiters, trace)
        return rewrite(text, form, self._delimiters) if re.search(self._words, text) else text

    def call(self, name: str, *arguments: Any) -> Any:
        """Makes a call of a template."""
        try:
            if name not in repeatable.FUNCTIONS:
                return _checked(self._functions[name], arguments)
            place, caller, *given = arguments
            return self._dice.kept(_checked(self._dice.function(name, place, caller, given), tuple(given)))
        except MemoryError:
            raise BadInput(f"{name}: the result is too large") from None
        except Exception as fault:  # noqa: BLE001 - a template can pass anything, and the engine waits for a response
            raise BadInput(f"{name}: {fault}") from None

    def _rewrite_text(self, text: str) -> str:
        return self.rewrite(sha256(as_bytes(text)).hexdigest(), text)


def _trace(place: str) -> str:
    Path(TRACE_FILE).write_bytes(as_bytes(place))
    return ""


def _checked(function: Callable[..., Any], arguments: tuple[Any, ...]) -> Any:
    """Calls a function after checking the number and the types of its arguments, as Go would."""
    wanted = inspect.signature(function).parameters.values()
    if any(parameter.kind is parameter.VAR_POSITIONAL for parameter in wanted):
        return function(*arguments)
    if len(wanted) != len(arguments):
        raise BadInput(f"got {len(arguments)} arguments, but needs {len(wanted)}")
    for number, (parameter, value) in enumerate(zip(wanted, arguments, strict=True), 1):
        kind, words = _TYPES.get(parameter.annotation, (object, ""))
        if not isinstance(value, kind):
            raise BadInput(f"argument {number} must be {words}")
    return function(*arguments)


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)
