# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# RBAC cannot limit a patch to some fields. This policy lets an image pipeline only add values to a VersionCatalog. A pipeline has the
# verb add-values on that catalog, but not update, as in the Role that windlass policy new prints. A server-side apply with the
# field manager of a publication is restricted for every user, since it would otherwise remove what its manifest omits.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-pipelines
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [fleet.windlass.dev]
      apiVersions: [v1alpha1]
      operations: [UPDATE]
      resources: [versioncatalogs]
  matchConditions:
  - name: by-pipeline
    expression: >-
      dyn(request.options).?fieldManager.orValue("").matches("^pipeline-v[0-9]") ||
      authorizer.requestResource.check("add-values").allowed() && !authorizer.requestResource.check("update").allowed()
  variables:
  - name: metadata
    expression: dyn(object.metadata)
  - name: oldMetadata
    expression: dyn(oldObject.metadata)
  - name: changedMetadata # an owner that does not exist would have the catalog deleted
    expression: >-
      (variables.metadata.filter(k, !(k in variables.oldMetadata)) +
      variables.oldMetadata.filter(k, !(k in variables.metadata) || variables.metadata[k] != variables.oldMetadata[k]))
      .filter(k, !(k in ["generation", "managedFields", "resourceVersion"]))
  - name: spec
    expression: dyn(object.spec)
  - name: oldSpec
    expression: dyn(oldObject.spec)
  - name: changedFields
    expression: >-
      (variables.spec.filter(k, !(k in variables.oldSpec)) +
      variables.oldSpec.filter(k, !(k in variables.spec) || variables.spec[k] != variables.oldSpec[k])).filter(k, k != "versions")
  # A catalog can have 200 versions of 64 values. To stay within the cost limit, only changed versions are compared in detail.
  - name: versions
    expression: 'has(variables.spec.versions) ? variables.spec.versions : []'
  - name: oldVersions
    expression: 'has(variables.oldSpec.versions) ? variables.oldSpec.versions : []'
  - name: names
    expression: variables.versions.map(v, string(v.version))
  - name: oldNames
    expression: variables.oldVersions.map(v, string(v.version))
  - name: removed
    expression: variables.oldNames.filter(name, !(name in variables.names))
  - name: added
    expression: variables.versions.filter(v, !(v.version in variables.oldNames))
  - name: edits
    expression: >-
      variables.oldVersions.map(v, v.version in variables.names,
      {"old": dyn(v), "new": dyn(variables.versions[variables.names.indexOf(string(v.version))])}).filter(e, e.old != e.new) +
      variables.added.map(v, {"old": dyn({"version": v.version}), "new": dyn(v)})
  - name: changedSettings # Clients omit a field that is false.
    expression: >-
      variables.edits.map(e, (e.old.filter(k, !(k in e.new) && e.old[k] != false) +
      e.new.filter(k, e.new[k] != (k in e.old ? e.old[k] : dyn(false))))
      .filter(k, k != "values").map(k, string(k) + " of " + string(e.new.version))).filter(fields, fields.size() > 0)
  - name: withoutValues
    expression: variables.added.filter(v, !has(v.values) || v.values.size() == 0)
  # A value is identified by its name and its selector, whose empty parts clients omit.
  - name: valueKeys
    expression: >-
      variables.edits.filter(e, has(e.old.values) && e.old.?values != e.new.?values).map(e, {"version": dyn(e.old.version), "keys": dyn(
      [e.old, e.new].map(v, v.?values.orValue([]).map(x, [x.name, x.?clusters.?matchLabels.orValue({}),
      dyn(x.?clusters.?matchExpressions.orValue([]).map(r, [r.key, r.operator, r.?values.orValue([])]))])))})
  - name: lostValues
    expression: variables.valueKeys.filter(v, v.keys[0].exists(key, !(key in v.keys[1])))
  # kubectl apply --server-side tries to take over all fields of an earlier kubectl apply, and would then remove them.
  - name: metadataManagers
    expression: >-
      [variables.oldMetadata, variables.metadata].map(metadata, metadata.?managedFields.orValue([])
      .filter(m, m.operation == "Apply" && "f:metadata" in m.?fieldsV1.orValue({})).map(m, m.?manager.orValue("")))
  validations:
  - expression: variables.changedMetadata.size() == 0
    reason: Forbidden
    messageExpression: '"metadata." + string(variables.changedMetadata[0]) + ": a pipeline can only add values to spec.versions"'
  - expression: variables.changedFields.size() == 0
    reason: Forbidden
    messageExpression: '"spec." + string(variables.changedFields[0]) + ": a pipeline can only add values to spec.versions"'
  - expression: variables.removed.size() == 0
    reason: Forbidden
    messageExpression: >-
      "spec.versions: a pipeline cannot remove " + variables.removed[0] +
      "; with server-side apply, use another field manager for each version"
  - expression: variables.changedSettings.size() == 0
    reason: Forbidden
    messageExpression: >-
      "spec.versions: a pipeline cannot change " + variables.changedSettings[0][0] + "; that requires the ClusterRole windlass-editor"
  - expression: variables.withoutValues.size() == 0
    reason: Forbidden
    messageExpression: >-
      "spec.versions: a pipeline can add " + string(variables.withoutValues[0].version) + " only with values, for example image=ami-0a1b2c3d"
  - expression: variables.lostValues.size() == 0
    reason: Forbidden
    messageExpression: >-
      "spec.versions: a pipeline cannot remove a value of " + string(variables.lostValues[0].version) +
      "; keep an entry for each name and selector that it has"
  - expression: variables.metadataManagers[1].all(manager, manager in variables.metadataManagers[0])
    reason: Forbidden
    message: 'metadata.managedFields: a pipeline cannot take over the fields of kubectl apply, and does not need them'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-pipelines
spec:
  policyName: windlass-pipelines
  validationActions: [Deny]
