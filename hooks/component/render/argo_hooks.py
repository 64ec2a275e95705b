"""Gives each manifest the phase and the wave that Argo CD gives it, for a Component with `spec.argoOrder`.

Argo CD decides for each object, in every type of source: its own annotation wins, and otherwise Helm's counts. The
result is written into Argo CD's annotations, which are all that `engine.read.argo_order` and the validation then read.
"""

from collections.abc import Iterable, Iterator

from hooks.common.kube_types.objects import Raw
from hooks.component.model.helm import annotation_values, annotations_of
from hooks.component.model.kinds import RUN_KINDS
from hooks.component.model.names import ARGO_HOOK, ARGO_WAVE, HOOK, HOOK_WEIGHT, MOVED
from hooks.component.render.text_warnings import manifest_name

_SYNC_EVENTS = {"PreSync": {"pre-install", "pre-upgrade"}, "PostSync": {"post-install", "post-upgrade"}}
_DELETE_EVENTS = {"PreDelete": {"pre-delete"}, "PostDelete": {"post-delete"}}


def with_argo_phases(objects: Iterable[Raw], is_chart: bool) -> list[Raw]:
    return [translated for obj in objects for translated in _translate(obj, is_chart)]


def _translate(obj: Raw, is_chart: bool) -> Iterator[Raw]:
    """A chart keeps as Helm hooks what an object cannot do: run at a deletion, or in two phases of a release."""
    events, annotations = annotation_values(obj, HOOK), annotations_of(obj)
    if not events or MOVED in annotations:
        yield obj
        return
    plain = {name: value for name, value in annotations.items() if name != HOOK}
    if HOOK_WEIGHT in plain:
        plain.setdefault(ARGO_WAVE, str(plain[HOOK_WEIGHT]))
    sync = [phase for phase, names in _SYNC_EVENTS.items() if names & events]
    delete = [phase for phase, names in _DELETE_EVENTS.items() if names & events]
    runs = manifest_name(obj)[:2] in RUN_KINDS
    if annotation_values(obj, ARGO_HOOK) or "crd-install" in events:
        yield _with_annotations(obj, plain)
    elif is_chart and (not sync or (runs and len(sync + delete) > 1)):
        in_each_release = events.union(*(_SYNC_EVENTS[phase] for phase in sync))
        yield _with_annotations(obj, annotations | {HOOK: ",".join(sorted(in_each_release))}) if sync else obj
    elif sync and not (runs and delete):
        yield _with_annotations(obj, plain | {ARGO_HOOK: ",".join(sync)})
        if is_chart and "post-delete" in events:
            yield _with_annotations(obj, annotations | {HOOK: "post-delete"})
    elif delete:  # the validation refuses it; a test or a rollback hook is left out, as by Argo CD
        yield _with_annotations(obj, plain | {ARGO_HOOK: ",".join(sync + delete)})


def _with_annotations(obj: Raw, annotations: Raw) -> Raw:
    return obj | {"metadata": obj["metadata"] | {"annotations": annotations}}
