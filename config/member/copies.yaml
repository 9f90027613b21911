# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# RBAC cannot limit create and delete to some names. With this policy the hub can neither take the name of another machine template
# nor delete one. It does not restrict the content of a copy.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-member-copies
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [infrastructure.cluster.x-k8s.io] # windlass register --copy-templates adds the groups of other kinds
      apiVersions: ["*"]
      operations: [CREATE, DELETE]
      resources: ["*"]
  matchConditions:
  - name: by-windlass
    expression: request.userInfo.username == "system:serviceaccount:windlass-system:windlass-member"
  - name: templates
    expression: request.resource.resource.endsWith("templates")
  variables:
  - name: metadata
    expression: 'dyn(request.operation == "DELETE" ? oldObject.metadata : object.metadata)'
  validations:
  - expression: >-
      variables.metadata.name.matches("-wl-[0-9a-f]{10}$") &&
      "labels" in variables.metadata && variables.metadata.labels != null && "windlass.dev/copy-for" in variables.metadata.labels
    reason: Invalid # the hub takes Forbidden for a missing permission
    message: >-
      Windlass may create and delete only its own copies of machine templates, which have the label windlass.dev/copy-for and a name
      that ends in -wl- and ten hexadecimal digits
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-member-copies
spec:
  policyName: windlass-member-copies
  validationActions: [Deny]
---
# access: Upgrade, clusterAPI: true, copyTemplates. windlass register --copy-templates adds get, list, create and delete for each kind.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: windlass-member-copies
rules: []
