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
  name: freezes.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: Freeze
    listKind: FreezeList
    plural: freezes
    shortNames:
    - fz
    singular: freeze
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Active")].status
      name: Active
      type: string
    - jsonPath: .status.conditions[?(@.type=="Active")].reason
      name: Why
      type: string
    - jsonPath: .status.effect
      name: Effect
      type: string
    - jsonPath: .status.scope
      name: Scope
      type: string
    - jsonPath: .status.clusters
      name: Clusters
      type: integer
    - jsonPath: .spec.by
      name: By
      type: string
    - jsonPath: .spec.reason
      name: Reason
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.from
      name: Start
      type: string
    - jsonPath: .spec.until
      name: End
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Freeze stops the upgrades that it covers until it expires or is deleted. A Freeze in the hub's own namespace covers all
          namespaces.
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
            description: spec is immutable, except for from, until, reason and liftedBy.
            properties:
              by:
                description: by is the author, and must be the user name of the caller.
                maxLength: 256
                type: string
                x-kubernetes-validations:
                - message: 'spec.by: must be your own user name, as kubectl auth whoami
                    prints it'
                  rule: self.trim() != ''
              effect:
                description: 'effect is NoNewMachines (default: only machines in progress
                  finish) or NoNewClusters (clusters in progress finish).'
                enum:
                - NoNewMachines
                - NoNewClusters
                type: string
              from:
                description: 'from is the start time. Default: immediately.'
                maxLength: 40
                type: string
                x-kubernetes-validations:
                - message: 'spec.from: must be an RFC 3339 time, for example 2026-12-18T16:00:00Z
                    or 2026-12-01T02:00:00+01:00'
                  rule: self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
              liftedBy:
                description: |-
                  liftedBy is the user who ended the Freeze early, and must be the caller. Other users than its author need the RBAC verb lift on
                  freezes.
                maxLength: 256
                type: string
                x-kubernetes-validations:
                - message: 'spec.liftedBy: must be your own user name, as kubectl
                    auth whoami prints it; or omit it'
                  rule: self.trim() != ''
              reason:
                description: reason is shown to other users.
                maxLength: 1024
                type: string
                x-kubernetes-validations:
                - message: 'spec.reason: must not be empty, for example Christmas
                    holidays'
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
              scope:
                description: scope selects the clusters.
                properties:
                  all:
                    description: all selects every cluster.
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'spec.scope.all: can only be true; otherwise omit it'
                      rule: self
                  clusters:
                    description: clusters selects clusters by <management cluster>/<namespace>/<name>.
                    items:
                      maxLength: 360
                      type: string
                      x-kubernetes-validations:
                      - message: 'spec.scope.clusters: each must be <management cluster>/<namespace>/<name>,
                          for example mgmt-a/shop/eu-1'
                        rule: self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')
                    maxItems: 500
                    type: array
                    x-kubernetes-list-type: set
                    x-kubernetes-validations:
                    - message: 'spec.scope.clusters: must not be empty, for example
                        [mgmt-a/shop/eu-1]'
                      rule: size(self) > 0
                  managementClusters:
                    description: managementClusters selects all clusters of these
                      management clusters.
                    items:
                      maxLength: 40
                      type: string
                      x-kubernetes-validations:
                      - message: 'spec.scope.managementClusters: each must be the
                          name of a ManagementCluster, for example mgmt-a'
                        rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                    x-kubernetes-validations:
                    - message: 'spec.scope.managementClusters: must not be empty,
                        for example [mgmt-a]'
                      rule: size(self) > 0
                  policies:
                    description: policies selects the rollouts of these policies.
                    items:
                      maxLength: 40
                      type: string
                      x-kubernetes-validations:
                      - message: 'spec.scope.policies: each must be the name of a
                          RolloutPolicy, for example k8s-1-33'
                        rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                    x-kubernetes-validations:
                    - message: 'spec.scope.policies: must not be empty, for example
                        [k8s-1-33]'
                      rule: size(self) > 0
                  selector:
                    description: selector selects WorkloadClusters by label.
                    properties:
                      matchExpressions:
                        description: matchExpressions is a list of label selector
                          requirements. The requirements are ANDed.
                        items:
                          description: |-
                            A label selector requirement is a selector that contains values, a key, and an operator that
                            relates the key and values.
                          properties:
                            key:
                              description: key is the label key that the selector
                                applies to.
                              type: string
                            operator:
                              description: |-
                                operator represents a key's relationship to a set of values.
                                Valid operators are In, NotIn, Exists and DoesNotExist.
                              type: string
                            values:
                              description: |-
                                values is an array of string values. If the operator is In or NotIn,
                                the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                the values array must be empty. This array is replaced during a strategic
                                merge patch.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - key
                          - operator
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        type: array
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        additionalProperties:
                          type: string
                        description: |-
                          matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                          map is equivalent to an element of matchExpressions, whose key field is "key", the
                          operator is "In", and the values array contains only "value". The requirements are ANDed.
                        type: object
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: 'spec.scope: exactly one of all, policies, clusters, selector
                    and managementClusters is required, for example {all: true} or
                    {policies: [k8s-1-33]}'
                  rule: '[has(self.all), has(self.policies), has(self.clusters), has(self.selector),
                    has(self.managementClusters)].filter(given, given).size() == 1'
                - fieldPath: .selector
                  message: 'spec.scope.selector: must not be empty, for example matchLabels:
                    {tier: prod}; to select every cluster, write all: true instead'
                  rule: '!has(self.selector) || (has(self.selector.matchLabels) &&
                    size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions)
                    && size(self.selector.matchExpressions) > 0)'
              until:
                description: until is the end time. Without it, the Freeze lasts until
                  it is lifted or deleted.
                maxLength: 40
                type: string
                x-kubernetes-validations:
                - message: 'spec.until: must be an RFC 3339 time, for example 2027-01-07T06:00:00Z
                    or 2026-12-01T02:00:00+01:00'
                  rule: self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .scope
              message: 'spec.scope: is required, for example {all: true}, {policies:
                [k8s-1-33]} or {clusters: [mgmt-a/shop/eu-1]}'
              reason: FieldValueRequired
              rule: has(self.scope)
            - fieldPath: .by
              message: 'spec.by: is required: your own user name, as kubectl auth
                whoami prints it'
              reason: FieldValueRequired
              rule: has(self.by)
            - fieldPath: .reason
              message: 'spec.reason: is required, for example Christmas holidays'
              reason: FieldValueRequired
              rule: has(self.reason)
            - fieldPath: .until
              message: 'spec.until: must be later than from'
              rule: '!has(self.from) || !has(self.until) || !self.from.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$'')
                || !self.until.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$'')
                || timestamp(self.from) < timestamp(self.until)'
            - message: only from, until, reason and liftedBy of a Freeze can be changed;
                for anything else create another Freeze and delete this one
              rule: has(self.scope) == has(oldSelf.scope) && (!has(self.scope) ||
                self.scope == oldSelf.scope) && has(self.effect) == has(oldSelf.effect)
                && (!has(self.effect) || self.effect == oldSelf.effect) && has(self.by)
                == has(oldSelf.by) && (!has(self.by) || self.by == oldSelf.by) &&
                has(self.reference) == has(oldSelf.reference) && (!has(self.reference)
                || self.reference == oldSelf.reference)
          status:
            description: status reports whether the Freeze is active.
            properties:
              clusters:
                description: clusters counts the clusters that the Freeze currently
                  covers.
                format: int32
                minimum: 0
                type: integer
              conditions:
                description: conditions contains Active, and Holding, which is True
                  once no further machine of the covered clusters can start.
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
              effect:
                description: effect is spec.effect with its default applied.
                enum:
                - NoNewMachines
                - NoNewClusters
                type: string
              notHolding:
                description: notHolding lists up to 20 clusters in which machines
                  may still start although the Freeze is in force, as with an open
                  proposal.
                items:
                  description: FailingCluster is a cluster that failed, and its last
                    error.
                  properties:
                    message:
                      description: message describes the problem, including the last
                        error from k8sd.
                      maxLength: 1024
                      type: string
                    name:
                      description: name of the cluster, as <management cluster>/<namespace>/<name>.
                      maxLength: 360
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
              scope:
                description: scope summarizes the scope, such as "policies k8s-1-33".
                maxLength: 128
                type: string
              until:
                description: until is the next start or end as an RFC 3339 time, or
                  "act" if the Freeze has no end.
                maxLength: 32
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
