"""The assumptions about the cloud, what the probe has seen of them, and the report."""

import re
from collections.abc import Iterator, Mapping
from types import MappingProxyType
from typing import Any

from hooks import __version__
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.kind import Kind
from hooks.cli.probe.needs import NeedChecker
from hooks.common.kube_types.objects import Raw

ASSUMPTIONS = MappingProxyType(
    {
        "missing": "an ID that does not exist returns 404",
        "list-tags": "if a GET shows tags, the list shows them too",
        "interfaces": "a server does not show its interfaces",
        "server-links": "a server links to its groups, volumes and address",
        "server-list": "a list shows as much of a server as a GET",
        "back-links": "a boot volume links to its server",
        "copy-links": "a volume does not link to its copies",
        "portless": "the port of a rule is * for ANY, and null for ICMP",
        "create-tags": "a create request with tags is accepted",
        "create-response": "the response to a create has the ID",
        "as-sent": "a ready resource shows no other values than those that were sent",
        "list-lag": "a new resource is listed at once",
        "read-lag": "a new resource can be read at once",
        "empty-project": "a new project is empty",
        "default-vpc": "the first VPC does not become the default one",
        "default-subnet": "the first subnet does not become the default one",
        "default-securitygroup": "the first security group does not become the default one",
        "basic-range": "the platform chooses the range of a Basic subnet",
        "same-name": "a second resource with the same name is refused",
        "same-port": "a group may have two rules for one port",
        "put-tags": "the operator's PUT changes the tags",
        "put-dhcp": "a PUT changes the DHCP of a subnet",
        "deleted-read": "a deleted resource returns 404, or the state Deleted",
        "deleted-list": "lists drop deleted resources",
        "late-active": "a server is Active only when it is complete",
        "user-data": "cloud-init runs user data in base64",
        "second-associate": "a server accepts a security group that it already has",
        "incremental": "an Incremental backup needs no Full backup",
        "volume-grows": "a PUT enlarges a volume",
        "volumes-stay": "the volumes of a deleted server are kept",
        "boot-reuse": "a new server accepts the boot volume, the address and the name of a deleted one",
        "backup-stays": "the backup of a deleted volume is kept",
        "patch-tags": "a PATCH replaces the tags of a server",
        "patch-resize": "a PATCH with variant gives a running server another flavor",
        "dbaas-network": "a DBaaS shows its network and its private address",
        "date-form": "the creationDate of a database, user or grant has a fraction and a time zone",
        "date-zone": "that date is the time of creation",
        "date-stable": "the response to the create and the list show the same date",
        "users-lag": "a new DBaaS accepts users at once",
        "password-form": "a password in base64 is accepted",
        "password-call": "the call that changes a password is accepted",
        "password-length": "a password of 16 characters is accepted, and 24 characters are refused",
        "password-sign": "a password without a special character is refused",
        "password-quoted": "the refusal of a password does not quote it",
        "second-create": "a second create of a database returns 400",
        "hyphens": "the name of a database cannot contain a hyphen",
        "name-case": "names of databases may differ only in case",
        "grants-hold": "a database with a grant cannot be deleted",
        "same-size": "a PUT of a DBaaS may repeat its size",
        "put-harmless": "a PUT of a DBaaS keeps its state, databases, users and grants",
        "put-size": "a PUT of a DBaaS without its size is refused",
        "put-omits": "a PUT of a DBaaS keeps the autoscaling that it omits",
        "flavor-fixed": "a PUT of a DBaaS with another flavor is refused",
        "cluster-details": "a KaaS shows its management address and the range of its Pods",
        "cluster-pools": "a KaaS shows its pools in nodePools",
        "cluster-access": "a KaaS shows who can reach its API server, so that a PUT can repeat it",
        "put-pools": "a PUT of a KaaS removes the pools that it omits",
        "upgrade-date": "a PUT with upgradeDate schedules an upgrade, and the operator's next PUT keeps it",
        "kubeconfig-form": "the kubeconfig comes in base64",
        "kubeconfig-login": "the kubeconfig has a token or certificate that a Component can use",
        "kubeconfig-life": "that login is valid for at least two days",
        "pods-reach": "a Pod reaches the private address of a DBaaS",
        "cluster-leftovers": "a deleted cluster leaves nothing but the volumes that its project has listed",
        "cluster-volumes-stay": "the volumes of a deleted cluster are kept",
        "mirror": "the other VPC shows a peering, and marks it as a mirror",
        "mirror-tags": "that mirror has no tags",
        "mirror-goes": "that mirror is deleted with the peering",
        "tunnel-key": "a tunnel does not show its key",
        "tunnel-put": "a PUT with a new key changes the settings of a tunnel",
        "tunnel-subnet": "a tunnel shows the subnet that it creates, which is deleted with it",
        "job-zone": "the schedule of a job is in UTC",
        "job-pause": "a PUT pauses a job",
        "job-runs": "a job stops its server on time",
        "job-goes": "lists drop a deleted job",
        "restore-record": "the volume of a deleted restore is kept",
        "incremental-stays": "an Incremental backup is kept and can be restored without its Full backup",
        "key-name": "a key and a KMIP keep a name that ends with the owner tag",
        "kmip-form": "the download of a KMIP has certificate and key in PEM",
        "kmip-delete": "the DELETE of a KMIP returns no error",
        "keys-hold": "a KMS with a key cannot be deleted",
        "kms-month": "a KMS can be billed by the month",
        "registry-create": "creating a registry needs no password",
        "registry-reset": "resetAdminPassword gives the administrator of a registry a password",
        "registry-volume-stays": "the volume of a deleted registry is kept",
        "database-lag": "a new database can be backed up at once",
        "database-backup-tags": "the backup of a database keeps its tags",
        "database-backup-stays": "the backup of a database outlives the database and its DBaaS",
        "database-download": "the backup of a database can be downloaded from a link that needs no token",
        "database-download-size": "that file has the size that the cloud lists",
        "database-download-format": "that file is SQL text, plain or compressed with gzip",
        "database-download-stays": "the backup can still be downloaded after its database and its DBaaS are deleted",
        "database-restore": "the backup of a database can be restored",
        "database-restore-state": "a DBaaS or its backup shows that a restore is running",
        "database-restore-date": "a restored database keeps its creation date",
        "database-restore-scope": "a restore keeps another database, with its creation date, user and grant",
    }
)
"""The assumptions, by a key that reports use and that must not change."""
_NO_CONTENTS = "the API cannot show whether the data is intact"
LIMITS = MappingProxyType(
    {
        "volume-grows": "the API cannot show the size that a server sees",
        "patch-resize": "the API cannot show a restart, or the memory that the server sees",
        "put-harmless": "the API cannot show a restart, or the tables",
        "database-download-format": "only the start of the file is checked, and it is not loaded",
        "database-restore-scope": "the API cannot show whether the tables of that database are overwritten",
        **dict.fromkeys(("volumes-stay", "boot-reuse", "backup-stays", "incremental-stays"), _NO_CONTENTS),
        **dict.fromkeys(("database-backup-stays", "cluster-volumes-stay", "registry-volume-stays"), _NO_CONTENTS),
    }
)
"""What the confirmation of an assumption does not prove."""
_WORD = re.compile(r"[A-Za-z]{1,40}")
_PUBLIC_FIELDS = ("state", "type", "kind", "protocol", "direction", "billingPeriod")
_MAX_DEPTH = 12


