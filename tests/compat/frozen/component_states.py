"""The states in which the Component operator of each release is frozen. The Component is `app` in `default`.

A state begins with the release that has added its feature. A comment gives the reason for each other limit.
"""

from __future__ import annotations

import yaml

from hooks.component.model.names import APPROVE, PRUNE, ROLLBACK
from hooks.component.names import KEY_SECRET, NAMESPACE
from hooks.component.render.sops import DECRYPT
from tests.compat.frozen.component_steps import (
    ALL_FUNCTIONS,
    HEX_TOKENS,
    RESTARTING_WEB,
    WORD,
    confirm,
    db,
    deploy,
    hook,
    image,
    install,
    install_chart,
    set_source,
    until_asked,
    web,
)
from tests.compat.frozen.states import States
from tests.compat.upgrade import UpgradeCluster
from tests.support.component.app import AppUser, manifest
from tests.support.component.helm_releases import apply_as_helm, release_secret
from tests.support.component.rollbacks import claim
from tests.support.component.runs import hook_job, wave_patch
from tests.support.component.user import blueprint, component, config_map, crd_manifest, secret
from tests.support.rendering import chart
from tests.support.sops import age_key, encrypted
from tests.support.types import MERGE_PATCH_HEADERS

STATES = States("component")

WITH_COMPONENTS = "166ccbf"
WITH_HISTORY = "dc96a66"  # also adds delete hooks, and the questions about pruned data and about the key
WITH_TAKEOVERS = "1a334da"
WITH_PASSWORD_QUESTIONS = "caff5dd"
WITH_STORED_SEEDS = "145470f"
WITH_DELETION_QUESTIONS = "0aaf1e3a"
WITH_GATE = "9e2089c4"

HISTORY = {"history": 3, "automatic": False}
SETTLING_SECONDS = 3
HOLD = {"metadata": {"finalizers": ["example.com/hold"]}}


# At rest

PLAIN_FILES = {
    "settings.yaml": config_map("settings"),
    "web.yaml": web(1),
    "data.yaml": claim("data"),
    "orphan.yaml": config_map("orphan", delete_policy="orphan"),
}


@STATES.add(since=WITH_COMPONENTS)
async def plain_manifests(cluster: UpgradeCluster) -> None:
    """Beside `app`, one Component depends on it, one is suspended, and one has an invalid file."""
    user = cluster.user
    await install(user, PLAIN_FILES)
    await user.apply(blueprint("depending", config_map("depending")))
    await user.apply(component("depending", dependencies=[{"name": "app"}]))
    await user.apply(blueprint("invalid", "not: [yaml"), component("invalid"))
    await user.apply(blueprint("suspended", config_map("suspended")), component("suspended"))
    await user.until_state("Ready", "suspended")
    await user.patch("Component", "suspended", {"spec": {"suspend": True}})
    for name, state in {"suspended": "Pending/Suspended", "depending": "Ready", "invalid": "Error"}.items():
        await user.until_state(state, name)


def stateful_set(size: str) -> str:
    workload = yaml.safe_load(web(1))["spec"]
    template = {"metadata": {"name": "files"}, "spec": yaml.safe_load(claim("files", size))["spec"]}
    spec = workload | {"serviceName": "store", "volumeClaimTemplates": [template]}
    return manifest("StatefulSet", "store", "apps/v1", spec)


FULL_CHART = {
    "db": ALL_FUNCTIONS,
    "web": RESTARTING_WEB,
    "store": stateful_set("1Gi"),
    "setup": hook_job("setup", "pre-install", takes="0s"),
    "migrate": hook_job("migrate", "pre-upgrade", takes="0s"),
    "announce": hook_job("announce", "post-install,post-upgrade", "hook-succeeded", takes="0s"),
}


@STATES.add(since=WITH_COMPONENTS)
async def upgraded_chart(cluster: UpgradeCluster) -> None:
    """A chart with hooks, all kinds of generated values, and a random value that restarts Pods with each upgrade."""
    for version in ("1", "2"):
        await install_chart(cluster.user, **FULL_CHART, settings=config_map("settings", text=version))


