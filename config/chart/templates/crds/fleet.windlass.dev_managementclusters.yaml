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
  name: managementclusters.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: ManagementCluster
    listKind: ManagementClusterList
    plural: managementclusters
    shortNames:
    - mc
    singular: managementcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.engine
      name: Engine
      type: string
    - jsonPath: .spec.refresh
      name: Refresh
      type: string
    - jsonPath: .spec.access
      name: Access
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Why
      type: string
    - jsonPath: .status.clusters
      name: Clusters
      type: integer
    - jsonPath: .status.machines
      name: Machines
      type: integer
    - jsonPath: .status.lastProbeTime
      name: Last-Seen
      type: date
    - jsonPath: .status.credentialExpiry
      name: Credential-Expires
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: ManagementCluster registers a cluster that runs Cluster API.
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
              access:
                default: ReadOnly
                description: 'access is ReadOnly (default: inventory, plans and reports)
                  or Upgrade.'
                enum:
                - ReadOnly
                - Upgrade
                type: string
              clusterAPI:
                description: 'clusterAPI allows policies with target.clusterAPI to
                  have Cluster API replace machines there. Default: false.'
                type: boolean
              completeK8sdUpgrades:
                description: |-
                  completeK8sdUpgrades lets the hub complete k8sd's Upgrade in a workload cluster whose nodes are verified, and delete
                  finished ones before a control plane refresh. It requires workloadAccess. Default: false.
                type: boolean
              copyTemplates:
                description: |-
                  copyTemplates are the kinds of machine templates that the hub may copy with another node image, such as VSphereMachineTemplate.
                  A kind outside the API group infrastructure.cluster.x-k8s.io is followed by a dot and its group. windlass register
                  --copy-templates also grants the permissions there. Default: none.
                items:
                  maxLength: 128
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.copyTemplates: each must be the kind of a machine
                      template, for example VSphereMachineTemplate'
                    rule: self.matches('^[A-Z][A-Za-z0-9]*Template([.][-a-z0-9]+)*$')
                maxItems: 16
                type: array
                x-kubernetes-list-type: set
              engine:
                default: Hub
                description: |-
                  engine is where the in-place upgrade engine runs: Hub (default) or Agent (windlass-engine in the management cluster). Provider
                  is deprecated and means Hub with refresh: Provider.
                enum:
                - Hub
                - Agent
                - Provider
                type: string
              grant:
                description: 'grant is deprecated and has no effect: the engine orders
                  the machines in every management cluster.'
                enum:
                - Owner
                - Machine
                type: string
              guardVersions:
                description: |-
                  guardVersions records that windlass register --guard-versions has added an admission policy, which keeps other clients from
                  returning a cluster to a version, machine template or variable that the hub has replaced. Default: false.
                type: boolean
              kubeconfigSecretRef:
                description: |-
                  kubeconfigSecretRef names the Secret, of the same namespace, whose key "value" or "kubeconfig" holds the kubeconfig.
                  The Secret has the label fleet.windlass.dev/credential: "true". Exec and auth plugins are not allowed; proxy-url is supported.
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
              maxConcurrentClusters:
                description: 'maxConcurrentClusters limits the concurrent upgrades
                  in this management cluster, over all policies. Default: no limit.'
                format: int32
                type: integer
                x-kubernetes-validations:
                - message: 'spec.maxConcurrentClusters: must be 1 to 10000, for example
                    3; or omit it'
                  rule: self >= 1 && self <= 10000
              minApprovals:
                description: |-
                  minApprovals is the minimum number of approvals for each wave with a cluster of this management cluster, regardless of the
                  policy. Default 0.
                format: int32
                type: integer
                x-kubernetes-validations:
                - message: 'spec.minApprovals: must be 0 to 10, for example 1'
                  rule: self >= 0 && self <= 10
              namespaces:
                description: 'namespaces limits the hub to these namespaces of the
                  management cluster. Default: all.'
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
              policiesFrom:
                description: policiesFrom selects the policies that may use this management
                  cluster.
                properties:
                  from:
                    description: from must be Same (default), which allows the policies
                      of this namespace. All and Selector are not supported yet.
                    enum:
                    - Same
                    - All
                    - Selector
                    type: string
                required:
                - from
                type: object
                x-kubernetes-preserve-unknown-fields: true
              refresh:
                default: Provider
                description: |-
                  refresh is the component that refreshes machines: Provider (default: the Canonical Kubernetes providers) or K8sd (the engine
                  calls k8sd). An agent always calls k8sd.
                enum:
                - Provider
                - K8sd
                type: string
              renewToken:
                description: |-
                  renewToken lets the hub renew its ServiceAccount token after an eighth of its lifetime. The ServiceAccount needs the
                  permission to create its own tokens, so a stolen token can be renewed too. Default: false.
                type: boolean
              rollbackPatches:
                description: |-
                  rollbackPatches lets the hub return a KubeadmControlPlane or a MachineDeployment to an earlier patch of its minor version, in a
                  rollback. windlass register --rollback-patches also allows that in the admission policy there. Default: false.
                type: boolean
              setWorkerRelease:
                description: |-
                  setWorkerRelease lets the hub set the release annotation in the templates of MachineDeployments after an in-place upgrade, so
                  that new workers install that release. Default: false.
                type: boolean
              variables:
                description: |-
                  variables are the strings in the variables of Clusters that policies may change, such as amiID or node.image.name.
                  windlass register --variables also writes them into the admission policy there. Default: none.
                items:
                  maxLength: 128
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.variables: each must be the name of a variable,
                      followed by up to six keys inside it, for example amiID or node.image.name'
                    rule: self.matches('^[-A-Za-z0-9_]+([.][-A-Za-z0-9_]+){0,6}$')
                maxItems: 16
                type: array
                x-kubernetes-list-type: set
              webhookFields:
                description: |-
                  webhookFields are the fields that a mutating webhook changes together with a version, such as label:example.com/release or
                  variable:RELEASE_DATA. windlass register --webhook-fields also writes them into the admission policy there. Default: none.
                items:
                  maxLength: 128
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.webhookFields: each must be label:KEY, annotation:KEY
                      or variable:NAME, for example label:example.com/release'
                    rule: self.matches('^(label|annotation|variable):[-A-Za-z0-9_./]+$')
                maxItems: 16
                type: array
                x-kubernetes-list-type: set
              workloadAccess:
                description: |-
                  workloadAccess is the hub's level of access to workload clusters, for checks and verification: None, Read or RunJobs. Without
                  it the hub has no access either, and requires action for the clusters whose workloads a policy would check.
                enum:
                - None
                - Read
                - RunJobs
                type: string
            required:
            - kubeconfigSecretRef
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .engine
              message: 'spec.engine: Provider is deprecated and cannot be combined
                with refresh: K8sd; write engine: Hub'
              reason: FieldValueForbidden
              rule: self.engine != 'Provider' || self.refresh == 'Provider'
            - fieldPath: .policiesFrom.from
              message: 'spec.policiesFrom.from: All and Selector are not supported
                yet; use Same'
              reason: FieldValueForbidden
              rule: '!has(self.policiesFrom) || self.policiesFrom.from == ''Same'''
          status:
            description: status is the observed state.
            properties:
              clusterAPIRelease:
                description: clusterAPIRelease is the installed release of Cluster
                  API, such as v1.13.2. It is absent if the hub cannot read it.
                maxLength: 64
                type: string
              clusterAPIReleases:
                description: clusterAPIReleases lists the sources of clusterAPIRelease
                  if they disagree.
                items:
                  description: ReportedRelease is the release of Cluster API according
                    to one object.
                  properties:
                    object:
                      description: object is its kind, namespace and name.
                      maxLength: 512
                      type: string
                    release:
                      description: release that it names, such as v1.13.2.
                      maxLength: 64
                      type: string
                  required:
                  - object
                  - release
                  type: object
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              clusterAPIVersions:
                description: clusterAPIVersions are the versions of cluster.x-k8s.io
                  that are served there.
                items:
                  maxLength: 64
                  type: string
                maxItems: 10
                type: array
                x-kubernetes-list-type: set
              clusterID:
                description: clusterID is the UID of its kube-system namespace. A
                  different UID is later reported as IdentityChanged.
                maxLength: 64
                type: string
              clusters:
                description: clusters counts the clusters that the hub manages there.
                format: int32
                minimum: 0
                type: integer
              clustersUntil:
                description: |-
                  clustersUntil is set while there are more clusters than the hub accepts. Clusters that were created later are ignored, unless
                  they were already known.
                format: date-time
                type: string
              command:
                description: command is a kubectl command for the hub that fixes the
                  problem in the condition Ready, if there is one.
                maxLength: 1024
                type: string
              conditions:
                description: conditions contains Ready, Reachable, Authorized, ClusterAPIInstalled,
                  WriteConfined and CredentialExpires.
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
              credentialExpiry:
                description: credentialExpiry is when the client certificate or ServiceAccount
                  token expires, if that is known.
                format: date-time
                type: string
              engine:
                description: engine reports which in-place upgrade features are available.
                properties:
                  agentLacksBatches:
                    description: agentLacksBatches is true if windlass-engine is too
                      old for this hub. No cluster is upgraded in place until you
                      register again.
                    type: boolean
                  agentPresent:
                    description: 'agentPresent is true if windlass-engine is running,
                      which engine: Agent requires.'
                    type: boolean
                  drain:
                    description: drain is true if nodes can be drained, because the
                      hub may read the kubeconfig Secrets of the workload clusters.
                    type: boolean
                  keyPrefix:
                    description: |-
                      keyPrefix is the annotation prefix of an engine of storage format 1. It is absent once the management cluster is migrated and
                      its agent, if it has one, is upgraded.
                    maxLength: 64
                    type: string
                  providerPresent:
                    description: 'providerPresent is true if the Canonical Kubernetes
                      providers are running, which refresh: Provider requires.'
                    type: boolean
                type: object
              fingerprints:
                description: fingerprints are hashes of its endpoint and of the provider
                  IDs of some Nodes. A WorkloadCluster with one of them is this cluster.
                items:
                  maxLength: 16
                  type: string
                maxItems: 21
                type: array
                x-kubernetes-list-type: atomic
              forbiddenNamespaces:
                description: |-
                  forbiddenNamespaces are the entries of spec.namespaces that the hub may not read, while it can read the others. Their clusters are
                  unreachable.
                items:
                  maxLength: 63
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: set
              guardOutdated:
                description: |-
                  guardOutdated means that spec.guardVersions is set, but the admission policy there lacks rules of this release. Run windlass
                  register again to update it.
                type: boolean
              lastProbeTime:
                description: lastProbeTime is the last response. It is updated when
                  the state changes, and otherwise at most every 5 minutes.
                format: date-time
                type: string
              machinePoolsUnread:
                description: |-
                  machinePoolsUnread means that the hub may not list MachinePools, and infers them from the worker counts of each Cluster. Run
                  windlass register again to grant the permission.
                type: boolean
              machines:
                description: machines counts the machines of the managed clusters.
                format: int32
                minimum: 0
                type: integer
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
              serverVersion:
                description: serverVersion is the version of its API server, such
                  as v1.36.1.
                maxLength: 64
                type: string
              silentSince:
                description: silentSince is when it became unreachable. It is set
                  after 15 minutes.
                format: date-time
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata
          message: 'metadata.name: must be a DNS label of at most 40 characters, for
            example mgmt-eu-1'
          rule: self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      status: {}
