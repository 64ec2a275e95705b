"""Reads the Components that may take over dropped objects."""

from collections.abc import Collection, Mapping
from itertools import starmap

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.controllers.handover.held_components import describe_needs, read_held_components
from hooks.component.controllers.handover.offers import read_peer
from hooks.component.controllers.ports import Ports
from hooks.component.engine.decide.handover.progress import needed_objects, recorded_objects, unwritten_entries
from hooks.component.engine.decide.handover.takers import Takers, find_claims, find_peers, has_unwritten_child
from hooks.component.model.component import Component
from hooks.component.model.dependencies import qualified_source
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.keys import component_key_of
from hooks.component.model.kinds import COMPONENT_KIND, SECRET
from hooks.component.render.manifest_search import find_manifests, normal_folder, read_documents
from hooks.component.sources.source import FetchedSource


class TakerReader:
    """Reads the takers for one pass of a giver. `source` is the version that the pass applies."""

    def __init__(self, giver: Component, source: FetchedSource, ports: Ports) -> None:
        self._giver = giver
        self._source = source
        self._ports = ports
        self._found: Takers | None = None
        self._claimants: dict[Key, Raw] = {}

    async def read(self, dropped: Mapping[Key, Raw]) -> Takers:
        """Lists the Components once in a pass. The first call has all dropped objects, because passes only delete."""
        if self._found is None:
            self._found = await self._read(dropped)
        return self._found

    async def wake_claimants(self) -> None:
        """Tells them that the stored status offers the objects. They may have reported a conflict before."""
        if self._found and self._claimants:
            offered = sorted(item.key for item in self._giver.status.inventory if not item.is_needed)
            await self._ports.labels.wake_if_possible(self._claimants.values(), (self._giver.uid, offered))

    async def _read(self, dropped: Mapping[Key, Raw]) -> Takers:
        artifact = self._source.status.artifact
        search = self._ports.search
        components = await search.list_scope(search.dependency_scope(self._giver.namespace))
        peers = find_peers(self._giver.raw, components, artifact.digest if artifact else None)
        passwords = frozenset(key for key in dropped if _may_be_password(key, self._giver.raw))
        takers = Takers({}, tuple(map(component_key_of, peers.reading)), peers.has_other_sources, passwords=passwords)
        if peers.late:
            takers = takers._replace(for_late=_describe_wait(peers.late[0]))
        held = await read_held_components(self._giver, dropped, components, self._ports)
        if not (held or peers.undecided or any(map(unwritten_entries, peers.all))):
            return takers
        contents = {key: await self._read_contents(key, live) for key, live in dropped.items()}
        passwords |= {key for key, parts in contents.items() if any(starmap(_may_be_password, parts.items()))}
        source = qualified_source(self._giver.raw)
        used_folders = {_folder_of(raw) for raw in components if qualified_source(raw) == source}
        claims = describe_needs(self._giver, held, contents, dropped, self._ports.clock.now())
        possible: dict[Key, str] = {}
        with_data = [key for key, parts in contents.items() if any(map(_may_be_data, parts))]
        for peer in peers.undecided:
            reason = _describe_wait(peer)
            wanted = contents if peer in peers.creating else await self._search_files(contents, peer, used_folders)
            claims |= dict.fromkeys(wanted, reason)
            possible |= dict.fromkeys((*with_data, *passwords), reason)
        for key, part, peer in find_claims(contents, peers.all):
            self._claimants[component_key_of(peer)] = peer
            claims[key] = f"until {'it' if part == key else part} has moved to {component_key_of(peer)}"
        return takers._replace(claims=claims, possible=possible, passwords=passwords)

    async def _read_contents(self, key: Key, live: Raw) -> dict[Key, Raw]:
        """Returns the key, and for a child Component those of all objects below it, each with its Component."""
        contents, pending = {key: self._giver.raw}, [live] if key[:2] == COMPONENT_KIND else []
        while pending:
            holder = pending.pop()
            for part in recorded_objects(holder) - contents.keys():
                contents[part] = holder
                if part[:2] == COMPONENT_KIND and (child := await read_peer(self._giver, part, self._ports)):
                    pending.append(child)
        return contents

    async def _search_files(
        self, contents: Mapping[Key, Collection[Key]], peer: Raw, used_folders: Collection[str]
    ) -> list[Key]:
        """Returns the dropped objects that an undecided peer may take, as far as its files show that.

        A manifest does not count if the peer has an object of that kind and name itself, in any Namespace.
        """
        files, folder = self._source.files, _folder_of(peer)
        documents = read_documents(files, folder, used_folders, adds_unused=has_unwritten_child(peer))
        found = find_manifests((part for parts in contents.values() for part in parts), documents)
        if found:
            live = await read_peer(self._giver, component_key_of(peer), self._ports)
            own = {(key.kind, key.name) for key in needed_objects(live or {})}
            found = {key for key in found if (key.kind, key.name) not in own}
        return [key for key, parts in contents.items() if not found.isdisjoint(parts)]


def _describe_wait(peer: Raw) -> str:
    return f"until {component_key_of(peer)} has applied this source, which may move it there"


def _may_be_password(key: Key, component: Raw) -> bool:
    """Only a Component whose templates have generated values has the fingerprint of their key."""
    return key[:2] == SECRET and bool(dig(component, "status", "keyFingerprint"))


def _may_be_data(key: Key) -> bool:
    """A child Component counts only by the objects below it."""
    return key[:2] != COMPONENT_KIND and may_hold_data(key)


def _folder_of(component: Raw) -> str:
    return normal_folder(dig(component, "spec", "path"))
