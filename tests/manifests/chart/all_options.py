from __future__ import annotations

from tests.manifests.chart.rendering import (
    MINIMAL_VALUES,
    PEM,  # a placeholder certificate
    merged,
)

POD_SPEC_VALUES = {
    "runtimeClassName": "gvisor",
    "dnsPolicy": "None",
    "dnsConfig": {"nameservers": ["192.0.2.1"]},
    "hostAliases": [{"ip": "192.0.2.2", "hostnames": ["vault.example"]}],
}
ALL_OPTIONS = merged(
    MINIMAL_VALUES,
    {
        "enabled": True,
        "global": {"imageRegistry": "mirror.example", "imagePullSecrets": ["a", {"name": "b"}]},
        "image": {"registry": "other.example", "repository": "aruba", "tag": "1", "pullSecrets": [{"name": "a"}]},
        "fullnameOverride": "cloud",
        "commonLabels": {"team": "1", "app.kubernetes.io/name": "other"},
        "controller": {**POD_SPEC_VALUES, "revisionHistoryLimit": 0, "deploymentAnnotations": {"a": "b"}},
        "metacontroller": {"enabled": True},
        "tls": {"ca": PEM, "certManager": {"enabled": True, "issuerRef": {"name": "ours"}}},
        "extraObjects": [
            {"kind": "Extra", "metadata": {"name": "{{ .Release.Name }}"}},
            "kind: Extra\nmetadata:\n  name: {{ .Release.Namespace }}",
        ],
    },
)
