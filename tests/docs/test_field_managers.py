"""A temporary annotation in a guide must outlast a reconciliation by Flux, which removes the fields of kubectl."""

from __future__ import annotations

import re

from hooks.common.advice.subject import Applier, Tool
from tests.support.pages import REPO_ROOT, steps

PAGES = ("docs/cloud/*.md", "docs/apps/cloud-objects.md", "docs/operate/*.md", "docs/troubleshooting.md")
SECTIONS_WITH_LASTING_POLICIES = ("Migrate from Terraform",)
"""These sections set lasting policies, and say that those belong in the manifests."""
HANDLED_AT_ONCE = "arubacloud.com/run-at="
"""The schedule starts its run immediately, so Flux may remove this annotation."""
ANNOTATE_COMMAND = re.compile(r"kubectl .*\bannotate .*(?:arubacloud\.com|cs\.sap\.com)/[\w-]+=.*")


def test_temporary_annotations_have_a_field_manager_that_flux_keeps() -> None:
    (flag,) = Applier(Tool.FLUX).kubectl_flags  # --field-manager with a name whose fields Flux keeps
    pages = {str(path.relative_to(REPO_ROOT)) for pattern in PAGES for path in REPO_ROOT.glob(pattern)}
    checked = (step for page in pages for step in steps(page) if not step.is_under(*SECTIONS_WITH_LASTING_POLICIES))
    blocks = (step.text.replace("\\\n", "") for step in checked)
    commands = [command for block in blocks for command in ANNOTATE_COMMAND.findall(block)]
    assert commands
    assert [command for command in commands if flag not in command and HANDLED_AT_ONCE not in command] == []
