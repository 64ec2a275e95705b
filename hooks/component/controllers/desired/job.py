"""Describes a render for a worker: the files, the values, and the operations as which the templates may run."""

import re
from collections.abc import Mapping
from datetime import datetime

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.text import normalize_text
from hooks.component.engine.decide.release.operation import expected_inputs, last_operation, next_operation
from hooks.component.model.component import creation_time, keeps_history
from hooks.component.model.conversion.operation import (
    has_omitted_rollback_hooks,
    has_used_older_helm,
    has_used_only_floats,
)
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import INTEGER_VALUES, TEST_AT
from hooks.component.model.spec import ComponentSpec, PostBuild, SourceRef
from hooks.component.model.status import ComponentStatus, Operation, Takeover
from hooks.component.render.files import entry_folder, is_inside, read_values_files, select_path
from hooks.component.render.job import LastOperation, RenderJob
from hooks.component.sources.registry import find_source_type
from hooks.component.sources.secrets import ReferencedData


def wants_tests(component: Raw) -> bool:
    """Says whether the chart's tests are rendered. Otherwise a fault in one of them must not stop the Component."""
    return bool(component["spec"].get("runTests") or annotations_of(component).get(TEST_AT))


def has_rollback_hooks(component: Raw, spec: ComponentSpec, operation: Operation) -> bool:
    """Says whether the Helm hooks of a rollback are rendered, so that the history has them."""
    return spec.rollback is not None or (keeps_history(component) and not has_omitted_rollback_hooks(operation))


def status_without_inventory(status: Raw) -> ComponentStatus:
    """Parses the status without the inventory, which is slow to parse and does not affect the operation."""
    return ComponentStatus.model_validate({name: value for name, value in status.items() if name != "inventory"})


def build_job(component: Raw, files: Mapping[str, str | bytes], secrets: ReferencedData, now: datetime) -> RenderJob:
    """Returns the job for a Component with a valid spec. Raises BadInput if a path in it is wrong."""
    meta, status, spec = component["metadata"], component["status"], ComponentSpec.model_validate(component["spec"])
    folder, post_build = entry_folder(files, spec.path or ""), spec.postBuild or PostBuild()
    created = creation_time(component) or now
    parsed = status_without_inventory(status)
    last, upcoming = last_operation(parsed), next_operation(parsed)
    takeover = upcoming.takeover
    values_from = list(zip(spec.valuesFrom or (), secrets.values, strict=True))
    substitute = post_build.substitute or {}
    chart_version = (takeover and takeover.chartVersion) or ""
    return RenderJob(
        folder=folder,
        files=select_path(files, folder),
        name=spec.name or meta["name"],
        namespace=spec.namespace or meta["namespace"],
        revision=status.get("revision") or 1,
        digest=status["processingDigest"],
        created=created.timestamp(),
        revised=(upcoming.startedAt or created).timestamp(),
        now=now.timestamp(),
        values_files=read_values_files(files, folder, spec.valuesFiles or ()),
        values_from=tuple(found for ref, found in values_from if not ref.targetPath),
        single_values=tuple((origin, ref.targetPath, text) for ref, (origin, text) in values_from if ref.targetPath),
        values=spec.values,
        integer_keys=annotations_of(component).get(INTEGER_VALUES, ""),
        keys=secrets.keys if spec.decryption else None,
        variables=secrets.variables | substitute,
        secret_variables=tuple(item for item in secrets.secret_variables.items() if item[0] not in substitute),
        changes=post_build.changes,
        answers={},
        flux_syntax=post_build.syntax == "Flux",
        skip_crds=bool(spec.skipCrds),
        skip_templates=bool(spec.skipTemplates),
        rollback_hooks=has_rollback_hooks(component, spec, upcoming),
        packaged=is_packaged(spec.sourceRef, files, folder),
        service=status.get("releaseService") or "",
        component_namespace=meta["namespace"],
        release=upcoming.release_revision,
        takeover=_describe_takeover(takeover) if takeover else None,
        last_operation=_describe_operation(component, last, parsed, created, spec) if last else None,
        argo_order=bool(spec.argoOrder),
        renewal=_renewal(upcoming),
        test_hooks=wants_tests(component),
        chart_version=chart_version,
        chart_digest=_short_digest(status) if chart_version and spec.sourceRef.fluxOciRepository else "",
    )


def _describe_takeover(takeover: Takeover) -> tuple[int, dict[str, tuple[str, str, str]]]:
    return takeover.offset, {kept.replaces: (kept.namespace, kept.name, kept.key) for kept in takeover.values}


def _describe_operation(
    component: Raw, last: Operation, status: ComponentStatus, created: datetime, spec: ComponentSpec
) -> LastOperation:
    fields = {
        "release": last.release_revision,
        "revised": (last.startedAt or created).timestamp(),
        "renewal": _renewal(last),
        "argo_order": bool(spec.argoOrder) and not last.facts.ignoresArgoHooks,
        "rollback_hooks": has_rollback_hooks(component, spec, last),
        "as_older_helm": has_used_older_helm(last),
        "has_only_floats": has_used_only_floats(last),
    }
    return expected_inputs(last, status), fields


def _short_digest(status: Raw) -> str:
    """Returns what Flux appends to the version of a chart: the beginning of the digest in the source's revision."""
    found = re.search(r":([0-9a-f]{12})[0-9a-f]*\Z", status.get("lastAttemptedRevision") or "")
    return found[1] if found else ""


def _renewal(operation: Operation) -> int:
    """Returns the number from which an operation's random triggers follow, or 0 if they keep their first values."""
    return 0 if operation.facts.keepsRandomTriggers or operation.revision <= 1 else operation.revision


def is_packaged(source: SourceRef, files: Mapping[str, str | bytes], folder: str) -> bool:
    """Recognizes the output of `helm package`: one top folder, and a Chart.yaml that is sorted and has no comments."""
    top = folder.partition("/")[0]
    source_type = find_source_type(source)
    is_always_packaged = source_type.has_packaged_chart if source_type else False
    if is_always_packaged is not None:
        return is_always_packaged and bool(top)
    chart = files.get(f"{top}/Chart.yaml")
    if chart is None or not all(is_inside(top, name) for name in files):
        return False
    keys = re.findall(r"(?m)^[^\s-][^:\n]*", normalize_text(chart))
    return all(map(str.isalpha, keys)) and keys == sorted(keys)
