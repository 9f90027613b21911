---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    fleet.windlass.dev/revision: "12"
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/part-of: windlass
  name: approvals.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: Approval
    listKind: ApprovalList
    plural: approvals
    shortNames:
    - apv
    singular: approval
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.rollout
      name: Rollout
      type: string
    - jsonPath: .spec.wave
      name: Wave
      type: string
    - jsonPath: .spec.decision
      name: Decision
      type: string
    - jsonPath: .status.conditions[?(@.type=="Valid")].status
      name: Valid
      type: string
    - jsonPath: .status.conditions[?(@.type=="Valid")].reason
      name: Why
      type: string
    - jsonPath: .spec.by
      name: By
      type: string
    - jsonPath: .spec.expiresAt
      name: Expires
      type: string
    - jsonPath: .spec.reason
      name: Reason
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Approval approves or rejects a wave of a Rollout, for the plan that its author reviewed. It is immutable; delete it to withdraw
          it.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec is immutable.
            properties:
              by:
                description: by is the author, and must be the user name of the caller.
                maxLength: 256
                type: string
                x-kubernetes-validations:
                - message: 'spec.by: must be your own user name, as kubectl auth whoami
                    prints it'
                  rule: self.trim() != ''
              decision:
                description: decision is the result of the review.
                enum:
                - Approved
                - Rejected
                type: string
              expiresAt:
                description: 'expiresAt is when the Approval expires. Default: never.'
                maxLength: 40
                type: string
                x-kubernetes-validations:
                - message: 'spec.expiresAt: must be an RFC 3339 time, for example
                    2026-12-01T00:00:00Z or 2026-12-01T02:00:00+01:00'
                  rule: self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
              planDigest:
                description: |-
                  planDigest is the status.digest of the Rollout that the author reviewed. The Approval stays valid while the plan is
                  unchanged, or was only slowed down.
                maxLength: 128
                type: string
                x-kubernetes-validations:
                - message: 'spec.planDigest: must be the value of status.digest of
                    the Rollout'
                  rule: self.matches('^[A-Za-z0-9:._-]+$')
              reason:
                description: reason is shown to other users.
                maxLength: 1024
                type: string
                x-kubernetes-validations:
                - message: 'spec.reason: must not be empty, for example canaries checked,
                    no alerts'
                  rule: self.trim() != ''
              reference:
                description: reference identifies a related change request, commit
                  or incident.
                maxLength: 256
                type: string
                x-kubernetes-validations:
                - message: 'spec.reference: must not be empty, for example CHG0042;
                    or omit it'
                  rule: self.trim() != ''
              rollout:
                description: rollout is the name of the Rollout, in this namespace.
                maxLength: 63
                type: string
                x-kubernetes-validations:
                - message: 'spec.rollout: must be the name of a Rollout, for example
                    k8s-1-33-7c2f1'
                  rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
              wave:
                description: wave is the name of a wave of the policy, or canaries.
                maxLength: 63
                type: string
                x-kubernetes-validations:
                - message: 'spec.wave: must be the name of a wave, for example canaries
                    or early'
                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .rollout
              message: 'spec.rollout: is required, for example k8s-1-33-7c2f1'
              reason: FieldValueRequired
              rule: has(self.rollout)
            - fieldPath: .wave
              message: 'spec.wave: is required, for example canaries or early'
              reason: FieldValueRequired
              rule: has(self.wave)
            - fieldPath: .planDigest
              message: 'spec.planDigest: is required: the value of status.digest of
                the Rollout'
              reason: FieldValueRequired
              rule: has(self.planDigest)
            - fieldPath: .decision
              message: 'spec.decision: is required: Approved or Rejected'
              reason: FieldValueRequired
              rule: has(self.decision)
            - fieldPath: .by
              message: 'spec.by: is required: your own user name, as kubectl auth
                whoami prints it'
              reason: FieldValueRequired
              rule: has(self.by)
            - fieldPath: .reason
              message: 'spec.reason: is required, for example canaries checked, no
                alerts'
              reason: FieldValueRequired
              rule: has(self.reason)
            - message: an Approval cannot be changed; create another one, since the
                newest of each author counts, or delete this one
              rule: has(self.rollout) == has(oldSelf.rollout) && (!has(self.rollout)
                || self.rollout == oldSelf.rollout) && has(self.wave) == has(oldSelf.wave)
                && (!has(self.wave) || self.wave == oldSelf.wave) && has(self.planDigest)
                == has(oldSelf.planDigest) && (!has(self.planDigest) || self.planDigest
                == oldSelf.planDigest) && has(self.decision) == has(oldSelf.decision)
                && (!has(self.decision) || self.decision == oldSelf.decision) && has(self.expiresAt)
                == has(oldSelf.expiresAt) && (!has(self.expiresAt) || self.expiresAt
                == oldSelf.expiresAt) && has(self.by) == has(oldSelf.by) && (!has(self.by)
                || self.by == oldSelf.by) && has(self.reason) == has(oldSelf.reason)
                && (!has(self.reason) || self.reason == oldSelf.reason) && has(self.reference)
                == has(oldSelf.reference) && (!has(self.reference) || self.reference
                == oldSelf.reference)
          status:
            description: status reports whether the Approval is valid.
            properties:
              authorVerified:
                description: |-
                  authorVerified reports whether the API server verified spec.by. Once true, it survives changes of the admission policy
                  windlass-acts, such as an upgrade of Windlass, as long as that policy stays in force.
                type: boolean
              conditions:
                description: conditions contains Valid, which reports whether the
                  Approval counts.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              observedDigest:
                description: observedDigest is the digest of the Rollout's plan while
                  the reason is DigestChanged.
                maxLength: 128
                type: string
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.rollout
    served: true
    storage: true
    subresources:
      status: {}
