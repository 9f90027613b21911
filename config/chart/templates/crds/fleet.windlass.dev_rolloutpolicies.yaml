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
  name: rolloutpolicies.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: RolloutPolicy
    listKind: RolloutPolicyList
    plural: rolloutpolicies
    shortNames:
    - rp
    singular: rolloutpolicy
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.target
      name: Target
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Why
      type: string
    - jsonPath: .status.conditions[?(@.type=="Stalled")].status
      name: Stalled
      type: string
    - jsonPath: .status.actionRequired.reason
      name: Action-Required
      type: string
    - jsonPath: .status.conditions[?(@.type=="UpToDate")].status
      name: Up-To-Date
      type: string
    - jsonPath: .status.conditions[?(@.type=="UpToDate")].reason
      name: State
      type: string
    - jsonPath: .status.oldestVersion
      name: Oldest-Version
      type: string
    - jsonPath: .status.selected
      name: Selected
      type: integer
    - jsonPath: .status.outdated
      name: Behind
      type: integer
    - jsonPath: .spec.paused
      name: Paused
      type: boolean
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.rollout
      name: Rollout
      priority: 1
      type: string
    - jsonPath: .status.canaries
      name: Canaries
      priority: 1
      type: integer
    - jsonPath: .status.actionRequired.message
      name: Problem
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          RolloutPolicy defines a target version, the clusters to upgrade, their order and their pace. The hub creates a Rollout whenever
          the target changes.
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
            description: spec is the desired state.
            properties:
              announce:
                description: |-
                  announce keeps the next upgrade of each cluster in the annotation windlass.dev/next-upgrade of its Cluster, and notifies webhooks
                  about a day ahead. A Cluster is never annotated if its ClusterClass reads its annotations. If the class has an external patch or
                  cannot be read, that requires writing true. Default: true.
                type: boolean
              anyTime:
                description: |-
                  anyTime allows upgrades without a calendar of the policy. One whose clusterSelector matches a cluster still applies.
                  It cannot be combined with calendars or calendarsByCluster.
                type: boolean
                x-kubernetes-validations:
                - message: 'spec.anyTime: can only be true; otherwise omit it'
                  rule: self
              calendars:
                description: |-
                  calendars names MaintenanceCalendars of this namespace. Machines start only while all are open. A missing or invalid calendar is
                  closed. If several have a clusterSelector, each of those applies only to its own clusters, and a cluster that none of them selects
                  is not upgraded, and requires action.
                items:
                  maxLength: 253
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.calendars: each must be the name of a MaintenanceCalendar,
                      for example eu-nights'
                    rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                maxItems: 10
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'spec.calendars: must not be empty, for example [eu-nights];
                    to upgrade at any time, write anyTime: true instead'
                  rule: size(self) > 0
              calendarsByCluster:
                description: |-
                  calendarsByCluster names MaintenanceCalendars that each apply to the clusters in their clusterSelector, such as one for each
                  region. A cluster that none of them selects is not upgraded, and requires action.
                items:
                  maxLength: 253
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.calendarsByCluster: each must be the name of a
                      MaintenanceCalendar, for example eu'
                    rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                maxItems: 50
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'spec.calendarsByCluster: must not be empty, for example
                    [eu, us]'
                  rule: size(self) > 0
              canaries:
                description: canaries are upgraded and verified before any wave starts.
                properties:
                  approval:
                    description: approval is required before the canaries start.
                    properties:
                      count:
                        description: count is the number of distinct users who must
                          approve. change.requestedBy must be set, and that user does
                          not count.
                        format: int32
                        type: integer
                        x-kubernetes-validations:
                        - message: 'approval.count: must be 1 to 10, for example 1'
                          rule: self >= 1 && self <= 10
                    required:
                    - count
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  deadline:
                    description: 'deadline halts the rollout if the canaries take
                      longer. Only time in which work is allowed counts. Default:
                      none.'
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'canaries.deadline: must be a duration from 1s to 8760h,
                        for example 2h'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) >= duration('1s') && duration(self) <= duration('8760h')
                  names:
                    description: names of clusters, as <management cluster>/<namespace>/<name>.
                      One that is not selected by the policy is an error.
                    items:
                      maxLength: 360
                      type: string
                      x-kubernetes-validations:
                      - message: 'canaries.names: each must be <management cluster>/<namespace>/<name>,
                          for example mgmt-a/shop/eu-1'
                        rule: self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: set
                    x-kubernetes-validations:
                    - message: 'canaries.names: must not be empty, for example [mgmt-a/shop/eu-1]'
                      rule: size(self) > 0
                  none:
                    description: none runs the rollout without canaries.
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'canaries.none: can only be true; otherwise omit it'
                      rule: self
                  selector:
                    description: selector matches labels of WorkloadClusters among
                      the selected ones.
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
                  soakDuration:
                    description: |-
                      soakDuration is how long the canaries must stay healthy before the first wave starts. Default: 4h with target.follow,
                      otherwise 30m.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'canaries.soakDuration: must be a duration from 0s
                        to 720h, for example 30m, 1h'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) <= duration('720h')
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: 'canaries: exactly one of names, selector and none is required,
                    for example names: [mgmt-a/shop/eu-1], or none: true'
                  rule: '[has(self.names), has(self.selector), has(self.none)].filter(given,
                    given).size() == 1'
                - fieldPath: .selector
                  message: 'canaries.selector: must not be empty, for example matchLabels:
                    {tier: canary}'
                  rule: '!has(self.selector) || (has(self.selector.matchLabels) &&
                    size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions)
                    && size(self.selector.matchExpressions) > 0)'
              catchUp:
                description: catchUp configures the time after the last wave.
                properties:
                  behind:
                    description: |-
                      behind is Report (list such clusters in the status) or Upgrade (start another rollout an hour after the last one has
                      succeeded, or at once for an expedited release, with the limits, approval and soak of the last wave). Default: Upgrade with
                      target.follow, unless the policy allows minor upgrades without patchedBy; otherwise Report.
                    enum:
                    - Report
                    - Upgrade
                    type: string
                  drift:
                    description: |-
                      drift is deprecated and has no effect: clusters that leave the target are listed in status.behind. To upgrade them, set
                      behind: Upgrade.
                    enum:
                    - Report
                    - Correct
                    type: string
                    x-kubernetes-validations:
                    - message: 'catchUp.drift: Correct is not supported; write catchUp.behind:
                        Upgrade instead'
                      reason: FieldValueForbidden
                      rule: self != 'Correct'
                  lateJoiners:
                    description: |-
                      lateJoiners is deprecated and has no effect: clusters that are selected late are listed in status.behind. To upgrade them,
                      set behind: Upgrade.
                    enum:
                    - Include
                    - Ignore
                    type: string
                  until:
                    description: until is how long catch-up lasts after the last wave.
                      Default 720h.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'catchUp.until: must be a duration from 1s to 8760h,
                        for example 720h'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) >= duration('1s') && duration(self) <= duration('8760h')
                type: object
                x-kubernetes-preserve-unknown-fields: true
              change:
                description: change identifies the change request of the rollout,
                  and is copied into records.
                properties:
                  reference:
                    description: reference of the change.
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: 'change.reference: must not be empty, for example CHG0042'
                      rule: self.trim() != ''
                  requestedBy:
                    description: |-
                      requestedBy is the user who requests the change, and must be the caller. It is required if Approvals are needed, and this user
                      cannot approve.
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: 'change.requestedBy: must not be empty, for example
                        jane@example.com'
                      rule: self.trim() != ''
                type: object
                x-kubernetes-preserve-unknown-fields: true
              checkWorkloads:
                description: |-
                  checkWorkloads runs the built-in check Workloads after each cluster, in place also after each machine, and throughout the soak of
                  the canaries, or each soak of a minor upgrade. It does so wherever checks has no Check with that builtin, and needs no
                  Check object. Default: true.
                type: boolean
              checks:
                description: checks names further Checks to run, and when.
                items:
                  description: PolicyCheck runs a Check at one point of a rollout.
                  properties:
                    at:
                      description: at is the point of the rollout at which the check
                        runs.
                      enum:
                      - BeforeWave
                      - BeforeCluster
                      - AfterMachine
                      - AfterCluster
                      - Soak
                      - Finally
                      type: string
                    default:
                      description: default marks the default check in the status of
                        a Rollout. It has builtin Workloads, and no Check object.
                        A policy cannot set it.
                      type: boolean
                    name:
                      description: name of a Check in this namespace. A missing one
                        is Unknown.
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: 'checks[].name: must be the name of a Check, for
                          example workloads'
                        rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                    waves:
                      description: |-
                        waves limits the check to these waves, which may include canaries. Their checks also apply to any cluster that is the first
                        with a version or image. Default: all.
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 21
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: set
                  required:
                  - at
                  - name
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                maxItems: 10
                type: array
                x-kubernetes-list-map-keys:
                - name
                - at
                x-kubernetes-list-type: map
              clusters:
                description: clusters selects the workload clusters.
                properties:
                  all:
                    description: all selects every cluster.
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'clusters.all: can only be true; otherwise omit it'
                      rule: self
                  continuouslyApplied:
                    description: |-
                      continuouslyApplied selects whether to Omit (default) or Include the clusters whose version Flux, Argo CD or an operator keeps
                      applying, unless a ClusterRepository declares them. An omitted cluster requires action, unless this is written as Omit or another
                      policy includes it. It has no effect on upgrades in place.
                    enum:
                    - Include
                    - Omit
                    type: string
                  except:
                    description: except omits some of the selected clusters.
                    properties:
                      names:
                        description: names of clusters, as <management cluster>/<namespace>/<name>.
                          No rollout is planned while one has never matched a cluster.
                        items:
                          maxLength: 360
                          type: string
                          x-kubernetes-validations:
                          - message: 'clusters.except.names: each must be <management
                              cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1'
                            rule: self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: set
                      selectors:
                        description: selectors match labels of WorkloadClusters.
                        items:
                          description: |-
                            A label selector is a label query over a set of resources. The result of matchLabels and
                            matchExpressions are ANDed. An empty label selector matches all objects. A null
                            label selector matches no objects.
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
                        maxItems: 50
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  managementClusterSelector:
                    description: managementClusterSelector matches labels of ManagementClusters.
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
                  names:
                    description: names of clusters, as <management cluster>/<namespace>/<name>.
                    items:
                      maxLength: 360
                      type: string
                      x-kubernetes-validations:
                      - message: 'clusters.names: each must be <management cluster>/<namespace>/<name>,
                          for example mgmt-a/shop/eu-1'
                        rule: self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')
                    maxItems: 500
                    type: array
                    x-kubernetes-list-type: set
                    x-kubernetes-validations:
                    - message: 'clusters.names: must not be empty, for example [mgmt-a/shop/eu-1]'
                      rule: size(self) > 0
                  selector:
                    description: selector matches labels of WorkloadClusters. With
                      managementClusterSelector both must match.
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
                - fieldPath: .names
                  message: 'clusters.names: cannot be combined with selector, managementClusterSelector
                    or all'
                  rule: '!has(self.names) || !(has(self.selector) || has(self.managementClusterSelector)
                    || has(self.all))'
                - fieldPath: .selector
                  message: 'clusters.selector: must not be empty, for example matchLabels:
                    {tier: prod}; to select every cluster, write all: true instead'
                  rule: '!has(self.selector) || has(self.all) || (has(self.selector.matchLabels)
                    && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions)
                    && size(self.selector.matchExpressions) > 0)'
                - fieldPath: .managementClusterSelector
                  message: 'clusters.managementClusterSelector: must not be empty,
                    for example matchLabels: {region: eu}; to select every cluster,
                    write all: true instead'
                  rule: '!has(self.managementClusterSelector) || has(self.all) ||
                    (has(self.managementClusterSelector.matchLabels) && size(self.managementClusterSelector.matchLabels)
                    > 0) || (has(self.managementClusterSelector.matchExpressions)
                    && size(self.managementClusterSelector.matchExpressions) > 0)'
                - fieldPath: .all
                  message: 'clusters.all: cannot be combined with selector'
                  rule: '!has(self.all) || !(has(self.selector) && ((has(self.selector.matchLabels)
                    && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions)
                    && size(self.selector.matchExpressions) > 0)))'
                - fieldPath: .all
                  message: 'clusters.all: cannot be combined with managementClusterSelector'
                  rule: '!has(self.all) || !(has(self.managementClusterSelector) &&
                    ((has(self.managementClusterSelector.matchLabels) && size(self.managementClusterSelector.matchLabels)
                    > 0) || (has(self.managementClusterSelector.matchExpressions)
                    && size(self.managementClusterSelector.matchExpressions) > 0)))'
              deferral:
                description: deferral limits how long a cluster owner can defer an
                  upgrade.
                properties:
                  max:
                    description: |-
                      max is the time after which the hub upgrades the cluster anyway; 0s disables deferrals. By default, and with 8760h, it never
                      does, and a deferral requires action after 14 days.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'deferral.max: must be a duration from 0s to 8760h,
                        for example 168h; 0s disables deferrals'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) >= duration('0s') && duration(self) <= duration('8760h')
                type: object
                x-kubernetes-preserve-unknown-fields: true
              failureBudget:
                description: 'failureBudget is Observed (default: only failures count
                  against maxFailures) or Reserved (clusters in progress also count).'
                enum:
                - Observed
                - Reserved
                type: string
              historyLimit:
                description: |-
                  historyLimit is how many Rollouts that have ended are kept, with their ClusterUpgrades. Older ones are deleted when their
                  RolloutRecords exist; the newest is never deleted. Default 5.
                format: int32
                type: integer
                x-kubernetes-validations:
                - message: 'spec.historyLimit: must be 0 to 100, for example 5'
                  rule: self >= 0 && self <= 100
              limits:
                description: limits restricts concurrent upgrades over all waves,
                  per management cluster or per label value. All limits apply.
                items:
                  description: Limit restricts concurrent upgrades per management
                    cluster or per label value.
                  properties:
                    max:
                      description: max is the maximum number of clusters in progress.
                      format: int32
                      type: integer
                      x-kubernetes-validations:
                      - message: 'limits[].max: must be 1 to 10000, for example 3'
                        rule: self >= 1 && self <= 10000
                    per:
                      description: per applies the limit to each management cluster.
                      enum:
                      - ManagementCluster
                      type: string
                    perLabel:
                      description: perLabel is the key of a label of WorkloadClusters;
                        clusters without it count together.
                      maxLength: 317
                      type: string
                      x-kubernetes-validations:
                      - message: 'limits[].perLabel: must be the key of a label, for
                          example example.com/site'
                        rule: self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations:
                  - message: 'limits[]: exactly one of per and perLabel is required,
                      for example {per: ManagementCluster, max: 3}, or {perLabel:
                      example.com/site, max: 1}'
                    rule: has(self.per) != has(self.perLabel)
                  - fieldPath: .max
                    message: 'limits[].max: is required, for example max: 3'
                    reason: FieldValueRequired
                    rule: has(self.max)
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: 'spec.limits: must not be empty, for example [{per: ManagementCluster,
                    max: 3}]; omit it for no limits'
                  rule: size(self) > 0
              patchedBy:
                description: |-
                  patchedBy makes this the policy of one minor upgrade, to target.follow.upTo, and names the policies that patch its clusters,
                  staging first. It upgrades those of their clusters that are one minor version below, each in the windows of its patch policy.
                  clusters and calendars can only restrict that.
                items:
                  maxLength: 40
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.patchedBy: each must be the name of a RolloutPolicy,
                      for example production'
                    rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                maxItems: 20
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'spec.patchedBy: must not be empty, for example [staging,
                    production]'
                  rule: size(self) > 0
              paused:
                description: 'paused suspends the policy: no cluster or machine starts.
                  Default: false.'
                type: boolean
              priority:
                description: |-
                  priority orders policies that select the same unclaimed cluster: the higher value goes first, then the older policy. Default
                  0.
                format: int32
                type: integer
                x-kubernetes-validations:
                - message: 'spec.priority: must be -1000 to 1000, for example 0 or
                    10'
                  rule: self >= -1000 && self <= 1000
              recovery:
                description: |-
                  recovery is Automatic (default) or Manual. With Automatic, the hub supersedes a stopped rollout by a newer release, retries a
                  timeout once, replaces an unavailable canary, and verifies a release despite deferred clusters. Manual waits for a user.
                enum:
                - Manual
                - Automatic
                type: string
              rollback:
                description: |-
                  rollback is Patches (default), Images or Never. With Images, a cluster returns to its previous node image if a new image of the same
                  version has broken it; outside staging, only until the end of its soak. Patches extends that to three days, aborts a new patch whose
                  machines get no Node, and installs a correction at once where no way back exists. With recovery: Manual, it is Never.
                enum:
                - Never
                - Images
                - Patches
                type: string
              target:
                description: target is the version to upgrade to.
                properties:
                  architecture:
                    description: |-
                      architecture is the CPU architecture of the machines, such as amd64, and is required with revision. Clusters with another one are
                      ineligible.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.architecture: must be an architecture as in
                        the status of a Node, for example amd64 or arm64'
                      rule: self.matches('^[a-z0-9]+$')
                  channel:
                    description: channel of the snap, such as 1.36-classic/stable,
                      or ${minor}-classic/stable with versions or follow.
                    maxLength: 128
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.channel: must not be empty, for example 1.33-classic/stable'
                      rule: size(self) > 0
                    - message: 'target.channel: must be a snap channel, for example
                        1.33-classic/stable'
                      rule: size(self) == 0 || self.replace('${minor}', '1').replace('${version}',
                        'v1').matches('^[A-Za-z0-9][-A-Za-z0-9._]*(/[A-Za-z0-9][-A-Za-z0-9._]*){0,2}$')
                  clusterAPI:
                    description: |-
                      clusterAPI upgrades clusters by setting version in their Cluster API objects. docs/reference/control-planes.md lists the supported
                      providers and their limits. Use {} to keep the ClusterClass and the machine templates.
                    properties:
                      clusterClass:
                        description: |-
                          clusterClass is the ClusterClass that is set together with the version, for example to change the node image. It must be in
                          the namespace of the current one. For clusters without a ClusterClass, use templates. Default: unchanged.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.clusterAPI.clusterClass: must be the name
                            of a ClusterClass, for example quick-start-v2'
                          rule: self.replace('${version}', 'v1').replace('${version.number}',
                            '1').replace('${minor}', '1').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')
                      images:
                        description: |-
                          images are set together with the version in clusters without a ClusterClass. The hub copies the machine template of each node
                          group, and changes only these fields. Its kind must be in spec.copyTemplates of the ManagementCluster. Default: unchanged.
                        items:
                          description: TemplateImage is a new value for an image field
                            of machine templates.
                          properties:
                            field:
                              description: |-
                                field is the path of an existing string or integer below spec.template.spec, such as image.checksum or volumes[0].image.
                                Default: the image field of the provider.
                              maxLength: 128
                              type: string
                            kind:
                              description: 'kind limits the entry to templates of
                                one kind, such as Metal3MachineTemplate. Default:
                                all kinds.'
                              maxLength: 128
                              type: string
                            pool:
                              description: |-
                                pool limits the entry to control-plane, or to one MachineDeployment. Its name may omit that of the cluster, as gpu does for
                                eu-1-gpu. Default: all node groups.
                              maxLength: 63
                              type: string
                            value:
                              description: |-
                                value is an integer, or a name of letters, digits, single spaces and "-._:/@+()[]%~".
                                It can contain ${version}, ${version.number}, ${minor}, ${pool} and ${values.NAME}.
                              maxLength: 253
                              type: string
                          required:
                          - value
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          x-kubernetes-validations:
                          - message: 'target.clusterAPI.images[].value: must be a
                              name of letters, digits, single spaces and -._:/@+()[]%~,
                              for example ami-0a1b2c3d'
                            messageExpression: '''target.clusterAPI.images[].value:
                              "'' + self.value + ''" must be a name of letters, digits,
                              single spaces and -._:/@+()[]%~, for example ami-0a1b2c3d,
                              "ubuntu-${version}" or "${values.image}"'''
                            rule: self.value.matches('^[\\p{L}\\p{N}/(\\[_~%$]') &&
                              self.value.matches('^([-\\p{L}\\p{M}\\p{N}._:/@+()\\[\\]%~]|
                              (- )?[\\p{L}\\p{N}/(\\[_~%]|( | - )?[$][{](version|version[.]number|minor|pool|values[.][A-Za-z][A-Za-z0-9]*)[}])+$')
                        maxItems: 16
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      templates:
                        description: |-
                          templates names the machine templates that are set together with the version in clusters without a ClusterClass, for example
                          to change the node image. Default: unchanged.
                        properties:
                          controlPlane:
                            description: 'controlPlane is the template of control
                              plane machines, such as ${cluster}-${version}. Default:
                              unchanged.'
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: 'target.clusterAPI.templates.controlPlane:
                                must be the name of a machine template, for example
                                ubuntu-v1.34.2 or ''ubuntu-${version}'''
                              rule: self.replace('${version}', 'v1').replace('${version.number}',
                                '1').replace('${minor}', '1').replace('${cluster}',
                                'c').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')
                          mergePools:
                            description: |-
                              mergePools allows MachineDeployments of a cluster that have different templates to get the same one. Otherwise such a
                              cluster is ineligible. Default: false.
                            type: boolean
                          workers:
                            description: |-
                              workers is the template of the machines of every MachineDeployment, such as ubuntu-${version}. ${pool} is replaced by the
                              name of the MachineDeployment. Default: unchanged.
                            maxLength: 253
                            type: string
                            x-kubernetes-validations:
                            - message: 'target.clusterAPI.templates.workers: must
                                be the name of a machine template, for example ubuntu-v1.34.2,
                                ''ubuntu-${version}'' or ''${pool}-${version}'''
                              rule: self.replace('${version}', 'v1').replace('${version.number}',
                                '1').replace('${minor}', '1').replace('${cluster}',
                                'c').replace('${pool}', 'p').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        x-kubernetes-validations:
                        - message: 'target.clusterAPI.templates: must name a template
                            for controlPlane, workers or both, for example {workers:
                            ''ubuntu-${version}''}; omit it to keep the templates'
                          rule: has(self.controlPlane) || has(self.workers)
                      values:
                        description: |-
                          values names values of the release that markers in a ClusterRepository use, such as image, if no other field here refers to them.
                          Default: none.
                        items:
                          maxLength: 32
                          pattern: ^[A-Za-z][A-Za-z0-9]*$
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: set
                      variables:
                        description: |-
                          variables are set together with the version in clusters with a ClusterClass, and so are their overrides. Each must be in
                          spec.variables of the ManagementCluster. Default: unchanged.
                        items:
                          description: ClusterVariable is a string in the variables
                            of a Cluster.
                          properties:
                            name:
                              description: name of the variable, such as amiID.
                              maxLength: 256
                              minLength: 1
                              type: string
                            path:
                              description: 'path of a string or an integer inside
                                an object variable, such as image.name. Default: the
                                whole variable.'
                              maxLength: 128
                              type: string
                            pool:
                              description: 'pool selects one override: the name of
                                a pool in spec.topology.workers, or control-plane.
                                Default: the variable of the Cluster.'
                              maxLength: 63
                              type: string
                            value:
                              description: value of the string or integer. In a policy
                                it can contain ${version}, ${version.number}, ${minor},
                                ${pool} and ${values.NAME}.
                              maxLength: 253
                              type: string
                          required:
                          - name
                          - value
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          x-kubernetes-validations:
                          - message: 'target.clusterAPI.variables[].value: must be
                              a plain name, for example ami-0a1b2c3d'
                            messageExpression: '''target.clusterAPI.variables[].value:
                              "'' + self.value + ''" must be a plain name, for example
                              ami-0a1b2c3d, "ubuntu-${version}" or "${values.image}",
                              because a variable may reach a shell'''
                            rule: 'self.value.matches(''^[A-Za-z0-9/$]'') && !self.value.contains('':
                              '') && self.value.matches(''^([-A-Za-z0-9._:/@+]| (-
                              )?[A-Za-z0-9]|( | - )?[$][{](version|version[.]number|minor|pool|values[.][A-Za-z][A-Za-z0-9]*)[}])+$'')'
                          - message: 'target.clusterAPI.variables: name must be that
                              of a variable, and path up to six keys inside it, for
                              example {name: node, path: image.name}'
                            messageExpression: '''target.clusterAPI.variables: name
                              "'' + self.name + ''" must be that of a variable, and
                              path'' + (has(self.path) ? '' "'' + self.path + ''"''
                              : '''') + '' up to six keys inside it, for example {name:
                              node, path: image.name}'''
                            rule: self.name.matches('^[-A-Za-z0-9_]+$') && (!has(self.path)
                              || self.path.matches('^[-A-Za-z0-9_]+([.][-A-Za-z0-9_]+){0,5}$'))
                        maxItems: 16
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    x-kubernetes-validations:
                    - message: 'target.clusterAPI: images and templates are mutually
                        exclusive; use images to let the hub copy the current templates,
                        or templates to name existing ones'
                      rule: '!has(self.images) || !has(self.templates)'
                  follow:
                    description: follow takes the versions from a VersionCatalog,
                      instead of version.
                    properties:
                      after:
                        description: after names a policy of this namespace that must
                          have verified a version first.
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.follow.after: must be the name of a RolloutPolicy,
                            for example staging'
                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                      afterTimeout:
                        description: |-
                          afterTimeout is how long the policy waits for the one in after. If that has neither passed, suspended, failed nor cancelled a
                          release by then, this policy tries it with its own canaries. Time does not count while that policy is paused or frozen, or lacks
                          an approval. It requires after, canaries and automatic recovery. Default: no limit.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.follow.afterTimeout: must be a duration
                            from 1h to 8760h, for example 168h'
                          rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                            && duration(self) >= duration('1h') && duration(self)
                            <= duration('8760h')
                      catalog:
                        description: catalog is the name of a VersionCatalog in this
                          namespace.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.follow.catalog: must be the name of a VersionCatalog,
                            for example upstream'
                          rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                      maxMinorsBehind:
                        description: |-
                          maxMinorsBehind lets clusters climb until they are at most this many minor versions behind the newest one of the catalog,
                          but not past upTo. With 1, they leave 1.35 when 1.37 is released. It requires minorUpgrade: Allow.
                        format: int32
                        type: integer
                        x-kubernetes-validations:
                        - message: 'target.follow.maxMinorsBehind: must be 0 to 10,
                            for example 1'
                          rule: self >= 0 && self <= 10
                      maxVersions:
                        description: |-
                          maxVersions has the newest version that the policy may install, for each minor version that needs such a limit. A version without a
                          build allows all its builds. Expediting a release does not lift the limit. Default: no limit.
                        items:
                          maxLength: 64
                          type: string
                          x-kubernetes-validations:
                          - message: 'target.follow.maxVersions: each must be a full
                              Kubernetes version, for example v1.35.9'
                            rule: self.matches('^v1[.][0-9]{1,3}[.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?$')
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: 'target.follow.maxVersions: must have at most one
                            version for each minor version, for example [v1.34.12,
                            v1.35.9]'
                          rule: self.all(a, self.exists_one(b, b.find('^v1[.][0-9]+')
                            == a.find('^v1[.][0-9]+')))
                      minAge:
                        description: |-
                          minAge is the time that must pass after the hub first saw a version, or after the policy in follow.after verified it.
                          Default: 72h without after if the catalog has a source, otherwise 0s.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.follow.minAge: must be a duration of up
                            to 8760h, for example 72h'
                          rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                            && duration(self) <= duration('8760h')
                      revisions:
                        description: |-
                          revisions makes each revision of the snap a release, also one that keeps its Kubernetes version. It requires channel.
                          Default: true with source: Snap and the channel ${minor}-classic/stable, if the policies in after and patchedBy follow
                          revisions too. Only a written true starts a rollout for a cluster whose version is current and whose revision is unknown.
                        type: boolean
                      upTo:
                        description: 'upTo is the highest minor version to which clusters
                          climb, such as v1.35. minorUpgrade: Allow requires it or
                          maxMinorsBehind.'
                        maxLength: 8
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.follow.upTo: must be a minor version, for
                            example v1.35'
                          rule: self.matches('^v1[.][0-9]{1,3}$')
                    required:
                    - catalog
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    x-kubernetes-validations:
                    - fieldPath: .afterTimeout
                      message: 'target.follow.afterTimeout: requires after, for example
                        after: staging'
                      rule: '!has(self.afterTimeout) || has(self.after)'
                  localPath:
                    description: |-
                      localPath is the absolute path of a snap file on each machine. It is installed as root without a signature check, so it must be
                      in a directory that --snap-folders of the hub and its agents allows.
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.localPath: must be an absolute path, without
                        spaces and =, for example /var/snaps/k8s.snap'
                      rule: self.matches('^/[^=[:space:]]+$')
                  minorUpgrade:
                    description: 'minorUpgrade selects whether a cluster may change
                      its minor version. Default: Refuse.'
                    enum:
                    - Refuse
                    - Allow
                    type: string
                  onMoved:
                    description: 'onMoved is the reaction if a cluster reaches a version
                      that no canary verified: Halt (default) or Continue.'
                    enum:
                    - Halt
                    - Continue
                    type: string
                  refreshedAfter:
                    description: refreshedAfter requires each machine to be refreshed
                      after this time, regardless of its version.
                    maxLength: 40
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.refreshedAfter: must be an RFC 3339 time, for
                        example 2026-12-01T00:00:00Z or 2026-12-01T02:00:00+01:00'
                      rule: self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
                  revision:
                    description: revision is a revision of the snap, such as "640".
                      It requires architecture and version.
                    maxLength: 10
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.revision: must be the number of a snap revision,
                        in quotes, for example ''640'''
                      rule: self.matches('^[1-9][0-9]*$')
                  snapsHeld:
                    description: |-
                      snapsHeld declares that snap refresh k8s --hold has run on every node. With follow.revisions, a cluster is then refreshed by
                      revision instead of by channel, if the hub can read its Nodes and its templates hold the snap too. Default: false.
                    type: boolean
                  values:
                    description: values is a Rollout's copy of the values that it
                      uses. A policy cannot set it.
                    items:
                      description: ReleaseValue is a name that belongs to a release
                        and cannot be derived from its version, such as the ID of
                        a node image.
                      properties:
                        clusters:
                          description: 'clusters matches labels of WorkloadClusters.
                            Default: all clusters.'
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
                        name:
                          description: name consists of letters and digits, such as
                            image, and is used in a policy as ${values.NAME}.
                          maxLength: 32
                          pattern: ^[A-Za-z][A-Za-z0-9]*$
                          type: string
                        value:
                          description: |-
                            value consists of letters, digits and the characters "-._:/@+()[]%~", with single spaces between words, such as ami-0a1b2c3d, "101" or "Ubuntu 24.04".
                            A variable or a marker in Git takes only a plain name, which has only ASCII and none of "()[]%~", because it may reach a shell.
                          maxLength: 253
                          pattern: ^[\p{L}\p{N}/(\[_~%]([-\p{L}\p{M}\p{N}._:/@+()\[\]%~]|
                            (- )?[\p{L}\p{N}/(\[_~%])*$
                          type: string
                      required:
                      - name
                      - value
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  valuesFrom:
                    description: valuesFrom names the VersionCatalog that has the
                      values of version or versions. With follow, they come from its
                      catalog.
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.valuesFrom: must be the name of a VersionCatalog,
                        for example upstream'
                      rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                  version:
                    description: |-
                      version is the minimum kubelet version within a minor version, such as v1.36.9. With clusterAPI it is the exact version to
                      set. It is optional if the channel's track starts with a minor version.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.version: must be a Kubernetes version, for
                        example v1.33.9, v1.33'
                      rule: self.matches('^v[1-9][0-9]{0,2}[.][0-9]{1,3}([.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?)?$')
                  versions:
                    description: versions has at most one version for each minor version,
                      instead of version. Each gets its own Rollout.
                    items:
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: 'target.versions: each must be a full Kubernetes
                          version, for example v1.33.9'
                        rule: self.matches('^v1[.][0-9]{1,3}[.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?$')
                    maxItems: 8
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: 'target.versions: must have at most one version for
                        each minor version, for example [v1.33.9, v1.34.2]'
                      rule: self.all(a, self.exists_one(b, b.find('^v1[.][0-9]+')
                        == a.find('^v1[.][0-9]+')))
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: 'target: exactly one of channel, revision, localPath and
                    clusterAPI is required, for example channel: 1.33-classic/stable'
                  rule: '[has(self.channel), has(self.revision), has(self.localPath),
                    has(self.clusterAPI)].filter(given, given).size() == 1'
                - fieldPath: .version
                  message: 'target.version: must be a full version with clusterAPI,
                    for example v1.34.2'
                  reason: FieldValueRequired
                  rule: '!has(self.clusterAPI) || has(self.versions) || has(self.follow)
                    || (has(self.version) && self.version.matches(''^v[0-9]+[.][0-9]+[.]''))'
                - fieldPath: .refreshedAfter
                  message: 'target.refreshedAfter: cannot be combined with clusterAPI,
                    which refreshes no machine'
                  reason: FieldValueForbidden
                  rule: '!has(self.clusterAPI) || !has(self.refreshedAfter)'
                - fieldPath: .onMoved
                  message: 'target.onMoved: cannot be combined with clusterAPI, whose
                    version does not move'
                  reason: FieldValueForbidden
                  rule: '!has(self.clusterAPI) || !has(self.onMoved)'
                - fieldPath: .version
                  message: 'target.version: is required with revision, for example
                    v1.33.9'
                  reason: FieldValueRequired
                  rule: has(self.version) || !has(self.revision)
                - fieldPath: .version
                  message: 'target.version: is required with localPath, for example
                    v1.33.9'
                  reason: FieldValueRequired
                  rule: has(self.version) || !has(self.localPath)
                - fieldPath: .version
                  message: 'target.version: is required with a channel whose track
                    does not start with a minor version, for example v1.33.9'
                  reason: FieldValueRequired
                  rule: has(self.version) || has(self.versions) || has(self.follow)
                    || !has(self.channel) || size(self.channel) == 0 || self.channel.matches('^[1-9][0-9]{0,2}[.][0-9]{1,3}([-/].*)?$')
                - fieldPath: .version
                  message: 'target.version: must have the minor version of the channel''s
                    track, for example v1.33.9 with channel 1.33-classic/stable'
                  rule: '!has(self.version) || !has(self.channel) || !self.channel.matches(''^[1-9][0-9]{0,2}[.][0-9]{1,3}([-/].*)?$'')
                    || (self.version + ''.'').startsWith(''v'' + self.channel.find(''^[0-9]+[.][0-9]+'')
                    + ''.'')'
                - fieldPath: .architecture
                  message: 'target.architecture: is required with revision, which
                    is built for one architecture, for example amd64 or arm64'
                  reason: FieldValueRequired
                  rule: has(self.architecture) || !has(self.revision)
                - fieldPath: .architecture
                  message: 'target.architecture: can only be set with revision; omit
                    it, and select clusters by their labels'
                  reason: FieldValueForbidden
                  rule: '!has(self.architecture) || has(self.revision)'
                - message: 'target: only one of version, versions and follow can be
                    set, for example versions: [v1.33.9, v1.34.2]'
                  rule: '[has(self.version), has(self.versions), has(self.follow)].filter(given,
                    given).size() <= 1'
                - message: 'target: versions and follow require clusterAPI or a channel
                    with ${minor}, for example channel: ''${minor}-classic/stable'',
                    and cannot be combined with refreshedAfter'
                  rule: '!(has(self.versions) || has(self.follow)) || !has(self.refreshedAfter)
                    && (has(self.clusterAPI) || has(self.channel) && self.channel.contains(''${''))'
                - fieldPath: .channel
                  message: 'target.channel: ${minor} and ${version} require versions
                    or follow; otherwise write the channel, for example 1.33-classic/stable'
                  rule: has(self.versions) || has(self.follow) || !has(self.channel)
                    || !self.channel.contains('${')
                - fieldPath: .follow
                  message: 'target.follow.upTo: it or maxMinorsBehind must be set
                    together with minorUpgrade: Allow, for example upTo: v1.35'
                  rule: '!has(self.follow) || (has(self.follow.upTo) || has(self.follow.maxMinorsBehind))
                    == (has(self.minorUpgrade) && self.minorUpgrade == ''Allow'')'
                - fieldPath: .versions
                  message: 'target.versions: must not skip a minor version with minorUpgrade:
                    Allow, for example [v1.32.11, v1.33.7, v1.34.2]'
                  rule: '!has(self.versions) || !has(self.minorUpgrade) || self.minorUpgrade
                    != ''Allow'' || self.versions.exists(v, !v.matches(''^v1[.][0-9]{1,3}[.]''))
                    || self.versions.map(v, int(v.split(''.'')[1])).max() - self.versions.map(v,
                    int(v.split(''.'')[1])).min() < size(self.versions)'
                - fieldPath: .valuesFrom
                  message: 'target.valuesFrom: requires clusterAPI, and cannot be
                    combined with follow, whose catalog has the values'
                  rule: '!has(self.valuesFrom) || has(self.clusterAPI) && !has(self.follow)'
                - fieldPath: .follow.revisions
                  message: 'target.follow.revisions: requires channel, for example
                    ${minor}-classic/stable'
                  rule: has(self.channel) || !has(self.follow) || !has(self.follow.revisions)
                    || !self.follow.revisions
              unreachable:
                description: unreachable configures the handling of unreachable management
                  clusters.
                properties:
                  beforeStart:
                    description: |-
                      beforeStart handles a cluster that is unreachable at its turn: CatchUp (default: defer it), Wait or Fail. A canary is never
                      deferred to catch-up.
                    enum:
                    - CatchUp
                    - Wait
                    - Fail
                    type: string
                  grace:
                    description: grace is how long an unreachable cluster in progress
                      keeps its slot in the wave. Default 10m.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'unreachable.grace: must be a duration from 1s to 24h,
                        for example 10m'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) >= duration('1s') && duration(self) <= duration('24h')
                  maxUnknown:
                    description: 'maxUnknown is the number of unreachable clusters
                      in progress above which nothing starts. Default: the wave''s
                      maxConcurrency.'
                    format: int32
                    type: integer
                    x-kubernetes-validations:
                    - message: 'unreachable.maxUnknown: must be 0 to 10000, for example
                        3'
                      rule: self >= 0 && self <= 10000
                type: object
                x-kubernetes-preserve-unknown-fields: true
              upgrade:
                description: upgrade configures the upgrade of each cluster.
                properties:
                  drain:
                    description: |-
                      drain cordons and drains each node before its machine is refreshed, and uncordons it afterwards. The hub or the agent must
                      be allowed to read the kubeconfig Secrets of the workload clusters. By default, only a cluster with several nodes is drained, and
                      only when its minor version changes.
                    properties:
                      timeout:
                        description: timeout limits the drain of one node. Exceeding
                          it fails the attempt. Default 10m.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: 'upgrade.drain.timeout: must be a duration from
                            1s to 24h, for example 10m'
                          rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                            && duration(self) >= duration('1s') && duration(self)
                            <= duration('24h')
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  finishInWindow:
                    description: |-
                      finishInWindow keeps a cluster that fits into a whole maintenance window from starting in the rest of one. It does not delay a
                      repair, or a cluster that fits into no window. Default: true.
                    type: boolean
                  hostedTimeout:
                    description: hostedTimeout is how long the upgrade of a control
                      plane without Nodes may take, such as that of Kamaji or EKS.
                      Default 2h.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'upgrade.hostedTimeout: must be a duration from 1s
                        to 8760h, for example 2h'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) >= duration('1s') && duration(self) <= duration('8760h')
                  imageCheck:
                    description: |-
                      imageCheck is Strict (default), Wait or Warn. With Wait, a cluster is not upgraded while its new node image names another
                      version, is of another family than the policy's other clusters have, or would keep the running version. With Strict, it also
                      waits while its kubelet source is Unknown.
                    enum:
                    - Warn
                    - Wait
                    - Strict
                    type: string
                  machine:
                    description: machine configures timeouts and retries.
                    properties:
                      backoff:
                        description: backoff before the next attempt. Default 1m.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: 'upgrade.machine.backoff: must be a duration, for
                            example 1m, 90s'
                          rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                            && duration(self) >= duration('0s')
                      expected:
                        description: |-
                          expected is the duration of a machine until there are measurements. A machine starts only if that fits into the window. Default:
                          timeout.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: 'upgrade.machine.expected: must be a duration from
                            1s to 8760h, for example 10m'
                          rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                            && duration(self) >= duration('1s') && duration(self)
                            <= duration('8760h')
                      maxAttempts:
                        description: |-
                          maxAttempts after which the machine is quarantined. Default: 3, but none follows a refresh that snapd has undone after
                          starting the new revision.
                        format: int32
                        type: integer
                        x-kubernetes-validations:
                        - message: 'upgrade.machine.maxAttempts: must be 1 to 10,
                            for example 3'
                          rule: self >= 1 && self <= 10
                      timeout:
                        description: timeout limits one attempt. With target.clusterAPI,
                          the cluster fails if no machine is replaced for this long.
                          Default 30m.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: 'upgrade.machine.timeout: must be a duration above
                            zero, for example 30m, 1h30m'
                          rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                            && duration(self) > duration('0s')
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    x-kubernetes-validations:
                    - fieldPath: .expected
                      message: 'upgrade.machine.expected: must not be longer than
                        timeout, which is 30m by default, for example expected: 10m
                        with timeout: 30m'
                      rule: '!has(self.expected) || !self.expected.matches(''^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$'')
                        || !(has(self.timeout) ? self.timeout : ''30m'').matches(''^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$'')
                        || duration(self.expected) <= duration(has(self.timeout) ?
                        self.timeout : ''30m'')'
                  managedTopology:
                    description: |-
                      managedTopology selects whether a cluster with a ClusterClass is upgraded in place. Cluster API 1.14 and newer then reject
                      any other version in its spec.topology. Default: Refuse.
                    enum:
                    - Refuse
                    - Allow
                    type: string
                  maxConcurrentMachines:
                    description: |-
                      maxConcurrentMachines limits the workers in progress in one cluster. Default 1. Control plane machines are always upgraded one
                      at a time.
                    format: int32
                    type: integer
                    x-kubernetes-validations:
                    - message: 'upgrade.maxConcurrentMachines: must be 1 to 1000,
                        for example 1'
                      rule: self >= 1 && self <= 1000
                  noDrain:
                    description: 'noDrain turns off the default drain, although Kubernetes
                      requires it. Default: false.'
                    type: boolean
                  order:
                    description: 'order selects which node groups are upgraded, and
                      in which order. Default: ControlPlaneFirst.'
                    enum:
                    - ControlPlaneFirst
                    - ControlPlaneOnly
                    - WorkersOnly
                    type: string
                  progressDeadline:
                    description: |-
                      progressDeadline is how long a cluster may run without finishing a machine. Default: 4h, or the time of all attempts on one
                      machine if that is longer.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'upgrade.progressDeadline: must be a duration from
                        1s to 8760h, for example 4h'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) >= duration('1s') && duration(self) <= duration('8760h')
                  singleControlPlane:
                    description: |-
                      singleControlPlane is AllowMarked (default: only Clusters with the annotation fleet.windlass.dev/allow-single-control-plane),
                      Allow or Refuse. With target.clusterAPI it applies only to k0s with updateStrategy InPlace.
                    enum:
                    - Refuse
                    - Allow
                    - AllowMarked
                    type: string
                  workersWithin:
                    description: |-
                      workersWithin limits how long workers may wait for a maintenance window after the control plane has started. With
                      target.clusterAPI it applies to the first worker, and in place to each pause until the last worker. Default: 24h with
                      clusterAPI, otherwise no limit.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'upgrade.workersWithin: must be a duration from 1s
                        to 8760h, for example 24h'
                      rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                        && duration(self) >= duration('1s') && duration(self) <= duration('8760h')
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - fieldPath: .noDrain
                  message: 'upgrade.noDrain: cannot be combined with drain; write
                    one of them, for example noDrain: true'
                  reason: FieldValueForbidden
                  rule: '!has(self.drain) || !has(self.noDrain) || !self.noDrain'
              waves:
                description: |-
                  waves are upgraded in order. Each selected cluster that is not a canary belongs to the first wave that matches it.
                  Default: one wave, rest, which upgrades a tenth of its clusters at a time, and at least two.
                items:
                  description: Wave is an ordered group of clusters. It takes exactly
                    one of names, selector, percent and rest.
                  properties:
                    approval:
                      description: approval is required before a cluster of the wave
                        starts.
                      properties:
                        count:
                          description: count is the number of distinct users who must
                            approve. change.requestedBy must be set, and that user
                            does not count.
                          format: int32
                          type: integer
                          x-kubernetes-validations:
                          - message: 'approval.count: must be 1 to 10, for example
                              1'
                            rule: self >= 1 && self <= 10
                      required:
                      - count
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    deadline:
                      description: 'deadline limits the duration of the wave. Only
                        time in which work is allowed counts. Default: none.'
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'waves[].deadline: must be a duration from 1s to
                          8760h, for example 8h'
                        rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                          && duration(self) >= duration('1s') && duration(self) <=
                          duration('8760h')
                    maxConcurrency:
                      anyOf:
                      - type: integer
                      - type: string
                      description: |-
                        maxConcurrency limits the clusters in progress: a number, or a percentage of the wave's planned clusters, rounded down to at
                        least 1. Default 1.
                      maxLength: 16
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: 'waves[].maxConcurrency: must be a number from 1
                          or a percentage from 1% to 100%, for example 2, 25%'
                        rule: 'type(self) == int ? self >= 1 && self <= 10000 : self
                          in [''1%'', ''2%'', ''3%'', ''4%'', ''5%'', ''6%'', ''7%'',
                          ''8%'', ''9%'', ''10%'', ''11%'', ''12%'', ''13%'', ''14%'',
                          ''15%'', ''16%'', ''17%'', ''18%'', ''19%'', ''20%'', ''21%'',
                          ''22%'', ''23%'', ''24%'', ''25%'', ''26%'', ''27%'', ''28%'',
                          ''29%'', ''30%'', ''31%'', ''32%'', ''33%'', ''34%'', ''35%'',
                          ''36%'', ''37%'', ''38%'', ''39%'', ''40%'', ''41%'', ''42%'',
                          ''43%'', ''44%'', ''45%'', ''46%'', ''47%'', ''48%'', ''49%'',
                          ''50%'', ''51%'', ''52%'', ''53%'', ''54%'', ''55%'', ''56%'',
                          ''57%'', ''58%'', ''59%'', ''60%'', ''61%'', ''62%'', ''63%'',
                          ''64%'', ''65%'', ''66%'', ''67%'', ''68%'', ''69%'', ''70%'',
                          ''71%'', ''72%'', ''73%'', ''74%'', ''75%'', ''76%'', ''77%'',
                          ''78%'', ''79%'', ''80%'', ''81%'', ''82%'', ''83%'', ''84%'',
                          ''85%'', ''86%'', ''87%'', ''88%'', ''89%'', ''90%'', ''91%'',
                          ''92%'', ''93%'', ''94%'', ''95%'', ''96%'', ''97%'', ''98%'',
                          ''99%'', ''100%'']'
                    maxFailures:
                      anyOf:
                      - type: integer
                      - type: string
                      description: |-
                        maxFailures is how many clusters may fail before the rollout halts: a number, or a percentage of the wave as planned,
                        rounded down. Default 0.
                      maxLength: 16
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: 'waves[].maxFailures: must be a number from 0 or
                          a percentage from 0% to 100%, for example 0, 2, 10%'
                        rule: 'type(self) == int ? self >= 0 && self <= 10000 : self
                          in [''0%'', ''1%'', ''2%'', ''3%'', ''4%'', ''5%'', ''6%'',
                          ''7%'', ''8%'', ''9%'', ''10%'', ''11%'', ''12%'', ''13%'',
                          ''14%'', ''15%'', ''16%'', ''17%'', ''18%'', ''19%'', ''20%'',
                          ''21%'', ''22%'', ''23%'', ''24%'', ''25%'', ''26%'', ''27%'',
                          ''28%'', ''29%'', ''30%'', ''31%'', ''32%'', ''33%'', ''34%'',
                          ''35%'', ''36%'', ''37%'', ''38%'', ''39%'', ''40%'', ''41%'',
                          ''42%'', ''43%'', ''44%'', ''45%'', ''46%'', ''47%'', ''48%'',
                          ''49%'', ''50%'', ''51%'', ''52%'', ''53%'', ''54%'', ''55%'',
                          ''56%'', ''57%'', ''58%'', ''59%'', ''60%'', ''61%'', ''62%'',
                          ''63%'', ''64%'', ''65%'', ''66%'', ''67%'', ''68%'', ''69%'',
                          ''70%'', ''71%'', ''72%'', ''73%'', ''74%'', ''75%'', ''76%'',
                          ''77%'', ''78%'', ''79%'', ''80%'', ''81%'', ''82%'', ''83%'',
                          ''84%'', ''85%'', ''86%'', ''87%'', ''88%'', ''89%'', ''90%'',
                          ''91%'', ''92%'', ''93%'', ''94%'', ''95%'', ''96%'', ''97%'',
                          ''98%'', ''99%'', ''100%'']'
                    name:
                      description: 'name of the wave: a DNS label, and neither canaries
                        nor catch-up.'
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: 'waves[].name: must be a DNS label, for example early'
                        rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                      - message: 'waves[].name: canaries and catch-up are reserved
                          names; choose another one, for example early'
                        rule: '!(self in [''canaries'', ''catch-up''])'
                    names:
                      description: names of clusters, as <management cluster>/<namespace>/<name>.
                      items:
                        maxLength: 360
                        type: string
                        x-kubernetes-validations:
                        - message: 'waves[].names: each must be <management cluster>/<namespace>/<name>,
                            for example mgmt-a/shop/eu-1'
                          rule: self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')
                      maxItems: 400
                      type: array
                      x-kubernetes-list-type: set
                      x-kubernetes-validations:
                      - message: 'waves[].names: must not be empty, for example [mgmt-a/shop/eu-1]'
                        rule: size(self) > 0
                    onDeadline:
                      description: onDeadline is Halt (default) or Continue (clusters
                        that have not started move to catch-up, and the next wave
                        may start).
                      enum:
                      - Halt
                      - Continue
                      type: string
                    percent:
                      description: |-
                        percent selects this share of the policy's clusters other than canaries, rounded up. They are taken in plan order from those
                        that are in no earlier wave.
                      format: int32
                      type: integer
                      x-kubernetes-validations:
                      - message: 'waves[].percent: must be 1 to 100, for example 10'
                        rule: self >= 1 && self <= 100
                    rest:
                      description: rest selects all remaining clusters. Only the last
                        wave may set it.
                      type: boolean
                      x-kubernetes-validations:
                      - message: 'waves[].rest: can only be true; otherwise omit it'
                        rule: self
                    selector:
                      description: selector matches labels of WorkloadClusters among
                        the selected ones.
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
                    soakDuration:
                      description: 'soakDuration is how long the wave must stay healthy
                        before the next one starts. Default: none.'
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'waves[].soakDuration: must be a duration from 1s
                          to 720h, for example 30m, 1h'
                        rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                          && duration(self) >= duration('1s') && duration(self) <=
                          duration('720h')
                  required:
                  - name
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations:
                  - message: 'waves[]: exactly one of names, selector, percent and
                      rest is required, for example percent: 10, or rest: true in
                      the last wave'
                    rule: '[has(self.names), has(self.selector), has(self.percent),
                      has(self.rest)].filter(given, given).size() == 1'
                  - fieldPath: .selector
                    message: 'waves[].selector: must not be empty, for example matchLabels:
                      {tier: prod}; to select all remaining clusters, write rest:
                      true instead'
                    rule: '!has(self.selector) || (has(self.selector.matchLabels)
                      && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions)
                      && size(self.selector.matchExpressions) > 0)'
                  - fieldPath: .onDeadline
                    message: 'waves[].onDeadline: can only be set with a deadline,
                      for example deadline: 8h'
                    rule: '!has(self.onDeadline) || has(self.deadline)'
                maxItems: 20
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: 'waves: rest: true selects all remaining clusters, so only
                    the last wave can have it, for example [{name: early, percent:
                    10}, {name: rest, rest: true}]'
                  rule: self.all(wave, !has(wave.rest)) || (has(self[size(self) -
                    1].rest) && self.filter(wave, has(wave.rest)).size() == 1)
                - message: 'waves: the percentages must not add up to more than 100,
                    for example percent: 10 and percent: 90'
                  rule: 'self.map(wave, has(wave.percent) ? wave.percent : 0).sum()
                    <= 100'
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .target
              message: 'spec.target: is required, for example {channel: 1.33-classic/stable}'
              reason: FieldValueRequired
              rule: has(self.target)
            - fieldPath: .clusters
              message: 'clusters: one of selector, managementClusterSelector, names
                and all is required, for example all: true'
              rule: '!has(self.clusters) || has(self.patchedBy) || has(self.clusters.selector)
                || has(self.clusters.managementClusterSelector) || has(self.clusters.names)
                || has(self.clusters.all)'
            - fieldPath: .patchedBy
              message: 'spec.patchedBy: requires target.follow with upTo, and without
                after and maxMinorsBehind, for example follow: {catalog: upstream,
                upTo: v1.36}'
              rule: '!has(self.patchedBy) || !has(self.target) || has(self.target.follow)
                && has(self.target.follow.upTo) && !has(self.target.follow.after)
                && !has(self.target.follow.maxMinorsBehind)'
            - fieldPath: .anyTime
              message: 'spec.anyTime: cannot be combined with patchedBy, because each
                cluster keeps the windows of its patch policy; omit it'
              reason: FieldValueForbidden
              rule: '!has(self.patchedBy) || !has(self.anyTime)'
            - fieldPath: .clusters
              message: 'spec.clusters: is required, for example {selector: {matchLabels:
                {tier: prod}}}, or {all: true}'
              reason: FieldValueRequired
              rule: has(self.clusters) || has(self.patchedBy)
            - fieldPath: .canaries
              message: 'spec.canaries: is required: the clusters that are upgraded
                first, for example {names: [mgmt-a/shop/eu-1]}, or {none: true}'
              reason: FieldValueRequired
              rule: has(self.canaries)
            - fieldPath: .calendars
              message: 'spec.calendars: is required, for example [eu-nights]; to upgrade
                at any time, write anyTime: true instead'
              reason: FieldValueRequired
              rule: has(self.calendars) || has(self.calendarsByCluster) || has(self.anyTime)
                || has(self.patchedBy)
            - fieldPath: .checks
              message: 'spec.checks: AfterMachine is for in-place upgrades; with target.clusterAPI,
                use AfterCluster and PodDisruptionBudgets'
              reason: FieldValueForbidden
              rule: '!has(self.target) || !has(self.target.clusterAPI) || !has(self.checks)
                || self.checks.all(c, c.at != ''AfterMachine'')'
            - fieldPath: .calendars
              message: 'spec.calendars: cannot be combined with anyTime'
              reason: FieldValueForbidden
              rule: '!has(self.calendars) || !has(self.anyTime)'
            - fieldPath: .calendarsByCluster
              message: 'spec.calendarsByCluster: cannot be combined with anyTime'
              reason: FieldValueForbidden
              rule: '!has(self.calendarsByCluster) || !has(self.anyTime)'
            - fieldPath: .upgrade
              message: 'spec.upgrade: order, maxConcurrentMachines, drain, noDrain,
                managedTopology, progressDeadline, machine.maxAttempts and machine.backoff
                apply only to in-place upgrades; omit them with target.clusterAPI,
                where machine.timeout is the longest time in which no machine is replaced'
              reason: FieldValueForbidden
              rule: '!has(self.target) || !has(self.target.clusterAPI) || !has(self.upgrade)
                || !(has(self.upgrade.order) || has(self.upgrade.maxConcurrentMachines)
                || has(self.upgrade.drain) || has(self.upgrade.noDrain) || has(self.upgrade.managedTopology)
                || has(self.upgrade.progressDeadline) || has(self.upgrade.machine)
                && (has(self.upgrade.machine.maxAttempts) || has(self.upgrade.machine.backoff)))'
            - fieldPath: .checks
              message: 'spec.checks: each of waves must be canaries or the name of
                a wave, for example waves: [canaries]'
              rule: '!has(self.checks) || self.checks.all(c, !has(c.waves) || c.waves.all(name,
                name == ''canaries'' || (has(self.waves) && size(self.waves) > 0 ?
                self.waves.exists(w, w.name == name) : name == ''rest'')))'
            - fieldPath: .target.values
              message: 'target.values: cannot be set in a policy; list the values
                in a VersionCatalog, and write, for example, valuesFrom: upstream'
              reason: FieldValueForbidden
              rule: '!has(self.target) || !has(self.target.values)'
            - fieldPath: .checks
              message: 'spec.checks: default is set only by the hub; omit it, and
                write, for example, {name: workloads, at: AfterCluster}'
              reason: FieldValueForbidden
              rule: '!has(self.checks) || self.checks.all(c, !has(c.default))'
            - fieldPath: .rollback
              message: 'spec.rollback: Images and Patches cannot be combined with
                recovery: Manual; remove that, or write, for example, rollback: Never'
              rule: '!has(self.rollback) || self.rollback == ''Never'' || !has(self.recovery)
                || self.recovery != ''Manual'''
            - fieldPath: .target.follow.afterTimeout
              message: 'target.follow.afterTimeout: cannot be combined with recovery:
                Manual, and requires canaries, for example canaries: {names: [mgmt-a/shop/eu-1]}'
              rule: '!has(self.target) || !has(self.target.follow) || !has(self.target.follow.afterTimeout)
                || (!has(self.recovery) || self.recovery != ''Manual'') && !(has(self.canaries)
                && has(self.canaries.none))'
          status:
            description: status is the observed state.
            properties:
              actionRequired:
                description: |-
                  actionRequired is the first action that windlass status lists for the policy, once that has lasted one to two minutes. The cause of
                  the condition Stalled takes precedence.
                properties:
                  message:
                    description: message states the problem.
                    maxLength: 1024
                    type: string
                  observedGeneration:
                    description: observedGeneration is the generation of the policy
                      for which it was found.
                    format: int64
                    minimum: 0
                    type: integer
                  reason:
                    description: reason is one of docs/status.md.
                    maxLength: 64
                    type: string
                  since:
                    description: since is when the problem started, if that is known.
                    format: date-time
                    type: string
                  steps:
                    description: steps are the commands that windlass status prints
                      for it.
                    items:
                      description: RequiredStep is a command that helps to resolve
                        a RequiredAction.
                      properties:
                        advice:
                          description: advice says when the command applies, and what
                            it does.
                          maxLength: 1024
                          type: string
                        command:
                          description: command is for a shell. It is absent if it
                            is too long; windlass status prints it.
                          maxLength: 1024
                          type: string
                      required:
                      - advice
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - message
                - observedGeneration
                - reason
                type: object
              artifacts:
                description: artifacts is the evidence from its Rollouts, which outlives
                  them.
                items:
                  description: PolicyArtifact is an artifact that a Rollout of a policy
                    has tried.
                  properties:
                    cancelled:
                      description: cancelled is true if a user has cancelled its rollout.
                        Only a restart installs it again.
                      type: boolean
                    cluster:
                      description: cluster that tries it or has tried it, as <management
                        cluster>/<namespace>/<name>.
                      maxLength: 360
                      type: string
                    coverage:
                      description: coverage is their spec.coverage. A pass counts
                        only for these kinds of machines, or for all if it is absent.
                      maxLength: 2048
                      type: string
                    evidence:
                      description: evidence is Passed once a cluster that the hub
                        has upgraded to it has passed its checks and its soak.
                      enum:
                      - Untested
                      - Passed
                      - Failed
                      type: string
                    lookup:
                      description: lookup is spec.lookup of the ClusterUpgrades that
                        this entry is about. A failure or a cancellation covers all
                        entries of a name.
                      maxLength: 512
                      type: string
                    name:
                      description: name is the version with the values that apply
                        to a cluster, such as "v1.36.7 with image=ami-0b7".
                      maxLength: 512
                      type: string
                    number:
                      description: number of that Rollout.
                      format: int64
                      type: integer
                    target:
                      description: target is a hash of the target of that Rollout,
                        without its values.
                      maxLength: 64
                      type: string
                    version:
                      description: version of that target.
                      maxLength: 64
                      type: string
                  required:
                  - evidence
                  - name
                  - number
                  - target
                  - version
                  type: object
                maxItems: 300
                type: array
                x-kubernetes-list-type: atomic
              behind:
                description: |-
                  behind are the clusters that the policy selects, that are not at the target, and that its rollout will not upgrade. They
                  need another rollout. For all clusters that lack a release, see outdated. At most a minute old.
                properties:
                  clusters:
                    description: clusters are the first ten, as <management cluster>/<namespace>/<name>.
                    items:
                      maxLength: 360
                      type: string
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: set
                  count:
                    description: count of all of them.
                    format: int32
                    minimum: 0
                    type: integer
                required:
                - count
                type: object
              canaries:
                description: canaries counts the canaries among them.
                format: int32
                minimum: 0
                type: integer
              clusterNames:
                description: clusterNames tells the name of a deleted cluster in the
                  spec from one that has never matched.
                properties:
                  except:
                    description: except is the history of the names in spec.clusters.except.
                      It is absent if there are none, or no hub has recorded them
                      yet.
                    properties:
                      matched:
                        description: matched are the names that match a cluster, or
                          once did.
                        items:
                          maxLength: 360
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                      unknown:
                        description: unknown are the names that matched no cluster
                          when a hub first recorded them for an existing policy.
                        items:
                          maxLength: 360
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  matched:
                    description: matched are the names that match a selected cluster,
                      or once did.
                    items:
                      maxLength: 360
                      type: string
                    maxItems: 8600
                    type: array
                    x-kubernetes-list-type: atomic
                  unknown:
                    description: |-
                      unknown are the names that matched no cluster when a hub first recorded them for an existing policy. Their clusters may have
                      been deleted before that.
                    items:
                      maxLength: 360
                      type: string
                    maxItems: 8600
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              conditions:
                description: |-
                  conditions contains Ready, which is True if the policy is valid, its references resolve, and it is planned, and UpToDate, which
                  is True if every selected cluster runs the usable release. Stalled exists only while a halt or a broken cluster requires action.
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
              deferrals:
                description: deferrals records since when cluster owners have deferred
                  their upgrades, the longest first. It outlives Rollouts.
                items:
                  description: DeferralGroup is the clusters whose owners have deferred
                    their upgrades since the same time.
                  properties:
                    clusters:
                      description: clusters has a short hash for each WorkloadCluster,
                        separated by commas.
                      maxLength: 90000
                      type: string
                    has:
                      description: has is the oldest kubelet version that they run.
                        The time no longer counts for a cluster that gets another
                        one.
                      maxLength: 128
                      type: string
                    since:
                      description: since is when their request first took effect in
                        an open wave. deferral.max counts from then, also in later
                        rollouts.
                      format: date-time
                      type: string
                  required:
                  - clusters
                  - since
                  type: object
                maxItems: 500
                type: array
                x-kubernetes-list-type: atomic
              episodes:
                description: episodes are the faults, holds, pauses and lags of deleted
                  clusters that last, or that have ended since the last RolloutRecord.
                items:
                  description: Episode is a period that a report has to know, and
                    that leaves no other trace once it is over. No decision reads
                    it.
                  properties:
                    by:
                      description: by is the client that has reverted the cluster,
                        if that is known.
                      maxLength: 200
                      type: string
                    cluster:
                      description: cluster as <management cluster>/<namespace>/<name>.
                        It is absent for a pause of the policy.
                      maxLength: 512
                      type: string
                    from:
                      description: from is when the hub saw it start.
                      format: date-time
                      type: string
                    has:
                      description: has is the version that the deleted cluster ran.
                      maxLength: 64
                      type: string
                    kind:
                      description: kind is Broken, Reverted, Hold, Pause, or Behind
                        for a cluster that lacked a release until it was deleted.
                      maxLength: 32
                      type: string
                    message:
                      description: message is the fault, the reverted values, or the
                        owner's reason.
                      maxLength: 200
                      type: string
                    rollout:
                      description: rollout is the name of the Rollout after whose
                        upgrade the cluster broke.
                      maxLength: 253
                      type: string
                    suspended:
                      description: suspended is true if the fault has lasted long
                        enough for the hub to act.
                      type: boolean
                    uid:
                      description: uid identifies the deleted Cluster, since another
                        one may get its name.
                      maxLength: 128
                      type: string
                    unrelated:
                      description: unrelated is true if a user or a rollback has shown
                        that the release was not the cause.
                      type: boolean
                    until:
                      description: until is absent while it lasts.
                      format: date-time
                      type: string
                    wants:
                      description: wants is the version that it lacked.
                      maxLength: 64
                      type: string
                  required:
                  - from
                  - kind
                  type: object
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              excluded:
                description: excluded are the blocked and withdrawn versions of the
                  catalog. They stay excluded if that is deleted or replaced.
                items:
                  description: ExcludedVersion is a version that a VersionCatalog
                    has blocked, or that its source has withdrawn.
                  properties:
                    blocked:
                      description: blocked is false if it was only withdrawn.
                      type: boolean
                    catalogUID:
                      description: catalogUID identifies that catalog. Any other one
                        must accept the version explicitly.
                      maxLength: 64
                      type: string
                    version:
                      description: version, such as v1.34.2.
                      maxLength: 64
                      type: string
                  required:
                  - catalogUID
                  - version
                  type: object
                maxItems: 600
                type: array
                x-kubernetes-list-type: atomic
              expedited:
                description: expedited are the releases to which an Expedite action
                  applies now, the newest action first.
                items:
                  description: ExpeditedRelease is a release to which an Expedite
                    action applies.
                  properties:
                    action:
                      description: action is the name of the RolloutAction.
                      maxLength: 253
                      type: string
                    anyTime:
                      description: anyTime means that it bypasses the calendars.
                      type: boolean
                    by:
                      description: by is its author.
                      maxLength: 256
                      type: string
                    reason:
                      description: reason that its author gave.
                      maxLength: 1024
                      type: string
                    reference:
                      description: reference identifies a related change request or
                        incident.
                      maxLength: 256
                      type: string
                    release:
                      description: release is a version, followed by the fingerprint
                        of its values if it has any.
                      maxLength: 1024
                      type: string
                    soakSeconds:
                      description: soakSeconds is the longest soak.
                      format: int64
                      type: integer
                    until:
                      description: until is when it expires.
                      format: date-time
                      type: string
                  required:
                  - until
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              fixes:
                description: fixes has the last expedited release of each minor version,
                  also after its action has expired. A minor upgrade must not remove
                  them.
                items:
                  description: ExpeditedFix is the release of a minor version that
                    an Expedite action has last named.
                  properties:
                    at:
                      description: at is when the action was created.
                      format: date-time
                      type: string
                    release:
                      description: release is a version, followed by @ and the fingerprints
                        of its values if it has any.
                      maxLength: 1024
                      type: string
                  required:
                  - at
                  - release
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              incidents:
                description: incidents are the clusters that have broken after their
                  upgrade, and what has followed from that.
                items:
                  description: Incident is a cluster that has broken with an artifact.
                  properties:
                    artifact:
                      description: artifact is the version with the values of the
                        cluster.
                      maxLength: 512
                      type: string
                    brokeAt:
                      description: brokeAt is when the fault started.
                      format: date-time
                      type: string
                    cause:
                      description: |-
                        cause is a read-only Check, ill Health, one unhealthy Machine, a failed Attempt, a Machine with NoInstance, or a Final failure
                        such as that of a Job.
                      enum:
                      - Check
                      - Health
                      - Machine
                      - Attempt
                      - NoInstance
                      - Final
                      type: string
                    cluster:
                      description: cluster as <management cluster>/<namespace>/<name>.
                      maxLength: 360
                      type: string
                    dismissed:
                      description: dismissed is true if a user has declared the fault
                        unrelated.
                      type: boolean
                    dueAt:
                      description: dueAt is when the upgrade is undone or requires
                        action, or when the soak ends. Time without observation moves
                        it.
                      format: date-time
                      type: string
                    message:
                      description: message describes the fault.
                      maxLength: 512
                      type: string
                    number:
                      description: number identifies the policy's last Rollout when
                        the state changed or the cluster recovered.
                      format: int64
                      type: integer
                    observedAt:
                      description: observedAt is when the cluster was seen in this
                        state. It is renewed every five minutes until dueAt.
                      format: date-time
                      type: string
                    ownFault:
                      description: |-
                        ownFault is true while the cluster has a fault that a rollback has not healed, or that a user has declared unrelated. It is then
                        no witness, and later upgrades compare it with its present state.
                      type: boolean
                    requiresAction:
                      description: requiresAction is true if the hub cannot repair
                        the cluster, or something holds its rollback.
                      type: boolean
                    result:
                      description: result of that rollback. NotHealed means that the
                        fault has outlasted it, and Inconclusive that a quota may
                        have been the cause.
                      enum:
                      - Healed
                      - NotHealed
                      - Inconclusive
                      type: string
                    retries:
                      description: retries is the number of retries of that upgrade.
                      format: int32
                      type: integer
                    rollback:
                      description: rollback is the name of the Rollout that undoes
                        the upgrade.
                      maxLength: 253
                      type: string
                    rollbacks:
                      description: rollbacks counts the rollbacks of this artifact
                        in the cluster that have had a result.
                      format: int32
                      type: integer
                    since:
                      description: since is when it got this state.
                      format: date-time
                      type: string
                    state:
                      description: |-
                        state is Broken for 30 minutes, and then Suspended. A cluster that works again is Recovered until it has another attempt, and then
                        Soaking. Failed stops the artifact until a restart, and Ended no longer stops it.
                      enum:
                      - Broken
                      - Suspended
                      - Recovered
                      - Soaking
                      - Failed
                      - Ended
                      type: string
                    suspensions:
                      description: suspensions counts how often the cluster has stayed
                        broken with this artifact.
                      format: int32
                      type: integer
                    upgrade:
                      description: upgrade is the name of the ClusterUpgrade that
                        has installed it.
                      maxLength: 253
                      type: string
                    widespread:
                      description: widespread is true while another cluster suspends
                        the artifact, because a tenth of those that run it, and at
                        least two, are broken.
                      type: boolean
                    witness:
                      description: witness is true for a staging cluster, a canary
                        or a trial. One of these is enough to suspend or fail an artifact.
                      type: boolean
                  required:
                  - artifact
                  - brokeAt
                  - cause
                  - cluster
                  - message
                  - since
                  - state
                  - upgrade
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              ineligible:
                description: ineligible are the selected clusters that no step includes.
                properties:
                  count:
                    description: count of all of them.
                    format: int32
                    minimum: 0
                    type: integer
                  messages:
                    description: messages name the first ten, each with its reason.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - count
                type: object
              lag:
                description: lag records since when clusters have lacked a release,
                  with target.follow.
                properties:
                  groups:
                    description: groups are the clusters that lack a release, with
                      the longest lag first.
                    items:
                      description: LagGroup is the clusters that have the same lag.
                      properties:
                        clusters:
                          description: clusters has a short hash for each WorkloadCluster,
                            separated by commas. windlass versions -o yaml lists their
                            names.
                          maxLength: 90000
                          type: string
                        has:
                          description: has is the version that they run, with its
                            values if those are known.
                          maxLength: 512
                          type: string
                        missed:
                          description: missed counts how often that was replaced before
                            they got it.
                          format: int32
                          type: integer
                        since:
                          description: since is the oldest unblocked publication that
                            they lack, or their registration or first selection if
                            that is later.
                          format: date-time
                          type: string
                        unselected:
                          description: |-
                            unselected is true if the policy no longer selects them, or the hub has yet to read them after a restore.
                            Their lag continues if a policy with the same catalog does.
                          type: boolean
                        wants:
                          description: wants is the newest version that has values
                            for them, with those values.
                          maxLength: 512
                          type: string
                      required:
                      - clusters
                      - has
                      - since
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              number:
                description: number is the highest number that a Rollout of this policy
                  has had.
                format: int64
                minimum: 0
                type: integer
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
              observedSince:
                description: observedSince is when the hub started to record incidents.
                  An earlier upgrade is not observed after its soak, except for followers.
                format: date-time
                type: string
              oldestVersion:
                description: oldestVersion is the oldest kubelet version among the
                  selected clusters. At most a minute old.
                maxLength: 64
                type: string
              outdated:
                description: |-
                  outdated counts the selected clusters that lack the policy's target or a release of its catalog. Unlike behind, it includes
                  those that a rollout is going to upgrade. For a policy that follows patches, these are the clusters that windlass clusters
                  shows as behind. It is the column BEHIND. At most a minute old.
                format: int32
                minimum: 0
                type: integer
              rollout:
                description: rollout is the name of the latest Rollout, which may
                  have been deleted.
                maxLength: 63
                type: string
              selected:
                description: selected counts the clusters that the policy selects
                  now.
                format: int32
                minimum: 0
                type: integer
              steps:
                description: steps has the last Rollout and the next version of each
                  minor version, with target.versions or target.follow.
                items:
                  description: PolicyStep is the state of one minor version in a policy
                    with several versions.
                  properties:
                    afterClock:
                      description: afterClock is set while a release waits for the
                        policy in follow.after, and follow.afterTimeout limits that
                        wait.
                      properties:
                        elapsedSeconds:
                          description: elapsedSeconds is the time that counted before
                            the current period.
                          format: int64
                          minimum: 0
                          type: integer
                        since:
                          description: since is the start of the current period. It
                            is absent while time does not count.
                          format: date-time
                          type: string
                        startedAt:
                          description: startedAt is when the wait started.
                          format: date-time
                          type: string
                      required:
                      - startedAt
                      type: object
                    behind:
                      description: behind are the clusters that this Rollout leaves
                        behind.
                      properties:
                        clusters:
                          description: clusters are the first ten, as <management
                            cluster>/<namespace>/<name>.
                          items:
                            maxLength: 360
                            type: string
                          maxItems: 10
                          type: array
                          x-kubernetes-list-type: set
                        count:
                          description: count of all of them.
                          format: int32
                          minimum: 0
                          type: integer
                      required:
                      - count
                      type: object
                    message:
                      description: message describes the reason.
                      maxLength: 1024
                      type: string
                    minor:
                      description: minor version, such as v1.34.
                      maxLength: 8
                      type: string
                    next:
                      description: next is the version that comes next.
                      maxLength: 64
                      type: string
                    notBefore:
                      description: |-
                        notBefore is when the wait of next ends, if that is known. With the reason VersionNotVerified it is the time of
                        follow.afterTimeout, and a verification ends the wait sooner.
                      format: date-time
                      type: string
                    phase:
                      description: phase of that Rollout.
                      enum:
                      - Planning
                      - AwaitingApproval
                      - Progressing
                      - Paused
                      - Halted
                      - CatchingUp
                      - Succeeded
                      - CompletedWithFailures
                      - Cancelled
                      - Superseded
                      type: string
                    reason:
                      description: reason explains why the next version is waiting,
                        or why there is none.
                      maxLength: 64
                      type: string
                    rollout:
                      description: rollout is the name of its last Rollout, which
                        may have been deleted.
                      maxLength: 63
                      type: string
                    values:
                      description: values has the fingerprints of the values of that
                        Rollout, separated by commas.
                      maxLength: 4096
                      type: string
                    version:
                      description: version of that Rollout.
                      maxLength: 64
                      type: string
                    withdrawn:
                      description: withdrawn is a newer release that is not started
                        until it is accepted in the catalog.
                      maxLength: 64
                      type: string
                  required:
                  - minor
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              suspensions:
                description: |-
                  suspensions are the artifacts that policies with this one in follow.after must not install. Those of incidents
                  also stop this policy.
                items:
                  description: Suspension is an artifact that the policies which follow
                    this one do not install, even if it was verified.
                  properties:
                    artifact:
                      description: artifact is the version with the values of the
                        cluster.
                      maxLength: 512
                      type: string
                    cluster:
                      description: cluster that is the cause, as <management cluster>/<namespace>/<name>.
                      maxLength: 360
                      type: string
                    graceUntil:
                      description: |-
                        graceUntil is the end of a grace period that an earlier release has started.

                        Deprecated: Use dueAt of the incident.
                      format: date-time
                      type: string
                    message:
                      description: message describes the problem.
                      maxLength: 512
                      type: string
                    since:
                      description: since is when it got this state.
                      format: date-time
                      type: string
                    state:
                      description: |-
                        state is OnTrial while the cluster is upgraded, has just broken or soaks again, and Suspended until it recovers. It is Failed if the
                        cluster was rolled back, or if it got another artifact or was deleted first.
                      enum:
                      - OnTrial
                      - Suspended
                      - Failed
                      type: string
                  required:
                  - artifact
                  - cluster
                  - message
                  - since
                  - state
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              target:
                description: target is in the format of the upgrade annotation, such
                  as channel=1.36-classic/stable.
                maxLength: 330
                type: string
              unverified:
                description: unverified lists the last versions whose rollout succeeded
                  only because checks were overridden. They do not count for follow.after.
                items:
                  description: VerifiedVersion is a version whose Rollout has succeeded
                    and has upgraded a cluster.
                  properties:
                    at:
                      description: at is when the Rollout ended.
                      format: date-time
                      type: string
                    caveat:
                      description: caveat names a check that did not pass.
                      maxLength: 512
                      type: string
                    rollout:
                      description: rollout is the name of that Rollout, if there is
                        a caveat.
                      maxLength: 253
                      type: string
                    values:
                      description: values has the fingerprints of the values that
                        were verified with it, separated by commas.
                      maxLength: 4096
                      type: string
                    version:
                      description: version, such as v1.34.2.
                      maxLength: 64
                      type: string
                  required:
                  - at
                  - version
                  type: object
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              verified:
                description: verified are the last versions that its Rollouts have
                  verified, for policies that follow this one.
                items:
                  description: VerifiedVersion is a version whose Rollout has succeeded
                    and has upgraded a cluster.
                  properties:
                    at:
                      description: at is when the Rollout ended.
                      format: date-time
                      type: string
                    caveat:
                      description: caveat names a check that did not pass.
                      maxLength: 512
                      type: string
                    rollout:
                      description: rollout is the name of that Rollout, if there is
                        a caveat.
                      maxLength: 253
                      type: string
                    values:
                      description: values has the fingerprints of the values that
                        were verified with it, separated by commas.
                      maxLength: 4096
                      type: string
                    version:
                      description: version, such as v1.34.2.
                      maxLength: 64
                      type: string
                  required:
                  - at
                  - version
                  type: object
                maxItems: 60
                type: array
                x-kubernetes-list-type: atomic
              waves:
                description: waves are the effective values of each wave, in order.
                items:
                  description: EffectiveWave is a wave with defaults applied and percentages
                    resolved.
                  properties:
                    clusters:
                      description: clusters counts the clusters that the wave currently
                        selects.
                      format: int32
                      minimum: 0
                      type: integer
                    maxConcurrency:
                      description: maxConcurrency in clusters.
                      format: int32
                      minimum: 0
                      type: integer
                    maxFailures:
                      description: maxFailures in clusters.
                      format: int32
                      minimum: 0
                      type: integer
                    name:
                      description: name of the wave.
                      maxLength: 63
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 22
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              yielding:
                description: yielding names the Rollouts that start no further cluster,
                  so that an expedited release can supersede them.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata
          message: 'metadata.name: must be at most 40 characters, for example k8s-1-33'
          rule: size(self.metadata.name) <= 40
        - fieldPath: .spec.target.follow.after
          message: 'spec.target.follow.after: must name another policy, for example
            staging'
          rule: '!has(self.spec.target) || !has(self.spec.target.follow) || !has(self.spec.target.follow.after)
            || self.spec.target.follow.after != self.metadata.name'
    served: true
    storage: true
    subresources:
      status: {}
