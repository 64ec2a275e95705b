"""The fields that the samples of many kinds have in common, so that all samples describe one shop."""

from types import MappingProxyType

PROJECT_FIELD = MappingProxyType({"projectReference": {"name": "shop-prod", "namespace": "default"}})
VPC_FIELD = MappingProxyType({"vpcReference": {"name": "shop-net", "namespace": "default"}})
VOLUME_FIELD = MappingProxyType({"volumeReference": {"name": "shop-web1-data", "namespace": "default"}})
REGIONAL_FIELDS = MappingProxyType({"tenant": "ARU-000001", "region": "ITBG-Bergamo", "tags": ["shop"]})
ZONAL_FIELDS = MappingProxyType({"tenant": "ARU-000001", "region": "ITBG-Bergamo", "zone": "ITBG-1", "tags": ["shop"]})
CHILD_FIELDS = MappingProxyType({"tenant": "ARU-000001", **PROJECT_FIELD})
"""For a resource inside another one, which has no region and no tags of its own."""
DBAAS_CHILD_FIELDS = MappingProxyType(
    {**CHILD_FIELDS, "dbaasReference": {"name": "shop-dbaas", "namespace": "default"}}
)
