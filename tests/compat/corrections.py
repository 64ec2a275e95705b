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
    "ff77afbb": [
        # `deploy` stores sensitive files in a Secret by default.
        "commands > deploy: lost '--secret-files'",
        # Data whose manifest is removed waits for a confirmation.
        "helm/component-operator > defaults > options > prune: was 'automatic', is ''",
        "settings > ARUBA_BLOCKED_PRUNE_POLICY: removed",
        "settings > COMPONENT_PRUNE > default: was 'automatic', is ''",
        # The writer's own RBAC decides. The operators and the charts refuse the values that restricted.
        "settings > ARUBA_ADOPTION_SCOPE: removed",
        "settings > ARUBA_DATABASE_CONSENT: removed",
        "settings > ARUBA_REFERENCE_POLICY: removed",
        "settings > ARUBA_TENANT_POLICY: removed",
        "settings > COMPONENT_CROSS_NAMESPACE_SOURCES: removed",
        "settings > COMPONENT_SHARED_SOURCES: removed",
        "helm/aruba-cloud-operator > admission.tenants.enabled: True is now refused",
        "helm/aruba-cloud-operator > config.separateTenants: True is now refused",
        "helm/aruba-cloud-operator > defaults > admission > tenants: removed",
        "helm/aruba-cloud-operator > defaults > rbac > aggregateToEdit: removed",
        "helm/aruba-cloud-operator > settings.adoption-scope: 'namespace' is now refused",
        "helm/aruba-cloud-operator > settings.adoption-scope: 'none' is now refused",
        "helm/aruba-cloud-operator > settings.database-consent: 'true' is now refused",
        "helm/aruba-cloud-operator > settings.database-consent: True is now refused",
        "helm/aruba-cloud-operator > settings.reference-policy: 'granted' is now refused",
        "helm/aruba-cloud-operator > settings.reference-policy: 'same-tenant' is now refused",
        "helm/aruba-cloud-operator > settings.tenant-policy: 'namespace' is now refused",
        "helm/component-operator > defaults > options > crossNamespaceSources: removed",
        "helm/component-operator > defaults > options > sharedSources: removed",
        "helm/component-operator > options.crossNamespaceSources: False is now refused",
        # `finalizers` replaces it.
        "commands: lost 'release'",
        # The extra was empty. pip only warns about an unknown extra.
        "package > extras: lost 'local'",
    ],
}


def assert_no_breaks(breaks: Iterable[str], corrections: Mapping[str, list[str]] = CORRECTIONS) -> None:
    """Fails with all breaks that are not accepted as corrections."""
    accepted = corrections.get(LATEST_RELEASE, [])
    remaining = sorted(set(breaks) - set(accepted))
    heading = f"Incompatible with the release {LATEST_RELEASE}. If that is deliberate, see tests/compat/corrections.py."
    assert not remaining, "\n".join([heading, *remaining])
