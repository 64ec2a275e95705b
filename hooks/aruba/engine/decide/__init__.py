"""Step 3 of a pass, deciding: reduces what was read and observed to a few enums, and picks exactly one step."""
