"""The schema of Pods and of Pod templates. Its lists merge as in Kubernetes."""

from hooks.fakes.kubernetes.kinds.builders import (
    ANY,
    ATOMIC,
    INTEGER,
    TEXT,
    TEXT_MAP,
    TIME,
    default_to,
    fields,
    keyed_list,
    list_of,
    record,
    required,
)
from hooks.fakes.kubernetes.objects import Object

_PORT = fields("name hostIP", "hostPort", containerPort=INTEGER, protocol=default_to("TCP", TEXT))
_CONTAINER = required(
    "name",
    fields(
        "image imagePullPolicy name restartPolicy targetContainerName terminationMessagePath terminationMessagePolicy"
        " workingDir",
        flags="stdin stdinOnce tty",
        untyped="envFrom lifecycle livenessProbe readinessProbe resizePolicy resources restartPolicyRules"
        " securityContext startupProbe",
        args=list_of(TEXT),
        command=list_of(TEXT),
        env=list_of(fields("name value", untyped="valueFrom"), "name"),
        ports=list_of(_PORT, "containerPort", "protocol"),
        volumeDevices=keyed_list("devicePath"),
        volumeMounts=keyed_list("mountPath"),
    ),
)
POD_SPEC: Object = fields(
    "dnsPolicy hostname hostnameOverride nodeName preemptionPolicy priorityClassName restartPolicy runtimeClassName"
    " schedulerName serviceAccount serviceAccountName subdomain",
    "activeDeadlineSeconds priority terminationGracePeriodSeconds",
    "automountServiceAccountToken enableServiceLinks hostIPC hostNetwork hostPID hostUsers setHostnameAsFQDN"
    " shareProcessNamespace",
    "affinity dnsConfig os overhead readinessGates resources schedulingGroup securityContext tolerations",
    containers=list_of(_CONTAINER, "name"),
    ephemeralContainers=list_of(_CONTAINER, "name"),
    initContainers=list_of(_CONTAINER, "name"),
    hostAliases=keyed_list("ip"),
    imagePullSecrets=keyed_list("name"),
    nodeSelector={**TEXT_MAP, "x-kubernetes-map-type": "atomic"},
    resourceClaims=keyed_list("name"),
    schedulingGates=keyed_list("name"),
    topologySpreadConstraints=keyed_list("topologyKey", "whenUnsatisfiable"),
    volumes=keyed_list("name"),
)
_METADATA = fields("name generateName namespace", labels=TEXT_MAP, annotations=TEXT_MAP, creationTimestamp=TIME)
POD_TEMPLATE: Object = record(metadata={**_METADATA, **ANY}, spec=POD_SPEC)
PVC_SPEC: Object = fields(
    "storageClassName volumeAttributesClassName volumeName",
    untyped="accessModes dataSource dataSourceRef resources",
    selector=ATOMIC,
    volumeMode=default_to("Filesystem", TEXT),
)
