"""The served kinds, built in or from a CRD, and their tables. The other layers read them; start with `resources`."""
