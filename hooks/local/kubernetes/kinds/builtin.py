"""The built-in kinds. Their schemas are complete where clients rely on types and merged lists, and open elsewhere."""

from __future__ import annotations

import base64
from functools import cache

from hooks.local.kubernetes.kinds import crd, events
from hooks.local.kubernetes.kinds.cluster import CREATED, cluster_kinds
from hooks.local.kubernetes.kinds.notation import (
    CONDITIONS,
    FLAG,
    TEXT,
    TEXTS,
    TIME,
    fields,
    kind,
    listed,
    named,
    otherwise,
    record,
    total,
    value,
)
from hooks.local.kubernetes.kinds.resources import Resource
from hooks.local.kubernetes.kinds.table import AGE
from hooks.local.kubernetes.kinds.workloads import workloads
from hooks.local.kubernetes.objects import Object, metadata, with_metadata

INITIAL = ("default", "kube-system")
_BYTES: Object = {"type": "object", "additionalProperties": {**TEXT, "format": "byte"}}


@cache
def builtin() -> tuple[Resource, ...]:
    """Returns all built-in kinds. They are described once in a process, because tests start many APIs."""
    return (_namespace(), *_plain(), *events.resources(), _definition(), *workloads(), *cluster_kinds())


def _namespace() -> Resource:
    spec, status = record(finalizers=listed(TEXT)), record(phase=TEXT, conditions=CONDITIONS)
    return kind(
        "v1",
        "Namespace",
        "ns",
        record(spec=spec, status=status),
        (value("Status", ".status.phase"), AGE),
        namespaced=False,
        generations=False,
        fields={"status.phase": "status.phase"},
        prepare=_new_namespace,
        protected=frozenset(INITIAL),
    )


def _new_namespace(obj: Object) -> Object:
    """Sets the phase, the name label, and the finalizer that the Namespace controller removes."""
    meta = metadata(obj)
    labelled = with_metadata(
        obj, labels={**(meta.get("labels") or {}), "kubernetes.io/metadata.name": meta.get("name", "")}
    )
    return {**labelled, "spec": {"finalizers": ["kubernetes"]}, "status": {"phase": "Active"}}


def _plain() -> list[Resource]:
    """Returns the kinds that no controller acts on."""
    data = (total("Data", ".data.*"), AGE)
    secret = record(data=_BYTES, stringData=TEXTS, type=otherwise("Opaque", TEXT), immutable=FLAG)
    account = fields(flags="automountServiceAccountToken", imagePullSecrets=named("name"), secrets=named("name"))
    lease = fields(
        "holderIdentity strategy preferredHolder",
        "leaseDurationSeconds leaseTransitions",
        acquireTime=TIME,
        renewTime=TIME,
    )
    return [
        kind("v1", "ConfigMap", "cm", record(data=TEXTS, binaryData=_BYTES, immutable=FLAG), data, generations=False),
        kind(
            "v1",
            "Secret",
            "",
            secret,
            (value("Type", ".type"), *data),
            generations=False,
            fields={"type": "type"},
            write=_encode_strings,
        ),
        kind(
            "v1",
            "ServiceAccount",
            "sa",
            account,
            (total("Secrets", ".secrets[*].name"), AGE),
            generations=False,
            returns_deleted=True,
        ),
        kind(
            "coordination.k8s.io/v1",
            "Lease",
            "",
            record(spec=lease),
            (value("Holder", ".spec.holderIdentity"), AGE),
            generations=False,
        ),
    ]


def _encode_strings(secret: Object) -> Object:
    """Moves `stringData` into `data`."""
    plain = secret.get("stringData")
    if not plain:
        return {name: value for name, value in secret.items() if name != "stringData"}
    encoded = {name: base64.b64encode(text.encode()).decode() for name, text in plain.items()}
    rest = {name: value for name, value in secret.items() if name != "stringData"}
    return {**rest, "data": {**(secret.get("data") or {}), **encoded}}


def _definition() -> Resource:
    return kind(
        f"{crd.GROUP}/v1",
        "CustomResourceDefinition",
        "crd crds",
        crd.SCHEMA,
        (CREATED,),
        namespaced=False,
        categories=("api-extensions",),
        check=crd.check,
        cleanup=crd.CLEANUP,
    )
