from tests.aruba.kinds.data import TAGS, KindData

CONSOLE = {"default": True, "folderId": "5f0000000000000000000007"}  # properties that somebody has set in the console
DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="projects",
    spec={"tenant": "ARU-000001", "description": "Everything of the web shop", "tags": ["web-shop", "staging"]},
    immutable={},
    edits={"description": ("other words", "quite other words"), "tags": TAGS},
    other_spelling={"properties": {"description": "  Everything of the web shop "}},
    drift=({"properties": {"description": "another"}}, "PUT"),  # a change in the cloud, and the reaction
    recreated=False,
    put=lambda spec: {"description": spec.get("description"), **CONSOLE},
    console_properties=CONSOLE,
    non_default_values={"description": {"properties": {"description": "written in the console"}}},
    ready_state=None,
    in_path=(),
)
