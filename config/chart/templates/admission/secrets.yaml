# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# RBAC cannot limit create by name. This policy allows the hub to write only the Secrets with the tokens that it renews
# (spec.renewToken of a ManagementCluster), and none that Kubernetes would fill with the token of a ServiceAccount.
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
  matchConditions:
  - name: by-hub
    expression: request.userInfo.username == "system:serviceaccount:windlass-system:windlass-hub"
  validations:
  - expression: object.metadata.name.endsWith("-renewed-token") && object.type == "Opaque"
    reason: Forbidden
    message: the hub may write only Opaque Secrets whose names end in -renewed-token
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-hub-secrets
spec:
  policyName: windlass-hub-secrets
  validationActions: [Deny]
