"""The fields of Flux's source kinds, for a repository that does not contain their CRDs.

A test compares this description with the CRDs of the pinned `flux`. It leaves out their rules between several fields.
"""

from hooks.common.kube_types.objects import Raw
from hooks.component.sources.flux import GROUP

FLUX_VERSION = "2.10"


def _object(required: str = "", **fields: Raw) -> Raw:
    return {"type": "object", "properties": fields, "required": required.split()}


def _list_of(item: Raw) -> Raw:
    return {"type": "array", "items": item}


def _one_of(values: str) -> Raw:
    return {"type": "string", "enum": values.split()}


def _url(schemes: str) -> Raw:
    return {"type": "string", "pattern": f"^{schemes}://.*$"}


def _duration(units: str) -> Raw:
    return {"type": "string", "pattern": rf"^([0-9]+(\.[0-9]+)?({units}))+$"}


_TEXT = {"type": "string"}
_FLAG = {"type": "boolean"}
_REFERENCE = _object("name", name=_TEXT)
_CLOUD_PROVIDER = _one_of("generic aws azure gcp")
_SIGNATURE = {
    "provider": _one_of("cosign notation"),
    "secretRef": _REFERENCE,
    "matchOIDCIdentity": _list_of(_object("issuer subject", issuer=_TEXT, subject=_TEXT)),
}
_OF_ALL = {"interval": _duration("ms|s|m|h"), "suspend": _FLAG}
_OF_REMOTE = {**_OF_ALL, "secretRef": _REFERENCE, "timeout": _duration("ms|s|m")}
_OF_FILES = {**_OF_REMOTE, "ignore": _TEXT, "proxySecretRef": _REFERENCE, "serviceAccountName": _TEXT}
_TLS = {"certSecretRef": _REFERENCE, "insecure": _FLAG}

SPECS = {
    "GitRepository": _object(
        "interval url",
        **_OF_FILES,
        url=_url("(http|https|ssh)"),
        provider=_one_of("generic aws azure github"),
        ref=_object(branch=_TEXT, tag=_TEXT, semver=_TEXT, name=_TEXT, commit=_TEXT),
        include=_list_of(_object("repository", repository=_REFERENCE, fromPath=_TEXT, toPath=_TEXT)),
        recurseSubmodules=_FLAG,
        sparseCheckout=_list_of(_TEXT),
        verify=_object("secretRef", secretRef=_REFERENCE, mode=_one_of("head HEAD Tag TagAndHEAD")),
    ),
    "OCIRepository": _object(
        "interval url",
        **_OF_FILES,
        **_TLS,
        url=_url("oci"),
        provider=_CLOUD_PROVIDER,
        ref=_object(tag=_TEXT, semver=_TEXT, semverFilter=_TEXT, digest=_TEXT),
        layerSelector=_object(mediaType=_TEXT, operation=_one_of("extract copy")),
        verify=_object("", **_SIGNATURE, trustedRootSecretRef=_REFERENCE),
    ),
    "Bucket": _object(
        "bucketName endpoint interval",
        **_OF_FILES,
        **_TLS,
        bucketName=_TEXT,
        endpoint=_TEXT,
        provider=_CLOUD_PROVIDER,
        prefix=_TEXT,
        region=_TEXT,
        sts=_object(
            "endpoint provider",
            endpoint=_url("(http|https)"),
            provider=_one_of("aws ldap"),
            secretRef=_REFERENCE,
            certSecretRef=_REFERENCE,
        ),
    ),
    "HelmRepository": _object(
        "url",
        **_OF_REMOTE,
        **_TLS,
        url=_url("(http|https|oci)"),
        type=_one_of("default oci"),
        provider=_CLOUD_PROVIDER,
        passCredentials=_FLAG,
        accessFrom=_object(
            "namespaceSelectors",
            namespaceSelectors=_list_of(_object(matchLabels={"type": "object", "additionalProperties": _TEXT})),
        ),
    ),
    "HelmChart": _object(
        "chart interval sourceRef",
        **_OF_ALL,
        chart=_TEXT,
        version=_TEXT,
        sourceRef=_object(
            "kind name", apiVersion=_TEXT, kind=_one_of("HelmRepository GitRepository Bucket"), name=_TEXT
        ),
        reconcileStrategy=_one_of("ChartVersion Revision"),
        valuesFiles=_list_of(_TEXT),
        ignoreMissingValuesFiles=_FLAG,
        verify=_object("", **_SIGNATURE),
    ),
}
SCHEMAS = {f"{GROUP}/v1/{kind}": _object(spec=spec) for kind, spec in SPECS.items()}
"""The schema of each kind, by `apiVersion/kind`."""
