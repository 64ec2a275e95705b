apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  annotations:
    simulated/ready-after: 2s   # only local mode reads this
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: web
          image: {{ include "shop.image" . }}
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
    - port: 80
