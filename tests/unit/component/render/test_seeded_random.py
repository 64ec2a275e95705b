"""The random functions of templates return the same results for the same seed, in the formats that Helm has."""

from __future__ import annotations

import json
import re
from datetime import timedelta

import bcrypt
import pytest
from cryptography import x509
from cryptography.x509.verification import PolicyBuilder, Store

from tests.support.rendering import build_render_job, chart, config_map_template, render_error, run_render_job
from tests.support.time import EPOCH

RESULT_PATTERNS = {
    "randAlphaNum 20": "[a-zA-Z0-9]{20}",
    "20 | randAlpha": "[a-zA-Z]{20}",
    "randNumeric 20": "[0-9]{20}",
    "randAscii 20": "[ -~]{20}",
    "randBytes 9": "[a-zA-Z0-9+/]{12}",
    "randInt 1000000000 2000000000": "1[0-9]{9}",
    "print uuidv4": "[-0-9a-f]{14}4[-0-9a-f]{21}",
    'shuffle "abcdefghijklmn"': "[a-n]{14}",
    'encryptAES "key" "text"': ".{44}",
    'tpl "{{ randAlpha 20 }}" .': "[a-zA-Z]{20}",
    'genPrivateKey "ecdsa"': "-+BEGIN EC .*",
    '(genCAWithKey "ca" 1 (genPrivateKey "ecdsa")).Cert': "-+BEGIN CERTIFICATE.*",
    '(genSelfSignedCertWithKey "a" nil nil 1 (genPrivateKey "ed25519")).Cert': "-+BEGIN CERTIFICATE.*",
}


def texts(files, seed=b"seed", **job_fields):
    """Renders the files, and returns the text of each ConfigMap."""
    job = build_render_job(files)._replace(**job_fields)
    job.answers["seed",] = (seed, "")  # answers the worker's query for the seed; "" means no error
    result = run_render_job(job)
    assert not result.fault, result.fault  # `fault` is the error of a failed render
    return [item["data"]["text"] for item in result.objects]


def text(pipeline, **job_fields):
    return texts(chart(a=config_map_template(pipeline)), **job_fields)[0]  # `a` is templates/a.yaml


@pytest.mark.parametrize("pipeline", RESULT_PATTERNS)
def test_a_result_follows_from_the_seed(pipeline):
    first = text(pipeline)
    assert re.fullmatch(RESULT_PATTERNS[pipeline], first, re.DOTALL)
    assert text(pipeline, revision=2, digest="next") == first
    assert text(pipeline, seed=b"another Component") != first


def test_a_new_release_of_the_operator_keeps_the_passwords():
    assert text("randAlphaNum 8") == "RDbkpAtF"


def test_each_call_has_its_own_result():
    looping = (
        "{{ range 3 }}\n---\n"
        + config_map_template("randAlpha 9")
        + "{{ end }}\n---\n"
        + config_map_template("randAlpha 9")
    )
    assert len(set(texts(chart(a=looping, b=looping)))) == 8  # four calls in each of two files


def test_adding_other_calls_and_lines_to_a_chart_does_not_change_a_password():
    helper = '{{ define "password" }}{{ randAlpha 9 }}{{ end }}'
    admin, guest = (
        config_map_template(f'include "password" (dict "key" "{key}" "context" $)') for key in ("admin", "guest")
    )
    checksum = config_map_template('include "shop/templates/a.yaml" . | sha256sum')
    assert (
        texts(chart(_h=helper, a=admin))[0] == texts(chart(_h="\n" + helper, a=f"{guest}---\n{admin}", z=checksum))[1]
    )


def test_hashes_and_ciphers_can_be_used():
    user, hashed = text('htpasswd "me" "secret"').split(":")
    assert (user, bcrypt.checkpw(b"secret", hashed.encode())) == ("me", True)
    assert text('encryptAES "key" "text" | decryptAES "key"') == "text"


def test_time_and_the_order_of_maps_are_fixed():
    assert text("now.Unix", revised=1234.0) == "1234"  # `revised` is when the operation began
    pairs = " ".join(f'"{number}" {number}' for number in range(9, -1, -1))
    assert text(f'keys (dict {pairs}) | join ""') == text(f'values (dict {pairs}) | join ""') == "0123456789"


def test_a_certificate_is_renewed_in_time_and_the_old_ca_accepts_it():
    both = config_map_template('list $ca (genSignedCert "web" (list "10.0.0.1") (list "web.example") 30 $ca) | toJson')
    files = chart(a='{{ $ca := genCA "ca" 30 }}' + both)

    def issued(days):
        return json.loads(texts(files, now=(EPOCH + timedelta(days)).timestamp())[0])

    (old_ca, old), (_, new) = issued(days=0), issued(days=20)  # renewal is due after two thirds of the 30 days
    assert issued(days=19.9) == [old_ca, old]
    assert new["Key"] == old["Key"]
    assert run_render_job(build_render_job(files)).expires == (EPOCH + timedelta(20)).timestamp()  # when renewal is due
    ca, renewed = (x509.load_pem_x509_certificate(pair["Cert"].encode()) for pair in (old_ca, new))
    assert renewed.not_valid_after_utc == EPOCH + timedelta(50)  # 30 days from the renewal on day 20
    policy = PolicyBuilder().store(Store([ca])).time(EPOCH + timedelta(20))
    assert policy.build_server_verifier(x509.DNSName("web.example")).verify(renewed, []) == [renewed, ca]


@pytest.mark.parametrize(
    ("pipeline", "message"),
    [
        ('randAlpha "9"', "randAlpha: argument 1 must be a whole number"),
        ("randAlpha", "randAlpha: got 0 arguments, but needs 1"),
        ("randInt 2 2", "randInt: the second number must be larger than the first"),
        ('genSignedCert "a" nil nil 1 nil', "genSignedCert: the CA must come from genCA or buildCustomCert"),
    ],
)
def test_the_error_for_a_wrong_argument_names_the_function_and_the_line(pipeline, message):
    assert render_error(chart(a=config_map_template(pipeline))) == f"templates/a.yaml, line 5: {message}"
