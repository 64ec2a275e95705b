"""The part of the session with scheduled jobs and backups of databases."""

from __future__ import annotations

import asyncio

from tests.fakes.aruba_cloud.caller import NOBODY, PLACE, Session


def _job(made: dict[str, str]) -> dict[str, object]:
    step = {"resourceUri": made["server"], "actionUri": "poweroff", "httpVerb": "POST"}
    return {"scheduleJobType": "OneShot", "scheduleAt": "2099-01-01T00:00:00Z", "steps": [step]}


async def add_job_and_backup(session: Session, made: dict[str, str]) -> dict[str, str]:
    providers = f"{made['project']}/providers"
    copy = {"dataCenter": "ITBG-1", "dbaas": {"uri": made["dbaas"]}, "database": {"name": "shop"}}
    return {
        "job": await session.make(f"{providers}/Aruba.Schedule/jobs", "night", _job(made)),
        "dump": await session.make(f"{providers}/Aruba.Database/backups", "dump", copy),
    }


async def use_job_and_backup(session: Session, made: dict[str, str]) -> None:
    added = await add_job_and_backup(session, made)
    paused = {"metadata": {"name": "night", **PLACE}, "properties": _job(made) | {"enabled": False}}
    assert (await session.call("PUT", added["job"], paused)).is_success
    await asyncio.sleep(1)
    job = await session.get(added["job"])
    shown = job["status"]["state"], job["properties"]["scheduleAt"], job["properties"]["steps"][0]["actionUri"]
    assert shown == ("Disabled", "2099-01-01T00:00:00+00:00", "/poweroff")
    assert (await session.get(added["dump"]))["metadata"]["name"].startswith("mysql_shop_")
    assert (await session.call("POST", f"{added['dump']}/download")).is_success
    for uri in added.values():
        collection = uri.rpartition("/")[0]
        await session.get(collection)
        assert (await session.call("POST", collection, {"metadata": {"name": "empty"}})).status_code == 400
        assert (await session.call("DELETE", f"{collection}/{NOBODY}")).status_code == 404
        assert (await session.call("DELETE", uri)).is_success
