"""The chart of the application, and its edits. An *account* is whoever has a generated password."""

from __future__ import annotations

import json
import re
from base64 import b64decode
from typing import NamedTuple

import yaml

from hooks.common.clock import Random
from tests.support.component.app import deployment
from tests.support.component.runs import hook_job, with_helm_annotations
from tests.support.component.user import config_map
from tests.support.rendering import chart
from tests.support.types import Object

SERVICES = ("cache", "queue", "search", "mail")
"""Accounts with a call of their own in the template."""
USERS = ("ann", "bob", "eve", "joe", "kim")
"""Accounts in a loop over the values."""
LOOPS = ("keys", "looked-up keys", "Secrets", "one file")
LAYOUTS = ("keys", "Secrets", "YAML", "INI", "env")
"""Where the passwords of the services are."""
BLOCKS = {"template error": "set the value host", "missing Secret": "absent", "failed pre hook": "migrate failed"}
"""What can block an upgrade, and a part of the message about it."""
DAMAGED_VARIABLES = ('rm -rf "${CACHE}/"*', "${TOKEN:?is missing}", "password=pa$$w0rd", r"a\\b")
DAMAGED_TEMPLATES = ("postgres://{{ .user }}@db", '{"legendFormat": "{{namespace}}"}')
"""Only a folder of templates damages these texts, and a chart does not."""
DAMAGE_MARK = "damaged "
_SECRET_METADATA = "kind: Secret\nmetadata:\n"


class Version(NamedTuple):
    """One state of the source."""

    services: tuple[str, ...]
    users: tuple[str, ...]
    loop: str
    is_hashed: bool
    length: int = 12
    """That of the users' passwords."""
    number: int = 1
    file_suffix: int = 1
    block: str = ""
    layout: str = "keys"
    key: str = "password"
    """The last part of the key or the label of a service's password."""
    has_ports: bool = False
    """Each section of a configuration file begins with another setting."""

    def files(self) -> dict[str, str]:
        templates = {
            f"services{self.file_suffix}": self._services_template(),
            f"users{self.file_suffix}": self._users_template(),
            "web": self._web_template(),
            "settings": config_map("settings", text=f"version {self.number}"),
            "install": hook_job("install", "pre-install"),
            "migrate": hook_job("migrate", "pre-upgrade", takes="failed" if self.block == "failed pre hook" else "1s"),
        }
        if self.layout == "Secrets":  # in one template, a replaced service would look like a renamed Secret
            templates |= {f"{name}{self.file_suffix}": self._service_secret(name) for name in self.services}
        if self.number % 3 == 0:  # each third version names the Namespace of its Secrets
            with_namespace = _SECRET_METADATA + "  namespace: {{ $.Release.Namespace }}\n"
            templates = {name: text.replace(_SECRET_METADATA, with_namespace) for name, text in templates.items()}
        if self.block == "template error":
            templates["host"] = '{{ required "set the value host" .Values.host }}'
        return chart(**templates) | {"values.yaml": json.dumps({"users": self.users})}

    def spec(self) -> Object:
        values_from = [{"name": "absent"}] if self.block == "missing Secret" else []
        return {"requeueInterval": "1m", "valuesFrom": values_from, "postBuild": {"substitute": {"UNUSED": "x"}}}

    def objects(self) -> set[tuple[str, str]]:
        """Returns the kind and name of each object that is no hook."""
        secrets = [f"login-{user}" for user in self.users] if self.loop == "Secrets" else ["logins"]
        secrets += [f"services-{name}" for name in self.services] if self.layout == "Secrets" else ["services"]
        return {
            ("Deployment", "web"),
            ("ConfigMap", "settings"),
            *(("Secret", name) for name in secrets),
        }

    def _services_template(self) -> str:
        value, key = "{{ randAlphaNum 16 }}", self.key
        if self.layout == "Secrets":
            return ""
        if self.layout == "keys":
            return _secret("services", "stringData") + "".join(f"  {name}-{key}: x{value}\n" for name in self.services)
        forms = {
            "YAML": ("NAME:", "  port: 1", f"  {key}: x{value}"),
            "INI": ("[NAME]", "port = 1", f"{key} = x{value}"),
            "env": ("", "NAME_port=1", f"NAME_{key}=x{value}"),
        }
        heading, port, password = forms[self.layout]
        lines = [line for line in (heading, port if self.has_ports else "", password) if line]
        text = "".join(f"    {line.replace('NAME', name)}\n" for name in self.services for line in lines)
        return f"{_secret('services', 'stringData')}  config: |\n{text}"

    def _service_secret(self, name: str) -> str:
        return _secret(f"services-{name}", "stringData") + f"  {self.key}: x{{{{ randAlphaNum 16 }}}}\n"

    def _users_template(self) -> str:
        password = f"(randAlpha {self.length} | sha256sum)" if self.is_hashed else f"(randAlpha {self.length})"
        value, loop, end = f"{{{{ {password} | b64enc }}}}", "{{- range .Values.users }}\n", "{{- end }}\n"
        if self.loop == "Secrets":
            return f"{loop}---\n{_secret('login-{{ . }}')}  password: {value}\n{end}"
        if self.loop == "one file":
            entry = f"    - name: {{{{ . }}}}\n      password: {{{{ {password} }}}}\n"
            return f"{_secret('logins', 'stringData')}  file: |\n{loop}{entry}{end}"
        if self.loop == "looked-up keys":
            found = '(lookup "v1" "Secret" "default" "logins" | dig "data" . "")'
            value = f"{{{{ with {found} }}}}{{{{ . }}}}{{{{ else }}}}{value}{{{{ end }}}}"
        return f"{_secret('logins')}{loop}  {{{{ . }}}}: {value}\n{end}"

    def _web_template(self) -> str:
        """The Pods have the annotations with which charts restart them."""
        web = yaml.safe_load(deployment("web", ready_after="1s"))
        services = f'(print $.Template.BasePath "/services{self.file_suffix}.yaml")'
        web["spec"]["template"]["metadata"]["annotations"] = {
            "checksum": f"c{{{{ include {services} . | sha256sum }}}}",
            "rollme": "r{{ randAlpha 5 }}",
            "revision": "r{{ .Release.Revision }}",
            "time": "t{{ now }}",
        }
        return yaml.safe_dump(web, width=200)


