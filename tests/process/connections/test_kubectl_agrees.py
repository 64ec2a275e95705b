"""kubectl is the oracle: the commands and Helm's library accept the same kubeconfigs, and call as the same user."""

from __future__ import annotations

from base64 import encodebytes
from typing import Any, NamedTuple

import pytest

from hooks.cli.installation.releases.helm import Helm
from tests.process.connections.certificates import ANY_ADDRESS, CA, CLIENT, CLIENT_CA, HOSTS, SERVER, Certificate, issue
from tests.process.connections.servers import PROXY_LOGIN
from tests.process.connections.workstation import CA_DATA, V1, encoded, kubeconfig, plugin, plugin_script, workstation

pytestmark = pytest.mark.real_time


class Variant(NamedTuple):
    """One way to connect. `chain` has the server's certificates, and `refusal` a part of our error, if any."""

    config: str = kubeconfig()  # a working kubeconfig; its arguments change the cluster and the user
    refusal: str = ""
    files: Any = ()  # further files in $DIR, by path
    environ: Any = ()
    chain: tuple[Certificate, ...] = (SERVER,)


def trusting(*texts: str, **more: Any) -> Variant:
    return Variant(kubeconfig({CA_DATA: encoded("".join(texts))}), **more)


def with_certificate(certificate: str, key: str, **more: Any) -> Variant:
    user = {"client-certificate-data": encoded(certificate), "client-key-data": encoded(key)}
    return Variant(kubeconfig(user=user), **more)


def with_plugin(script: str, refusal: str = "", **fields: Any) -> Variant:
    return Variant(kubeconfig(user=plugin(**fields)), refusal, {"login": script})  # the plugin's command is ./login


def with_proxy(proxy: str, refusal: str = "") -> Variant:
    return Variant(kubeconfig({"server": "https://kube.test:$PORT", "proxy-url": proxy}), refusal)


def with_variables(host: str = ANY_ADDRESS, **environ: str) -> Variant:  # 0.0.0.0: local, but not loopback
    return Variant(kubeconfig({"server": f"https://{host}:$PORT"}), environ=environ)


def with_two_files(listed: str, first: str, second: str, refusal: str = "", **files: str) -> Variant:
    """Returns a variant with two kubeconfig files. `listed` is the value of KUBECONFIG."""
    return Variant(first, refusal, {"other/config": second, **files}, {"KUBECONFIG": listed})


BOTH_FILES = "$DIR/config:$DIR/other/config"
PROXY = f"http://{PROXY_LOGIN}@$HTTP"
INTERMEDIATE, CLIENT_INTERMEDIATE = issue("middle", CA, ca=True), issue("middle", CLIENT_CA, ca=True)
SERVER_OF_INTERMEDIATE = issue("apiserver", INTERMEDIATE, hosts=HOSTS)
CLIENT_OF_INTERMEDIATE = issue("chained", CLIENT_INTERMEDIATE)
SELF_SIGNED, FOREIGN_CA = issue("apiserver", hosts=HOSTS), issue("kubernetes", ca=True)
X509_V1_CA, X509_V1_CLIENT = issue("old", version_1=True), issue("old", CLIENT_CA, version_1=True)
RSA_CLIENT = issue("rsa", CLIENT_CA, with_rsa=True)
DNS_ONLY_CERT = issue("apiserver", CA, hosts=("kube.test",))
BROKEN_PEM = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
INSECURE = {"insecure-skip-tls-verify": True}
IMPERSONATION = {"as": "zoë", "as-uid": "7", "as-groups": ["a", "b"], "as-user-extra": {"x.test/team": ["c", "d"]}}
CHECK_EXEC_INFO = 'for part in "https://127.0.0.1:$PORT" audience-x authority-data; do\n'
CHECK_EXEC_INFO += 'echo "$KUBERNETES_EXEC_INFO" | grep -q "$part" || exit 1; done'
EXTENSION = {"extensions": [{"name": "client.authentication.k8s.io/exec", "extension": {"for": "audience-x"}}]}

