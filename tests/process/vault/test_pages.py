"""Runs the `bao` commands of the manual against a real OpenBao. `unshared_bao` is a server for one test alone."""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest
import trustme

from hooks.aruba.credential_selection import credential_source
from hooks.aruba.credentials import vault
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.settings import Settings
from tests.process.vault.bao import BAO, OpenBao
from tests.process.vault.clock import AdjustableClock
from tests.support.pages import REPO_ROOT, steps

PACKAGE_ROOT = REPO_ROOT / "hooks"


def bao_commands(page: str) -> list[str]:
    """Returns those blocks of a page that need only Vault."""
    return [step.text for step in steps(page) if "bao " in step.text and not step.file]


SETUP = [*bao_commands("docs/operate/vault.md"), *bao_commands("docs/reference/security.md")]
ROTATION = bao_commands("docs/operate/rotate.md")
CONFIG = {"vault-enabled": "true", "kv-mount": "kv", "kv-prefix": "aruba"}


class VaultAdminShell:
    """The folder in which an administrator runs the commands."""

    def __init__(self, bao: OpenBao, folder: Path) -> None:
        self.folder = folder
        self._env = {"PATH": f"{BAO.parent}:{os.environ['PATH']}", "HOME": str(folder)}
        self._env |= {"BAO_ADDR": bao.url, "BAO_TOKEN": bao.token}
        (folder / "client-secret").write_text("secret-one\n")
        (folder / "client-secret.new").write_text("secret-two\n")
        (folder / "ca.crt").write_bytes(trustme.CA().cert_pem.bytes())

    def run(self, blocks: list[str]) -> None:
        for block in blocks:
            arguments = ["bash", "-euo", "pipefail", "-c", block]
            result = subprocess.run(
                arguments, cwd=self.folder, env=self._env, capture_output=True, text=True, check=False
            )
            assert result.returncode == 0, f"{block}\n{result.stderr}"

    def read(self, file: str) -> str:
        return (self.folder / file).read_text()


def settings(bao: OpenBao, **secret: str) -> Settings:
    """Returns the settings that the page's values give, with the address of this server."""
    named = {key.replace("_", "-"): text for key, text in secret.items()}
    loaded = Settings.load({**CONFIG, "vault-address": bao.url}, named, {})  # config, secret, environment
    assert loaded.settings is not None, loaded.faults
    assert loaded.warnings == ()
    return loaded.settings


@pytest.mark.real_time
async def test_the_pages_for_setup_and_rotation_work(unshared_bao: OpenBao, tmp_path: Path) -> None:
    shell = VaultAdminShell(unshared_bao, tmp_path)
    shell.run(SETUP)
    role, first = shell.read("role-id"), shell.read("role-secret")
    current = settings(unshared_bao, role_id=role, role_secret=first)
    source = credential_source(lambda: current, clock := AdjustableClock())  # `clock.offset` moves it ahead
    assert await source.get_credential("ARU-000001") == Credential("cmp-5a1b7c", "secret-one")
    other = settings(unshared_bao, vault_auth="token", vault_token_file=str(tmp_path / "token"))
    by_token_file = credential_source(lambda: other, AdjustableClock())
    assert await by_token_file.get_credential("ARU-000001") == Credential("cmp-5a1b7c", "secret-one")
    shell.run(ROTATION)
    unshared_bao.call("GET", "kv/data/aruba/ARU-000001?version=2")  # fails unless the rotation has written it
    current = settings(unshared_bao, role_id=role, role_secret=shell.read("role-secret.new"))
    clock.offset = 301  # just past credentials-age, which is 5 minutes by default
    result = await source.get_credential("ARU-000001")
    assert isinstance(result, Credential)
    fresh = credential_source(lambda: current, AdjustableClock())
    # The page ends with a rollback to the first secret.
    assert await fresh.get_credential("ARU-000001") == Credential("cmp-5a1b7c", "secret-one")
    messages: list[str] = []
    old = settings(unshared_bao, role_id=role, role_secret=first)
    revoked = credential_source(
        lambda: old, AdjustableClock(), on_lookup=lambda _tenant, _outcome, text: messages.append(text)
    )
    await revoked.get_credential("ARU-000001")
    assert "the login at auth/approle is refused: invalid role or secret ID" in messages[0]


def test_the_policy_of_the_page_allows_only_reads(unshared_bao: OpenBao, tmp_path: Path) -> None:
    shell = VaultAdminShell(unshared_bao, tmp_path)
    shell.run(SETUP)
    token = shell.read("token").strip()
    assert unshared_bao.request("GET", "kv/data/aruba/ARU-000001", token=token).status_code == 200
    for method, path in [
        ("LIST", "kv/metadata/aruba"),
        ("GET", "kv/metadata/aruba/ARU-000001"),
        ("POST", "kv/data/aruba/ARU-000001"),
        ("DELETE", "kv/data/aruba/ARU-000001"),
        ("GET", "kv/data/other"),
        ("GET", "sys/mounts"),
    ]:
        assert unshared_bao.request(method, path, {}, token=token).status_code == 403, path


def test_every_vault_error_in_the_reference_exists_in_the_code() -> None:
    """Each part of a message between the placeholders "…" must be in the code or come from Vault."""
    packages = (PACKAGE_ROOT / "aruba" / package for package in ("credentials", "cloud"))
    code = "".join(path.read_text() for package in packages for path in package.glob("*.py"))
    code = code.replace("{_NOT_KV2}", vault._NOT_KV2).replace("{state}", "deleted")  # fills in two f-strings
    code += "".join((PACKAGE_ROOT / "common" / name).read_text() for name in ("parsing/files.py", "http/errors.py"))
    messages_of_vault = ("Vault is sealed", "invalid role or secret ID", "permission denied")
    section = (REPO_ROOT / "docs/reference/vault-errors.md").read_text()
    table = section.split("| The message says |")[1].split("\n\n")[0]
    first_cells = [line.split(" | ")[0] for line in table.splitlines() if line.startswith("| `")]
    messages = [message for first in first_cells for message in re.findall(r"`(.+?)`", first)]
    assert len(messages) > 12  # the table was found
    for piece in (piece for message in messages for piece in message.split("…")):
        own_text = piece.removeprefix("cannot be used: ").removeprefix("vault-token-file: ")
        for message in messages_of_vault:
            own_text = own_text.replace(message, "")
        assert own_text.strip(" :") in code, piece
