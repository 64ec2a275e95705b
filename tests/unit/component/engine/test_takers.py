"""Which Components a pruning waits for, and which objects it keeps for them."""

from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.handover.offers import OFFER_TIME, PATIENCE
from hooks.component.engine.decide.handover.takers import (
    Takers,
    find_claims,
    find_peers,
    peer_summary,
    without_replaced,
)
from hooks.component.engine.decide.steps import DEFAULT_POLICIES
from hooks.component.model.keys import component_key, entry_of
from hooks.component.model.names import DROPPED
from hooks.component.model.owners import owner_id
from hooks.component.render.manifest_search import find_manifests, read_documents
from tests.unit.component.engine.deletions import NOW, PVC, deleted_names, live, record
from tests.unit.component.engine.pruning_plans import prune

SOURCE = {"sourceRef": {"fluxGitRepository": {"name": "repo", "namespace": "home"}}}
OTHER_SOURCE = {"sourceRef": {"blueprint": {"name": "files"}}}
RENDERED = {
    "observedGeneration": 1,
    "lastAttemptedDigest": "commit",
    "processingDigest": "inputs",
    "operation": {"processingDigest": "inputs"},
    "state": "Ready",
}
UNREAD, UNRENDERED = {"lastAttemptedDigest": "earlier"}, {"processingDigest": "new"}
ROOT = owner_id("c1", "home", "root")
DATA = Key.of(live(PVC, "data"))


def peer(name="peer", spec=None, status=None, owner=None, **metadata):
    spec, status = SOURCE | (spec or {}), RENDERED | (status or {})
    return peer_summary("", live("Component", name, spec=spec, status=status, owner=owner, generation=1, **metadata))


def scheduled(obj):
    return {"inventory": [record(obj, since=None, phase="ScheduledForApplication").model_dump(mode="json")]}


GIVER = peer("app", owner=ROOT)


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (peer(), "decided"),
        (peer(status=UNREAD), "reading"),
        (peer(status=UNRENDERED), "reading"),
        (peer(status={"observedGeneration": 0}), "reading"),
        (peer(status={"conditions": [{"type": "Ready", "reason": "Restarting"}]}), "reading"),
        (peer(status=scheduled(live("Component"))), "creating"),
        (peer(status=scheduled(live("ConfigMap"))), "decided"),
        (peer(status=UNREAD | {"state": "Error"}), "reading"),
        (peer(status=UNRENDERED | {"state": "Error"}), "stuck"),
        (peer(status=UNRENDERED | {"state": "Pending", "pendingChange": UNRENDERED}), "stuck"),
        (peer(status=UNRENDERED | {"pendingChange": UNRENDERED | {"added": []}}), "decided"),
        (peer(status=UNRENDERED | {"pendingChange": {"processingDigest": "old", "added": []}}), "reading"),
        (peer(spec={"suspend": True}, status=UNREAD), "stuck"),
        (peer(spec={"revision": "v1"}, status=UNREAD), "decided"),
        (peer(spec=OTHER_SOURCE, status=UNREAD), "decided"),
        (peer(status=UNREAD, namespace="away"), "reading"),
        (peer(spec=OTHER_SOURCE, namespace="away"), "no peer"),
        (peer(spec=OTHER_SOURCE, namespace="away", owner=ROOT), "decided"),
        (peer(spec={"kubeConfig": {"secretRef": {"name": "remote"}}}), "no peer"),
        (peer(deleting=True), "no peer"),
        (peer(labels={DROPPED: "true"}), "no peer"),
        (peer(owner=owner_id("c1", "home", "leaving")), "no peer"),
        (GIVER, "no peer"),
    ],
)
def test_how_far_a_peer_is_with_the_commit(other, expected):
    peers = find_peers(GIVER, [other, peer("leaving", labels={DROPPED: "true"})], "commit")
    states = {"reading": peers.reading, "creating": peers.creating, "stuck": peers.undecided, "decided": peers.all}
    assert next((state for state, found in states.items() if found), "no peer") == expected


