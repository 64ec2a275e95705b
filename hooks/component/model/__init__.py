"""The types of the Component operator: its API, policies and names. No I/O."""
