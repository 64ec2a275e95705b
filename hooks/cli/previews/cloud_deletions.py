"""Says which deletions in the plan for Aruba Cloud need a confirmation, and which remove objects that are wanted."""

from collections.abc import Iterable, Iterator, Sequence

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import Phase
from hooks.aruba.planning import FinalStatus, ShadowObjects
from hooks.cli.connection.cluster import CommandClient, path_name
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.setup.detection import PART_OF
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import if_readable
from hooks.common.kube_types.tool_keys import CONFIRMED_DATA, DELETION_CONFIRMED
from hooks.common.text import list_first


async def is_confirm_deletion_installed(cluster: CommandClient) -> bool:
    """Says whether the operator is known to have the setting `confirm-deletion`. Its Secret is not read."""
    config_maps = await if_readable(cluster.list_items("/api/v1/configmaps", f"{PART_OF}={ARUBA.name}"))
    return any(dig(item, "data", "confirm-deletion") == "true" for item in config_maps or ())


def copy_confirmations(deleted: Iterable[Raw], objects: ShadowObjects) -> None:
    """Gives the copies of these objects the confirmations that their Components would pass on."""
    for item in deleted:
        annotations = dict_at(item, "metadata", "annotations")
        if DELETION_CONFIRMED in annotations and (copy := objects.get(objects.key(item))):
            objects.annotate(copy, {name: annotations.get(name) or "" for name in (DELETION_CONFIRMED, CONFIRMED_DATA)})


def note_questions(outcomes: Iterable[FinalStatus]) -> Iterator[str]:
    if asking := [f"{outcome.kind} {outcome.path}" for outcome in outcomes if outcome.asks]:
        yield f"the operator asks for a confirmation before it deletes {list_first(asking)}"


def with_lost_manifests(catalog: Catalog, outcomes: Sequence[FinalStatus], wanted: Iterable[Raw]) -> list[FinalStatus]:
    """Reports a wanted object as a problem if it is deleted with its owner. No later apply can make it Ready."""
    gone = {(outcome.kind, outcome.path) for outcome in outcomes if outcome.done and outcome.goal == "gone"}
    messages = {}
    for item in (item for item in wanted if (item["kind"], path_name(item)) in gone):
        references = named_references(catalog[item["kind"]], item.get("spec") or {}, item["metadata"]["namespace"])
        targets = ((field.to.kind, f"{ref.namespace}/{ref.name}") for field, ref in references if field.to)
        if owners := [" ".join(target) for target in targets if target in gone]:
            text = f"It is deleted together with {list_first(owners)}, although its manifest remains"
            messages[item["kind"], path_name(item)] = Message(f"{text}. Keep both manifests, or remove both")
    return [
        outcome._replace(phase=Phase.DELETED, done=False, goal="Ready", message=message)
        if (message := messages.get((outcome.kind, outcome.path)))
        else outcome
        for outcome in outcomes
    ]
