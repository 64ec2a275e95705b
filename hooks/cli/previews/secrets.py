"""Finds the Secrets that the objects of a plan follow, as they would be after applying the files."""

from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator, Sequence

from hooks.aruba.model.marks import VARIABLE_TYPES
from hooks.aruba.planning import PlannedAction
from hooks.aruba.planning.shadow_cluster import SecretName, ShadowObjects, applied_secret
from hooks.aruba.planning.simulation import PlanVerb
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.previews.manifests import CannotPlan
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, RequestRefused
from hooks.common.text import list_first
from hooks.component.model.redaction import is_secret
from hooks.kube.transport import path_of


def is_cloud_secret(item: Raw) -> bool:
    """Whether this is a Secret whose values the Aruba operator may send to the cloud."""
    return is_secret(item) and item.get("type") in VARIABLE_TYPES


def secrets_in_manifests(items: Iterable[Raw], namespace: str) -> dict[SecretName, Raw]:
    """Returns the Secrets among the manifests, unless they are encrypted. `namespace` is the default Namespace."""
    return {
        (str(dig(item, "metadata", "namespace") or namespace), str(dig(item, "metadata", "name"))): item
        for item in items
        if is_secret(item) and "sops" not in item
    }


async def load_secrets(
    cluster: CommandClient, objects: ShadowObjects, keys: list[Key], from_files: dict[SecretName, Raw]
) -> list[str]:
    """Adds the Secrets that the objects in `keys` watch to `objects`. Returns notes on those with unknown values."""
    unknown: dict[str, list[str]] = {}
    written = objects.written_secrets()
    for name, watchers in objects.followed_secrets(keys).items():
        try:
            live, is_refused = await cluster.get_path(path_of("/api/v1", "secrets", *name)), False
        except RequestRefused:
            live, is_refused = None, True
        except RequestFailed as error:
            raise CannotPlan(f"cannot read the Secret {'/'.join(name)}: {error}") from None
        manifest = _merge_string_data(name, from_files[name]) if name in from_files else None
        if not is_refused and live is None and manifest is None and name in written:
            objects.expect_secret(name, written[name])
            continue
        if is_refused:  # the digest in the status is enough to compare a value from the files
            comparable = manifest and is_cloud_secret(manifest) and objects.can_compare(watchers, manifest)
            secret = applied_secret(None, manifest) if manifest and comparable else None
            reason = "cannot tell whether a password, a key or user data changes, because you lack permission to read"
        else:
            secret = applied_secret(live, manifest) if manifest else live
            reason = "assumes usable values for Secrets that are neither in the cluster nor in the files:"
        if secret is None:
            unknown.setdefault(reason, []).append(f"Secret {'/'.join(name)}")
        else:
            objects.add_secret(name, secret, watchers)
    return [f"the plan {reason} {list_first(names)}" for reason, names in unknown.items()]


def note_changed_variables(planned: Sequence[PlannedAction], objects: ShadowObjects) -> Iterator[str]:
    """Names the servers that get a new password through a connection Secret, which the simulation does not write.

    A restored user is sent its password again, which probably is the same one.
    """
    restored = {(action.kind, action.path) for action in planned if action.verb is PlanVerb.ADOPT}
    rotations = (action for action in planned if action.call is not None and action.call.rotates)
    rotated = [
        objects.key_of(action.kind, action.path) for action in rotations if (action.kind, action.path) not in restored
    ]
    if not rotated:
        return
    followed = objects.followed_secrets()
    referrers = [key for key in objects.with_referrers(rotated) if key not in rotated]
    for secret in objects.written_secrets(referrers):
        for (_, _, namespace, name), members in followed.get(secret, {}).items():
            if "password" in members:
                yield (
                    f"CloudServer {namespace}/{name} keeps the password that it booted with, although the password in "
                    f"Secret {'/'.join(secret)} changes: change its spec.userDataRevision afterwards to rebuild it"
                )


def _merge_string_data(name: SecretName, manifest: Raw) -> Raw:
    """Returns the manifest with `stringData` moved into `data`. The error never quotes a value."""
    encoded = manifest.get("data") or {}
    plain = manifest.get("stringData") or {}
    try:
        values = {key: b64decode("".join(text.split()), validate=True) for key, text in encoded.items()}
        values |= {key: text.encode() for key, text in plain.items()}
    except (ValueError, AttributeError):
        rule = "the values of data must be in base64, and those of stringData must be strings"
        raise CannotPlan(f"the Secret {'/'.join(name)} is not valid: {rule}") from None
    return {**manifest, "data": {key: b64encode(value).decode() for key, value in values.items()}}
