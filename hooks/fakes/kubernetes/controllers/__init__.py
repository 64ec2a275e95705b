"""Kubernetes' own controllers: garbage collection, deletion of Namespaces, status of CRDs and workloads."""
