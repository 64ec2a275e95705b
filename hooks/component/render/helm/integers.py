"""Gives templates the integers that Helm's `--set` and Flux's `targetPath` give them.

Values reach the engine as JSON, so it reads each number as a float, and prints 20270109 as 2.0270109e+07. That is right
for a values file, which Helm reads in the same way. A template that runs before all others converts the other numbers.
"""

import json
from collections.abc import Iterator
from typing import Any

from hooks.common.kube_types.objects import dig
from hooks.common.parsing.assignments import KeyPath, parse_path, parse_paths
from hooks.component.model.names import INTEGER_VALUES
from hooks.component.render.fault import BadInput
from hooks.component.render.job import RenderJob, is_large_number

_HELPERS = """
{{- define "operator:integer" }}
  {{- if not .path }}
    {{- if deepEqual .value (float64 .digits) }}{{ $_ := set . "value" (int64 .digits) }}{{ end }}
  {{- else }}{{ $step := first .path }}{{ $inner := dict "path" (rest .path) "digits" .digits }}
    {{- if kindIs "string" $step }}{{ if and (kindIs "map" .value) (hasKey .value $step) }}
      {{- include "operator:integer" (set $inner "value" (index .value $step)) }}
      {{- $_ := set .value $step $inner.value }}
    {{- end }}{{ else if and (kindIs "slice" .value) (lt $step (len .value)) }}
      {{- include "operator:integer" (set $inner "value" (index .value $step)) }}
      {{- $_ := set . "value" (concat (slice .value 0 $step) (list $inner.value) (slice .value (add1 $step))) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- define "operator:integer-in-chart" }}{{ $call := . }}
  {{- include "operator:integer" (dict "value" .chart.Values "path" .path "digits" .digits) }}
  {{- range $name, $subchart := .chart.Subcharts }}{{ $path := list }}
    {{- if eq (first $call.path) "global" }}{{ $path = $call.path }}
    {{- else if eq (first $call.path) $name }}{{ $path = rest $call.path }}{{ end }}
    {{- if and $path (kindIs "string" (first $path)) }}
      {{- include "operator:integer-in-chart" (dict "chart" $subchart "path" $path "digits" $call.digits) }}
    {{- end }}
  {{- end }}
{{- end }}
"""
"""A template cannot change a list, so `operator:integer` returns a new one in `.value`. Each subchart has its own copy
of the global values."""


def build_conversion(job: RenderJob, values: dict[str, Any]) -> bytes:
    """Returns the template that converts the numbers, or nothing if there are none. Raises BadInput."""
    calls = []
    for steps, number in _find_integers(job, values):
        # Helm has no rule for a folder, whose templates may compare a small number with a float.
        if job.is_chart or is_large_number(number):
            path = " ".join(json.dumps(step, ensure_ascii=False) for step in steps)
            arguments = f'dict "chart" $ "path" (list {path}) "digits" "{number}"'
            calls.append(f'{{{{ include "operator:integer-in-chart" ({arguments}) }}}}')
    return (_HELPERS + "".join(calls)).encode() if calls else b""


def _find_integers(job: RenderJob, values: dict[str, Any]) -> Iterator[tuple[KeyPath, int]]:
    try:
        paths = parse_paths(job.integer_keys)
    except ValueError:
        advice = "list keys of spec.values, such as image.tag,ids[0]"
        raise BadInput(f"the annotation {INTEGER_VALUES} is invalid: {advice}") from None
    if not job.has_only_floats:
        paths += (parse_path(path) for _, path, _ in job.single_values)
    for steps in paths:
        value = dig(values, *steps)
        if type(value) is int:
            yield steps, value
        elif isinstance(value, list):
            yield from (([*steps, index], item) for index, item in enumerate(value) if type(item) is int)
