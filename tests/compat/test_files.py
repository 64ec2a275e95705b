"""What users name in their scripts and kustomizations: paths, make targets, the package, controllers and CRDs."""

import re
import tomllib

import pytest

from tests.compat.breaks import find_losses
from tests.compat.corrections import assert_no_breaks
from tests.compat.schema_breaks import find_crd_breaks
from tests.compat.trees import MANIFEST_FOLDERS, Tree, by_kind_and_name
from tests.support.types import Object

pytestmark = [pytest.mark.sweep, pytest.mark.core]

PUBLISHED_FILES = (
    "crds/**/*.yaml",
    "metacontroller/**/*.yaml",
    "component-operator/**/*.yaml",
    "requirements/*.txt",
    "helm/*/Chart.yaml",
)


def test_published_files_keep_their_paths(release, checkout):
    assert "crds/kustomization.yaml" in published_files(release)
    assert_no_breaks(find_losses("files", published_files(release), published_files(checkout)))


def test_no_make_target_is_removed(release, checkout):
    assert "test" in make_targets(release)
    assert_no_breaks(find_losses("make targets", make_targets(release), make_targets(checkout)))


def test_the_package_keeps_its_name_extras_and_scripts(release, checkout):
    assert_no_breaks(find_losses("package", describe_package(release), describe_package(checkout)))


@pytest.mark.parametrize("operator", MANIFEST_FOLDERS)
def test_controllers_keep_their_names_and_urls(release, checkout, operator):
    """The finalizers of stored objects contain the name of their controller."""
    released = webhook_urls(release, operator)
    assert released
    assert_no_breaks(find_losses("controllers", released, webhook_urls(checkout, operator)))


@pytest.mark.parametrize("operator", MANIFEST_FOLDERS)
def test_no_crd_is_narrowed(release, checkout, operator):
    released = release.crds(operator)
    assert released
    assert_no_breaks(find_crd_breaks(released, checkout.crds(operator)))


def published_files(tree: Tree) -> list[str]:
    return [str(file.relative_to(tree.root)) for pattern in PUBLISHED_FILES for file in tree.root.glob(pattern)]


def make_targets(tree: Tree) -> list[str]:
    rules = re.findall(r"^([a-z][a-z0-9 -]*):(?!=)", tree.read("Makefile"), re.MULTILINE)
    return [target for rule in rules for target in rule.split()]


def describe_package(tree: Tree) -> Object:
    project = tomllib.loads(tree.read("pyproject.toml"))["project"]
    return {
        "name": project["name"],
        "extras": list(project["optional-dependencies"]),
        "scripts": list(project["scripts"]),
    }


def webhook_urls(tree: Tree, operator: str) -> Object:
    urls = {}
    for key, controller in by_kind_and_name(tree.controllers(operator)).items():
        urls[key] = {name: hook["webhook"]["url"] for name, hook in controller["spec"]["hooks"].items()}
    return urls
