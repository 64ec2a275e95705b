"""The functions that templates have in addition to Helm's (docs/reference/component-operator/templates.md)."""

from __future__ import annotations

import json
import operator
import posixpath
import re
from base64 import b64encode
from collections.abc import Callable, Mapping
from functools import partial, reduce
from ipaddress import IPv4Address
from textwrap import indent
from typing import Any, NoReturn

from hooks.common.parsing.errors import ParseFault
from hooks.common.times import parse_duration
from hooks.component.render.fault import BadInput
from hooks.component.render.job import (
    LOCAL_CLUSTER,
    RESOURCES,
    UNAVAILABLE,
    Query,
    RenderContext,
    api_group_of,
    group_down_error,
)
from hooks.component.render.parser import parse
from hooks.component.render.sops import Keyring
from hooks.component.render.sops.file_decryption import decrypt_file

FunctionTable = dict[str, Callable[..., Any]]
CHECK_API_FUNCTION = "operatorKnownAPI"
_GLOB = {"**": ".*", "*": "[^/]*", "?": "[^/]", "{": "(?:", "}": ")", ",": "|"}


def chart_functions(context: RenderContext) -> FunctionTable:
    own: FunctionTable = {"lookup": partial(_helm_lookup, context), CHECK_API_FUNCTION: partial(_check_api, context)}
    return _common_functions(context) | own


def template_functions(context: RenderContext, files: Mapping[str, bytes], keyring: Keyring | None) -> FunctionTable:
    """With a keyring, the files are still encrypted, and `readFile` decrypts them."""
    return _common_functions(context) | {
        "component": lambda: _go_component(context.ask("component")),
        "kubernetesVersion": lambda: _go_version(context.ask("version")),
        "apiResources": partial(read_all_apis, context),
        "localKubernetesVersion": lambda: _go_version(context.ask("version", LOCAL_CLUSTER)),
        "localApiResources": partial(_read_apis, context, (*RESOURCES, LOCAL_CLUSTER)),
        "listFiles": partial(_list_files, files),
        "existsFile": lambda path: posixpath.normpath(path) in files,
        "readFile": partial(_read_file, files, keyring),
        "fromYaml": _from_yaml,
        "fromYamlArray": partial(_parse_array, _from_yaml),
        "fromJsonArray": partial(_parse_array, _from_json),
    }


def _common_functions(context: RenderContext) -> FunctionTable:
    lookup, must = partial(_lookup, context), partial(_must_lookup, context)
    list_all = partial(context.ask, "list")
    return {
        "lookup": partial(_in_cluster, "", lookup),
        "mustLookup": partial(_in_cluster, "", must),
        "lookupList": partial(_in_cluster, "", list_all),
        "localLookup": partial(_in_cluster, LOCAL_CLUSTER, lookup),
        "mustLocalLookup": partial(_in_cluster, LOCAL_CLUSTER, must),
        "localLookupList": partial(_in_cluster, LOCAL_CLUSTER, list_all),
        "lookupWithKubeConfig": partial(_in_remote_cluster, lookup),
        "mustLookupWithKubeConfig": partial(_in_remote_cluster, must),
        "lookupListWithKubeConfig": partial(_in_remote_cluster, list_all),
        "failRetriable": partial(_fail_retriable, context),
        "httpGet": _refuse_http,
        "httpRequest": _refuse_http,
        "mustFromYaml": _from_yaml,
        "mustFromYamlArray": partial(_parse_array, _from_yaml),
        "mustFromJsonArray": partial(_parse_array, _from_json),
        "bitwiseShiftLeft": lambda by, number: _int64(_unsigned(number) << min(_unsigned(by), 64)),
        "bitwiseShiftRight": lambda by, number: _int64(_unsigned(number) >> _unsigned(by)),
        "bitwiseAnd": partial(_bitwise, operator.and_),
        "bitwiseOr": partial(_bitwise, operator.or_),
        "bitwiseXor": partial(_bitwise, operator.xor),
        "parseIPv4Address": lambda text: int(IPv4Address(str(text))),
        "formatIPv4Address": lambda number: str(IPv4Address(_unsigned(number))),
    }


def _fail_retriable(context: RenderContext, after: str, message: str) -> NoReturn:
    context.retry_after = parse_duration(after or "0").total_seconds()
    raise BadInput(message)


def _refuse_http(*_arguments: Any) -> NoReturn:
    """Refuses the call, but not the template, so that a source renders as long as it does not reach the call."""
    raise BadInput(
        "this function of SAP's operator is not supported, because templates could reach any address from the "
        "operator's Pod. Put the content into the source, or into a ConfigMap or Secret that the template looks up"
    )


def _in_cluster(cluster: str, read: Callable[..., Any], api_version: str, kind: str, namespace: str, name: str) -> Any:
    """`cluster` is `LOCAL_CLUSTER`, or empty for the target cluster."""
    return read(api_version, kind, namespace, name, cluster)


def _in_remote_cluster(
    read: Callable[..., Any], api_version: str, kind: str, namespace: str, name: str, kubeconfig: str
) -> Any:
    if not kubeconfig:
        raise BadInput("the kubeconfig is empty")
    return read(api_version, kind, namespace, name, kubeconfig)


def _lookup(context: RenderContext, *arguments: str) -> Any:
    return context.ask("object", *arguments) or {}


def _must_lookup(
    context: RenderContext, api_version: str, kind: str, namespace: str, name: str, kubeconfig: str
) -> Any:
    found = context.ask("object", api_version, kind, namespace, name, kubeconfig)
    if not found:
        raise BadInput(f"{kind} {posixpath.join(namespace, name)} does not exist")
    return found


