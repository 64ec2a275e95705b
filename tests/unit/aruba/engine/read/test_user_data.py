"""Which Secrets a variable may use, and that no error has a value."""

import pytest

from hooks.aruba.engine.read.user_data import UserData, read_user_data
from hooks.aruba.model.marks import CONNECTION, PASSWORD, USER_DATA
from tests.support.fleet import secret, variable
from tests.unit.aruba.engine.builders import CATALOG
from tests.unit.aruba.engine.deletions import PreparedKube

SERVER = CATALOG["CloudServer"]
FROM_SECRET = {"userData": None, "userDataFrom": {"secretKeyRef": {"name": "init", "key": "text"}}}


async def read(*secrets, namespace="default", **spec):
    own = {"userData": "a ${A}", "userDataVariables": {"A": variable("login", "key")}}
    model = SERVER.spec.model_validate(dict(SERVER.sample) | own | spec)
    return await read_user_data(SERVER, model, namespace, PreparedKube(secrets))


@pytest.mark.parametrize("secret_type", [CONNECTION, PASSWORD, USER_DATA])
async def test_a_variable_uses_a_secret_of_the_operators_types(secret_type):
    assert await read(secret("login", secret_type, key="value")) == UserData(b"a value", (b"value",), is_known=True)


async def test_a_secret_of_another_type_or_namespace_counts_as_missing():
    assert (await read(secret("login", "Opaque", key="value"))).is_missing
    assert (await read(secret("login", key="value"), namespace="other")).is_missing


@pytest.mark.parametrize(
    ("value", "cause"), [("canary\nruncmd: []", "encoding: base64"), ("canary\n", "line break"), (" ", "empty")]
)
async def test_an_unusable_value_gives_an_error_without_the_value(value, cause):
    failed = await read(secret("login", key=value))
    assert cause in failed.error
    assert "canary" not in repr(failed)
    assert not failed.is_missing


async def test_base64_carries_any_value():
    variables = {"A": variable("login", "key", encoding="base64")}
    assert (await read(secret("login", key="a b\n"), userDataVariables=variables)).text == b"a YSBiCg=="


async def test_a_variable_that_the_text_of_a_secret_does_not_use_is_an_error():
    failed = await read(secret("login", key="value"), secret("init", text="a $A"), **FROM_SECRET)
    assert "has no ${A}" in failed.error


async def test_an_error_that_needs_a_person_is_reported_before_a_missing_secret():
    assert "base64" in (await read(secret("login", key="a b"), **FROM_SECRET)).error


async def test_only_user_data_that_depends_on_secrets_has_a_digest():
    assert (await read(userDataVariables=None)).new_digest("uid") == ""
    first, second = [await read(secret("login", key=value)) for value in ("first", "second")]
    assert len({first.new_digest("uid"), first.new_digest("other"), second.new_digest("uid")}) == 3
