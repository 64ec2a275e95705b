"""Components that install templates and kustomizations, with encrypted files and `spec.postBuild`."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from hooks.component.render.helm.functions import template_functions
from hooks.component.render.job import RenderContext
from hooks.fakes.kubernetes import kubeconfig
from tests.support.component.app import deployment
from tests.support.component.running import running_components, running_user
from tests.support.component.scenarios_rendering import lookups, until_text
from tests.support.component.user import config_map, secret
from tests.support.rendering import config_map_template, in_folder
from tests.support.sops import age_key, encrypted

CONFIG = ".component-config.yaml"
PAGE = Path(__file__).parents[2] / "docs/reference/component-operator/templates.md"


@pytest.mark.parametrize("path", ["", "apps/shop"])
@pytest.mark.component_scenario(34)
async def test_an_ignored_file_can_only_be_read(path: str) -> None:
    """`.component-ignore` works, also below the top folder (R#293, R#455, R#456)."""
    files = {
        ".component-ignore": "/data/",
        "data/a.yaml": "{{ broken",
        "a.yaml": config_map_template('readFile "data/a.yaml"'),
    }
    async with running_user() as user:
        await user.deploy_files(in_folder(path, files) if path else files, path=path)
        await until_text(user, "{{ broken")


@pytest.mark.component_scenario(35)
async def test_other_delimiters() -> None:
    config = "{leftTemplateDelimiter: '{%', rightTemplateDelimiter: '%}'}"
    text = "{{ x }} {% name %} {% tpl `{{ y }}` . %} {% tpl `{{% name %}}` . %}"
    async with running_user() as user:
        await user.deploy_files({CONFIG: config, "a.yaml": config_map("shown", text=text)})
        await until_text(user, "{{ x }} app {{ y }} {app}")


@pytest.mark.component_scenario(36)
async def test_a_base_is_included_and_a_cycle_is_named() -> None:
    """A kustomization can include what is outside its folder (R#360)."""
    top = {CONFIG: "includedKustomizations: [../base]", "kustomization.yaml": "{resources: [../base], namePrefix: sh}"}
    files = in_folder("top", top) | {"base/a.yaml": config_map_template(".text", "own")}
    async with running_user() as user:
        await user.deploy_files(files, path="top", values={"text": "from the base"})
        await until_text(user, "from the base")
        await user.deploy_files(files | {f"base/{CONFIG}": "includedKustomizations: [../top]"}, path="top")
        await user.until_status("Error", f'base/{CONFIG}: "../top" in includedKustomizations overlaps with "top"')


@pytest.mark.component_scenario(37)
async def test_name_and_namespace() -> None:
    async with running_user() as user:
        await user.deploy(config_map_template("cat namespace name"))
        await until_text(user, "default app")
        await user.deploy(config_map_template("cat namespace name"), namespace="team", name="shop")
        await user.until_ready(2)
        assert (await user.live("ConfigMap", "shown", "team"))["data"]["text"] == "team shop"


@pytest.mark.component_scenario(38)
async def test_lookups() -> None:
    async with running_user() as user:
        await lookups(user)


@pytest.mark.parametrize(
    ("account", "text"),
    [({"tokenFile": "/etc/hostname"}, "'tokenFile' names a file"), ({"exec": {"command": "id"}}, "'exec' is not")],
)
@pytest.mark.component_scenario(38)
async def test_a_kubeconfig_may_not_use_this_machine(account: dict, text: str) -> None:
    config = {
        "current-context": "a",
        "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
        "clusters": [{"name": "a", "cluster": {"server": "http://127.0.0.1:9"}}],
        "users": [{"name": "a", "user": account}],
    }
    async with running_user() as user:
        await user.deploy(
            config_map_template('lookupWithKubeConfig "v1" "Secret" "a" "b" .k'), values={"k": json.dumps(config)}
        )
        await user.until_status("Error", text)


@pytest.mark.component_scenario(39)
async def test_variables_are_replaced() -> None:
    text = "${A} ${B} ${B:=d} $${A} ${C}"
    manifests = config_map("shown", text=text), config_map("script", text=text, disableSubstitution="true")
    async with running_user() as user:
        await user.deploy(*manifests)
        await until_text(user, text)
        await user.apply(secret("more", A="loses", C="c"))
        await user.deploy(*manifests, postBuild={"substitute": {"A": "x"}, "substituteFrom": [{"name": "more"}]})
        await until_text(user, "x  d ${A} c")
        await user.until_ready(2)
        assert (await user.live("ConfigMap", "script"))["data"]["text"] == text


@pytest.mark.quick
@pytest.mark.component_scenario(40)
async def test_images_and_patches_follow_the_substitution() -> None:
    """Patches and images change the rendered objects (R#399, O#87)."""
    patch = {"target": {"name": "web"}, "patch": "- {op: replace, path: /spec/replicas, value: 3}"}
    changes = {
        "substitute": {"NAME": "web"},
        "patches": [patch],
        "images": [{"name": "example.org/app", "newTag": "2"}],
    }
    async with running_user() as user:
        await user.deploy(deployment("${NAME}"), postBuild=changes)
        await user.until_live("Deployment", "web")
        spec = (await user.live("Deployment", "web"))["spec"]
        assert (spec["replicas"], spec["template"]["spec"]["containers"][0]["image"]) == (3, "example.org/app:2")


@pytest.mark.quick
@pytest.mark.component_scenario(41)
async def test_encrypted_files() -> None:
    key = age_key()
    files = {
        "app/a.yaml": encrypted("a.yaml", config_map("a", text="hidden"), key, "--encrypted-regex", "^data$").decode(),
        "app/b.yaml": config_map_template('readFile "../password"'),
        f"app/{CONFIG}": "includedFiles: [../password]",
        "password": encrypted("password", "binary envelope", key).decode(),
    }
    async with running_user() as user:
        await user.deploy_files(files, path="app")
        await user.until_status("Error", "ConfigMap a is still encrypted with SOPS: set spec.decryption")
        await user.apply(secret("keys", **{"a.agekey": age_key().private.decode()}))
        await user.deploy_files(files, path="app", decryption={"secretRef": {"name": "keys"}})
        await user.until_status("Error", "app/a.yaml")
        await user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
        await until_text(user, "binary envelope")
        await user.until_live("ConfigMap", "a", lambda live: live["data"] == {"text": "hidden"})


async def test_each_function_has_an_example_with_the_right_result() -> None:
    """Templates have functions for lists, addresses, clusters and the digest (R#145, R#179, R#181,
    R#216, R#343, R#350).
    """
    examples = dict(re.findall(r"^\| `([^`]+)` \| `([^`]+)` \|", PAGE.read_text(), re.MULTILINE))
    assert set(template_functions(RenderContext({}), {})) - set(re.findall(r"\w+", " ".join(examples))) == set()
    files = {f"{number}.yaml": config_map_template(example, f"n{number}") for number, example in enumerate(examples)}
    async with running_components() as cluster:
        user, url = cluster.user(), str(cluster.client.base_url)
        await user.apply(secret("db") | {"metadata": {"name": "db", "labels": {"team": "shop"}}})
        await user.deploy_files(files | {"notes/a.txt": "hello"}, values={"kubeconfig": kubeconfig(url)})
        await user.until_ready()
        for number, (example, result) in enumerate(examples.items()):
            assert (await user.live("ConfigMap", f"n{number}"))["data"]["text"] == result, example
