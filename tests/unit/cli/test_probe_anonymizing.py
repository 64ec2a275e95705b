"""The report of `probe` keeps what explains a failure, and nothing that identifies an account."""

import json

import pytest

from hooks.aruba.cloud.exchanges import Exchange
from hooks.cli.commands.probe.anonymizing import ExchangeAnonymizer, anonymize, anonymize_path
from hooks.common.http.responses import RawResponse

ID = "a5f0c2d19b7e4c3d8a6f1e20"
PATH = f"/projects/{ID}/providers/Aruba.Network/vpcs"
NAMES = ("shop", "my old site")


def exchange(status, response, request=None):
    body = response if isinstance(response, bytes) else json.dumps(response).encode()
    content = json.dumps(request).encode() if request else None
    return Exchange("POST", PATH, "vpcs", {}, content, RawResponse(status, {}, body), 0.1, ("top-secret-token",))


def published(response, request=None, status=400):
    """Returns a response as the report shows it, for an account with resources named `shop` and `my old site`."""
    anonymizer = ExchangeAnonymizer(terms=["VPC"], names=["acme"])
    rows = [{"metadata": {"name": name, "location": None}, "status": {"state": "Active"}} for name in NAMES]
    last = exchange(status, response, request)
    for item in (exchange(200, {"values": rows}, {"password": "swordfish"}), last):
        anonymizer.learn(item)
    return anonymizer.anonymize(last)["response"]


def test_an_anonymized_response_keeps_its_structure_but_no_names_or_ids():
    body = {"name": "shop", "10.0.0.1": 1, "size": 20, "state": "Active", "type": "a b", "uri": "/projects/1/vpcs/2"}
    assert anonymize([body, body]) == [{"name": "…", "size": 0, "state": "Active", "type": "…", "uri": "…/vpcs/…"}]


def test_members_with_digits_are_kept_but_not_keys_that_are_ids_or_names():
    members = dict.fromkeys(("ipv4Address", "sha256", "k8sVersion", "ip_v6", "@odata.count"), True)
    assert anonymize({**members, ID: 1, "shop2": {"metadata": {"name": "shop2"}}}) == members


@pytest.mark.parametrize(("state", "shown"), [("NOT_USED", "NOT_USED"), ("In use", "In use"), ("3", "3"), (ID, "…")])
def test_a_state_is_kept_in_any_spelling(state, shown):
    assert anonymize({"state": state}) == {"state": shown}


def test_a_path_keeps_its_collections_and_its_action():
    path = f"/gateway/projects/{ID}/providers/Aruba.Database/dbaas/{ID}/users/anna/password"
    assert anonymize_path(path) == "/projects/{id}/providers/Aruba.Database/dbaas/{id}/users/{id}/password"


def test_a_list_keeps_its_total():
    body = {"total": 1, "accountId": 77, "items": [{"name": "shop", "size": 20}]}
    assert published(body, status=200) == {"total": 1, "accountId": 0, "items": [{"name": "…", "size": 0}]}


@pytest.mark.parametrize(
    "error",
    [
        {"code": "E1042", "errorDescription": "No payment method on this account"},
        {"title": "Quota Exceeded", "status": 400, "errors": [{"fieldName": "Tier", "message": "Can't be null."}]},
        {"errors": {"Properties.BillingPlan": ["The Tier field is required."], "Name": ["must be unique"]}},
        {"fault": {"reason": "'billingPlan' is required for a VPC in the state 'Active'"}},
        {"error": {"code": "payment_required", "message": "metadata.tier is missing"}},
        [{"msg": "Il metodo di pagamento non è valido", "code": 1042}],
    ],
    ids=str,
)
def test_an_error_in_any_format_keeps_its_text(error):
    assert published(error) == error


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("the name SHOP is taken by my old site", "the name … is taken by …"),
        ("swordfish was used before", "… was used before"),  # the password of an earlier request
        ("acme has no credit", "… has no credit"),
        (f"VPC {ID} is in use (by {PATH})", "VPC … is in use (by …)"),
        ("write to anna@example.org or see https://example.org/x", "write to … or see …"),
        ("203.0.113.7, 2001:db8::1 and db.location.example are taken", "…, … and … are taken"),
        ("account ARU-123456 owes 1234567", "account … owes …"),
        ("the contract of Mario Rossi for 'bakery' has ended", "the contract of … … for '…' has ended"),
    ],
)
def test_the_text_of_an_error_loses_names_ids_and_addresses(text, shown):
    assert published({"message": text}) == {"message": shown}


def test_members_of_an_error_that_hold_names_or_ids_are_omitted():
    error = {"customerName": "Mario Rossi", "userId": 77, "traceId": ID, "order": 1234567, ID: "is busy"}
    assert published(error) == {"customerName": "…", "userId": "…", "traceId": "…", "order": "…", "…": "is busy"}


@pytest.mark.parametrize("secret", ["hunter", "top-secret-token"])
def test_an_error_that_quotes_a_secret_is_omitted(secret):
    assert published({"message": f"{secret} is weak"}, {"password": "aHVudGVy"}) == {"message": "…"}


def test_an_error_page_keeps_its_text():
    assert "blocked for …" in published(b"<html><p>Request blocked for 203.0.113.7</p></html>", status=403)
