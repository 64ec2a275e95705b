"""Archives as tools write them, and hostile ones. `unpack` returns the files by path, or an error message."""

from __future__ import annotations

import gzip
import tarfile
import tracemalloc

import pytest

from hooks.common.clock import seeded_random
from hooks.component import archive
from hooks.component.archive import MIB, unpack
from hooks.component.chart_archives import MAX_SUBCHART_DEPTH, unpack_subcharts
from tests.support.artifacts import pack, tar_entry

VALID_ARCHIVE = pack({"a": "1", "b": "2"})  # a gzipped tar archive of these files
UNCOMPRESSED = gzip.decompress(VALID_ARCHIVE)
CHART = {"c/Chart.yaml": "name: c"}
ZEROS = gzip.compress(bytes(MIB)) * 400


def header(content=b"", **fields):
    """Returns a gzipped tar header with this content. Its fields, such as `size`, need not match the content."""
    block = tar_entry("x", **{"size": len(content), **fields}).tobuf(tarfile.GNU_FORMAT)
    return gzip.compress(block + content + bytes(-len(content) % 512))


HOSTILE = {
    "symbolic link": (pack({}, tar_entry("a", type=tarfile.SYMTYPE)), "is a link"),
    "hard link": (pack({}, tar_entry("a", type=tarfile.LNKTYPE)), "is a link"),
    "device": (pack({}, tar_entry("a", type=tarfile.CHRTYPE)), "is a device"),
    "sparse": (header(type=tarfile.GNUTYPE_SPARSE), "sparse file"),
    "sparse by pax": (pack({}, tar_entry("a", pax_headers={"GNU.sparse.major": "1"})), "sparse file"),
    "absolute path": (pack({"/a": ""}), "not a valid path"),
    "parent folder": (pack({"a/../../b": ""}), "not a valid path"),
    "parent folder by pax": (pack({}, tar_entry("a", pax_headers={"path": "../a"})), "not a valid path"),
    "null in a path": (pack({}, tar_entry("a", pax_headers={"path": "a\0b"})), "not a valid path"),
    "no name": (pack({".": ""}), "not a valid path"),
    "long path": (pack({"a" * 1025: ""}), "more than 1024 characters"),
    "file twice": (pack({"a": "1", "./a": "2"}), "'a' is in the archive twice, with different content"),
    "CRD twice": (pack(CHART | {"c/crds/a": "1", "./c/crds/a": "2"}), "twice"),
    "subchart twice": (pack(CHART | {"c/charts/a.tgz": "1", "./c/charts/a.tgz": "2"}), "twice"),
    "other fields in Chart.yaml": (pack(CHART | {"./c/Chart.yaml": "version: 1"}), "twice"),
    "link as a template": (pack(CHART, tar_entry("c/templates/a.tpl", type=tarfile.SYMTYPE)), "is a link"),
    "link as a subchart": (pack(CHART, tar_entry("c/charts/db", type=tarfile.SYMTYPE)), "is a link"),
    "link as values": (pack(CHART, tar_entry("c/prod.yaml", type=tarfile.LNKTYPE)), "is a link"),
    "link beside a chart": (pack(CHART, tar_entry("d/a", type=tarfile.SYMTYPE)), "is a link"),
    "parent folder on Windows": (pack(CHART | {"c\\..\\a": ""}), "not a valid path"),
    "no end marker": (gzip.compress(UNCOMPRESSED[:1024]), "damaged"),  # 1024 bytes are the first entry
    "file and folder": (pack({"a/b/c": "", "a.b": "", "a": ""}), "a file and a folder"),
    "gzip bomb": (header(size=399 * MIB) + ZEROS, "larger than 300 MiB"),
    "huge pax header": (header(type=tarfile.XHDTYPE, size=200 * MIB) + ZEROS, "has a header of"),
    "huge name": (header(type=tarfile.GNUTYPE_LONGNAME, size=200 * MIB) + ZEROS, "has a header of"),
    "chain of headers": (header(type=tarfile.XHDTYPE) * 10 + VALID_ARCHIVE, "damaged"),
    "pax line without length": (header(b"0 a=b\n", type=tarfile.XHDTYPE) + VALID_ARCHIVE, "damaged"),
    "negative size": (header(size=-512) + VALID_ARCHIVE, "damaged"),
    "only zeros": (ZEROS, "no entries"),
    "zeros at the end": (gzip.compress(UNCOMPRESSED + bytes(2 * MIB)), "damaged"),
    "entries behind the end": (gzip.compress(UNCOMPRESSED * 2), "damaged"),
    "damaged second header": (gzip.compress(UNCOMPRESSED[:1024] + b"c" + UNCOMPRESSED[1025:]), "damaged"),
    "cut off": (VALID_ARCHIVE[:-20], "damaged"),
    "wrong checksum": (VALID_ARCHIVE[:-8] + bytes(4) + VALID_ARCHIVE[-4:], "damaged"),  # gzip ends with CRC and size
    "no gzip": (UNCOMPRESSED, "not a gzipped tar"),
}
"""Archives, each with a part of the message that refuses it."""


