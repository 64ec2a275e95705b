"""The settings of the Aruba operator: defaults, sources, and the messages about invalid values."""

from __future__ import annotations

from dataclasses import fields
from datetime import timedelta
from pathlib import Path

import pytest

from hooks.aruba.settings import Settings

API_KEY = {"client-id": "id", "client-secret": "s3cr3t"}


def load(config=None, secret=API_KEY, **environ):
    """Loads the files of --config-dir and of --secret-dir, and the environment. Returns settings, errors, warnings."""
    return Settings.load(config or {}, secret, environ)


def test_the_documented_defaults():
    settings, errors, warnings = load()
    assert (errors, warnings) == ((), ())
    assert settings.api_gateway == "https://api.arubacloud.com"
    assert settings.token_url == "https://mylogin.aruba.it/auth/realms/cmp-new-apikey/protocol/openid-connect/token"
    assert f"POST {settings.token_url}\n" in (Path(__file__).parents[3] / "docs/background/aruba-api.md").read_text()
    assert (settings.client_id, settings.client_secret) == ("id", "s3cr3t")
    assert settings.mode == "manage"
    assert (settings.role_path, settings.kv_mount, settings.kv_prefix) == ("approle", "kv", "")
    assert settings.vault_enabled is False
    assert settings.phase_timeout == timedelta(minutes=10)
    assert settings.propagation_window == timedelta(seconds=60)
    assert settings.listing_age == timedelta(seconds=300)
    assert (settings.rate_limit, settings.replicas, settings.body_limit) == (50.0, 1, 64 * 2**20)


def test_every_key_can_be_a_file_or_a_variable_and_the_file_has_priority():
    samples = {
        "vault_enabled": "false", "mode": "manage", "deletion_delay": "9s",
        "phase_timeout": "7m", "propagation_window": "19s", "listing_age": "8s", "rate_limit": "7/s", "replicas": "3",
        "body_limit": "99", "in_flight": "5", "log_level": "debug", "api_gateway": "https://x.example/y",
        "keycloak_url": "https://x.example/auth", "vault_address": "https://x.example",
        "kind_groups": "databases", "events": "all",
        "adoption_policy": "if-unowned", "delete_policy": "orphan", "on_external_delete": "report",
        "drift_policy": "report", "suspend": "true", "deletion_protection": "true", "vault_auth": "approle",
        "vault_jwt_file": "/jwt", "vault_token_file": "/token", "vault_ca_file": "/ca.crt", "hook_auth": "none",
        "hook_token": "a-token-of-sixteen\nanother-token-of-16", "credentials_age": "7s", "credentials_kept": "70m",
        "cloud_overrides": "VPC: {readyStates: [Up]}", "confirm_deletion": "true",
    }  # fmt: skip
    for setting in fields(Settings):
        text = samples.get(setting.name, "name")
        key, variable = setting.name.replace("_", "-"), "ARUBA_" + setting.name.upper()
        by_file = Settings.load({**API_KEY, key: text}, {}, {variable: "%%% bad %%%"})  # the file has priority
        by_variable = Settings.load({}, {}, {"ARUBA_CLIENT_ID": "id", "ARUBA_CLIENT_SECRET": "s", variable: text})
        for loaded in (by_file, by_variable):
            assert loaded.faults == loaded.warnings == ()  # `faults` is the second result of `load`: the errors
            assert getattr(loaded.settings, setting.name) == setting.metadata["parse"](text)


def test_final_newlines_and_slashes_are_removed():
    settings = load(
        {"api-gateway": "http://127.0.0.1:8000/\n"}, {"client-id": "id\n", "client-secret": " s \n"}
    ).settings
    assert (settings.api_gateway, settings.client_id, settings.client_secret) == ("http://127.0.0.1:8000", "id", "s")


