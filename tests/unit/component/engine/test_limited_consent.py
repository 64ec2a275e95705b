"""A confirmation with a list deletes only the listed data, and its list is passed on before any deletion."""

import pytest

from hooks.common.kube_types.confirmed_data import ConfirmedData, Identity
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.tool_keys import CONFIRMED_DATA, DELETION_CONFIRMED
from hooks.component.engine.decide.pruning.consent import (
    annotate_after_deletion,
    annotate_before_deletion,
    unlisted_tokens,
)
from hooks.component.engine.decide.pruning.inventory_verdicts import decide_deletions, find_mounting
from hooks.component.engine.decide.pruning.keep_or_delete import DeleteReason, Verdict, consent_token, decide_deletion
from hooks.component.engine.decide.rules import UPGRADE
from hooks.component.engine.decide.steps import RelatedState
from hooks.component.engine.observe.ownership import OwnedPvcs
from hooks.component.engine.observe.relations import Relatives
from hooks.component.model.confirmation import deletion_confirmation, find_deletion_limit
from hooks.component.model.names import CONFIRM
from tests.unit.component.engine.deletions import (
    CONFIRM_PRUNING,
    GATED,
    PVC,
    by_key,
    component,
    inventory,
    live,
    policies,
    record,
    snapshot,
)

VOLUME, WIDGET, CHILD = live(PVC, "volume"), live("Widget"), live("Component", "child")
ORPHANED, ADOPTED = {"x.io/orphaned": "true"}, {"x.io/adopted": "true"}
OWNS_VOLUME = OwnedPvcs((VOLUME,))


def server(annotations=None, **fields):
    return live("Server", "server", annotations, **fields)


def database(annotations=None, **fields):
    return live("Database", "database", annotations, spec={"server": "server"}, **fields)


def listing(*objects):
    return ConfirmedData(frozenset(Identity.of(obj).entry for obj in objects))


def confirmed(*objects, shown):
    """Returns the policies after `confirm` has answered for the objects."""
    return policies(confirms_pruning=True, tokens=frozenset(map(consent_token, objects)), token_limit=shown)


def decide(*dropped, outside=(), **fields):
    related = RelatedState(relatives=Relatives(by_key(outside)))
    return decide_deletions(inventory(dropped), snapshot(dropped, related=related, **fields))


def verdicts(deletions):
    return {key.name: deletion.verdict for key, deletion in deletions.objects.items()}


@pytest.mark.parametrize(
    ("shown", "unlisted"),
    [(None, []), (listing(WIDGET, VOLUME), []), (listing(WIDGET), ["volume"]), (listing(VOLUME), ["a"])],
)
def test_an_owner_of_volumes_is_deleted_or_created_again_only_if_the_list_has_them_all(shown, unlisted):
    rules = confirmed(WIDGET, shown=shown)
    pruned = decide(WIDGET, policies=rules, owned_pvcs={Key.of(WIDGET): OWNS_VOLUME}).objects[Key.of(WIDGET)]
    others = [
        decide_deletion(reason, record(WIDGET), WIDGET, rules, WIDGET, OWNS_VOLUME)
        for reason in (DeleteReason.RECREATE, DeleteReason.PURGE)
    ]
    for deletion in (pruned, *others):
        assert [identity.key.name for identity in deletion.unlisted] == unlisted
        assert deletion.verdict is (Verdict.AFTER_CONSENT if unlisted else Verdict.YES)


def test_a_list_does_not_limit_a_pruning_that_needs_no_consent():
    rules = policies(tokens=frozenset({consent_token(WIDGET)}), token_limit=listing())
    assert verdicts(decide(VOLUME, policies=rules)) == {"volume": Verdict.YES}


def test_the_deletion_of_a_component_asks_only_about_unlisted_data():
    logs, started = live(PVC, "logs"), live(PVC, "started", deleting=True)
    rules = policies(deletion_limit=listing(VOLUME))
    found = decide(VOLUME, logs, started, CHILD, live("ConfigMap"), policies=rules, deleting=True)
    assert [key.name for key, deletion in found.objects.items() if deletion.unlisted] == ["logs"]


def test_an_answer_to_the_second_question_adds_to_the_list_of_the_deletion():
    rules = confirmed(WIDGET, shown=listing(VOLUME))._replace(deletion_limit=listing(WIDGET))
    found = decide(WIDGET, policies=rules, deleting=True, owned_pvcs={Key.of(WIDGET): OWNS_VOLUME})
    assert verdicts(found) == {"a": Verdict.YES}


def test_an_unlisted_part_keeps_its_parent():
    part = database(owner=None)
    found = decide(server(), outside=[part], policies=confirmed(server(), shown=listing(server())))
    assert found.objects[Key.of(server())].unlisted == (Identity.of(part),)
    assert not found.parts


@pytest.mark.parametrize(
    ("own", "inherited", "limit"),
    [
        ("", None, None),
        ("", listing(WIDGET), listing(WIDGET)),
        ("{delete}", listing(WIDGET), None),
        ("{delete},{list}", None, listing(VOLUME)),
        ("{delete},{list}", listing(WIDGET), listing(VOLUME, WIDGET)),
        ("{list}", listing(WIDGET), listing(VOLUME, WIDGET)),
        ("{list}", None, None),
    ],
)
def test_the_limit_of_a_deletion_comes_from_its_own_answer_and_from_its_parent(own, inherited, limit):
    annotations = {CONFIRM: own.format(delete=deletion_confirmation(component()).token, list=listing(VOLUME).word)}
    if inherited:
        annotations[CONFIRMED_DATA] = inherited.as_annotation("uid-app")
    assert find_deletion_limit(component(annotations=annotations, deletionTimestamp="2026-01-01T00:00:00Z")) == limit
    assert find_deletion_limit(component(annotations=annotations)) is None


