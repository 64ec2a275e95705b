"""The Aruba Cloud operator: `kinds` declared as data, one `engine` that reconciles them, and a `cloud` client.

Start with `operator`, which assembles these parts for the commands `serve` and `local`.
"""
