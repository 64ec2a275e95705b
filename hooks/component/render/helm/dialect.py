"""Defines which calls in a template are rewritten, and executes these calls when the gateway receives them."""

from __future__ import annotations

import inspect
import json
import re
from collections import Counter
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from functools import partial
from hashlib import sha256
from pathlib import Path
from typing import Any

from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes
from hooks.component.render.helm import durations, functions, seeded_random
from hooks.component.render.helm.gateway import CALL
from hooks.component.render.helm.missing_values import MissingValueChecks
from hooks.component.render.helm.rewrite import DELIMITERS, Replacement, rewrite
from hooks.component.render.job import TRACE_FILE, RenderContext, RenderJob
from hooks.component.render.sops.file_decryption import keyring_for_flux
from hooks.component.render.text_warnings import Change, TextWarning

SERVED_PREFIX = "served:"
"""Marks the API versions of the cluster. The library adds its own list to them, with versions that are long gone."""

_WHOLE_API_LIST = re.compile(
    r'[."]APIVersions\b(?!\.Has\b)|\.Capabilities\s*\|\s*to|to[A-Z]\w+\s+\S*\.Capabilities(?!\.)'
)
"""Matches uses of `.Capabilities.APIVersions` in which the operator cannot see which API is asked for."""
_HAS_OF_VARIABLE = re.compile(r"\$\w+\.Has")
_LINES = re.compile(r"((?:[.$][\w.]*)?)\.Lines")
HELM_VERSION = "v4.3"
"""The version of Helm whose results a chart gets. The library has an earlier one."""

_CASTS = {"readFile": " | b64dec", "randInt": " | int"}
"""Converts results that JSON cannot carry."""
_IN_BOX = ' | set ($_box := dict) "arguments"'
_AS_TEXTS = ' | include "operator:texts" | fromJsonArray'
_ARGUMENT_TYPES = {"str": (str, "a text"), "int": (int, "a whole number")}

_HELPERS = """
{{- define "operator:tpl" }}{{ $origin := index . 0 }}{{ $text := index . 1 }}
  {{- $is_checked := and $origin (eq $text (toJson $text | mustFromJson)) }}
  {{- if and (contains LEFT $text) (or $is_checked (regexMatch WORDS $text)) }}
    {{- $text = list "rewrite" $text $origin CALL }}
  {{- else if CUSTOM }}{{ $text = replace "{" "{{`{`}}" $text }}{{ end }}
  {{- tpl $text (index . 2) }}
{{- end }}
{{- define "operator:values" }}{{ $sorted := list }}
  {{- range index .arguments 0 }}{{ $sorted = append $sorted . }}{{ end }}{{ $_ := set . "" $sorted }}
{{- end }}
{{- define "operator:selectBy" }}{{ $key := index .arguments 0 }}{{ $value := index .arguments 1 }}
  {{- range index .arguments 2 }}{{ if and (kindIs "map" .) (deepEqual (index . $key) $value) }}
    {{- $_ := set $ "" . }}{{ break }}
  {{- end }}{{ end }}
{{- end }}
{{- define "operator:lines" }}{{ $owner := first .arguments }}{{ $path := last .arguments }}
  {{- if eq (len .arguments) 1 }}{{ $_ := set . "" $owner.Lines }}
  {{- else }}{{ $_ := set . "" ($owner.Lines (and ($owner.Get $path) $path)) }}{{ end }}
{{- end }}
{{- define "operator:texts" }}{{ $texts := list }}
  {{- range . }}{{ $texts = append $texts (toString .) }}{{ end }}{{ toJson $texts }}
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
"""`operator:tpl` rewrites texts that become templates only at run time. With the name of the calling file, it
also adds the checks for missing values, unless JSON would change bytes that are not UTF-8.

`operator:values` and `operator:selectBy` store their result under the empty key, because a template can return only
text. The gateway would change the types of numbers.

`operator:lines` treats an empty file as a missing one, because the library's `.Files.Lines` fails for it. Without an
argument, `.Lines` is an ordinary field.

