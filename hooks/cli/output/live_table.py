"""The look of the live table of objects, which the demos and `local --live` draw on a terminal."""

COLOURS = {
    "Active": "green",
    "Ready": "green",
    "Completed": "green",
    "Failed": "red",
    "Error": "red",
    "Deleting": "magenta",
    "Deleted": "magenta",
    "Pending": "dim",
    "waiting": "dim",
}
GONE = "gone"
NAME_WIDTH = 40
"""Width of the name column."""
REFRESH_INTERVAL = 0.4
