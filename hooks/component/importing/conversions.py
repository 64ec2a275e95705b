"""The conversions that the table in `fields` names. Each yields parts of a Component's spec, notes and new objects."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from pydantic import ValidationError

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.fields.managed_fields import KUBECTL_PREFIX
from hooks.component.importing.flux_setup import FluxSetup, dependencies_of, source_key
from hooks.component.importing.result import ImportNote
from hooks.component.model.flux import HELM_RELEASE, KUSTOMIZATION, FluxObject
from hooks.component.model.ignore_rules import pointer_faults
from hooks.component.model.kinds import CRD
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.policies import ComponentDeletePolicy
from hooks.component.model.spec import IgnoredFields
from hooks.component.sources import flux as sources

FLUX_HISTORY, MAX_HISTORY, MAX_RETRIES = 5, 10, 100
RELEASE_TIMEOUT = "5m"
"""The default of a HelmRelease."""
FLUX_RETRY_INTERVAL = "5m"
_RETRY_ON_FAILURE = "RetryOnFailure"
_SOURCE_FIELDS = {kind.name: kind.field for kind in sources.KINDS}
_GITOPS_MANAGERS = (KUSTOMIZATION.controller, SAP_OPERATOR_NAME)
_OPERATIONS = ("install", "upgrade", "rollback", "uninstall")
_ONLY_IN_HELM_CHART = ("chart", "version", "sourceRef", "reconcileStrategy", "valuesFiles", "ignoreMissingValuesFiles")
_GENERATED_NAME = re.compile(r".+-[2456789bcdfghkmt]{10}")
"""A name with the hash that kustomize appends."""


class Translated(NamedTuple):
    """The object that is translated. `staying` are the objects that Flux continues to apply."""

    flux: FluxObject
    setup: FluxSetup
    staying: frozenset[Key] = frozenset()


class NewSource(NamedTuple):
    manifest: Raw


Parts = Iterator[Raw | ImportNote | NewSource]
Conversion = Callable[[Translated], Parts]


def copy(path: str, *targets: str) -> Conversion:
    """Returns the conversion that copies a field to these fields of the Component."""

    def convert(item: Translated) -> Parts:
        if value := item.flux.get(path):
            yield from (_nested(target, value) for target in targets)

    return convert


def _nested(path: str, value: Any) -> Raw:
    first, _, rest = path.partition(".")
    return {first: _nested(rest, value) if rest else value}


def _reference(key: Key, namespace: str) -> Raw:
    return {"name": key.name} | ({} if key.namespace == namespace else {"namespace": key.namespace})


# Both kinds


def suspension(item: Translated) -> Parts:
    """Copies a suspension that is part of the manifest. One by hand is usually the first step of the switch."""
    flux, meta = item.flux, item.flux.raw["metadata"]
    entries = meta.get("managedFields") or ()
    managers = {entry["manager"] for entry in entries if "f:suspend" in entry.get("fieldsV1", {}).get("f:spec", {})}
    is_applied = not managers.isdisjoint(_GITOPS_MANAGERS)
    is_reverted = (
        managers and flux.key in item.setup.parents and all(name.startswith(KUBECTL_PREFIX) for name in managers)
    )
    in_manifest = is_applied or "uid" not in meta
    if flux.get("suspend") and in_manifest:
        yield {"suspend": True}
        yield ImportNote("spec.suspend is in its manifest, so the Component is suspended too, and takes nothing over")
    elif flux.get("suspend") and is_reverted:
        advice = "set spec.suspend to false, and import again. The steps then suspend it with another field manager"
        yield ImportNote(f"kubectl has suspended it in a way that its parent undoes: {advice}", blocks=True)
    elif flux.get("suspend"):
        yield ImportNote("spec.suspend was set by hand, and is not copied: the Component will apply the source")
    elif flux.get("suspend") is False and (is_applied or (in_manifest and flux.key in item.setup.parents)):
        text = "its manifest has `suspend: false`, which would undo the suspension for the switch: remove that line"
        yield ImportNote(text, blocks=True)


def service_account(item: Translated) -> Parts:
    if account := item.flux.get("serviceAccountName") or item.setup.default_accounts[item.flux.kind]:
        yield {"serviceAccountName": account}
        if item.flux.get("kubeConfig"):
            text = "a Component impersonates no ServiceAccount in another cluster: use that account in the kubeconfig"
            yield ImportNote(f"spec.serviceAccountName: {text}", blocks=True)


def dependencies(item: Translated) -> Parts:
    setup = item.setup
    for key in dependencies_of(item.flux):
        component = setup.component_key(key)
        if key in item.staying and component not in setup.objects:
            yield ImportNote(f"spec.dependsOn: {key} stays with Flux, so the Component does not wait for it")
            continue
        if setup.waits_for_parent(key, item.flux.key):
            cause = "a Component that applies this one waits for it, so they would wait for each other"
            yield ImportNote(f"spec.dependsOn: {key} is left out: {cause}")
            continue
        yield {"dependencies": [_reference(component, item.flux.key.namespace)]}
        if key not in setup.objects and component not in setup.objects:
            yield ImportNote(f"spec.dependsOn: {key} was not found. The Component waits for {component}")


def ignored_fields(path: str) -> Conversion:
    def convert(item: Translated) -> Parts:
        rules = [_ignore_rule(rule) for rule in item.flux.get(path) or ()]
        yield from ({"ignoreFields": [rule]} for rule in rules if rule)
        if any(rules):
            yield ImportNote(f"spec.{path}: a later change of the manifests is not applied to these fields either")
        if not all(rules):
            yield ImportNote(f"spec.{path}: rules with a pattern, a selector or a whole object are left out")

    return convert


def _ignore_rule(rule: Raw) -> Raw | None:
    target = {name: text for name, text in (rule.get("target") or {}).items() if text and name != "version"}
    is_plain = all(re.fullmatch(r"[\w.:-]+", text) for text in target.values())
    try:
        parsed = IgnoredFields(paths=rule["paths"], **target)
    except ValidationError:
        return None
    fits = is_plain and target.keys() <= IgnoredFields.model_fields.keys() and not any(pointer_faults([parsed]))
    return {"paths": rule["paths"], **target} if fits else None


def optional_references(flux: FluxObject) -> list[Key]:
    refs = flux.get("valuesFrom") or flux.get("postBuild.substituteFrom") or ()
    return [Key("", ref["kind"], flux.key.namespace, ref["name"]) for ref in refs if ref.get("optional")]


def data_references(path: str) -> Conversion:
    """Returns the conversion of `valuesFrom` or `postBuild.substituteFrom`."""

    def convert(item: Translated) -> Parts:
        for ref in item.flux.get(path) or ():
            key = Key("", ref["kind"], item.flux.key.namespace, ref["name"])
            if ref.get("optional") and key in item.setup.absent:
                yield ImportNote(f"spec.{path}: the optional {key} does not exist, and is left out")
                continue
            entry = {name: ref[name] for name in ("kind", "name", "targetPath") if ref.get(name)}
            values_key = {"key": ref.get("valuesKey") or "values.yaml"} if item.flux.kind is HELM_RELEASE else {}
            yield _nested(path, [entry | values_key])
            if ref.get("optional"):
                yield ImportNote(f"spec.{path}: {key} is no longer optional")
            if _GENERATED_NAME.fullmatch(key.name):
                advice = "add a nameReference for the Component, or set disableNameSuffixHash"
                yield ImportNote(f"spec.{path}: the name of {key} changes with its content: {advice}")

    return convert


# Kustomization


def folder(item: Translated) -> Parts:
    source, path = item.setup.folder_of(item.flux)
    if source.kind not in _SOURCE_FIELDS:
        yield ImportNote(f"spec.sourceRef: the kind {source.kind} has no equivalent: use a GitRepository", blocks=True)
        return
    yield {"sourceRef": {_SOURCE_FIELDS[source.kind]: _reference(source, item.flux.key.namespace)}}
    yield {"skipTemplates": True, "postBuild": {"syntax": "Flux"}} | ({} if path == "." else {"path": path})


def pruning(item: Translated) -> Parts:
    flux = item.flux
    if not (flux.prunes and flux.deletes):
        yield {"deletePolicy": ComponentDeletePolicy.ORPHAN}
    if flux.prunes != flux.deletes:
        kept = "that a commit removes" if flux.prunes else "when the Component is deleted"
        yield ImportNote(f"spec.deletionPolicy: `deletePolicy: Orphan` also keeps the objects {kept}")


def health_checks(item: Translated) -> Parts:
    """Flux waits only if it is asked to. With `wait`, it ignores `healthChecks`."""
    if item.flux.get("wait"):
        return
    if item.flux.get("healthChecks"):
        yield ImportNote("spec.healthChecks: the Component waits for all its own objects, and for no others")
    else:
        yield {"wait": False}


def substitution_strategy(item: Translated) -> Parts:
    if item.flux.get("postBuild.substituteStrategy") == "Always" and not item.flux.get("postBuild.substitute"):
        yield {"postBuild": {"substitute": {"ALWAYS_SUBSTITUTE": ""}}}


def decryption(item: Translated) -> Parts:
    if secret := item.flux.get("decryption.secretRef"):
        yield {"decryption": {"secretRef": secret}}
    elif item.flux.get("decryption"):
        yield ImportNote("spec.decryption: a Component needs a secretRef with age or PGP keys: add one", blocks=True)


# HelmRelease


def chart_template(item: Translated) -> Parts:
    """Yields the source that helm-controller has created. Flux leaves it when a suspended HelmRelease is deleted."""
    flux = item.flux
    if not (template := flux.get("chart.spec")):
        return
    build_source = {"HelmChart": _helm_chart, "OCIRepository": _oci_repository}[flux.get("chart.kind") or "HelmChart"]
    key, spec = build_source(flux, {"interval": flux.get("interval"), **template})
    metadata = {"name": key.name, "namespace": key.namespace, **(flux.get("chart.metadata") or {})}
    yield NewSource({"apiVersion": f"{key.group}/v1", "kind": key.kind, "metadata": metadata, "spec": spec})
    yield from _chart_source(flux, key, spec.get("url") or spec["chart"])
    if key.namespace != flux.key.namespace and flux.key in item.setup.parents:
        yield ImportNote(f"spec.chart: its HelmChart must stay in the Namespace {key.namespace}, also in Git")


def _helm_chart(flux: FluxObject, template: Raw) -> tuple[Key, Raw]:
    """The API server accepts most fields of an OCIRepository here too, and helm-controller ignores them."""
    source = source_key(template["sourceRef"], flux.key.namespace)
    spec = {name: value for name, value in template.items() if name in ("interval", *_ONLY_IN_HELM_CHART)}
    spec["sourceRef"] = {"kind": source.kind, "name": source.name}
    if (verify := template.get("verify")) is not None:
        spec["verify"] = {name: value for name, value in verify.items() if name in ("provider", "secretRef")}
    return source._replace(kind="HelmChart", name=f"{flux.key.namespace}-{flux.key.name}"), spec


def _oci_repository(flux: FluxObject, template: Raw) -> tuple[Key, Raw]:
    """A stored template can have the defaults of a HelmChart, which an OCIRepository does not accept."""
    spec = {name: value for name, value in template.items() if name not in _ONLY_IN_HELM_CHART}
    if spec.get("layerSelector") is None:
        spec["layerSelector"] = {"mediaType": sources.CHART_LAYER, "operation": "copy"}
    return Key(sources.GROUP, "OCIRepository", flux.key.namespace, f"{flux.key.namespace}-{flux.key.name}"), spec


def chart_reference(item: Translated) -> Parts:
    if not (ref := item.flux.get("chartRef")):
        return
    key = source_key(ref, item.flux.key.namespace)
    if key.kind not in _SOURCE_FIELDS:
        yield ImportNote(f"spec.chartRef: the kind {key.kind} has no equivalent: use a HelmChart", blocks=True)
        return
    spec = item.setup.objects.get(key, {}).get("spec", {})
    address = spec.get("url") or spec.get("chart") or ""
    yield from _chart_source(item.flux, key, address, item.setup.top_folder_of(key))


def _chart_source(flux: FluxObject, source: Key, address: str, known_folder: str | None = None) -> Parts:
    """An archive has the chart in a folder with its name. Usually, the chart's address ends with that name too."""
    yield {"sourceRef": {_SOURCE_FIELDS[source.kind]: _reference(source, flux.key.namespace)}}
    installed = (flux.get("history", "status") or [{}])[0].get("chartName")
    if name := known_folder or installed or posixpath.basename(posixpath.normpath(address)).strip("."):
        yield {"path": name}
    else:
        yield ImportNote(f"the name of the chart in {source} is unknown: set spec.path to it", blocks=True)


