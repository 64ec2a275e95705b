"""The built-in kinds. Their schemas are complete where clients rely on types and merged lists, and open elsewhere."""

import base64
from contextlib import suppress
from functools import cache, partial

from hooks.fakes.kubernetes.kinds import crd, events
from hooks.fakes.kubernetes.kinds.builders import (
    BOOLEAN,
    CONDITIONS,
    TEXT,
    TEXT_MAP,
    TIME,
    column,
    default_to,
    fields,
    keyed_list,
    kind,
    list_of,
    record,
    sum_column,
)
from hooks.fakes.kubernetes.kinds.cluster import CREATED_AT, cluster_kinds
from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.kinds.table import AGE
from hooks.fakes.kubernetes.kinds.workloads import workload_kinds
from hooks.fakes.kubernetes.objects import Object, metadata, with_metadata

INITIAL_NAMESPACES = ("default", "kube-system")
_BYTES: Object = {"type": "object", "additionalProperties": {**TEXT, "format": "byte"}}


@cache
def builtin_kinds() -> tuple[Resource, ...]:
    """Returns all built-in kinds. They are described once in a process, because tests start many APIs."""
    return _namespace_kind(), *_passive_kinds(), *events.event_kinds(), _crd_kind(), *workload_kinds(), *cluster_kinds()


def _namespace_kind() -> Resource:
    spec, status = record(finalizers=list_of(TEXT)), record(phase=TEXT, conditions=CONDITIONS)
    return kind(
        "v1",
        "Namespace",
        "ns",
        record(spec=spec, status=status),
        (column("Status", ".status.phase"), AGE),
        namespaced=False,
        generations=False,
        fields={"status.phase": "status.phase"},
        prepare=_prepare_namespace,
        protected=frozenset(INITIAL_NAMESPACES),
    )


def _prepare_namespace(obj: Object) -> Object:
    """Sets the phase, the name label, and the finalizer that the Namespace controller removes."""
    meta = metadata(obj)
    labels = {**(meta.get("labels") or {}), "kubernetes.io/metadata.name": meta.get("name", "")}
    labelled = with_metadata(obj, labels=labels)
    return {**labelled, "spec": {"finalizers": ["kubernetes"]}, "status": {"phase": "Active"}}


def _passive_kinds() -> list[Resource]:
    """Returns the kinds that no controller acts on."""
    data = (sum_column("Data", ".data.*"), AGE)
    secret = record(data=_BYTES, stringData=TEXT_MAP, type=default_to("Opaque", TEXT), immutable=BOOLEAN)
    names = keyed_list("name")
    account = fields(flags="automountServiceAccountToken", imagePullSecrets=names, secrets=keyed_list("name"))
    texts = "holderIdentity strategy preferredHolder"
    lease = fields(texts, "leaseDurationSeconds leaseTransitions", acquireTime=TIME, renewTime=TIME)
    return [
        kind(
            "v1",
            "ConfigMap",
            "cm",
            record(data=TEXT_MAP, binaryData=_BYTES, immutable=BOOLEAN),
            data,
            generations=False,
            normalize=partial(_normalize_bytes, "binaryData"),
        ),
        kind(
            "v1",
            "Secret",
            "",
            secret,
            (column("Type", ".type"), *data),
            generations=False,
            fields={"type": "type"},
            normalize=partial(_normalize_bytes, "data"),
            write=_merge_string_data,
        ),
        kind(
            "v1",
            "ServiceAccount",
            "sa",
            account,
            (sum_column("Secrets", ".secrets[*].name"), AGE),
            generations=False,
            returns_deleted=True,
        ),
        kind(
            "coordination.k8s.io/v1",
            "Lease",
            "",
            record(spec=lease),
            (column("Holder", ".spec.holderIdentity"), AGE),
            generations=False,
        ),
    ]


def _normalize_bytes(field: str, obj: Object) -> Object:
    """Decodes and encodes the values of a field. Go ignores line breaks in base64, and kustomize writes them."""
    if not isinstance(obj.get(field), dict):
        return obj
    values = dict(obj[field])
    for name, text in values.items():
        with suppress(AttributeError, ValueError):  # the validation reports it
            content = base64.b64decode(text.replace("\r", "").replace("\n", ""), validate=True)
            values[name] = base64.b64encode(content).decode()
    return {**obj, field: values}


def _merge_string_data(secret: Object) -> Object:
    """Moves `stringData` into `data`."""
    plain = secret.get("stringData") or {}
    encoded = {name: base64.b64encode(text.encode()).decode() for name, text in plain.items()}
    rest = {name: value for name, value in secret.items() if name != "stringData"}
    return {**rest, "data": {**(secret.get("data") or {}), **encoded}} if encoded else rest


def _crd_kind() -> Resource:
    return kind(
        f"{crd.GROUP}/v1",
        "CustomResourceDefinition",
        "crd crds",
        crd.SCHEMA,
        (CREATED_AT,),
        namespaced=False,
        categories=("api-extensions",),
        check=crd.validate_crd,
        cleanup_finalizer=crd.CLEANUP_FINALIZER,
    )
