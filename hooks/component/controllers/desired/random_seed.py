"""Derives the secret seed for a Component's random template functions, and verifies that it has not changed.

The seed is derived from the operator's key and from a UID: the Component's own, or the one it had before a restore or
a rename. The fingerprint is that UID plus a signature of the Component's name, so no other Component can use it to get
the passwords.
"""

import hmac
from base64 import b64decode, b64encode
from secrets import token_bytes

from hooks.common.advice import Message
from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.component.controllers.ports import Ports
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.confirmation import Confirmation, confirmed_tokens
from hooks.component.model import remedies
from hooks.component.model.names import RESTORED_PREFIX
from hooks.component.model.resources import NAMESPACES
from hooks.component.names import KEY_SECRET
from hooks.component.render.fault import BadInput
from hooks.component.sources.secrets import SECRET

KEY_BYTES = 32
NEW_KEY = "new-key"


class RandomSeed:
    """The seed of one pass. `fingerprint` is set as soon as `read` has returned it."""

    def __init__(
        self, component: Component, ports: Ports, deadline: Deadline, predecessor: Component | None = None
    ) -> None:
        self._component = component
        self._predecessor = predecessor
        self._ports = ports
        self._deadline = deadline
        self._secret = f"{ports.namespace}/{KEY_SECRET}"
        tokens = (token for token in confirmed_tokens(component) if token.startswith(RESTORED_PREFIX))
        self._from_backup = [token.removeprefix(RESTORED_PREFIX) for token in tokens]
        self.expected_fingerprint = component.status.keyFingerprint or next(iter(self._from_backup), None)
        """The fingerprint of the seed that made the current values, if it is known."""
        if predecessor and predecessor.status.keyFingerprint:  # this Component has not applied a value of its own yet
            self.expected_fingerprint = None
        self.fingerprint: str | None = None
        self.advice = Message()
        """What to do about the error that `read` has raised. Only the error's text passes through the templates."""

    @property
    def is_replaced_by_backup(self) -> bool:
        """Whether the annotation names a backup's seed, although the Component has already used another one."""
        return self.fingerprint != self.expected_fingerprint and self.fingerprint in self._from_backup

    async def read(self) -> bytes | KubeFailure:
        """Returns the seed. Raises BadInput if it is not the expected one, unless the user has confirmed that."""
        confirmation = Confirmation(NEW_KEY, self.expected_fingerprint)
        must_match = self.expected_fingerprint is not None and not confirmation.is_given(self._component)
        secret = await self._ports.client.get(SECRET, self._ports.namespace, KEY_SECRET, self._deadline)
        if secret is None and must_match:  # a new key would be in the way of the backup
            raise self._lost_key("with the random key is missing", confirmation)
        secret = secret or await self._create_key()
        if isinstance(secret, KubeFailure):
            return secret
        key = b64decode((secret.get("data") or {}).get("key", ""))
        if len(key) < KEY_BYTES:
            raise BadInput(f"the Secret {self._secret} needs {KEY_BYTES} random bytes in its key `key`: restore it")
        # A backup wins over a seed that the Component got before it was annotated.
        candidates = (*self._from_backup, self.expected_fingerprint)
        verified = next(
            (value for value in candidates if value and value == _sign(key, _uid_of(value), self._component)), None
        )
        if must_match and not verified and self._ports.has_random_key():
            problem = "does not contain the random key that generated the passwords of this Component"
            raise self._lost_key(f"{problem} (fingerprint {self.expected_fingerprint})", confirmation)
        verified = verified or self._inherited_fingerprint(key)
        uid = _uid_of(verified) if verified else self._component.uid
        self.fingerprint = _sign(key, uid, self._component)
        return hmac.digest(key, uid.encode(), "sha256")

    def _lost_key(self, problem: str, confirmation: Confirmation) -> BadInput:
        restore = self._component.advisor.for_component(remedies.RESTORE_KEY, secret=self._secret)
        self.advice = Message.join((restore, confirmation.advise(self._component, remedies.CONFIRM_NEW_VALUES)))
        return BadInput(f"the Secret {self._secret} {problem}")

    def _inherited_fingerprint(self, key: bytes) -> str | None:
        if self._predecessor is None:
            return None
        value = self._predecessor.status.keyFingerprint
        return value if value and value == _sign(key, _uid_of(value), self._predecessor) else None

    async def _create_key(self) -> Raw | KubeFailure:
        """Creates the key. The first replica that needs it wins."""
        client, namespace = self._ports.client, self._ports.namespace
        content = {"immutable": True, "data": {"key": b64encode(token_bytes(KEY_BYTES)).decode()}}
        secret = _manifest(SECRET, name=KEY_SECRET, namespace=namespace) | content
        result = await client.create(SECRET, secret, self._deadline)
        if isinstance(result, KubeFailure):  # webhooks outside the cluster have no Namespace yet
            await client.create(NAMESPACES, _manifest(NAMESPACES, name=namespace), self._deadline)
            result = await client.create(SECRET, secret, self._deadline)
        return KubeFailure(result.text) if isinstance(result, Stale) else result


def _sign(key: bytes, uid: str, component: Component) -> str:
    seed = hmac.digest(key, uid.encode(), "sha256")
    name = f"fingerprint of {component.namespace}/{component.name}"
    return f"{uid}.{hmac.digest(seed, name.encode(), 'sha256').hex()[:32]}"


def _uid_of(fingerprint: str) -> str:
    return fingerprint.partition(".")[0]


def _manifest(resource: ApiResource, **metadata: str) -> Raw:
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata}
