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
    - externalartifacts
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
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: access.core.cs.sap.com
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: |-
      request.?dryRun.orValue(false) && object != null && object.metadata.name == 'probe.access.core.cs.sap.com' ||
      ((object != null && oldObject != null && object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue()
      && (object.metadata.?annotations[?'component-operator.cs.sap.com/approve'] != oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve']
      || object.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue('')).exists(name, !(name in ["ancient-changes", "before-first-apply"] + oldObject.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue('')))))
      && [object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].orValue('').split(',by:', 2)].exists(parts,
        size(parts) == 2 && !(parts[1] in ['', request.userInfo.username]))) ||
      (object == null ? !authorizer.group('*').resource('*').check('delete').allowed()
      : oldObject == null || object.metadata.generation != oldObject.metadata.generation
      || object.metadata.?annotations != oldObject.metadata.?annotations && (!(object.metadata.?annotations[?'component-operator.cs.sap.com/approve'] != oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve'])
      || [object, oldObject].map(version, version.metadata.?annotations.orValue({})).exists(entries,
        size(entries) > 500
        || entries.exists(key, key != 'component-operator.cs.sap.com/approve' && object.metadata.?annotations[?key] != oldObject.metadata.?annotations[?key])))
      || object.metadata.?labels != oldObject.metadata.?labels && (!(object.metadata.?labels[?'component-operator.cs.sap.com/woken'] != oldObject.metadata.?labels[?'component-operator.cs.sap.com/woken'])
      || [object, oldObject].map(version, version.metadata.?labels.orValue({})).exists(entries,
        size(entries) > 500
        || entries.exists(key, key != 'component-operator.cs.sap.com/woken' && object.metadata.?labels[?key] != oldObject.metadata.?labels[?key])))
      || object.metadata.?ownerReferences.orValue([]).exists(owner,
        !oldObject.metadata.?ownerReferences.orValue([]).exists(old, old.uid == owner.uid))
      || (oldObject != null && object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue()
      && (object.metadata.?annotations[?'component-operator.cs.sap.com/approve'] != oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve']
      || object.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue('')).exists(name, !(name in ["ancient-changes", "before-first-apply"] + oldObject.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue(''))))))
      || (object.metadata.?finalizers != oldObject.metadata.?finalizers && oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue() && !object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue()) ? !authorizer.group('*').resource('*').check('*').allowed()
      : object.metadata.?finalizers != oldObject.metadata.?finalizers ? !authorizer.group('core.cs.sap.com').resource('components').subresource('status').namespace(request.namespace).check('update').allowed()
      : oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue() && !object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue() && !authorizer.group('core.cs.sap.com').resource('components').namespace(request.namespace).name(object.metadata.name).check('approve').allowed()))
    name: needs-a-check
  matchConstraints:
    resourceRules:
    - apiGroups:
      - core.cs.sap.com
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - components
  validations:
  - expression: '!(request.?dryRun.orValue(false) && object != null && object.metadata.name
      == ''probe.access.core.cs.sap.com'')'
    message: the policy access.core.cs.sap.com takes effect
    reason: Forbidden
  - expression: size(variables.needs) <= 24
    message: 'this object needs more than 24 permissions, which only a cluster administrator
      can write: refer to fewer objects'
    reason: Forbidden
  - expression: |-
      !(object != null && oldObject != null && object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue()
      && (object.metadata.?annotations[?'component-operator.cs.sap.com/approve'] != oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve']
      || object.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue('')).exists(name, !(name in ["ancient-changes", "before-first-apply"] + oldObject.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue('')))))
      && [object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].orValue('').split(',by:', 2)].exists(parts,
        size(parts) == 2 && !(parts[1] in ['', request.userInfo.username])))
    messageExpression: variables.writer + " may not write an approval in the name
      of another user. In the annotation component-operator.cs.sap.com/approve, replace
      the text after ',by:' with your own user name, or remove the annotation"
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
  - expression: '"deployer"'
    name: defaultAccount
  - expression: '["any"]'
    name: httpSources
  - expression: object != null && (oldObject == null || object.metadata.generation
      != oldObject.metadata.generation)
    name: changesSpec
  - expression: '(object == null ? oldObject : object).?spec.?serviceAccountName.orValue('''')
      != '''' ? (object == null ? oldObject : object).?spec.?serviceAccountName.orValue('''')
      : variables.defaultAccount'
    name: account
  - expression: '(oldObject == null ? object : oldObject).?spec.?serviceAccountName.orValue('''')
      != '''' ? (oldObject == null ? object : oldObject).?spec.?serviceAccountName.orValue('''')
      : variables.defaultAccount'
    name: oldAccount
  - expression: |-
      (variables.oldAccount == variables.account ? [variables.account]
      : [variables.oldAccount, variables.account])
      .filter(account, variables.writer != 'system:serviceaccount:' + request.namespace + ':' + account)
      .map(account, account == '' ? {
        'verb': string('*'),
        'group': string('*'),
        'resource': string('*'),
        'namespace': string(''),
        'name': string(''),
        'refusal': string("may not write or delete a Component without a ServiceAccount, because it has all permissions in the cluster. " + (oldObject != null && variables.oldAccount == '' ? 'Ask a cluster administrator to make this change' : 'Set spec.serviceAccountName'))
      }
      : {
        'verb': string('impersonate'),
        'group': string(''),
        'resource': string('serviceaccounts'),
        'namespace': string(request.namespace),
        'name': string(account),
        'refusal': string("may not act as the ServiceAccount " + request.namespace + "/" + account + ", which this Component uses. To allow that, the owner of the Namespace can run: kubectl -n " + request.namespace + " create role impersonate-" + 'serviceaccounts' + "-" + account + "-by-" + variables.writerInName + " --verb=impersonate --resource=" + 'serviceaccounts' + " --resource-name=" + account + " && kubectl -n " + request.namespace + " create rolebinding impersonate-" + 'serviceaccounts' + "-" + account + "-by-" + variables.writerInName + " --role=impersonate-" + 'serviceaccounts' + "-" + account + "-by-" + variables.writerInName + " --user=" + variables.writerInShell)
      })
    name: identityNeeds
  - expression: |-
      ([?object.?spec.?sourceRef.?blueprint].map(ref, {'group': dyn('core.cs.sap.com'), 'resource': dyn('blueprints'), 'ref': ref}) +
      [?object.?spec.?sourceRef.?fluxGitRepository].map(ref, {'group': dyn('source.toolkit.fluxcd.io'), 'resource': dyn('gitrepositories'), 'ref': ref}) +
      [?object.?spec.?sourceRef.?fluxOciRepository].map(ref, {'group': dyn('source.toolkit.fluxcd.io'), 'resource': dyn('ocirepositories'), 'ref': ref}) +
      [?object.?spec.?sourceRef.?fluxBucket].map(ref, {'group': dyn('source.toolkit.fluxcd.io'), 'resource': dyn('buckets'), 'ref': ref}) +
      [?object.?spec.?sourceRef.?fluxHelmChart].map(ref, {'group': dyn('source.toolkit.fluxcd.io'), 'resource': dyn('helmcharts'), 'ref': ref}) +
      [?object.?spec.?sourceRef.?fluxExternalArtifact].map(ref, {'group': dyn('source.toolkit.fluxcd.io'), 'resource': dyn('externalartifacts'), 'ref': ref}))
      .filter(source, !(source.ref.?namespace.orValue('') in ['', request.namespace]))
      .map(source, {
        'verb': string('get'),
        'group': string(source.group),
        'resource': string(source.resource),
        'namespace': string(source.ref.namespace),
        'name': string(source.ref.name),
        'refusal': string("may not read the source " + source.resource + "/" + source.ref.name + " of the Namespace " + source.ref.namespace + ". To share all its files, its owner can run: kubectl -n " + source.ref.namespace + " create role get-" + source.resource + "-" + source.ref.name + "-by-" + variables.writerInName + " --verb=get --resource=" + source.resource + "." + source.group + " --resource-name=" + source.ref.name + " && kubectl -n " + source.ref.namespace + " create rolebinding get-" + source.resource + "-" + source.ref.name + "-by-" + variables.writerInName + " --role=get-" + source.resource + "-" + source.ref.name + "-by-" + variables.writerInName + " --user=" + variables.writerInShell)
      })
    name: sourceNeeds
  - expression: |-
      [?object.?spec.?sourceRef.?httpRepository].map(source, source.?url.orValue('') + '/')
      .filter(url, !variables.httpSources.exists(base,
        base.contains('://') && url.startsWith(base.endsWith('/') ? base : base + '/')))
      .map(url, {
        'verb': string('*'),
        'group': string('*'),
        'resource': string('*'),
        'namespace': string(''),
        'name': string(''),
        'refusal': string("may not use this URL, because the operator also reaches servers with the files of other teams. Use a Flux source, or ask a cluster administrator to list the URL in the chart value options.httpSources")
      })
    name: urlNeeds
  - expression: |-
      (object.?spec.?valuesFrom.orValue([]) + object.?spec.?postBuild.?substituteFrom.orValue([])
      + [?object.?spec.?decryption.?secretRef, ?object.?spec.?kubeConfig.?secretRef])
      .filter(ref, ref.?kind.orValue('Secret') == 'Secret')
    name: secrets
  - expression: |-
      size(variables.secrets) > 20 ? [{
        'verb': string('get'),
        'group': string(''),
        'resource': string('secrets'),
        'namespace': string(request.namespace),
        'name': string(''),
        'refusal': string("may not read all Secrets of the Namespace, which a Component with more than 20 references to Secrets needs. To allow that, its owner can run: kubectl -n " + request.namespace + " create rolebinding get-by-" + variables.writerInName + " --clusterrole=edit --user=" + variables.writerInShell)
      }]
      : variables.secrets.map(ref, {
        'verb': string('get'),
        'group': string(''),
        'resource': string('secrets'),
        'namespace': string(request.namespace),
        'name': string(ref.name),
        'refusal': string("may not read the Secret " + request.namespace + "/" + ref.name + ", which this Component uses. To allow that, its owner can run: kubectl -n " + request.namespace + " create role get-" + 'secrets' + "-" + ref.name + "-by-" + variables.writerInName + " --verb=get --resource=" + 'secrets' + " --resource-name=" + ref.name + " && kubectl -n " + request.namespace + " create rolebinding get-" + 'secrets' + "-" + ref.name + "-by-" + variables.writerInName + " --role=get-" + 'secrets' + "-" + ref.name + "-by-" + variables.writerInName + " --user=" + variables.writerInShell)
      })
    name: secretNeeds
  - expression: |-
      object != null && oldObject != null && object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue()
      && (object.metadata.?annotations[?'component-operator.cs.sap.com/approve'] != oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve']
      || object.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue('')).exists(name, !(name in ["ancient-changes", "before-first-apply"] + oldObject.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Update'
        && entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?'f:component-operator.cs.sap.com/approve'].hasValue())
        .map(entry, entry.?manager.orValue(''))))) ? [{
        'verb': string('approve'),
        'group': string('core.cs.sap.com'),
        'resource': string('components'),
        'namespace': string(request.namespace),
        'name': string(object.metadata.name),
        'refusal': string("may not approve the releases of this Component. To allow that, the owner of the Namespace can run: echo '{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"Role\",\"metadata\":{\"name\":\"approve-" + 'components' + "-" + object.metadata.name + "-by-" + variables.writerInName + "\"},\"rules\":[{\"apiGroups\":[\"" + 'core.cs.sap.com' + "\"],\"resources\":[\"" + 'components' + "\"],\"resourceNames\":[\"" + object.metadata.name + "\"],\"verbs\":[\"approve\"]}]}' | kubectl -n " + request.namespace + " apply -f - && kubectl -n " + request.namespace + " create rolebinding approve-" + 'components' + "-" + object.metadata.name + "-by-" + variables.writerInName + " --role=approve-" + 'components' + "-" + object.metadata.name + "-by-" + variables.writerInName + " --user=" + variables.writerInShell)
      }] : []
    name: approvalNeeds
  - expression: |-
      (object == null || oldObject == null || object.metadata.generation != oldObject.metadata.generation
      || object.metadata.?annotations != oldObject.metadata.?annotations && (!(object.metadata.?annotations[?'component-operator.cs.sap.com/approve'] != oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve'])
      || [object, oldObject].map(version, version.metadata.?annotations.orValue({})).exists(entries,
        size(entries) > 500
        || entries.exists(key, key != 'component-operator.cs.sap.com/approve' && object.metadata.?annotations[?key] != oldObject.metadata.?annotations[?key])))
      || object.metadata.?labels != oldObject.metadata.?labels && (!(object.metadata.?labels[?'component-operator.cs.sap.com/woken'] != oldObject.metadata.?labels[?'component-operator.cs.sap.com/woken'])
      || [object, oldObject].map(version, version.metadata.?labels.orValue({})).exists(entries,
        size(entries) > 500
        || entries.exists(key, key != 'component-operator.cs.sap.com/woken' && object.metadata.?labels[?key] != oldObject.metadata.?labels[?key])))
      || object.metadata.?ownerReferences.orValue([]).exists(owner,
        !oldObject.metadata.?ownerReferences.orValue([]).exists(old, old.uid == owner.uid))
      || object.metadata.?finalizers != oldObject.metadata.?finalizers || (oldObject.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue() && !object.metadata.?annotations[?'component-operator.cs.sap.com/approve'].hasValue())
      ? variables.identityNeeds : []) + variables.approvalNeeds
      + (variables.changesSpec ? variables.sourceNeeds + variables.urlNeeds + variables.secretNeeds : [])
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
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: access.core.cs.sap.com
spec:
  policyName: access.core.cs.sap.com
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: hooks
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: inputs.core.cs.sap.com
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: |-
      request.?dryRun.orValue(false) && object != null && object.metadata.name == 'probe.inputs.core.cs.sap.com' ||
      (object == null || oldObject == null
      || [dyn(object), dyn(oldObject)].exists(version, version.exists(field,
        field != 'metadata' && dyn(object)[?field] != dyn(oldObject)[?field]))
      || object.metadata.?labels != oldObject.metadata.?labels
      || object.metadata.?finalizers != oldObject.metadata.?finalizers
      || object.metadata.?ownerReferences != oldObject.metadata.?ownerReferences
      || object.metadata.?annotations != oldObject.metadata.?annotations && (!(object.metadata.?annotations[?'reconcile.fluxcd.io/requestedAt'] != oldObject.metadata.?annotations[?'reconcile.fluxcd.io/requestedAt'])
      || [object, oldObject].map(version, version.metadata.?annotations.orValue({})).exists(entries,
        size(entries) > 500
        || entries.exists(key, key != 'reconcile.fluxcd.io/requestedAt' && object.metadata.?annotations[?key] != oldObject.metadata.?annotations[?key]))))
    name: needs-a-check
  - expression: |-
      request.?dryRun.orValue(false) && object != null && object.metadata.name == 'probe.inputs.core.cs.sap.com' ||
      (!((object == null ? ['delete', 'deletecollection'] : oldObject == null ? ['create'] : ['update', 'patch'])
      .exists(verb, authorizer.group(request.resource.group).resource(request.resource.resource)
        .subresource(request.?subResource.orValue('')).name((object == null ? oldObject : object).metadata.name).check(verb).allowed())))
    name: not-in-all-namespaces
  - expression: |-
      request.?dryRun.orValue(false) && object != null && object.metadata.name == 'probe.inputs.core.cs.sap.com' ||
      (!(oldObject != null && dyn(oldObject).?type.orValue('') == 'arubacloud.com/connection'
      && authorizer.group('arubacloud.com').resource('projects').check('adopt').allowed()))
    name: no-connection-secret
  matchConstraints:
    objectSelector:
      matchExpressions:
      - key: component-operator.cs.sap.com/privileged-input
        operator: Exists
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - secrets
      - configmaps
    - apiGroups:
      - core.cs.sap.com
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - blueprints
    - apiGroups:
      - source.toolkit.fluxcd.io
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - gitrepositories
      - gitrepositories/status
      - ocirepositories
      - ocirepositories/status
      - buckets
      - buckets/status
      - helmcharts
      - helmcharts/status
      - externalartifacts
      - externalartifacts/status
      - helmrepositories
      - helmrepositories/status
    - apiGroups:
      - source.extensions.fluxcd.io
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - artifactgenerators
      - artifactgenerators/status
  validations:
  - expression: '!(request.?dryRun.orValue(false) && object != null && object.metadata.name
      == ''probe.inputs.core.cs.sap.com'')'
    message: the policy inputs.core.cs.sap.com takes effect
    reason: Forbidden
  - expression: size(variables.needs) <= 1
    message: 'this object needs more than 1 permissions, which only a cluster administrator
      can write: refer to fewer objects'
    reason: Forbidden
  - expression: |-
      size(variables.needs) <= 0 || [variables.needs[0]].all(need,
        authorizer.group(need.group).resource(need.resource).namespace(need.namespace).name(need.name).check(need.verb).allowed())
    messageExpression: variables.refusals[0]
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
  - expression: '"deployer"'
    name: defaultAccount
  - expression: '(object == null ? oldObject : object).metadata.name'
    name: name
  - expression: request.namespace + '.' + variables.name
    name: input
  - expression: |-
      variables.defaultAccount == '' ? [{
        'verb': string('change-input'),
        'group': string(request.resource.group),
        'resource': string(request.resource.resource),
        'namespace': string(''),
        'name': string(variables.input),
        'refusal': string("may not write or delete " + request.resource.resource + "/" + variables.name + ", whose label component-operator.cs.sap.com/privileged-input says that a Component without a ServiceAccount reads it. Unless that Component gets a ServiceAccount, its inputs give all permissions in the cluster. To allow that, a cluster administrator can run: echo '{\"apiVersion\":\"rbac.authorization.k8s.io/v1\",\"kind\":\"ClusterRole\",\"metadata\":{\"name\":\"change-input-" + request.resource.resource + "-" + variables.input + "-by-" + variables.writerInName + "\"},\"rules\":[{\"apiGroups\":[\"" + request.resource.group + "\"],\"resources\":[\"" + request.resource.resource + "\"],\"resourceNames\":[\"" + variables.input + "\"],\"verbs\":[\"change-input\"]}]}' | kubectl apply -f - && kubectl create clusterrolebinding change-input-" + request.resource.resource + "-" + variables.input + "-by-" + variables.writerInName + " --clusterrole=change-input-" + request.resource.resource + "-" + variables.input + "-by-" + variables.writerInName + " --user=" + variables.writerInShell)
      }] : []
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
    app.kubernetes.io/instance: component-operator
    app.kubernetes.io/name: component-operator
    app.kubernetes.io/part-of: component-operator
    app.kubernetes.io/version: 0.1.0
  name: inputs.core.cs.sap.com
spec:
  policyName: inputs.core.cs.sap.com
  validationActions:
  - Deny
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
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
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
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: controller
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
