from __future__ import annotations

from hooks.cli.bundles.bundle import PackedFiles
from tests.support.component.rollbacks import claim
from tests.support.component.user import config_map

CLAIM = claim("data")


def chart(enabled: str = "false", optional: str = CLAIM, other: str = config_map("a")) -> PackedFiles:
    """Returns a chart that has the manifest `optional` only if `disk.enabled`, by default `enabled`, is true."""
    files = {
        "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
        "values.yaml": f"disk: {{enabled: {enabled}}}",
        "templates/optional.yaml": f"{{{{ if .Values.disk.enabled }}}}\n{optional}\n{{{{ end }}}}",
        "templates/other.yaml": other,
    }
    return PackedFiles("a chart", {name: text.encode() for name, text in files.items()})
