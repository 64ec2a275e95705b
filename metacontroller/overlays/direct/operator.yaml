# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aruba-cloud-operator-hooks
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
automountServiceAccountToken: true
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aruba-cloud-operator-hooks
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
rules:
  - apiGroups:
    - arubacloud.com
    resources:
    - backups
    - blockstorages
    - cloudservers
    - elasticips
    - keypairs
    - projects
    - securitygroups
    - securityrules
    - snapshots
    - subnets
    - vpcs
    verbs:
    - get
    - list
    - patch
    - delete
    - adopt
  - apiGroups:
    - arubacloud.com
    resources:
    - tenants
    verbs:
    - use
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - backups.arubacloud.com
    - blockstorages.arubacloud.com
    - cloudservers.arubacloud.com
    - elasticips.arubacloud.com
    - keypairs.arubacloud.com
    - projects.arubacloud.com
    - securitygroups.arubacloud.com
    - securityrules.arubacloud.com
    - snapshots.arubacloud.com
    - subnets.arubacloud.com
    - vpcs.arubacloud.com
    resources:
    - customresourcedefinitions
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - events
    verbs:
    - create
    - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aruba-cloud-operator-hooks
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: aruba-cloud-operator-hooks}
subjects:
  - {kind: ServiceAccount, name: aruba-cloud-operator-hooks, namespace: aruba-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aruba-cloud-operator-metacontroller
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
    rbac.arubacloud.com/aggregate-to-metacontroller: "true"
rules:
  - apiGroups:
    - arubacloud.com
    resources:
    - backups
    - blockstorages
    - cloudservers
    - elasticips
    - keypairs
    - projects
    - securitygroups
    - securityrules
    - snapshots
    - subnets
    - vpcs
    verbs:
    - get
    - list
    - watch
    - update
  - apiGroups:
    - arubacloud.com
    resources:
    - backups/status
    - blockstorages/status
    - cloudservers/status
    - elasticips/status
    - keypairs/status
    - projects/status
    - securitygroups/status
    - securityrules/status
    - snapshots/status
    - subnets/status
    - vpcs/status
    verbs:
    - update
  - apiGroups:
    - metacontroller.k8s.io
    resources:
    - decoratorcontrollers
    - controllerrevisions
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - metacontroller.k8s.io
    resources:
    - compositecontrollers
    verbs:
    - get
    - list
    - watch
    - patch
  - apiGroups:
    - apiregistration.k8s.io
    resources:
    - apiservices
    verbs:
    - get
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
---
# If a CompositeController refers to a Secret, Metacontroller watches all Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aruba-cloud-operator-metacontroller-secrets
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
    rbac.arubacloud.com/aggregate-to-metacontroller: "true"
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
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aruba-cloud-operator-edit
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
rules:
  - apiGroups:
    - arubacloud.com
    resources:
    - backups
    - blockstorages
    - cloudservers
    - elasticips
    - keypairs
    - projects
    - securitygroups
    - securityrules
    - snapshots
    - subnets
    - vpcs
    - backups/status
    - blockstorages/status
    - cloudservers/status
    - elasticips/status
    - keypairs/status
    - projects/status
    - securitygroups/status
    - securityrules/status
    - snapshots/status
    - subnets/status
    - vpcs/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - arubacloud.com
    resources:
    - backups
    - blockstorages
    - cloudservers
    - elasticips
    - keypairs
    - projects
    - securitygroups
    - securityrules
    - snapshots
    - subnets
    - vpcs
    verbs:
    - create
    - update
    - patch
    - delete
    - deletecollection
  - apiGroups:
    - arubacloud.com
    resources:
    - backups
    - blockstorages
    - cloudservers
    - containerregistries
    - dbaasbackups
    - dbaasdatabases
    - dbaases
    - dbaasgrants
    - dbaasrestores
    - dbaasusers
    - elasticips
    - kaases
    - keypairs
    - kmips
    - kmses
    - kmskeys
    - projects
    - scheduledjobs
    - securitygroups
    - securityrules
    - snapshots
    - subnets
    - volumerestores
    - vpcpeeringroutes
    - vpcpeerings
    - vpcs
    - vpnroutes
    - vpntunnels
    verbs:
    - use
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aruba-cloud-operator-view
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups:
    - arubacloud.com
    resources:
    - backups
    - blockstorages
    - cloudservers
    - elasticips
    - keypairs
    - projects
    - securitygroups
    - securityrules
    - snapshots
    - subnets
    - vpcs
    - backups/status
    - blockstorages/status
    - cloudservers/status
    - elasticips/status
    - keypairs/status
    - projects/status
    - securitygroups/status
    - securityrules/status
    - snapshots/status
    - subnets/status
    - vpcs/status
    verbs:
    - get
    - list
    - watch
---
# The running operator reads changes of this ConfigMap. It needs no restart.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aruba-cloud-operator-hooks
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
data:
  api-gateway: "https://api.arubacloud.com"
  keycloak-url: "https://mylogin.aruba.it/auth"
  realm-api: "cmp-new-apikey"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: aruba-cloud-operator-use
rules:
- apiGroups:
  - arubacloud.com
  resources:
  - backups
  - blockstorages
  - cloudservers
  - containerregistries
  - dbaasbackups
  - dbaases
  - dbaasgrants
  - dbaasrestores
  - elasticips
  - kaases
  - keypairs
  - kmips
  - kmses
  - kmskeys
  - projects
  - scheduledjobs
  - securitygroups
  - securityrules
  - snapshots
  - subnets
  - volumerestores
  - vpcpeeringroutes
  - vpcpeerings
  - vpcs
  - vpnroutes
  - vpntunnels
  verbs:
  - use
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: aruba-cloud-operator-adopt
rules:
- apiGroups:
  - arubacloud.com
  resources:
  - backups
  - blockstorages
  - cloudservers
  - containerregistries
  - dbaasbackups
  - dbaasdatabases
  - dbaases
  - dbaasgrants
  - dbaasrestores
  - dbaasusers
  - elasticips
  - kaases
  - keypairs
  - kmips
  - kmses
  - kmskeys
  - projects
  - scheduledjobs
  - securitygroups
  - securityrules
  - snapshots
  - subnets
  - volumerestores
  - vpcpeeringroutes
  - vpcpeerings
  - vpcs
  - vpnroutes
  - vpntunnels
  - backupschedules
  verbs:
  - adopt
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: access.arubacloud.com
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: |-
      request.?dryRun.orValue(false) && object != null && object.metadata.name == 'probe.access.arubacloud.com' ||
      (object.kind == 'Namespace' ? object.metadata.?annotations[?'arubacloud.com/adoption-policy'].hasValue()
      : oldObject == null || object.metadata.generation != oldObject.metadata.generation
      ? (object.?spec.?userDataVariables.hasValue() ? !authorizer.group('*').resource('*').check('*').allowed()
        : !(authorizer.group('arubacloud.com').resource(request.resource.resource).check('adopt').allowed()
        && authorizer.group('arubacloud.com').resource('*').check('use').allowed()))
      : (object.metadata.?annotations != oldObject.metadata.?annotations || object.metadata.?labels != oldObject.metadata.?labels)
        && !authorizer.group('arubacloud.com').resource(request.resource.resource).check('adopt').allowed())
    name: needs-a-check
  matchConstraints:
    resourceRules:
    - apiGroups:
      - arubacloud.com
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      resources:
      - '*'
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      resources:
      - namespaces
  validations:
  - expression: '!(request.?dryRun.orValue(false) && object != null && object.metadata.name
      == ''probe.access.arubacloud.com'')'
    message: the policy access.arubacloud.com takes effect
    reason: Forbidden
  - expression: size(variables.needs) <= 24
    message: 'this object needs more than 24 permissions, which only a cluster administrator
      can write: refer to fewer objects'
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 0 || [variables.needs[0]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[0]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 1 || [variables.needs[1]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[1]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 2 || [variables.needs[2]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[2]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 3 || [variables.needs[3]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[3]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 4 || [variables.needs[4]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[4]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 5 || [variables.needs[5]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[5]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 6 || [variables.needs[6]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[6]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 7 || [variables.needs[7]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[7]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 8 || [variables.needs[8]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[8]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 9 || [variables.needs[9]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[9]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 10 || [variables.needs[10]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[10]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 11 || [variables.needs[11]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[11]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 12 || [variables.needs[12]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[12]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 13 || [variables.needs[13]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[13]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 14 || [variables.needs[14]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[14]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 15 || [variables.needs[15]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[15]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 16 || [variables.needs[16]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[16]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 17 || [variables.needs[17]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[17]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 18 || [variables.needs[18]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[18]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 19 || [variables.needs[19]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[19]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 20 || [variables.needs[20]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[20]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 21 || [variables.needs[21]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[21]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 22 || [variables.needs[22]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[22]
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 23 || [variables.needs[23]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[23]
    reason: Forbidden
  variables:
  - expression: request.userInfo.username
    name: writer
  - expression: variables.writer.findAll('[A-Za-z0-9]+').join('-')
    name: writerInName
  - expression: |-
      variables.writer.matches('^[A-Za-z0-9_.:@-]+$') ? variables.writer
      : "'" + variables.writer.replace("'", "'\"'\"'") + "'"
    name: writerInShell
  - expression: '''never'''
    name: defaultAdoption
  - expression: object.kind == 'Namespace'
    name: isNamespace
  - expression: '!variables.isNamespace && (oldObject == null || object.metadata.generation
      != oldObject.metadata.generation)'
    name: changesSpec
  - expression: |-
      object.metadata.?annotations.orValue({}).filter(key,
        oldObject == null || oldObject.metadata.?annotations[?key] != optional.of(object.metadata.annotations[key]))
    name: changedAnnotations
  - expression: |-
      object.metadata.?labels.orValue({}).filter(key,
        oldObject == null || oldObject.metadata.?labels[?key] != optional.of(object.metadata.labels[key]))
    name: changedLabels
  - expression: |-
      !variables.changesSpec ? []
      : object.kind == 'Backup' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?volumeReference].map(ref, {'to': dyn('blockstorages'), 'ref': ref})
      : object.kind == 'BlockStorage' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?snapshotReference].map(ref, {'to': dyn('snapshots'), 'ref': ref}) +
        [?object.?spec.?backupReference].map(ref, {'to': dyn('backups'), 'ref': ref})
      : object.kind == 'CloudServer' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref}) +
        object.?spec.?subnetReferences.orValue([]).map(ref, {'to': dyn('subnets'), 'ref': ref}) +
        object.?spec.?securityGroupReferences.orValue([]).map(ref, {'to': dyn('securitygroups'), 'ref': ref}) +
        [?object.?spec.?keyPairReference].map(ref, {'to': dyn('keypairs'), 'ref': ref}) +
        [?object.?spec.?bootVolumeReference].map(ref, {'to': dyn('blockstorages'), 'ref': ref}) +
        object.?spec.?dataVolumeReferences.orValue([]).map(ref, {'to': dyn('blockstorages'), 'ref': ref}) +
        [?object.?spec.?elasticIPReference].map(ref, {'to': dyn('elasticips'), 'ref': ref})
      : object.kind == 'ContainerRegistry' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref}) +
        [?object.?spec.?subnetReference].map(ref, {'to': dyn('subnets'), 'ref': ref}) +
        [?object.?spec.?securityGroupReference].map(ref, {'to': dyn('securitygroups'), 'ref': ref}) +
        [?object.?spec.?elasticIPReference].map(ref, {'to': dyn('elasticips'), 'ref': ref}) +
        [?object.?spec.?volumeReference].map(ref, {'to': dyn('blockstorages'), 'ref': ref})
      : object.kind == 'DBaaSBackup' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?databaseReference].map(ref, {'to': dyn('dbaasdatabases'), 'ref': ref}) +
        [?object.?spec.?dbaasReference].map(ref, {'to': dyn('dbaases'), 'ref': ref})
      : object.kind == 'DBaaSDatabase' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?dbaasReference].map(ref, {'to': dyn('dbaases'), 'ref': ref})
      : object.kind == 'DBaaS' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref}) +
        [?object.?spec.?subnetReference].map(ref, {'to': dyn('subnets'), 'ref': ref}) +
        [?object.?spec.?securityGroupReference].map(ref, {'to': dyn('securitygroups'), 'ref': ref}) +
        [?object.?spec.?elasticIPReference].map(ref, {'to': dyn('elasticips'), 'ref': ref})
      : object.kind == 'DBaaSGrant' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?dbaasReference].map(ref, {'to': dyn('dbaases'), 'ref': ref}) +
        [?object.?spec.?databaseReference].map(ref, {'to': dyn('dbaasdatabases'), 'ref': ref}) +
        [?object.?spec.?userReference].map(ref, {'to': dyn('dbaasusers'), 'ref': ref})
      : object.kind == 'DBaaSRestore' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?backupReference].map(ref, {'to': dyn('dbaasbackups'), 'ref': ref}) +
        [?object.?spec.?databaseReference].map(ref, {'to': dyn('dbaasdatabases'), 'ref': ref}) +
        [?object.?spec.?dbaasReference].map(ref, {'to': dyn('dbaases'), 'ref': ref})
      : object.kind == 'DBaaSUser' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?dbaasReference].map(ref, {'to': dyn('dbaases'), 'ref': ref})
      : object.kind == 'ElasticIP' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref})
      : object.kind == 'KaaS' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref}) +
        [?object.?spec.?subnetReference].map(ref, {'to': dyn('subnets'), 'ref': ref})
      : object.kind == 'KeyPair' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref})
      : object.kind == 'KMIP' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?kmsReference].map(ref, {'to': dyn('kmses'), 'ref': ref})
      : object.kind == 'KMS' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref})
      : object.kind == 'KMSKey' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?kmsReference].map(ref, {'to': dyn('kmses'), 'ref': ref})
      : object.kind == 'ScheduledJob' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?serverReference].map(ref, {'to': dyn('cloudservers'), 'ref': ref})
      : object.kind == 'SecurityGroup' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref})
      : object.kind == 'SecurityRule' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?target.?securityGroupReference].map(ref, {'to': dyn('securitygroups'), 'ref': ref}) +
        [?object.?spec.?target.?elasticIPReference].map(ref, {'to': dyn('elasticips'), 'ref': ref}) +
        [?object.?spec.?securityGroupReference].map(ref, {'to': dyn('securitygroups'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref})
      : object.kind == 'Snapshot' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?volumeReference].map(ref, {'to': dyn('blockstorages'), 'ref': ref})
      : object.kind == 'Subnet' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref})
      : object.kind == 'VolumeRestore' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?backupReference].map(ref, {'to': dyn('backups'), 'ref': ref}) +
        [?object.?spec.?volumeReference].map(ref, {'to': dyn('blockstorages'), 'ref': ref})
      : object.kind == 'VPCPeeringRoute' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?peeringReference].map(ref, {'to': dyn('vpcpeerings'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref}) +
        [?object.?spec.?localSubnetReference].map(ref, {'to': dyn('subnets'), 'ref': ref}) +
        [?object.?spec.?remoteSubnetReference].map(ref, {'to': dyn('subnets'), 'ref': ref})
      : object.kind == 'VPCPeering' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref}) +
        [?object.?spec.?remoteVpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref})
      : object.kind == 'VPC' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref})
      : object.kind == 'VPNRoute' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?tunnelReference].map(ref, {'to': dyn('vpntunnels'), 'ref': ref}) +
        [?object.?spec.?subnetReference].map(ref, {'to': dyn('subnets'), 'ref': ref})
      : object.kind == 'VPNTunnel' ?
        [?object.?spec.?projectReference].map(ref, {'to': dyn('projects'), 'ref': ref}) +
        [?object.?spec.?vpcReference].map(ref, {'to': dyn('vpcs'), 'ref': ref}) +
        [?object.?spec.?elasticIPReference].map(ref, {'to': dyn('elasticips'), 'ref': ref})
      : []
    name: references
  - expression: |-
      variables.isNamespace ? object.metadata.?annotations[?'arubacloud.com/adoption-policy'].value()
      : object.metadata.?annotations[?'arubacloud.com/adoption-policy']
        .or(namespaceObject.metadata.?annotations[?'arubacloud.com/adoption-policy']).orValue(variables.defaultAdoption)
    name: adoption
  - expression: |-
      oldObject == null || object.metadata.?annotations[?'arubacloud.com/adoption-policy'] != oldObject.metadata.?annotations[?'arubacloud.com/adoption-policy']
      || object.metadata.?annotations[?'arubacloud.com/resource-name'] != oldObject.metadata.?annotations[?'arubacloud.com/resource-name']
      || variables.changesSpec && oldObject.?status.?resourceID.orValue('') == ''
    name: looksByName
  - expression: |-
      !variables.isNamespace && object.metadata.?annotations[?'arubacloud.com/mode'].orValue('') == 'observe'
      && (variables.looksByName || 'arubacloud.com/mode' in variables.changedAnnotations && oldObject.?status.?resourceID.orValue('') == '')
    name: observesByName
  - expression: |-
      (!(variables.adoption in ['', 'never']) && variables.looksByName ? ['arubacloud.com/adoption-policy'] : [])
      + (variables.observesByName ? ['arubacloud.com/mode'] : [])
      + variables.changedAnnotations.filter(key, key == 'arubacloud.com/resource-id' || key == 'arubacloud.com/moved-from'
        && object.metadata.annotations['arubacloud.com/moved-from'].trim().contains('/')
        && !object.metadata.annotations['arubacloud.com/moved-from'].trim().startsWith(request.namespace + '/'))
    name: adoptingKeys
  - expression: |-
      variables.changedAnnotations.filter(key, key in ['arubacloud.com/owner-references', 'arubacloud.com/create-pending', 'arubacloud.com/created-id', 'arubacloud.com/unproven-id', 'arubacloud.com/requested', 'arubacloud.com/replaced', 'arubacloud.com/resizing', 'arubacloud.com/owner-tag', 'arubacloud.com/resource-tenant', 'arubacloud.com/resource-path', 'arubacloud.com/resource-account', 'arubacloud.com/installation', 'arubacloud.com/adopting', 'arubacloud.com/used-by', 'arubacloud.com/attachments', 'arubacloud.com/items-requested', 'arubacloud.com/secret-replaced', 'arubacloud.com/overwritten-by', 'arubacloud.com/overwritten-at', 'arubacloud.com/handed-over', 'arubacloud.com/restored'])
      + variables.changedLabels.filter(key, key == 'arubacloud.com/moved-from'
        || key.startsWith('arubacloud.com/uses-') || key.startsWith('arubacloud.com/owner-'))
    name: recordKeys
  - expression: |-
      variables.changesSpec ? object.?spec.?userDataVariables.orValue({}).filter(name, has(object.spec.userDataVariables[name].secretKeyRef))
      .map(name, {
        'verb': string('get'),
        'group': string(''),
        'resource': string('secrets'),
        'namespace': string(request.namespace),
        'name': string(object.spec.userDataVariables[name].secretKeyRef.name),
        'refusal': string("may not read the Secret " + request.namespace + "/" + object.spec.userDataVariables[name].secretKeyRef.name + ", which the variable " + name + " uses. To allow that, its owner can run: kubectl -n " + request.namespace + " create role get-" + 'secrets' + "-" + object.spec.userDataVariables[name].secretKeyRef.name + "-by-" + variables.writerInName + " --verb=get --resource=" + 'secrets' + " --resource-name=" + object.spec.userDataVariables[name].secretKeyRef.name + " && kubectl -n " + request.namespace + " create rolebinding get-" + 'secrets' + "-" + object.spec.userDataVariables[name].secretKeyRef.name + "-by-" + variables.writerInName + " --role=get-" + 'secrets' + "-" + object.spec.userDataVariables[name].secretKeyRef.name + "-by-" + variables.writerInName + " --user=" + variables.writerInShell)
      }) : []
    name: secretNeeds
  - expression: |-
      variables.references.filter(item, !(item.ref.?namespace.orValue('') in ['', request.namespace]))
      .map(item, item.to in ['dbaasdatabases', 'dbaasusers'] ? {
        'verb': string('use'),
        'group': string('arubacloud.com'),
        'resource': string(item.to),
        'namespace': string(item.ref.namespace),
        'name': string(item.ref.?name.orValue('')),
        'refusal': string("may not use " + item.to + "/" + item.ref.?name.orValue('') + " of the Namespace " + item.ref.namespace + ". To share this object, its owner can run: echo '{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"name\":\"use-" + item.to + "-" + item.ref.?name.orValue('') + "-by-" + variables.writerInName + "\"},\"rules\":[{\"apiGroups\":[\"" + 'arubacloud.com' + "\"],\"resources\":[\"" + item.to + "\"],\"resourceNames\":[\"" + item.ref.?name.orValue('') + "\"],\"verbs\":[\"use\"]}]}' | kubectl -n " + item.ref.namespace + " apply -f - && kubectl -n " + item.ref.namespace + " create rolebinding use-" + item.to + "-" + item.ref.?name.orValue('') + "-by-" + variables.writerInName + " --role=use-" + item.to + "-" + item.ref.?name.orValue('') + "-by-" + variables.writerInName + " --user=" + variables.writerInShell)
      }
      : {
        'verb': string('use'),
        'group': string('arubacloud.com'),
        'resource': string(item.to),
        'namespace': string(item.ref.namespace),
        'name': string(item.ref.?name.orValue('')),
        'refusal': string("may not use " + item.to + "/" + item.ref.?name.orValue('') + " of the Namespace " + item.ref.namespace + ". To share the cloud objects of that Namespace, its owner can run: kubectl -n " + item.ref.namespace + " create rolebinding use-by-" + variables.writerInName + " --clusterrole=aruba-cloud-operator-use --user=" + variables.writerInShell)
      })
      + variables.secretNeeds
      + (size(variables.recordKeys) > 0 ? [{
        'verb': string('adopt'),
        'group': string('arubacloud.com'),
        'resource': string((variables.isNamespace ? 'projects' : request.resource.resource)),
        'namespace': string((variables.isNamespace ? object.metadata.name : request.namespace)),
        'name': string(''),
        'refusal': string("may not write the operator's records " + variables.recordKeys.join(', ') + ". Remove them if the manifest is a copy. To restore the object with its resource, a cluster administrator can run: kubectl -n " + (variables.isNamespace ? object.metadata.name : request.namespace) + " create rolebinding adopt-by-" + variables.writerInName + " --clusterrole=aruba-cloud-operator-adopt --user=" + variables.writerInShell)
      }]
      : size(variables.adoptingKeys) > 0 ? [{
        'verb': string('adopt'),
        'group': string('arubacloud.com'),
        'resource': string((variables.isNamespace ? 'projects' : request.resource.resource)),
        'namespace': string((variables.isNamespace ? object.metadata.name : request.namespace)),
        'name': string(''),
        'refusal': string("may not adopt existing cloud resources, which " + variables.adoptingKeys[0] + " asks for. To allow that for the whole cloud account, a cluster administrator can run: kubectl -n " + (variables.isNamespace ? object.metadata.name : request.namespace) + " create rolebinding adopt-by-" + variables.writerInName + " --clusterrole=aruba-cloud-operator-adopt --user=" + variables.writerInShell)
      }] : [])
    name: needs
  - expression: |-
      variables.needs.map(need, need.namespace.matches('^([A-Za-z0-9_][A-Za-z0-9_.-]*)?$') && need.name.matches('^([A-Za-z0-9_][A-Za-z0-9_.-]*)?$')
        ? variables.writer + ' ' + need.refusal
        : 'this object names one of the ' + need.resource + ' with an invalid name or Namespace: correct it')
    name: refusals
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: access.arubacloud.com
spec:
  policyName: access.arubacloud.com
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: deletion-protection.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [arubacloud.com]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          - backups
          - blockstorages
          - cloudservers
          - elasticips
          - keypairs
          - projects
          - securitygroups
          - securityrules
          - snapshots
          - subnets
          - vpcs
  matchConditions:
    # Checks only the first deletion request. After that, the operator protects the cloud resource.
    - name: not-under-way
      expression: "!has(oldObject.metadata.deletionTimestamp)"
    # The old object of a rename has no resource to protect, so a prune may delete it.
    - name: not-handed-over
      expression: >-
        !has(oldObject.metadata.annotations) || !('arubacloud.com/handed-over' in oldObject.metadata.annotations)
        || !oldObject.metadata.annotations['arubacloud.com/handed-over'].endsWith(oldObject.metadata.uid)
    # The operator deletes the children of an orphaned owner after it has orphaned them too, so their resources stay.
    - name: not-orphaned-with-its-owner
      expression: >-
        !has(oldObject.metadata.annotations) || !('arubacloud.com/delete-policy' in oldObject.metadata.annotations)
        || oldObject.metadata.annotations['arubacloud.com/delete-policy'] != 'orphan'
        || !request.userInfo.username.endsWith(':aruba-cloud-operator-hooks')
  variables:
    - name: key
      expression: "'arubacloud.com/deletion-protection'"
    # The object's annotation takes precedence over the Namespace's, as in the operator.
    - name: own
      expression: "has(oldObject.metadata.annotations) && variables.key in oldObject.metadata.annotations"
    - name: shared
      expression: "has(namespaceObject.metadata.annotations) && variables.key in namespaceObject.metadata.annotations"
    - name: word
      expression: >-
        variables.own ? oldObject.metadata.annotations[variables.key]
        : variables.shared ? namespaceObject.metadata.annotations[variables.key] : 'false'
  validations:
    # An invalid value counts as the safest one, 'true'.
    - expression: "variables.word == 'false'"
      reason: Forbidden
      messageExpression: >-
        oldObject.metadata.name + ' is protected by the annotation ' + variables.key + ' ' +
        (variables.own ? 'on it' : 'on its Namespace') + ': set ' + variables.key + '=false on the object to delete it'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: deletion-protection.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  policyName: deletion-protection.arubacloud.com
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: in-use.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [arubacloud.com]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          - backups
          - blockstorages
          - cloudservers
          - elasticips
          - keypairs
          - projects
          - securitygroups
          - securityrules
          - snapshots
          - subnets
          - vpcs
  matchConditions:
    # The operator writes this annotation, and removes it when the last user is gone or is being deleted.
    - name: in-use
      expression: >-
        !has(oldObject.metadata.deletionTimestamp) && has(oldObject.metadata.annotations) &&
        'arubacloud.com/used-by' in oldObject.metadata.annotations
    # These delete whole hierarchies, in which the users go too. The operator then keeps the order.
    - name: single-deletion
      expression: >-
        !(request.userInfo.username in ['system:kube-controller-manager',
        'system:serviceaccount:kube-system:namespace-controller',
        'system:serviceaccount:kube-system:generic-garbage-collector']) &&
        !request.userInfo.username.endsWith(':aruba-cloud-operator-hooks')
  variables:
    - name: key
      expression: "'arubacloud.com/delete-policy'"
    - name: own
      expression: >-
        variables.key in oldObject.metadata.annotations ? oldObject.metadata.annotations[variables.key] : ''
    - name: shared
      expression: >-
        has(namespaceObject.metadata.annotations) && variables.key in namespaceObject.metadata.annotations
        ? namespaceObject.metadata.annotations[variables.key] : ''
    - name: adopted
      expression: "has(oldObject.status) && has(oldObject.status.origin) && oldObject.status.origin == 'Adopted'"
  validations:
    # Allows deletions that keep the cloud resource. An invalid value counts as the safest one, 'orphan'.
    - expression: >-
        variables.adopted ? variables.own != 'delete'
        : !((variables.own != '' ? variables.own : variables.shared) in ['', 'delete'])
      reason: Forbidden
      messageExpression: >-
        oldObject.metadata.name + ' is in use by ' + oldObject.metadata.annotations['arubacloud.com/used-by'] +
        ': it will be deleted as soon as that ends. To keep it: kubectl aruba undelete ' + request.resource.resource +
        '/' + oldObject.metadata.name + ' -n ' + request.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: in-use.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  policyName: in-use.arubacloud.com
  validationActions: [Warn]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cascade-orphan.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [arubacloud.com]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          - backups
          - blockstorages
          - cloudservers
          - elasticips
          - keypairs
          - projects
          - securitygroups
          - securityrules
          - snapshots
          - subnets
          - vpcs
  validations:
    # Kubernetes would keep the dependents only if they had its own owner references, which cannot cross Namespaces.
    - expression: >-
        !(has(request.options.propagationPolicy) && request.options.propagationPolicy == 'Orphan') &&
        !(has(request.options.orphanDependents) && request.options.orphanDependents)
      reason: Forbidden
      messageExpression: >-
        '--cascade=orphan would not keep what belongs to ' + oldObject.metadata.name +
        ': to keep all cloud resources, set arubacloud.com/delete-policy=orphan on it, and delete it without ' +
        '--cascade=orphan'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cascade-orphan.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  policyName: cascade-orphan.arubacloud.com
  validationActions: [Deny]
