"""The settings that a pass reads. `hooks.component.settings` describes and parses them."""

from typing import Protocol


class Options(Protocol):
    @property
    def mode(self) -> str: ...

    @property
    def default_service_account(self) -> str: ...

    @property
    def remote_clusters(self) -> bool: ...

    @property
    def cross_namespace_dependencies(self) -> bool: ...

    @property
    def prune(self) -> str: ...

    @property
    def watched(self) -> tuple[str, ...]: ...
