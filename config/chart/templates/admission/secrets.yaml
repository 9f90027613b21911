# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# The API server answers a deletion with the whole object if a finalizer keeps that, also in a dry run. The propagation policies Orphan
# and Foreground add a finalizer. This policy refuses such deletions to a registrar who may not read the Secret. A registrar is whoever
# may create ManagementClusters in its namespace. Other users are not restricted.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-registrars
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [DELETE]
      resources: [secrets]
  matchConditions:
  - name: by-registrar
    expression: >-
      authorizer.group("fleet.windlass.dev").resource("managementclusters").namespace(request.namespace).check("create").allowed() &&
      !authorizer.requestResource.check("get").allowed()
  validations:
  - expression: >-
      (!has(request.options.propagationPolicy) || request.options.propagationPolicy == "Background") &&
      (!has(request.options.orphanDependents) || !request.options.orphanDependents)
    reason: Forbidden
    message: the response would contain the Secret, which you may not read; delete it with --cascade=background
  - expression: '!has(oldObject.metadata.finalizers) || size(oldObject.metadata.finalizers) == 0'
    reason: Forbidden
    message: the Secret has finalizers, so the response would contain it; only a user who may read it can delete it
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-registrars
spec:
  policyName: windlass-registrars
  validationActions: [Deny]
---
# RBAC cannot limit create by name. This policy allows the hub to write only the Secrets with the tokens that it renews
# (spec.renewToken of a ManagementCluster) and its keys for hidden values, and none that Kubernetes would fill with the token of a
# ServiceAccount. Nor can RBAC limit a patch to finalizers, which is all that the hub may change in a ClusterRepository.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-hub-secrets
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [secrets]
    - apiGroups: [fleet.windlass.dev]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [clusterrepositories]
  matchConditions:
  - name: by-hub
    expression: request.userInfo.username == "system:serviceaccount:windlass-system:windlass-hub"
  validations:
  - expression: >-
      request.resource.resource != "clusterrepositories" || dyn(object).spec == dyn(oldObject).spec &&
      object.metadata.?labels == oldObject.metadata.?labels && object.metadata.?annotations == oldObject.metadata.?annotations &&
      object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
    reason: Forbidden
    message: the hub may change only the finalizers of a ClusterRepository
  - expression: >-
      request.resource.resource != "secrets" || object.metadata.name.matches("-(renewed-token|hash-key)$") && dyn(object).type == "Opaque"
    reason: Forbidden
    message: the hub may write only Opaque Secrets whose names end in -renewed-token or -hash-key
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-hub-secrets
spec:
  policyName: windlass-hub-secrets
  validationActions: [Deny]
