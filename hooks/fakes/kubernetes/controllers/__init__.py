"""Kubernetes' own controllers: garbage collection, Namespaces, CRDs and workloads. `api` starts each of them."""
