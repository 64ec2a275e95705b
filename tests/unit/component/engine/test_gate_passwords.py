"""When the passwords of stored manifests may be replaced behind a gate."""

from __future__ import annotations

from base64 import b64encode

import pytest

from hooks.component.engine.decide.gate.passwords import rotate_passwords
from hooks.component.engine.decide.rollback.passwords import Passwords
from hooks.component.model.secret_fields import SecretFields

OLD, NEW, ODD = "first-password", "second-password", 'second"password'


def login(kind="Secret", hook="", **texts):
    data = {key: b64encode(text.encode()).decode() for key, text in texts.items()} if kind == "Secret" else texts
    annotations = {"helm.sh/hook": hook} if hook else {}
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": "login", "annotations": annotations}, "data": data}


def rotate(running, waiting=None, new=NEW):
    fields = {f"{running['kind']}/login": SecretFields({f"data.{key}": () for key in running["data"]})}
    passwords = Passwords({"password": OLD}, {"password": new}, {new, "admin"})
    return rotate_passwords([running], fields, passwords, [waiting] if waiting else [])


@pytest.mark.parametrize(
    ("running", "waiting", "new", "expected"),
    [
        pytest.param(login(a=OLD), None, ODD, login(a=ODD), id="the whole field"),
        pytest.param(login(a=f"db://{OLD}@one"), None, NEW, login(a=f"db://{NEW}@one"), id="no escapes"),
        pytest.param(login(a=f"is {OLD}"), login(a=f"is {ODD}"), ODD, login(a=f"is {ODD}"), id="as rendered"),
        pytest.param(login(a=OLD, b="admin"), None, NEW, login(a=NEW, b="admin"), id="another value"),
        pytest.param(login(a=OLD, b="as admin"), None, NEW, login(a=NEW, b="as admin"), id="with another value"),
        pytest.param(login(a=OLD, b="key"), login(b="key"), NEW, login(a=NEW, b="key"), id="a generated value"),
        pytest.param(login(hook="test", a=OLD), None, NEW, login(hook="test", a=NEW), id="a test"),
    ],
)
def test_a_password_is_replaced_if_each_secret_field_is_known_to_be_right(running, waiting, new, expected):
    assert rotate(running, waiting, new) == [expected]


@pytest.mark.parametrize(
    ("running", "waiting", "new"),
    [
        pytest.param(login(a=OLD, b="old-hash"), login(a=NEW, b="new-hash"), NEW, id="a hash"),
        pytest.param(login(a=OLD, b="admin:$2a$10$x"), None, NEW, id="a hash beside another value"),
        pytest.param(login(a=OLD, b="old-hash"), None, NEW, id="an unknown field"),
        pytest.param(login(a=f'"{OLD}"'), None, ODD, id="it may need an escape"),
        pytest.param(login(a=OLD), login(a=OLD), NEW, id="the templates keep the old one"),
        pytest.param(login("ConfigMap", a=OLD), login("ConfigMap", a=NEW), NEW, id="outside of Secrets"),
        pytest.param(login(hook="pre-upgrade", a=OLD), None, NEW, id="an upgrade hook"),
    ],
)
def test_otherwise_nothing_is_replaced(running, waiting, new):
    assert rotate(running, waiting, new) is None


def test_an_unknown_field_in_string_data_is_not_replaced_either():
    running = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}}
    running["stringData"] = {"a": OLD, "b": "old-hash"}
    fields = {"Secret/login": SecretFields({"data.a": (), "data.b": ()})}
    assert rotate_passwords([running], fields, Passwords({"password": OLD}, {"password": NEW}, {NEW}), []) is None
