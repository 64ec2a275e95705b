from __future__ import annotations

import json

from tests.unit.server.harness import hook_call, vpc


def _delete_field(parent, *path):
    for part in path[:-1]:
        parent = parent[part]
    del parent[path[-1]]


def _deeply_nested_call(levels):
    spec = b'{"a":' * levels + b"1" + b"}" * levels
    return b'{"parent": %b, "spec": %b}}' % (json.dumps(vpc()).encode().removesuffix(b"}"), spec)


def _bad_bodies():
    for path in (("metadata", "uid"), ("metadata", "name"), ("metadata",), ("kind",), ("apiVersion",)):
        parent = vpc()
        _delete_field(parent, *path)
        yield "no " + ".".join(path), json.dumps(hook_call(parent)).encode()
    for name, change in {
        "empty uid": {"metadata": {**vpc()["metadata"], "uid": ""}},
        "uid is a number": {"metadata": {**vpc()["metadata"], "uid": 7}},
        "labels are a list": {"metadata": {**vpc()["metadata"], "labels": ["a"]}},
        "spec is a list": {"spec": []},
        "spec is null": {"spec": None},
        "status is a string": {"status": "Active"},
        "another kind": {"kind": "Subnet"},
        "another version": {"apiVersion": "arubacloud.com/v9"},
        "another group": {"apiVersion": "example.com/v1alpha1"},
    }.items():
        yield name, json.dumps(hook_call(vpc(**change))).encode()
    whole = json.dumps(hook_call()).encode()
    yield from (("truncated", whole[:-20]), ("empty", b""), ("null", b"null"), ("a list", b"[]"), ("text", b"hello"))
    yield from (("not utf-8", whole.replace(b"net-a", b"net\xff")), ("too deep", _deeply_nested_call(100_000)))
    yield "children are null", json.dumps(hook_call(children=None)).encode()
    yield "finalizing is a string", json.dumps(hook_call(finalizing="perhaps")).encode()


INVALID_BODIES = dict(_bad_bodies())