def release(item: Translated) -> Parts:
    flux = item.flux
    if flux.release_name != item.setup.component_key(flux.key).name:
        yield {"name": flux.release_name}
    if flux.target_namespace != flux.key.namespace:
        yield {"namespace": flux.target_namespace}


def release_timeout(item: Translated) -> Parts:
    yield {"timeout": item.flux.get("upgrade.timeout") or item.flux.get("timeout") or RELEASE_TIMEOUT}


def post_renderers(item: Translated) -> Parts:
    flux = item.flux
    yield from ({"postBuild": renderer.get("kustomize") or {}} for renderer in flux.get("postRenderers") or ())
    if (flux.get("postRenderers") or flux.get("commonMetadata")) and not flux.get("postRenderStrategy"):
        yield ImportNote("spec.postBuild also changes the chart's hooks, which helm-controller does only since 1.6")


def drift_mode(item: Translated) -> Parts:
    if (mode := item.flux.get("driftDetection.mode")) == "enabled":
        yield from copy("interval", "reapplyInterval")(item)
    elif mode:
        yield ImportNote("spec.driftDetection.mode: a Component undoes manual edits once an hour")


def crds(item: Translated) -> Parts:
    install = item.flux.get("install.crds") or ("Skip" if item.flux.get("install.skipCRDs") else None)
    upgrade = item.flux.get("upgrade.crds")
    if install == "Skip" and upgrade in (None, "Skip"):
        yield {"skipCrds": True}
    elif upgrade != "CreateReplace" and (
        install or upgrade or any(key[:2] == CRD for key in item.flux.inventory or ())
    ):
        yield ImportNote("spec.upgrade.crds: a Component also updates the chart's CRDs, unless spec.skipCrds is set")


