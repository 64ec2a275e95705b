"""A server whose spec was edited, with prepared objects and resources."""

from hooks.aruba.engine.act.resize import resize
from hooks.aruba.engine.decide.assessment import assess
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.differences.diff import compute_diff
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.preflight.detach_guard import block_protected_detach
from hooks.aruba.engine.read.metadata import MetadataPatch
from hooks.aruba.model.annotations import PROTECTION
from hooks.aruba.model.ports import Ports
from tests.unit.aruba.engine.builders import FrozenClock, ref, time_ago
from tests.unit.aruba.engine.deletions import PreparedCloud, PreparedKube, context_of, obj, path, row, tag, with_spec

SPEC = {
    "flavorName": "CSO2A4",
    "resizePolicy": "Replace",
    "rebuildPolicy": "Replace",
    "vpcReference": ref("vpc"),
    "subnetReferences": [ref("subnet")],
    "securityGroupReferences": [ref("securitygroup")],
    "keyPairReference": ref("keypair"),
    "bootVolumeReference": ref("old"),
}
BUILT_FROM = [
    "bootVolumeReference default/old old-id",
    "keyPairReference default/keypair keypair-id",
    "userData none",
    "userDataFrom.secretKeyRef none",
    "userDataRevision none",
    "userDataVariables none",
]
RECORD = {"resourceID": "cloudserver-id", "previous": "CSO2A4", "stopped": False}
NEW_FLAVOR = {"flavorName": "CSO4A8"}
NEW_VOLUME = {"bootVolumeReference": ref("new")}
NEW_KEY = {"keyPairReference": ref("new-key")}
SERVER_URI = f"{path('CloudServer')}/cloudserver-id"
NEW_VOLUME_URI = f"{path('BlockStorage')}/new-id"


def volume(name, annotations=None, age=3600, spec=None, **status):
    raw = obj("BlockStorage", annotations, name=name, **status)
    raw["metadata"]["creationTimestamp"] = time_ago(age)
    return with_spec(raw, **{"bootable": True, "image": "LU22-001", **(spec or {})})


def server_row(state="Active", owner="cloudserver", **properties):
    """Returns the server in the cloud. By default, the cloud shows neither its key pair nor its boot volume."""
    return row("cloudserver", {"flavor": {"name": "CSO2A4"}} | properties, state=state, tags=[tag(owner)])


class EditedServer:
    """A server that was built from `SPEC`, and has got an `edit`. `others` replace the objects of the same names."""

    def __init__(self, edit, *others, annotations=None, live=None, **status):
        status = {"flavorName": "CSO2A4", "builtFrom": BUILT_FROM, "vpcID": "vpc-id"} | status
        server = with_spec(obj("CloudServer", annotations, **status), **SPEC | edit)
        objects = [obj(kind) for kind in ("Project", "VPC", "Subnet", "SecurityGroup", "KeyPair")]
        objects += [obj("KeyPair", name="new-key"), volume("old"), volume("new", age=60)]
        self.live = live or server_row()
        self.ctx = context_of(server, *objects, *others)
        self.ctx.metadata_patch = MetadataPatch({}, {})  # an earlier pass has written the labels
        self.kube = PreparedKube([server, *objects, *others])
        self.cloud = PreparedCloud({SERVER_URI: self.live, path("CloudServer"): [self.live]})
        for raw in objects:
            name = raw["metadata"]["name"]
            self.cloud.contents[f"{path(raw['kind'])}/{name}-id"] = row(name)

    def assess(self, state=ResourceState.READY):
        observation = Observation(state, self.live)
        return assess(self.ctx, observation, compute_diff(self.ctx, observation.ready), (Dependents(), None), {})

    async def replace(self, step=resize):
        return await step(self.assess(), Ports(self.cloud, self.kube, FrozenClock()))

    async def guarded_diff(self):
        return await block_protected_detach(self.ctx, self.assess().diff, self.kube)

    @property
    def protected_uids(self):
        return [uid for _, uid, annotations in self.kube.writes if annotations == {PROTECTION: "true"}]
