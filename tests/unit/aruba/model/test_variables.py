"""A value stays text in YAML and in the shell, and only the listed names are replaced."""

import subprocess

import pytest
import yaml

from hooks.aruba.model.variables import Variable, describe_leftovers, describe_unused, substitute

PLAIN = Variable.model_validate({"secretKeyRef": {"name": "a", "key": "b"}})
IN_BASE64 = PLAIN.model_copy(update={"encoding": "base64"})


def accepted_values():
    characters = [bytes([code]) for code in range(256)]
    positions = (b"%sx", b"x%sx", b"x%s", b"x:%s")
    candidates = [position % character for character in characters for position in positions]
    return [word.decode() for word in candidates if PLAIN.encode(word) is not None]


@pytest.mark.parametrize("template", ["a: {0}", "a: '{0}'", 'a: "{0}"', "a: |-\n  {0}", "{{a: {0}, b: c}}"])
def test_yaml_reads_each_accepted_value_as_that_text(template):
    for value in accepted_values():
        assert yaml.safe_load(template.format(value))["a"] == value


def test_the_shell_reads_each_accepted_value_as_that_text():
    values = accepted_values()
    script = "\n".join(f"""v={value}; printf '%s %s %s %s\\n' "$v" {value} "{value}" '{value}'""" for value in values)
    printed = subprocess.run(["bash"], input=script, capture_output=True, text=True, check=True).stdout
    assert printed.splitlines() == [" ".join([value] * 4) for value in values]


@pytest.mark.parametrize("value", [b"10.0.0.7", b"3306", b"Ab1/x+y=!", b"https://a.example:8443/b", b"user@host"])
def test_usual_values_are_plain(value):
    assert PLAIN.encode(value) == value


@pytest.mark.parametrize("value", [b"a b", b"a\n", b"a\nruncmd: [x]", b"$(id)", b"a;b", b"-rf", b"a,b", b"\xff"])
def test_other_values_need_base64(value):
    assert PLAIN.encode(value) is None
    assert PLAIN.encode(IN_BASE64.encode(value)) is not None


def test_only_listed_names_are_replaced_once():
    template = b"${A} ${B} $A ${A:-x} $${A} $${B} ${a} \xff"
    assert substitute(template, {"A": b"${B}\\1"}) == b"${B}\\1 ${B} $A ${A:-x} ${A} $${B} ${a} \xff"


@pytest.mark.parametrize("template", [b"", b"$A", b"${a}", b"$${A}", b"${A:-x}"])
def test_a_variable_that_would_not_be_replaced_is_named(template):
    assert "has no ${A}" in describe_unused("variables", template, ["A"])


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("k3s --tls-san=${node_public_ip} ${listed}", "has ${node_public_ip},"),
        ("cd $${HOME}", "has $${HOME},"),
        ("%{~ if tls }", "has %{~ if,"),
        ("cd ${HOME}; echo ${listed} $${listed}; curl -w '%{http_code}'", None),
        ("dir=/srv; for file in a b; do cp ${file} ${dir}; done", None),
        ("  # Terraform replaces ${name}", None),
    ],
)
def test_what_is_left_of_a_terraform_template_is_named(text, named):
    warning = describe_leftovers({"userData": text, "userDataVariables": {"listed": {}}})
    assert warning.startswith(named) if named else warning is None


@pytest.mark.parametrize(
    "sources", [{}, {"secretKeyRef": {"name": "a", "key": "b"}, "elasticIPReference": {"name": "a"}}]
)
def test_a_variable_has_exactly_one_source(sources):
    with pytest.raises(ValueError, match="set either"):
        Variable.model_validate(sources)
