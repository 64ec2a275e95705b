"""The campaign of the Component operator: `make campaign OPERATOR=component SEEDS=200`.

`seeds` runs one seed with one of the three users and with `chaos`. The three observers check each write.
"""