@pytest.mark.parametrize("tar_format", [tarfile.USTAR_FORMAT, tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
def test_every_tar_format_is_unpacked(tar_format):
    files = {"empty": b"", "ü/" * 40 + "long": b"1", "..a": seeded_random(1).randbytes(100_001), "zeros": bytes(MIB)}
    folders = [tar_entry(name, type=tarfile.DIRTYPE) for name in (".", "./ü")]
    assert unpack(pack({f"./{path}": data for path, data in files.items()}, *folders, form=tar_format)) == files


def test_an_archive_with_a_global_header_of_git_and_several_gzip_members_is_unpacked():
    data = (
        header(b"13 comment=a\n", type=tarfile.XGLTYPE)
        + gzip.compress(UNCOMPRESSED[:700])
        + gzip.compress(UNCOMPRESSED[700:])
    )
    assert unpack(data) == {"a": b"1", "b": b"2"}


def test_identical_duplicate_files_are_accepted_and_backslashes_are_kept_outside_a_chart():
    assert unpack(pack({"a": "1", "./a": "1", "b\\c": ""})) == {"a": b"1", "b\\c": b""}


def test_packed_subcharts_share_one_size_limit_and_unpacking_stops_at_it():
    def chart(**subcharts):
        return pack(CHART | {"c/big": bytes(MIB)} | {f"c/charts/{name}.tgz": data for name, data in subcharts.items()})

    files = {"big": bytes(MIB), "charts/a.tgz": chart(b=chart()), "charts/_ignored.tgz": b""}
    assert "charts/a.tgz/charts/b.tgz/big" in unpack_subcharts(files, 4 * MIB)
    refusal = unpack_subcharts(files | {"charts/z.tgz": b"never read"}, 3 * MIB)
    assert refusal.startswith(
        "charts/a.tgz/charts/b.tgz: together with its packed subcharts, the chart has more than 3"
    )
    nested = pack(CHART)
    for _ in range(MAX_SUBCHART_DEPTH):
        nested = pack(CHART | {"c/charts/c.tgz": nested})
    assert "nested too deeply" in unpack_subcharts({"charts/c.tgz": nested}, MIB)


@pytest.mark.parametrize("name", HOSTILE)
def test_a_hostile_archive_is_refused_with_little_memory(name):
    data, message = HOSTILE[name]
    tracemalloc.start()
    try:
        assert message in unpack(data)
        assert tracemalloc.get_traced_memory()[1] < 4 * MIB  # the peak
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize(
    ("limit", "enough"),  # the smallest value that accepts the archive, which unpacks to five tar blocks
    [("MAX_ENTRIES", 2), ("MAX_PACKED_BYTES", len(VALID_ARCHIVE)), ("MAX_UNPACKED_BYTES", 5 * 512)],
)
def test_an_archive_is_accepted_up_to_each_limit(limit, enough, monkeypatch):
    monkeypatch.setattr(archive, limit, enough)
    assert isinstance(unpack(VALID_ARCHIVE), dict)
    monkeypatch.setattr(archive, limit, enough - 1)
    assert "leave files out" in unpack(VALID_ARCHIVE)
