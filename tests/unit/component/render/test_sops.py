"""Our decryption of SOPS files. The real sops encrypts them, and its output (`decrypted`) is the expected result."""

from __future__ import annotations

import itertools
import json
import re
import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from pysequoia import ArmorKind, armor
from pysequoia.packet import PacketPile

from hooks.component.render.fault import BadInput
from hooks.component.render.parser import parse
from hooks.component.render.sops import Keyring, file_decryption
from tests.support.sops import Key, age_key, decrypted, encrypted, pgp_key

KEY = age_key()
KEY_FILES = {"one.agekey": KEY.private}  # the data of the Secret with the decryption keys
TEXTS = [  # strings that YAML could read as another type, or that need quotes or escapes
    *("y", "No", "on", "~", "null", "true", "1e3", "0o7", "010", "1_0", "12:30", "2026-01-01", ".inf", "", "<<"),
    *("a: b", "a #b", "a:", "it's", '"', "\\n", "é", "\x00\x7f", "a\x85b", "a\r\nb", "a\n---\nb\n", "long " * 60),
]
VALUES = {"texts": TEXTS, "numbers": [0, -5, 10**6, 1.5, 1e-7, 1e22, 3e6], "y": [True, False, None, {}, [], [[1]]]}
YAML = f"""\
# head
open_unencrypted: {json.dumps(VALUES)}
data_secret: {json.dumps(VALUES)}
large: 9007199254740993
time: 2026-01-01
bytes: !!binary /w==
empty: [] # nothing
map:
  # inner
  list:
    # first
    - a # beside
    - - b # nested
    - # before
      c: |
        d
  # foot
---
# second
other: 1
"""
SAMPLES = {
    "a.yaml": "word: hunter2\nmore: x\nport_unencrypted: eighty\n",
    "a.json": '{"word": "hunter2", "more": "x", "port_unencrypted": "eighty"}',
    "a.env": "word=hunter2\nmore=x\nport_unencrypted=eighty\n",
    "a.ini": "[s]\nword=hunter2\nmore=x\nport_unencrypted=eighty\n",
}


def decrypt_file(name, content, keys=KEY_FILES):
    return file_decryption.decrypt_file(name, content, Keyring(keys, []))


def decryption_error(name, content, keys=KEY_FILES):
    with pytest.raises(BadInput, match=f"^{name}: ") as raised:
        decrypt_file(name, content, keys)
    assert not re.search("hunter2|SECRET-KEY", str(raised.value))
    return str(raised.value)


def documents_as_json(content):
    read = [parse(text) for text in re.split(r"(?m)^---\n", content.decode())]
    assert all(isinstance(document, dict) for document in read), read
    return json.dumps(read, indent=0)


@pytest.fixture(scope="module")
def encrypted_samples():
    return {name: encrypted(name, text, KEY) for name, text in SAMPLES.items()}


@pytest.mark.sweep
@pytest.mark.parametrize(
    "options",
    [
        "",
        "--unencrypted-suffix _secret",
        "--encrypted-suffix _secret",
        "--encrypted-regex ^(texts|map)$",
        "--unencrypted-regex ^numbers$",
        "--encrypted-comment-regex inner",
        "--mac-only-encrypted --indent 2",
    ],
)
def test_yaml_has_the_values_and_comments_that_sops_finds(options):
    ciphertext = encrypted("a.yaml", YAML, KEY, *options.split())
    ours, theirs = decrypt_file("a.yaml", ciphertext), decrypted("a.yaml", ciphertext, KEY)
    assert documents_as_json(ours) == documents_as_json(theirs)
    assert set(re.findall(rb"# \w+", ours)) >= set(re.findall(rb"# \w+", theirs))
    assert b"ENC[" not in ours


@pytest.mark.sweep
@pytest.mark.core
def test_short_strings_of_whitespace_and_yaml_syntax_survive_decryption():
    texts = ["".join(letters) for size in (1, 2, 3) for letters in itertools.product("a \n\t#:", repeat=size)]
    values = {"list": texts, "maps": [{"text": text} for text in texts]}
    assert parse(decrypt_file("a.yaml", encrypted("a.yaml", json.dumps(values), KEY)).decode()) == values


def test_decryption_neither_escapes_nor_folds_template_actions():
    action = '{{ .x | default "é😀" ' + "| trim " * 30 + "}}"
    text = f"# {action}\na: '{action}'\nb: x-{action}\nc: |\n  {action}\n  d\n"
    assert decrypt_file("a.yaml", encrypted("a.yaml", text, KEY)).decode() == text


