"""The part of the contract scenario with scheduled jobs and backups of databases."""

from __future__ import annotations

from tests.fakes.aruba_cloud.harness import LOCATION, UNKNOWN_ID, CloudClient


def _job(uris: dict[str, str]) -> dict[str, object]:
    step = {"resourceUri": uris["server"], "actionUri": "poweroff", "httpVerb": "POST"}
    return {"scheduleJobType": "OneShot", "scheduleAt": "2099-01-01T00:00:00Z", "steps": [step]}


async def add_job_and_backup(cloud: CloudClient, uris: dict[str, str]) -> dict[str, str]:
    providers = f"{uris['project']}/providers"
    copy = {"dataCenter": "ITBG-1", "dbaas": {"uri": uris["dbaas"]}, "database": {"name": "shop"}}
    return {
        "job": await cloud.create(f"{providers}/Aruba.Schedule/jobs", "night", _job(uris)),
        "dump": await cloud.create(f"{providers}/Aruba.Database/backups", "dump", copy),
    }


async def use_job_and_backup(cloud: CloudClient, uris: dict[str, str]) -> None:
    added = await add_job_and_backup(cloud, uris)
    paused = {"metadata": {"name": "night", **LOCATION}, "properties": _job(uris) | {"enabled": False}}
    assert (await cloud.call("PUT", added["job"], paused)).is_success
    await cloud.finish_transitions()
    job = await cloud.get(added["job"])
    actual = job["status"]["state"], job["properties"]["scheduleAt"], job["properties"]["steps"][0]["actionUri"]
    assert actual == ("Disabled", "2099-01-01T00:00:00+00:00", "/poweroff")
    assert (await cloud.get(added["dump"]))["metadata"]["name"].startswith("mysql_shop_")
    assert (await cloud.call("POST", f"{added['dump']}/download")).is_success
    for uri in added.values():
        collection = uri.rpartition("/")[0]
        await cloud.get(collection)
        assert (await cloud.call("POST", collection, {"metadata": {"name": "empty"}})).status_code == 400
        assert (await cloud.call("DELETE", f"{collection}/{UNKNOWN_ID}")).status_code == 404
        assert (await cloud.call("DELETE", uri)).is_success
