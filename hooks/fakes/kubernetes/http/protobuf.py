"""Decodes protobuf request bodies into JSON data.

Go clients such as kubectl and client-go send built-in kinds as protobuf. Responses are always JSON, which these clients
accept. The field numbers are from Kubernetes' `generated.proto` files.
"""

from hooks.fakes.kubernetes.http.protobuf_wire import (
    Message,
    as_base64,
    integer,
    mapping,
    message,
    read_message,
    repeated,
    text,
    text_fields,
    timestamp,
)
from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.registry.errors import bad_request, not_supported

MEDIA = "application/vnd.kubernetes.protobuf"
_MAGIC = b"k8s\x00"
_ENVELOPE: Message = {1: ("typeMeta", message(text_fields("apiVersion", "kind"))), 2: ("raw", bytes)}
_OWNER: Message = {
    1: ("kind", text),
    3: ("name", text),
    4: ("uid", text),
    5: ("apiVersion", text),
    6: ("controller", bool),
    7: ("blockOwnerDeletion", bool),
}
_METADATA: Message = {
    **text_fields("name", "generateName", "namespace", "selfLink", "uid", "resourceVersion"),
    7: ("generation", integer),
    8: ("creationTimestamp", timestamp),
    9: ("deletionTimestamp", timestamp),
    10: ("deletionGracePeriodSeconds", integer),
    11: ("labels", mapping(bytes.decode)),
    12: ("annotations", mapping(bytes.decode)),
    13: ("ownerReferences", repeated(message(_OWNER))),
    14: ("finalizers", repeated(bytes.decode)),
}
_META: Message = {1: ("metadata", message(_METADATA))}
_REFERENCE = text_fields("kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath")
_SOURCE = text_fields("component", "host")
_SERIES: Message = {1: ("count", integer), 2: ("lastObservedTime", timestamp)}
_EVENT: Message = {
    **_META,
    2: ("involvedObject", message(_REFERENCE)),
    3: ("reason", text),
    4: ("message", text),
    5: ("source", message(_SOURCE)),
    6: ("firstTimestamp", timestamp),
    7: ("lastTimestamp", timestamp),
    8: ("count", integer),
    9: ("type", text),
    10: ("eventTime", timestamp),
    11: ("series", message(_SERIES)),
    12: ("action", text),
    13: ("related", message(_REFERENCE)),
    14: ("reportingComponent", text),
    15: ("reportingInstance", text),
}
_EVENTS_API_EVENT: Message = {
    **_META,
    2: ("eventTime", timestamp),
    3: ("series", message(_SERIES)),
    4: ("reportingController", text),
    5: ("reportingInstance", text),
    6: ("action", text),
    7: ("reason", text),
    8: ("regarding", message(_REFERENCE)),
    9: ("related", message(_REFERENCE)),
    10: ("note", text),
    11: ("type", text),
    12: ("deprecatedSource", message(_SOURCE)),
    13: ("deprecatedFirstTimestamp", timestamp),
    14: ("deprecatedLastTimestamp", timestamp),
    15: ("deprecatedCount", integer),
}
_LEASE: Message = {
    1: ("holderIdentity", text),
    2: ("leaseDurationSeconds", integer),
    3: ("acquireTime", timestamp),
    4: ("renewTime", timestamp),
    5: ("leaseTransitions", integer),
    6: ("strategy", text),
    7: ("preferredHolder", text),
}
_ACCESS: Message = {
    1: (
        "resourceAttributes",
        message(text_fields("namespace", "verb", "group", "version", "resource", "subresource", "name")),
    ),
    2: ("nonResourceAttributes", message(text_fields("path", "verb"))),
}
_DELETE: Message = {
    1: ("gracePeriodSeconds", integer),
    2: ("preconditions", message(text_fields("uid", "resourceVersion"))),
    3: ("orphanDependents", bool),
    4: ("propagationPolicy", text),
    5: ("dryRun", repeated(bytes.decode)),
}
_SECRET: Message = {
    **_META,
    2: ("data", mapping(as_base64)),
    3: ("type", text),
    4: ("stringData", mapping(bytes.decode)),
    5: ("immutable", bool),
}
_CONFIG_MAP: Message = {
    **_META,
    2: ("data", mapping(bytes.decode)),
    3: ("binaryData", mapping(as_base64)),
    4: ("immutable", bool),
}
_NAMESPACE: Message = {
    **_META,
    2: ("spec", message({1: ("finalizers", repeated(bytes.decode))})),
    3: ("status", message(text_fields("phase"))),
}
_SERVICE_ACCOUNT: Message = {
    **_META,
    2: ("secrets", repeated(message(_REFERENCE))),
    3: ("imagePullSecrets", repeated(message(text_fields("name")))),
    4: ("automountServiceAccountToken", bool),
}
_RULE: Message = {
    number: (name, repeated(bytes.decode))
    for number, name in enumerate(("verbs", "apiGroups", "resources", "resourceNames", "nonResourceURLs"), 1)
}
_ROLE: Message = {**_META, 2: ("rules", repeated(message(_RULE)))}
_BINDING: Message = {
    **_META,
    2: ("subjects", repeated(message(text_fields("kind", "apiGroup", "name", "namespace")))),
    3: ("roleRef", message(text_fields("apiGroup", "kind", "name"))),
}
KINDS: dict[tuple[str, str], Message] = {
    ("v1", "Namespace"): _NAMESPACE,
    ("v1", "ConfigMap"): _CONFIG_MAP,
    ("v1", "Secret"): _SECRET,
    ("v1", "ServiceAccount"): _SERVICE_ACCOUNT,
    ("v1", "Event"): _EVENT,
    ("events.k8s.io/v1", "Event"): _EVENTS_API_EVENT,
    ("coordination.k8s.io/v1", "Lease"): {**_META, 2: ("spec", message(_LEASE))},
    ("rbac.authorization.k8s.io/v1", "Role"): _ROLE,
    ("rbac.authorization.k8s.io/v1", "ClusterRole"): _ROLE,
    ("rbac.authorization.k8s.io/v1", "RoleBinding"): _BINDING,
    ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding"): _BINDING,
    ("authorization.k8s.io/v1", "SelfSubjectAccessReview"): {**_META, 2: ("spec", message(_ACCESS))},
    ("authentication.k8s.io/v1", "SelfSubjectReview"): _META,
}


def decode(raw: bytes) -> Object:
    """Returns the object in a body. Raises ApiError 400 for an invalid body and 501 for an unsupported kind."""
    if not raw.startswith(_MAGIC):
        raise bad_request("provided data does not appear to be a protobuf message, expected prefix 6b 38 73 00")
    try:
        envelope = read_message(raw[len(_MAGIC) :], _ENVELOPE)
        type_meta = envelope["typeMeta"]
        fields = _message_of(type_meta.get("apiVersion", ""), type_meta.get("kind", ""))
        if fields is None:
            feature = f"protobuf for {type_meta.get('kind')} in {type_meta.get('apiVersion')}"
            raise not_supported(feature, "add `--dry-run=client -o yaml | kubectl apply -f -` to the command")
        return {**type_meta, **read_message(envelope.get("raw", b""), fields)}
    except (IndexError, KeyError, ValueError) as error:
        raise bad_request(f"the protobuf body cannot be read: {error}") from error


def _message_of(api_version: str, kind: str) -> Message | None:
    """Returns the fields of a kind. Clients send DeleteOptions with the API version of the object to delete."""
    return _DELETE if kind == "DeleteOptions" else KINDS.get((api_version, kind))
