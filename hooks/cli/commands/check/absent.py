"""Reports an object that another object needs, and that the files lack."""

from collections.abc import Iterable, Iterator

from hooks.cli.checkout.findings import CheckedObject, CheckFinding, error, unchecked
from hooks.cli.previews.manifests import suggest
from hooks.common.kube_types.keys import Key


def absence_error(text: str, user: CheckedObject, field: str) -> CheckFinding:
    return error(text, user, field)._replace(is_about_absence=True)


def postpone_absences(findings: Iterable[CheckFinding]) -> Iterator[CheckFinding]:
    """Turns the errors about absent objects into notes. It is for a check in which an error hides some objects."""
    for finding in findings:
        if finding.is_about_absence:
            text = "it needs an object that may be in a file with an error: correct the errors, and check again"
            yield unchecked(text, finding.subject, finding.field)
        else:
            yield finding


def report_absent(key: Key, known: Iterable[Key], user: CheckedObject, consequence: str = "") -> CheckFinding:
    """Reports a source or a Secret that the files lack. It may exist elsewhere, unless it looks like a typing error."""
    one_character = 1 - 1 / max(len(key.name), 4)
    hint = suggest(key.name, (other.name for other in known if other[:3] == key[:3]), one_character)
    text = f"{key} is not in the files{consequence}"
    if hint:
        return absence_error(f"{text}{hint} If it exists elsewhere, pass it with -f", user, key.name)
    return unchecked(f"{text}: pass it, or a stand-in, with -f", user, key.name)