@STATES.add(since=WITH_HISTORY)
async def with_delete_hook(cluster: UpgradeCluster) -> None:
    await install_chart(cluster.user, db=db("word"), hook=hook("pre-delete", "0s"))


@STATES.add(since=WITH_STORED_SEEDS)
async def with_moved_seeds(cluster: UpgradeCluster) -> None:
    """The seeds of the passwords no longer follow from the positions of their calls."""
    await install_chart(cluster.user, db=db("word"))
    await install_chart(cluster.user, renamed=HEX_TOKENS)


async def take_over_from_helm(user: AppUser) -> None:
    files = chart(db=db("word"))
    await user.apply(release_secret(1, "deployed", files))
    await apply_as_helm(user, secret("db", word="madeByHelm12"))
    await install(user, files, values={"n": 1})


@STATES.add(since=WITH_TAKEOVERS)
async def taken_over_from_helm(cluster: UpgradeCluster) -> None:
    await take_over_from_helm(cluster.user)


@STATES.add(since=WITH_HISTORY)
async def with_history(cluster: UpgradeCluster) -> None:
    """Both revisions have a generated password, a PVC, and a Secret in another Namespace."""
    await cluster.ensure_namespace("other")
    for version in (1, 2):
        foreign = secret("shared", word=f"secret-{version}")
        foreign["metadata"]["namespace"] = "other"
        files = chart(db=db("word"), web=web(version), data=claim("data"), shared=yaml.safe_dump(foreign))
        await install(cluster.user, files, rollback=HISTORY)


def text_file(name: str, text: str) -> str:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n  text: |\n    {text}\n"


DAMAGED_FILES = {
    "url.yaml": text_file("url", "postgres://{{ .user }}:{{ .password }}@db"),
    "script.yaml": text_file("script", 'rm -rf "${CACHE_DIR}/"* # ${DOMAIN}'),
}


@STATES.add(since=WITH_COMPONENTS, until="ff77afbb")  # later releases refuse to write this text
async def with_damaged_text(cluster: UpgradeCluster) -> None:
    """The operator has applied a template without its values, and a script without one of its variables."""
    await install(cluster.user, DAMAGED_FILES, postBuild={"substitute": {"DOMAIN": "example.com"}})


@STATES.add(since="ff77afbb", until="ff77afbb")  # later releases decrypt as Flux does
async def with_all_files_decrypted(cluster: UpgradeCluster) -> None:
    """With Flux's syntax, `app` has decrypted a file for a ConfigMap, and has left a file in a Secret encrypted.

    The Component `usual` has only an encrypted Secret, and `annotated` has decrypted one despite its annotation. Flux
    cannot build the manifest of `binary`, which is encrypted as a whole.
    """
    user, key = cluster.user, age_key()
    await user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
    decryption = {"secretRef": {"name": "keys"}}
    as_flux = {"decryption": decryption, "postBuild": {"syntax": "Flux"}}

    def encrypt_secret(metadata: str) -> str:
        text = f"apiVersion: v1\nkind: Secret\nmetadata: {metadata}\nstringData: {{password: example}}"
        return encrypted("a.yaml", text, key, "--encrypted-regex=^stringData$").decode()

    annotated = f"{{name: annotated, annotations: {{{DECRYPT}: Disabled}}}}"
    for name, text, spec in (
        ("usual", encrypt_secret("{name: usual}"), as_flux),
        ("annotated", encrypt_secret(annotated), {"decryption": decryption}),
        ("binary", encrypted("binary", config_map("binary"), key).decode(), as_flux),
    ):
        await user.apply(blueprint(name) | {"spec": {"files": {"a.yaml": text}}})
        await user.apply(component(name, **spec))
        await user.until_live("Component", name, lambda item: item.get("status", {}).get("state") == "Ready")
    settings = encrypted("a.yaml", "password: example\n", key).decode()
    generator = {"name": "settings", "files": ["settings.yaml"], "options": {"disableNameSuffixHash": True}}
    files = {
        "kustomization.yaml": yaml.safe_dump({"resources": ["a.yaml", "b.yaml"], "configMapGenerator": [generator]}),
        "settings.yaml": settings,
        "a.yaml": yaml.safe_dump(secret("whole-file", **{"values.yaml": settings})),
        "b.yaml": encrypt_secret("{name: login}"),
    }
    await install(user, files, **as_flux)


