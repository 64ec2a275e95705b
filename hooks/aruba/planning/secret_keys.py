"""Which keys of Secrets an object follows, and which the operator writes for it."""

from collections import defaultdict
from collections.abc import Iterator, Mapping

from hooks.aruba.engine.read.secrets import is_generated, rotated_key
from hooks.aruba.engine.read.user_data import secret_keys
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.schema import SecretKey
from hooks.common.kube_types.objects import Raw, raw_at


def followed_keys(kind: Kind, spec: Raw) -> dict[str, set[str]]:
    """Returns the keys whose changes matter to an object, by the name of their Secret."""
    keys: dict[str, set[str]] = defaultdict(set)
    for key in _followed_keys(kind, spec):
        keys[key.name].add(key.key)
    return keys


def _followed_keys(kind: Kind, spec: Raw) -> Iterator[SecretKey]:
    if key_ref := rotated_key(kind, spec):
        yield key_ref[1]
    if kind.variables is None:
        return
    try:
        yield from secret_keys(kind, kind.spec.model_validate(spec))
    except ValueError:  # the pass reports it
        return


def written_keys(kind: Kind, spec: Raw) -> Mapping[str, set[str]]:
    """Returns the keys that the operator writes for an object, by the name of their Secret.

    A Secret with a generated password has no key until a pass creates it, which happens only for a new resource.
    """
    if kind.output is not None and (name := raw_at(spec, "connectionSecret.name")):
        return {str(name): kind.output.keys}
    return {name: set() for name in followed_keys(kind, spec)} if is_generated(kind, spec) else {}
