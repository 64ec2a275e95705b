"""Keys that the value `settings` accepts, and values that only the Go operator's chart has. Used by `values`."""

from types import MappingProxyType

from hooks.aruba.settings import Settings
from hooks.manifests.schema import Schema

_WITH_OWN_VALUE = (
    "api-gateway keycloak-url realm-api client-id client-secret vault-enabled vault-address vault-auth vault-role "
    "vault-token-file vault-ca-file role-path role-id role-secret kv-mount kv-prefix role-namespace replicas hook-auth "
    "hook-token kind-groups"
).split()
"""Settings that have their own value in the chart, so `settings` does not accept them."""

_ENUMS = MappingProxyType(
    {
        "mode": ["manage", "observe"],
        "adoption-policy": ["never", "if-unowned", "always", "restore"],
        "delete-policy": ["delete", "orphan"],
        "on-external-delete": ["recreate", "report"],
        "drift-policy": ["correct", "report"],
        "suspend": ["false", "true", False, True],
        "deletion-protection": ["false", "true", False, True],
        "confirm-deletion": ["false", "true", False, True],
        "events": ["all", "changes"],
        "log-level": ["trace", "debug", "info", "warn", "error"],
    }
)


def _setting_schemas() -> dict[str, Schema]:
    keys = (spec.name.replace("_", "-") for spec in Settings.all_fields())
    schemas: dict[str, Schema] = {key: {} for key in keys if key not in _WITH_OWN_VALUE}
    schemas |= {key: {"enum": choices} for key, choices in _ENUMS.items()}
    schemas["cloud-overrides"] = {"type": ["string", "object"]}
    return schemas


SETTINGS = MappingProxyType(_setting_schemas())
"""All other settings: the schema of each by key."""

GO_CHART_VALUES: tuple[tuple[str, Schema, str], ...] = (
    (
        "controller.manager.image",
        {
            "type": "object",
            "additionalProperties": False,
            "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}},
        },
        ("image to use if `image.repository` is empty; the chart rejects the image of Aruba's Go operator"),
    ),
    ("controller.manager.args", {"type": "array"}, "must be empty: the Go operator's arguments are not supported"),
    ("metricsService.ports", {"type": "array"}, "must be empty: metrics are always plain HTTP on port 8081"),
    ("vault", {"type": "object"}, "must have `enabled: false`, because this chart does not install Vault"),
    (
        "config.auth.multi.vault.auto",
        {"type": "object"},
        "ignored: it belongs to `setup: auto`, which this chart does not support",
    ),
)
"""Values of the Go operator's chart that mean something else here.

The schema accepts them so that the templates can reject them with a useful message.
"""
