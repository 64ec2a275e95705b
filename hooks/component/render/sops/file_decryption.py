"""Decrypts one file of a source, whose format it recognises by the content."""

from hooks.component.render.decoy import disguise_decrypted
from hooks.component.render.fault import BadInput
from hooks.component.render.job import RenderContext, RenderJob
from hooks.component.render.sops import Keyring, has_ciphertext


def build_keyring(job: RenderJob, context: RenderContext) -> Keyring | None:
    if job.keys is None:
        return None
    keyring = Keyring(job.keys, context.secrets, obeys_annotation=not job.decrypts_all_files)
    return keyring if job.decoy is None else keyring._replace(plaintexts=[], replace=disguise_decrypted)


def keyring_for_flux(job: RenderJob, context: RenderContext) -> Keyring | None:
    """Returns the keys for the files that Flux's rule has left encrypted until the templates or the build use them."""
    return build_keyring(job, context) if job.decrypts_as_flux else None


def decrypt_file(path: str, content: bytes, keyring: Keyring | None) -> bytes:
    """Returns the plain content of a SOPS document, and any other file as it is. Raises BadInput."""
    if keyring is None or not has_ciphertext(content):
        return content
    from hooks.component.render.sops import formats  # noqa: PLC0415 - see the docstring of the package

    try:
        return formats.decrypt_document(path, content, keyring)
    except BadInput as fault:
        raise BadInput(f"{path}: {fault}") from None
