"""Tests that missing credentials and wrong settings are reported, and that objects wait for them."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from hooks.__main__ import main
from hooks.aruba.settings import Settings
from hooks.common.settings import CommonSettings
from hooks.common.times import format_duration
from hooks.component.settings import Settings as ComponentSettings
from tests.support import kinds
from tests.support.checks import assert_no_leftovers, condition, whole_message
from tests.support.kinds import live_subject
from tests.support.manifests import cloud_object
from tests.support.shop import resource_ids
from tests.support.system import System
from tests.support.tenants import (
    OTHER_TENANT,
    OWN_TENANT,
    ready_reason,
    requests_since,
    two_tenants,
    until_subject_has_reason,
)

pytestmark = pytest.mark.every_kind("BlockStorage")

DIRECT_MODE = {"ARUBA_CLIENT_ID": "key-1", "ARUBA_CLIENT_SECRET": "secret-1"}
VAULT_MODE = {"ARUBA_VAULT_ENABLED": "true", "ARUBA_VAULT_ADDRESS": "https://vault.example", "ARUBA_ROLE_ID": "r"}
REFERENCE_DOCS = Path(__file__).parents[3] / "docs" / "reference"
UNAVAILABLE_REASON = "CredentialsUnavailable"


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(10)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_deletion_waits_while_the_credentials_are_missing(kind: str) -> None:
    """The objects name the missing secret and retry slowly. They are deleted when the secret is back.

    The operator removes only its own finalizer.
    """
    async with two_tenants(ARUBA_CREDENTIALS_AGE="1s") as system:  # Vault mode; a key is cached for only 1 s
        resource_id = await kinds.create_subject(system, kind)
        await system.patch(
            kind, kinds.name(kind), {"metadata": {"finalizers": [*await finalizers(system, kind), FOREIGN_FINALIZER]}}
        )
        credentials = system.vault.secrets.pop(OWN_TENANT)  # the API key of the subject's tenant
        await asyncio.sleep(5)  # longer than ARUBA_CREDENTIALS_AGE
        reads = len(system.vault.reads)  # the secrets read so far
        await system.delete(kind, kinds.name(kind))
        shortly_before_timeout = asyncio.create_task(asyncio.sleep(590))  # the setting phase-timeout is 600 s
        item = await until_subject_has_reason(system, kind, UNAVAILABLE_REASON)
        message = whole_message(item["status"])
        assert f"tenant {OWN_TENANT}" in message
        assert f"kv/{OWN_TENANT}" in message
        assert "delete-policy=orphan" in message
        assert credentials[1] not in str(item)  # the client secret
        await shortly_before_timeout
        assert await ready_reason(system, kind) == UNAVAILABLE_REASON
        assert len(system.vault.reads) - reads <= 25 * len(system.replicas)  # in ten minutes
        system.vault.secrets[OWN_TENANT] = credentials
        await system.until(lambda: has_only_foreign_finalizer(system, kind), within=120)
        assert resource_id not in await resource_ids(system)


FOREIGN_FINALIZER = "example.com/somebody-elses"


async def finalizers(system: System, kind: str) -> list[str]:
    return list((await live_subject(system, kind))["metadata"].get("finalizers", []))


async def has_only_foreign_finalizer(system: System, kind: str) -> bool:
    return await finalizers(system, kind) == [FOREIGN_FINALIZER]


@pytest.mark.field_case(10)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_all_objects_are_deleted_when_the_credentials_are_back() -> None:
    async with two_tenants(ARUBA_CREDENTIALS_AGE="1s") as system:
        await system.apply_until_active(*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer"))
        credentials = system.vault.secrets.pop(OWN_TENANT)
        await asyncio.sleep(5)
        for item in await system.objects():
            await system.delete(item["kind"], item["metadata"]["name"])
        await asyncio.sleep(120)
        assert await system.resources() != []
        system.vault.secrets[OWN_TENANT] = credentials
        await system.until(system.all_gone, within=300)
        await assert_no_leftovers(system)


@pytest.mark.field_case(10)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_missing_credentials_affect_only_one_tenant() -> None:
    async with two_tenants(ARUBA_CREDENTIALS_AGE="1s") as system:
        await system.apply_until_active(
            cloud_object("Project", "theirs", {"tenant": OTHER_TENANT}), kinds.subject("Project")
        )
        del system.vault.secrets[OWN_TENANT]
        await asyncio.sleep(5)
        await system.delete("Project", "shop")
        await until_subject_has_reason(system, "Project", UNAVAILABLE_REASON)
        await system.patch("Project", "theirs", {"spec": {"description": "goes on"}})
        await asyncio.sleep(30)
        other_project = await system.get("Project", "theirs") or {}
        assert condition(other_project, "Ready")["status"] == "True"
        assert [row["clientId"] for row in await system.writes()][-1] == "two"  # the client ID of OTHER_TENANT


@pytest.mark.parametrize("key", ["client-id", "client-secret"])
@pytest.mark.parametrize("value", ["", " ", "\n"])
@pytest.mark.field_case(80)
def test_an_empty_client_id_or_secret_is_reported(key: str, value: str) -> None:
    """In direct mode the error names the setting, whether it is missing, empty or blank."""
    variable = f"ARUBA_{key.replace('-', '_').upper()}"
    for secret, environ in (({key: value}, {**DIRECT_MODE, variable: ""}), ({}, {**DIRECT_MODE, variable: value})):
        loaded = Settings.load(config={}, secret=secret, environ=environ)
        assert loaded.settings is None
        assert [fault.partition(":")[0] for fault in loaded.faults] == [key]  # `faults` are the error messages


@pytest.mark.sample(2)
@pytest.mark.parametrize(("credentials", "key"), [(("one", ""), "client-secret"), (("", "s1"), "client-id")])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(80)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_an_empty_credential_in_vault_is_reported(kind: str, credentials: tuple[str, str], key: str) -> None:
    """The Project's message names the empty entry of the Vault secret. Not even a token is requested."""
    async with two_tenants() as system:
        system.vault.secrets[OWN_TENANT] = credentials
        await system.apply(*kinds.prerequisites(kind), kinds.subject(kind))
        project = await until_subject_has_reason(system, "Project", UNAVAILABLE_REASON)
        assert key in project["status"]["message"]
        await asyncio.sleep(120)
        assert await requests_since(system, n=0) == []  # all calls, including token requests
        system.vault.secrets[OWN_TENANT] = ("one", "s1")  # the valid client ID and secret
        await system.until(system.all_active, within=400)


