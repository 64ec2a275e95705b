"""Renders a chart against given objects. Helm's library cannot look objects up without a cluster."""

import re
import shutil

from helm_python import Chart

_LOOKUP = """{{- define "lookup" -}}
{{ get (first .).Values.global.live (index . 4 | default (index . 2)) | default dict | toJson }}
{{- end }}"""
_ARGUMENT = r'(?:"[^"]*"|\((?:[^()]|\([^()]*\))*\)|[$.\w]+)'


def render_against(live, chart, values, folder, api_versions=(), **options):
    """`live` has the objects by their names, and the lists by their kinds."""
    copy = shutil.copytree(chart.folder, folder / "chart", dirs_exist_ok=True)
    for helpers, root in (("_helpers.tpl", "$"), ("shared/_helpers.tpl", "$root")):
        path = copy / "templates" / helpers
        call = rf'(include "lookup" (list {root}\1) | fromJson)'
        text = re.sub(r":= \$?\.Capabilities\.APIVersions", ":= $.Values.global.served", path.read_text())
        path.write_text(re.sub(rf"\blookup((?: {_ARGUMENT}){{4}})", call, text))
    (copy / "templates/_lookup.tpl").write_text(_LOOKUP)
    with Chart.load(copy) as loaded:
        loaded.validate_schema(values)
        return loaded.render(values | {"global": {"live": live, "served": list(api_versions)}}, **options)
