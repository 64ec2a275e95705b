"""Checks each write of a password, each run of a hook, and each write during a restore. It reads no status."""

from __future__ import annotations

from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.component_campaign.releases.source import DAMAGE_MARK, USERS, read_passwords
from tests.support.types import Object


class ReleaseObserver:
    """Follows the application from cluster to cluster. `objects` are those in the last one, by kind and name."""

    def __init__(self) -> None:
        self.problems: list[str] = []
        self.objects: dict[tuple[str, str], Object] = {}
        self.is_restoring = False
        """The cluster is new, and the user has not changed the source since the backup."""
        self.confirmed_length = False
        """The user has confirmed an upgrade that changes the length of the users' passwords."""
        self.confirmed_services = False
        """The user has confirmed an upgrade that gives the passwords of the services other places."""
        self.reverts_services = False
        """The upgrade gives the passwords of the services places that they had before, so their values may return."""
        self._passwords: dict[str, str] = {}
        self._accounts: dict[str, str] = {}
        """The first account of each password that has ever existed."""
        self._is_installed = False

    def forget_removed_accounts(self) -> None:
        """Such an account may get another password if it returns."""
        accounts = self.accounts()
        self._passwords = {account: word for account, word in self._passwords.items() if account in accounts}

    def accounts(self) -> set[str]:
        secrets = (live for (kind, _), live in self.objects.items() if kind == "Secret")
        return {account for secret in secrets for account in read_passwords(secret)}

    def observe(self, _table: str, change: StoreEvent) -> None:
        live = change.new
        kind, name = live.get("kind"), live["metadata"]["name"]
        if kind not in ("Secret", "ConfigMap", "Deployment", "Job"):
            return
        if kind == "Job" and change.old is None:
            self._check_hook(name)
        if kind == "Deployment":
            self._is_installed = True
            self._check_restart(change)
        if change.verb == "DELETED":
            del self.objects[kind, name]
            return
        self.objects[kind, name] = live
        if kind == "ConfigMap" and DAMAGE_MARK in str(live.get("data")):
            self.problems.append(f"the ConfigMap {name} has got damaged text")
        if kind == "Secret":
            self._check_passwords(read_passwords(live))

    def _check_passwords(self, passwords: dict[str, str]) -> None:
        for account, password in passwords.items():
            may_change = self.confirmed_length if account in USERS else self.confirmed_services
            returns = self.reverts_services and account not in USERS and self._accounts.get(password) == account
            if self._passwords.get(account, password) != password and not (may_change or returns):
                self.problems.append(f"the password of {account} has changed")
            self._passwords[account] = password
            if (first := self._accounts.setdefault(password, account)) != account:
                self.problems.append(f"{account} has got the password of {first}")

    def _check_hook(self, name: str) -> None:
        if name == "install" and self._is_installed:
            self.problems.append("the install hook has run again")

    def _check_restart(self, change: StoreEvent) -> None:
        if self.is_restoring and change.old and (change.verb == "DELETED" or change.old["spec"] != change.new["spec"]):
            self.problems.append("the restore has restarted the Pods")
