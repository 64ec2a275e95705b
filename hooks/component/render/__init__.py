"""From the files of a source to Kubernetes objects, in a worker process."""