VARIANTS = {  # `workstation` replaces $DIR, $PORT, and the addresses of its proxies: $HTTP, $TLS_PROXY and $SOCKS
    "a CA without keyUsage and key identifiers": Variant(),
    "a foreign CA of the same name": trusting(FOREIGN_CA.pem, refusal="not signed by a trusted CA"),
    "no CA": Variant(kubeconfig({CA_DATA: None}), "not signed by a trusted CA"),
    "an intermediate as the CA": trusting(INTERMEDIATE.pem, chain=(SERVER_OF_INTERMEDIATE,)),
    "an intermediate from the server": Variant(chain=(SERVER_OF_INTERMEDIATE, INTERMEDIATE)),
    "a self-signed server as the CA": trusting(SELF_SIGNED.pem, chain=(SELF_SIGNED,)),
    "an X.509 v1 CA": trusting(X509_V1_CA.pem, chain=(issue("apiserver", X509_V1_CA, hosts=HOSTS),)),
    "a CA bundle with a comment, a broken certificate and a key": trusting(
        "# è\n", BROKEN_PEM, INTERMEDIATE.key(), CLIENT_CA.pem, CA.pem.replace("\n", "\r\n")
    ),
    "a CA that is no certificate": trusting(BROKEN_PEM, refusal="no certificate in PEM format"),
    "wrapped base64": Variant(kubeconfig({CA_DATA: encodebytes(CA.pem.encode()).decode()})),
    "an expired server": Variant(refusal="has expired", chain=(issue("a", CA, hosts=HOSTS, years=(2020, 2021)),)),
    "a certificate for another host": Variant(refusal="is for another name", chain=(DNS_ONLY_CERT,)),
    "tls-server-name": Variant(kubeconfig({"tls-server-name": "kube.test"}), chain=(DNS_ONLY_CERT,)),
    "an absolute tls-server-name": Variant(kubeconfig({"tls-server-name": "kube.test."}), chain=(DNS_ONLY_CERT,)),
    "a token and a key without a certificate": Variant(
        kubeconfig(user={"token": "own", "client-key-data": encoded(CLIENT.key())})
    ),
    "only a common name": Variant(
        kubeconfig({"tls-server-name": "kube.test"}), "is for another name", chain=(issue("kube.test", CA),)
    ),
    "insecure": Variant(kubeconfig(INSECURE | {CA_DATA: None}), chain=(SELF_SIGNED,)),
    "insecure with a CA": Variant(kubeconfig(INSECURE), "exclude each other"),
    "https without TLS": Variant(refusal="does not use TLS", chain=()),
    "the chain and EC key of k3s": with_certificate(
        CLIENT_OF_INTERMEDIATE.pem + CLIENT_INTERMEDIATE.pem + CLIENT_CA.pem,
        CLIENT_OF_INTERMEDIATE.key("TraditionalOpenSSL"),
    ),
    "a PKCS#1 key": with_certificate(RSA_CLIENT.pem.strip(), RSA_CLIENT.key("TraditionalOpenSSL")),
    "an X.509 v1 client certificate": with_certificate(X509_V1_CLIENT.pem, X509_V1_CLIENT.key()),
    "a mismatched key": with_certificate(CLIENT.pem, X509_V1_CLIENT.key(), refusal="cannot be used with its key"),
    "no key": with_certificate(CLIENT.pem, "", refusal="cannot be used with its key"),
    "a path prefix": Variant(kubeconfig({"server": "https://127.0.0.1:$PORT/k8s/clusters/c-1/?a=b"})),
    "a port that is too large": Variant(kubeconfig({"server": "https://127.0.0.1:99999"}), "not a valid URL"),
    "no scheme": Variant(kubeconfig({"server": "127.0.0.1:$PORT"}), chain=()),
    "credentials without TLS": Variant(kubeconfig({"server": "http://127.0.0.1:$PORT"}, plugin()), chain=()),
    "a token file": Variant(kubeconfig(user={"tokenFile": "token", "token": "old"}), files={"token": "new\n"}),
    "a missing token file": Variant(kubeconfig(user={"tokenFile": "token"}), "tokenFile"),
    "a token as the fallback": Variant(kubeconfig(user={"tokenFile": "token", "token": "old"})),
    "a token of two lines": Variant(kubeconfig(user={"token": "made-up\nmade-up"}), "not one line"),
    "a password": Variant(kubeconfig(user={"username": "me", "password": "made-up"})),
    "impersonation": Variant(kubeconfig(user={"token": "t"} | IMPERSONATION)),
    "groups without a user": Variant(kubeconfig(user={"token": "t", "as-groups": ["a"]}), "set 'as'"),
    "a plugin": with_plugin(plugin_script(token="$1-$WHO"), args=["x"], env=[{"name": "WHO", "value": "me"}]),
    "a plugin of v1beta1": with_plugin(
        plugin_script(f"{V1}beta1", token="p"), apiVersion=f"{V1}beta1", interactiveMode=""
    ),
    "a plugin of v1alpha1": with_plugin(plugin_script(token="p"), "exec.apiVersion", apiVersion=f"{V1}alpha1"),
    "a plugin's wrong version": with_plugin(plugin_script(f"{V1}beta1", token="made-up"), "exec.apiVersion"),
    "a plugin's certificate": with_plugin(plugin_script(clientCertificateData=CLIENT.pem, clientKeyData=CLIENT.key())),
    "a plugin with provideClusterInfo": Variant(
        kubeconfig(EXTENSION, plugin(provideClusterInfo=True)),
        files={"login": plugin_script(V1, CHECK_EXEC_INFO, token="p")},
    ),
    "a plugin that needs a terminal": with_plugin(plugin_script(token="p"), "in a terminal", interactiveMode="Always"),
    "a plugin that is missing": with_plugin("", "see the wiki", command="./other", installHint="see the wiki"),
    "a plugin that fails": with_plugin("#!/bin/sh\necho made-up; exit 3", "exit code 3"),
    "a plugin that prints nonsense": with_plugin("#!/bin/sh\necho made-up", "printed no token"),
    "a token overrides a plugin": Variant(kubeconfig(user=plugin() | {"token": "t"})),
    "an HTTP proxy": with_proxy(PROXY),
    "an HTTPS proxy": with_proxy(f"https://{PROXY_LOGIN}@$TLS_PROXY"),
    "a proxy that refuses": with_proxy(
        "http://you:made-up@$HTTP", "407 Proxy Authentication Required (through the proxy"
    ),
    "a SOCKS proxy": with_proxy("socks5://$SOCKS"),
    "a SOCKS proxy with a password": Variant(kubeconfig({"proxy-url": f"socks5://{PROXY_LOGIN}@$SOCKS"})),
    "a SOCKS proxy that refuses": with_proxy("socks5://you:made-up@$SOCKS", "the proxy refused the connection"),
    "an invalid proxy": with_proxy("ftp://you:made-up@$HTTP", "proxy-url is not the address of a proxy"),
    "HTTPS_PROXY overrides https_proxy": with_variables(HTTPS_PROXY="socks5://$SOCKS", https_proxy=PROXY),
    "https_proxy without a scheme": with_variables(https_proxy=f"{PROXY_LOGIN}@$HTTP", NO_PROXY=f"{ANY_ADDRESS}:1"),
    "other proxy variables": with_variables(HTTP_PROXY=PROXY, ALL_PROXY=PROXY),
    "no proxy for loopback": with_variables("127.0.0.1", HTTPS_PROXY=PROXY),
    "a network in NO_PROXY": with_variables(HTTPS_PROXY=PROXY, NO_PROXY=f".svc, {ANY_ADDRESS}/8"),
    "a port in no_proxy": with_variables(HTTPS_PROXY=PROXY, no_proxy=f"{ANY_ADDRESS}:$PORT"),
    "the file in HOME": Variant("", files={".kube/config": kubeconfig()}, environ={"KUBECONFIG": ""}),
    "empty, missing and repeated files": with_two_files(
        f":$DIR/missing:{BOTH_FILES}::{BOTH_FILES}", "# nothing\n", kubeconfig()
    ),
    "users of the same name are not merged": with_two_files(
        BOTH_FILES, kubeconfig(), kubeconfig(user={"token": "u", "as": "root"})
    ),
    "the first current context wins": with_two_files(
        BOTH_FILES, kubeconfig(), kubeconfig(user={"token": "u"}, name="b")
    ),
    "paths are relative to their own file": with_two_files(
        BOTH_FILES,
        kubeconfig({CA_DATA: None, "certificate-authority": "ca"}, users=None),
        kubeconfig(user={"client-certificate": "me", "client-key": "me"}, clusters=None),
        **{"ca": CA.pem, "other/me": CLIENT.key() + CLIENT.pem},
    ),
    "a broken second file": with_two_files(BOTH_FILES, kubeconfig(), "{a: b: c}", "not a readable kubeconfig"),
    "a name twice in a file": Variant(kubeconfig(users=[{"name": "a", "user": {"token": "t"}}] * 2), "two entries"),
    "an unknown context": Variant(kubeconfig(**{"current-context": "b"}), "no entry named 'b'"),
}


@pytest.mark.parametrize("name", VARIANTS)
async def test_kubectl_agrees(name: str, tmp_path, request) -> None:
    variant = VARIANTS[name]
    if "SOCKS" in name and variant.refusal:
        request.getfixturevalue("failed_socks_handshake")  # ignores the warning about its unclosed socket
    with workstation(
        tmp_path, {"config": variant.config, **dict(variant.files)}, variant.environ, variant.chain
    ) as station:
        error = station.call_with_kubectl()
        expected = set(station.api.callers)  # the identity that the API server has seen
        assert (bool(error), len(expected)) == ((True, 0) if variant.refusal else (False, 1)), error
        for lean in (False, True):  # lean: use our cheaper HTTP client, if the kubeconfig allows it
            message = await station.call(lean=lean)
            assert (variant.refusal in message) if variant.refusal else not message, message
            assert "made-up" not in message  # no message shows a secret
        # For a direct connection, Helm's library would read the proxy variables of this process.
        if not variant.refusal and (ANY_ADDRESS not in variant.config or station.access().config.proxy):
            assert await Helm(station.access()).read("app", "default") is None  # there is no such release
        assert set(station.api.callers) == expected
