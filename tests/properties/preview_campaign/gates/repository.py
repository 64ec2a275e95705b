"""A chart with waves, hooks, a volume and a child, in numbered versions."""

from __future__ import annotations

import json
from typing import NamedTuple

import yaml

from hooks.component.model.names import PREFIX
from tests.properties.preview_campaign.gates import passwords
from tests.properties.preview_campaign.gates.writes import MAIN, mark
from tests.support.artifacts import Repository
from tests.support.component.app import deployment
from tests.support.component.rollbacks import claim
from tests.support.component.runs import hook_job
from tests.support.component.user import component, config_map
from tests.support.rendering import chart, in_folder

SOURCE = Repository("repo")
NAME, CHILD = "shop", "web"
VERSION = "example.org/version"
"""The annotation with the version of an object."""
SECRET_INPUTS = ("token", "foundToken")
"""The inputs that only fill a Secret, and the checksum of a Deployment."""
OTHER_INPUTS = ("setting", "hook", "sidecar", "foundSetting", "foundObject")
LOOKED_UP = ("foundToken", "foundSetting", "foundObject")
"""The inputs in the ConfigMap `outside`. The others are values in the Secret `values`."""
_INPUTS = '{{ $in := merge (dict) ((lookup "v1" "ConfigMap" "default" "outside").data | default dict) .Values }}\n'


class Shape(NamedTuple):
    """What all versions of one seed have."""

    has_hooks: bool
    has_child: bool
    follows_operation: bool
    """The templates use the number and the time of the release."""
    has_checksum: bool
    """A new password restarts the Pods."""


class Version(NamedTuple):
    number: int
    takes: str = "1s"
    """The time in which its Deployment becomes ready, or `never`."""
    has_volume: bool = False
    has_script: bool = False
    """It has a ConfigMap with a long line, which ends with a mark."""
    has_inputs: bool = False
    """It has the templates that use `SECRET_INPUTS` and `OTHER_INPUTS`."""
    dormant_words: tuple[str, ...] = ()
    """A template fills another key of a Secret while one of the `SECRET_INPUTS` has one of these words."""

    @property
    def settings(self) -> str:
        """A text that only every second version changes."""
        return mark(self.number // 2, "settings")


def dormant_text(word: str) -> str:
    """Returns what a dormant template writes. It lacks the word, so replacing a password cannot produce it."""
    return word.replace("word-", "dormant-")


def _secret(name: str, **texts: str) -> str:
    lines = "".join(f"  {key}: '{text}'\n" for key, text in texts.items())
    return f"apiVersion: v1\nkind: Secret\nmetadata: {{name: {name}}}\nstringData:\n{lines}"


def _input_templates(dormant_words: tuple[str, ...]) -> dict[str, str]:
    def value(name: str) -> str:
        return f'{{{{ $in.{name} | default "unset" }}}}'

    def optional(name: str, manifest: str) -> str:
        return f"{{{{ if $in.{name} }}}}\n{manifest.replace('WORD', value(name))}{{{{ end }}}}"

    tokens = "(list $in.token $in.foundToken)"
    dormant = "".join(f'{{{{ if has "{word}" {tokens} }}}}{dormant_text(word)}{{{{ end }}}}' for word in dormant_words)
    client = yaml.safe_load(deployment("client", ready_after="1s"))
    client["spec"]["template"]["metadata"]["annotations"] = {"checksum": "CHECKSUM", "sidecar": "SIDECAR"}
    checksum = "{{ print $in.token $in.foundToken | sha256sum | quote }}"
    templates = {
        "tokens": _secret("tokens", token=value("token"), found=value("foundToken"), dormant=f"is {dormant}"),
        "client": yaml.safe_dump(client).replace("CHECKSUM", checksum).replace("SIDECAR", value("sidecar")),
        "options": config_map("options", text="TEXT").replace("TEXT", value("setting")),
        "found": config_map("found", text="TEXT").replace("TEXT", value("foundSetting")),
        "task": optional("hook", hook_job("task", "post-upgrade").replace("job:1", "job:WORD")),
        "extra": optional("foundObject", config_map("extra", text="WORD")),
    }
    return {name: _INPUTS + text for name, text in templates.items()}


def _server(shape: Shape, version: Version) -> str:
    text = deployment("server", ready_after=version.takes, apply_order=1, version=version.number)
    server = yaml.safe_load(text.replace("app:1", f"app:{mark(version.number, 'image')}"))
    if shape.has_checksum:
        server["spec"]["template"]["metadata"]["annotations"] = {"checksum": "CHECKSUM"}
    return yaml.safe_dump(server).replace("CHECKSUM", "{{ .Values.password | sha256sum | quote }}")


def _hook(name: str, events: str, takes: str, number: int) -> str:
    job = yaml.safe_load(hook_job(name, events, takes=takes, version=number))
    job["spec"]["template"]["spec"]["containers"][0]["args"] = ["migrate", mark(number, name)]
    return yaml.safe_dump(job)


def files_of(shape: Shape, version: Version, unused: int = 0, *, is_broken: bool = False) -> dict[str, str]:
    """`unused` changes the values and the files, but not the manifests."""
    number = version.number
    stamp = " {{ .Release.Revision }} {{ now | unixEpoch }}" if shape.follows_operation else ""
    templates = {
        "first": config_map("first", text=f"{mark(number, MAIN)}.{stamp}", version=number),
        "password": passwords.TEMPLATE,
        "settings": config_map("settings", text=version.settings),
        "server": _server(shape, version),
        "last": config_map("last", text=mark(number, "last"), version=number, apply_order=2),
    }
    if shape.has_hooks:
        templates["before"] = _hook("before", "pre-install,pre-upgrade", "8s", number)
        templates["after"] = _hook("after", "post-install,post-upgrade", "3s", number)
    if version.has_script:
        templates["script"] = config_map("script", text=f"{'true; ' * 200}{mark(number, 'script')}")
    if version.has_volume:
        templates["volume"] = claim("volume")
    if shape.has_child:
        templates["child"] = json.dumps(
            component(CHILD, sourceRef=SOURCE.ref, path=CHILD, values={"number": number}), indent=1
        )
    if version.has_inputs:
        templates |= _input_templates(version.dormant_words)
    if is_broken:
        templates["broken"] = '{{ fail "a typo" }}'
    templates = {name: text.replace(f"{PREFIX}version", VERSION) for name, text in templates.items()}
    files = in_folder(NAME, chart(**templates) | {"values.yaml": f"unused: {unused}"})
    return files | {f"{CHILD}/a.yaml": config_map(CHILD, text=f"files {number}, spec {{{{ .number }}}}")}
