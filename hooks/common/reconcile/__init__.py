"""What every operator in this project needs during a pass: the Kubernetes port, fenced patches and requeue times."""
