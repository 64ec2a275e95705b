from __future__ import annotations

from tests.support.component import pod_states
from tests.support.component.app import AppUser
from tests.support.types import Object


async def add_pod(user: AppUser, owner: Object, status: Object, labels: Object | None = None, **spec: object) -> None:
    reference = {name: owner[name] for name in ("apiVersion", "kind")}
    reference |= {name: owner["metadata"][name] for name in ("name", "uid")}
    meta = {"name": "pod-0", "ownerReferences": [reference], "labels": labels or {}}
    meta["annotations"] = {"simulated/ready-after": "never"}
    spec |= {"nodeName": "one", "containers": [{"name": "main", "image": pod_states.IMAGE}]}
    await user.apply({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec})
    await user.set_status("Pod", "pod-0", **status)
