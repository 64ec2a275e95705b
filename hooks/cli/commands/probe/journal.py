"""The file from which a cleanup can continue after a crash. It is written before each create."""

import os
import secrets
from datetime import datetime
from pathlib import Path
from typing import Self

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field, ValidationError

from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.files import read_file


class ProbeJournal(BaseModel):
    """All that the probe creates is in one project, whose name is random. So the name is enough to find it all."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    project: str = Field(pattern=r"^aruba-hooks-probe-[0-9a-f]{16}$")
    account: str
    """A digest of the API key's ID: with another key, an empty list would prove nothing."""
    last_create: AwareDatetime
    project_id: str = ""
    """Finds the project if lists lack its name."""
    created: tuple[str, ...] = ()
    """The paths of the created resources, which find them if their list does not show them."""

    @classmethod
    def begin(cls, account: str, now: datetime) -> Self:
        return cls(project=f"aruba-hooks-probe-{secrets.token_hex(8)}", account=account, last_create=now)

    @classmethod
    def load(cls, file: Path) -> Self:
        """Reads a journal file. Raises `InvalidFileError`."""
        try:
            return cls.model_validate(read_map(str(file), read_file(file)))
        except ValidationError as error:
            problems = "; ".join(f"{'.'.join(map(str, detail['loc']))}: {detail['msg']}" for detail in error.errors())
            raise InvalidFileError(f"{file} is not a journal of the probe: {problems}") from None

    def save(self, file: Path) -> None:
        draft = file.with_name(f"{file.name}.new")
        with draft.open("w", encoding="utf-8") as stream:
            stream.write(self.model_dump_json())
            stream.flush()
            os.fsync(stream.fileno())
        draft.replace(file)
