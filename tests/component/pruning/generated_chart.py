from __future__ import annotations

from tests.support.component.user import blueprint

# A Secret template with random values, the time, and the revision of the release.
GENERATED = """
apiVersion: v1
kind: Secret
metadata: {name: generated}
stringData:
  password: {{ randAlphaNum 20 | quote }}
  release: "{{ .Release.Revision }} {{ .Release.IsInstall }} {{ now | unixEpoch }} {{ .Values.version }}"
  authority: {{ (genCA "app" 365).Cert | b64enc }}
"""


def chart_blueprint(*templates: str) -> dict:
    """Returns the Blueprint `app` with a chart of these templates."""
    files = {f"templates/{number}.yaml": text for number, text in enumerate(templates)}
    return blueprint("app") | {"spec": {"files": files | {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}"}}}
