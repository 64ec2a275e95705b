"""Finds the packed files that contain a secret. No I/O, and no result quotes the content of a file."""

import posixpath
import re
from base64 import b64decode
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase

from hooks.cli.bundles.yaml_leaves import PLACEHOLDER, Leaf, leaves_below, mask_actions, parse_leaves
from hooks.common.parsing.text import normalize_text
from hooks.component.archive import unpack
from hooks.component.render.files import resolve_path

SECRET_MANIFEST = "contains a Secret with unencrypted data"  # noqa: S105 - a message
SECRET_PATCH = "patches a Secret with unencrypted data"  # noqa: S105 - a message
GENERATOR_LITERALS = "contains the literals of a secretGenerator"
GENERATOR_INPUT = "is the input of a secretGenerator"
TEMPLATE_INPUT = "is read by the template of a Secret"
PASSWORD_VALUE = "contains a password"  # noqa: S105 - a message
PRIVATE_KEY = "contains a private key"
KEY_FILE = "is named like a private key"
KUBECONFIG = "contains a kubeconfig with credentials"
ENV_FILE = "is an .env file"
MAX_NESTING = 3
"""Levels of archives in archives, and of documents in values, that are searched."""

_EXAMPLE_PATH = re.compile(r"((?!templates/)[^/]+/)?(charts/[^/]+/)*(ci|tests?|unittests|examples?|docs)/")
_PEM_BEGIN = r"-{4,5} ?BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY(?: BLOCK)? ?-{4,5}"
_PEM_FILE = re.compile(rf"\s*{_PEM_BEGIN}")
_PEM_BODY = re.compile(rf"{_PEM_BEGIN}(.{{0,20000}}?)-{{4,5}} ?END", re.DOTALL)
_BASE64_PEM = re.compile(r"LS0tLS1CRUdJTi[A-Za-z0-9+/]+")
_OTHER_KEYS = re.compile(r'AGE-SECRET-KEY-(?:PQ-)?1[0-9A-Z]{8}|PuTTY-User-Key-File-\d|"kty"\s*:[^{}]{0,4000}"d"\s*:')
_BINARY_KEY = re.compile(
    rb"(?s)\x30(?:\x82..|\x81.|[\x20-\x80])\x02\x01[\0\1\3][\x02\x04\x30]|\xfe\xed\xfe\xed.{11}\x01"
)
"""The start of a key in DER, of a PKCS #12 file, and of a Java key store whose first entry is a key."""
_KEY_NAME = re.compile(r".*\.key|id_(rsa|dsa|ecdsa|ed25519)")
_PUBLIC_PEM = re.compile(r"\s*-----BEGIN [A-Z ]*(PUBLIC KEY|CERTIFICATE)")
_ENV_NAME = re.compile(r"(.*\.env|\.env\..*|\.envrc)(?<!\.example)(?<!\.sample)(?<!\.template)(?<!\.dist)")
_ENV_VALUE = re.compile(r"(?m)^[ \t]*(?:export[ \t]+)?[\w.-]+[ \t]*[=:](.*)")
_SOPS_MAC = re.compile(r"mac\W{1,8}ENC\[AES256_GCM,")
_NON_LITERAL = re.compile(r"""["']?(ENC\[AES256_GCM,.*|\$\{\w+\})?["']?""", re.DOTALL)
"""An empty value, ciphertext, or a variable for `spec.postBuild`."""
_PASSWORD = re.compile(
    rf"""(?ix) ://[^\s:/@]{{0,200}}:[^\s@/${PLACEHOLDER}]{{1,200}}@
       | (password|passwd|secret|token|(api|secret|access)[_-]?key)["']?[ \t]*[:=][ \t]*["']?
         (?!true|false|null|none)[^\s"'$/<%{{(\[`{PLACEHOLDER}][^\s"'{PLACEHOLDER}]{{3,200}}(?![^\s"'])"""
)
"""A literal password in a URL or in a configuration file."""
_FILE_READ = re.compile(r'(?:\.Files\.(?:Get|GetBytes|Glob|Lines)|readFile)\s+(?:"([^"]+)"|[^\s"])')
_VALUES_NAME = re.compile(r"(?i)(?!(.*/)?charts/[^/]+/)(.*/)?[^/]*(values|secret)[^/]*\.ya?ml")
_PASSWORD_KEY = re.compile(r"(?i)(?!existing).*(password|passwd|passphrase|token|(api|secret|access)[_-]?key)")
_HARMLESS_KEY = re.compile(
    r"(?i)(.*[._-])?(type|provider|name|user(name)?|host(name)?|port|database|db|ur[il]|server|project|region|mode)"
    r"|.*\.(ya?ml|json|toml|ini|conf|cfg|cnf|config|properties|xml|sh|py|sql|tmpl|tpl)"
)
"""Keys for which the templates of public charts have constant values."""
_ORDINARY_VALUES = ("true", "false", "null", "~", "{}", "[]", "dHJ1ZQ==", "ZmFsc2U=")
_KUBECONFIG_FIELDS = ("token", "password", "client-key-data", "client-secret", "id-token", "refresh-token")
_NO_INPUTS = (".yaml", ".yml", ".tpl", ".tgz", ".md", ".lock", "NOTES.txt", "schema.json", ".helmignore")
_DATA_FIELDS = ("data", "stringData")
_WORTH_PARSING = (
    re.compile(r"""kind["']?\s*:\s*["']?secret"""),
    re.compile("secretgenerator"),
    re.compile("configmapgenerator"),
    re.compile(r"""users(?<!\wusers)["']?\s*:"""),
)
"""Patterns for a text in lower case. Each begins with a literal, which makes the search in large CRDs much faster."""


