"""The assumptions about the cloud, what the probe has seen of them, and the report."""

from collections.abc import Iterator
from types import MappingProxyType
from typing import Any

from hooks import __version__
from hooks.aruba.cloud.exchanges import Exchange
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.needs import missing_members
from hooks.cli.commands.probe.anonymizing import anonymize, anonymize_state
from hooks.cli.commands.probe.needs import NeedChecker
from hooks.cli.commands.probe.steps import ProbeSteps
from hooks.common.kube_types.objects import Raw

ASSUMPTIONS = MappingProxyType(
    {
        "known-states": "the operator knows each state of a resource",
        "missing": "an ID that does not exist returns 404",
        "list-tags": "if a GET shows tags, the list shows them too",
        "interfaces": "a server does not show its interfaces",
        "server-links": "a server links to its groups, volumes and address",
        "server-list": "a list shows as much of a server as a GET",
        "back-links": "a boot volume links to its server",
        "copy-links": "a volume does not link to its copies",
        "portless": "the port of a rule for ANY or ICMP is *",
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
        "dbaas-flavor": "a PUT changes the flavor of a DBaaS",
        "dbaas-address": "a PUT gives a DBaaS a public address, and removes it",
        "dbaas-billing": "a PUT changes the billing period of a DBaaS",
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
        "dbaas-flavor": "the API cannot show a restart, or the memory that the server sees",
        "put-harmless": "the API cannot show a restart, or the tables",
        "database-download-format": "only the start of the file is checked, and it is not loaded",
        "database-restore-scope": "the API cannot show whether the tables of that database are overwritten",
        **dict.fromkeys(("volumes-stay", "boot-reuse", "backup-stays", "incremental-stays"), _NO_CONTENTS),
        **dict.fromkeys(("database-backup-stays", "cluster-volumes-stay", "registry-volume-stays"), _NO_CONTENTS),
    }
)
"""What the confirmation of an assumption does not prove."""
STATE_ADVICE = "To declare it, add it to readyStates or pendingStates in the setting cloud-overrides"
RESULTS = ("failed", "contradicted", "skipped", "observed", "confirmed", "not tried", "not checked")
"""The order of the summary."""


class ProbeFindings:
    """Collects a verdict for each assumption. One contradiction outweighs any number of confirmations."""

    def __init__(self, needs: NeedChecker, steps: ProbeSteps) -> None:
        self.needs = needs
        self.steps = steps
        self._unknown_states: list[str] = []
        self._refusals: dict[str, Exchange] = {}
        self._notes: dict[str, dict[str, None]] = {}
        self._differences: dict[tuple[str, str, str], set[str]] = {}
        self._observed: dict[str, str] = {}
        self._shapes: dict[str, list[Any]] = {}

    def record(self, key: str, contradiction: str = "") -> None:
        """Confirms an assumption, or records what contradicts it. That text is published, so it quotes no response.

        If the last exchange has failed, the report shows it with the contradiction.
        """
        assert key in ASSUMPTIONS
        if self._observed.get(key):
            return
        self._observed[key] = contradiction
        exchange = self.steps.last_exchange
        if contradiction and exchange is not None and exchange.failed:
            self._refusals[key] = exchange

    def check_response(self, source: str, found: FoundResource) -> None:
        """Checks the state and the needs of a resource, and keeps the shape of a response that lacks a need."""
        self.needs.check(source, found)
        self.check_state(source, found)
        if self.needs.is_contradicted and missing_members(found.kind, found.live):
            self.record_response(source, found)

    def check_state(self, source: str, found: FoundResource) -> None:
        """Records each state that the operator does not know, because it would wait for ever in that state."""
        kind, state = found.kind, found.live.state
        if not state or kind.states is States.EXISTS:
            return
        if classify_state(kind.states, state) is not StateClass.UNKNOWN:
            self.record("known-states")
            return
        self.record_response(source, found)
        seen = f"{anonymize_state(state)} of {kind}"
        if seen not in self._unknown_states:
            self._unknown_states.append(seen)
            self._observed["known-states"] = ", ".join(self._unknown_states)
            self.steps.log(f"the operator does not know the state {seen}. {STATE_ADVICE}")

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
        """Whether the API has shown nothing, as after a refused login."""
        statuses = [exchange.status for failure in self.steps.failures for exchange in failure.exchanges]
        return not (self._observed or self.needs.is_contradicted or any(statuses))

    def exit_code(self) -> int:
        """A missing need or an unknown state always gives 1, because it is itself the reason why steps have failed."""
        if self.needs.is_contradicted or self._unknown_states:
            return 1
        return 2 if self.steps.failures else int(any(self._observed.values()))

    def verdict(self, key: str) -> str:
        return "not tried" if key not in self._observed else "contradicted" if self._observed[key] else "confirmed"

    def _notes_on(self, key: str) -> list[str]:
        limit = [LIMITS[key]] if key in LIMITS and self.verdict(key) == "confirmed" else []
        return [*self._notes.get(key, ()), *limit]

    def format_lines(self) -> list[str]:
        """Returns the summary, with the problems first and the assumptions that were not tried last."""
        results = sorted(self._results(), key=lambda row: RESULTS.index(row[0]))
        return [f"{result:<12}  {text}" for result, text in results]

    def _results(self) -> Iterator[tuple[str, str]]:
        for failure in self.steps.failures:
            yield "failed", f"{failure.step}; {failure.problem}"
        for title, reason in self.steps.skipped.items():
            yield "skipped", f"{title}; {reason}"
        for key, text in ASSUMPTIONS.items():
            seen = [f"seen: {self._observed[key]}"] if self._observed.get(key) else []
            yield self.verdict(key), "; ".join([text, *seen, *self._notes_on(key)])
        for (kind, member, difference), sources in sorted(self._differences.items()):
            yield "observed", f"{member} of {kind} is {difference} in: {', '.join(sorted(sources))}"
        yield from self.needs.results()

    def as_json(self) -> Raw:
        verdicts: Raw = {
            key: {"verdict": self.verdict(key), "seen": self._observed.get(key, ""), "notes": self._notes_on(key)}
            for key in ASSUMPTIONS
        }
        for key, exchange in self._refusals.items():
            verdicts[key]["exchange"] = self.steps.anonymizer.anonymize(exchange)
        differences = [
            {"kind": kind, "member": member, "difference": difference, "responses": sorted(sources)}
            for (kind, member, difference), sources in sorted(self._differences.items())
        ]
        return {
            "format": 1,
            "version": __version__,
            **self.steps.as_json(),
            "assumptions": verdicts,
            "needs": [row._asdict() for row in self.needs.verdicts()],
            "differences": differences,
            "responses": self._shapes,
        }
