from __future__ import annotations

from tests.support.component.runs import hook_job
from tests.support.component.user import config_map
from tests.support.rendering import chart

DELETE_HOOKS_CHART = chart(
    a=config_map("a"),
    before=hook_job("before", "pre-delete", policy="hook-succeeded", takes="2s"),
    after=hook_job("after", "post-delete", takes="2s"),
)