def find_secrets(files: Mapping[str, bytes], templates: bool, levels: int = MAX_NESTING) -> dict[str, str]:
    """Returns a description for each file with a secret. With `templates`, files can have Go template actions."""
    scanner = _Scanner({path: normalize_text(content) for path, content in files.items()}, templates)
    for path, text in scanner.texts.items():
        if not path.lower().endswith(".md"):  # a README has examples
            scanner.scan_yaml(path, text)
            scanner.scan_file_reads(text)
    found = scanner.findings
    for path, content in files.items():
        if path not in found and (finding := _scan_archive(content, levels) or scanner.classify(path, content)):
            found[path] = finding
    return dict(sorted(found.items()))


def find_password_values(files: Mapping[str, bytes]) -> Iterator[tuple[str, str]]:
    """Yields the values files with a password, apart from those of subcharts, which have their publisher's defaults."""
    for path in filter(_VALUES_NAME.fullmatch, files):
        documents = parse_leaves(mask_actions(normalize_text(files[path])))
        values = (leaf.value for leaves in documents for leaf in leaves if _PASSWORD_KEY.fullmatch(str(leaf.path[-1])))
        if any(_is_literal(value) and value not in _ORDINARY_VALUES for value in values):
            yield path, PASSWORD_VALUE


def without_examples(files: Mapping[str, bytes]) -> dict[str, bytes]:
    """Leaves out the test values and examples of a packaged chart, which are its publisher's and are never applied."""
    return {path: content for path, content in files.items() if not _EXAMPLE_PATH.match(path)}


def has_private_key(text: str) -> bool:
    """Whether the text has a private key, also inside a document. Examples with a shortened body do not count."""
    blocks = _PEM_BODY.findall(text) if "PRIVATE KEY" in text else ()
    bodies = (re.sub(r"\\[nr]|[\s#]", "", body) for body in blocks)
    if _PEM_FILE.match(text) or _OTHER_KEYS.search(text):
        return True
    if any("..." not in body and re.search(r"[A-Za-z0-9+/]{40}", body) and len(set(body)) > 15 for body in bodies):
        return True
    return any(map(has_private_key, _decoded_pems(text)))


def _decoded_pems(text: str) -> Iterator[str]:
    for encoded in _BASE64_PEM.findall(text):
        with suppress(ValueError):
            if "-END " in (pem := normalize_text(b64decode(f"{encoded}=="))):
                yield pem


def _scan_archive(content: bytes, levels: int) -> str | None:
    """Searches a packed subchart."""
    files = unpack(content) if levels and content.startswith(b"\x1f\x8b") else ""
    found = {} if isinstance(files, str) else find_secrets(without_examples(files), True, levels - 1)
    return next((f"contains {path}, which {finding}" for path, finding in found.items()), None)


