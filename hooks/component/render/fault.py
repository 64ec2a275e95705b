"""The one exception of the render worker."""

from hooks.common.advice import Remedy


class BadInput(Exception):
    """Something is wrong with the files or values. The text goes into the status, so it never contains a secret."""

    def __init__(self, *texts: str, remedy: Remedy | None = None) -> None:
        super().__init__(*texts)
        self.remedy = remedy
