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
  name: clusterrepositories.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: ClusterRepository
    listKind: ClusterRepositoryList
    plural: clusterrepositories
    shortNames:
    - crepo
    singular: clusterrepository
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.url
      name: URL
      type: string
    - jsonPath: .spec.branch
      name: Branch
      type: string
    - jsonPath: .spec.path
      name: Path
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
        description: |-
          ClusterRepository is a Git branch that declares workload clusters of its namespace. For those clusters the hub commits a new version
          instead of writing it, and a GitOps tool applies the commit.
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
              authorEmail:
                description: 'authorEmail is the address in commits, for servers that
                  verify it. Default: hub@windlass.invalid.'
                maxLength: 254
                type: string
                x-kubernetes-validations:
                - message: 'spec.authorEmail: must be an email address, for example
                    platform@example.com'
                  rule: self.matches('^[^<>@[:space:]]+@[^<>@[:space:]]+$')
              authorName:
                description: 'authorName is the name in commits, for servers that
                  require that of the account. Default: Windlass.'
                maxLength: 100
                type: string
                x-kubernetes-validations:
                - message: 'spec.authorName: must be one line without < or >, for
                    example platform-bot'
                  rule: self.matches('^[^<> [:cntrl:]][^<>[:cntrl:]]*$')
              branch:
                description: branch that the GitOps tool applies. Without pushBranch,
                  the hub pushes to it.
                maxLength: 200
                type: string
                x-kubernetes-validations:
                - message: 'spec.branch: must be the name of a branch, for example
                    main'
                  messageExpression: '''spec.branch: "'' + self + ''" must be the
                    name of a branch, for example main'''
                  rule: self.matches('^[A-Za-z0-9_]([./]?[-A-Za-z0-9_+])*$') && !self.startsWith('refs/')
              clusterNames:
                description: clusterNames limits the repository to these of the matched
                  clusters, each as <management cluster>/<namespace>/<name>.
                items:
                  maxLength: 360
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.clusterNames: each must be <management cluster>/<namespace>/<name>,
                      for example mgmt-a/shop/eu-1'
                    rule: self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')
                maxItems: 500
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'spec.clusterNames: must not be empty, for example [mgmt-a/shop/eu-1]'
                  rule: size(self) > 0
              clusters:
                description: clusters matches the labels of the WorkloadClusters that
                  the repository declares. {} matches all.
                properties:
                  matchExpressions:
                    description: matchExpressions is a list of label selector requirements.
                      The requirements are ANDed.
                    items:
                      description: |-
                        A label selector requirement is a selector that contains values, a key, and an operator that
                        relates the key and values.
                      properties:
                        key:
                          description: key is the label key that the selector applies
                            to.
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
              onSyncTimeout:
                description: |-
                  onSyncTimeout selects whether to Revert a commit that is not applied within syncTimeout, so that it cannot start an upgrade
                  later, or to Wait for it. Without it, the hub reverts only if the management cluster has the guard, and the hub has read
                  that the tool follows this branch and syncs automatically. It has no effect with pushBranch.
                enum:
                - Wait
                - Revert
                type: string
              path:
                description: |-
                  path is the file or directory of each cluster, relative to the root of the repository. It can contain ${cluster.name},
                  ${cluster.namespace}, ${cluster.labels.KEY} and ${managementCluster}.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: 'spec.path: must be a path inside the repository, for example
                    clusters/${cluster.namespace}/${cluster.name}'
                  messageExpression: '''spec.path: "'' + self + ''" must be a path
                    inside the repository, for example clusters/${cluster.namespace}/${cluster.name}'''
                  rule: self.matches('^([^$]|[$][{](cluster[.](name|namespace|labels[.][-A-Za-z0-9_./]+)|managementCluster)[}])+$')
                    && !self.matches('^/|(^|/)[.][.](/|$)')
              pushBranch:
                description: pushBranch makes the hub propose each upgrade on a branch
                  of its own below this prefix, for people to merge into branch.
                maxLength: 100
                type: string
                x-kubernetes-validations:
                - message: 'spec.pushBranch: must be the prefix of branch names without
                    a final slash, for example windlass'
                  messageExpression: '''spec.pushBranch: "'' + self + ''" must be
                    the prefix of branch names without a final slash, for example
                    windlass'''
                  rule: self.matches('^[A-Za-z0-9_]([./]?[-A-Za-z0-9_+])*$') && !self.startsWith('refs/')
              reviewTimeout:
                description: reviewTimeout is how long a proposal may await its merge
                  before action is required. Default 72h.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'spec.reviewTimeout: must be a duration from 1s to 720h,
                    for example 72h'
                  rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                    && duration(self) >= duration('1s') && duration(self) <= duration('720h')
              secretRef:
                description: |-
                  secretRef names a Secret with the keys of Flux. For SSH they are identity, known_hosts, and password if the key is encrypted. For
                  HTTPS they are username and password, bearerToken or those of a GitHub App, and optionally ca.crt. With signingKey, commits
                  are signed. It needs the label fleet.windlass.dev/credential=true, and for HTTPS the annotation fleet.windlass.dev/git-server
                  with the host of url.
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
              signOff:
                description: signOff adds a Signed-off-by line with the author to
                  each commit message.
                type: boolean
              subject:
                description: |-
                  subject is the first line of each commit message. It can contain ${cluster.name}, ${cluster.namespace}, ${managementCluster},
                  ${version}, and ${change} for change.reference of the policy. Without it, the subject names the cluster and the version.
                maxLength: 200
                type: string
                x-kubernetes-validations:
                - message: 'spec.subject: must be one line with known placeholders,
                    for example chore: upgrade ${cluster.name} to ${version}'
                  rule: self.matches('^([^$[:cntrl:]]|[$][{](cluster[.](name|namespace)|managementCluster|version|change)[}])+$')
              syncTimeout:
                description: |-
                  syncTimeout is how long the GitOps tool may take to apply a commit. It must fit into a maintenance window together with the
                  control plane. Without it, that is 15m plus the intervals of the source and the tool, if the hub can read them.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'spec.syncTimeout: must be a duration from 1s to 24h, for
                    example 15m'
                  rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                    && duration(self) >= duration('1s') && duration(self) <= duration('24h')
              url:
                description: url of the repository, with the scheme ssh or https.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: 'spec.url: must be an ssh or https URL without a password,
                    a token or a query, for example ssh://git@git.example.com/platform/clusters.git'
                  rule: self.matches('^(https|ssh)://([^:@/?# ]+@)?[^@/?# ]+/[^?#
                    ]+$') && !self.matches('^https://(gh[pousr]_|github_pat_|glpat-|[A-Za-z0-9]{40})[^/]*@')
            required:
            - branch
            - clusters
            - path
            - secretRef
            - url
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .pushBranch
              message: 'spec.pushBranch: must neither contain spec.branch nor be below
                it, for example windlass'
              rule: '!has(self.pushBranch) || !has(self.branch) || !((self.branch
                + ''/'').startsWith(self.pushBranch + ''/'') || self.pushBranch.startsWith(self.branch
                + ''/''))'
          status:
            description: status is the observed state.
            properties:
              conditions:
                description: conditions has Ready from the first rollout on. It is
                  True if the hub could fetch the branch, and the server offered a
                  push.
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
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
