"""YAML and JSON in the forms that people and their editors write, for comparisons with kubectl and Helm."""

from __future__ import annotations

import json

VALID_OBJECT = "apiVersion: example.com/v1\nkind: Thing\nmetadata:\n  name: a\n"
THING = {"apiVersion": "example.com/v1", "kind": "Thing", "metadata": {"name": "a"}}
BOM = "\ufeff"  # the byte order mark

SCALARS = """
12:30 1:2:3 -12:30 12:30.5 0 -0 +1 007 010 08 0.0 0o17 0O17 0x1F 0X1f -0x10 0b101 -0b11 0b2 0x 0o 1_000 1__0 _1 1_ 0_7
1.0 1.10 1. .5 -.5 +.5 ._5 1e3 1E3 1e-5 1.5e+3 1e 1e400 1e21 0.1 1,5 1.2.3 9007199254740993 -9223372036854775808
y Y n N yes Yes YES yEs no No NO on On ON off Off OFF true True TRUE tRUE false False ~ null Null NULL nULL none nan inf
2026-01-02 2026-1-2 2026-01-02T03:04:05Z 2026-01-02t03:04:05.50+02:00 = << - + . 10.0.0.1 10.0.0.0/8 a:b a#b caffè ١٢ 😀
""".split()
KEYS = "1 010 0x10 1.0 1.50 1e3 1e7 123456.789 0.00001 y no true 12:30 2026-01-02 =".split()

BODIES = {
    "plain": "a:\n" + "".join(f"- k: {scalar}\n" for scalar in SCALARS if scalar != "-"),
    "quoted": "a:\n" + "".join(f"- '{scalar}'\n" for scalar in SCALARS),
    "keys": "a:\n" + "".join(f"- {key}: x\n" for key in KEYS),
    "empty": "a:\nb: ''\nc: {}\nd: []\ne: 2026-01-02 03:04:05\n",
    "flow": "a: [12:30, http://x/y, a b, {k: v, l}, [1,2,],]\nb: {'k':1}\n",
    "tags": "a: [!!str 1, !!int '2', !!float 3, !!bool 'yes', !!null '', !!binary aGk=, !own 4]\nb: !!set {x}\n",
    "anchors": "a: &a {x: 1}\nb: *a\nc: &a 2\nd: *a\n",
    "merges": "a: &a {x: 1, z: 1}\nb: &b {x: 2, w: 2}\nc: {z: 3, <<: [*a, *b], w: 3}\nd: {'<<': *a}\n",
    "repeated keys": "a: {x: 1}\na: {z: 2}\n",
    "blocks": "a: |\n  x\n\n   z\n  ---\nb: >-\n  x\n  z\n\nc: |+\n  x\n\nd: |2\n    x\n  \tz\n",
    "escapes": "a: \"\\t\\x41\\u00e8\\U0001F600\\e\\0\\_ it\\'s\"\nb: 'it''s'\nc: \"x\n  z\"\n",
    "tabs": "a:\t1\t# comment\nb: x\tz\t\n",
    "comments": "# one\na: 1 # two\n  # three\n",
}
"""YAML texts that follow `VALID_OBJECT` in a manifest, by what they test."""

_TWO_DOCUMENTS = f"{VALID_OBJECT}a: caffè 😀\nb: |\n  x\n  z\n---\n{VALID_OBJECT}"
_THING_WITH_ODD_VALUES = THING | {"a": ["è😀/\x7f\x85\u2028\t", "12:30", 1.0, 1e-7, 2**62, None, True], "y": {"": {}}}
MANIFESTS = {
    **{name: (VALID_OBJECT + body).encode() for name, body in BODIES.items()},
    **{name: (BOM + _TWO_DOCUMENTS.replace("\n", "\r\n")).encode(name) for name in ("utf-8", "utf-16-le", "utf-16-be")},
    "marks in each document": f"{BOM}{VALID_OBJECT}---\n{BOM}{VALID_OBJECT}---\n{BOM}# c\n{VALID_OBJECT}".encode(),
    "markers": VALID_OBJECT.join(["---\n# c\n---\n", "--- # c\n\n---\t\n", "...\n---\nnull\n---\n", "---"]).encode(),
    "no last line end": f"{VALID_OBJECT}a: 1".encode(),
    "indented": "".join(f"  {row}\n" for row in VALID_OBJECT.splitlines()).encode(),
    "Latin-1 in a comment": f"# caffè\n{VALID_OBJECT}a: 1 # però\n".encode("latin-1"),
    "JSON": json.dumps(_THING_WITH_ODD_VALUES).replace("/", "\\/").encode(),
    "JSON with tabs": json.dumps(_THING_WITH_ODD_VALUES, indent="\t", ensure_ascii=False).encode(),
    "JSON with odd blanks": ("\t" + json.dumps(_THING_WITH_ODD_VALUES, separators=("\r\n,", "\n\t:"))).encode(),
    "JSON in UTF-16": json.dumps(_THING_WITH_ODD_VALUES, indent=4).encode("utf-16"),
    "JSON with a mark": json.dumps(_THING_WITH_ODD_VALUES).encode("utf-8-sig"),
    "JSON documents": (json.dumps(THING) * 2 + "\n" + json.dumps(_THING_WITH_ODD_VALUES, indent=1)).encode(),
    "JSON between markers": f"---\n{json.dumps(THING, indent=2)}\n---\n{VALID_OBJECT}".encode(),
    "flow style": b"{apiVersion: example.com/v1, kind: Thing, metadata: {name: a}, a: 010}\n",
    "List": json.dumps({"apiVersion": "v1", "kind": "List", "items": [THING, _THING_WITH_ODD_VALUES]}).encode(),
    "List of a kind": b"apiVersion: example.com/v1\nkind: ThingList\nitems:\n- metadata: {name: a}\n",
    "empty List": f"apiVersion: v1\nkind: List\nitems: []\n---\n{VALID_OBJECT}".encode(),
}
"""Files that kubectl accepts."""
