# Health checks for kinds whose status kstatus misjudges. A Component uses `failed` by default, and also waits for
# `current` if it has `spec.bundledHealthChecks: true`. `why` always uses both. To adapt a rule, copy it into
# `spec.healthCheckExprs`. `python -m comparisons.health_checks` compares the rules with Argo CD's.
#
# `failed` stops pipelines and starts rollbacks. So it is true only if the object's controller has given up or has
# refused the spec, and never while the object merely waits for another object.
#
# The operator compares a numeric `status.observedGeneration` before it uses any expression. Here, `inProgress` only
# recognizes the other forms of an outdated status.

# Argo Rollouts: CalculateRolloutPhase and GetRolloutPhase in utils/rollout/rolloututil.go.
# A missing Service or AnalysisTemplate also makes a Rollout Degraded, but only until that object exists.
# Versions before 1.0 have no phase, and their `observedGeneration` can be a hash of ten characters.
- apiVersion: argoproj.io/v1alpha1
  kind: Rollout
  inProgress: >-
    (has(status.observedGeneration) && string(status.observedGeneration).matches('^[0-9]{1,8}$')
    && string(status.observedGeneration) != string(metadata.generation))
    || (has(status.workloadObservedGeneration) && has(metadata.annotations)
    && 'rollout.argoproj.io/workload-generation' in metadata.annotations
    && status.workloadObservedGeneration != metadata.annotations['rollout.argoproj.io/workload-generation'])
  failed: >-
    has(status.phase)
    ? status.phase == 'Degraded' && !(has(status.message) && status.message.matches('^InvalidSpec.*not found'))
    : status.conditions.exists(c, c.reason in ['RolloutAborted', 'ProgressDeadlineExceeded']
    || (c.reason == 'InvalidSpec' && !c.message.contains('not found')))
  current: status.phase == 'Healthy'

# Sealed Secrets: updateSealedSecretsStatusConditions in pkg/controller/controller.go.
# The controller gives up after five quick retries.
- apiVersion: bitnami.com/v1alpha1
  kind: SealedSecret
  failed: status.conditions.exists(c, c.type == 'Synced' && c.status == 'False')
  current: status.conditions.exists(c, c.type == 'Synced' && c.status == 'True')

# Gateway API: RouteConditionType in apis/v1/shared_types.go.
# Each parent has its own conditions. Those of a former parent may remain, with an older generation.
# A missing backend, or a Gateway whose listeners are not ready, is no failure.
- &route
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  failed: >-
    has(status.parents) && status.parents.exists(p, p.conditions.exists(c,
    (!has(c.observedGeneration) || c.observedGeneration == metadata.generation)
    && c.type == 'Accepted' && c.status == 'False' && c.reason in
    ['NotAllowedByListeners', 'NoMatchingListenerHostname', 'NoMatchingParent', 'UnsupportedValue', 'IncompatibleFilters',
    'InvalidConfiguration']))
  current: >-
    !has(spec.parentRefs)
    || (spec.parentRefs.all(ref, status.parents.exists(p, p.parentRef.name == ref.name && p.conditions.exists(c,
    (!has(c.observedGeneration) || c.observedGeneration == metadata.generation)
    && c.type == 'Accepted' && c.status == 'True')))
    && !status.parents.exists(p, p.conditions.exists(c,
    (!has(c.observedGeneration) || c.observedGeneration == metadata.generation)
    && ((c.type in ['Accepted', 'ResolvedRefs', 'Programmed'] && c.status != 'True')
    || (c.type == 'PartiallyInvalid' && c.status == 'True')))))
# The other routes have the same expressions.
- {<<: *route, kind: GRPCRoute}
- {<<: *route, kind: TLSRoute}
- {<<: *route, kind: TCPRoute}
- {<<: *route, kind: UDPRoute}

# Gateway API: GatewayConditionType and ListenerConditionType in apis/v1/gateway_types.go.
# A missing address, certificate or parameter object is no failure.
- apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  inProgress: >-
    status.conditions.exists(c, c.type == 'Accepted'
    && has(c.observedGeneration) && c.observedGeneration != metadata.generation)
  failed: >-
    status.conditions.exists(c, c.type == 'Accepted' && c.status == 'False'
    && c.reason in ['Invalid', 'UnsupportedAddress'])
  current: >-
    ['Accepted', 'Programmed'].all(name, status.conditions.exists(c, c.type == name && c.status == 'True'
    && (!has(c.observedGeneration) || c.observedGeneration == metadata.generation)))
    && !status.conditions.exists(c, c.type == 'ResolvedRefs' && c.status == 'False')
    && (!has(status.listeners) || status.listeners.all(listener, listener.conditions.all(c,
    !(c.type in ['Accepted', 'Programmed', 'ResolvedRefs']) || c.status == 'True')))

# cert-manager: failIssueCertificate in pkg/controller/certificates/issuing/issuing_controller.go.
# After a failed request, cert-manager waits an hour by default. A failed renewal leaves a valid certificate Ready.
- apiVersion: cert-manager.io/v1
  kind: Certificate
  inProgress: >-
    status.conditions.exists(c, c.type == 'Ready'
    && has(c.observedGeneration) && c.observedGeneration != metadata.generation)
  failed: >-
    status.conditions.exists(c, c.type == 'Issuing' && c.status == 'False'
    && (!has(c.observedGeneration) || c.observedGeneration == metadata.generation))
    && !status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
  current: status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')

# External Secrets Operator: shouldRefresh in pkg/controllers/externalsecret/externalsecret_controller.go.
# `syncedResourceVersion` begins with the generation, but a Secret that is never refreshed keeps its first value.
# There is no `failed`, because a store that is not ready yet gives the same reason as a wrong key.
- apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  current: >-
    status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
    && (!has(status.syncedResourceVersion)
    || status.syncedResourceVersion.startsWith(string(metadata.generation) + '-')
    || (has(spec.refreshPolicy) && spec.refreshPolicy == 'CreatedOnce')
    || (has(spec.refreshInterval) && spec.refreshInterval.matches('^[0hms]+$')))

# CloudNativePG: the phases in api/v1/cluster_types.go. A missing plugin or image catalog is no failure.
- apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  failed: status.phase.matches('unrecoverable|^Invalid cluster definition|missing architecture binary')
  current: status.phase == 'Cluster in healthy state'

# Prometheus Operator: ConditionType in pkg/apis/monitoring/v1/types.go.
# There is no `failed`, because Reconciled is also False while a Secret is still missing.
- &prometheus
  apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  current: >-
    ['Reconciled', 'Available'].all(name, status.conditions.exists(c, c.type == name && c.status == 'True'
    && (!has(c.observedGeneration) || c.observedGeneration == metadata.generation)))
- {<<: *prometheus, kind: Alertmanager}

# Elastic Cloud on Kubernetes: ElasticsearchStatus in pkg/apis/elasticsearch/v1/status.go.
# Yellow means that only replicas are unassigned, which is normal with a single node.
- apiVersion: elasticsearch.k8s.elastic.co/v1
  kind: Elasticsearch
  failed: status.phase == 'Invalid'
  current: status.phase == 'Ready' && status.health in ['green', 'yellow']
