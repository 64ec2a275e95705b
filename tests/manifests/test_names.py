"""kubectl resolves a bare name to one API group, so a name of ours must not be that of a well-known kind."""

from __future__ import annotations

from collections import Counter

from hooks.aruba.kinds import discover

WELL_KNOWN_NAMES = {
    "Kubernetes": """binding componentstatus cs configmap cm endpoints ep endpointslice event ev limitrange limits
        namespace ns node no persistentvolumeclaim pvc persistentvolume pv pod po podtemplate replicationcontroller rc
        resourcequota quota secret serviceaccount sa service svc customresourcedefinition crd apiservice
        controllerrevision daemonset ds deployment deploy replicaset rs statefulset sts horizontalpodautoscaler hpa
        cronjob cj job certificatesigningrequest csr lease flowschema ingressclass ingress ing ipaddress ip
        networkpolicy netpol servicecidr runtimeclass poddisruptionbudget pdb clusterrole clusterrolebinding role
        rolebinding deviceclass resourceclaim resourceslice priorityclass pc csidriver csinode storageclass sc
        volumeattachment volumeattributesclass vac all""",
    "snapshots of Kubernetes": "volumesnapshot vs volumesnapshotclass vsclass volumesnapshotcontent vsc vgs vgsc",
    "Gateway API": "gateway gtw gatewayclass gc httproute grpcroute tcproute tlsroute udproute referencegrant",
    "Velero": """backup restore schedule backuprepository backupstoragelocation bsl volumesnapshotlocation vsl
        podvolumebackup podvolumerestore dataupload datadownload deletebackuprequest downloadrequest""",
    "cert-manager": "certificate cert certs certificaterequest cr crs issuer iss clusterissuer ciss order challenge",
    "Flux": """kustomization ks helmrelease hr helmchart hc helmrepository helmrepo gitrepository gitrepo ocirepository
        ocirepo bucket alert provider receiver imagerepository imagepolicy""",
    "Argo": "application app apps applicationset appset appproject appproj workflow wf cronworkflow cwf rollout ro",
    "Istio": "virtualservice vs destinationrule dr serviceentry se sidecar gw peerauthentication pa",
    "Prometheus": "prometheus prom alertmanager am servicemonitor smon podmonitor pmon probe prb prometheusrule",
    "OpenShift": "project route build bc image imagestream is template user group subscription sub subs",
    "Knative": "ksvc kservice configuration revision rev rt broker trigger channel",
    "KubeVirt": "virtualmachine vm vms vmi vmis virtualmachinerestore vmrestore datavolume dv dvs",
    "Longhorn": "volume snapshot backupvolume recurringjob engine replica systemrestore",
    "CloudNativePG": "cluster backup scheduledbackup pooler database publication",
    "KEDA": "scaledjob sj scaledobject so triggerauthentication",
    "Calico and Cilium": "bgppeer ippool networkset cep cnp ccnp ciliumnode cn",
    "Submariner and Kube-OVN": "clusterglobalegressip gatewayroute vpc subnet vip eip sg",
    "AWS controllers": "key alias grant repository vpcpeeringconnection dbinstance dbsnapshot routetable",
    "Config Connector": "kmscryptokey kmskeyring gcpkmscryptokey computevpntunnel computeroute cloudschedulerjob",
    "External Secrets, Kyverno": "externalsecret es secretstore ss pushsecret password policy pol clusterpolicy cpol",
}
RELEASED_CLASHES = {"backup", "cs", "eip", "project", "sg", "snapshot", "subnet", "vpc"}
"""Clashing names that were already released. The docs use short names such as `arucs`, and `doctor` reports a clash."""


def test_no_name_hides_a_well_known_kind():
    taken = {name for names in WELL_KNOWN_NAMES.values() for name in names.split()}
    plurals = {form: name for name in taken for form in (name, f"{name}s", f"{name}es", f"{name[:-1]}ies")}
    clashes = {plurals[name.lower()] for kind in discover() for name in kind.names if name.lower() in plurals}
    assert clashes == RELEASED_CLASHES  # `kind.names` has the kind, its plural and its short names
    optional = [kind for kind in discover() if kind.group]  # the kinds of the groups that a user must enable
    assert [kind for kind in optional if {name.lower() for name in kind.names} & plurals.keys()] == []


def test_no_two_kinds_share_a_name():
    counts = Counter(
        name for kind in discover() for name in {item.lower() for item in (*kind.names, kind.names.singular)}
    )
    assert [name for name, count in counts.items() if count > 1] == []
