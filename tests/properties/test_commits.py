"""Generated commits to a repository of Components: `check` and `plan` say beforehand what the operator then does."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from random import Random  # noqa: TID251 - always with a seed

import pytest

from hooks.__main__ import main
from tests.support.component.git_team import Files, child, folder, git_team
from tests.support.component.password_charts import HASHED, KEY, keys, secret_with
from tests.support.component.rollbacks import claim
from tests.support.component.upgrades import PVC, workload
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, in_folder

COMMITS = 8
MISTAKES = (
    config_map("wrong", apply_order="first"),
    config_map("wrong", update_policy="sometimes"),
    "kind: [broken",
    '{{ fail "on purpose" }}',
)


class Repository:
    """`folders` has the manifests of each folder by their names, and `names` the Component that renders it."""

    def __init__(self, random: Random) -> None:
        self._random = random
        self.folders = {"one": {"base-one": config_map("base-one"), "data": claim("data"), "web": workload("web")}}
        self.names = {"one": "shop"}
        self.is_broken = False

    def files(self) -> Files:
        files = folder("apps", *(child(name, path) for path, name in self.names.items()))
        for path, manifests in self.folders.items():
            files |= folder(path, *manifests.values())
        return files

    def edited(self, number: int) -> Repository:
        """Returns the repository after one ordinary commit. Each folder keeps its first manifest."""
        new, random = deepcopy(self), self._random
        new._random, name = random, f"new-{number}"
        path, other = (random.choice(sorted(new.folders)) for _ in range(2))
        manifests = new.folders[path]
        movable = list(manifests)[1:]
        edit = random.choice(("add", "change", "remove", "move", "split", "split", "rename", "drop", "break"))
        if edit == "change":
            manifests[f"base-{path}"] = config_map(f"base-{path}", text=name)
        elif edit == "remove" and movable:
            del manifests[random.choice(movable)]
        elif edit in ("move", "split") and movable:
            if edit == "split":
                other, new.names[name] = name, name
                new.folders[name] = {f"base-{name}": config_map(f"base-{name}")}
            for moved in random.sample(movable, random.randint(1, len(movable))):
                new.folders[other][moved] = manifests.pop(moved)
        elif edit == "rename":
            new.names[path] = name
        elif edit == "drop" and len(new.folders) > 1:
            del new.folders[path], new.names[path]
        elif edit == "break":
            manifests["wrong"], new.is_broken = random.choice(MISTAKES), True
        else:
            manifests[name] = random.choice((claim, config_map, workload))(name)
        return new


@pytest.mark.sample(2)
@pytest.mark.parametrize("seed", range(12))
@pytest.mark.parametrize("prune", ["automatic", "confirm-data"])
async def test_check_and_plan_agree_with_the_operator(tmp_path, prune, seed):
    random = Random(seed)  # noqa: S311 - no secret
    asks = prune == "confirm-data"
    history = [Repository(random)]
    async with git_team(tmp_path, history[0].files(), prune=prune) as team:
        for number in range(COMMITS):
            is_revert = history[-1].is_broken or (len(history) > 1 and random.random() < 0.3)
            history.append(history[-2] if is_revert else history[-1].edited(number))
            if history[-2].is_broken:
                del history[-2]
            volumes = {uid for name, uid in (await team.uids()).items() if name.startswith(PVC)}
            output = await team.commit(history[-1].files())
            assert (output.code == 1) == history[-1].is_broken, output.text
            assert not asks or volumes <= set((await team.uids()).values())
            if history[-1].is_broken or number == COMMITS - 1:
                assert await asyncio.to_thread(main, ["check", str(team.checkout)]) == history[-1].is_broken


LOOKUPS = (
    '{{ with or (lookup "v1" "Secret" "default" "kept") (lookup "v1" "Secret" "default" "legacy") }}'
    "{{ .data.word }}{{ else }}{{ randAlpha 9 | b64enc }}{{ end }}"
)
SECRETS = {
    "plain": keys("word", name="plain"),
    "hashed": keys("word", value=HASHED, name="hashed"),
    "key": keys("word", value=KEY, name="key"),
    "authority": keys("word", value='(genCA "ca" 365).Key', name="authority"),
    "kept": secret_with("data:", f"  word: {LOOKUPS}", name="kept"),
}


def charts_with(owners: dict[str, str]) -> Files:
    """Returns a repository with a Component and a chart for each owner of the Secrets."""
    names = sorted({"one", "two", *owners.values()})
    files = folder("apps", *(child(name, requeueInterval="20s") for name in names))
    for name in names:
        templates = {held: SECRETS[held] for held, owner in owners.items() if owner == name}
        files |= in_folder(name, chart(base=config_map(name), **templates))
    return files


@pytest.mark.sample(2)
@pytest.mark.parametrize("seed", range(12))
@pytest.mark.parametrize("prune", ["automatic", "confirm-data"])
async def test_no_move_and_no_changed_lookup_changes_a_generated_value(tmp_path, prune, seed):
    """Nobody confirms anything. A commit after which a Component asks is reverted."""
    random = Random(seed)  # noqa: S311 - no secret
    owners = {name: random.choice(("one", "two")) for name in SECRETS}
    async with git_team(tmp_path, charts_with({}), prune=prune) as team:

        async def read_values():
            return {name: (await team.user.live("Secret", name))["data"] for name in SECRETS}

        await team.user.apply(secret("legacy", word="of the database"))
        await team.merge(charts_with(owners))
        values = await read_values()
        for number in range(5):
            await team.user.apply(secret("legacy", word=f"other {number}"))
            if random.random() < 0.5:
                await team.user.delete("Secret", "legacy")
            moved = owners | {random.choice(sorted(SECRETS)): random.choice(("one", "two", f"new-{number}"))}
            await team.merge(charts_with(moved))
            assert await read_values() == values
            if "Error" not in (await team.states()).values():
                owners = moved
                continue
            await team.merge(charts_with(owners))
            assert await read_values() == values
            assert "Error" not in (await team.states()).values()
