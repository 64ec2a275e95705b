"""Lists the Go modules in the Component operator's image, for the audit and the bill of materials."""

from importlib.metadata import PackageNotFoundError, distribution
from pathlib import Path

from tools.go import kustomize
from tools.go.modules import GoModule, UnknownModules, read_modules

HELM_PACKAGE = "helm-python-sdk"


def read_kustomize_modules(root: Path) -> list[GoModule]:
    """Returns the pinned list. The build of the image fails if the program has other modules."""
    return kustomize.read_pinned_modules(root / kustomize.PINS)


def read_helm_modules() -> list[GoModule]:
    """Returns the modules in the installed library. Raises `UnknownModules`."""
    try:
        files = distribution(HELM_PACKAGE).files or []
    except PackageNotFoundError:
        files = []
    for file in files:
        if file.name.startswith("libhelm_c") and file.suffix in (".so", ".dylib"):
            return read_modules(Path(file.locate()))
    raise UnknownModules(f"the library of {HELM_PACKAGE} is not installed here: run `make install`")
