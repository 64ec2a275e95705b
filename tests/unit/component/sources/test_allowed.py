"""The setting http-sources, which lists the URLs from which Components may download their files."""

from __future__ import annotations

import pytest

from hooks.component.settings import _parse_http_sources
from hooks.component.sources.untrusted_http import is_allowed

ALLOWED = _parse_http_sources("https://files.test/team/, http://open.test:8080")


@pytest.mark.parametrize(
    "url", ["https://FILES.test:443/team/a.tgz?x=1", "https://files.test/team", "http://open.test:8080/a"]
)
def test_a_url_that_the_setting_lists_is_allowed(url):
    assert is_allowed(url, ALLOWED)
    assert is_allowed(url, _parse_http_sources("any"))
    assert not is_allowed(url, _parse_http_sources("none"))


@pytest.mark.parametrize(
    "url",
    [
        "http://files.test/team/a",
        "https://files.test:8443/team/a",
        "https://files.test.other.test/team/a",
        "https://files.test@other.test/team/a",
        "https://files.test/team-b/a",
        "https://files.test/team/../b/a",
        "https://files.test/team/%2e%2e/b/a",
        "https://files.test/team/..%2fb/a",
        "https://files.test/team/%252e%252e/b/a",
        "https://files.test/team/..;/b/a",
        "https://[",
        "https://files.test:port/team/a",
        "file:///team/a",
    ],
)
def test_a_url_that_the_setting_does_not_list_is_refused(url):
    assert not is_allowed(url, ALLOWED)


@pytest.mark.parametrize("text", ["files.test", "none,https://files.test", "https://files.test/?a", ","])
def test_an_invalid_setting_is_refused(text):
    with pytest.raises(ValueError, match="expected"):
        _parse_http_sources(text)
