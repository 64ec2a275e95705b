"""The campaign of what people do with resources that hold data: `make campaign OPERATOR=data`.

`seeds` runs one seed as a series of episodes. An episode is one task of the user, such as a rename, with its checks.
The episodes are in `renames`, `restores` and `removals`. `expectations` says what a removal asks for, and `observer`
compares that with the simulated cloud. Neither uses the engine.
"""