class _Scanner:
    """Scans files and collects the findings in one place, because a kustomization can mark other files as secret."""

    def __init__(self, texts: Mapping[str, str], templates: bool) -> None:
        self.texts = texts
        self.findings: dict[str, str] = {}
        self._templates = templates
        self._config_map_inputs: set[str] = set()

    def scan_yaml(self, path: str, text: str, levels: int = MAX_NESTING) -> None:
        """Searches the documents in a text, and those in their values, such as inline patches."""
        if not levels or not _is_worth_parsing(text):
            return
        masked = mask_actions(text) if self._templates else text
        for leaves in parse_leaves(masked):
            if finding := _scan_document(leaves, is_template=masked != text):
                self.findings.setdefault(path, finding)
            self._scan_generators(path, leaves)
            self._scan_patches(path, leaves)
            for _, value in leaves:
                self.scan_yaml(path, value, levels - 1)

    def scan_file_reads(self, template: str) -> None:
        """Finds the files that the template of a Secret reads. A computed path may be any file that is no manifest."""
        for document in re.split(r"(?m)^---", template) if self._templates and _FILE_READ.search(template) else ():
            patterns = _FILE_READ.findall(document) if _WORTH_PARSING[0].search(document.lower()) else ()
            for pattern in patterns:
                for path in self.texts:
                    is_read = fnmatchcase(f"/{path}", f"*/{pattern}") if pattern else not path.endswith(_NO_INPUTS)
                    if is_read and self._is_unencrypted(path):
                        self.findings.setdefault(path, TEMPLATE_INPUT)

    def classify(self, path: str, content: bytes) -> str | None:
        """Recognises keys and .env files."""
        name, text = posixpath.basename(path).lower(), self.texts[path]
        if has_private_key(text) or (_BINARY_KEY.match(content) and "trust" not in name):
            return PRIVATE_KEY
        if not self._is_unencrypted(path):
            return None
        if _KEY_NAME.fullmatch(name) and not _PUBLIC_PEM.match(text):
            return KEY_FILE
        if not _ENV_NAME.fullmatch(name):
            return None
        if path in self._config_map_inputs and name != ".env":  # the usual way to pass parameters to kustomize
            return ENV_FILE if _PASSWORD.search(text) else None
        values = _ENV_VALUE.findall(mask_actions(text) if self._templates else text)
        return ENV_FILE if any(map(_is_literal, values)) else None

    def _scan_generators(self, path: str, leaves: Sequence[Leaf]) -> None:
        for kind in ("secretgenerator", "configmapgenerator"):
            inline = (leaf.path[:2] for leaf in leaves if str(leaf.path[0]).lower() == kind)
            plugins = (leaf.path[:-1] for leaf in leaves if leaf.path[-1] == "kind" and leaf.value.lower() == kind)
            for prefix in {*inline, *plugins}:
                for field, value in ((str(leaf.path[0]).lower(), leaf.value) for leaf in leaves_below(leaves, prefix)):
                    file = self._resolve_file(path, value.split("=", 1)[-1] if field == "files" else value)
                    if field in ("files", "envs", "env") and file:
                        if kind == "configmapgenerator":
                            self._config_map_inputs.add(file)
                        elif self._is_unencrypted(file):
                            self.findings.setdefault(file, GENERATOR_INPUT)
                    elif field == "literals" and kind == "secretgenerator" and _is_literal(value.partition("=")[2]):
                        self.findings.setdefault(path, GENERATOR_LITERALS)

    def _scan_patches(self, path: str, leaves: Sequence[Leaf]) -> None:
        """Finds patches that do not name the kind Secret themselves, but have it as their target."""
        for target in (leaf for leaf in leaves if leaf.path[-2:] == ("target", "kind") and leaf.value == "Secret"):
            for field, value in leaves_below(leaves, target.path[:-2]):
                file = path if field == ("patch",) else field == ("path",) and self._resolve_file(path, value)
                if file and self._sets_data(value if field == ("patch",) else self.texts[file]):
                    self.findings.setdefault(file, SECRET_PATCH)

    def _sets_data(self, patch: str) -> bool:
        for leaves in parse_leaves(mask_actions(patch) if self._templates else patch):
            pointers = (leaf for leaf in leaves if leaf.path[1:] == ("path",))
            operations = {leaf.path[0] for leaf in pointers if leaf.value.strip("/").split("/")[0] in _DATA_FIELDS}
            for path, value in leaves:
                is_data = path[0] in _DATA_FIELDS or (path[0] in operations and path[1:2] == ("value",))
                if is_data and _is_literal(value):
                    return True
        return False

    def _resolve_file(self, referrer: str, entry: str) -> str | None:
        path = resolve_path(posixpath.dirname(referrer), entry)
        return path if path in self.texts else None

    def _is_unencrypted(self, path: str) -> bool:
        """Whether a file has content that SOPS has not encrypted."""
        text = self.texts[path]
        return bool(text.strip()) and not ("lastmodified" in text and _SOPS_MAC.search(text))


def _is_worth_parsing(text: str) -> bool:
    lower = text.lower()
    return any(pattern.search(lower) for pattern in _WORTH_PARSING)


def _scan_document(leaves: Sequence[Leaf], is_template: bool) -> str | None:
    """Finds a Secret or a kubeconfig at any depth, so also in a List or in the values of a chart."""
    kinds = {(leaf.path[:-1], leaf.value) for leaf in leaves if leaf.path[-1] == "kind"}
    for path, value in leaves:
        for depth, field in enumerate(path):
            parent = path[:depth]
            in_secret_list = parent[-2:-1] == ("items",) and (parent[:-2], "SecretList") in kinds
            is_secret = (parent, "Secret") in kinds or in_secret_list
            if field in _DATA_FIELDS and is_secret and _is_secret_value(str(path[-1]), value, is_template):
                return SECRET_MANIFEST
            in_user = field == "users" and path[depth + 2 : depth + 3] == ("user",)
            if in_user and path[-1] in _KUBECONFIG_FIELDS and _is_literal(value):
                return KUBECONFIG
    return None


def _is_secret_value(key: str, value: str, is_template: bool) -> bool:
    """Whether a value in a Secret is confidential. Templates also have harmless constants, such as a port."""
    if not is_template:
        return _is_literal(value)
    if PLACEHOLDER in value or "\n" in value.strip() or _HARMLESS_KEY.fullmatch(key):
        return bool(_PASSWORD.search(value))
    return _is_literal(value) and value.strip() not in _ORDINARY_VALUES


def _is_literal(value: str) -> bool:
    return PLACEHOLDER not in value and not _NON_LITERAL.fullmatch(value.strip())
