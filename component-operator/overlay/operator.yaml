# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: component-operator-hooks
  namespace: component-system
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
automountServiceAccountToken: true
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: component-operator-hooks
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
rules:
  - apiGroups:
    - '*'
    resources:
    - '*'
    verbs:
    - '*'
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: component-operator-hooks
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: component-operator-hooks}
subjects:
  - {kind: ServiceAccount, name: component-operator-hooks, namespace: component-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: component-operator-metacontroller
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
    rbac.core.cs.sap.com/aggregate-to-metacontroller: "true"
rules:
  - apiGroups:
    - core.cs.sap.com
    resources:
    - components
    - blueprints
    verbs:
    - get
    - list
    - watch
    - update
  - apiGroups:
    - core.cs.sap.com
    resources:
    - components/status
    - blueprints/status
    verbs:
    - update
  - apiGroups:
    - metacontroller.k8s.io
    resources:
    - compositecontrollers
    - decoratorcontrollers
    - controllerrevisions
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apiextensions.k8s.io
    resources:
    - customresourcedefinitions
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - events
    verbs:
    - create
    - patch
  - apiGroups:
    - apps
    resources:
    - deployments
    - statefulsets
    - daemonsets
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - batch
    resources:
    - jobs
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - source.toolkit.fluxcd.io
    resources:
    - gitrepositories
    - ocirepositories
    - buckets
    - helmcharts
    verbs:
    - get
    - list
    - watch
---
# If a CompositeController refers to a Secret, Metacontroller watches all Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: component-operator-metacontroller-secrets
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
    rbac.core.cs.sap.com/aggregate-to-metacontroller: "true"
rules:
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - get
    - list
    - watch
---
apiVersion: v1
kind: Service
metadata:
  name: component-operator-hooks
  namespace: component-system
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
  ports:
    - {name: hooks, port: 8080, targetPort: hooks, protocol: TCP}
---
# A separate Service, because metrics need no authentication. They contain no secrets.
apiVersion: v1
kind: Service
metadata:
  name: component-operator-hooks-metrics
  namespace: component-system
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
    core.cs.sap.com/serves: metrics
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
  ports:
    - {name: metrics, port: 8081, targetPort: metrics, protocol: TCP}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: component-operator-hooks
  namespace: component-system
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: component-operator
      app.kubernetes.io/instance: component-operator
      app.kubernetes.io/component: hooks
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: metacontroller
      ports:
        - {port: hooks, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: component-operator-hooks
  namespace: component-system
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
spec:
  revisionHistoryLimit: 10
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: component-operator
      app.kubernetes.io/instance: component-operator
      app.kubernetes.io/component: hooks
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels:
        app.kubernetes.io/component: hooks
        app.kubernetes.io/instance: component-operator
        app.kubernetes.io/name: component-operator
        app.kubernetes.io/part-of: component-operator
        app.kubernetes.io/version: 0.1.0
    spec:
      serviceAccountName: component-operator-hooks
      # The operator does not use the environment variables that Kubernetes adds for each Service.
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: component-operator
              app.kubernetes.io/instance: component-operator
              app.kubernetes.io/component: hooks
      # 5 s until no Service sends requests to the Pod (preStop), 5 s until the webhooks have stopped, and 10 s reserve.
      terminationGracePeriodSeconds: 20
      containers:
        - name: hooks
          image: component-operator:0.1.0
          imagePullPolicy: IfNotPresent
          args:
            - serve
            - --host=0.0.0.0
            - --port=8080
            - --metrics-port=8081
            - --operator=component
            - --secret-dir=/etc/component/secret
          env:
            - name: COMPONENT_HOOK_AUTH
              value: required
            - name: COMPONENT_NAMESPACE
              value: "component-system"
            - name: COMPONENT_ARTIFACT_SERVERS
              value: "any"
            - name: COMPONENT_BODY_LIMIT
              value: "67108864"
            - name: COMPONENT_CROSS_NAMESPACE_DEPENDENCIES
              value: "true"
            - name: COMPONENT_DEFAULT_SERVICE_ACCOUNT
              value: "deployer"
            - name: COMPONENT_EVENTS
              value: "changes"
            - name: COMPONENT_HTTP_SOURCES
              value: "any"
            - name: COMPONENT_IN_FLIGHT
              value: "200"
            - name: COMPONENT_LOG_LEVEL
              value: "info"
            - name: COMPONENT_MODE
              value: "manage"
            - name: COMPONENT_REMOTE_CLUSTERS
              value: "true"
            - name: COMPONENT_RENDER_TIMEOUT
              value: "10"
            - name: COMPONENT_RENDER_WORKERS
              value: "2"
          ports:
            - {name: hooks, containerPort: 8080, protocol: TCP}
            - {name: metrics, containerPort: 8081, protocol: TCP}
          livenessProbe:
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 20
            timeoutSeconds: 10
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 5
            timeoutSeconds: 5
          startupProbe:
            failureThreshold: 120
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 5
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              ephemeral-storage: 128Mi
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
            runAsNonRoot: true
          # Whole directories, because Kubernetes never updates a file that is mounted with subPath.
          volumeMounts:
            - {name: scratch, mountPath: /tmp}
            - {name: secret, mountPath: /etc/component/secret, readOnly: true}
      volumes:
        - name: scratch
          emptyDir: {sizeLimit: 1Gi}
        - name: secret
          projected:
            defaultMode: 288  # 0440
            sources:
              - secret: {name: component-hook-token, items: [{key: token, path: hook-token}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: component-operator-hooks
  namespace: component-system
  labels:
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: component-operator
spec:
  # Not minAvailable: with one replica, it would block every drain of the node.
  maxUnavailable: 1
  # A Pod that is not ready serves no requests, so it can always be evicted.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: component-operator
      app.kubernetes.io/instance: component-operator
      app.kubernetes.io/component: hooks
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    component-operator.cs.sap.com/decorated: components,blueprints,deployments,statefulsets,daemonsets,jobs
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: components.core.cs.sap.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        responseUnMarshallMode: strict
        timeout: 5s
        url: http://component-operator-hooks.component-system.svc:8080/v2/components/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        timeout: 30s
        url: http://component-operator-hooks.component-system.svc:8080/v2/components/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        timeout: 30s
        url: http://component-operator-hooks.component-system.svc:8080/v2/components/sync
  parentResource:
    apiVersion: core.cs.sap.com/v1alpha1
    ignoreStatusChanges: true
    resource: components
  resyncPeriodSeconds: 86400
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    component-operator.cs.sap.com/decorated: components,blueprints,deployments,statefulsets,daemonsets,jobs
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: blueprints.core.cs.sap.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        responseUnMarshallMode: strict
        timeout: 5s
        url: http://component-operator-hooks.component-system.svc:8080/v2/blueprints/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        timeout: 30s
        url: http://component-operator-hooks.component-system.svc:8080/v2/blueprints/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        timeout: 30s
        url: http://component-operator-hooks.component-system.svc:8080/v2/blueprints/sync
  parentResource:
    apiVersion: core.cs.sap.com/v1alpha1
    ignoreStatusChanges: true
    resource: blueprints
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: DecoratorController
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: wake.core.cs.sap.com
spec:
  hooks:
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        timeout: 30s
        url: http://component-operator-hooks.component-system.svc:8080/v2/components/wake
  resources:
  - apiVersion: apps/v1
    labelSelector:
      matchExpressions:
      - key: component-operator.cs.sap.com/owner-id
        operator: Exists
    resource: deployments
  - apiVersion: apps/v1
    labelSelector:
      matchExpressions:
      - key: component-operator.cs.sap.com/owner-id
        operator: Exists
    resource: statefulsets
  - apiVersion: apps/v1
    labelSelector:
      matchExpressions:
      - key: component-operator.cs.sap.com/owner-id
        operator: Exists
    resource: daemonsets
  - apiVersion: batch/v1
    labelSelector:
      matchExpressions:
      - key: component-operator.cs.sap.com/owner-id
        operator: Exists
    resource: jobs
  - apiVersion: core.cs.sap.com/v1alpha1
    labelSelector:
      matchExpressions:
      - key: component-operator.cs.sap.com/has-dependers
        operator: Exists
    resource: components
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: DecoratorController
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: wake-leases.core.cs.sap.com
spec:
  hooks:
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: component-hook-token
            namespace: component-system
          type: Bearer
        timeout: 30s
        url: http://component-operator-hooks.component-system.svc:8080/v2/components/wake
  resources:
  - apiVersion: coordination.k8s.io/v1
    labelSelector:
      matchExpressions:
      - key: component-operator.cs.sap.com/watches-deletion
        operator: Exists
    resource: leases
