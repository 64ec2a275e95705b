"""`$$` is reported where it is probably a part of a password, and not where it is an escape."""

import pytest

from hooks.component.render.file_finder import FileFinder
from hooks.component.render.variable_warnings import find_variable_warnings


def secret(text):
    return {"kind": "Secret", "stringData": {"file": text}}


def config(text):
    return {"kind": "ConfigMap", "data": {"file": text}}


def container(**fields):
    return {"kind": "Pod", "spec": {"containers": [fields]}}


def is_reported(obj, flux):
    return any(find_variable_warnings([obj], [obj], {"V": "x"}, FileFinder({}), flux=flux))


@pytest.mark.parametrize("flux", [False, True])
@pytest.mark.parametrize(
    "obj",
    [
        *map(secret, ["pa$$w0rd", "Pa$$W0RD", "$$ecret", "$$3cret", "secret$$", "Ca$$$$h", "x!$$AB", "pa$$w0rd\n"]),
        secret("db:5432:shop:shop:pa$$w0rd\ndb:5432:blog:blog:other\n"),
        secret("user: shop\npassword: $$ecret\n"),
        config("url: postgres://shop:pa$$w0rd@db/shop\nlevel: debug\n"),
        config('{"user": "shop", "apiKey": "my pa$$ phrase"}'),
        config("[db]\nDB_PASSWORD = pa$$w0rd\n"),
        config("<password>pa$$w0rd</password>"),
        config("requirepass pa$$w0rd"),
        config("CREATE USER shop IDENTIFIED BY 'pa$$w0rd';"),
        container(env=[{"name": "DB_PASS", "value": "pa$$w0rd"}]),
        container(args=["--password", "pa$$w0rd"]),
        container(args=["--token=pa$$w0rd"]),
        {"kind": "HelmRelease", "spec": {"values": {"adminPassword": "my pa$$ phrase"}}},
    ],
    ids=str,
)
def test_a_password_is_reported(obj, flux):
    assert is_reported(obj, flux)


@pytest.mark.parametrize("flux", [False, True])
@pytest.mark.parametrize("kind", [secret, config])
@pytest.mark.parametrize(
    "text",
    [
        "$${DB_PASSWORD}",
        "$$DB_PASSWORD",
        "postgres://shop:$$(DB_WORD)@db",
        "postgres://shop:$$S3_WORD@db",
        "admin:$$2y$$10$$abcdefghijklmnopqrstuv",
        'echo "$$HOME $$1 $$(date) $$name" > /tmp/out.$$$$',
        'TOKEN="$$(cat /run/token)"\nPASSWORD=$$1\nmysql --password="$$password"\n',
        "word=$$(cat /run/word)\nexport PGPASSWORD=$$word\n",
        "password = $$__file{/run/word}\nuser = admin\n",
        "- regex: ^(.+);(.+)$$\n  replacement: $$1:$$2\n- replacement: node$$1\n",
        "location / {\n  proxy_pass http://$$upstream$$request_uri;\n}\n",
        "password=pa$w0rd",
        "password=${UNSET:-pa$$w0rd}",
    ],
)
def test_an_escape_is_not_reported(text, kind, flux):
    assert not is_reported(kind(text), flux)
