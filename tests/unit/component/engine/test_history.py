"""Which revisions share an entry of the history, what ends a rollback, and which objects a rollback names."""

from types import SimpleNamespace

import pytest

from hooks.cli.commands.rollback import _select_revision
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.rollback.history import (
    MAX_SHARED_REVISIONS,
    ManifestDigests,
    add_revision,
    comparison_operation,
    existing_removed,
    is_superseded,
    requested_revision,
    rollback_operation,
    surplus_revisions,
    with_rejected,
    with_removed,
    without_rejected,
)
from hooks.component.model.names import HOOK, ROLLBACK
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.revisions import find_revision, valid_entries
from hooks.component.model.status import ConvertedOperation, Revision, Rollback
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import EARLIER, component, live, record
from tests.unit.component.stores.prepared_stores import operation, status

REJECTED = ManifestDigests("bad", "hooks")
UPGRADE = operation(revision=2, digest="inputs", startedAt=EARLIER, takeover={"offset": 4})
REQUESTED = component(annotations={ROLLBACK: "1"}, status={"revision": 3})


def entry(number, objects, **fields):
    defaults = {"manifests": objects, "content": objects, "secret": f"s{number}", "changes": f"change {number}"}
    return Revision(revision=number, **defaults | fields)


def older_entries(versions):
    """Returns a history as an older operator has stored it, with one revision for each letter."""
    return [entry(number, objects, content=None) for number, objects in enumerate(versions, 1)]


def recorded(versions):
    history = ()
    for number, objects in enumerate(versions, 1):
        history = valid_entries(add_revision(history, entry(number, objects)))
    return history


def numbers(history):
    return [(*item.sameAs, item.revision) for item in valid_entries(history)]


def with_history(history, last=None, limit=5):
    fields = status(operation=last or operation(revision=history[-1].revision))
    return component(
        spec={"rollback": {"history": limit}}, status=fields | {"history": [item.model_dump() for item in history]}
    )


@pytest.mark.parametrize(
    ("versions", "expected"), [("ABBB", [(1,), (2, 3, 4)]), ("ABA", [(1,), (2,), (3,)]), ("AABB", [(1, 2), (3, 4)])]
)
def test_only_consecutive_revisions_with_the_same_objects_share_an_entry(versions, expected):
    assert numbers(recorded(versions)) == expected


def test_a_shared_entry_has_the_first_description_and_the_newest_secret():
    history = add_revision([entry(1, "A", readyAt=EARLIER)], entry(2, "A"))
    assert (history[1].changes, history[1].readyAt, history[1].secret) == ("change 1", EARLIER, "s2")
    assert surplus_revisions(with_history(history), history) == [history[0]]  # listed until its Secret is deleted


@pytest.mark.parametrize(
    ("history", "new"),
    [
        ([entry(1, "A")], entry(2, "A", secret=None)),
        ([entry(2, "B"), entry(1, "A")], entry(3, "A")),
        ([entry(2, "B"), entry(1, "A")], entry(3, "B")),
        ([entry(1, "A")], entry(2, "A", content="an object that is written only once differs")),
        ([entry(1, "", content=None)], entry(2, "")),
    ],
)
def test_an_entry_is_not_replaced_if_that_would_lose_something(history, new):
    assert add_revision(history, new) == (*history, new)


def test_a_revision_that_is_stored_again_replaces_its_own_entry():
    assert add_revision([entry(1, "A", secret=None)], entry(1, "A")) == (entry(1, "A"),)
    history = add_revision([entry(1, "A")], entry(1, "B", secret="new"))
    assert (len(history), valid_entries(history)) == (2, [entry(1, "B", secret="new")])


def test_the_duplicates_of_an_older_operator_are_merged_only_with_the_next_revision():
    history = older_entries("ABBBB")
    assert surplus_revisions(with_history(history), history) == []
    history = add_revision(history, entry(6, "C"))
    assert numbers(history) == [(1,), (2, 3, 4, 5), (6,)]
    assert [item.revision for item in surplus_revisions(with_history(history), history)] == [2, 3, 4]
    assert [item.revision for item in surplus_revisions(with_history(history, limit=2), history)] == [1, 2, 3, 4]


def test_a_revision_shares_the_entry_of_an_older_operator_and_ignores_a_replaced_entry():
    assert numbers(add_revision(older_entries("A"), entry(2, "A"))) == [(1, 2)]
    history = [entry(1, "A"), entry(2, "A", secret="replaced"), entry(2, "B")]
    assert numbers(add_revision(history, entry(3, "C"))) == [(1,), (2,), (3,)]


def test_a_number_that_was_merged_away_still_names_its_entry():
    history = add_revision(recorded("AB"), entry(4, "B"))
    assert find_revision(history, 2) is requested_revision("2@now", history) is history[-1]
    assert _select_revision(with_history(history), 2).revision == 4
    assert requested_revision("4", history) is history[-1]
    assert find_revision(history, 3) is None
    assert requested_revision("3", history).endswith("the stored revisions are 1, 4")


def test_a_shared_entry_keeps_its_first_and_its_latest_numbers():
    [shared] = recorded("A" * (MAX_SHARED_REVISIONS + 2))
    assert shared.sameAs == (1, *range(3, MAX_SHARED_REVISIONS + 2))


