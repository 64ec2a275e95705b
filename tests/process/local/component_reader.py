"""A reader who deploys the objects of a guide with a Component, as docs/operate/gitops.md describes."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

from tests.process.local.reader import GuideReader
from tests.support.pages import Step

_WITH_FILES = re.compile(r"^kubectl (apply|delete)((?: -f [\w./][\w./-]*)+).*$", re.MULTILINE)
_REMOVE = "kubectl component remove guides --delete-data"
_APPLY = "kubectl component deploy guides source --delete-data"
_DEPLOY = f"""if [ -n "$(find source -type f)" ]; then {_APPLY}; else {_REMOVE}; fi"""
_REPLACED_COMMANDS = {
    "kubectl delete blockstorages.arubacloud.com web-boot\n": "",  # rename.md
}
"""What the guides tell this reader to do instead of a command."""
_SET_BY_GUIDES = ("suspend", "run-at", "allow-restore", "mode", "delete-policy")


def _edit_source(command: re.Match[str]) -> str:
    """Turns `kubectl apply -f` or `kubectl delete -f` into a change of the folder `source` and a `deploy`."""
    files = command[2].replace(" -f ", " ").split()
    if command[1] == "delete":
        return f"(cd source; rm -r {' '.join(files)}); {_DEPLOY}"
    return f"mkdir -p source; cp -r --parents {' '.join(files)} source; find source -name '*.bak' -delete; {_DEPLOY}"


class ComponentReader(GuideReader):
    """The folder `source` is the source of the Component `guides`. A reapply after each step must undo nothing."""

    def __init__(self, checkout: Path) -> None:
        super().__init__(checkout)
        self._source = checkout / "source"

    def follow(self, step: Step) -> str:
        if step.file:
            return super().follow(step)
        text = step.text
        for printed, instead in _REPLACED_COMMANDS.items():
            text = text.replace(printed, instead)
        text = _WITH_FILES.sub(_edit_source, text)
        output = super().follow(step._replace(text=text))
        if any(self._source.rglob("*.yaml")):
            before = self._desired_state()
            self.run("kubectl component reconcile guides")
            after = self._desired_state()
            assert {uid: after.get(uid) for uid in before} == before, f"a reapply undoes this step:\n{step.text}"
        return output

    def _desired_state(self) -> dict[str, Any]:
        """Returns the spec and the annotations that the reader has set, by the UID of each object."""
        found = {}
        for item in json.loads(self.run("kubectl get aruba,namespaces -A -o json"))["items"]:
            annotations = item["metadata"].get("annotations", {})
            values = [annotations.get(f"arubacloud.com/{key}") for key in _SET_BY_GUIDES]
            found[item["metadata"]["uid"]] = item["kind"], item["metadata"]["name"], item.get("spec"), values
        return found
