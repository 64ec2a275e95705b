"""The objects of an installation that are not in its chart, and the output of `install --export`."""

from collections.abc import Iterator, Sequence
from itertools import chain

from hooks.cli.commands.install.images import workloads_in
from hooks.cli.commands.install.secret_access import access_objects, check_secret_namespaces
from hooks.cli.inspection.component_settings import serves_components
from hooks.cli.inspection.finding import Finding
from hooks.cli.inspection.key_users import describe_key_users
from hooks.cli.inspection.rbac import CLOUD_ROLE, Grantee, Rbac, role_binding
from hooks.cli.inspection.settings_sources import read_environment
from hooks.cli.inspection.teams import TeamSetup, describe_metacontroller, describe_teams
from hooks.cli.installation.operators import CHARTS, OperatorChart
from hooks.cli.installation.releases.helm import effective_values, metacontroller_crds, render_chart
from hooks.cli.installation.releases.prerequisites import check_namespaces
from hooks.cli.installation.releases.values import (
    OWN_METACONTROLLER,
    api_key_secret,
    chooses_metacontroller,
    has_metacontroller,
    shared_metacontroller,
    with_team_options,
)
from hooks.cli.installation.workloads import Workload
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.documents import merge_values
from hooks.component.settings import Settings
from hooks.manifests.yaml_writer import to_yaml

_FIRST_KINDS = ("Namespace", "CustomResourceDefinition", "ServiceAccount")


def operator_namespace(name: str) -> Raw:
    labels = {"pod-security.kubernetes.io/enforce": "restricted"}
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


def team_objects(namespace: str, account: str) -> tuple[Raw, Raw, Raw]:
    """Returns a Namespace for Components, their ServiceAccount, and its binding as administrator of that Namespace."""
    return (
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}},
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": account, "namespace": namespace}},
        role_binding(namespace, account, "admin", [Grantee.account(namespace, account)]),
    )


def cloud_binding(namespace: str, account: str) -> Raw:
    """Returns the binding that lets a ServiceAccount write cloud objects where the role admin does not."""
    return role_binding(namespace, f"{account}-cloud", CLOUD_ROLE, [Grantee.account(namespace, account)])


def export_manifests(
    chosen: Sequence[tuple[OperatorChart, str, Raw]], restrict_to: Sequence[str], databases_in: Sequence[str]
) -> tuple[str, list[Finding]]:
    """Returns the manifests for charts with their Namespaces and values, and how they separate teams.

    A comment lists the Secrets to create.
    """
    objects: list[Raw] = []
    commands: list[str] = []
    metacontroller = OWN_METACONTROLLER
    protected = {chart.namespace for chart in CHARTS.values()}
    cloud_values = (values for chart, _, values in chosen if chart.has_api_key)
    binds_cloud = any(dig(values, "rbac", "aggregate") is not False for values in cloud_values)
    for chart, namespace, given in sorted(chosen, key=lambda item: not has_metacontroller(item[2])):
        values = given if chooses_metacontroller(given) else merge_values(given, {"metacontroller": metacontroller})
        if chart.has_team_accounts and restrict_to:
            values = with_team_options(values)
        if has_metacontroller(values):
            objects += metacontroller_crds(chart)
            metacontroller = shared_metacontroller(namespace)
        rendered = render_chart(chart, chart.release, namespace, values)
        objects += [operator_namespace(namespace), *rendered]
        if chart.has_kind_groups:
            objects += access_objects(databases_in, namespace, rendered)
        commands += _secret_commands(chart, namespace, effective_values(chart, values))
        protected |= {namespace, dig(values, "metacontroller", "namespace")}
        if account := dig(values, "options", "defaultServiceAccount"):
            objects += [item for team in restrict_to for item in team_objects(team, account)]
            objects += [cloud_binding(team, account) for team in restrict_to if binds_cloud]
    check_namespaces(restrict_to, protected)
    check_secret_namespaces(databases_in, protected)
    if secrets := [item["metadata"]["name"] for item in objects if item["kind"] == "Secret"]:
        raise CommandError(
            f"--export would print the Secret {secrets[0]}. Remove its content from the values, and refer to an "
            "existing Secret instead, for example with config.existingSecret"
        )
    unique = {(item["kind"], dig(item, "metadata", "namespace"), item["metadata"]["name"]): item for item in objects}
    documents = [
        _for_gitops(item) for item in unique.values() if not dig(item, "metadata", "annotations", "helm.sh/hook")
    ]
    documents.sort(key=lambda item: (*_FIRST_KINDS, item["kind"]).index(item["kind"]))
    introduction = "These manifests contain no Secrets. Create them once, or with your own tool:"
    header = [introduction, *commands] if commands else []
    text = "".join(f"# {line}\n" for line in header) + "".join(f"---\n{to_yaml(item)}" for item in documents)
    cloud = (describe_key_users(Rbac(documents), namespace) for chart, namespace, _ in chosen if chart.has_api_key)
    return text, [*chain.from_iterable(cloud), *_describe_teams(documents), *_describe_metacontroller(documents)]


def _describe_metacontroller(objects: list[Raw]) -> list[Finding]:
    found = (workload for workload in workloads_in(objects) if workload.name.endswith("metacontroller"))
    return [describe_metacontroller(workload.namespace) for workload in found]


def _describe_teams(objects: list[Raw]) -> list[Finding]:
    workloads = (Workload("Deployment", item) for item in objects if item["kind"] == "Deployment")
    operator = next(filter(serves_components, workloads), None)
    settings = operator and Settings.load({}, {}, read_environment(operator, Settings.PREFIX)[0]).settings
    if operator is None or settings is None:
        return []
    account = Grantee.account(operator.namespace, operator.account)
    quotas = [item for item in objects if item["kind"] == "ResourceQuota"]
    return describe_teams(TeamSetup(settings.default_service_account, account, Rbac(objects), quotas=quotas))


def _for_gitops(item: Raw) -> Raw:
    """Protects the kinds from pruning whose deletion would delete objects, or take their finalizers away."""
    if item["kind"] not in ("Namespace", "CustomResourceDefinition", "CompositeController"):
        return item
    annotations = {
        "kustomize.toolkit.fluxcd.io/prune": "disabled",
        "argocd.argoproj.io/sync-options": "Prune=false,Delete=false",
    }
    return merge_values(item, {"metadata": {"annotations": annotations}})


def _secret_commands(chart: OperatorChart, namespace: str, values: Raw) -> Iterator[str]:
    create = f"  kubectl -n {namespace} create secret generic"
    token = values["hookAuth"]["token"]
    if token["existingSecret"]:
        yield f'{create} {token["existingSecret"]} --from-literal={token["key"]}="$(openssl rand -hex 32)"'
    if chart.has_api_key and (name := api_key_secret(values)):
        yield f"{create} {name} --from-file=client-id --from-file=client-secret"
