"""Changes to a `World` by time, by the platform and by other people. `moves` gives each a name.

Every function changes the world in place and returns whether that was possible.
"""

from __future__ import annotations

from copy import deepcopy

from tests.properties.no_dead_ends.world import CATALOG, REST, STRANGER, TAG, World, row_of


def after(world: World, seconds: float) -> bool:
    world.now += seconds
    return True


def appointed(world: World) -> bool:
    """Waits until the next scheduled pass."""
    if world.appointed <= world.now:
        return False
    world.now = world.appointed
    return True


def settled(world: World) -> bool:
    """Completes everything that is in progress in the cloud."""
    moving = [row for row in world.rows if row["state"] in ("InCreation", "Updating", "Deleting") or row.get("lingers")]
    for row in moving:
        if row["state"] == "Deleting" or row.get("lingers"):
            world.rows.remove(row)
        else:
            row["state"] = REST.get(row["kind"], "Active")
    return bool(moving)


def becomes(state: str, world: World) -> bool:
    row = world.known()
    if row is None or row["kind"] == "Project" or row["state"] == state:
        return False
    row["state"] = state
    return True


def vanishes(world: World) -> bool:
    row = world.known()
    if row is None:
        return False
    world.rows.remove(row)
    return True


def stolen(world: World) -> bool:
    """Replaces the owner tag with that of another object."""
    row = world.known()
    if row is None or TAG not in row["tags"]:
        return False
    row["tags"] = [STRANGER]
    return True


def drifts(world: World) -> bool:
    row = world.known()
    if row is None or "by-hand" in row["tags"]:
        return False
    row["tags"] = ["by-hand", *(tag for tag in row["tags"] if tag.startswith("k8s-"))]
    return True


def moves_away(world: World) -> bool:
    """Changes a value that no call can change."""
    row = world.known()
    if row is None or row["kind"] not in ("VPC", "BlockStorage", "CloudServer") or row["region"] != "ITBG-Bergamo":
        return False
    row["region"] = "ITBG-Other"
    return True


def strays(world: World) -> bool:
    """The cloud shows the resource in another project."""
    row = world.known()
    if row is None or row["kind"] == "Project" or row.get("strayed"):
        return False
    row["strayed"] = "elsewhere"
    return True


def twin(world: World) -> bool:
    mine = world.mine()
    if len(mine) != 1:
        return False
    world.rows.append({**deepcopy(mine[0]), "id": world.new_id(), "twin": True})
    return True


def furnished(world: World) -> bool:
    """Another owner puts a resource into it or makes a snapshot of it, without an object in the cluster."""
    row = world.known()
    if row is None or any(entry.get("inside") for entry in world.rows):
        return False
    item = f"{row['path']}/{row['id']}"
    places = {"Project": f"{item}/providers/Aruba.Network/vpcs", "VPC": f"{item}/subnets"}
    if row["kind"] == "BlockStorage":
        path, shown = "/projects/of-prj-a/providers/Aruba.Storage/snapshots", {"volume": {"uri": item}}
    elif row["kind"] in places:
        path, shown = places[row["kind"]], {}
    else:
        return False
    world.rows.append(
        {**row_of("Other", path, world.new_id(), "left-here", [], shown, shows=world.now), "inside": True}
    )
    return True


def held(world: World) -> bool:
    """Another server uses the address and the data volume."""
    rows = [row for row in world.rows if row["id"] in ("of-eip-a", "of-data-a")]
    if world.kind != "CloudServer" or any(row["properties"].get("linkedResources") for row in rows):
        return False
    for row in rows:
        uri = "/projects/of-prj-a/providers/Aruba.Compute/cloudServers/another"
        row["properties"] = {"linkedResources": [{"uri": uri}]}
    return True


def home(world: World) -> str:
    """Returns the collection of the subject's resource."""
    ids = {"project": "of-prj-a", "vpc": "of-net-a"}
    return CATALOG[world.kind].collection.at(ids)


def name_of(world: World) -> str:
    return str(world.annotations.get("arubacloud.com/resource-name") or "unit-a")
