"""Decrypts all files of a source before the render, as SAP's operator does.

With Flux's rule, the render gets the encrypted files instead, except for the values, which Flux does not have.

A file that cannot be decrypted is *locked*. It stops only a render that uses it, so that a folder can have a file for
each environment, each with its own key. Helm and kustomize do not report what they read, so a file counts as used if
the render has another result with other content in that file.
"""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial

from hooks.common.kube_types.objects import Raw
from hooks.component.render.decoy import disguise_files
from hooks.component.render.fault import BadInput
from hooks.component.render.files import CONFIG_FILE, as_bytes
from hooks.component.render.job import RenderContext, RenderJob, UnansweredError
from hooks.component.render.sops import DECRYPT, stays_encrypted
from hooks.component.render.sops.file_decryption import build_keyring, decrypt_file
from hooks.component.render.text_markers import find_changed_objects
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name

RenderWith = Callable[[Mapping[str, bytes]], list[Raw]]
"""Renders again, with these contents in place of those of the files."""

_INVALID_CONTENT = b"[locked"
_ADDED_LINE = b"\ndecryptedfilex=1\n"
"""Valid in a generator's `files` and `envs`."""
_BINARY_ENVELOPE = re.compile(rb'\s*\{?\s*"?data"?:\s*"?ENC\[[^\]]*\]"?,?\s*"?sops"?:')


class SourceFiles:
    def __init__(self, job: RenderJob, context: RenderContext) -> None:
        self._job = job
        self._keyring = build_keyring(job, context)
        self._decrypted = context.decrypted
        self._locked: dict[str, BadInput] = {}
        self._ciphertexts: dict[str, bytes] = {}
        """The original content of the files that have been decrypted."""
        self.plain_files: dict[str, bytes] = {}
        """All files so far, for the digest of the inputs. It must depend neither on the rule nor on a rotated key."""

    def decrypt_values_files(self) -> list[tuple[str, bytes]]:
        """Returns the entries of `spec.valuesFiles`. Raises BadInput."""
        files = self._disguise(dict(self._job.values_files))
        return [(path, self._decrypt_file(path, files[path])) for path, _ in self._job.values_files]

    def decrypt_folder(self) -> dict[str, bytes]:
        """Returns the files below `spec.path`. In a folder of manifests, a values file is none of them."""
        values_files = {} if self._job.is_chart else dict(self._job.values_files)
        return self.decrypt({path: content for path, content in self._job.files.items() if path not in values_files})

    def decrypt(self, files: Mapping[str, bytes]) -> dict[str, bytes]:
        """Returns the files as the render gets them. A locked file is returned as it is."""
        originals = self._disguise(files)
        plain = dict(originals)
        for path, content in originals.items():
            try:
                plain[path] = self._decrypt_file(path, content)
            except BadInput as fault:
                self._locked[path] = fault
            if plain[path] != content:
                self._ciphertexts[path] = content
        self.plain_files.update(plain)
        if not self._job.decrypts_as_flux:
            return plain
        configs = (path for path in originals if posixpath.basename(path) == CONFIG_FILE)
        return originals | {path: decrypt_file(path, originals[path], self._keyring) for path in configs}

    def _decrypt_file(self, path: str, content: bytes) -> bytes:
        plaintexts = self._keyring.plaintexts if self._keyring else []
        known = len(plaintexts)
        plain = decrypt_file(path, content, self._keyring)
        if plain != content:
            self._decrypted[path] = plaintexts[known:]
        return plain

    def _disguise(self, files: Mapping[str, bytes]) -> dict[str, bytes]:
        return dict(files) if self._job.decoy is None else disguise_files(files, self._job.decoy[2])

    def render_checked(self, render: Callable[[], list[Raw]], render_with: RenderWith) -> list[Raw]:
        """Renders. Raises BadInput if that needs a locked file, or decrypts an object that must stay encrypted."""
        if self._keyring is None or self._job.decrypts_as_flux or self._job.decoy is not None:
            return render()
        result = _try_render(render)
        if self._locked:
            self._refuse_used(result, render_with)
        if isinstance(result, BadInput):
            raise result
        if self._ciphertexts and self._keyring.obeys_annotation:
            self._refuse_decrypted(result, render_with)
        return result

    def find_in_config_maps(
        self, objects: list[Raw], generator_inputs: Mapping[str, set[str]], render_with: RenderWith
    ) -> Iterator[TextWarning]:
        """Yields the ConfigMaps that a generator has filled with a decrypted file: those that follow its content."""
        for name, fields in generator_inputs.items():
            for_secrets = {field for field in fields if field.startswith("secretGenerator")}
            if fields == for_secrets or (self._job.decrypts_as_flux and not for_secrets):
                continue
            for path in (path for path in self._ciphertexts if path.startswith(name)):  # it may have a templateSuffix
                others = render_with({path: self.plain_files[path] + _ADDED_LINE})
                for obj in find_changed_objects(objects, others):
                    if obj["kind"] == "ConfigMap":
                        yield TextWarning(Change.DECRYPTED_FILE, path, manifest=manifest_name(obj))

    def _refuse_used(self, result: list[Raw] | BadInput, render_with: RenderWith) -> None:
        def changes_result(paths: Iterable[str]) -> bool:
            other = _try_render(partial(render_with, dict.fromkeys(paths, _INVALID_CONTENT)))
            return str(other) != str(result) if isinstance(result, BadInput) else other != result

        locked = list(self._locked)
        unseen = [path for path in locked if self._may_be_used_unseen(path)]
        if unseen or changes_result(locked):
            used = (path for path in locked[:-1] if path in unseen or changes_result([path]))
            raise self._locked[next(used, locked[-1])]

    def _may_be_used_unseen(self, path: str) -> bool:
        """A file that is encrypted as a whole shows no keys, so a template finds none with either content."""
        if not _BINARY_ENVELOPE.match(self.plain_files[path]):
            return False
        name = as_bytes(posixpath.basename(path))
        templates = (content for content in self.plain_files.values() if b"{{" in content)
        return path.endswith((".json", ".tpl")) or any(name in template for template in templates)

    def _refuse_decrypted(self, objects: list[Raw], render_with: RenderWith) -> None:
        """A template, a generator or a patch adds the annotation too late to keep a file from being decrypted."""
        annotated = [obj for obj in objects if stays_encrypted(obj) and "sops" not in obj]
        if not annotated:
            return
        without_decryption = _try_render(partial(render_with, self._ciphertexts))
        for obj in annotated:
            if isinstance(without_decryption, BadInput) or obj not in without_decryption:
                _, kind, _, name = manifest_name(obj)
                raise BadInput(
                    f"{kind} {name} has the annotation {DECRYPT}: Disabled, but would get decrypted data: write "
                    "that annotation into the encrypted manifest itself. For a generator or a patch in a "
                    "kustomization, set spec.postBuild.syntax to Flux"
                )


def _try_render(render: Callable[[], list[Raw]]) -> list[Raw] | BadInput:
    try:
        return render()
    except UnansweredError:
        raise
    except BadInput as fault:
        return fault
