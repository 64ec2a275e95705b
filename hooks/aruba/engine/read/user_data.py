"""Builds the user data of a server from its spec and its inputs, and computes the digest of the result."""

from functools import lru_cache
from hashlib import sha256
from typing import NamedTuple

from hooks.aruba.engine.read.fingerprint import Fingerprint, scrypt_digest, short_digest
from hooks.aruba.engine.read.secrets import SecretRead, describe_key, read_key, read_secret
from hooks.aruba.model.fields import FieldSpec, value_at
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import VARIABLE_TYPES
from hooks.aruba.model.schema import BaseSpec, SecretKey
from hooks.aruba.model.variables import PLAIN_RULE, Variable, describe_unused, substitute
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.reconcile.ports import KubePort


class UserData(NamedTuple):
    text: bytes
    values: tuple[bytes, ...] = ()
    """The values of the variables, as the text has them."""
    is_known: bool = False
    """Whether the text depends on other objects, and has their real values. A plan may have only placeholders."""

    def digest(self, salt: str) -> str:
        """Returns the salt and a slow hash, because the text may contain passwords. Empty unless `is_known`."""
        return _slow_digest(sha256(self.text).digest(), salt) if self.is_known else ""

    def new_digest(self, uid: str) -> str:
        return self.digest(short_digest(uid))


@lru_cache(4096)
def _slow_digest(quick_digest: bytes, salt: str) -> str:
    """Is cached because each pass of a server compares its user data. The cache holds no user data."""
    return scrypt_digest(quick_digest, salt)


def secret_keys(kind: Kind, spec: BaseSpec) -> list[SecretKey]:
    """Returns the keys of Secrets that the user data uses."""
    if kind.variables is None:
        return []
    sources = (value_at(spec, field.name) for field in _source_fields(kind))
    keys = [source for source in sources if isinstance(source, SecretKey)]
    return keys + [variable.secretKeyRef for variable in _variables(kind, spec).values() if variable.secretKeyRef]


def describe_inputs(kind: Kind, spec: BaseSpec) -> list[str]:
    """Names the objects that the user data uses."""
    references = (variable.elasticIPReference for variable in _variables(kind, spec).values())
    addresses = {f"ElasticIP {reference.name}" for reference in references if reference}
    return sorted({f"Secret {key.name}" for key in secret_keys(kind, spec)} | addresses)


async def read_user_data(kind: Kind, spec: BaseSpec, namespace: str, kube: KubePort) -> UserData | SecretRead:
    """Returns the user data, or the first read that has an error. The keys of one Secret share a request."""
    assert kind.variables is not None, "only such a kind has user data"
    field_name, variables = kind.variables.name, _variables(kind, spec)
    reads = [_read_variable(f"{field_name}.{name}", variable, namespace, kube) for name, variable in variables.items()]
    template, *values = await kube.gather([_read_template(kind, spec, namespace, kube), *reads])
    if failed := [read for read in (template, *values) if read.error]:
        return min(failed, key=lambda read: read.is_missing)  # a missing Secret may still come
    if template.fingerprint.version and (unused := describe_unused(field_name, template.value, variables)):
        return SecretRead(error=unused)
    by_name = {name: read.value for name, read in zip(variables, values, strict=True)}
    is_inline = not any(isinstance(value_at(spec, field.name), SecretKey) for field in _source_fields(kind))
    inputs = values if is_inline else [template, *values]
    is_known = bool(inputs) and all(read.fingerprint.version for read in inputs)
    return UserData(substitute(template.value, by_name), tuple(by_name.values()), is_known)


def _source_fields(kind: Kind) -> list[FieldSpec]:
    return [field for field in kind.fields if field.confidential]


def _variables(kind: Kind, spec: BaseSpec) -> dict[str, Variable]:
    return dict(value_at(spec, kind.variables.name) or {}) if kind.variables else {}


async def _read_template(kind: Kind, spec: BaseSpec, namespace: str, kube: KubePort) -> SecretRead:
    for field in _source_fields(kind):
        source = value_at(spec, field.name)
        if isinstance(source, SecretKey):
            return await read_secret(field, source, namespace, kube)
        if source:
            return SecretRead(source.encode())
    return SecretRead()


async def _read_variable(field_name: str, variable: Variable, namespace: str, kube: KubePort) -> SecretRead:
    key = variable.secretKeyRef
    if key is None:
        return await _read_address(field_name, variable, namespace, kube)
    read = await read_key(field_name, key, VARIABLE_TYPES, namespace, kube)
    if read.error:
        return read
    value = variable.encode(read.value)
    if value is not None:
        return read._replace(value=value)
    cause = f"{describe_key(field_name, key, namespace)}, whose key {key.key!r}"
    if variable.encode(read.value.rstrip()) is not None:
        return SecretRead(error=f"{cause} ends with a line break or a space: store the value without it")
    return SecretRead(
        error=f"{cause} could add syntax to the user data. A plain value may contain only {PLAIN_RULE}. "
        "Give the variable encoding: base64, and decode it in the user data"
    )


async def _read_address(field_name: str, variable: Variable, namespace: str, kube: KubePort) -> SecretRead:
    """Reads the address like the key of a Secret. The server need not use it, so this is no reference of the kind."""
    assert variable.elasticIPReference is not None, "a variable has one source"
    name = variable.elasticIPReference.name
    try:
        found = await kube.get_shared("elasticips", namespace, name)
    except RequestFailed as error:
        return SecretRead(error=f"spec.{field_name} cannot be read: {error}", failure=error.failure)
    address = str(dig(found, "status", "address") or "")
    value = variable.encode(address.encode()) if address else None
    if value is None:
        cause = "does not exist: create it, or correct the name" if found is None else "has no address yet"
        return SecretRead(
            error=f"spec.{field_name} names the ElasticIP {namespace}/{name}, which {cause}", is_missing=True
        )
    return SecretRead(value, Fingerprint(version=address))