def parent(revision, phase="Ready", **status):
    """Returns the parent of `peer` in its revision 2. It has changed the child in `revision`."""
    child = record(live("Component", "peer"), since=None, phase=phase, changedIn=revision).model_dump(mode="json")
    return peer("root", status={"inventory": [child], "revision": 2} | status)


BROKEN = peer(status=UNRENDERED | {"state": "Error"})


@pytest.mark.parametrize(
    ("others", "late"),
    [
        ([peer(status=UNREAD)], ["peer"]),
        ([BROKEN, parent(1)], []),
        ([BROKEN, parent(2)], ["peer"]),
        ([peer(spec={"suspend": True}, status=UNREAD), parent(2)], []),
        ([peer(spec={"suspend": True}, status={"operation": {}, "state": "Pending"}), parent(2)], ["peer"]),
        ([parent(1, "ScheduledForApplication", state="Error")], []),
        ([parent(2, "ScheduledForApplication", state="Error")], ["root"]),
    ],
)
def test_a_peer_is_late_unless_it_was_interrupted_or_fails_with_an_older_spec(others, late):
    assert [raw["metadata"]["name"] for raw in find_peers(GIVER, others, "commit").late] == late


@pytest.mark.parametrize(
    ("giver_changed_in", "phase", "status", "late"),
    [
        (2, "Ready", UNRENDERED, ["peer"]),
        (2, "ScheduledForApplication", {}, ["root"]),
        (2, "Ready", {}, []),
        (2, "Ready", UNRENDERED | {"appliedGeneration": 1}, []),
        (1, "ScheduledForApplication", UNRENDERED, []),
    ],
)
def test_a_sibling_with_another_source_is_late_if_it_has_changed_with_the_giver(giver_changed_in, phase, status, late):
    root = parent(2, phase) | {"spec": OTHER_SOURCE}
    root["status"]["inventory"].append(root["status"]["inventory"][0] | {"name": "app", "changedIn": giver_changed_in})
    root["status"]["inventory"][1]["phase"] = "Ready"
    peers = find_peers(GIVER, [root, peer(spec=OTHER_SOURCE, status=status, owner=ROOT)], "commit")
    assert [raw["metadata"]["name"] for raw in peers.late] == late


def test_a_pinned_giver_waits_only_for_the_same_pin_and_for_a_parent_that_may_give_it():
    giver = peer("app", {"revision": "v1"})
    assert not find_peers(giver, [peer(status=UNREAD)], "commit").undecided
    assert not find_peers(giver, [peer(spec={"revision": "v2"}, status=UNREAD)], "commit").undecided
    assert find_peers(giver, [peer(spec={"revision": "v1"}, status=UNREAD)], "commit").reading
    assert find_peers(giver, [peer(status=scheduled(live("Component")))], "another commit").creating


def test_secrets_of_the_same_name_in_two_namespaces_are_two_clusters():
    remote = {"kubeConfig": {"secretRef": {"name": "remote"}}}
    others = [peer("near", remote), peer("far", remote, namespace="away")]
    assert find_peers(peer("app", remote), others, "commit").all == others[:1]


@pytest.mark.parametrize(
    ("other", "has_other_sources"),
    [
        (peer(spec=OTHER_SOURCE, owner=ROOT), True),
        (peer("root", OTHER_SOURCE), True),
        (peer(spec=OTHER_SOURCE, owner=owner_id("c1", "home", "app")), True),
        (peer(spec=OTHER_SOURCE), False),
        (peer(owner=ROOT), False),
    ],
)
def test_only_the_other_source_of_a_relative_delays_a_pruning(other, has_other_sources):
    assert find_peers(GIVER, [other], "commit").has_other_sources == has_other_sources


