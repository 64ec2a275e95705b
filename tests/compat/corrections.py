"""Deliberate differences from the latest release, such as the correction of a wrong default.

To accept a difference, copy its line from the failing test to CORRECTIONS, with the reason as a comment. If users
must act, add the step to "Upgrading" in CHANGELOG.md. For example:

    CORRECTIONS = {
        "1a334da": [
            # The old limit was above the provider's.
            "settings > ARUBA_RATE_LIMIT > default: was '50.0', is '20.0'",
        ],
    }

Only the entries of the latest release count. Those of earlier releases can be deleted at any time.
"""

from collections.abc import Iterable, Mapping

from tests.support.releases import LATEST_RELEASE

CORRECTIONS: dict[str, list[str]] = {
    "9e2089c4": [
        # These annotations had no effect. Only `install` read them, for an upgrade from the release before.
        "annotations: lost 'arubacloud.com/allow-adoption-in'",
        "annotations: lost 'arubacloud.com/allow-references-from'",
        "annotations: lost 'arubacloud.com/tenants'",
        "annotations: lost 'component-operator.cs.sap.com/allow-references-from'",
        # Only `deploy` used this label, to tell its own default history from one that a user had chosen.
        "annotations: lost 'component-operator.cs.sap.com/default-history'",
        # These values had no effect. The charts accepted them only for an upgrade from the release before.
        "helm/aruba-cloud-operator > admission > tenants: removed",
        "helm/aruba-cloud-operator > config > separateTenants: removed",
        "helm/aruba-cloud-operator > rbac > aggregateToEdit: removed",
        "helm/aruba-cloud-operator > settings > adoption-scope: removed",
        "helm/aruba-cloud-operator > settings > blocked-prune-policy: removed",
        "helm/aruba-cloud-operator > settings > database-consent: removed",
        "helm/aruba-cloud-operator > settings > reference-policy: removed",
        "helm/aruba-cloud-operator > settings > tenant-policy: removed",
        "helm/aruba-cloud-operator > admission.tenants.enabled: False is now refused",
        "helm/aruba-cloud-operator > config.separateTenants: False is now refused",
        "helm/aruba-cloud-operator > rbac.aggregateToEdit: False is now refused",
        "helm/aruba-cloud-operator > rbac.aggregateToEdit: True is now refused",
        "helm/aruba-cloud-operator > settings.blocked-prune-policy: False is now refused",
        "helm/aruba-cloud-operator > settings.blocked-prune-policy: True is now refused",
        "helm/aruba-cloud-operator > settings.database-consent: False is now refused",
        "helm/component-operator > options > crossNamespaceSources: removed",
        "helm/component-operator > options > sharedSources: removed",
        "helm/component-operator > options.crossNamespaceSources: True is now refused",
        "helm/component-operator > options.sharedSources: False is now refused",
        "helm/component-operator > options.sharedSources: True is now refused",
    ],
}


def assert_no_breaks(breaks: Iterable[str], corrections: Mapping[str, list[str]] = CORRECTIONS) -> None:
    """Fails with all breaks that are not accepted as corrections."""
    accepted = corrections.get(LATEST_RELEASE, [])
    remaining = sorted(set(breaks) - set(accepted))
    heading = f"Incompatible with the release {LATEST_RELEASE}. If that is deliberate, see tests/compat/corrections.py."
    assert not remaining, "\n".join([heading, *remaining])
