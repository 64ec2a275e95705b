"""Programs that compare our operators with Helm, Flux, Argo CD and Renovate. `make help` names their targets."""