@pytest.mark.parametrize(
    ("versions", "last", "expected"),
    [
        ("ABBB", None, 1),
        ("ABA", None, 2),
        ("ABB", operation("Objects", revision=4), 3),
        ("ABBC", operation(revision=5, rollback={"to": 3}), 1),
    ],
)
def test_the_command_skips_revisions_with_the_objects_in_use(versions, last, expected):
    assert _select_revision(with_history(older_entries(versions), last), None).revision == expected


def test_the_command_finds_no_earlier_revision_among_duplicates():
    with pytest.raises(CommandError, match="no earlier revision"):
        _select_revision(with_history(older_entries("AA")), None)


def test_the_digests_tell_objects_from_hooks_and_ignore_the_order():
    first, second, hook = live("ConfigMap", "a"), live("ConfigMap", "b"), live("Job", "up", {HOOK: "pre-upgrade"})
    plain = StoredRevision([first, second], (), "home").digests()
    assert StoredRevision([second, first], (), "home").digests() == plain
    assert StoredRevision([first, second], (), "away").digests().objects != plain.objects
    with_hook = StoredRevision([first, second, hook], (), "home").digests()
    assert (with_hook.objects == plain.objects, with_hook.hooks == plain.hooks) == (True, False)


def rolled_back(rejected=REJECTED, failure=None):
    return with_rejected(rollback_operation(entry(1, "A"), UPGRADE, REQUESTED, failure), rejected)


@pytest.mark.parametrize(
    ("start", "inputs", "rendered", "ends"),
    [
        pytest.param({}, "readme", REJECTED, False, id="readme"),
        pytest.param({}, "fix", REJECTED._replace(objects="fixed"), True, id="fix"),
        pytest.param({}, "fix", REJECTED._replace(hooks="fixed"), True, id="fixed-hook"),
        pytest.param({}, "inputs", REJECTED._replace(objects="other"), False, id="lookup"),
        pytest.param({"rejected": REJECTED._replace(hooks=None)}, "readme", REJECTED, False, id="unknown-hooks"),
        pytest.param({"rejected": None}, "readme", REJECTED, True, id="unknown-objects"),
        pytest.param({"failure": "timeout"}, "readme", REJECTED, True, id="automatic"),
        pytest.param({"failure": "timeout"}, "inputs", REJECTED, False, id="automatic-unchanged"),
    ],
)
def test_a_requested_rollback_holds_while_the_source_renders_what_was_rejected(start, inputs, rendered, ends):
    assert is_superseded(rolled_back(**start), REQUESTED, inputs, rendered) is ends


def test_any_new_file_ends_a_rollback_of_an_older_operator():
    older = with_rejected(without_rejected(rolled_back()), REJECTED)
    assert is_superseded(older, REQUESTED, "readme", REJECTED)


@pytest.mark.parametrize("edited", [component(), component(annotations={ROLLBACK: "1"}, spec={"timeout": "1m"})])
def test_an_undo_or_an_edit_of_the_spec_ends_a_rollback_whatever_is_rendered(edited):
    assert is_superseded(rolled_back(), edited, "inputs", REJECTED)


def test_the_source_is_compared_as_the_rejected_upgrade_also_after_a_further_rollback():
    further = rollback_operation(entry(1, "A"), rolled_back(), REQUESTED)
    for last in (UPGRADE, rolled_back(), further):
        compared = comparison_operation(last)
        assert (compared.type, compared.revision, compared.startedAt) == ("Upgrade", 2, EARLIER)
        assert compared.release_revision == 6


def test_a_rollback_follows_the_current_rules_but_a_comparison_keeps_the_facts_of_the_conversion():
    converted = UPGRADE.model_copy(update={"converted": ConvertedOperation(keepsRandomTriggers=True)})
    assert comparison_operation(converted).facts.keepsRandomTriggers
    assert rollback_operation(entry(1, "A"), converted, REQUESTED).converted is None


def applied(name, **fields):
    defaults = {"key": Key.of(live("ConfigMap", name)), "unmanaged": False, "delete": DeletePolicy.DELETE}
    return SimpleNamespace(**defaults | fields)


def needed(name, **fields):
    return record(live("ConfigMap", name), **{"since": None, "phase": "Ready", "lastAppliedAt": EARLIER} | fields)


def test_a_rollback_records_the_objects_that_only_the_old_revision_has():
    objects = [applied("a"), applied("b"), applied("c", unmanaged=True), applied("d", delete=DeletePolicy.ORPHAN)]
    first = with_removed(rolled_back(), objects, None, [needed("a"), record(live("ConfigMap", "b"))])
    assert first.rollback.removed == ("ConfigMap home/b",)
    assert with_removed(first, objects, None, [needed("a"), needed("b")]) == first
    assert with_removed(first, objects, {objects[1].key}, []).rollback.removed == ("ConfigMap home/a",)
    assert rollback_operation(entry(1, "A"), first, REQUESTED).rollback.removed == first.rollback.removed


def test_a_rollback_of_an_older_operator_records_nothing_new():
    older = rolled_back().model_copy(update={"converted": ConvertedOperation(defersRelease=True)})
    assert with_removed(older, [applied("a")], None, []) == older


def test_only_a_removed_object_that_exists_is_named():
    inventory = [needed("a"), needed("b", lastAppliedAt=None), needed("c", phase="Completed"), needed("other")]
    inventory.append(needed("d", since=EARLIER))
    rollback = Rollback(to=1, removed=tuple(f"ConfigMap home/{name}" for name in "abcde"))
    assert existing_removed(rollback, inventory) == ["ConfigMap home/a"]