def test_the_go_operators_names_for_the_vault_role_are_accepted():
    assert load(ROLE_ID="r", ROLE_SECRET="s").settings.role_secret == "s"
    assert load({"secret-id": "x"}, ROLE_SECRET="s").settings.role_secret == "x"  # an alias of role-secret
    assert load(ARUBA_SECRET_ID="y", ROLE_SECRET="s").settings.role_secret == "y"
    assert load(LOG_LEVEL="WARN").settings.log_level == "warn"


INVALID_VALUES = [
    ("api-gateway", "api.arubacloud.com", "expected a URL"),
    ("api-gateway", "https://", "expected a URL"),
    ("api-gateway", "https://user:pw@host", "expected a URL"),
    ("keycloak-url", "https://host/x?y=1", "expected a URL"),
    ("realm-api", "a b", "expected a path"),
    ("vault-enabled", "True", "expected one of true, false"),
    ("mode", "watch", "expected one of manage, observe"),
    ("phase-timeout", "banana", "is not a duration: write it like"),
    ("phase-timeout", "-10m", "is not a duration: write it like"),
    ("phase-timeout", "10", "is not a duration: write it like"),
    ("propagation-window", "0s", "expected a duration of 1s or more"),
    ("listing-age", "0", "expected a duration of 1s or more"),
    ("rate-limit", "0", "expected requests per second above 0"),
    ("rate-limit", "-5", "expected requests per second above 0"),
    ("rate-limit", "nan", "expected requests per second above 0"),
    ("rate-limit", "50/m", "expected requests per second above 0"),
    ("replicas", "0", "expected a whole number from 1 to 1000"),
    ("replicas", "1.5", "expected a whole number from 1 to 1000"),
    ("replicas", "²", "expected a whole number from 1 to 1000"),
    ("log-level", "loud", "expected one of trace"),
]


def test_a_short_propagation_window_is_raised_with_a_warning():
    settings, errors, (warning,) = load({"propagation-window": "5s"})
    assert (settings.create_window.total_seconds(), errors) == (10, ())  # propagation-window, but at least 10 s
    assert "so 10s is used" in warning


@pytest.mark.parametrize(("key", "text", "expected"), INVALID_VALUES)
def test_an_invalid_value_is_reported_with_its_key_and_the_expected_format(key, text, expected):
    settings, (line,), _ = load({key: text})
    assert settings is None
    assert line.startswith(f"{key}: {text!r} (file {key}): ")
    assert expected in line
    assert "\n" not in line


def test_all_errors_are_reported_at_once():
    settings, errors, _ = load({"mode": "x", "replicas": "y"}, {}, ARUBA_RATE_LIMIT="z")
    assert settings is None
    assert [line.split(":")[0] for line in errors] == ["mode", "rate-limit", "replicas", "client-id", "client-secret"]
    assert "(ARUBA_RATE_LIMIT)" in errors[1]


@pytest.mark.parametrize("text", [None, "", "  \n"])
def test_the_message_about_a_missing_credential_says_where_to_set_it(text):
    settings, (line,), _ = load({}, {"client-id": "id", **({} if text is None else {"client-secret": text})})
    assert settings is None
    assert line.startswith("client-secret: missing: expected")
    assert "ARUBA_CLIENT_SECRET" in line


def test_an_invalid_secret_is_reported_once_and_not_shown():
    _, errors, _ = load({}, {"client-id": "id", "client-secret": "s3cr3t\nsecond line"})
    assert errors == ("client-secret: (hidden) (file client-secret): expected one line of text",)


def test_secrets_are_not_in_a_repr():
    settings = load({}, {**API_KEY, "role-secret": "r0le", "role-id": "r1d"}).settings
    assert settings is not None
    assert not any(word in repr(settings) for word in ("s3cr3t", "r0le", "r1d"))


VAULT = {"vault-enabled": "true", "vault-address": "https://vault.example:8200"}