INVALID_SETTINGS = {
    "ARUBA_API_GATEWAY": "api.example.com",
    "ARUBA_KEYCLOAK_URL": "login example",
    "ARUBA_LISTING_AGE": "banana",
    "ARUBA_PHASE_TIMEOUT": "-5m",
    "ARUBA_RATE_LIMIT": "0",
    "ARUBA_REPLICAS": "many",
    "ARUBA_VAULT_ENABLED": "yes",
    "ARUBA_HOOK_AUTH": "off",
    "ARUBA_LOG_LEVEL": "loud",
}


@pytest.mark.field_case(103)
def test_serve_reports_all_wrong_settings_at_once(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """`serve` does not start. Each line has the setting, its value and what is expected.

    An unknown setting is only a warning, which names the most similar one.
    """
    for name, value in {**DIRECT_MODE, **INVALID_SETTINGS, "ARUBA_LISTING_AGES": "5m"}.items():
        monkeypatch.setenv(name, value)
    assert main(["serve", "--port", "0"]) == 2  # the exit code for wrong settings
    lines = capsys.readouterr().err.splitlines()
    for name, value in INVALID_SETTINGS.items():
        key = name.removeprefix("ARUBA_").lower().replace("_", "-")
        [line] = [line for line in lines if line.startswith(f"{key}:")]
        assert repr(value) in line
        assert name in line
        assert "expected" in line or "write it like" in line
    warned = Settings.load({}, {}, {**DIRECT_MODE, "ARUBA_LISTING_AGES": "5m"})
    assert warned.faults == ()
    assert [text for text in warned.warnings if "ARUBA_LISTING_AGE?" in text]


@pytest.mark.parametrize(
    ("environ", "keys"),
    [
        ({}, ["client-id", "client-secret"]),
        ({"ARUBA_VAULT_ENABLED": "true"}, ["vault-address", "role-id", "role-secret"]),
        ({**VAULT_MODE, "ARUBA_VAULT_AUTH": "kubernetes"}, ["vault-role"]),
        ({**VAULT_MODE, "ARUBA_VAULT_AUTH": "token"}, ["vault-token-file"]),
        ({**VAULT_MODE, **DIRECT_MODE}, ["role-secret"]),
        ({**DIRECT_MODE, "ARUBA_CREDENTIALS_AGE": "2h"}, ["credentials-kept"]),  # its 1h is below credentials-age
    ],
)
@pytest.mark.field_case(103)
def test_missing_settings_of_direct_mode_and_vault_mode_are_named(environ: dict[str, str], keys: list[str]) -> None:
    """Vault mode never falls back to the direct credentials, and no login method to another."""
    loaded = Settings.load({}, {}, environ)
    assert loaded.settings is None
    assert [fault.partition(":")[0] for fault in loaded.faults] == keys


@pytest.mark.field_case(103)
def test_errors_do_not_show_secrets() -> None:
    """The error names the setting and what is expected, but not the value."""
    loaded = Settings.load({}, {"client-secret": "canary\x07canary", "hook-token": "canary"}, DIRECT_MODE)
    assert [fault.partition(":")[0] for fault in loaded.faults] == ["client-secret", "hook-token"]
    assert "canary" not in " ".join(loaded.faults)


@pytest.mark.parametrize(
    ("page", "settings"),
    [
        ("settings.md", Settings(client_id="x", client_secret="x")),
        ("component-operator/settings.md", ComponentSettings()),
    ],
)
@pytest.mark.field_case(103)
def test_the_settings_page_is_complete(page: str, settings: CommonSettings) -> None:
    """The page lists each setting of its operator with its key, variable and default."""
    rows = [line.split("|")[1:4] for line in (REFERENCE_DOCS / page).read_text().splitlines() if line.startswith("| `")]
    documented = {key.strip(" `"): (variable.strip(" `"), default.strip(" `")) for key, variable, default in rows}
    assert list(documented) == [spec.name.replace("_", "-") for spec in settings.all_fields()]
    for spec in settings.all_fields():
        variable, default = documented[spec.name.replace("_", "-")]
        assert variable == settings.variable(spec.name)
        assert default == (
            "" if spec.name in ("client_id", "client_secret") else format_default(getattr(settings, spec.name))
        )


def format_default(value: Any) -> str:
    """Returns a default in the format of the page."""
    if isinstance(value, timedelta):
        return format_duration(value)
    if isinstance(value, tuple):
        return " ".join(value)
    return str(value).lower() if isinstance(value, bool) else str(value)
