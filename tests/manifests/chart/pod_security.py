from __future__ import annotations

VOLUMES = {"configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret"}
CAPABILITIES = {"NET_BIND_SERVICE"}  # the level allows only these volume types, and only this added capability
HOST_NAMESPACE_FIELDS = ("hostNetwork", "hostPID", "hostIPC")


def pod_security_violations(pod: dict) -> list[str]:
    """Returns the violated rules of the level. Settings of a container have priority over those of the Pod."""
    pod_context = pod.get("securityContext", {})
    found = [field for field in HOST_NAMESPACE_FIELDS if pod.get(field)]
    found += [f"volume {v['name']}" for v in pod.get("volumes", []) if not (v.keys() - {"name"}) <= VOLUMES]
    for container in pod["containers"] + pod.get("initContainers", []):
        own = container.get("securityContext", {})
        dropped, added = (own.get("capabilities", {}).get(field, []) for field in ("drop", "add"))
        user = own.get("runAsUser", pod_context.get("runAsUser"))
        profile = own.get("seccompProfile", pod_context.get("seccompProfile", {})).get("type")
        rules = {
            "privileged": not own.get("privileged"),
            "privilege escalation": own.get("allowPrivilegeEscalation") is False,
            "capabilities": "ALL" in dropped and set(added) <= CAPABILITIES,
            "runAsNonRoot": own.get("runAsNonRoot", pod_context.get("runAsNonRoot")) is True,
            "runAsUser": user != 0,
            "seccomp": profile in ("RuntimeDefault", "Localhost"),
            "host ports": not any(port.get("hostPort") for port in container.get("ports", [])),
            "proc mount": own.get("procMount", "Default") == "Default",
        }
        found += [rule for rule, satisfied in rules.items() if not satisfied]
    return found
