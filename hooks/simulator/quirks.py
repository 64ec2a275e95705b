"""Unusual behaviour of the real cloud that tests can switch on. All quirks are off at first.

Tests set them with `POST quirks`, so their JSON names must not change.
"""

from __future__ import annotations

from typing import Literal

from pydantic import BaseModel, ConfigDict, Field
from pydantic.alias_generators import to_camel

Seconds = float


class Quirks(BaseModel):
    """One field per quirk; JSON uses the camel-case names."""

    model_config = ConfigDict(extra="forbid", frozen=True, alias_generator=to_camel, populate_by_name=True, strict=True)

    list_lag: Seconds = Field(0.0, ge=0)
    """Seconds until a new resource appears in lists, including `resources`."""
    read_lag: Seconds = Field(0.0, ge=0)
    """Seconds during which a new resource returns 404: by ID, as a parent and as a reference (api §7.3)."""
    network_filter: bool = False
    """Lists of the network service apply `filter`. Off: they ignore it (api §5.2)."""
    thin_create: Literal["noUri", "noStatus", "noBody", "204"] | None = None
    """What the response to a create lacks: `metadata.uri` (api §4.2), `status`, or the body (with code 201 or 204)."""
    error_shape: Literal[1, 2, 3, 4] | None = None
    """The format of all `errors` (api §5.3). Off: shape 2 for resources in a changing state, otherwise shape 1."""
    uri_casing: bool = False
    """URIs in responses use other spellings: `elasticIPs`, `blockstorages`, `securitygroups` (api §3.2)."""
    empty_list_is_404: bool = Field(False, alias="emptyListIs404")
    """A list without items returns 404 (api §5.1)."""
    second_delete: Literal[202, 400, 404] | None = None
    """The response to a DELETE of a resource that is `Deleting`. Off: 400, and 404 once the resource is gone.
    With 400, the response is also 400 once the resource is gone (api §7.2)."""
    page_limit: int | None = Field(None, ge=1)
    """The maximum page length, even if `limit` is higher."""
    never_settle: str | None = None
    """Transitions of this CR kind never end. After the quirk is removed, overdue ones end with the next request."""
    reject_tags: bool = False
    """A POST with tags returns 400 for the field `Tag`; a PUT does not."""
    first_vpc_default: bool = False
    """The first VPC of a project becomes the default VPC, even if its body says otherwise."""
    project_preset: bool = False
    """A new project contains a default VPC with a subnet and a security group."""
    skip_on_paging: bool = False
    """Each page after the first starts with the last item of the page before, in place of its own first item. So one
    item is missing and another appears twice, while `total` and the page lengths are correct."""
    strict_names: bool = False
    """Names must follow the published rule: 4 to 50 letters, digits and hyphens, no hyphen at either end (api §4.1)."""
    deleted_rule_lag: Seconds = Field(0.0, ge=0)
    """Seconds during which a deleted security rule still returns 200 with the state `Deleted` (api §7.2)."""
    unsafe_defaults: bool = False
    """A flag that a request omits counts as true, whatever it does: `default`, `preset`, and the deletion of the boot
    volume together with its server (api §8.10)."""
