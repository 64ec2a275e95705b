"""What all campaigns share. A campaign runs many seeds, and each seed is one random sequence of actions and faults.

`run` has the table of variants and runs a seed, `result` is its outcome, and `planted` removes a guard from an
operator. `replicas` kills and restarts the webhooks, and `traffic` watches the requests. Each campaign has its own
user, faults and checks. An *observer* checks what the operator does, and a *harness* connects all parts with a system.
"""