FAILED_STATUSES = {
    ("argoproj.io", "Rollout"): {"phase": "Degraded", "message": "ProgressDeadlineExceeded"},
    ("bitnami.com", "SealedSecret"): {"conditions": [{"type": "Synced", "status": "False"}]},
}


@STATES.add(since=WITH_HISTORY, until="ff77afbb")  # later releases are not Ready over a failed object
async def ready_over_failed_objects(cluster: UpgradeCluster) -> None:
    """The second revision is Ready, and has automatic rollbacks, although its Rollout and SealedSecret have failed."""
    user = cluster.user
    for group, kind in FAILED_STATUSES:
        await user.apply(crd_manifest(group, kind).replace("name: v1\n", "name: v1alpha1\n"))
    for version in (1, 2):
        files = {
            f"{kind}.yaml": manifest(kind, "web", f"{group}/v1alpha1", {"version": version})
            for group, kind in FAILED_STATUSES
        }
        await install(user, files, rollback={"history": 3}, timeout="5m")
    for (group, kind), status in FAILED_STATUSES.items():
        path = f"/apis/{group}/v1alpha1/namespaces/default/{kind.lower()}s/web/status"
        (await user.client.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)).raise_for_status()


# During an operation


@STATES.add(since=WITH_COMPONENTS)
async def installing_in_hook(cluster: UpgradeCluster) -> None:
    await deploy(cluster.user, chart(db=db("word"), web=web(1), hook=hook("pre-install")))
    await until_waiting_for(cluster.user, "Job", "hook")


@STATES.add(since=WITH_COMPONENTS)
async def upgrading_in_hook(cluster: UpgradeCluster) -> None:
    await install_chart(cluster.user, db=db("word"), web=web(1))
    await deploy(cluster.user, chart(db=db("word", "added"), web=web(2), hook=hook("pre-upgrade")))
    await until_waiting_for(cluster.user, "Job", "hook")


@STATES.add(since=WITH_COMPONENTS)
async def upgrading_in_wave(cluster: UpgradeCluster) -> None:
    """The upgrade waits for its Deployment. It has yet to write the ConfigMap `late`, and to prune `old`."""
    user = cluster.user
    waves = {"patches": [wave_patch(1, kind="ConfigMap", name="late")]}
    await install(user, chart(db=db("word"), web=web(1), old=config_map("old")), postBuild=waves)
    late = config_map("late", text="{{ randAlpha 9 }}")
    await deploy(user, chart(db=db("word", "added"), web=web(2, "never"), late=late))
    await user.until_live("Deployment", "web", lambda item: item["metadata"]["generation"] > 1)
    await until_waiting_for(user, "Deployment", "web")


@STATES.add(since=WITH_HISTORY, until=WITH_STORED_SEEDS)  # later releases write the objects without waiting
async def waiting_for_earlier_hook(cluster: UpgradeCluster) -> None:
    """The third version waits, because the post-upgrade hook of the second is still running."""
    user = cluster.user
    await install_chart(user, web=web(1))
    for version in (2, 3):
        await deploy(user, chart(web=web(version), hook=hook("post-upgrade", "never" if version == 2 else "0s")))
        await until_waiting_for(user, "Job", "hook")
    assert await image(user) == "example.org/app:2"


@STATES.add(since=WITH_COMPONENTS)
async def after_failed_hook(cluster: UpgradeCluster) -> None:
    user = cluster.user
    await install_chart(user, db=db("word"), web=web(1))
    await deploy(user, chart(db=db("word"), web=web(2), hook=hook("pre-upgrade", "failed")))
    await user.until_live("Job", "hook")
    await user.clock.sleep(SETTLING_SECONDS)


