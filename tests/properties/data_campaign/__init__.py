"""The campaign of what people do with resources that hold data: `make campaign OPERATOR=data`.

`trial` plays one seed. The user's actions are in `renames`, `restores`, `situations` and `removals`. `expectations`
says what a removal asks for, and `observer` compares that with the simulated cloud. Neither uses the engine.
"""
