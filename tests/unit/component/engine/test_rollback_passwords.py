"""Which values count as passwords, and how a revision gets their current values."""

from base64 import b64encode
from textwrap import wrap

import pytest

from hooks.component.engine.decide.rollback.passwords import Passwords, select_passwords, with_current_passwords
from hooks.component.model.secret_fields import EVERYTHING, SecretFields

OLD, NEW = "old-sesame", "new/example"
SETTING = "another-value-of-the-secret"
MARKED = SecretFields({"data.text": ()})
HASH_1, HASH_2 = (f"app:$2a$10${letter * 53}" for letter in "ab")


def holder(text, kind="ConfigMap"):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": "a"}, "data": {"text": text}}


def encoded(text):
    return b64encode(text.encode()).decode()


def rolled_back(text, applied=None, *, old=OLD, fields=MARKED, kind="ConfigMap", **others):
    passwords = Passwords(old and {"password": old, **others}, {"password": NEW, **others}, [SETTING])
    by_object = fields and {f"{kind}/a": fields}
    live = [holder(applied, kind)] if applied else []
    [obj] = with_current_passwords([holder(text, kind)], by_object, passwords, live)
    return obj["data"]["text"]


@pytest.mark.parametrize(
    ("text", "applied", "expected"),
    [
        (f"a={OLD}\nb=1", f"a={NEW}\nb=2", f"a={NEW}\nb=1"),
        (OLD.upper(), None, NEW.upper()),
        (encoded(f'{{"auth": "{encoded(f"app:{OLD}")}"}}'), None, encoded(f'{{"auth": "{encoded(f"app:{NEW}")}"}}')),
        (f"db://app:{OLD}@one", "db://app:new%2Fexample@two", "db://app:new%2Fexample@one"),
        (HASH_1, HASH_2, HASH_2),
        ("N5WGILLTMVZWC3LF", "NZSXOL3BNRWW63TE", "NZSXOL3BNRWW63TE"),
        ("web:1", "web:2", "web:1"),
        ("a-long-name-of-a-feature", SETTING, "a-long-name-of-a-feature"),
    ],
)
def test_a_secret_field_gets_the_current_password_and_nothing_else(text, applied, expected):
    assert rolled_back(text, applied) == expected


def test_a_field_that_depends_on_no_secret_is_rolled_back():
    assert rolled_back(OLD, NEW, fields=SecretFields({"data.other": ()})) == OLD
    assert rolled_back("N5WGILLTMVZWC3LF", "NZSXOL3BNRWW63TE", fields=EVERYTHING) == "N5WGILLTMVZWC3LF"


@pytest.mark.parametrize(
    ("text", "applied", "fields", "expected"),
    [
        ("postgres://app:" + "postgres@db", f"postgres://app:{NEW}@db", MARKED, f"postgres://app:{NEW}@db"),
        ("--password=postgres", None, MARKED, f"--password={NEW}"),
        ("user=postgres", "user=postgres", MARKED, "user=postgres"),
        ("postgres:15", "postgres:16", EVERYTHING, "postgres:15"),
    ],
)
def test_a_password_that_is_an_ordinary_word_is_replaced_only_with_evidence(text, applied, fields, expected):
    assert rolled_back(text, applied, old="postgres", fields=fields) == expected


def test_an_unchanged_password_with_the_same_value_is_kept():
    assert rolled_back(OLD, OLD, cache=OLD) == OLD


def test_a_revision_without_known_passwords_keeps_the_fields_that_have_a_current_one():
    assert rolled_back(encoded(f"a={OLD}"), encoded(f"a={NEW}"), old=None, fields=None, kind="Secret") == encoded(
        f"a={NEW}"
    )
    assert rolled_back("one", "two", old=None, fields=None) == "one"


def test_a_checksum_of_the_pods_changes_so_that_they_read_the_current_password():
    def workload(checksum):
        template = {"metadata": {"annotations": {"checksum": checksum}}}
        return {"kind": "Deployment", "metadata": {"name": "a"}, "spec": {"template": template}}

    fields = {"Deployment/a": SecretFields({"spec.template.metadata.annotations.checksum": ()})}
    old, new, passwords = workload("a" * 64), workload("b" * 64), Passwords({"password": OLD}, {"password": NEW})
    [updated] = with_current_passwords([old], fields, passwords, [new])
    assert updated not in (old, new)
    assert with_current_passwords([old], fields, passwords, [updated]) == [updated]


def test_a_password_is_known_by_its_name_or_by_its_use():
    passwords = {
        "db.password": "a",
        "${API_TOKEN}": "b",
        "url": "db://app:c@db",
        "word": "in-secret",
        "slash": "db://app:c/d@db",
        "jdbc": "jdbc:mysql://db/shop?user=shop&password=example",
        "ado": "Server=db;User=app;Pwd=example;",
        "azure": "AccountName=shop;AccountKey=example",
        "libpq": "host=db password=example",
        "mysql": "app:example@tcp(db:3306)/shop",
        "x": "example-in-url",
        "DB_PASSWORD_PROD": "d",
    }
    others = {"image.tag": "1.4", "auth.username": "app", "existingSecret": "login", "host": "db"}
    others |= {"image": "registry:5000/app:1@sha256:0123", "chart": "oci://registry:5000/app@sha256:0123"}
    objects = [holder(encoded("in-secret"), "Secret"), holder("db://app:example-in-url@db"), holder("1.4")]
    assert select_passwords(passwords | others, objects) == passwords


@pytest.mark.parametrize(("applied", "is_kept"), [(f"db://app:{NEW}@db", True), (f"feature=on\npassword={NEW}", False)])
def test_a_password_that_has_moved_to_a_secret_since_the_revision_is_kept_in_a_single_line(applied, is_kept):
    [obj] = with_current_passwords([holder("earlier")], {}, Passwords({}, {"password": NEW}), [holder(applied)])
    assert obj == holder(applied if is_kept else "earlier")


def wrapped(text):
    """Returns base64 as kustomize's generators write it."""
    return "".join(f"{line}\n" for line in wrap(encoded(text), 70))


def test_a_password_is_found_across_the_line_breaks_of_base64():
    earlier, other = f"{'a' * 45} {OLD} b=1", f"{'a' * 60} b=1"
    assert rolled_back(wrapped(earlier), kind="Secret") == encoded(earlier.replace(OLD, NEW))
    assert rolled_back(wrapped(other), kind="Secret") == wrapped(other)
    assert select_passwords({"a": other}, [holder(wrapped(other), "Secret")]) == {"a": other}
