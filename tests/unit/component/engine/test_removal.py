"""What the relations between objects keep, delay or block when a Component deletes objects."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.pruning.inventory_verdicts import find_verdicts
from hooks.component.engine.decide.pruning.keep_or_delete import consent_token
from hooks.component.engine.decide.pruning.related_objects import Problem, Removal, plan_removal
from hooks.component.engine.decide.rules import ROLLBACK
from hooks.component.engine.decide.steps import RelatedState
from hooks.component.engine.observe.relations import Relatives
from hooks.component.model.names import DELETE_POLICY, OWNER_ID
from tests.unit.component.engine.deletions import (
    CONFIRM_PRUNING,
    CONTROLLED,
    DELETE,
    KEEP,
    OTHER,
    OURS,
    PROTECTED,
    by_key,
    inventory,
    live,
    policies,
    record,
    snapshot,
)

ORPHANED = {"x.io/orphaned": "true"}
ADOPTED = {"x.io/adopted": "true"}  # the resource is orphaned, but its parts are not
RELEASED = {"x.io/allow-delete": "database"}
PROJECT = live("Project", "project")
NETWORK = live("Network", "net", spec={"project": "project"})
SUBNET = live("Subnet", "subnet", spec={"network": "net"})
SECRET = live("Secret", "password")
CHILD = live("Component", "child")


def server(annotations=None, **fields):
    spec = {"project": "project", "network": "net", "secret": "password"}
    return live("Server", "server", annotations, spec=spec, **fields)


def database(annotations=None, name="database", **fields):
    return live("Database", name, annotations, spec={"server": "server"}, **fields)


def remove(*dropped, needed=(), records=(), outside=(), relatives=None, **fields):
    """Plans the removal of the dropped objects. The `outside` objects are not in the inventory."""
    related = RelatedState(relatives=Relatives(by_key(outside), **(relatives or {})))
    state = snapshot(dropped, needed, related=related, **fields)
    items = inventory(dropped, needed, records)
    verdicts = find_verdicts([item for item in items.values() if not item.is_needed], state)
    return plan_removal(verdicts, items, state)


def names(keys):
    return {key.name for key in keys}


def obstacles(removal):
    return {found.key.name: found.problem for found in removal.obstacles}


def confirming(token):
    return policies(tokens=frozenset({token}))


def test_objects_that_are_deleted_together_do_not_hinder_each_other():
    assert remove(PROJECT, NETWORK, SUBNET, SECRET, server(), database()) == Removal()


# What is kept


def test_a_kept_object_keeps_its_parent_its_contents_and_all_of_what_it_uses():
    unused = live("Network", "unused", spec={"project": "project"})
    removal = remove(PROJECT, NETWORK, SUBNET, SECRET, unused, server(KEEP), database())
    assert names(removal.kept) == {"project", "net", "subnet", "password", "database"}


def test_a_parent_is_kept_without_its_other_contents_in_every_pass():
    objects = (server(), database(KEEP), database(name="sibling"))
    assert names(remove(*objects).kept) == {"server"}
    assert names(remove(*objects, records=[record(server(), deletePolicy="Orphan", keptFor="database")]).kept) == set()


@pytest.mark.parametrize(("annotations", "kept"), [(ORPHANED, {"server", "sibling"}), (ADOPTED, {"server"})])
def test_a_kept_parent_keeps_the_parts_that_it_would_have_orphaned(annotations, kept):
    assert names(remove(server(annotations), database(KEEP), database(name="sibling")).kept) == kept


@pytest.mark.parametrize(
    ("annotations", "token", "kept"),
    [
        ({}, "", {"database"}),
        ({"x.io/allow-delete": "true"}, "", {"database"}),
        ({}, consent_token(server()), {"database"}),
        (RELEASED, "", set()),
        (DELETE, "", set()),
        ({}, consent_token(database()), set()),
    ],
)
def test_the_data_of_a_kept_parent_is_deleted_only_on_request(annotations, token, kept):
    data = database(annotations)
    assert names(remove(data, server(KEEP), policies=confirming(token)).kept) == kept
    assert names(remove(data, needed=[server(KEEP)], policies=confirming(token)).kept) == kept
    assert names(remove(data, outside=[server(owner=OTHER)], policies=confirming(token)).kept) == kept


def test_data_is_deleted_if_its_parent_has_no_keep_policy_or_is_deleted_too():
    assert remove(database(), needed=[server()]) == Removal()
    assert remove(database(), needed=[server(DELETE)]) == Removal()
    assert remove(database(), outside=[server(owner=OTHER, deleting=True)]) == Removal()
    assert remove(database(), server({DELETE_POLICY: "orphan-on-delete"})) == Removal()


def test_data_that_is_kept_or_needed_is_not_left_to_a_foreign_parent():
    outside = [server(owner=OTHER)]
    assert names(remove(database(), outside=outside).released) == {"database"}
    assert remove(live("ConfigMap"), needed=[database()], outside=outside) == Removal()
    kept_part = live("Subnet", "part", KEEP, ownerReferences=[{"uid": "uid-database"}])
    assert names(remove(database(), kept_part, outside=outside).released) == set()


def test_a_kept_object_outside_the_deletion_does_not_keep_parts_without_data():
    assert remove(SUBNET, outside=[live("Network", "net", KEEP, owner=None)]) == Removal()


@pytest.mark.parametrize(
    "user",
    [
        server(KEEP, owner=OTHER),
        server({DELETE_POLICY: "orphan-on-delete"}, owner=None),
        server({OWNER_ID: OURS.text}, owner=None),  # the Component has left it behind
    ],
)
def test_a_kept_object_outside_the_inventory_keeps_what_it_needs(user):
    assert names(remove(PROJECT, NETWORK, outside=[user]).kept) == {"project", "net"}


def test_an_object_keeps_its_contents_only_while_it_moves_to_another_component():
    moving = server(owner=None)
    unmanaged = {Key.of(moving)}
    assert names(remove(moving, database(), NETWORK, unmanaged=unmanaged).kept) == {"database", "net"}
    assert remove(database(), outside=[moving], unmanaged=unmanaged) == Removal()


def test_a_kept_object_of_a_child_component_keeps_its_parts():
    network = live("Network", "net", KEEP, owner=OTHER)
    members = {Key.of(network): Key.of(CHILD)}
    assert names(remove(CHILD, SUBNET, outside=[network], relatives={"members": members}).kept) == {"subnet"}


@pytest.mark.parametrize(("annotations", "orphaned"), [(ORPHANED, {"server", "database"}), (ADOPTED, {"server"})])
def test_a_resource_that_outlives_its_object_keeps_the_resources_that_it_needs(annotations, orphaned):
    removal = remove(PROJECT, NETWORK, SUBNET, SECRET, server(annotations), database())
    assert names(removal.kept) == {"project", "net", "subnet"}
    assert names(removal.orphaned) == orphaned


def test_an_orphaned_project_orphans_its_parts_at_any_depth():
    removal = remove(live("Project", "project", ORPHANED), server(), outside=[database(owner=None)])
    assert names(removal.orphaned) == {"project", "server", "database"}


def test_a_part_is_kept_if_it_would_be_deleted_before_its_orphaned_parent():
    removal = remove(server(ORPHANED), database(), records=[record(database(), deleteOrder=-1)])
    assert "database" in names(removal.kept)


def test_objects_that_own_each_other_are_kept_together():
    first = live("Network", "first", KEEP, ownerReferences=[{"uid": "uid-second"}])
    second = live("Network", "second", ownerReferences=[{"uid": "uid-first"}])
    assert names(remove(first, second).kept) == {"second"}


def test_a_consent_does_not_release_a_part_outside_the_inventory():
    part = server(owner=None)
    removal = remove(live("Project", "project", KEEP), SECRET, outside=[part], policies=confirming(consent_token(part)))
    assert names(removal.kept) == {"password"}


def test_a_recorded_part_is_orphaned_through_a_parent_outside_the_inventory():
    removal = remove(live("Project", "project", ORPHANED), database(), outside=[server(owner=None)])
    assert names(removal.orphaned) == {"project", "server", "database"}


def test_an_orphaned_resource_does_not_keep_an_owner_that_has_handed_over():
    part = database(ORPHANED, ownerReferences=[{"uid": "uid-server"}])
    new = live("Server", "new", {"x.io/moved-from": "server"})
    assert not remove(part, server({"x.io/handed-over": "true"}), needed=[new]).kept


def test_a_moving_parent_that_is_gone_does_not_stop_the_deletion():
    removal = remove(SECRET, database(KEEP), records=[record(server())], unmanaged={Key.of(server())})
    assert removal == Removal()


# Obstacles


@pytest.mark.parametrize(
    ("annotations", "expected"),
    [
        (PROTECTED, {"server": Problem.PROTECTED}),
        ({"x.io/paused": "true"}, {"server": Problem.PAUSED}),
        (PROTECTED | ADOPTED, {"server": Problem.PROTECTED}),
        (PROTECTED | ORPHANED, {}),
    ],
)
def test_a_protected_or_paused_object_is_an_obstacle_unless_it_is_orphaned(annotations, expected):
    assert obstacles(remove(server(annotations))) == expected
    assert obstacles(remove(server(annotations), policies=policies(keeps_history=True))) == expected


def test_a_protection_is_not_ended_by_an_orphaned_parent():
    assert obstacles(remove(server(ORPHANED), database(PROTECTED))) == {"database": Problem.PROTECTED}


def test_the_protection_of_a_namespace_applies_to_its_objects():
    namespace = live("Namespace", "home", PROTECTED, owner=None)
    assert obstacles(remove(server(), outside=[namespace])) == {"server": Problem.PROTECTED}


def test_an_object_that_has_handed_over_is_no_obstacle():
    old = server(PROTECTED | {"x.io/handed-over": "true"})
    new = live("Server", "new", {"x.io/moved-from": "server"})
    assert remove(old, needed=[new], relatives={"unread": {("x.io", "Database"): set()}}) == Removal()


def test_the_data_of_a_protected_parent_is_an_obstacle_until_it_is_released():
    assert obstacles(remove(database(DELETE), needed=[server(PROTECTED)])) == {"database": Problem.IN_PROTECTED}
    assert obstacles(remove(database(RELEASED), needed=[server(PROTECTED)])) == {}
    assert obstacles(remove(database(), needed=[server({"x.io/locked": "true"})])) == {}
    assert obstacles(remove(database(), server(PROTECTED))) == {"server": Problem.PROTECTED}


@pytest.mark.parametrize("target", [PROJECT, NETWORK])
def test_a_remaining_part_or_user_is_an_obstacle(target):
    expected = {"server": Problem.NEEDS}
    assert obstacles(remove(target, needed=[server()])) == expected
    assert obstacles(remove(target, outside=[server(owner=OTHER, ownerReferences=[{"uid": "any"}])])) == expected
    assert obstacles(remove(SECRET, needed=[server()])) == {}


@pytest.mark.parametrize("owner", [OURS, OTHER])
def test_a_part_whose_controller_has_copied_an_owner_label_is_deleted_with_its_parent(owner):
    part = server(owner=owner, ownerReferences=CONTROLLED)
    assert remove(PROJECT, outside=[part]) == Removal(
        parts={Key.of(part)}, deleted_with={Key.of(part): Key.of(PROJECT)}
    )


def test_a_protected_part_outside_the_inventory_is_an_obstacle_at_any_depth():
    outside = [server(owner=None), database(PROTECTED, owner=None)]
    assert obstacles(remove(PROJECT, outside=outside)) == {"database": Problem.PROTECTED}


def test_a_protected_object_of_a_deleted_child_component_is_an_obstacle():
    member = server(PROTECTED, owner=OTHER)
    relatives = {"members": {Key.of(member): Key.of(CHILD)}}
    assert obstacles(remove(CHILD, outside=[member], relatives=relatives)) == {"server": Problem.PROTECTED}
    assert obstacles(remove(SECRET, needed=[CHILD], outside=[member], relatives=relatives)) == {}


@pytest.mark.parametrize(
    ("obj", "unread", "listed_in", "expected"),
    [
        (PROJECT, "Database", {"home"}, {"project": Problem.UNREAD}),
        (NETWORK, "Server", set(), {"net": Problem.UNREAD}),
        (NETWORK, "Subnet", set(), {}),
        (SECRET, "Server", set(), {}),
        (database(), "Server", set(), {"database": Problem.IN_UNREAD}),
        (database(), "Server", {"home"}, {}),
        (database(RELEASED), "Server", set(), {}),
    ],
)
def test_related_data_that_cannot_be_listed_is_an_obstacle(obj, unread, listed_in, expected):
    relatives = {"unread": {("x.io", unread): listed_in}}
    assert obstacles(remove(obj, relatives=relatives)) == expected
    preview = remove(obj, relatives=relatives | {"is_preview": True})
    assert names(preview.unchecked) == set(expected)


def test_the_token_keeps_the_obstacles_with_their_contents_and_needs():
    objects = (server(PROTECTED), database(), NETWORK, live("ConfigMap"))
    removal = remove(*objects, policies=confirming(remove(*objects).token))
    assert names(removal.kept) == {"server", "database", "net"}


def test_the_token_does_not_apply_to_later_objects_of_the_same_names():
    confirmed = confirming(remove(server(PROTECTED), CHILD).token)
    assert not remove(server(PROTECTED), CHILD, SECRET, policies=confirmed).obstacles
    assert remove(server(PROTECTED, uid="later"), CHILD, policies=confirmed).obstacles
    assert remove(server(PROTECTED), live("Component", "child", uid="later"), policies=confirmed).obstacles


def test_an_unproven_user_in_another_namespace_is_not_named():
    spec = {"network": {"name": "net", "namespace": "home"}}
    user = live("Server", "private", owner=None, namespace="away", spec=spec)
    removal = remove(NETWORK, outside=[user])
    assert removal.describe(Key.of(user)) == "a Server of another Namespace"
    assert removal.describe(Key.of(NETWORK)) == "Network home/net"


def test_a_protected_object_is_no_obstacle_while_its_deletion_waits_for_consent():
    assert obstacles(remove(server(PROTECTED | CONFIRM_PRUNING), SECRET)) == {}


@pytest.mark.parametrize("outside", [[], [server(PROTECTED, owner=OTHER, deleting=True)]], ids=["gone", "terminating"])
def test_an_object_of_a_child_component_is_no_obstacle_once_it_is_deleted(outside):
    members = {Key.of(server()): Key.of(CHILD)}
    assert remove(CHILD, outside=outside, relatives={"members": members}) == Removal()


# What waits


def test_a_postponed_object_holds_its_contents_and_what_it_needs():
    assert {"net", "database"} <= names(remove(server(CONFIRM_PRUNING), database(), NETWORK).held)
    assert "net" in names(remove(server(), NETWORK, policies=policies(keeps_history=True)).held)


def test_a_rollback_holds_what_a_needed_object_still_uses():
    assert "password" in names(remove(SECRET, needed=[server()], policies=policies(rules=ROLLBACK)).held)
    assert remove(SECRET, needed=[server()]) == Removal()


def test_a_user_that_another_component_deletes_is_awaited_unless_it_is_protected():
    relatives = {"peers": frozenset({Key.of(server())})}
    assert "net" in names(remove(NETWORK, outside=[server(owner=OTHER)], relatives=relatives).awaited)
    blocked = remove(NETWORK, outside=[server(PROTECTED, owner=OTHER)], relatives=relatives)
    assert obstacles(blocked) == {"server": Problem.NEEDS}


def test_an_orphaned_parent_does_not_wait_until_its_contents_are_deleted():
    relatives = {"peers": frozenset({Key.of(database())})}
    removal = remove(server(ORPHANED), outside=[database(owner=OTHER)], relatives=relatives)
    assert not removal.obstacles
    assert "server" not in names(removal.awaited)


def test_a_kept_parent_does_not_hold_its_other_contents_for_a_consent():
    assert not remove(server(CONFIRM_PRUNING), database(KEEP), database(name="sibling")).held


def test_a_secret_does_not_wait_for_the_deletion_of_another_component():
    relatives = {"peers": frozenset({Key.of(server())})}
    assert remove(SECRET, outside=[server(owner=OTHER)], relatives=relatives) == Removal()


# Several relatives


def test_a_kept_object_keeps_all_its_parents():
    part = database(KEEP, ownerReferences=[{"uid": "uid-owner"}])
    assert names(remove(part, server(), live("Network", "owner")).kept) == {"server", "owner"}


def test_all_data_of_a_remaining_parent_is_kept():
    assert names(remove(database(), database(name="second"), needed=[server(KEEP)]).kept) == {"database", "second"}


def test_each_protected_part_outside_the_inventory_is_an_obstacle():
    parts = [database(PROTECTED, name, owner=None) for name in ("first", "second")]
    assert obstacles(remove(server(), outside=parts)) == {"first": Problem.PROTECTED, "second": Problem.PROTECTED}


def test_each_protected_object_of_a_child_component_is_an_obstacle():
    outside = [live("Server", name, PROTECTED, owner=OTHER) for name in ("first", "second")]
    members = dict.fromkeys(by_key(outside), Key.of(CHILD))
    assert obstacles(remove(CHILD, outside=outside, relatives={"members": members})).keys() == {"first", "second"}


def test_each_remaining_user_of_each_deleted_object_is_an_obstacle():
    assert obstacles(remove(NETWORK, server(), needed=[SUBNET, database()])).keys() == {"subnet", "database"}


def test_each_object_whose_related_data_cannot_be_listed_is_an_obstacle():
    relatives = {"unread": {("x.io", "Subnet"): set(), ("x.io", "Server"): set()}}
    assert obstacles(remove(PROJECT, NETWORK, relatives=relatives)).keys() == {"project", "net"}


def test_each_part_is_kept_that_would_be_deleted_before_its_orphaned_parent():
    parts = (database(), database(name="second"))
    records = [record(part, deleteOrder=-1) for part in parts]
    assert {"database", "second"} <= names(remove(server(ORPHANED), *parts, records=records).kept)


def test_the_token_does_not_apply_to_an_additional_obstacle():
    confirmed = confirming(remove(server(PROTECTED)).token)
    assert remove(server(PROTECTED), live("Server", "web", PROTECTED), policies=confirmed).obstacles


def test_the_token_keeps_the_parts_of_a_protected_object():
    objects = (live("Network", "net", PROTECTED), SUBNET)
    assert names(remove(*objects, policies=confirming(remove(*objects).token)).kept) == {"net", "subnet"}


def test_a_rollback_holds_what_any_needed_object_still_uses():
    assert "password" in names(remove(SECRET, needed=[PROJECT, server()], policies=policies(rules=ROLLBACK)).held)


def test_each_user_that_another_component_deletes_is_awaited():
    networks = [live("Network", name) for name in ("first", "second")]
    users = [live("Server", f"in-{name}", owner=OTHER, spec={"network": name}) for name in ("first", "second")]
    removal = remove(*networks, outside=users, relatives={"peers": frozenset(by_key(users))})
    assert {"first", "second"} <= names(removal.awaited)


def test_none_of_several_unproven_users_in_another_namespace_is_named():
    spec = {"network": {"name": "net", "namespace": "home"}}
    users = [live("Server", name, owner=None, namespace="away", spec=spec) for name in ("first", "second")]
    assert names(remove(NETWORK, outside=users).hidden) == {"first", "second"}


@pytest.mark.parametrize("early", ["first", "second"])
def test_one_early_part_among_several_is_kept_for_its_orphaned_parent(early):
    records = [record(database(name=early), deleteOrder=-1)]
    assert early in names(
        remove(server(ORPHANED), database(name="first"), database(name="second"), records=records).kept
    )


def test_the_token_does_not_apply_if_any_child_component_was_created_again():
    confirmed = confirming(remove(server(PROTECTED), CHILD, live("Component", "second")).token)
    assert remove(server(PROTECTED), CHILD, live("Component", "second", uid="later"), policies=confirmed).obstacles
    assert remove(
        server(PROTECTED), live("Component", "child", uid="later"), live("Component", "second"), policies=confirmed
    ).obstacles