@STATES.add(since=WITH_COMPONENTS)
async def deleting(cluster: UpgradeCluster) -> None:
    """A finalizer of somebody else holds the ConfigMap `held`. The PVC is in a later wave of the deletion."""
    user = cluster.user
    await install(user, {"held.yaml": config_map("held"), "data.yaml": claim("data", delete_order=1)})
    await user.patch("ConfigMap", "held", HOLD)
    await user.delete("Component", "app")
    await user.until_live("ConfigMap", "held", lambda item: "deletionTimestamp" in item["metadata"])
    await user.until_status("Deleting")


@STATES.add(since=WITH_HISTORY)
async def deleting_in_hook(cluster: UpgradeCluster) -> None:
    await install_chart(cluster.user, db=db("word"), hook=hook("pre-delete"))
    await cluster.user.delete("Component", "app")
    await until_waiting_for(cluster.user, "Job", "hook", "Deleting")


async def until_waiting_for(user: AppUser, kind: str, name: str, state: str = "Processing") -> None:
    """The releases word their messages differently, so this gives the operator time to record what it has written."""
    await user.until_live(kind, name)
    await user.clock.sleep(SETTLING_SECONDS)
    await user.until_status(state)


# Rollbacks


async def request_rollback(user: AppUser, hook_takes: str) -> None:
    first = chart(db=db("word"), web=web(1), hook=hook("post-rollback", hook_takes))
    revision = await install(user, first, rollback=HISTORY)
    await install_chart(user, db=db("word", "added"), web=web(2))
    await user.annotate("Component", "app", {ROLLBACK: str(revision)})


@STATES.add(since=WITH_HISTORY)
async def rolling_back_in_hook(cluster: UpgradeCluster) -> None:
    await request_rollback(cluster.user, hook_takes="never")
    await until_waiting_for(cluster.user, "Job", "hook")


@STATES.add(since=WITH_HISTORY)
async def rolled_back_on_request(cluster: UpgradeCluster) -> None:
    await request_rollback(cluster.user, hook_takes="0s")
    await cluster.user.until_status("Pending/RolledBack")


@STATES.add(since=WITH_HISTORY)
async def rolled_back_after_failure(cluster: UpgradeCluster) -> None:
    """The third version has failed in its hook, so the operator has returned to the second."""
    user = cluster.user
    for version in (1, 2):
        await install(user, chart(db=db("word"), web=web(version)), rollback={"history": 3}, timeout="15s")
    await deploy(user, chart(db=db("word"), web=web(3), hook=hook("post-upgrade", "failed")))
    await user.until_status("Error/RolledBack", "Rolled back")


# At the gate


async def hold_second_version(user: AppUser, **rules: object) -> str:
    """Lets a version with a hook and a further password wait for an approval. Returns the token that approves it."""
    await install(user, chart(db=db("word"), web=web(1)), rollback=HISTORY)
    await user.patch("Component", "app", {"spec": {"release": {"approval": True, **rules}}})
    await user.clock.sleep(SETTLING_SECONDS)
    await set_source(user, chart(db=db("word", "added"), web=web(2), hook=hook("pre-upgrade", "0s")))
    await user.until_status("Ready/WaitingForApproval")
    await user.clock.sleep(SETTLING_SECONDS)
    return (await user.status())["gate"]["waiting"]["token"]


@STATES.add(since=WITH_GATE)
async def waiting_for_approval(cluster: UpgradeCluster) -> None:
    await hold_second_version(cluster.user)


@STATES.add(since=WITH_GATE)
async def approved_before_window(cluster: UpgradeCluster) -> None:
    """The release is approved, and its window opens on the next leap day."""
    token = await hold_second_version(cluster.user, windows=[{"schedule": "0 3 29 2 *", "duration": "4h"}])
    await cluster.user.annotate("Component", "app", {APPROVE: token})
    await cluster.user.until_status("Ready/WaitingForWindow")


@STATES.add(since=WITH_GATE)
async def gated_with_values_secret(cluster: UpgradeCluster) -> None:
    user = cluster.user
    await user.apply(secret("values", values="password: first-example"))
    await install(user, chart(db=db(word=".Values.password"), web=web(1)), valuesFrom=[{"name": "values"}])
    await user.patch("Component", "app", {"spec": {"release": {"approval": True}}})
    await user.clock.sleep(SETTLING_SECONDS)


