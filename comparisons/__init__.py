"""Programs that compare our operators with Helm, Flux and Renovate. `make help` names the target of each."""