def test_a_json_file_is_decrypted():
    values = {"a": VALUES, "b_unencrypted": VALUES}
    ours = decrypt_file("a.json", encrypted("a.json", json.dumps(values), KEY))
    assert json.loads(ours) == parse(ours.decode()) == values


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("a.env", '# note\nA=b=c\nB=\nC="d\\ne"\nD_unencrypted=f\\ng\n'),
        ("a.ini", 'top=1\n; one\n; two\n[s]\n; note\na=`b;c`\nlong=" d"\ne=\n`f:g`=h\n[t]\ni="""j\nk"""\n'),
        ("a.ini", '[s]\na=1\n[t_unencrypted]\n; note\na=`b;c`\nb=" d"\ne=\ni="""j\nk"""\n'),
        ("a.bin", bytes(range(256))),
    ],
    ids=["dotenv", "ini", "unencrypted ini section", "binary"],
)
def test_other_formats_have_the_bytes_that_sops_writes(name, content):
    ciphertext = encrypted(name, content, KEY)
    assert decrypt_file(name, ciphertext) == decrypt_file("renamed", ciphertext) == decrypted(name, ciphertext, KEY)


@pytest.mark.parametrize("envelope", ["json", "yaml"])
def test_a_file_encrypted_as_binary_is_decrypted_whatever_its_extension(envelope):
    ciphertext = encrypted("a.yaml", "{{ no YAML", KEY, "--input-type", "binary", "--output-type", envelope)
    assert decrypt_file("a.yaml", ciphertext) == b"{{ no YAML"


@pytest.mark.parametrize("name", SAMPLES)
@pytest.mark.parametrize(
    ("old", "new"),
    [
        (rb"word", b"moved"),  # renames a key
        (rb"type:str", b"type:int"),
        (rb"data:", b"data:A"),
        (rb"ENC\[[^\]]*\]", b"hunter2"),  # replaces a value by plain text
    ],
)
def test_a_changed_encrypted_value_is_refused(encrypted_samples, name, old, new):
    assert "cannot be decrypted" in decryption_error(name, re.sub(old, new, encrypted_samples[name], count=1))


@pytest.mark.parametrize("name", SAMPLES)
def test_the_other_values_may_change_as_with_flux_and_the_operator_of_sap(encrypted_samples, name):
    edited = re.sub(rb"(?m)^\W*more\b.*\n", b"", encrypted_samples[name].replace(b"eighty", b"ninety"))
    plain = decrypt_file(name, edited)
    assert re.findall(rb"hunter2|more|ninety", plain) == [b"hunter2", b"ninety"]


@pytest.mark.parametrize(
    "option",
    [
        "--encrypted-regex=^secret$",
        "--unencrypted-regex=^open$",
        "--encrypted-suffix=cret",
        "--unencrypted-suffix=pen",
    ],
)
def test_plain_values_may_be_added_only_where_sops_does_not_encrypt(option):
    ciphertext = encrypted("a.yaml", "open: {a: b}\nsecret: {a: b}\n", KEY, option)
    assert b"added" in decrypt_file("a.yaml", ciphertext.replace(b"open:\n", b"open:\n    c: added\n"))
    assert "secret.c cannot" in decryption_error("a.yaml", ciphertext.replace(b"secret:\n", b"secret:\n    c: added\n"))


@pytest.mark.sweep
@pytest.mark.core
def test_a_file_may_be_joined_from_several_encrypted_files():
    first, second = (encrypted("a.yaml", text, KEY) for text in ("a: one\n", "b: two\n"))
    assert decrypt_file("a.yaml", first + b"---\n" + second).split() == b"a: one --- b: two".split()


@pytest.mark.parametrize("name", SAMPLES)
def test_line_ends_of_windows_change_nothing(encrypted_samples, name):
    assert decrypt_file(name, encrypted_samples[name].replace(b"\n", b"\r\n")) == decrypt_file(
        name, encrypted_samples[name]
    )


@pytest.mark.parametrize("name", SAMPLES)
def test_a_malformed_file_is_refused(encrypted_samples, name):
    assert "malformed" in decryption_error(name, encrypted_samples[name] + b"\n>>>>>>> hunter2\n")


def test_age_keys_are_read_only_from_agekey_files_and_not_from_sops_age_key(encrypted_samples, monkeypatch):
    monkeypatch.setenv("SOPS_AGE_KEY", KEY.private.decode())
    wrong = {"a.txt": KEY.private, "b.agekey": age_key().private, "c.agekey": KEY.private[:-5]}
    assert f"add the private key of {KEY.recipient}" in decryption_error("a.yaml", encrypted_samples["a.yaml"], wrong)
    assert b"hunter2" in decrypt_file(
        "a.yaml", encrypted_samples["a.yaml"], wrong | {"d.agekey": age_key().private + KEY.private}
    )