class ProbeFindings:
    """Collects a verdict for each assumption. One contradiction outweighs any number of confirmations."""

    def __init__(self, needs: NeedChecker) -> None:
        self.needs = needs
        self._notes: dict[str, dict[str, None]] = {}
        self._differences: dict[tuple[str, str, str], set[str]] = {}
        self._observed: dict[str, str] = {}
        self._shapes: dict[str, list[Any]] = {}

    def record(self, key: str, contradiction: str = "") -> None:
        """Confirms an assumption, or records what contradicts it. That text is published, so it quotes no response."""
        assert key in ASSUMPTIONS
        self._observed[key] = self._observed.get(key) or contradiction

    def note(self, key: str, text: str) -> None:
        """Adds to a verdict what it covers, or why there is none. That text is published too."""
        assert key in ASSUMPTIONS
        self._notes.setdefault(key, {})[text] = None

    def record_difference(self, kind: Kind, member: str, difference: str, source: str) -> None:
        """Records that a response differs from the request. By itself, that contradicts nothing."""
        if kind.collection.flat:
            member = member.partition(".")[2]
        self._differences.setdefault((str(kind), member, difference), set()).add(source)

    def record_response(self, source: str, found: FoundResource) -> None:
        shapes_so_far = self._shapes.setdefault(f"{source} {found.kind}", [])
        if (new_shape := anonymize(found.live.body)) not in shapes_so_far:
            shapes_so_far.append(new_shape)

    @property
    def is_empty(self) -> bool:
        return not (self._observed or self.needs.is_contradicted)

    @property
    def is_contradicted(self) -> bool:
        return any(self._observed.values()) or self.needs.is_contradicted

    def verdict(self, key: str) -> str:
        return "not tried" if key not in self._observed else "contradicted" if self._observed[key] else "confirmed"

    def _notes_on(self, key: str) -> list[str]:
        limit = [LIMITS[key]] if key in LIMITS and self.verdict(key) == "confirmed" else []
        return [*self._notes.get(key, ()), *limit]

    def format_lines(self) -> Iterator[str]:
        for key, text in ASSUMPTIONS.items():
            seen = [f"seen: {self._observed[key]}"] if self._observed.get(key) else []
            yield "; ".join([f"{self.verdict(key):<12}  {text}", *seen, *self._notes_on(key)])
        for (kind, member, difference), sources in sorted(self._differences.items()):
            yield f"{'observed':<12}  {member} of {kind} is {difference} in: {', '.join(sorted(sources))}"
        yield from self.needs.format_lines()

    def as_json(self) -> Raw:
        verdicts = {
            key: {"verdict": self.verdict(key), "seen": self._observed.get(key, ""), "notes": self._notes_on(key)}
            for key in ASSUMPTIONS
        }
        differences = [
            {"kind": kind, "member": member, "difference": difference, "responses": sorted(sources)}
            for (kind, member, difference), sources in sorted(self._differences.items())
        ]
        return {
            "format": 1,
            "version": __version__,
            "assumptions": verdicts,
            "needs": [row._asdict() for row in self.needs.verdicts()],
            "differences": differences,
            "responses": self._shapes,
        }


def anonymize(value: Any, name: str = "", depth: int = _MAX_DEPTH) -> Any:
    """Keeps of a response only what cannot identify anybody: members, types, flags, and a few words such as states."""
    if isinstance(value, Mapping):
        return {key: anonymize(item, key, depth - 1) for key, item in value.items() if depth and _WORD.fullmatch(key)}
    if isinstance(value, list):
        shapes = [anonymize(item, name, depth - 1) for item in value if depth]
        return [item for index, item in enumerate(shapes) if item not in shapes[:index]]
    if not isinstance(value, str):
        return value if value is None or isinstance(value, bool) else 0
    if name == "uri" and value.count("/") > 1 and _WORD.fullmatch(collection := value.rstrip("/").split("/")[-2]):
        return f"…/{collection}/…"
    return value if not value or (name in _PUBLIC_FIELDS and _WORD.fullmatch(value)) else "…"