---
# Without this warning, kubectl delete would wait for the confirmation without saying why.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: confirm-deletion.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [arubacloud.com]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          - backups
          - blockstorages
          - elasticips
          - projects
          - snapshots
  matchConditions:
    - name: applied-by-a-tool
      expression: >-
        has(oldObject.metadata.labels) && oldObject.metadata.labels.exists(key,
        key in ['kustomize.toolkit.fluxcd.io/name', 'helm.toolkit.fluxcd.io/name', 'argocd.argoproj.io/instance'])
        || has(oldObject.metadata.annotations) && oldObject.metadata.annotations.exists(key,
        key in ['meta.helm.sh/release-name', 'argocd.argoproj.io/tracking-id'])
  validations:
    - expression: "request.userInfo.username.startsWith('system:serviceaccount:')"
      messageExpression: >-
        'if the deletion of ' + oldObject.metadata.name + ' destroys data, it waits for a confirmation. ' +
        'To see what is waiting, run: kubectl aruba confirm -n ' + request.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: confirm-deletion.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  policyName: confirm-deletion.arubacloud.com
  validationActions: [Warn]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: names.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [arubacloud.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources:
          - backups
          - blockstorages
          - cloudservers
          - elasticips
          - keypairs
          - projects
          - securitygroups
          - securityrules
          - snapshots
          - subnets
          - vpcs
  variables:
    - name: key
      expression: "'arubacloud.com/resource-name'"
    - name: adopts
      expression: "has(object.metadata.annotations) && 'arubacloud.com/resource-id' in object.metadata.annotations"
    - name: objectName
      expression: >-
        object == null ? '' : has(object.metadata.annotations) && variables.key in object.metadata.annotations
        && object.metadata.annotations[variables.key] != ''
        ? object.metadata.annotations[variables.key] : object.metadata.name
    - name: objectTags
      expression: "object != null && has(object.spec) && has(object.spec.tags) ? object.spec.tags : []"
    - name: oldObjectName
      expression: >-
        oldObject == null ? '' : has(oldObject.metadata.annotations) && variables.key in oldObject.metadata.annotations
        && oldObject.metadata.annotations[variables.key] != ''
        ? oldObject.metadata.annotations[variables.key] : oldObject.metadata.name
    - name: oldObjectTags
      expression: "oldObject != null && has(oldObject.spec) && has(oldObject.spec.tags) ? oldObject.spec.tags : []"
    - name: wrongTags
      expression: >-
        variables.objectTags.filter(tag, !(tag in variables.oldObjectTags) && !tag.matches('^[A-Za-z0-9-]{4,30}$'))
    # The new spec, and the old one if there is any. Nothing is checked if they are the same.
    - name: specs
      expression: >-
        variables.adopts || !has(object.spec) || (oldObject != null && has(oldObject.spec) && oldObject.spec == object.spec)
        ? [] : oldObject != null && has(oldObject.spec) ? [dyn(object.spec), dyn(oldObject.spec)] : [dyn(object.spec)]
  validations:
    - expression: >-
        variables.adopts || variables.objectName == variables.oldObjectName ||
        variables.objectName.matches('^[A-Za-z0-9][A-Za-z0-9-]{2,48}[A-Za-z0-9]$')
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": the name '" + variables.objectName + "' is invalid in the cloud, which accepts 4 to 50 letters, digits and hyphens, with no hyphen at the start or end: rename the object, or set another name in the annotation arubacloud.com/resource-name"
    - expression: "(variables.adopts && oldObject == null) || size(variables.wrongTags) == 0"
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.tags has '" + variables.wrongTags[0] + "', but the cloud accepts 4 to 30 letters, digits and hyphens"
    - expression: >-
        !(object.kind in ["Backup","CloudServer","SecurityGroup","SecurityRule","Snapshot","Subnet"]) ||
        !(variables.specs.map(self, has(self.projectReference) && [self.projectReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["Backup","Snapshot"]) ||
        !(variables.specs.map(self, has(self.volumeReference) && [self.volumeReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.volumeReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["BlockStorage"]) ||
        !(variables.specs.map(self, size([(has(self.image) && self.image != ''), has(self.snapshotReference), has(self.backupReference)].filter(one, one)) > 1) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": set only one of spec.image, spec.snapshotReference and spec.backupReference"
    - expression: >-
        !(object.kind in ["BlockStorage"]) ||
        !(variables.specs.map(self, (has(self.bootable) && self.bootable) && size([(has(self.image) && self.image != ''), has(self.snapshotReference), has(self.backupReference)].filter(one, one)) == 0) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.image is needed on a bootable volume, for example LU24-001"
    - expression: >-
        !(object.kind in ["BlockStorage"]) ||
        !(variables.specs.map(self, (has(self.image) && self.image != '') && !(has(self.bootable) && self.bootable)) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.image needs spec.bootable: true"
    - expression: >-
        !(object.kind in ["BlockStorage","ElasticIP","KeyPair","VPC"]) ||
        !(variables.specs.map(self, has(self.projectReference) && [self.projectReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["BlockStorage"]) ||
        !(variables.specs.map(self, has(self.snapshotReference) && [self.snapshotReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.snapshotReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["BlockStorage"]) ||
        !(variables.specs.map(self, has(self.backupReference) && [self.backupReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.backupReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.dataVolumeReferences) && self.dataVolumeReferences.exists(one, one == self.bootVolumeReference)) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.dataVolumeReferences contains the boot volume: remove it from that list"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.userDataVariables) && !has(self.userDataFrom) && self.userDataVariables.exists(name, !has(self.userData) || !self.userData.contains('${' + name + '}'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.userDataVariables has a variable that spec.userData does not use: correct the name, or remove it"
    - expression: >-
        !(object.kind in ["CloudServer","SecurityGroup","Subnet"]) ||
        !(variables.specs.map(self, has(self.vpcReference) && [self.vpcReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.vpcReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.subnetReferences) && self.subnetReferences.exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.subnetReferences needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.subnetReferences) && size(self.subnetReferences) <= 100 && self.subnetReferences.exists(a, size(self.subnetReferences.filter(b, a == b)) > 1)) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.subnetReferences names an object more than once"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.securityGroupReferences) && self.securityGroupReferences.exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.securityGroupReferences needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.securityGroupReferences) && size(self.securityGroupReferences) <= 100 && self.securityGroupReferences.exists(a, size(self.securityGroupReferences.filter(b, a == b)) > 1)) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.securityGroupReferences names an object more than once"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.keyPairReference) && [self.keyPairReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.keyPairReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.bootVolumeReference) && [self.bootVolumeReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.bootVolumeReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.dataVolumeReferences) && self.dataVolumeReferences.exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.dataVolumeReferences needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.dataVolumeReferences) && size(self.dataVolumeReferences) <= 100 && self.dataVolumeReferences.exists(a, size(self.dataVolumeReferences.filter(b, a == b)) > 1)) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.dataVolumeReferences names an object more than once"
    - expression: >-
        !(object.kind in ["CloudServer"]) ||
        !(variables.specs.map(self, has(self.elasticIPReference) && [self.elasticIPReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.elasticIPReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["KeyPair"]) ||
        !(variables.specs.map(self, !self.value.matches('(ssh|ecdsa|sk)-[^ ]+[[:space:]]+AAAA')) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.value is not an OpenSSH public key: use the line in the .pub file, never the private key"
    - expression: >-
        !(object.kind in ["SecurityRule"]) ||
        !(variables.specs.map(self, self.protocol in ['ICMP', 'ALL', 'ANY'] && !string(self.port).matches('^((?i:ALL)|[*]|)$')) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.port is not possible with the protocols ICMP, ALL and ANY: remove it"
    - expression: >-
        !(object.kind in ["SecurityRule"]) ||
        !(variables.specs.map(self, self.protocol in ['TCP', 'UDP'] && !string(self.port).matches('^((?i:ALL)|[*])$') && !(string(self.port).matches('^([0-9]{1,5}(-[0-9]{1,5})?)$') && [string(self.port).split('-').map(one, int(one))].all(ports, ports[0] >= 1 && ports.all(port, port >= ports[0] && port <= 65535)))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.port must be a port from 1 to 65535, a range such as 80-90, or ALL"
    - expression: >-
        !(object.kind in ["SecurityRule"]) ||
        !(variables.specs.map(self, has(self.target) && has(self.target.value) && self.target.type == 'Ip' && !self.target.value.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(/(3[0-2]|[0-2]?[0-9])|/((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))?|[0-9a-fA-F]*:[0-9a-fA-F:.]+(/[0-9]{1,3})?)$')) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.target.value is not an address range such as 0.0.0.0/0"
    - expression: >-
        !(object.kind in ["SecurityRule"]) ||
        !(variables.specs.map(self, has(self.target) && has(self.target.securityGroupReference) && [self.target.securityGroupReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.target.securityGroupReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["SecurityRule"]) ||
        !(variables.specs.map(self, has(self.target) && has(self.target.elasticIPReference) && [self.target.elasticIPReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.target.elasticIPReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["SecurityRule"]) ||
        !(variables.specs.map(self, has(self.securityGroupReference) && [self.securityGroupReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.securityGroupReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["SecurityRule"]) ||
        !(variables.specs.map(self, has(self.vpcReference) && [self.vpcReference].exists(one, !one.name.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.vpcReference needs the name of an object: lowercase letters, digits, hyphens and dots"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.cidr) && !self.cidr.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$')) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.cidr is not an IPv4 range such as 10.20.1.0/24: it needs four numbers up to 255 and a prefix length up to 32"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.cidr) && self.cidr.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$') && !self.cidr.matches('^(10[.].*/(0?[89]|[1-3].)|172[.](1[6-9]|2.|3[01])[.].*/(1[2-9]|[23].)|192[.]168[.].*/(1[6-9]|[23].))$')) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.cidr is not inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.cidr) && self.cidr.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$') && [self.cidr.split('/')[0].split('.')].map(o, ((int(o[0]) * 256 + int(o[1])) * 256 + int(o[2])) * 256 + int(o[3]))[0] % [4294967296, 2147483648, 1073741824, 536870912, 268435456, 134217728, 67108864, 33554432, 16777216, 8388608, 4194304, 2097152, 1048576, 524288, 262144, 131072, 65536, 32768, 16384, 8192, 4096, 2048, 1024, 512, 256, 128, 64, 32, 16, 8, 4, 2, 1][int(self.cidr.split('/')[1])] != 0) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.cidr must begin with the first address of its range, as in 10.20.1.0/24"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.type) && self.type == 'Advanced' && !has(self.cidr)) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.cidr is needed for spec.type Advanced, for example 10.20.1.0/24"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.dhcp) && (!has(self.cidr) || has(self.type) && self.type == 'Basic') && (has(self.dhcp.range) || has(self.dhcp.routes) && size(self.dhcp.routes) > 0 || has(self.dhcp.dns) && size(self.dhcp.dns) > 0)) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": range, routes and dns in spec.dhcp need an Advanced subnet: set spec.cidr, and spec.type to Advanced"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.cidr) && self.cidr.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$') && has(self.dhcp) && has(self.dhcp.range) && (!self.dhcp.range.start.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))$') || [[self.dhcp.range.start.split('.')].map(o, ((int(o[0]) * 256 + int(o[1])) * 256 + int(o[2])) * 256 + int(o[3]))[0] - [self.cidr.split('/')[0].split('.')].map(o, ((int(o[0]) * 256 + int(o[1])) * 256 + int(o[2])) * 256 + int(o[3]))[0]].exists(offset, offset < 0 || offset + self.dhcp.range.count > [4294967296, 2147483648, 1073741824, 536870912, 268435456, 134217728, 67108864, 33554432, 16777216, 8388608, 4194304, 2097152, 1048576, 524288, 262144, 131072, 65536, 32768, 16384, 8192, 4096, 2048, 1024, 512, 256, 128, 64, 32, 16, 8, 4, 2, 1][int(self.cidr.split('/')[1])]))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.dhcp.range is not inside spec.cidr"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.dhcp) && has(self.dhcp.dns) && self.dhcp.dns.exists(one, !one.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.dhcp.dns has an entry that is not an IPv4 address"
    - expression: >-
        !(object.kind in ["Subnet"]) ||
        !(variables.specs.map(self, has(self.dhcp) && has(self.dhcp.routes) && self.dhcp.routes.exists(one, !one.address.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$') || !one.gateway.matches('^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))$'))) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.dhcp.routes has an address that is not an IPv4 range, or a gateway that is not an IPv4 address"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: names.arubacloud.com
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  policyName: names.arubacloud.com
  # Only warns: a resource that is adopted by its name, or restored, may have any name, tags and values.
  validationActions: [Warn]
---
apiVersion: v1
kind: Service
metadata:
  name: aruba-cloud-operator-hooks
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
  ports:
    - {name: hooks, port: 8080, targetPort: hooks, protocol: TCP}
---
# A separate Service, because metrics need no authentication. They contain no secrets.
apiVersion: v1
kind: Service
metadata:
  name: aruba-cloud-operator-hooks-metrics
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
    arubacloud.com/serves: metrics
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
  ports:
    - {name: metrics, port: 8081, targetPort: metrics, protocol: TCP}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: aruba-cloud-operator-hooks
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: aruba-cloud-operator
      app.kubernetes.io/instance: aruba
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
  name: aruba-cloud-operator-hooks
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  revisionHistoryLimit: 10
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: aruba-cloud-operator
      app.kubernetes.io/instance: aruba
      app.kubernetes.io/component: hooks
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels:
        app.kubernetes.io/component: hooks
        app.kubernetes.io/instance: aruba
        app.kubernetes.io/name: aruba-cloud-operator
        app.kubernetes.io/part-of: aruba-cloud-operator
        app.kubernetes.io/version: 0.1.0
    spec:
      serviceAccountName: aruba-cloud-operator-hooks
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
              app.kubernetes.io/name: aruba-cloud-operator
              app.kubernetes.io/instance: aruba
              app.kubernetes.io/component: hooks
      # 5 s until no Service sends requests to the Pod (preStop), 5 s until the webhooks have stopped, and 10 s reserve.
      terminationGracePeriodSeconds: 20
      containers:
        - name: hooks
          image: aruba-cloud-operator:0.1.0
          imagePullPolicy: IfNotPresent
          args:
            - serve
            - --host=0.0.0.0
            - --port=8080
            - --metrics-port=8081
            - --config-dir=/etc/aruba/config
            - --secret-dir=/etc/aruba/secret
          env:
            # Only settings that are read at startup, because a change replaces the Pods. The others are in mounted files.
            - name: ARUBA_REPLICAS
              value: "2"
            - name: ARUBA_HOOK_AUTH
              value: required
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
              memory: 512Mi
            requests:
              cpu: 25m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
            runAsNonRoot: true
          # Whole directories, because Kubernetes never updates a file that is mounted with subPath.
          volumeMounts:
            - {name: config, mountPath: /etc/aruba/config, readOnly: true}
            - {name: secret, mountPath: /etc/aruba/secret, readOnly: true}
      volumes:
        - name: config
          configMap: {name: aruba-cloud-operator-hooks}
        - name: secret
          projected:
            defaultMode: 288  # 0440
            sources:
              - secret: {name: aruba-operator-secret}
              - secret: {name: aruba-hook-token, items: [{key: token, path: hook-token}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aruba-cloud-operator-hooks
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
spec:
  # Not minAvailable: with one replica, it would block every drain of the node.
  maxUnavailable: 1
  # A Pod that is not ready serves no requests, so it can always be evicted.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: aruba-cloud-operator
      app.kubernetes.io/instance: aruba
      app.kubernetes.io/component: hooks
---
# For the option --custom-resource-state-config-file of kube-state-metrics. Bind its ServiceAccount to the ClusterRole
# aruba-cloud-operator-view, so that it can list and watch the objects.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aruba-cloud-operator-hooks-kube-state-metrics
  namespace: aruba-system
  labels:
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/component: hooks
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/part-of: aruba-cloud-operator
data:
  config.yaml: |
    # Generated by `python -m hooks generate` from hooks/aruba/kinds: do not edit.
    kind: CustomResourceStateMetrics
    spec:
      resources:
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: Backup
          resourcePlural: backups
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: BlockStorage
          resourcePlural: blockstorages
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: CloudServer
          resourcePlural: cloudservers
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: ElasticIP
          resourcePlural: elasticips
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: KeyPair
          resourcePlural: keypairs
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: Project
          resourcePlural: projects
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: SecurityGroup
          resourcePlural: securitygroups
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: SecurityRule
          resourcePlural: securityrules
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: Snapshot
          resourcePlural: snapshots
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: Subnet
          resourcePlural: subnets
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
        - groupVersionKind:
            group: arubacloud.com
            version: v1alpha1
            kind: VPC
          resourcePlural: vpcs
          metricNamePrefix: aruba
          labelsFromPath:
            namespace:
              - metadata
              - namespace
            name:
              - metadata
              - name
          metrics:
            - name: object_phase
              help: Phase of the object
              each:
                type: StateSet
                stateSet:
                  labelName: phase
                  path:
                    - status
                    - phase
                  list:
                    - Pending
                    - Creating
                    - Provisioning
                    - WaitingCondition
                    - Active
                    - Updating
                    - Deleting
                    - Deleted
                    - Failed
            - name: object_ready
              help: 1 if the condition Ready is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Ready]'
                    - status
                  nilIsZero: true
            - name: object_suspended
              help: 1 if the condition Suspended is True
              each:
                type: Gauge
                gauge:
                  path:
                    - status
                    - conditions
                    - '[type=Suspended]'
                    - status
                  nilIsZero: true
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: backups.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/backups/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/backups/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/backups/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: backups
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: blockstorages.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/blockstorages/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/blockstorages/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/blockstorages/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: blockstorages
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: cloudservers.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/cloudservers/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/cloudservers/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/cloudservers/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: cloudservers
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: elasticips.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/elasticips/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/elasticips/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/elasticips/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: elasticips
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: keypairs.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/keypairs/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/keypairs/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/keypairs/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: keypairs
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: projects.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/projects/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/projects/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/projects/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: projects
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: securitygroups.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/securitygroups/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/securitygroups/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/securitygroups/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: securitygroups
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: securityrules.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/securityrules/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/securityrules/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/securityrules/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: securityrules
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: snapshots.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/snapshots/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/snapshots/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/snapshots/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: snapshots
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: subnets.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/subnets/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/subnets/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/subnets/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: subnets
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: vpcs.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcs/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcs/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcs/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: vpcs
  resyncPeriodSeconds: 300