@pytest.mark.parametrize(
    ("service", "field", "named"),
    [
        ("age", "recipient: age1pq1" + "q" * 1900, "post-quantum age keys"),
        ("age", "recipient: age1yubikey1" + "q" * 59, "age plugins"),
        ("age", "recipient: ssh-ed25519 AAAA", "SSH keys"),
        ("kms", "arn: arn:aws:kms:eu-south-1:1:key/a", "AWS KMS"),
        ("hc_vault", "vault_address: https://vault.example", "Vault"),
        ("other", "id: a", "a key service"),
    ],
    ids=lambda text: text[:20],
)
def test_an_unsupported_type_of_key_is_named(encrypted_samples, service, field, named):
    ciphertext = encrypted_samples["a.yaml"].replace(b" age:", f" {service}:".encode())
    error = decryption_error("a.yaml", ciphertext.replace(f"recipient: {KEY.recipient}".encode(), field.encode()), {})
    assert f"only for {named}, which the operator does not support" in error
    assert "add the private key of" not in error


@pytest.mark.parametrize("name", ["a.yaml", "a.ini"])
def test_a_file_is_decrypted_with_a_pgp_key(name):
    key, other = pgp_key(), pgp_key()
    ciphertext = encrypted(name, SAMPLES[name], key)
    wrong = {"a.asc": other.private, "b.asc": other.private[:300] + other.private[-60:], "c.txt": key.private}
    assert key.recipient in decryption_error(name, ciphertext, wrong)
    assert b"hunter2" in decrypt_file(name, ciphertext, wrong | {"d.asc": other.private + key.private})


def test_a_truncated_pgp_message_is_refused():
    key = pgp_key()
    tree = json.loads(encrypted("a.json", SAMPLES["a.json"], key))
    [encrypted_data_key] = tree["sops"]["pgp"]
    session, data = map(bytes, PacketPile.from_bytes(encrypted_data_key["enc"].encode()))
    encrypted_data_key["enc"] = armor(session + data[:32], ArmorKind.Message)
    assert "no key" in decryption_error("a.json", json.dumps(tree).encode(), {"a.asc": key.private})


@pytest.mark.sweep
@pytest.mark.skipif(not shutil.which("gpg"), reason="needs gpg to make a key: install GnuPG")
def test_pgp_key_in_which_both_primary_key_and_subkey_can_encrypt():
    recipe = b"%no-protection\nKey-Type: 1\nKey-Length: 2048\nSubkey-Type: 1\nSubkey-Length: 2048\nName-Real: test\n"
    with TemporaryDirectory(ignore_cleanup_errors=True) as home:  # short enough for the socket of the agent

        def gpg(*words):
            return subprocess.check_output(["gpg", "--homedir", home, "--batch", *words], input=recipe)

        fingerprint = gpg("--status-fd", "1", "--gen-key").split()[-1].decode()
        key = Key(fingerprint, gpg("--armor", "--export-secret-keys"), gpg("--export"))
        subprocess.run(["gpgconf", "--homedir", home, "--kill", "gpg-agent"], check=True)
    assert decrypt_file("a.yaml", encrypted("a.yaml", "a: b\n", key), {"a.asc": key.private}) == b"a: b\n"


@pytest.mark.parametrize("name", ["a.yaml", "a.env"])
def test_key_groups_need_enough_keys(name):
    keys = [age_key() for _ in range(3)]
    rule = {"shamir_threshold": 2, "key_groups": [{"age": [key.recipient, KEY.recipient]} for key in keys]}
    ciphertext = encrypted(name, SAMPLES[name], None, config=json.dumps({"creation_rules": [rule]}))
    for enough_keys in (keys, *itertools.combinations(keys, 2)):
        assert b"hunter2" in decrypt_file(name, ciphertext, {"a.agekey": b"".join(key.private for key in enough_keys)})
    assert "needs keys of 2 key groups" in decryption_error(name, ciphertext, {"a.agekey": keys[0].private})


def test_files_that_only_mention_sops_pass_untouched(encrypted_samples):
    files = {f"{name}.md": b"# Example\n\n```\n" + content + b"```\n" for name, content in encrypted_samples.items()}
    files["crd.yaml"] = b"description: |\n  " + encrypted_samples["a.yaml"].replace(b"\n", b"\n  ")
    files["values.yaml"] = b"sops:\n  enabled: true # mac: ENC[AES256_GCM,data:...]\n"
    files["schema.json"] = b'{"example": ' + encrypted_samples["a.json"] + b"}"
    files["program"] = b"\xff\x00ENC[AES256_GCM,data:\nsops:\n"
    assert {name: decrypt_file(name, content, {}) for name, content in files.items()} == files


@pytest.mark.sweep
@pytest.mark.core
def test_unencrypted_files_import_no_parser_or_cryptography_library():
    code = (
        "import sys; from hooks.component.render import pipeline, sops, worker;"
        "sops.file_decryption.decrypt_file('a', b'b', sops.Keyring({}, []));"
        "assert not {'yaml', 'cryptography', 'pyrage', 'pysequoia', 'pydantic'} & set(sys.modules)"
    )
    subprocess.run([sys.executable, "-c", code], cwd=Path(__file__).parents[4], check=True)
