"""Components that install templates and kustomizations, with encrypted files and `spec.postBuild`."""

from __future__ import annotations

import asyncio
import re
from pathlib import Path

import pytest

from hooks.component.render.helm.functions import template_functions
from hooks.component.render.job import RenderContext
from hooks.fakes.kubernetes import kubeconfig
from tests.support.component import remote
from tests.support.component.app import deployment, manifest
from tests.support.component.rollbacks import config_map_text
from tests.support.component.scenarios_rendering import lookups, until_rendered_text
from tests.support.component.user import config_map, crd_manifest, secret
from tests.support.rendering import config_map_template, in_folder
from tests.support.sops import age_key, encrypted

CONFIG = ".component-config.yaml"
TEMPLATES_PAGE = Path(__file__).parents[3] / "docs/reference/component-operator/templates.md"


@pytest.mark.parametrize("path", ["", "apps/shop"])
@pytest.mark.component_scenario(34)
async def test_an_ignored_file_is_not_rendered_but_a_template_can_read_it(user, path) -> None:
    files = {
        ".component-ignore": "/data/",
        "data/a.yaml": "{{ broken",
        "a.yaml": config_map_template('readFile "data/a.yaml"'),
    }
    await user.deploy_files(in_folder(path, files) if path else files, path=path)
    await until_rendered_text(user, "{{ broken")  # waits for this text in the ConfigMap `shown`


@pytest.mark.component_scenario(35)
async def test_templates_can_use_other_delimiters(user) -> None:
    config = "{leftTemplateDelimiter: '{%', rightTemplateDelimiter: '%}'}"
    text = "{{ x }} {% name %} {% tpl `{{ y }}` . %} {% tpl `{{% name %}}` . %}"
    await user.deploy_files({CONFIG: config, "a.yaml": config_map("shown", text=text)})
    await until_rendered_text(user, "{{ x }} app {{ y }} {app}")


@pytest.mark.component_scenario(36)
async def test_a_base_is_included_and_a_cycle_is_named(user) -> None:
    top = {CONFIG: "includedKustomizations: [../base]", "kustomization.yaml": "{resources: [../base], namePrefix: sh}"}
    files = in_folder("top", top) | {"base/a.yaml": config_map_template(".text", name="own")}  # `sh` + `own` = `shown`
    await user.deploy_files(files, path="top", values={"text": "from the base"})
    await until_rendered_text(user, "from the base")
    await user.deploy_files(files | {f"base/{CONFIG}": "includedKustomizations: [../top]"}, path="top")
    await user.until_status("Error", f'base/{CONFIG}: "../top" in includedKustomizations overlaps with "top"')


@pytest.mark.component_scenario(37)
async def test_templates_see_the_name_and_the_namespace(user) -> None:
    await user.deploy(config_map_template("cat namespace name"))
    await until_rendered_text(user, "default app")
    await user.install(config_map_template("cat namespace name"), as_revision=2, namespace="team", name="shop")
    assert (await user.live("ConfigMap", "shown", namespace="team"))["data"]["text"] == "team shop"


@pytest.mark.component_scenario(38)
async def test_templates_can_look_up_objects(user) -> None:
    await lookups(user)  # a shared scenario: missing objects, unknown kinds, and an object that appears later


@pytest.mark.parametrize(
    ("credentials", "text"),
    [({"tokenFile": "/etc/hostname"}, "'tokenFile' names a file"), ({"exec": {"command": "id"}}, "'exec' is not")],
)
@pytest.mark.component_scenario(38)
async def test_the_kubeconfig_of_a_lookup_may_not_name_a_local_file_or_command(user, credentials, text) -> None:
    await user.deploy(
        config_map_template('lookupWithKubeConfig "v1" "Secret" "a" "b" .k'),
        values={"k": remote.kubeconfig(**credentials)},
    )
    await user.until_status("Error", text)


@pytest.mark.core
@pytest.mark.parametrize(("after", "seconds"), [("45s", 45), ("0", 120), ("1ms", 1)])
async def test_a_template_can_make_the_component_wait(user, after, seconds) -> None:
    wait = f'{{{{ if not (lookup "v1" "Namespace" "" "db") }}}}{{{{ failRetriable "{after}" "no db" }}}}{{{{ end }}}}'
    await user.deploy(wait + config_map("a"), retryInterval="2m")
    await user.until_status("Pending/Retrying", "no db")
    await asyncio.sleep(0.3)  # for the pass that the new status causes
    await user.apply(manifest("Namespace", "db"))
    start = user.clock.monotonic()
    await user.until_ready(within=200)
    assert seconds - 0.9 < user.clock.monotonic() - start < seconds * 1.1 + 2


