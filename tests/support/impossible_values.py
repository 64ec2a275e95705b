"""Valid and invalid changes of the kinds' samples, for the tests of the warnings at apply."""

from __future__ import annotations

from hooks.aruba.kinds import discover
from tests.support.manifests import ref

CATALOG = discover()


def changed_sample(kind, change):
    """Returns the kind's sample with these fields replaced. None removes a field."""
    spec = {name: value for name, value in {**CATALOG[kind].sample, **change}.items() if value is not None}
    return {"apiVersion": "arubacloud.com/v1alpha1", "kind": kind, "metadata": {"name": "sample"}, "spec": spec}


def _field_cases(kind, field, wrong, right, change=None):
    """Returns cases for the `wrong` and the `right` values of a field. `change` builds the spec for a value."""
    change = change or (lambda value: {field: value})
    return [(kind, change(item), field) for item in wrong] + [(kind, change(item), "") for item in right]


def _dhcp_cases(field, wrong, right):
    return _field_cases("Subnet", f"dhcp.{field}", wrong, right, lambda value: {"dhcp": {field: value}})


def _range(start, count):
    return {"start": f"10.20.{start}", "count": count}


CASES = [
    *((kind.names.kind, change, "") for kind in CATALOG for change in ({}, dict(kind.full_sample))),
    *(
        (kind.names.kind, {field.name: [ref("My_Net")] if field.many else ref("My_Net")}, field.name)
        for kind in CATALOG
        for field in kind.references
        if "." not in field.name
    ),
    *_field_cases(
        "Subnet",
        "cidr",
        "10.0.300.0/24 10.0.0.0/33 10.0.01.0/24 10.0.0.1/24 10.0.1.0/23 8.8.8.0/24 10.0.0.0/7 172.32.0.0/16".split()
        + "172.16.0.0/11 192.168.0.0/15 192.169.0.0/24 0.0.0.0/0 110.0.0.0/8".split(),
        "10.0.0.0/8 10.255.255.255/32 172.16.0.0/12 172.31.2.0/23 192.168.0.0/16".split(),
    ),
    *_field_cases(
        "CloudServer",
        "userDataVariables",
        [None, "echo $HOST", "echo ${host}"],
        ["echo ${HOST} ${OTHER}"],
        lambda text: {"userData": text, "userDataVariables": {"HOST": {"secretKeyRef": {"name": "a", "key": "b"}}}},
    ),
    ("Subnet", {"cidr": None, "type": "Advanced"}, "cidr"),
    ("Subnet", {"cidr": None, "dhcp": {"dns": ["10.0.0.1"]}}, "dhcp"),
    ("Subnet", {"cidr": None, "dhcp": {"enabled": True, "dns": []}}, ""),
    ("Subnet", {"type": "Basic", "dhcp": {"range": _range("1.10", 5)}}, "dhcp"),
    *_dhcp_cases("range", [_range("0.255", 2), _range("1.200", 57), _range("1.300", 1)], [_range("1.200", 56)]),
    *_dhcp_cases("dns", [["1.1.1.1", "1.1.1.256"]], [["1.1.1.255"]]),
    *_dhcp_cases(
        "routes",
        [[{"address": a, "gateway": g}] for a, g in (("1.0.0.0/40", "1.1.1.1"), ("1.0.0.0/8", "1.1.1.999"))],
        right=[],
    ),
    *_field_cases(
        "SecurityRule",
        "port",
        ["70000", 70000, 0, -1, "90-80", "80-65536", "80,443", "http", "80-", "", None, "9" * 30],
        [1, "65535", "80-80", "1-65535", "all", "*"],
    ),
    *_field_cases("SecurityRule", "port", ["80", 0], [None, "ALL"], lambda port: {"protocol": "ICMP", "port": port}),
    *_field_cases(
        "SecurityRule",
        "target.value",
        ["10.0.300.0/24", "0.0.0.0/33", "any", "", "10.0.0/8"],
        ["1.2.3.4", "10.0.0.1/8", "::/0", "2001:db8::/32", "10.0.0.0/255.0.0.0"],
        lambda value: {"target": {"type": "Ip", "value": value}},
    ),
    ("BlockStorage", {"bootable": True}, "image"),
    ("BlockStorage", {"bootable": True, "image": ""}, "image"),
    ("BlockStorage", {"bootable": False, "image": "LU24-001"}, "bootable"),
    ("BlockStorage", {"bootable": True, "snapshotReference": ref("a")}, ""),
    ("BlockStorage", {"backupReference": ref("a"), "snapshotReference": ref("a")}, "backupReference"),
    *_field_cases(
        "CloudServer", "dataVolumeReferences", [[ref("shop-web1-boot")], [ref("a")] * 2], [[ref("a"), ref("b")]]
    ),
    *_field_cases("CloudServer", "elasticIPReference", wrong=[], right=[ref(name="")]),
    *_field_cases(
        "DBaaS", "autoscaling", [{}, {"freeGB": 2}, {"enabled": True}], [{"enabled": False}, {"freeGB": 2, "stepGB": 5}]
    ),
    *_field_cases(
        "KaaS",
        "nodePools",
        [{}, {"nodes": 0}, {"autoscaling": {"min": 2, "max": 1}}],
        [{"nodes": 1}, {"autoscaling": {"min": 0, "max": 1}}],
        lambda size: {"nodePools": [{"name": "main", "flavorName": "K2A4", "zone": "ITBG-1", **size}]},
    ),
    *_field_cases("ContainerRegistry", "adminUsername", ["admin", "Admin"], ["admin2"]),
    ("VPCPeering", {"remoteVpcReference": ref("shop-net")}, "remoteVpcReference"),
    *(
        (kind, {field: wrong, reference: None}, field)
        for kind, field, reference in (
            ("VPCPeeringRoute", "localCIDR", "localSubnetReference"),
            ("VPCPeeringRoute", "remoteCIDR", "remoteSubnetReference"),
            ("VPNRoute", "localCIDR", "subnetReference"),
            ("VPNTunnel", "cidr", "tags"),  # it has no reference to remove, so `tags` stands in
        )
        for wrong in ("10.0.300.0/24", "10.0.0.1/24", "8.8.8.0/24")
    ),
    *_field_cases("VPNRoute", "remoteCIDR", ["10.0.0.0/33", "10.0.0.1/24"], ["198.51.100.0/24"]),
    *_field_cases("VPNTunnel", "peerAddress", ["vpn.example.com", "203.0.113.1/32", "203.0.113.256"], ["198.51.100.7"]),
    *_field_cases("VPNTunnel", "ike", [{"encryption": "AES-256"}, {"hash": "sha2"}, {"dhGroup": "dh-group14"}], [{}]),
    *_field_cases("VPNTunnel", "esp", [{"encryption": "aes"}, {"hash": "SHA256"}, {"pfs": "14"}], [{"pfs": "disable"}]),
    *_field_cases("VPNTunnel", "psk", [{"cloudSite": "a", "onPremSite": "b"}], right=[]),
    *_field_cases("DBaaSDatabase", "name", ["shop-db", "Shop", "1st"], ["app", "app_db"]),
    *_field_cases("DBaaSUser", "username", ["shop-db", "Shop"], ["app_1"]),
    *_field_cases("VPC", "projectReference", [ref(name="")], right=[]),
    *_field_cases(
        "KeyPair", "value", ["~/.ssh/id_rsa.pub", "AAAAC3Nz", "-----BEGIN"], ["ecdsa-sha2-nistp256 AAAAE2Vj\n"]
    ),
]
"""The kind, the change of its sample, and the field that the warning must name, which is empty for a valid change."""
