"""The search for the objects outside the inventory that a deletion would harm."""

import pytest

from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.relatives import read_relatives
from hooks.component.model.owners import owner_id
from tests.unit.component.engine.deletions import KINDS, by_key, component, live, record
from tests.unit.component.engine.prepared_cluster import BUILT_IN, FORBIDDEN, SERVED, UNAVAILABLE, PreparedCluster
from tests.unit.component.stores.prepared_stores import REMOTE

GRANDCHILD, TAKER = owner_id("cluster", "home", "grandchild"), owner_id("cluster", "home", "taker")
NETWORK = live("Network", owner=GRANDCHILD)
USER = live("Server", spec={"network": "a"}, owner=None, namespace="away")


class Account(PreparedCluster):
    """The client of a ServiceAccount, or without `operator`, that of the operator."""

    def __init__(self, failure=None, operator=None):
        super().__init__(USER, failures={"list Server": failure})
        self.transport = object()
        self.operator = operator

    def as_itself(self):
        return self.operator or self


async def read(obj, client, served=SERVED):
    return await read_relatives(by_key([obj]), KINDS, ApiAccess(served, client))


@pytest.mark.parametrize(
    ("for_account", "for_operator", "is_found"),
    [(FORBIDDEN, None, True), (None, FORBIDDEN, True), (FORBIDDEN, FORBIDDEN, False)],
)
async def test_a_user_is_found_with_either_identity_or_its_kind_counts_as_unread(for_account, for_operator, is_found):
    relatives = await read(NETWORK, Account(for_account, Account(for_operator)))
    assert (Key.of(USER) in relatives.objects) == is_found
    assert relatives.unread == ({} if is_found else {("x.io", "Server"): frozenset()})


async def test_an_outage_does_not_show_that_an_object_has_no_users():
    with pytest.raises(RequestFailed):
        await read(NETWORK, Account(UNAVAILABLE))
    with pytest.raises(RequestFailed):
        await read(NETWORK, Account(), ApiResources(BUILT_IN, unavailable=frozenset({"x.io"})))


@pytest.mark.parametrize(
    ("policy", "spec", "is_deleted"),
    [
        ("Delete", {}, True),
        ("OrphanOnApply", {}, True),
        ("OrphanOnDelete", {}, False),
        ("Delete", {"deletePolicy": "Orphan"}, False),
        ("Delete", REMOTE, False),
    ],
)
async def test_the_objects_of_a_grandchild_are_checked_if_they_would_be_deleted_here(policy, spec, is_deleted):
    grandchild = component(record(NETWORK, deletePolicy=policy), spec=spec, name="grandchild").raw
    child = component(record(grandchild), name="child").raw
    relatives = await read(child, PreparedCluster(grandchild, NETWORK, USER))
    assert (Key.of(NETWORK) in relatives.members) == is_deleted
    assert relatives.objects.keys() == ({Key.of(NETWORK), Key.of(USER)} if is_deleted else set())


@pytest.mark.parametrize("taken", ["Network", "Component"])
async def test_what_another_component_has_taken_is_not_deleted_with_the_child_that_still_records_it(taken):
    network = live("Network", owner=TAKER) if taken == "Network" else NETWORK
    grandchild = component(record(network), name="grandchild", **(TAKER.metadata if taken == "Component" else {})).raw
    child = component(record(grandchild), name="child").raw
    relatives = await read(child, PreparedCluster(grandchild, network, USER))
    assert relatives.members.keys() == ({Key.of(grandchild)} if taken == "Network" else set())


@pytest.mark.parametrize("names", [("grandchild", "taker"), ("taker", "grandchild")])
async def test_an_object_that_two_children_record_is_deleted_with_its_owner(names):
    network = live("Network", owner=TAKER)
    inner = {name: component(record(network), name=name).raw for name in names}
    child = component(*map(record, inner.values()), name="child").raw
    relatives = await read(child, PreparedCluster(*inner.values(), network))
    assert relatives.members[Key.of(network)] == Key.of(inner["taker"])


async def test_the_search_ends_at_a_component_that_records_itself():
    grandchild = component(record(component(name="grandchild").raw), name="grandchild").raw
    child = component(record(grandchild), name="child").raw
    relatives = await read(child, PreparedCluster(grandchild))
    assert relatives.members == {Key.of(grandchild): Key.of(child)}
