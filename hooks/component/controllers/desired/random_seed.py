"""Derives the secret seed from which a Component's new random calls get theirs, and verifies that it has not changed.

The seed is derived from the operator's key and from a UID: the Component's own, or the one it had before a restore or
a rename. The fingerprint is that UID plus a signature of the Component's name, so no other Component can use it to get
the passwords.
"""

import hmac

from hooks.common.advice import Message
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.stores.random_key import KEY_BYTES
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.confirmation import Confirmation, confirmed_tokens
from hooks.component.model.names import RESTORED_PREFIX
from hooks.component.render.fault import BadInput

NEW_KEY = "new-key"


class RandomSeed:
    """The seed of one pass. `fingerprint` is that of the seed as soon as `read` has returned it.

    If the release has stored seeds, the existing values do not depend on it, so any key will do.
    """

    def __init__(self, context: PassContext, predecessor: Component | None = None) -> None:
        component, release, _, ports = context
        self._component = component
        self._predecessor = predecessor
        self._ports = ports
        self._has_stored_seeds = bool(release.private.calls)
        self._secret = str(ports.releases.key)
        tokens = (token for token in confirmed_tokens(component) if token.startswith(RESTORED_PREFIX))
        self._from_backup = [token.removeprefix(RESTORED_PREFIX) for token in tokens]
        self._expected = component.status.keyFingerprint or next(iter(self._from_backup), None)
        """The fingerprint of the seed that made the current values, if it is known."""
        if predecessor and predecessor.status.keyFingerprint:  # this Component has not applied a value of its own yet
            self._expected = None
        self._confirmation = Confirmation(NEW_KEY, self._expected)
        self.fingerprint = self._expected
        self.advice = Message()
        """What to do about the error that `read` has raised. Only the error's text passes through the templates."""

    @property
    def is_replaced_by_backup(self) -> bool:
        """Whether the annotation names a backup's seed, although the Component has already used another one."""
        return self.fingerprint != self._expected and self.fingerprint in self._from_backup

    @property
    def is_new_key(self) -> bool:
        """Whether the user has confirmed that the values may follow from another key than so far."""
        return self._confirmation.is_given(self._component)

    async def read(self) -> bytes:
        """Returns the seed. Raises BadInput if it is not the expected one and the user has not confirmed that."""
        is_bound = self._expected is not None and not self.is_new_key
        must_match, store = is_bound and not self._has_stored_seeds, self._ports.releases.key
        key = await store.read()
        if key is None and must_match:  # a new key would be in the way of the backup
            raise self._lost_key("with the random key is missing")
        key = await store.create() if key is None else key
        if len(key) < KEY_BYTES:
            raise BadInput(f"the Secret {self._secret} needs {KEY_BYTES} random bytes in its key `key`: restore it")
        # A backup wins over a seed that the Component got before it was annotated.
        candidates = (*self._from_backup, self._expected)
        verified = next(
            (value for value in candidates if value and value == _sign(key, _uid_of(value), self._component)), None
        )
        if must_match and not verified and self._ports.has_random_key():
            problem = "does not contain the random key that generated the passwords of this Component"
            raise self._lost_key(f"{problem} (fingerprint {self._expected})")
        verified = verified or self._inherited_fingerprint(key)
        uid = _uid_of(verified) if verified else self._component.uid
        if verified or not is_bound:  # otherwise the old fingerprint is kept, because its key may still be restored
            self.fingerprint = _sign(key, uid, self._component)
        return hmac.digest(key, uid.encode(), "sha256")

    def _lost_key(self, problem: str) -> BadInput:
        restore = self._component.advisor.for_component(remedies.RESTORE_KEY, secret=self._secret)
        self.advice = Message.join((restore, self._confirmation.advise(self._component, remedies.CONFIRM_NEW_VALUES)))
        return BadInput(f"the Secret {self._secret} {problem}")

    def _inherited_fingerprint(self, key: bytes) -> str | None:
        if self._predecessor is None:
            return None
        value = self._predecessor.status.keyFingerprint
        return value if value and value == _sign(key, _uid_of(value), self._predecessor) else None


def _sign(key: bytes, uid: str, component: Component) -> str:
    seed = hmac.digest(key, uid.encode(), "sha256")
    name = f"fingerprint of {component.namespace}/{component.name}"
    return f"{uid}.{hmac.digest(seed, name.encode(), 'sha256').hex()[:32]}"


def _uid_of(fingerprint: str) -> str:
    return fingerprint.partition(".")[0]