@pytest.mark.parametrize(
    ("config", "secret", "missing"),
    [
        ({}, {}, ["role-id", "role-secret"]),
        ({}, {"role-id": "r"}, ["role-secret"]),
        ({"vault-address": ""}, {"role-id": "r", "secret-id": "s"}, ["vault-address"]),
        ({"vault-auth": "kubernetes"}, {}, ["vault-role"]),
        ({"vault-auth": "token"}, {}, ["vault-token-file"]),
    ],
)
def test_each_vault_login_reports_its_missing_settings(config, secret, missing):
    settings, errors, _ = load({**VAULT, **config}, secret)
    assert settings is None
    assert [error.partition(":")[0] for error in errors] == missing
    assert all("--config-dir" in error or "--secret-dir" in error for error in errors)


@pytest.mark.parametrize(
    ("config", "secret", "auth_path"),  # auth_path: where Vault has mounted the auth method
    [
        ({}, {"role-id": "r", "role-secret": "s"}, "approle"),
        ({"role-path": "auth/custom"}, {"role-id": "r", "role-secret": "s"}, "auth/custom"),
        ({"vault-auth": "kubernetes", "vault-role": "aruba"}, {}, "kubernetes"),
        ({"vault-auth": "kubernetes", "vault-role": "aruba", "role-path": "k8s/prod"}, {}, "k8s/prod"),
        ({"vault-auth": "token", "vault-token-file": "/run/token"}, {}, "token"),
    ],
)
def test_with_vault_no_api_key_is_needed_in_the_settings(config, secret, auth_path):
    settings, errors, _ = load({**VAULT, **config}, secret)
    assert errors == ()
    assert (settings.vault_enabled, settings.auth_path) == (True, auth_path)


@pytest.mark.parametrize(("key", "value"), [("kv-mount", "../sys"), ("kv-prefix", "a/../b"), ("role-path", "a b")])
def test_invalid_vault_paths_are_rejected(key, value):
    settings, (line,), _ = load({key: value})
    assert settings is None
    assert line.startswith(f"{key}: ")


def test_credentials_kept_cannot_be_shorter_than_credentials_age():
    _, (line,), _ = load({"credentials-age": "2h"})  # credentials-kept is 1h by default
    assert line == "credentials-kept: must be at least as long as credentials-age"


@pytest.mark.parametrize("text", ["short", "a token with blanks in it", "good-enough-token-1\nbad one"])
def test_a_weak_hook_token_is_rejected_and_not_shown(text):
    _, (line,), _ = load({}, {**API_KEY, "hook-token": text})
    assert line.startswith("hook-token: (hidden) (file hook-token): expected one token per line")
    assert text not in line


def test_only_policies_that_are_set_are_in_the_settings():
    assert load({}, API_KEY).settings.policies == {}  # the default values of the objects' annotations
    settings = load({"mode": "observe", "drift-policy": "report", "suspend": "false"}, API_KEY).settings
    assert settings.policies == {
        "arubacloud.com/drift-policy": "report",
        "arubacloud.com/suspend": "false",
        "arubacloud.com/mode": "observe",
    }
    _, (line,), _ = load({"adoption-policy": "perhaps"})
    assert line.startswith("adoption-policy: 'perhaps'")


def test_unknown_keys_cause_a_warning_but_no_error():
    settings, errors, warnings = load({"api-gatway": "x", "zzz": "1"}, ARUBA_REPLICA="3", HOME="/root")
    assert settings is not None
    assert errors == ()
    assert warnings == (
        "api-gatway: unknown key, ignored; did you mean api-gateway?",
        "zzz: unknown key, ignored",
        "ARUBA_REPLICA: unknown variable, ignored; did you mean ARUBA_REPLICAS?",
    )


def test_service_variables_of_kubernetes_cause_no_warning():
    names = ("SERVICE_HOST", "SERVICE_PORT", "SERVICE_PORT_HTTPS", "PORT", "PORT_443_TCP", "PORT_443_TCP_ADDR")
    assert load(**{f"ARUBA_CLOUD_OPERATOR_{name}": "x" for name in names}).warnings == ()
