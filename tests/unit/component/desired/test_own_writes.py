"""A lookup misses the writes of its own operation, but never a change that somebody else has made."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.controllers.desired.own_writes import OwnView
from tests.unit.component.desired.installation import encode
from tests.unit.component.engine.deletions import live
from tests.unit.component.engine.manifests import manifest


def secret(**texts):
    return live("Secret", "db") | {"data": encode(**texts)}


KEY = Key.of(secret())


def after_write(before, view=None, **texts):
    """Returns the next view, after a render has found `before` and has produced a Secret with these texts."""
    view = view or OwnView({})
    view.show(KEY, before)
    return OwnView(view.next_writes({KEY: manifest("Secret", "db", stringData=texts)}, ()))


@pytest.mark.parametrize(
    ("before", "now", "shown"),
    [
        pytest.param(None, secret(a="new"), None, id="created"),
        pytest.param(None, secret(a="edit"), secret(a="edit"), id="created-and-edited"),
        pytest.param(None, secret(a="new", b="edit"), secret(a="new", b="edit"), id="created-and-extended"),
        pytest.param(None, secret(), secret(), id="created-and-emptied"),
        pytest.param(secret(a="old"), secret(a="new"), secret(a="old"), id="updated"),
        pytest.param(secret(a="old"), secret(a="edit"), secret(a="edit"), id="updated-and-edited"),
        pytest.param(secret(a="old"), secret(a="new", b="edit"), secret(a="old", b="edit"), id="updated-and-extended"),
        pytest.param(secret(a="old"), None, None, id="updated-and-deleted"),
        pytest.param(secret(a="new"), None, None, id="unchanged-and-deleted"),
        pytest.param(secret(b="old"), secret(a="new"), secret(b="old"), id="key-renamed"),
        pytest.param(secret(b="old"), secret(a="new", b="edit"), secret(b="edit"), id="old-key-set-again"),
    ],
)
def test_only_the_own_write_is_hidden(before, now, shown):
    assert after_write(before, a="new").show(KEY, now) == shown


@pytest.mark.parametrize("value", ["first", "second"])
def test_an_earlier_write_does_not_look_like_an_edit_while_the_next_one_waits(value):
    view = after_write(secret(a="old"), a="first")
    view = after_write(secret(a="first"), view, a="second")
    assert view.show(KEY, secret(a=value)) == secret(a="old")


def test_a_pruned_secret_remains_visible_until_somebody_creates_another_one():
    view = OwnView({})
    view.show(KEY, secret(a="old"))
    for dropped in ([KEY], []):
        view = OwnView(view.next_writes({}, dropped))
        assert view.show(KEY, None) == secret(a="old")
    assert view.show(KEY, secret(a="edit")) == secret(a="edit")


def test_a_secret_that_is_only_looked_up_is_not_stored():
    view = OwnView({})
    view.show(KEY, secret(a="foreign"))
    assert view.next_writes({}, ()) == {}


def test_the_hidden_data_has_only_the_written_values():
    view = after_write(secret(a="old"), a="new")
    view.show(KEY, secret(a="new", b="edit"))
    assert view.hidden_data()[KEY]["data"] == encode(a="new")


@pytest.mark.parametrize(
    ("containers", "is_hidden"),
    [
        ([{"image": "new", "imagePullPolicy": "Always", "resources": {"cpu": "500m"}}], True),
        ([{"image": "edit"}], False),
        ([{"image": "new"}, {"image": "edit"}], False),
    ],
)
def test_the_defaults_of_the_api_server_do_not_count_as_an_edit(containers, is_hidden):
    spec = {"containers": [{"image": "new", "args": [], "resources": {"cpu": 0.5}}]}
    workload = live("Deployment", spec={"containers": containers})
    key = Key.of(workload)
    writes = OwnView({}).next_writes({key: manifest("Deployment", "a", "apps/v1", spec=spec)}, ())
    assert (OwnView(writes).show(key, workload) is None) == is_hidden


def test_a_write_in_wrapped_base64_is_recognized():
    stored = encode(a="x" * 60)["a"]
    view = OwnView({})
    view.show(KEY, None)
    writes = view.next_writes({KEY: manifest("Secret", "db", data={"a": f"{stored[:70]}\n{stored[70:]}\n"})}, ())
    assert OwnView(writes).show(KEY, secret(a="x" * 60)) is None
