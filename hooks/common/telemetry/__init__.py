"""Log and metrics of a process."""

from __future__ import annotations

from typing import NamedTuple

from hooks.common.telemetry.log import Log
from hooks.common.telemetry.metrics import Metrics


class Telemetry(NamedTuple):
    log: Log
    metrics: Metrics
