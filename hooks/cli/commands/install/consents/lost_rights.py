"""Names the bindings that lose a permission through the upgrade."""

from collections.abc import Iterator

from hooks.cli.commands.install.consents.former import FormerState
from hooks.cli.commands.install.stopped_cloud_access import has_cloud_role
from hooks.cli.connection.cluster import meta, path_name
from hooks.cli.inspection.rbac import CLOUD_ROLE, Access, Grantee, Rbac
from hooks.cli.inspection.teams import GUIDE
from hooks.common.kube_types.objects import dig
from hooks.common.text import list_first
from hooks.component.model.names import GROUP

WRITE_COMPONENTS = Access(GROUP, "components")


def describe_lost_rights(former: FormerState, rbac: Rbac, default_account: str) -> Iterator[str]:
    editors = (grant for grant in rbac.grants if grant.is_of_editors and not rbac.is_trusted(grant.grantee))
    losing = [grant for grant in editors if not has_cloud_role(rbac, grant.grantee, grant.namespace)]
    if former.edit_has_cloud and losing:
        yield f"These can no longer write cloud objects, unless you bind them to {CLOUD_ROLE} ({GUIDE}):"
        yield from (f"  {grant}" for grant in losing)
    if former.upgrades_components and (writers := _find_writers_without_identity(former, rbac, default_account)):
        yield f"These can no longer change some Components, because they lack their identity ({GUIDE}):"
        yield from (f"  {writer}: {list_first(names)}" for writer, names in writers.items())


def _find_writers_without_identity(former: FormerState, rbac: Rbac, default_account: str) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for item in former.components:
        namespace, account = meta(item)["namespace"], dig(item, "spec", "serviceAccountName") or default_account
        impersonate = Access("", "serviceaccounts", account, ("impersonate",))
        for grant in rbac.find_users(WRITE_COMPONENTS._replace(name=meta(item)["name"]), namespace):
            is_account = grant.grantee == Grantee.account(namespace, account)
            if not (account and (is_account or rbac.find_grants(grant.grantee, impersonate, namespace))):
                found.setdefault(str(grant), []).append(path_name(item))
    return found
