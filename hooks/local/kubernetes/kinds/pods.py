"""The schema of Pods and of Pod templates. Its lists merge as in Kubernetes."""

from __future__ import annotations

from hooks.local.kubernetes.kinds.notation import (
    ATOMIC,
    FREE,
    TEXT,
    TEXTS,
    TIME,
    WHOLE,
    fields,
    listed,
    named,
    needs,
    otherwise,
    record,
)
from hooks.local.kubernetes.objects import Object

_PORT = fields("name hostIP", "hostPort", containerPort=WHOLE, protocol=otherwise("TCP", TEXT))
_CONTAINER = needs(
    "name",
    fields(
        "image imagePullPolicy name restartPolicy targetContainerName terminationMessagePath terminationMessagePolicy"
        " workingDir",
        flags="stdin stdinOnce tty",
        free="envFrom lifecycle livenessProbe readinessProbe resizePolicy resources restartPolicyRules securityContext"
        " startupProbe",
        args=listed(TEXT),
        command=listed(TEXT),
        env=listed(fields("name value", free="valueFrom"), "name"),
        ports=listed(_PORT, "containerPort", "protocol"),
        volumeDevices=named("devicePath"),
        volumeMounts=named("mountPath"),
    ),
)
POD: Object = fields(
    "dnsPolicy hostname hostnameOverride nodeName preemptionPolicy priorityClassName restartPolicy runtimeClassName"
    " schedulerName serviceAccount serviceAccountName subdomain",
    "activeDeadlineSeconds priority terminationGracePeriodSeconds",
    "automountServiceAccountToken enableServiceLinks hostIPC hostNetwork hostPID hostUsers setHostnameAsFQDN"
    " shareProcessNamespace",
    "affinity dnsConfig os overhead readinessGates resources schedulingGroup securityContext tolerations",
    containers=listed(_CONTAINER, "name"),
    ephemeralContainers=listed(_CONTAINER, "name"),
    initContainers=listed(_CONTAINER, "name"),
    hostAliases=named("ip"),
    imagePullSecrets=named("name"),
    nodeSelector={**TEXTS, "x-kubernetes-map-type": "atomic"},
    resourceClaims=named("name"),
    schedulingGates=named("name"),
    topologySpreadConstraints=named("topologyKey", "whenUnsatisfiable"),
    volumes=named("name"),
)
_METADATA = fields("name generateName namespace", labels=TEXTS, annotations=TEXTS, creationTimestamp=TIME)
TEMPLATE: Object = record(metadata={**_METADATA, **FREE}, spec=POD)
CLAIM: Object = fields(
    "storageClassName volumeAttributesClassName volumeMode volumeName",
    free="accessModes dataSource dataSourceRef resources",
    selector=ATOMIC,
)
