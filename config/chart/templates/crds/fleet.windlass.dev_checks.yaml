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
  name: checks.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: Check
    listKind: CheckList
    plural: checks
    singular: check
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.builtin
      name: Builtin
      type: string
    - jsonPath: .spec.timeout
      name: Timeout
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Why
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Check is a test that RolloutPolicies of its namespace run before
          and after upgrades. Its result is Passed, Failed or Unknown.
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
            description: spec defines the test.
            properties:
              builtin:
                description: builtin selects a built-in check.
                enum:
                - Workloads
                - DisruptionBudgets
                - Webhooks
                - RemovedAPIs
                type: string
              exemptBudgets:
                description: |-
                  exemptBudgets lists PodDisruptionBudgets that do not fail builtin DisruptionBudgets, as <namespace>/<name>. An asterisk matches any
                  part of either. A drain still respects them.
                items:
                  maxLength: 317
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.exemptBudgets[]: must be <namespace>/<name>, for
                      example kafka/events-*'
                    rule: self.matches('^[-a-z0-9*]+/[-a-z0-9.*]+$')
                maxItems: 50
                type: array
                x-kubernetes-list-type: set
              job:
                description: job requires a Job to complete.
                properties:
                  cronJob:
                    description: 'cronJob is the template of the Job, as <namespace>/<name>.
                      It must have the label fleet.windlass.dev/check: "true".'
                    maxLength: 128
                    type: string
                    x-kubernetes-validations:
                    - message: 'job.cronJob: must be <namespace>/<name>, for example
                        ops/smoke'
                      rule: self.matches('^[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9.]*$')
                  in:
                    description: in is Workload (default) or Management.
                    enum:
                    - Workload
                    - Management
                    type: string
                required:
                - cronJob
                type: object
                x-kubernetes-preserve-unknown-fields: true
              objects:
                description: objects requires an expression to hold for Kubernetes
                  objects.
                properties:
                  apiVersion:
                    description: apiVersion of the objects, such as apps/v1.
                    maxLength: 317
                    minLength: 1
                    type: string
                  expression:
                    description: expression is CEL with the variable object, such
                      as object.status.?readyReplicas.orValue(0) >= 2.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  in:
                    description: in is Workload (default) or Management. In the management
                      cluster, only the namespace of the Cluster is read.
                    enum:
                    - Workload
                    - Management
                    type: string
                  kind:
                    description: kind of the objects, such as Deployment.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name selects one object.
                    maxLength: 253
                    type: string
                  namespace:
                    description: 'namespace of the objects. Default: all.'
                    maxLength: 63
                    type: string
                  selector:
                    description: selector selects objects by their labels.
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
                required:
                - apiVersion
                - expression
                - kind
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - fieldPath: .kind
                  message: 'objects.kind: must not be Secret, since the results would
                    disclose its contents'
                  rule: '!(self.kind.lowerAscii() in [''secret'', ''secrets'', ''secretlist''])
                    || self.apiVersion.matches(''.+/'')'
              prometheus:
                description: prometheus requires every series of a query to be within
                  bounds.
                properties:
                  max:
                    description: max is the highest value that passes.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'prometheus.max: must be a number in quotes, for example
                        ''0.01'''
                      rule: self.matches('^-?[0-9]+([.][0-9]+)?([eE][-+]?[0-9]{1,2})?$')
                  min:
                    description: min is the lowest value that passes.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'prometheus.min: must be a number in quotes, for example
                        ''0.99'''
                      rule: self.matches('^-?[0-9]+([.][0-9]+)?([eE][-+]?[0-9]{1,2})?$')
                  query:
                    description: |-
                      query is PromQL. Inside its strings, ${cluster.name}, ${cluster.namespace}, ${cluster.labels.KEY}, ${managementCluster}, ${wave} and
                      ${version} are replaced.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  secretRef:
                    description: secretRef names a Secret with the key url, and optionally
                      token, headers and ca.crt.
                    properties:
                      name:
                        description: name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                required:
                - query
                - secretRef
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: 'prometheus: min or max is required, for example max: ''0.01'''
                  rule: has(self.min) || has(self.max)
              timeout:
                description: timeout is how long the check may take to pass. Default
                  10m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'spec.timeout: must be a duration from 1s to 24h, for example
                    10m'
                  rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                    && duration(self) >= duration('1s') && duration(self) <= duration('24h')
              webhook:
                description: webhook requests the result from an HTTP endpoint.
                properties:
                  secretRef:
                    description: secretRef names a Secret with the key url, and optionally
                      token, headers and ca.crt.
                    properties:
                      name:
                        description: name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                required:
                - secretRef
                type: object
                x-kubernetes-preserve-unknown-fields: true
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: 'spec: exactly one of builtin, objects, prometheus, job and
                webhook is required, for example builtin: Workloads'
              rule: '[has(self.builtin), has(self.objects), has(self.prometheus),
                has(self.job), has(self.webhook)].filter(given, given).size() == 1'
            - fieldPath: .exemptBudgets
              message: 'spec.exemptBudgets: applies to one builtin only, for example
                builtin: DisruptionBudgets'
              rule: '!has(self.exemptBudgets) || has(self.builtin) && self.builtin
                == ''DisruptionBudgets'''
          status:
            description: status reports whether the spec is valid.
            properties:
              conditions:
                description: conditions contains Ready. If the spec is invalid, its
                  message names the field, and each result is Unknown.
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
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata
          message: 'metadata.name: must be at most 63 characters, for example error-rate'
          rule: size(self.metadata.name) <= 63
    served: true
    storage: true
    subresources:
      status: {}
