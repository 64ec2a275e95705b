"""Recognises the types of keys, in the metadata of a SOPS document and in the Secret with the private keys."""

import re

_SUPPORTED = re.compile(r"\bage1[02-9a-z]{58}\b|AGE-SECRET-KEY-1|BEGIN PGP ")
_UNSUPPORTED = {
    "post-quantum age keys": r"\bage1pq1|AGE-SECRET-KEY-PQ-",
    "age plugins": r"\bage1(?!pq1)[a-z0-9-]+1[02-9a-z]{20}|AGE-PLUGIN-",
    "SSH keys": r"\bssh-(ed25519|rsa) |BEGIN OPENSSH PRIVATE KEY",
    "AWS KMS": r"arn:aws[\w-]*:kms:|sops\.aws-kms",
    "Google Cloud KMS": r"/cryptoKeys/|sops\.gcp-kms",
    "Azure Key Vault": r"vault_url\W|sops\.azure-kv",
    "Vault": r"vault_address\W|sops\.vault-token",
}
ADD_SUPPORTED_KEY = "add an age (X25519) or PGP recipient with sops updatekeys, and put its private key into the Secret"


def has_supported_key(text: str) -> bool:
    return _SUPPORTED.search(text) is not None


def name_unsupported_keys(text: str) -> str:
    """Returns the types that the operator cannot use, or an empty text."""
    return " and ".join(name for name, pattern in _UNSUPPORTED.items() if re.search(pattern, text))