def hooks(item: Translated) -> Parts:
    """Follows the setting for upgrades, because their hooks run most often, and migrate data."""
    disabled = {step for step in _OPERATIONS if item.flux.get(f"{step}.disableHooks")}
    if "upgrade" in disabled:
        yield {"skipHooks": True}
        if len(disabled) < len(_OPERATIONS):
            yield ImportNote("disableHooks: spec.skipHooks skips the hooks of all operations")
        return
    for step in sorted(disabled):  # a delete hook can destroy data
        text = f"spec.{step}.disableHooks: the Component runs {step} hooks, because it can skip only all hooks or none"
        blocks = step == "uninstall"
        yield ImportNote(f"{text}: remove it, or set upgrade.disableHooks too" if blocks else text, blocks)


def waiting(item: Translated) -> Parts:
    """Follows the setting for upgrades, because a Component has one setting for all operations."""
    if item.flux.get("upgrade.disableWait"):
        yield {"wait": False}
        return
    for step in ("install", "rollback"):
        if item.flux.get(f"{step}.disableWait"):
            yield ImportNote(f"spec.{step}.disableWait: the Component waits, because upgrade.disableWait is not set")


def tests(item: Translated) -> Parts:
    flux = item.flux
    ignores_failures = flux.get("test.ignoreFailures") or flux.get("upgrade.remediation.ignoreTestFailures")
    if flux.get("test.enable") and flux.get("upgrade.disableHooks"):
        yield ImportNote("spec.test: spec.skipHooks also skips the chart's tests")
    elif flux.get("test.enable") and (ignores_failures or flux.get("test.filters")):
        yield ImportNote("spec.test: a Component would run all tests and fail with them, so spec.runTests is not set")
    elif flux.get("test.enable"):
        yield {"runTests": True}