def _secret(name: str, field: str = "data") -> str:
    return f"apiVersion: v1\n{_SECRET_METADATA}  name: {name}\n{field}:\n"


def read_passwords(secret: Object) -> dict[str, str]:
    """Returns the passwords in a Secret by their account. Other Secrets than the chart's have none."""
    name = secret["metadata"]["name"]
    if not name.startswith(("services", "login")):
        return {}
    texts = {key: b64decode(value).decode() for key, value in secret["data"].items()}
    if name.startswith("services"):
        text = "\n".join(f"{name} {key} {value}" for key, value in texts.items())
        return dict(re.findall(rf"({'|'.join(SERVICES)}).*?\b(x\w{{16}})\b", text, re.DOTALL))
    if "file" in texts:
        return dict(re.findall(r"name: (\w+)\n  password: (\w+)", texts["file"]))
    return {name.removeprefix("login-"): texts["password"]} if "password" in texts else texts


def draw_version(rng: Random) -> Version:
    services = tuple(rng.sample(SERVICES, rng.randint(1, 2)))
    users = tuple(rng.sample(USERS, rng.randint(1, 3)))
    return Version(services, users, rng.choice(LOOPS), is_hashed=rng.random() < 0.25, layout=rng.choice(LAYOUTS))


def edit(version: Version, rng: Random) -> Version:
    """Returns the next version, with up to three edits."""
    for _ in range(rng.randint(1, 3)):
        subject = rng.choice(("services", "users", "files") * 3 + ("length", "layout", "key", "key", "ports", "ports"))
        if subject == "services":
            version = version._replace(services=_edit_names(version.services, SERVICES, rng))
        elif subject == "users":
            version = version._replace(users=_edit_names(version.users, USERS, rng))
        elif subject == "files":
            version = version._replace(file_suffix=version.file_suffix + 1)
        elif subject == "layout":
            version = version._replace(layout=rng.choice(LAYOUTS))
        elif subject == "key":
            version = version._replace(key=rng.choice(("password", "admin_password", "secret")))
        elif subject == "ports":
            version = version._replace(has_ports=not version.has_ports)
        else:
            version = version._replace(length=version.length + 1)
    return version


def draw_damaged_files(version: Version, rng: Random) -> dict[str, str]:
    """Returns the files with damaged text in a new object, an existing one or a Helm hook."""
    text = rng.choice((*DAMAGED_VARIABLES, *DAMAGED_TEMPLATES))
    holder = rng.choice(("new", "settings", "hook"))
    manifest = config_map(holder, text=DAMAGE_MARK + text)
    if text in DAMAGED_TEMPLATES:  # this commit would also prune the application
        return {"a.yaml": manifest}
    if holder == "hook":
        manifest = with_helm_annotations(manifest, hook=rng.choice(("pre-upgrade", "post-upgrade", "pre-delete")))
    return version.files() | {f"templates/{holder}.yaml": manifest}


def _edit_names(names: tuple[str, ...], pool: tuple[str, ...], rng: Random) -> tuple[str, ...]:
    edited, unused = list(names), [name for name in pool if name not in names]
    change = rng.choice(("insert", "insert", "replace", "remove", "reorder"))
    if change == "insert" and unused:
        edited.insert(rng.randint(0, len(names)), rng.choice(unused))
    elif change == "replace" and unused:
        edited[rng.randrange(len(names))] = rng.choice(unused)
    elif change == "remove" and len(names) > 1:
        edited.remove(rng.choice(names))
    else:
        edited.reverse()
    return tuple(edited)


def rearranges_services(before: Version, after: Version) -> bool:
    """Whether the passwords of the services are at other places afterwards."""
    return (before.layout, before.key, before.has_ports) != (after.layout, after.key, after.has_ports)


def may_ask(before: Version, after: Version, lengths: set[int]) -> bool:
    """Whether the edit replaces an account, or changes a password's place or length. `lengths` were used so far."""
    old, new = {*before.services, *before.users}, {*after.services, *after.users}
    is_replaced = bool(old - new) and bool(new - old)
    has_returned = bool(new - old) and lengths != {after.length}
    return is_replaced or has_returned or before.length != after.length or rearranges_services(before, after)