@pytest.mark.core
async def test_the_local_functions_describe_the_cluster_of_the_component(cluster, user) -> None:
    far = remote.add_cluster(cluster)
    await user.install_crd(crd_manifest("home.example"))
    await user.apply(secret("far", value=remote.kubeconfig()))
    serves = '(toJson {} | contains "home.example")'
    pipeline = f"list {serves.format('localApiResources')} {serves.format('apiResources')} localKubernetesVersion.Major"
    await user.install(config_map_template(pipeline), kubeConfig=remote.KUBECONFIG_REF)
    assert (await far.live("ConfigMap", "shown"))["data"] == {"text": "[true false 1]"}


@pytest.mark.component_scenario(39)
async def test_variables_are_replaced(user) -> None:
    text = "${A} ${B:-} ${B:=d} $${A} ${C}"
    manifests = config_map("shown", text=text), config_map("script", text=text, disableSubstitution="true")
    await user.deploy(*manifests)
    await until_rendered_text(user, text)
    await user.apply(secret("more", A="loses", C="c"))
    await user.deploy(*manifests, postBuild={"substitute": {"A": "x"}, "substituteFrom": [{"name": "more"}]})
    await until_rendered_text(user, "x  d ${A} c")  # B is unset, and `$$` escapes
    await user.until_ready(revision=2)
    assert await config_map_text(user, "script") == text


@pytest.mark.quick
@pytest.mark.component_scenario(40)
async def test_images_and_patches_are_applied_after_variables_are_substituted(user) -> None:
    patch = {"target": {"name": "web"}, "patch": "- {op: replace, path: /spec/replicas, value: 3}"}
    changes = {
        "substitute": {"NAME": "web"},
        "patches": [patch],
        "images": [{"name": "example.org/app", "newTag": "2"}],
    }
    await user.deploy(deployment("${NAME}"), postBuild=changes)
    await user.until_live("Deployment", "web")
    spec = (await user.live("Deployment", "web"))["spec"]
    assert (spec["replicas"], spec["template"]["spec"]["containers"][0]["image"]) == (3, "example.org/app:2")


@pytest.mark.core
@pytest.mark.component_scenario(41)
async def test_encrypted_files_are_applied_only_with_the_right_key(user) -> None:
    key = age_key()
    files = {
        "app/a.yaml": encrypted("a.yaml", config_map("a", text="hidden"), key, "--encrypted-regex", "^data$").decode(),
        "app/b.yaml": config_map_template('readFile "../password"'),
        f"app/{CONFIG}": "includedFiles: [../password]",
        "password": encrypted("password", "binary envelope", key).decode(),
    }
    await user.deploy_files(files, path="app")
    await user.until_status("Error", "ConfigMap a is still encrypted with SOPS: set spec.decryption")
    await user.apply(secret("keys", **{"a.agekey": age_key().private.decode()}))
    await user.deploy_files(files, path="app", decryption={"secretRef": {"name": "keys"}})
    await user.until_status("Error", "app/a.yaml")
    await user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
    await until_rendered_text(user, "binary envelope")
    await user.until_live("ConfigMap", "a", lambda live: live["data"] == {"text": "hidden"})


async def test_the_manual_has_a_correct_example_of_each_template_function(cluster, user) -> None:
    results = dict(re.findall(r"^\| `([^`]+)` \| `([^`]+)` \|", TEMPLATES_PAGE.read_text(), re.MULTILINE))
    without_example = set(template_functions(RenderContext({}), {}, None)) - set(re.findall(r"\w+", " ".join(results)))
    assert without_example == {"failRetriable", "httpGet", "httpRequest"}  # they always fail
    files = {f"{number}.yaml": config_map_template(example, f"n{number}") for number, example in enumerate(results)}
    url = str(cluster.client.base_url)
    await user.apply(secret("db") | {"metadata": {"name": "db", "labels": {"team": "shop"}}})
    await user.install_files(files | {"notes/a.txt": "hello"}, values={"kubeconfig": kubeconfig(url)})
    for number, (example, result) in enumerate(results.items()):
        assert await config_map_text(user, f"n{number}") == result, example