def _helm_lookup(context: RenderContext, api_version: str, kind: str, namespace: str, name: str) -> Any:
    """Returns a list for an empty name, and nothing for an unknown kind of a known API, as Helm does."""
    served = api_versions(context)
    _record_api_group(context, api_version)
    is_known = api_version in served or api_version in context.pending_apis
    if is_known and _check_api(context, f"{api_version}/{kind}") not in served:
        return {}
    if name:
        return _lookup(context, api_version, kind, namespace, name, "")
    items = context.ask("list", api_version, kind, namespace, "", "")
    return {"apiVersion": api_version, "kind": f"{kind}List", "items": items}


def api_versions(context: RenderContext) -> list[str]:
    """Returns what the cluster serves, in the forms `apps/v1` and `apps/v1/Deployment`."""
    groups = [group for group in context.ask(*RESOURCES) if UNAVAILABLE not in group]
    kinds = [f"{group['GroupVersion']}/{kind['Kind']}" for group in groups for kind in group["APIResources"]]
    return [*(group["GroupVersion"] for group in groups), *kinds]


def unavailable_groups(context: RenderContext) -> list[str]:
    return [group[UNAVAILABLE] for group in context.ask(*RESOURCES) if UNAVAILABLE in group]


def read_all_apis(context: RenderContext) -> list[Any]:
    """Returns all served APIs, and records the unavailable groups, because the template may depend on any entry."""
    context.api_groups = None
    return _read_apis(context, RESOURCES)


def _read_apis(context: RenderContext, query: Query) -> list[Any]:
    groups = context.ask(*query)
    down = (group[UNAVAILABLE] for group in groups if UNAVAILABLE in group)
    context.unavailable = sorted({*context.unavailable, *down})
    return [group for group in groups if UNAVAILABLE not in group]


def _check_api(context: RenderContext, api: str) -> str:
    """Returns its argument if the cluster can say whether it serves this API version or kind."""
    _record_api_group(context, api)
    group = api_group_of(api)
    if group in unavailable_groups(context) and api not in api_versions(context):
        raise group_down_error(group)
    return api


def _record_api_group(context: RenderContext, api: str) -> None:
    if context.api_groups is not None:
        context.api_groups.add(api_group_of(api))


def _go_version(info: dict[str, Any]) -> Any:
    return {**_to_go_names(info), "String": info["gitVersion"]}


def _go_component(raw: dict[str, Any]) -> Any:
    """Returns the Component with the field names of its Go type, which embeds the metadata."""
    fields = _to_go_names(raw)
    meta = fields.pop("Metadata")
    return {**fields, **meta, "ObjectMeta": meta}


def _to_go_names(value: Any) -> Any:
    if isinstance(value, list):
        return [_to_go_names(item) for item in value]
    if not isinstance(value, dict):
        return value
    special, maps = {"uid": "UID", "apiVersion": "APIVersion"}, ("labels", "annotations", "values", "substitute")
    items = ((key, item if key in maps else _to_go_names(item)) for key, item in value.items())
    return {special.get(key, key[:1].upper() + key[1:]): item for key, item in items}


def _list_files(files: Mapping[str, bytes], pattern: str) -> list[str]:
    def to_regex(part: str) -> str:
        return part.replace("[!", "[^") if part.startswith("[") else _GLOB.get(part, re.escape(part[-1]))

    try:
        wanted = re.compile("".join(map(to_regex, re.findall(r"\*\*|\[[^\]]+\]|\\?.", pattern))))
    except re.error:
        raise BadInput(f'"{pattern}" is not a valid pattern') from None
    return sorted(filter(wanted.fullmatch, files))


def _read_file(files: Mapping[str, bytes], keyring: Keyring | None, path: str) -> str:
    content = files.get(posixpath.normpath(path))
    if content is None:
        raise BadInput(f'the file "{path}" is neither in this folder nor in includedFiles')
    return b64encode(decrypt_file(path, content, keyring)).decode()


def _from_yaml(text: str) -> Any:
    """Reads any YAML value. The parser reads only maps, so the text is put below a key."""
    first = re.split(r"(?m)^---(?=\s|\Z)", re.sub(r"\A(?:\s|#.*)*+---(?=\s|\Z)", "", text))[0]
    found = parse("value:\n" + indent(first, " ", lambda _: True))
    if isinstance(found, ParseFault):
        raise BadInput(f"the string is not valid YAML: {found.text}")
    # All numbers become floats, as in the values. Go refuses to compare a float with an integer.
    return _from_json(json.dumps(found["value"]))


def _from_json(text: str) -> Any:
    return json.loads(text, parse_int=float, parse_constant=int)  # `int` refuses NaN and Infinity


def _parse_array(read: Callable[[str], Any], text: str) -> Any:
    found = read(text)
    if not isinstance(found, list | None):
        raise BadInput("the string is not a YAML list")
    return found or []


def _bitwise(combine: Callable[[int, int], int], *numbers: Any) -> int:
    first, *rest = map(_unsigned, numbers)
    return _int64(reduce(combine, rest, first))


def _unsigned(value: Any) -> int:
    return (int(value, 0) if isinstance(value, str) else int(value)) % 2**64


def _int64(number: int) -> int:
    """Returns the lowest 64 bits as a signed number, because the engine reads larger numbers as floats."""
    return (number + 2**63) % 2**64 - 2**63