def remediation(item: Translated) -> Parts:
    flux = item.flux
    retries, last = flux.get("upgrade.remediation.retries") or 0, flux.get("upgrade.remediation.remediateLastFailure")
    remediates = (retries > 0 if last is None else last) and flux.get("upgrade.strategy.name") != _RETRY_ON_FAILURE
    history = min(flux.get("maxHistory") or FLUX_HISTORY, MAX_HISTORY)
    if remediates and retries >= 0:
        yield {"rollback": {"history": history, "retries": min(retries, MAX_RETRIES)}}
    elif flux.get("maxHistory"):
        yield {"rollback": {"history": history, "automatic": False}}
    if retries < 0:
        yield ImportNote("spec.upgrade.remediation.retries: without a limit, a Component retries, and never rolls back")
    yield from _retries(item, has_rollback=bool(remediates and retries >= 0))


def _retries(item: Translated, has_rollback: bool) -> Parts:
    """With a rollback, `spec.rollback.retries` has those of an upgrade."""
    flux, limits, intervals = item.flux, {}, []
    for action in ("install",) if has_rollback else ("install", "upgrade"):
        if flux.get(f"{action}.strategy.name") == _RETRY_ON_FAILURE:
            limits[action] = -1
            intervals.append(flux.get(f"{action}.strategy.retryInterval") or FLUX_RETRY_INTERVAL)
        elif count := flux.get(f"{action}.remediation.retries"):
            limits[action] = max(-1, min(count, MAX_RETRIES))
    if limits:
        yield {"retries": limits} | ({"retryInterval": intervals[-1]} if intervals else {})
    if len(set(intervals)) > 1:
        yield ImportNote("spec.install.strategy.retryInterval: the interval of upgrades applies to all retries")