`operator:caller` tells the calls of one helper apart: by the file that is being rendered, and by the texts that the
helper got together with the context, as in `include "password" (dict "key" "admin" "context" $)`.
"""


class Dialect:
    """The functions of one chart, or of one folder of templates, which can also read `files`.

    With `mark`, a missing value prints the text that this function returns for it.
    """

    def __init__(
        self,
        job: RenderJob,
        context: RenderContext,
        files: Mapping[str, bytes] | None = None,
        delimiters: tuple[str, str] = DELIMITERS,
        mark: Callable[[TextWarning], str] | None = None,
    ) -> None:
        self._mark = mark
        self._delimiters = delimiters
        self._trace = job.trace
        self._context = context
        self._is_chart = files is None
        self._has_newer_helm = self._is_chart and not job.as_older_helm
        self._random = seeded_random.RandomFunctions(job, context)
        if files is None:
            table = functions.chart_functions(context)
        else:
            table = functions.template_functions(context, files, keyring_for_flux(job, context))
        self._functions: functions.FunctionTable = {**table, "rewrite": self._rewrite_text, "trace": _write_trace}
        self._functions["missing"] = self._note_missing
        self.missing_values: dict[str, int] = {}
        """For each file that has printed a missing value, the first such line."""
        exported = (name for name in table if name != functions.CHECK_API_FUNCTION)
        self._replacements = {name: Replacement(f'list "{name}"', CALL + _CASTS.get(name, "")) for name in exported}
        for name, function in durations.FUNCTIONS.items():
            self._functions[name] = function.call
            self._replacements[name] = Replacement(f'list "{name}"', _AS_TEXTS + CALL + function.cast)
        revised = datetime.fromtimestamp(int(job.revised), UTC).isoformat()
        self._replacements |= {
            "tpl": Replacement('list ""', ' | include "operator:tpl"'),
            "selectBy": Replacement("list", f'{_IN_BOX} | include "operator:selectBy" | index $_box'),
            "keys": Replacement("keys", " | sortAlpha"),  # Go returns them in another order each time
            "values": Replacement("list", f'{_IN_BOX} | include "operator:values" | get $_box'),
            "now": Replacement(f'toDate "2006-01-02T15:04:05Z07:00" "{revised}"'),
        }
        if files is not None:
            self._replacements |= {
                "name": Replacement(_quote(job.name)),
                "namespace": Replacement(_quote(job.namespace)),
                "componentDigest": Replacement(_quote(job.digest)),
                "componentRevision": Replacement(f"int64 {job.revision}"),
                "fromJson": Replacement("mustFromJson"),
            }
            for name in ("kubernetesVersion", "localKubernetesVersion"):
                self._replacements[name] = self._replacements[name]._replace(printed=' | dig "GitVersion" ""')
        names = "|".join((*self._replacements, *seeded_random.FUNCTIONS))
        # A name before a colon is a key of the manifest, such as a probe's `httpGet`.
        calls = rf"[^\w.$](?:{names})[^\w:]|\.(?:Has|Lines|HelmVersion)\b|APIVersions"
        self._call_pattern = calls if delimiters == DELIMITERS else ""

    @property
    def helpers(self) -> str:
        """The named templates that rewritten calls use."""
        custom = json.dumps(self._delimiters != DELIMITERS)
        left = self._delimiters[0]
        parts = {"LEFT": _quote(left), "WORDS": _quote(self._call_pattern), "CALL": CALL, "CUSTOM": custom}
        return re.sub("|".join(parts), lambda found: parts[found[0]], _HELPERS)

    def rewrite(
        self, path: str, text: str, origin: str = "", *, check_values: bool = False, is_file: bool = True
    ) -> str:
        """Returns a template as Helm's engine needs it.

        `path` is for random functions, and `origin` for the trace and for `missing_values`.
        """
        counts: Counter[str] = Counter()
        if self._is_chart and _WHOLE_API_LIST.search(text):
            functions.read_all_apis(self._context)

        def replacement_for(word: str) -> Replacement | None:
            if word in seeded_random.FUNCTIONS:
                counts[word] += 1  # unlike a line number, this stays when the file gets other lines
                place = _quote(f"{path} {counts[word]}")
                return Replacement(f'list "{word}" {place} (include "operator:caller" $)', CALL + _CASTS.get(word, ""))
            if word.endswith(".APIVersions.Has") or ("APIVersions" in text and _HAS_OF_VARIABLE.fullmatch(word)):
                if self._is_chart:
                    head = f'list "{functions.CHECK_API_FUNCTION}"'
                    return Replacement(head, f'{CALL} | print "{SERVED_PREFIX}" | {word}')
                return Replacement(f'print "{SERVED_PREFIX}"', f" | {word}")
            if word == "tpl" and check_values:
                return self._replacements[word]._replace(head=f"list {_quote(origin)}")
            return self._replacements.get(word) or self._replace_lines(word) or self._replace_helm_version(word)

        def trace(line: int) -> str:
            return f'list "trace" {_quote(f"{origin}, line {line}")}{CALL}'

        def report_missing(line: int) -> str:
            return self._report_missing(origin, line if is_file else 0)

        has_checks = check_values and self._delimiters[0] in text
        checks = MissingValueChecks(report_missing, once=self._mark is None) if has_checks else None
        is_traced = self._trace and is_file and bool(origin)
        if not (checks or is_traced or re.search(self._call_pattern, text)):
            return text
        return rewrite(text, replacement_for, self._delimiters, trace if is_traced else None, checks)

    def _replace_helm_version(self, word: str) -> Replacement | None:
        is_version = self._has_newer_helm and word.endswith(".HelmVersion.Version")
        return Replacement(_quote(HELM_VERSION), is_field=True) if is_version else None

    def _replace_lines(self, word: str) -> Replacement | None:
        found = _LINES.fullmatch(word)
        if not (self._is_chart and found):
            return None
        return Replacement(f"list {found[1] or '.'}", f'{_IN_BOX} | include "operator:lines" | get $_box')

    def call(self, name: str, *arguments: Any) -> Any:
        """Executes a function call from a template."""
        try:
            if name not in seeded_random.FUNCTIONS:
                return _call_checked(self._functions[name], arguments)
            place, caller, *values = arguments
            return self._random.call(name, place, caller, values, partial(_call_checked, arguments=tuple(values)))
        except MemoryError:
            raise BadInput(f"{name}: the result is too large") from None
        except Exception as fault:  # noqa: BLE001 - a template can pass anything, and the engine waits for a response
            raise BadInput(f"{name}: {fault}") from None

    def _rewrite_text(self, text: str, origin: str) -> str:
        return self.rewrite(sha256(as_bytes(text)).hexdigest(), text, origin, check_values=bool(origin), is_file=False)

    def _report_missing(self, origin: str, line: int) -> str:
        """Returns the pipeline that runs when a template prints a missing value."""
        if self._mark:
            return _quote(self._mark(TextWarning(Change.MISSING_VALUE, origin, line)))
        return f'list "missing" {_quote(origin)} {line}{CALL}'

    def _note_missing(self, origin: str, line: int) -> str:
        self.missing_values[origin] = min(line, self.missing_values.get(origin, line))
        return ""


def _write_trace(location: str) -> str:
    Path(TRACE_FILE).write_bytes(as_bytes(location))
    return ""


def _call_checked(function: Callable[..., Any], arguments: tuple[Any, ...]) -> Any:
    """Calls a function after checking the number and the types of its arguments, as Go would."""
    parameters = inspect.signature(function).parameters.values()
    if any(parameter.kind is parameter.VAR_POSITIONAL for parameter in parameters):
        return function(*arguments)
    if len(parameters) != len(arguments):
        raise BadInput(f"got {len(arguments)} arguments, but needs {len(parameters)}")
    for number, (parameter, value) in enumerate(zip(parameters, arguments, strict=True), 1):
        # The annotation is a string if the function's module postpones annotations, and a class otherwise.
        annotation = getattr(parameter.annotation, "__name__", parameter.annotation)
        kind, type_name = _ARGUMENT_TYPES.get(annotation, (object, ""))
        if not isinstance(value, kind):
            raise BadInput(f"argument {number} must be {type_name}")
    return function(*arguments)


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)
