"""Charts that `helm template` refuses. Each becomes valid if the files of its mistake are left out."""

from __future__ import annotations

import json

LOOKUP = """{{- $old := lookup "v1" "Secret" .Release.Namespace "app" }}
apiVersion: v1
kind: Secret
metadata: {name: app}
data:
  password: {{ if $old }}{{ $old.data.password }}{{ else }}{{ randAlphaNum 24 | b64enc }}{{ end }}
"""
LOOKUP_FILES = ("templates/a.yaml", "templates/z.yaml")
"""Helm renders one of these before the template with the mistake, and the other after it."""
COMPONENT = """apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: app}
spec: {path: chart, sourceRef: {fluxGitRepository: {name: repo}}}
"""
_CHART = "apiVersion: v2\nname: app\nversion: 1.0.0\n"
_SUBCHART = {"charts/sub/Chart.yaml": "{apiVersion: v2, name: sub, version: 1.0.0}"}
_NIL_POINTER = "{{ .Values.logging.level }}"
_TEST_HOOK = "apiVersion: v1\nkind: Pod\nmetadata: {name: test, annotations: {helm.sh/hook: test}}\nspec: "


def settings(level: str) -> str:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: app}}\ndata:\n  level: {level}\n"


def _template(level: str) -> dict[str, str]:
    return {"templates/m.yaml": settings(level)}


MISTAKES = {
    "nil pointer": _template(_NIL_POINTER),
    "required": _template('{{ required "set the host" .Values.host }}'),
    "fail": _template('{{ fail "level was renamed" }}'),
    "invalid output": _template("{{ .Values.level }}: a: b"),
    "output that is no map": {"templates/m.yaml": "{{ .Values.level }}"},
    "syntax": _template("{{ .Values.level }"),
    "unknown function": _template("{{ shout .Values.level }}"),
    "unknown include": _template('{{ include "absent" . }}'),
    "wrong type": _template("{{ upper 1 }}"),
    "tpl": _template('{{ tpl "{{ .Values.a.b }}" . }}'),
    "field of an absent object": _template('{{ (lookup "v1" "Secret" "default" "db").data.password }}'),
    "after a list": _template('{{ $_ := lookup "v1" "Node" "" "" }}' + _NIL_POINTER),
    "after an unknown kind": _template('{{ $_ := lookup "example.com/v1" "Menu" "a" "b" }}' + _NIL_POINTER),
    "notes": {"templates/NOTES.txt": _NIL_POINTER},
    "test hook": {"templates/tests/m.yaml": _TEST_HOOK + _NIL_POINTER},
    "output of a test hook": {"templates/tests/m.yaml": _TEST_HOOK + "a: b"},
    "subchart": _SUBCHART | {"charts/sub/templates/m.yaml": settings(_NIL_POINTER)},
    "notes of a subchart": _SUBCHART | {"charts/sub/templates/NOTES.txt": _NIL_POINTER},
    "schema": {"values.schema.json": json.dumps({"properties": {"level": {"type": "integer"}}})},
    "schema of a subchart": _SUBCHART | {"charts/sub/values.schema.json": json.dumps({"required": ["host"]})},
    "invalid schema": {"values.schema.json": "{"},
    "invalid values": {"values.yaml": "level: [info"},
    "kubeVersion": {"Chart.yaml": _CHART + "kubeVersion: <1.20.0"},
    "absent dependency": {"Chart.yaml": _CHART + "dependencies: [{name: db, version: 1.0.0}]"},
    "library": {"Chart.yaml": _CHART + "type: library"},
    "no version": {"Chart.yaml": "{apiVersion: v2, name: app}"},
    "invalid version": {"Chart.yaml": "{apiVersion: v2, name: app, version: latest}"},
    "unknown type": {"Chart.yaml": _CHART + "type: service"},
}


def chart_with(mistake: dict[str, str], lookup_file: str = LOOKUP_FILES[0]) -> dict[str, str]:
    """Returns the files of a repository with a Component, and its chart in the folder `chart`."""
    chart = {"Chart.yaml": _CHART, "values.yaml": "level: info\n", lookup_file: LOOKUP} | mistake
    return {"component.yaml": COMPONENT} | {f"chart/{path}": text for path, text in chart.items()}
