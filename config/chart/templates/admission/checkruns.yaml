# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# Only the hub requests the checks of a rollout. Users may create manual CheckRuns, and delete any run except a baseline. The hub is
# identified by its permission to write results, so it may also run with an administrator's kubeconfig.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: windlass-checkruns
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [fleet.windlass.dev]
      apiVersions: [v1alpha1]
      operations: [CREATE, UPDATE, DELETE]
      resources: [checkruns]
  matchConditions:
  - name: not-by-hub
    expression: >-
      !authorizer.group("fleet.windlass.dev").resource("checkruns").subresource("status").namespace(request.namespace)
      .check("patch").allowed()
  - name: not-by-kubernetes # namespace deletion and garbage collection
    expression: >-
      !(request.userInfo.username in ["system:kube-controller-manager", "system:serviceaccount:kube-system:namespace-controller",
      "system:serviceaccount:kube-system:generic-garbage-collector"])
  variables:
  - name: creates
    expression: request.operation == "CREATE"
  - name: reservedFields # a new field is reserved until it is listed here
    expression: >-
      dyn(object.spec).filter(k, !(k in ["check", "builtin", "at", "workloadCluster", "cluster", "to", "wave", "noDrain"]))
  - name: metadata
    expression: dyn(object.metadata)
  - name: reservedKeys
    expression: >-
      ["labels", "annotations"].map(part, part in variables.metadata ?
      variables.metadata[part].filter(k, k.startsWith("fleet.windlass.dev/") && k != "fleet.windlass.dev/trial") : [])
  validations:
  - expression: '!variables.creates || object.spec.at == "Manual"'
    reason: Forbidden
    messageExpression: '"spec.at: only the hub creates runs at " + object.spec.at + "; use Manual"'
  - expression: '!variables.creates || variables.reservedFields.size() == 0'
    reason: Forbidden
    messageExpression: '"spec." + string(variables.reservedFields[0]) + ": only the hub sets this field; omit it"'
  - expression: '!variables.creates || variables.reservedKeys.all(keys, keys.size() == 0)'
    reason: Forbidden
    messageExpression: >-
      "metadata: only the hub sets " + string((variables.reservedKeys[0] + variables.reservedKeys[1])[0]) + "; omit it"
  - expression: '!variables.creates || !object.metadata.name.matches("-[0-9a-f]{10}$")'
    reason: Forbidden
    messageExpression: >-
      "metadata.name: " + object.metadata.name + " ends in a hash, like the runs of a rollout; use, for example, manual-1"
  - expression: request.operation != "UPDATE"
    reason: Forbidden
    message: only the hub changes a CheckRun; delete it to run the check again
  - expression: request.operation != "DELETE" || !has(oldObject.spec.recordsBaseline) || !oldObject.spec.recordsBaseline
    reason: Forbidden
    message: >-
      spec.recordsBaseline: only the hub deletes a baseline, since the state before the upgrade cannot be recorded again; to repeat
      a check, delete the run that failed
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: windlass-checkruns
spec:
  policyName: windlass-checkruns
  validationActions: [Deny]