# Waiting for a confirmation


@STATES.add(since=WITH_HISTORY)
async def asking_to_prune(cluster: UpgradeCluster) -> None:
    """The manifest of the PVC `removed` is gone. That of the PVC `data` is still there."""
    user = cluster.user
    await install(user, {"data.yaml": claim("data"), "removed.yaml": claim("removed")})
    await user.annotate("Component", "app", {PRUNE: "confirm-data"})
    await deploy(user, {"data.yaml": claim("data")})
    await until_asked(user, "PersistentVolumeClaim")


@STATES.add(since=WITH_DELETION_QUESTIONS, settings={"prune": "confirm-deletion"})
async def asking_to_delete(cluster: UpgradeCluster) -> None:
    await install(cluster.user, PLAIN_FILES)
    await cluster.user.delete("Component", "app")
    await until_asked(cluster.user, "delete:")


async def ask_about_edit(user: AppUser, template: str, **other_templates: str) -> str:
    await install_chart(user, db=db("word", "old"))
    await deploy(user, chart(db=template, **other_templates))
    return await until_asked(user, "new-passwords:")


LONGER_PASSWORD = db(word="randAlphaNum 30", old=WORD)


@STATES.add(since=WITH_PASSWORD_QUESTIONS)
async def asking_for_longer_password(cluster: UpgradeCluster) -> None:
    await ask_about_edit(cluster.user, LONGER_PASSWORD)


@STATES.add(since=WITH_PASSWORD_QUESTIONS)
async def asking_for_other_function(cluster: UpgradeCluster) -> None:
    await install_chart(cluster.user, db=db("old", "word"))
    await deploy(cluster.user, chart(db=db("old", word="uuidv4")))
    await until_asked(cluster.user, "new-passwords:")


@STATES.add(since=WITH_DELETION_QUESTIONS)  # earlier releases drop a password without a question
async def asking_to_drop_password(cluster: UpgradeCluster) -> None:
    await ask_about_edit(cluster.user, db("word", "new"))


@STATES.add(since=WITH_PASSWORD_QUESTIONS, until=WITH_PASSWORD_QUESTIONS)  # later releases follow the moved call
async def asking_about_moved_call(cluster: UpgradeCluster) -> None:
    await ask_about_edit(cluster.user, db("inserted", "word", "old"))


@STATES.add(since=WITH_PASSWORD_QUESTIONS)
async def confirmed_and_in_hook(cluster: UpgradeCluster) -> None:
    """The user has agreed to a longer password, which the upgrade writes after its hook."""
    user = cluster.user
    await confirm(user, await ask_about_edit(user, LONGER_PASSWORD, hook=hook("pre-upgrade")))
    await until_waiting_for(user, "Job", "hook")


@STATES.add(since=WITH_HISTORY)
async def asking_to_overwrite_secret(cluster: UpgradeCluster) -> None:
    await cluster.user.apply(secret("db", word="from a backup"))
    await deploy(cluster.user, chart(db=db("word")), adoptionPolicy="Always")
    await until_asked(cluster.user, "new-")


@STATES.add(since=WITH_PASSWORD_QUESTIONS, until=WITH_PASSWORD_QUESTIONS)  # later releases store Helm's passwords
async def asking_about_password_of_helm(cluster: UpgradeCluster) -> None:
    """The password that Helm has generated is lost."""
    user = cluster.user
    await take_over_from_helm(user)
    await user.patch("Secret", "db", {"data": {"word": None, "other": "YQ=="}})
    await deploy(user, chart(db=db("word"), web=web(1)))
    await until_asked(user, "helm-passwords:")


@STATES.add(since=WITH_HISTORY, until=WITH_PASSWORD_QUESTIONS)  # later releases use the stored seeds
async def asking_about_other_key(cluster: UpgradeCluster) -> None:
    user = cluster.user
    await install_chart(user, db=db("word"))
    await user.patch("Secret", KEY_SECRET, {"data": secret("", key="x" * 32)["data"]}, NAMESPACE)
    await deploy(user, chart(db=db("word"), web=web(1)))
    await until_asked(user, "new-key:")