@pytest.mark.parametrize(("obj", "gets_all"), [(CHILD, True), (server(), True), (database(), False)])
def test_the_list_is_passed_on_before_the_deletion_and_the_consent_after_it(obj, gets_all):
    uid, rules = obj["metadata"]["uid"], confirmed(obj, shown=listing(obj, VOLUME))
    passed = {CONFIRMED_DATA: (listing(obj, VOLUME) if gets_all else listing(obj)).as_annotation(uid)}
    assert annotate_before_deletion(obj, rules, expected=None) == passed
    assert annotate_after_deletion(obj, rules) == passed | {DELETION_CONFIRMED: uid}


@pytest.mark.parametrize("obj", [VOLUME, WIDGET])
def test_an_object_whose_operator_does_not_ask_gets_no_annotation(obj):
    rules = confirmed(obj, shown=listing(obj))
    assert annotate_before_deletion(obj, rules, expected=listing()) == annotate_after_deletion(obj, rules) == {}


def test_an_object_keeps_its_own_entries_unless_the_consent_has_no_list():
    obj = server({CONFIRMED_DATA: listing(VOLUME).as_annotation("uid-server")})
    passed = annotate_after_deletion(obj, confirmed(obj, shown=listing(obj)))
    assert passed[CONFIRMED_DATA] == listing(obj, VOLUME).as_annotation("uid-server")
    assert annotate_after_deletion(obj, confirmed(obj, shown=None))[CONFIRMED_DATA] is None
    assert annotate_before_deletion(obj, policies(), expected=None) == {CONFIRMED_DATA: None}
    assert annotate_after_deletion(obj, policies()) == {}


def test_an_object_that_nobody_was_asked_about_may_destroy_nothing():
    empty = {CONFIRMED_DATA: listing().as_annotation("uid-server")}
    assert annotate_before_deletion(server(), policies(), expected=listing()) == empty


def test_a_question_names_only_as_much_unlisted_data_as_fits():
    tokens = unlisted_tokens(Identity.of(live(PVC, f"volume-{number}")) for number in range(100))
    assert 5 < len(tokens) < 15


@pytest.mark.parametrize(
    ("dropped", "outside", "harmless"),
    [
        pytest.param([database(ORPHANED)], [], {"database"}, id="its own policy"),
        pytest.param([server(ORPHANED), database()], [], {"server", "database"}, id="that of its parent"),
        pytest.param([server(ORPHANED)], [database(owner=None)], {"server"}, id="its parts are kept too"),
        pytest.param([server(ADOPTED)], [], {"server"}, id="adopted"),
        pytest.param([server(ADOPTED), database()], [], set(), id="adopted, and its part is destroyed"),
        pytest.param([server(ADOPTED)], [database(owner=None)], set(), id="adopted, and it would lose a part"),
        pytest.param([server(ADOPTED)], [database({"x.io/paused": "true"}, owner=None)], set(), id="an obstacle"),
        pytest.param([server(), database()], [], set(), id="nothing is kept"),
    ],
)
def test_nothing_asks_about_a_resource_that_is_kept_anyway(dropped, outside, harmless):
    found = decide(*dropped, outside=outside, policies=policies(confirms_pruning=True))
    assert {name for name, verdict in verdicts(found).items() if verdict is not Verdict.AFTER_CONSENT} == harmless
    assert {key.name for key in found.harmless} == harmless


@pytest.mark.parametrize(
    ("annotations", "pvcs", "rules"),
    [(CONFIRM_PRUNING, None, UPGRADE), ({}, OWNS_VOLUME, UPGRADE), ({}, None, GATED)],
    ids=["its annotation asks", "it owns a volume", "the operation is gated"],
)
def test_an_object_with_a_kept_resource_still_asks_for_other_reasons(annotations, pvcs, rules):
    obj = database(ORPHANED | annotations)
    settings = policies(confirms_pruning=True, rules=rules)
    found = decide(obj, policies=settings, owned_pvcs={Key.of(obj): pvcs} if pvcs else {})
    assert verdicts(found) == {"database": Verdict.AFTER_CONSENT}


def mounting(kind="Deployment", claim="volume", replicas=1, **metadata):
    pod = {"volumes": [{"persistentVolumeClaim": {"claimName": claim}}]}
    workload = live(kind, "web", spec={"replicas": replicas, "template": {"spec": pod}})
    workload["metadata"] |= metadata
    return workload


@pytest.mark.parametrize(
    ("workload", "is_mounted"),
    [
        (mounting(), True),
        (mounting("Job"), False),
        (mounting(claim="other"), False),
        (mounting(replicas=0), False),
        (mounting(namespace="other"), False),
    ],
)
def test_only_a_running_workload_keeps_an_answer_from_taking_effect(workload, is_mounted):
    found = find_mounting(Key.of(VOLUME), snapshot([VOLUME], [workload]))
    assert found == (Key.of(workload) if is_mounted else None)
