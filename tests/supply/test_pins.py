"""Reading lists of pinned requirements, and the errors that are reported."""

from __future__ import annotations

import pytest

from tools.release.pins import IMAGE_ENVIRONMENT, read_pins

VALID_PIN = f"alpha==1.0 \\\n    --hash=sha256:{'a' * 64} \\\n    --hash=sha256:{'b' * 64}\n"


def parse_pins(tmp_path, text):
    path = tmp_path / "some.txt"
    path.write_text(text, "utf-8")
    return read_pins(path)


def test_a_pin_has_its_name_version_marker_and_hashes(tmp_path):
    text = f"# why\nBig_Name==2!1.0.post1 ; sys_platform == 'win32' \\\n    --hash=sha256:{'c' * 64}\n{VALID_PIN}"
    found = parse_pins(tmp_path, text)
    assert found.problems == ()
    first, second = found.pins
    assert (first.name, first.version, first.hashes) == ("big-name", "2!1.0.post1", ("sha256:" + "c" * 64,))
    assert not first.applies_to(IMAGE_ENVIRONMENT)  # the marker variables of the container image: Linux
    assert second.applies_to(IMAGE_ENVIRONMENT)
    assert len(second.hashes) == 2


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("alpha>=1.0\n", "some.txt:1: alpha>=1.0 is not one version: pin it with =="),
        ("alpha\n", "some.txt:1: alpha is not one version"),
        ("alpha==1.*\n", "some.txt:1: alpha==1.* is not one version"),
        ("alpha==1.0,!=1.1\n", "is not one version"),
        ("alpha==1.0\n", "some.txt:1: alpha has no hash"),
        ("alpha==1.0 --hash=md5:abc\n", "alpha: md5:abc is no sha256 hash"),
        ("alpha==1.0 --hash=sha256:abc\n", "alpha: sha256:abc is no sha256 hash"),
        ("--index-url https://index.example/simple\n", "some.txt:1: --index-url is an option of pip"),
        ("--extra-index-url=https://index.example\n", "--extra-index-url is an option"),
        ("-e .\n", "-e is an option"),
        ("alpha @ https://files.example/a.whl\n", "alpha comes from an address of its own"),
        ("https://files.example/a.whl\n", "is not a requirement"),
        (f"{VALID_PIN}ALPHA==2.0 --hash=sha256:{'d' * 64}\n", "some.txt: alpha is listed twice"),
        (f"{VALID_PIN}{VALID_PIN}", "some.txt: alpha is listed twice"),
        (f"{VALID_PIN}# more\nbeta==1\n", "some.txt:5: beta has no hash"),
    ],
)
def test_errors_are_reported_with_their_line(tmp_path, text, message):
    found = parse_pins(tmp_path, text).problems
    assert any(message in line for line in found), found


def test_a_package_can_have_two_lines_with_different_markers(tmp_path):
    hashed = f"--hash=sha256:{'e' * 64}"
    text = f"a==1 ; sys_platform == 'win32' {hashed}\na==2 ; sys_platform != 'win32' {hashed}\n"
    assert parse_pins(tmp_path, text).problems == ()
