"""The restrictions of a release without access policies, its consent annotations, and the objects under them."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import ADOPTION_POLICY
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.long_form import named_references
from hooks.cli.connection.cluster import ApiClient, meta
from hooks.cli.inspection.settings_sources import read_sources
from hooks.cli.inspection.teams import Input
from hooks.cli.installation.releases import api
from hooks.cli.installation.releases.installations import ChartInstallation
from hooks.cli.installation.removed_values import find_removed, find_removed_restrictions
from hooks.cli.installation.setup import find_setup
from hooks.cli.installation.setup.detection import find_webhooks_workload
from hooks.cli.installation.workloads import Workload
from hooks.cli.objects.object_client import CommandError, require
from hooks.cli.objects.views import ObjectKey
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import API_VERSION
from hooks.component.sources import flux

UPGRADE_GUIDE = "docs/operate/upgrade.md#replace-consents-with-rolebindings"
TENANTS = "arubacloud.com/tenants"
REFERENCES_FROM = "arubacloud.com/allow-references-from"
ADOPTION_IN = "arubacloud.com/allow-adoption-in"
SOURCE_USERS = "component-operator.cs.sap.com/allow-references-from"
REASONS = ("TenantNotAllowed", "ReferenceNotPermitted", "AdoptionNotAllowed")
PRIVILEGED_KINDS = frozenset(
    "ContainerRegistry DBaaS DBaaSBackup DBaaSDatabase DBaaSGrant DBaaSRestore DBaaSUser KaaS KMIP KMS KMSKey "
    "ScheduledJob".split()
)
"""Their references and adoptions needed a consent whatever the settings were."""


@dataclass
class FormerState:
    """It has no cloud objects unless the Aruba operator is upgraded, and no sources unless the other one is."""

    catalog: Catalog = field(default_factory=discover)
    settings: dict[str, str] = field(default_factory=dict)
    """By the names of the settings. One that is missing has its default."""
    upgrades_cloud: bool = False
    edit_has_cloud: bool = False
    upgrades_components: bool = False
    namespaces: dict[str, Raw] = field(default_factory=dict)
    cloud_objects: dict[ObjectKey, Raw] = field(default_factory=dict)
    components: list[Raw] = field(default_factory=list)
    shared_sources: dict[Input, Raw] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)

    def has_consent(self, namespace: str, annotation: str, entry: str) -> bool:
        return is_listed(self.namespaces.get(namespace), annotation, entry)

    def references(self, key: ObjectKey) -> Iterator[ObjectKey]:
        item = self.cloud_objects[key]
        spec, status = item.get("spec") or {}, item.get("status")
        for reference, target in named_references(self.catalog[key.kind], spec, key.namespace, status):
            if reference.to:
                yield ObjectKey(reference.to.kind, target.namespace, target.name)

    def project_of(self, key: ObjectKey) -> Raw | None:
        pending = [key]
        for current in pending:
            if current.kind == "Project":
                return self.cloud_objects[current]
            pending += [item for item in self.references(current) if item in self.cloud_objects and item not in pending]
        return None

    def adoption_policy(self, key: ObjectKey) -> str:
        own = annotation_of(self.cloud_objects[key], ADOPTION_POLICY)
        shared = annotation_of(self.namespaces.get(key.namespace), ADOPTION_POLICY)
        return own or shared or self.settings.get("adoption-policy", "")


def annotation_of(item: Raw | None, annotation: str) -> str:
    return str(dig(item, "metadata", "annotations", annotation) or "")


def entries_of(item: Raw | None, annotation: str) -> list[str]:
    return [entry for part in annotation_of(item, annotation).split(",") if (entry := part.strip())]


def is_listed(item: Raw | None, annotation: str, entry: str) -> bool:
    if annotation == TENANTS:  # this list has no wildcard
        return entry in entries_of(item, annotation)
    return bool({entry, "*"} & set(map(str.lower, entries_of(item, annotation))))


async def read_former_state(
    cluster: ApiClient, installations: Sequence[ChartInstallation], workloads: Sequence[Workload]
) -> FormerState:
    """Raises `CommandError` if something cannot be read, because it might be held back."""
    former = FormerState()
    namespaces = await api.read_all(cluster, f"{api.CORE_API}/namespaces")
    former.namespaces = {meta(item)["name"]: item for item in namespaces}
    former.components = await api.read_all(cluster, f"/apis/{API_VERSION}/components")
    for installation in installations:
        from_values = _settings_in(installation.values)
        running = await _read_running_settings(cluster, installation, workloads)
        former.settings |= from_values | running
        if installation.chart.has_api_key:
            former.upgrades_cloud = True
            former.edit_has_cloud = installation.gives_cloud_to_edit
            former.cloud_objects = await _read_cloud_objects(cluster)
        else:
            former.upgrades_components = True
        if own := dig(installation.values, "config", "existingConfigMap"):
            former.notes += _note_own_config_map(own, running)
    if (former.settings.get("cross-namespace-sources"), former.settings.get("shared-sources")) == ("false", "true"):
        former.shared_sources = await _read_flux_sources(cluster)
    return former


def _settings_in(values: Raw) -> dict[str, str]:
    removed = dict(find_removed(values))
    has_vault = dig(values, "config", "auth", "mode") == "multi"
    settings = {"vault-enabled": "true"} if has_vault else {}
    if has_vault and removed.get("config.separateTenants") == "true":
        settings["tenant-policy"] = "namespace"
    for key, path in (("cross-namespace-sources", "crossNamespaceSources"), ("shared-sources", "sharedSources")):
        if text := removed.get(f"options.{path}"):
            settings[key] = text
    return settings | {key: str(value).lower() for key, value in (values.get("settings") or {}).items()}


async def _read_running_settings(
    cluster: ApiClient, installation: ChartInstallation, workloads: Sequence[Workload]
) -> dict[str, str]:
    """The values lack what the user's own ConfigMap or variables set, and what the chart has derived."""
    workload = find_webhooks_workload(workloads, await find_setup(cluster, installation.chart))
    prefix = f"{installation.chart.operator.upper()}_"
    sources = workload and (await read_sources(cluster, workload.namespace, workload, prefix, ()))[0]
    if not sources:
        return {}
    if sources.unread_config_maps:
        raise CommandError(f"cannot read {sources.unread_config_maps[0]}, which has the restrictions so far")
    variables = {name.removeprefix(prefix).lower().replace("_", "-"): text for name, text in sources.environ.items()}
    return {key: text.strip().lower() for key, text in (variables | dict(sources.config)).items() if text.strip()}


def _note_own_config_map(name: str, running: Mapping[str, str]) -> Iterator[str]:
    if found := find_removed_restrictions({"settings": running}):
        keys = ", ".join(value.removeprefix("settings.") for value in found)
        yield f"The new Pods refuse {keys}. As soon as the release is upgraded, remove that from the ConfigMap {name}"


async def _read_cloud_objects(cluster: ApiClient) -> dict[ObjectKey, Raw]:
    return {
        ObjectKey(kind, meta(item)["namespace"], meta(item)["name"]): item
        for kind, items in (await cluster.list_kinds(discover(), slim=True)).items()
        for item in require(items, f"cannot list the {kind} objects") or ()
    }


async def _read_flux_sources(cluster: ApiClient) -> dict[Input, Raw]:
    versions = dig(await api.read(cluster, f"/apis/{flux.GROUP}"), "versions") or ()
    return {
        Input(meta(item)["namespace"], flux.GROUP, kind.plural, meta(item)["name"]): item
        for version in versions
        for kind in flux.KINDS
        for item in await api.read_all(cluster, f"/apis/{version['groupVersion']}/{kind.plural}")
    }
