"""The settings of the Component operator. Its environment variables begin with `COMPONENT_`."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import ClassVar

from hooks.component.names import NAMESPACE
from hooks.settings import CommonSettings
from hooks.settings.common import by
from hooks.settings.parsing import count, flag


@dataclass(frozen=True, kw_only=True)
class Settings(CommonSettings):
    """The settings that all operators have, and those of this one."""

    PREFIX: ClassVar[str] = "COMPONENT_"

    cross_namespace_sources: bool = field(default=True, metadata=by(flag))
    """Whether a Component may use a Blueprint or a source of Flux in another Namespace."""
    render_workers: int = field(default=2, metadata=by(count(64)))
    """How many processes may render at the same time. A change needs a restart."""
    namespace: str = field(default=NAMESPACE, metadata=by(str))
    """Where the hooks keep the key for random functions. A change needs a restart."""
