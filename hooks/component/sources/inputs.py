"""The inputs of a Component: the objects whose content decides what it applies.

The Secret with a Blueprint's files and the BlueprintVersions are no inputs here, because a digest pins their content.
"""

from collections.abc import Awaitable, Callable, Iterable
from types import MappingProxyType

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, list_at
from hooks.component.model.keys import has_valid_name
from hooks.component.sources import flux
from hooks.component.sources.flux_origins import ARTIFACT_GENERATOR, origins_of
from hooks.component.sources.registry import SOURCE_TYPES
from hooks.component.sources.secrets import KINDS, SECRET

INPUT_PLURALS = MappingProxyType(
    {
        **{("", kind): resource.plural for kind, resource in KINDS.items()},
        **{(source.group, source.kind): source.plural for source in SOURCE_TYPES if source.plural},
        (flux.GROUP, "HelmRepository"): "helmrepositories",
        ARTIFACT_GENERATOR: "artifactgenerators",
    }
)
"""The plural of each kind that can be an input, by its group and kind."""

ReadInput = Callable[[Key], Awaitable[Raw | None]]


def privileged_inputs(component: Raw) -> set[Key]:
    """Returns the source, ConfigMaps and Secrets that the spec names, unless it names a ServiceAccount.

    The spec may be malformed, because this also reads the Components of others.
    """
    namespace, spec = component["metadata"]["namespace"], component.get("spec")
    if dig(spec, "serviceAccountName"):
        return set()
    references = [
        *list_at(spec, "valuesFrom"),
        *list_at(spec, "postBuild", "substituteFrom"),
        dig(spec, "decryption", "secretRef"),
        dig(spec, "kubeConfig", "secretRef"),
    ]
    keys = [Key("", dig(ref, "kind") or SECRET.kind, namespace, dig(ref, "name")) for ref in references]
    for source in SOURCE_TYPES:
        ref = dig(spec, "sourceRef", source.field)
        keys.append(Key(source.group, source.kind, dig(ref, "namespace") or namespace, dig(ref, "name")))
    return _valid(keys)


def inputs_behind(key: Key, live: Raw | None) -> set[Key]:
    """Returns the objects from which Flux builds this source, such as the repository of a HelmChart."""
    if live is None:
        return set()
    included = (dig(item, "repository", "name") for item in list_at(live, "spec", "include"))
    return _valid([*origins_of(key, live), *(key._replace(name=name) for name in included)])


async def follow_inputs(named: Iterable[Key], read: ReadInput) -> set[Key]:
    """Returns these inputs together with all inputs behind them. It reads each of them once."""
    found = sorted(named)
    for key in found:
        behind = inputs_behind(key, await read(key))
        found += sorted(behind.difference(found))
    return set(found)


def _valid(keys: Iterable[Key]) -> set[Key]:
    """Leaves out what cannot name an input, such as the reference in a field that is not set."""
    texts = (key for key in keys if all(isinstance(part, str) for part in key))
    return {key for key in texts if has_valid_name(key) and key[:2] in INPUT_PLURALS}