@pytest.mark.parametrize(
    "status", [scheduled(live(PVC, "data")), {"pendingChange": {"processingDigest": "old", "added": [entry_of(DATA)]}}]
)
def test_a_claim_of_an_object_below_a_child_keeps_the_child(status):
    child, other, claimant = Key.of(live("Component")), DATA._replace(namespace="away"), peer(status=status)
    assert list(find_claims({child: {child, DATA}, other: {other}}, [peer(), claimant])) == [(child, DATA, claimant)]


def test_only_a_generated_object_with_a_successor_cannot_be_moving():
    names = ("a-b2g6k7h9tm", "b-b2g6k7h9tm", "a-production")
    dropped = [*(Key.of(live("ConfigMap", name)) for name in names), Key.of(live("Job", names[0]))]
    needed = [Key.of(live(kind, "a-c4d5f8m2kb")) for kind in ("ConfigMap", "Job")]
    assert without_replaced(dropped, needed) == dropped[1:]


READING = Takers(reading=(component_key("home", "peer"),))


@pytest.mark.parametrize(
    ("kind", "takers", "wait"),
    [
        ("ConfigMap", READING, PATIENCE),
        ("Deployment", Takers(has_other_sources=True), OFFER_TIME),
        (PVC, Takers(), OFFER_TIME),
        ("Secret", Takers(passwords=frozenset({Key.of(live("Secret"))})), OFFER_TIME),
        ("Secret", Takers(), timedelta()),
        ("Deployment", Takers(), timedelta()),
        ("Component", Takers(), OFFER_TIME),
    ],
)
def test_how_long_a_dropped_object_is_offered(kind, takers, wait):
    def plan_after(age):
        return prune(live(kind), records=[record(live(kind), since=NOW - age)], takers=takers)

    assert deleted_names(plan_after(wait)) == ["a"]
    if wait:
        earlier = plan_after(wait - timedelta(seconds=1))
        assert (earlier.steps, earlier.retry_at > NOW) == ((), True)


def test_the_wait_for_a_reader_begins_again_with_each_commit():
    dropped = record(live("ConfigMap"), since=NOW - 10 * PATIENCE)
    assert deleted_names(prune(live("ConfigMap"), records=[dropped], takers=READING, upgraded_at=NOW)) == []


def test_the_advice_to_keep_data_includes_a_secret_that_waits_for_a_taker():
    secret = live("Secret", "login")
    policies = DEFAULT_POLICIES._replace(confirms_pruning=True)
    takers = Takers(for_late="until it is taken")
    assert "keep:Secret/home/login" in str(prune(live(PVC, "data"), secret, takers=takers, policies=policies).consent)


def test_a_claimed_object_keeps_its_namespace_and_does_not_keep_the_component_from_being_ready():
    dropped = live(PVC, "data"), live("Namespace", "home"), live("ConfigMap", "other")
    takers = Takers({DATA: "until it is taken"})
    assert deleted_names(prune(*dropped, takers=takers)) == ["other"]
    assert prune(*dropped[:2], takers=takers).done


FILES = {
    "peer/a.yaml": "kind: Component\nspec: {path: ./new/}\n---\nkind: Secret\nname: data",
    "new/a.json": b'{"kind": "ConfigMap", "metadata": {"name": "below"}}',
    "unused/a.yml": "kind: ConfigMap\nname: unused",
    "giver/a.yaml": "kind: ConfigMap\nname: own",
    "peer/b.yaml": "kind: ConfigMap\nname: data-2\nclaimName: data",
    "peer/notes.md": "kind: ConfigMap\nname: own",
}


@pytest.mark.parametrize(
    ("folder", "adds_unused", "names"),
    [("peer", False, {"below"}), ("peer", True, {"below", "unused"}), ("mistyped", False, {"below", "unused"})],
)
def test_which_files_may_belong_to_a_peer(folder, adds_unused, names):
    keys = [Key.of(live("ConfigMap", name)) for name in ("data", "below", "unused", "own")]
    documents = read_documents(FILES, folder, {"giver", ""}, adds_unused=adds_unused)
    assert {key.name for key in find_manifests(keys, documents)} == names
