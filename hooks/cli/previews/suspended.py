"""Reads the cloud objects that may be suspended, and says which of them the plan for Aruba Cloud takes as resumed."""

from collections.abc import Iterable, Mapping, Sequence

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import SUSPEND
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.aruba.planning import FinalStatus, PlannedAction
from hooks.aruba.schedules.model import SCHEDULE
from hooks.cli.connection.cluster import ARUBA_API, CommandClient
from hooks.cli.objects.views import parse_object
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.kube_types.results import if_readable
from hooks.common.text import MAX_LISTED, list_first
from hooks.kube.transport import path_of

KindAndPath = tuple[str, str]


def note_suspended(
    actions: Sequence[PlannedAction], outcomes: Sequence[FinalStatus], suspended: Mapping[KindAndPath, Raw]
) -> list[Message]:
    """Names the suspended objects of a plan. Those with changes come first, with the command that resumes them."""
    changed = dict.fromkeys((action.kind, action.path) for action in actions)
    planned = changed | dict.fromkeys((outcome.kind, outcome.path) for outcome in outcomes)
    names = [name for name in planned if name in suspended]
    if not names:
        return []
    listed = list_first([f"{kind} {path}" for kind, path in names])
    text = f"the plan assumes that you resume {listed}. Until then, objects that depend on a change wait too"
    if not all(SUSPEND in dict_at(suspended[name], "metadata", "annotations") for name in names):
        text += (
            ". Objects without an annotation of their own are suspended by a Namespace or by the operator's settings"
        )
    advice = (item for name in names[:MAX_LISTED] if name in changed for item in _advise_resume(suspended[name]))
    return [Message(text, tuple(advice))]


def _advise_resume(raw: Raw) -> tuple[Advice, ...]:
    key = cloud_key(raw["kind"], raw["metadata"]["namespace"], raw["metadata"]["name"])
    return parse_object(discover(), key, raw).advise_resume(f"To resume {key}")


async def read_cloud_objects(cluster: CommandClient, keys: Iterable[Key]) -> list[Raw]:
    """Returns the live cloud objects among these, as far as they can be listed."""
    wanted = {key for key in keys if key.group == GROUP}
    plurals = {kind.names.kind: kind.names.plural for kind in discover()} | {SCHEDULE.kind: SCHEDULE.plural}
    found: list[Raw] = []
    for kind in sorted(plurals.keys() & {key.kind for key in wanted}):
        namespaces = {key.namespace for key in wanted if key.kind == kind}
        listed = await _list_in(cluster, plurals[kind], namespaces)
        found += ({"apiVersion": API_VERSION, "kind": kind, **item} for item in listed)
    return [item for item in found if Key.of(item) in wanted]


async def _list_in(cluster: CommandClient, plural: str, namespaces: set[str]) -> list[Raw]:
    """Lists several Namespaces with one request if the user may do so. The result may then have others too."""
    if len(namespaces) > 1:
        everywhere = await if_readable(cluster.list_items(path_of(ARUBA_API, plural, ""), slim=True))
        if everywhere is not None:
            return everywhere
    paths = (path_of(ARUBA_API, plural, name) for name in sorted(namespaces))
    return [item for path in paths for item in await if_readable(cluster.list_items(path, slim=True)) or ()]
