# This hook runs when the other objects are ready, and is deleted when it has succeeded.
apiVersion: batch/v1
kind: Job
metadata:
  name: register
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    simulated/ready-after: 1s
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: register
          image: {{ include "shop.image" . }}
