"""The webhooks accept only the tokens that are configured at the time of a call."""

from starlette.datastructures import Headers

from hooks.server import TokenAuthenticator


def is_accepted(authenticator, authorization):
    return authenticator(Headers({"authorization": authorization})) is None


def test_a_token_that_was_replaced_or_removed_is_rejected_at_once():
    tokens = ["old"]
    authenticator = TokenAuthenticator(lambda: tuple(tokens), trusted=False)
    assert is_accepted(authenticator, "Bearer old")
    tokens[0] = "new"
    assert is_accepted(authenticator, "Bearer new")
    assert not is_accepted(authenticator, "Bearer NEW")
    assert not is_accepted(authenticator, "Bearer old")
    tokens.clear()
    assert not is_accepted(authenticator, "Bearer new")


def test_a_server_that_started_without_a_token_requires_one_as_soon_as_it_is_set():
    tokens = []
    authenticator = TokenAuthenticator(lambda: tuple(tokens), trusted=True)
    assert is_accepted(authenticator, "")
    tokens.append("new")
    assert not is_accepted(authenticator, "")
    assert not is_accepted(authenticator, "Bearer other")
