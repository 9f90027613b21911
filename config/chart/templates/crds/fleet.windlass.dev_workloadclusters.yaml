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
  name: workloadclusters.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: WorkloadCluster
    listKind: WorkloadClusterList
    plural: workloadclusters
    shortNames:
    - wc
    singular: workloadcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.path
      name: Cluster
      type: string
    - jsonPath: .status.kubelets
      name: Kubelets
      type: string
    - jsonPath: .status.template
      name: New-Machines
      type: string
    - jsonPath: .status.machines
      name: Machines
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Healthy")].status
      name: Healthy
      type: string
    - jsonPath: .status.conditions[?(@.type=="Healthy")].reason
      name: Why
      type: string
    - jsonPath: .status.conditions[?(@.type=="Healthy")].lastTransitionTime
      name: Since
      type: date
    - jsonPath: .status.conditions[?(@.type=="Paused")].status
      name: Paused
      type: string
    - jsonPath: .status.claimedBy
      name: Claimed-By
      type: string
    - jsonPath: .status.observedTime
      name: Last-Seen
      type: date
    - jsonPath: .status.conditions[?(@.type=="Healthy")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: WorkloadCluster is the observed state of a Cluster. Only the
          hub writes it, in the namespace of the ManagementCluster.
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
            description: spec is the cluster's identity; it never changes.
            properties:
              cluster:
                description: cluster is the Cluster in that management cluster.
                properties:
                  name:
                    description: name of the Cluster.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: namespace of the Cluster in its management cluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  uid:
                    description: uid of the Cluster. A new UID is a new cluster.
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - name
                - namespace
                - uid
                type: object
              managementCluster:
                description: managementCluster is the name of the ManagementCluster,
                  in the same namespace.
                maxLength: 40
                minLength: 1
                type: string
            required:
            - cluster
            - managementCluster
            type: object
            x-kubernetes-validations:
            - message: a WorkloadCluster's spec is its identity and is immutable;
                a Cluster with another UID is another WorkloadCluster
              rule: self == oldSelf
          status:
            description: status is the observed state.
            properties:
              changing:
                description: changing is true while Cluster API replaces outdated
                  machines, whoever has started that, and has made progress in the
                  last 30 minutes.
                type: boolean
              claimedBy:
                description: claimedBy is the rollout that holds the claim, such as
                  "rollout fleet/k8s-cd13f of hub hub-1".
                maxLength: 512
                type: string
              classReadsAnnotations:
                description: |-
                  classReadsAnnotations is true if a patch of that ClusterClass reads the annotations of the Cluster. It is absent if that is
                  unknown, because the class was not read or has an external patch.
                type: boolean
              classVersions:
                description: classVersions are the kubernetesVersions of that ClusterClass,
                  from the current one on. They are absent if it admits any version.
                items:
                  maxLength: 512
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              clusterClass:
                description: clusterClass is the name of the cluster's ClusterClass,
                  if it has one.
                maxLength: 512
                type: string
              conditions:
                description: conditions contains Healthy, Paused, APIReached and ExternalChange.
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
              contact:
                description: contact is the team or person to contact about the cluster,
                  from the annotation fleet.windlass.dev/contact. It is plain text.
                maxLength: 128
                type: string
              controlPlane:
                description: controlPlane is the observed state of the control plane.
                properties:
                  byArchitecture:
                    description: byArchitecture counts machines by architecture, most
                      first, at most 20.
                    items:
                      description: VersionCount counts machines by a version or an
                        architecture.
                      properties:
                        count:
                          description: count of machines.
                          format: int32
                          minimum: 0
                          type: integer
                        name:
                          description: name is the version or the architecture; "unknown"
                            for machines that report none.
                          maxLength: 512
                          minLength: 1
                          type: string
                      required:
                      - count
                      - name
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  byKubelet:
                    description: byKubelet counts machines by kubelet version, most
                      first, at most 20.
                    items:
                      description: VersionCount counts machines by a version or an
                        architecture.
                      properties:
                        count:
                          description: count of machines.
                          format: int32
                          minimum: 0
                          type: integer
                        name:
                          description: name is the version or the architecture; "unknown"
                            for machines that report none.
                          maxLength: 512
                          minLength: 1
                          type: string
                      required:
                      - count
                      - name
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  byRelease:
                    description: byRelease counts machines by the target that they
                      were last refreshed to, most first, at most 20.
                    items:
                      description: VersionCount counts machines by a version or an
                        architecture.
                      properties:
                        count:
                          description: count of machines.
                          format: int32
                          minimum: 0
                          type: integer
                        name:
                          description: name is the version or the architecture; "unknown"
                            for machines that report none.
                          maxLength: 512
                          minLength: 1
                          type: string
                      required:
                      - count
                      - name
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  certificatesExpire:
                    description: certificatesExpire is the earliest status.certificatesExpiryDate
                      of its Machines, unless it renews them by itself.
                    format: date-time
                    type: string
                  drainTimeoutSeconds:
                    description: drainTimeoutSeconds is the longest nodeDrainTimeoutSeconds
                      of its Machines.
                    format: int64
                    minimum: 0
                    type: integer
                  emptySince:
                    description: emptySince is set while a pool is scaled to zero,
                      and afterwards until all its machines are ready.
                    format: date-time
                    type: string
                  flagsFromClass:
                    description: flagsFromClass is set if it has removedFlags or an
                      etcdTag from a ClusterClass that generates them regardless of
                      the version.
                    properties:
                      variables:
                        description: variables lists the Cluster's variables that
                          the patches of that object use.
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  flagsUnread:
                    description: flagsUnread is true if its kubeadm configuration
                      could not be read.
                    type: boolean
                  hosted:
                    description: hosted is true for a control plane without Nodes.
                      It counts as one machine, with the version that its provider
                      reports.
                    type: boolean
                  kind:
                    description: kind of the node group.
                    maxLength: 63
                    minLength: 1
                    type: string
                  kubeletSource:
                    description: kubeletSource is where its new machines get their
                      kubelet. A hosted control plane has none.
                    properties:
                      field:
                        description: field of that object, such as spec.template.spec.ami.id.
                        maxLength: 512
                        type: string
                      followedVersion:
                        description: followedVersion is true if the node group has
                          been upgraded without a change of its machine template.
                        type: boolean
                      images:
                        description: 'images are the image fields of the machine template:
                          those of its provider, the inferred ones, and those that
                          a policy names.'
                        items:
                          description: ImageField is a string or an integer in a machine
                            template.
                          properties:
                            earlier:
                              description: earlier are values that the node group
                                shared with the others before the hub copied its template.
                              items:
                                maxLength: 253
                                type: string
                              maxItems: 2
                              type: array
                              x-kubernetes-list-type: atomic
                            field:
                              description: field is its path below spec.template.spec,
                                such as ami.id or volumes[0].image.
                              maxLength: 128
                              type: string
                            inferred:
                              description: inferred is true if the field selects the
                                kubelet, as the Kubernetes version in its value shows.
                                A policy has to name such a field.
                              type: boolean
                            integer:
                              description: integer is true if the field is an integer.
                              type: boolean
                            previous:
                              description: previous is the value in the template from
                                which the hub has copied this one, if it was another
                                one.
                              maxLength: 253
                              type: string
                            role:
                              description: role is Image or Checksum for the fields
                                of a known provider.
                              enum:
                              - Image
                              - Checksum
                              type: string
                            value:
                              description: value is the current one. If it looks like
                                a credential or cannot be printed, it is replaced
                                by a hash and that reason.
                              maxLength: 253
                              type: string
                          required:
                          - field
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-type: atomic
                      inferred:
                        description: inferred is true if only the Kubernetes version
                          in a value shows the type. The label of the cluster counts
                          it as unknown.
                        type: boolean
                      invalidAnnotation:
                        description: invalidAnnotation is a value of the annotation
                          fleet.windlass.dev/kubelet-source that is ignored.
                        maxLength: 512
                        type: string
                      lookupFields:
                        description: lookupFields has FIELD=VALUE for the fields of
                          the machine template by which its provider looks up an image,
                          separated by commas.
                        maxLength: 512
                        type: string
                      object:
                        description: object has the image or the script, as <kind>/<name>.
                        maxLength: 512
                        type: string
                      previousVersion:
                        description: previousVersion is the version that the node
                          group had when the hub copied its machine template.
                        maxLength: 128
                        type: string
                      privateLookup:
                        description: privateLookup is true if the version selects
                          the node image, and no project publishes such images.
                        type: boolean
                      settings:
                        description: settings has FIELD=HASH for the other fields
                          of the machine template, separated by commas. It is absent
                          with a ClusterClass.
                        maxLength: 1024
                        type: string
                      templateAPIVersion:
                        description: templateAPIVersion is the API version with which
                          the ClusterClass refers to that kind. It is set if the class
                          fixes the image.
                        maxLength: 512
                        type: string
                      templateKind:
                        description: templateKind is the kind of the machine template,
                          in the form of spec.copyTemplates of a ManagementCluster.
                        maxLength: 512
                        type: string
                      templateUnread:
                        description: templateUnread is true if the machine template
                          does not exist or could not be read.
                        type: boolean
                      type:
                        description: type is Download, Lookup, Variable, Template,
                          Script or Unknown.
                        enum:
                        - Download
                        - Lookup
                        - Variable
                        - Template
                        - Script
                        - Unknown
                        type: string
                      unless:
                        description: unless describes how new machines might get another
                          version although the image or the script stays. It is absent
                          if they cannot.
                        maxLength: 512
                        type: string
                      variable:
                        description: variable of the Cluster that names the image,
                          for the type Variable.
                        maxLength: 512
                        type: string
                      verifiedVersion:
                        description: verifiedVersion is the last version that all
                          its machines have run with the current machine template.
                        maxLength: 128
                        type: string
                    required:
                    - type
                    type: object
                  machineTemplate:
                    description: machineTemplate is the name of the infrastructure
                      template for new machines.
                    maxLength: 512
                    type: string
                  name:
                    description: name of the node group.
                    maxLength: 253
                    minLength: 1
                    type: string
                  onDelete:
                    description: onDelete is true if its rollout strategy replaces
                      only machines that are deleted.
                    type: boolean
                  outdated:
                    description: outdated counts the machines that Cluster API is
                      going to replace, for example because only the build of their
                      version is older.
                    format: int32
                    minimum: 0
                    type: integer
                  pausedBy:
                    description: pausedBy is the field or annotation with which another
                      client has paused it, or has deferred its upgrade.
                    maxLength: 512
                    type: string
                  pausedMachine:
                    description: pausedMachine is the name of its first Machine that
                      is paused.
                    maxLength: 253
                    type: string
                  pinned:
                    description: pinned is a field that takes precedence over the
                      version, or conflicts with it. Workers have settings.pinnedField
                      instead.
                    maxLength: 128
                    type: string
                  pinnedKind:
                    description: pinnedKind is no longer set. settings.pinnedBy names
                      the object.
                    maxLength: 63
                    type: string
                  previousTemplate:
                    description: previousTemplate is the template that a MachineDeployment
                      shared with the others before an unfinished upgrade changed
                      it.
                    maxLength: 512
                    type: string
                  ready:
                    description: ready replicas.
                    format: int32
                    minimum: 0
                    type: integer
                  refilledAt:
                    description: refilledAt is when that last ended.
                    format: date-time
                    type: string
                  removedFlags:
                    description: removedFlags are the flags, feature gates and admission
                      plugins in its configuration that a later version rejects, the
                      earliest first.
                    items:
                      description: RemovedFlag is a flag, a feature gate or an admission
                        plugin that a later Kubernetes version rejects.
                      properties:
                        field:
                          description: field of that object.
                          maxLength: 128
                          type: string
                        name:
                          description: |-
                            name of the flag, such as --cloud-provider, or of the feature gate. It is `<gate>=<value>` if the gate gets locked to the
                            other value, and `plugin:<name>` for an admission plugin.
                          maxLength: 128
                          type: string
                        object:
                          description: object that sets it, as <kind>/<name>.
                          maxLength: 512
                          type: string
                        removedIn:
                          description: removedIn is the first minor version without
                            it, such as v1.33.
                          maxLength: 16
                          type: string
                      required:
                      - field
                      - name
                      - object
                      - removedIn
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  replicas:
                    description: replicas is the desired number of machines.
                    format: int32
                    minimum: 0
                    type: integer
                  restartsInPlace:
                    description: restartsInPlace is true for a control plane of one
                      or two machines that its provider upgrades without a surge,
                      which costs the quorum.
                    type: boolean
                  settings:
                    description: settings are the fields of its provider that can
                      obstruct an upgrade.
                    properties:
                      datastore:
                        description: datastore is the datastoreType of Canonical Kubernetes.
                        maxLength: 512
                        type: string
                      etcdTag:
                        description: etcdTag is the imageTag of kubeadm's local etcd.
                        maxLength: 512
                        type: string
                      noRollingUpdate:
                        description: noRollingUpdate is true if a control plane of
                          RKE2 has a rolloutStrategy without that type.
                        type: boolean
                      noSurge:
                        description: 'noSurge is true if a control plane of RKE2,
                          Talos or Canonical Kubernetes has maxSurge: 0.'
                        type: boolean
                      pinnedBy:
                        description: pinnedBy is the config or the Cluster that has
                          pinnedField, as <kind>/<name>. It is absent if the node
                          group itself has it.
                        maxLength: 512
                        type: string
                      pinnedField:
                        description: pinnedField is an image, an annotation or a field
                          that takes precedence over the version.
                        maxLength: 512
                        type: string
                      recreates:
                        description: recreates is true if k0s replaces its control
                          plane machines for a new version.
                        type: boolean
                      single:
                        description: single is true if k0s runs with --single.
                        type: boolean
                      upgradeChannel:
                        description: upgradeChannel selects the automatic upgrades
                          of AKS, GKE or EKS.
                        maxLength: 512
                        type: string
                    type: object
                  snap:
                    description: snap describes the k8s snap of its current and new
                      machines, for Canonical Kubernetes.
                    properties:
                      hold:
                        description: hold reports whether new machines hold the snap.
                          The hub cannot see the hold of an existing node.
                        enum:
                        - Held
                        - NotHeld
                        - Unknown
                        type: string
                      installs:
                        description: installs is the snap of a new machine, such as
                          channel=1.36-classic/stable.
                        maxLength: 330
                        type: string
                      nodesRead:
                        description: nodesRead is true if the revisions were read
                          from the Nodes. Otherwise they are those that Windlass has
                          last installed.
                        type: boolean
                      refreshedOutside:
                        description: refreshedOutside names up to 20 machines whose
                          snap was refreshed outside a rollout.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      revisions:
                        description: revisions counts machines by architecture and
                          revision, most first, at most 20.
                        items:
                          description: RevisionCount is the number of machines with
                            one snap revision.
                          properties:
                            architecture:
                              description: architecture of the machines.
                              maxLength: 32
                              type: string
                            machines:
                              description: machines is their number.
                              format: int32
                              type: integer
                            revision:
                              description: revision is absent if it is not known.
                              maxLength: 10
                              type: string
                          required:
                          - machines
                          type: object
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      source:
                        description: source is the setting that selects that snap.
                        enum:
                        - Annotation
                        - Config
                        - Version
                        type: string
                    type: object
                  systems:
                    description: systems are the operating systems and kernels of
                      its nodes, if they run Talos or can be upgraded in place.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                  topologyName:
                    description: topologyName is the name of a pool in spec.topology
                      of its Cluster.
                    maxLength: 63
                    type: string
                  uncheckedBootstrap:
                    description: uncheckedBootstrap is the kind of its bootstrap configuration,
                      if Windlass does not read the flags of that kind.
                    maxLength: 512
                    type: string
                  version:
                    description: version is the version of new machines.
                    maxLength: 128
                    type: string
                required:
                - kind
                - name
                type: object
              declaredBy:
                description: declaredBy is the client whose files declare the version
                  of the cluster, according to field managers and owner references.
                properties:
                  continuous:
                    description: continuous is true if it applies the cluster again
                      by itself, as Flux, Argo CD and operators do.
                    type: boolean
                  ignoresVersion:
                    description: ignoresVersion is true if it is configured to leave
                      the versions and node images as they are.
                    type: boolean
                  name:
                    description: name is its field manager, or the object that controls
                      the cluster as KIND/NAME.
                    maxLength: 320
                    minLength: 1
                    type: string
                  tool:
                    description: tool is the product that has this name, such as kubectl,
                      Helm, Terraform, Flux or Argo CD. It is absent if that is not
                      known.
                    maxLength: 64
                    type: string
                required:
                - name
                type: object
              deferReason:
                description: deferReason is the cluster owner's reason.
                maxLength: 512
                type: string
              deferUntil:
                description: deferUntil is the time until which the cluster owner
                  defers upgrades.
                format: date-time
                type: string
              deleting:
                description: deleting is true while the Cluster is being deleted.
                type: boolean
              durations:
                description: durations are the measured times of in-place machine
                  upgrades, by role.
                items:
                  description: RoleDuration is how long machines of a role took in
                    a cluster.
                  properties:
                    measuredAt:
                      description: measuredAt is when the machine that was measured
                        last ended.
                      format: date-time
                      type: string
                    p90:
                      description: p90 is the 90th percentile of the recent durations.
                      type: string
                    recent:
                      description: recent lists the last 20 durations in seconds,
                        the newest last.
                      items:
                        format: int32
                        minimum: 0
                        type: integer
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    role:
                      description: role of the machines.
                      enum:
                      - ControlPlane
                      - Workers
                      type: string
                    samples:
                      description: samples counts the machines that were measured
                        so far.
                      format: int32
                      minimum: 0
                      type: integer
                  required:
                  - role
                  type: object
                maxItems: 2
                type: array
                x-kubernetes-list-map-keys:
                - role
                x-kubernetes-list-type: map
              failedArtifacts:
                description: failedArtifacts are read from the annotation windlass.dev/failed-artifacts
                  of the Cluster.
                items:
                  description: FailedArtifact is a version with its values that has
                    failed in a cluster.
                  properties:
                    brokeAt:
                      description: brokeAt is when the fault started.
                      format: date-time
                      type: string
                    name:
                      description: name of the artifact, such as "v1.36.7 with image=ami-0b7".
                      maxLength: 512
                      type: string
                  required:
                  - brokeAt
                  - name
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              fingerprints:
                description: fingerprints are hashes of its endpoint and of the provider
                  IDs of some machines. A ManagementCluster with one of them is this
                  cluster.
                items:
                  maxLength: 16
                  type: string
                maxItems: 21
                type: array
                x-kubernetes-list-type: atomic
              gitOps:
                description: gitOps describes the tool that applies the Cluster, if
                  its labels or annotations name one.
                properties:
                  branch:
                    description: branch that the tool follows in that repository.
                    maxLength: 1024
                    type: string
                  forbiddenKind:
                    description: forbiddenKind is the kind of that object, or of one
                      that it gets commits from, if the hub may not read it.
                    maxLength: 63
                    type: string
                  forbiddenNamespace:
                    description: forbiddenNamespace is the namespace in which the
                      hub lacks that permission.
                    maxLength: 63
                    type: string
                  ignoresVersion:
                    description: ignoresVersion is true if the Application ignores
                      the versions and machine templates of the cluster, also during
                      a sync.
                    type: boolean
                  intervalSeconds:
                    description: intervalSeconds is the sum of the intervals of the
                      object and of its source. It extends the default syncTimeout.
                    format: int64
                    minimum: 0
                    type: integer
                  manualSync:
                    description: manualSync is true if an Application has no automated
                      sync, so that a commit waits for a user.
                    type: boolean
                  object:
                    description: object is the Kustomization, HelmRelease, Application
                      or plain Helm release that the Cluster's labels and annotations
                      name.
                    maxLength: 1024
                    type: string
                  path:
                    description: path that the tool applies from that repository.
                    maxLength: 1024
                    type: string
                  read:
                    description: read is true if the hub has checked the object for
                      a ClusterRepository.
                    type: boolean
                  refusal:
                    description: refusal is a setting of that object with which a
                      commit is not safe. The hub reads it only if a ClusterRepository
                      declares the cluster.
                    maxLength: 1024
                    type: string
                  refusedByGuard:
                    description: refusedByGuard is true if the object reports that
                      the guard refuses what it applies to the cluster, since that
                      would undo an upgrade.
                    type: boolean
                  refusedVersion:
                    description: refusedVersion is the version in that write. It is
                      absent if the write removes the version.
                    maxLength: 128
                    type: string
                  url:
                    description: |-
                      url of the Git repository that the tool applies, without credentials. It is recorded only until a ClusterRepository declares
                      the cluster.
                    maxLength: 1024
                    type: string
                  versionRejected:
                    description: versionRejected is true if the object reports that
                      Cluster API rejects the spec.topology.version that it applies.
                    type: boolean
                  warning:
                    description: warning is another risk of a commit, or why the tool
                      would not apply one now.
                    maxLength: 1024
                    type: string
                required:
                - object
                type: object
              gitOpsManager:
                description: gitOpsManager is the field manager of a GitOps tool that
                  owns a version field of the cluster, and may revert an upgrade.
                maxLength: 128
                type: string
              hold:
                description: hold is the cluster owner's reason for holding upgrades,
                  if there is a hold.
                maxLength: 512
                type: string
              holds:
                description: holds are the objects of the cluster on which Windlass
                  keeps Cluster API from replacing machines.
                items:
                  description: Hold is a MachineDeployment that Windlass has paused,
                    or a Cluster in whose topology it has deferred the upgrade of
                    pools.
                  properties:
                    apiVersion:
                      description: apiVersion of the object.
                      enum:
                      - cluster.x-k8s.io/v1beta1
                      - cluster.x-k8s.io/v1beta2
                      type: string
                    kind:
                      description: kind of the object.
                      enum:
                      - Cluster
                      - MachineDeployment
                      type: string
                    name:
                      description: name of the object, in the namespace of the cluster.
                      maxLength: 253
                      pattern: ^[a-z0-9][-a-z0-9.]*$
                      type: string
                    pendingCommit:
                      description: pendingCommit is true if the hold waits for a commit
                        that a GitOps tool has not applied.
                      type: boolean
                  required:
                  - apiVersion
                  - kind
                  - name
                  type: object
                maxItems: 101
                type: array
                x-kubernetes-list-type: atomic
              joinedUpTo:
                description: joinedUpTo is when the newest machine was created, as
                  of the last time that the cluster was healthy. Only later ones can
                  be joining.
                format: date-time
                type: string
              kubelets:
                description: kubelets are the versions that run, most first, such
                  as "v1.36.9" or "v1.36.9 (5), v1.36.4 (1)".
                maxLength: 512
                type: string
              machines:
                description: machines counts the machines of the cluster.
                format: int32
                minimum: 0
                type: integer
              minorUpgrade:
                description: minorUpgrade is the annotation windlass.dev/minor-upgrade
                  of the Cluster.
                properties:
                  accepted:
                    description: accepted means that a user has accepted the cluster
                      as it is, or has finished the upgrade by hand. The other fields
                      are then empty.
                    type: boolean
                  checkFailed:
                    description: checkFailed means that a check has failed, so that
                      upgrading the remaining machines by hand does not finish it.
                    type: boolean
                  policy:
                    description: policy is the name of the RolloutPolicy that has
                      started or adopted it.
                    maxLength: 64
                    type: string
                  since:
                    description: since is when it started.
                    format: date-time
                    type: string
                  version:
                    description: version is its target.
                    maxLength: 64
                    type: string
                type: object
              notInPlace:
                description: |-
                  notInPlace explains why the cluster can only be upgraded by replacing its machines. It is absent if in-place upgrades are
                  possible.
                maxLength: 1024
                type: string
              observedTime:
                description: observedTime is when this status last changed.
                format: date-time
                type: string
              openUpgrade:
                description: openUpgrade is the name of an Upgrade of k8sd that has
                  not finished. It is read only with workload access.
                maxLength: 253
                type: string
              path:
                description: path is <management cluster>/<namespace>/<name>.
                maxLength: 360
                type: string
              pools:
                description: pools lists up to 100 worker node groups.
                items:
                  description: OwnerStatus is the observed state of a control plane,
                    MachineDeployment or MachinePool.
                  properties:
                    byArchitecture:
                      description: byArchitecture counts machines by architecture,
                        most first, at most 20.
                      items:
                        description: VersionCount counts machines by a version or
                          an architecture.
                        properties:
                          count:
                            description: count of machines.
                            format: int32
                            minimum: 0
                            type: integer
                          name:
                            description: name is the version or the architecture;
                              "unknown" for machines that report none.
                            maxLength: 512
                            minLength: 1
                            type: string
                        required:
                        - count
                        - name
                        type: object
                      maxItems: 20
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    byKubelet:
                      description: byKubelet counts machines by kubelet version, most
                        first, at most 20.
                      items:
                        description: VersionCount counts machines by a version or
                          an architecture.
                        properties:
                          count:
                            description: count of machines.
                            format: int32
                            minimum: 0
                            type: integer
                          name:
                            description: name is the version or the architecture;
                              "unknown" for machines that report none.
                            maxLength: 512
                            minLength: 1
                            type: string
                        required:
                        - count
                        - name
                        type: object
                      maxItems: 20
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    byRelease:
                      description: byRelease counts machines by the target that they
                        were last refreshed to, most first, at most 20.
                      items:
                        description: VersionCount counts machines by a version or
                          an architecture.
                        properties:
                          count:
                            description: count of machines.
                            format: int32
                            minimum: 0
                            type: integer
                          name:
                            description: name is the version or the architecture;
                              "unknown" for machines that report none.
                            maxLength: 512
                            minLength: 1
                            type: string
                        required:
                        - count
                        - name
                        type: object
                      maxItems: 20
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    certificatesExpire:
                      description: certificatesExpire is the earliest status.certificatesExpiryDate
                        of its Machines, unless it renews them by itself.
                      format: date-time
                      type: string
                    drainTimeoutSeconds:
                      description: drainTimeoutSeconds is the longest nodeDrainTimeoutSeconds
                        of its Machines.
                      format: int64
                      minimum: 0
                      type: integer
                    emptySince:
                      description: emptySince is set while a pool is scaled to zero,
                        and afterwards until all its machines are ready.
                      format: date-time
                      type: string
                    flagsFromClass:
                      description: flagsFromClass is set if it has removedFlags or
                        an etcdTag from a ClusterClass that generates them regardless
                        of the version.
                      properties:
                        variables:
                          description: variables lists the Cluster's variables that
                            the patches of that object use.
                          items:
                            maxLength: 512
                            type: string
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    flagsUnread:
                      description: flagsUnread is true if its kubeadm configuration
                        could not be read.
                      type: boolean
                    hosted:
                      description: hosted is true for a control plane without Nodes.
                        It counts as one machine, with the version that its provider
                        reports.
                      type: boolean
                    kind:
                      description: kind of the node group.
                      maxLength: 63
                      minLength: 1
                      type: string
                    kubeletSource:
                      description: kubeletSource is where its new machines get their
                        kubelet. A hosted control plane has none.
                      properties:
                        field:
                          description: field of that object, such as spec.template.spec.ami.id.
                          maxLength: 512
                          type: string
                        followedVersion:
                          description: followedVersion is true if the node group has
                            been upgraded without a change of its machine template.
                          type: boolean
                        images:
                          description: 'images are the image fields of the machine
                            template: those of its provider, the inferred ones, and
                            those that a policy names.'
                          items:
                            description: ImageField is a string or an integer in a
                              machine template.
                            properties:
                              earlier:
                                description: earlier are values that the node group
                                  shared with the others before the hub copied its
                                  template.
                                items:
                                  maxLength: 253
                                  type: string
                                maxItems: 2
                                type: array
                                x-kubernetes-list-type: atomic
                              field:
                                description: field is its path below spec.template.spec,
                                  such as ami.id or volumes[0].image.
                                maxLength: 128
                                type: string
                              inferred:
                                description: inferred is true if the field selects
                                  the kubelet, as the Kubernetes version in its value
                                  shows. A policy has to name such a field.
                                type: boolean
                              integer:
                                description: integer is true if the field is an integer.
                                type: boolean
                              previous:
                                description: previous is the value in the template
                                  from which the hub has copied this one, if it was
                                  another one.
                                maxLength: 253
                                type: string
                              role:
                                description: role is Image or Checksum for the fields
                                  of a known provider.
                                enum:
                                - Image
                                - Checksum
                                type: string
                              value:
                                description: value is the current one. If it looks
                                  like a credential or cannot be printed, it is replaced
                                  by a hash and that reason.
                                maxLength: 253
                                type: string
                            required:
                            - field
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        inferred:
                          description: inferred is true if only the Kubernetes version
                            in a value shows the type. The label of the cluster counts
                            it as unknown.
                          type: boolean
                        invalidAnnotation:
                          description: invalidAnnotation is a value of the annotation
                            fleet.windlass.dev/kubelet-source that is ignored.
                          maxLength: 512
                          type: string
                        lookupFields:
                          description: lookupFields has FIELD=VALUE for the fields
                            of the machine template by which its provider looks up
                            an image, separated by commas.
                          maxLength: 512
                          type: string
                        object:
                          description: object has the image or the script, as <kind>/<name>.
                          maxLength: 512
                          type: string
                        previousVersion:
                          description: previousVersion is the version that the node
                            group had when the hub copied its machine template.
                          maxLength: 128
                          type: string
                        privateLookup:
                          description: privateLookup is true if the version selects
                            the node image, and no project publishes such images.
                          type: boolean
                        settings:
                          description: settings has FIELD=HASH for the other fields
                            of the machine template, separated by commas. It is absent
                            with a ClusterClass.
                          maxLength: 1024
                          type: string
                        templateAPIVersion:
                          description: templateAPIVersion is the API version with
                            which the ClusterClass refers to that kind. It is set
                            if the class fixes the image.
                          maxLength: 512
                          type: string
                        templateKind:
                          description: templateKind is the kind of the machine template,
                            in the form of spec.copyTemplates of a ManagementCluster.
                          maxLength: 512
                          type: string
                        templateUnread:
                          description: templateUnread is true if the machine template
                            does not exist or could not be read.
                          type: boolean
                        type:
                          description: type is Download, Lookup, Variable, Template,
                            Script or Unknown.
                          enum:
                          - Download
                          - Lookup
                          - Variable
                          - Template
                          - Script
                          - Unknown
                          type: string
                        unless:
                          description: unless describes how new machines might get
                            another version although the image or the script stays.
                            It is absent if they cannot.
                          maxLength: 512
                          type: string
                        variable:
                          description: variable of the Cluster that names the image,
                            for the type Variable.
                          maxLength: 512
                          type: string
                        verifiedVersion:
                          description: verifiedVersion is the last version that all
                            its machines have run with the current machine template.
                          maxLength: 128
                          type: string
                      required:
                      - type
                      type: object
                    machineTemplate:
                      description: machineTemplate is the name of the infrastructure
                        template for new machines.
                      maxLength: 512
                      type: string
                    name:
                      description: name of the node group.
                      maxLength: 253
                      minLength: 1
                      type: string
                    onDelete:
                      description: onDelete is true if its rollout strategy replaces
                        only machines that are deleted.
                      type: boolean
                    outdated:
                      description: outdated counts the machines that Cluster API is
                        going to replace, for example because only the build of their
                        version is older.
                      format: int32
                      minimum: 0
                      type: integer
                    pausedBy:
                      description: pausedBy is the field or annotation with which
                        another client has paused it, or has deferred its upgrade.
                      maxLength: 512
                      type: string
                    pausedMachine:
                      description: pausedMachine is the name of its first Machine
                        that is paused.
                      maxLength: 253
                      type: string
                    pinned:
                      description: pinned is a field that takes precedence over the
                        version, or conflicts with it. Workers have settings.pinnedField
                        instead.
                      maxLength: 128
                      type: string
                    pinnedKind:
                      description: pinnedKind is no longer set. settings.pinnedBy
                        names the object.
                      maxLength: 63
                      type: string
                    previousTemplate:
                      description: previousTemplate is the template that a MachineDeployment
                        shared with the others before an unfinished upgrade changed
                        it.
                      maxLength: 512
                      type: string
                    ready:
                      description: ready replicas.
                      format: int32
                      minimum: 0
                      type: integer
                    refilledAt:
                      description: refilledAt is when that last ended.
                      format: date-time
                      type: string
                    removedFlags:
                      description: removedFlags are the flags, feature gates and admission
                        plugins in its configuration that a later version rejects,
                        the earliest first.
                      items:
                        description: RemovedFlag is a flag, a feature gate or an admission
                          plugin that a later Kubernetes version rejects.
                        properties:
                          field:
                            description: field of that object.
                            maxLength: 128
                            type: string
                          name:
                            description: |-
                              name of the flag, such as --cloud-provider, or of the feature gate. It is `<gate>=<value>` if the gate gets locked to the
                              other value, and `plugin:<name>` for an admission plugin.
                            maxLength: 128
                            type: string
                          object:
                            description: object that sets it, as <kind>/<name>.
                            maxLength: 512
                            type: string
                          removedIn:
                            description: removedIn is the first minor version without
                              it, such as v1.33.
                            maxLength: 16
                            type: string
                        required:
                        - field
                        - name
                        - object
                        - removedIn
                        type: object
                      maxItems: 10
                      type: array
                      x-kubernetes-list-type: atomic
                    replicas:
                      description: replicas is the desired number of machines.
                      format: int32
                      minimum: 0
                      type: integer
                    restartsInPlace:
                      description: restartsInPlace is true for a control plane of
                        one or two machines that its provider upgrades without a surge,
                        which costs the quorum.
                      type: boolean
                    settings:
                      description: settings are the fields of its provider that can
                        obstruct an upgrade.
                      properties:
                        datastore:
                          description: datastore is the datastoreType of Canonical
                            Kubernetes.
                          maxLength: 512
                          type: string
                        etcdTag:
                          description: etcdTag is the imageTag of kubeadm's local
                            etcd.
                          maxLength: 512
                          type: string
                        noRollingUpdate:
                          description: noRollingUpdate is true if a control plane
                            of RKE2 has a rolloutStrategy without that type.
                          type: boolean
                        noSurge:
                          description: 'noSurge is true if a control plane of RKE2,
                            Talos or Canonical Kubernetes has maxSurge: 0.'
                          type: boolean
                        pinnedBy:
                          description: pinnedBy is the config or the Cluster that
                            has pinnedField, as <kind>/<name>. It is absent if the
                            node group itself has it.
                          maxLength: 512
                          type: string
                        pinnedField:
                          description: pinnedField is an image, an annotation or a
                            field that takes precedence over the version.
                          maxLength: 512
                          type: string
                        recreates:
                          description: recreates is true if k0s replaces its control
                            plane machines for a new version.
                          type: boolean
                        single:
                          description: single is true if k0s runs with --single.
                          type: boolean
                        upgradeChannel:
                          description: upgradeChannel selects the automatic upgrades
                            of AKS, GKE or EKS.
                          maxLength: 512
                          type: string
                      type: object
                    snap:
                      description: snap describes the k8s snap of its current and
                        new machines, for Canonical Kubernetes.
                      properties:
                        hold:
                          description: hold reports whether new machines hold the
                            snap. The hub cannot see the hold of an existing node.
                          enum:
                          - Held
                          - NotHeld
                          - Unknown
                          type: string
                        installs:
                          description: installs is the snap of a new machine, such
                            as channel=1.36-classic/stable.
                          maxLength: 330
                          type: string
                        nodesRead:
                          description: nodesRead is true if the revisions were read
                            from the Nodes. Otherwise they are those that Windlass
                            has last installed.
                          type: boolean
                        refreshedOutside:
                          description: refreshedOutside names up to 20 machines whose
                            snap was refreshed outside a rollout.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        revisions:
                          description: revisions counts machines by architecture and
                            revision, most first, at most 20.
                          items:
                            description: RevisionCount is the number of machines with
                              one snap revision.
                            properties:
                              architecture:
                                description: architecture of the machines.
                                maxLength: 32
                                type: string
                              machines:
                                description: machines is their number.
                                format: int32
                                type: integer
                              revision:
                                description: revision is absent if it is not known.
                                maxLength: 10
                                type: string
                            required:
                            - machines
                            type: object
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        source:
                          description: source is the setting that selects that snap.
                          enum:
                          - Annotation
                          - Config
                          - Version
                          type: string
                      type: object
                    systems:
                      description: systems are the operating systems and kernels of
                        its nodes, if they run Talos or can be upgraded in place.
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    topologyName:
                      description: topologyName is the name of a pool in spec.topology
                        of its Cluster.
                      maxLength: 63
                      type: string
                    uncheckedBootstrap:
                      description: uncheckedBootstrap is the kind of its bootstrap
                        configuration, if Windlass does not read the flags of that
                        kind.
                      maxLength: 512
                      type: string
                    version:
                      description: version is the version of new machines.
                      maxLength: 128
                      type: string
                  required:
                  - kind
                  - name
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              previousValues:
                description: |-
                  previousValues are the values of the variables before the hub changed them, as FIELD=VALUE, until the machines are replaced. They are
                  from an annotation of the Cluster.
                items:
                  maxLength: 512
                  type: string
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              replaceImage:
                description: replaceImage is the value of the annotation fleet.windlass.dev/replace-image.
                maxLength: 512
                type: string
              replacements:
                description: replacements are the measured times of machine replacements,
                  by role.
                items:
                  description: RoleDuration is how long machines of a role took in
                    a cluster.
                  properties:
                    measuredAt:
                      description: measuredAt is when the machine that was measured
                        last ended.
                      format: date-time
                      type: string
                    p90:
                      description: p90 is the 90th percentile of the recent durations.
                      type: string
                    recent:
                      description: recent lists the last 20 durations in seconds,
                        the newest last.
                      items:
                        format: int32
                        minimum: 0
                        type: integer
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    role:
                      description: role of the machines.
                      enum:
                      - ControlPlane
                      - Workers
                      type: string
                    samples:
                      description: samples counts the machines that were measured
                        so far.
                      format: int32
                      minimum: 0
                      type: integer
                  required:
                  - role
                  type: object
                maxItems: 2
                type: array
                x-kubernetes-list-map-keys:
                - role
                x-kubernetes-list-type: map
              runsHub:
                description: runsHub is true if the hub runs in this cluster.
                type: boolean
              runsManagementCluster:
                description: runsManagementCluster is the ManagementCluster that this
                  cluster is, according to the annotation of its Cluster.
                maxLength: 512
                type: string
              shortPools:
                description: shortPools are the held MachineDeployments that have
                  fewer machines than replicas, also during an upgrade.
                items:
                  description: ShortPool is a MachineDeployment that lacks working
                    machines while Windlass holds it.
                  properties:
                    holds:
                      description: holds are its pause, its deferral, or both.
                      items:
                        description: Hold is a MachineDeployment that Windlass has
                          paused, or a Cluster in whose topology it has deferred the
                          upgrade of pools.
                        properties:
                          apiVersion:
                            description: apiVersion of the object.
                            enum:
                            - cluster.x-k8s.io/v1beta1
                            - cluster.x-k8s.io/v1beta2
                            type: string
                          kind:
                            description: kind of the object.
                            enum:
                            - Cluster
                            - MachineDeployment
                            type: string
                          name:
                            description: name of the object, in the namespace of the
                              cluster.
                            maxLength: 253
                            pattern: ^[a-z0-9][-a-z0-9.]*$
                            type: string
                          pendingCommit:
                            description: pendingCommit is true if the hold waits for
                              a commit that a GitOps tool has not applied.
                            type: boolean
                        required:
                        - apiVersion
                        - kind
                        - name
                        type: object
                      maxItems: 2
                      type: array
                      x-kubernetes-list-type: atomic
                    missing:
                      description: missing counts the replicas without a Machine.
                      format: int32
                      minimum: 0
                      type: integer
                    name:
                      description: name of the MachineDeployment.
                      maxLength: 253
                      type: string
                    since:
                      description: since is when it was first seen both held and short.
                      format: date-time
                      type: string
                    unready:
                      description: unready counts the Machines whose Node is not ready.
                      format: int32
                      minimum: 0
                      type: integer
                  required:
                  - holds
                  - missing
                  - name
                  - since
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              singleControlPlaneAllowed:
                description: singleControlPlaneAllowed is true if the cluster owner
                  accepts API downtime during an upgrade.
                type: boolean
              template:
                description: |-
                  template is the version of new machines, if it differs from that of the current ones. An in-place upgrade does not change the
                  template.
                maxLength: 512
                type: string
              timeZone:
                description: timeZone is from the annotation of the Cluster, or else
                  of its ManagementCluster. Calendars with timeZoneFrom use it.
                maxLength: 64
                type: string
              undoneRefresh:
                description: undoneRefresh is set while k8sd may not run its controllers
                  on a control plane machine, because snapd has undone a refresh.
                properties:
                  controllers:
                    description: |-
                      controllers is Stopped if no node renews k8sd's Lease, LikelyStopped if only an Upgrade suggests that, and Unknown if the
                      workload cluster was not read.
                    enum:
                    - Stopped
                    - LikelyStopped
                    - Unknown
                    type: string
                  machine:
                    description: machine is the name of the Machine.
                    maxLength: 253
                    type: string
                  time:
                    description: time is when the refresh was requested.
                    format: date-time
                    type: string
                  upgrade:
                    description: upgrade is the finished Upgrade that has the revision
                      of the node, if one was seen.
                    maxLength: 253
                    type: string
                required:
                - controllers
                - machine
                - time
                type: object
              unheldPools:
                description: 'unheldPools lists up to 100 pools that the hub cannot
                  pause during an upgrade: MachinePools, and excluded pools.'
                items:
                  description: UnheldPool is a MachinePool or an excluded MachineDeployment.
                    The hub refuses a change that would reach it out of turn.
                  properties:
                    deferred:
                      description: deferred is true if another client has deferred
                        its upgrade in spec.topology.
                      type: boolean
                    entry:
                      description: entry is its name in spec.topology of the Cluster,
                        if it is there.
                      maxLength: 512
                      type: string
                    excluded:
                      description: excluded is true if it has the annotation fleet.windlass.dev/exclude.
                      type: boolean
                    kind:
                      description: kind of the pool.
                      maxLength: 63
                      type: string
                    machineTemplate:
                      description: machineTemplate is the name of the infrastructure
                        template for new machines.
                      maxLength: 512
                      type: string
                    name:
                      description: name of the pool.
                      maxLength: 253
                      type: string
                    paused:
                      description: paused is true if it has spec.paused, or the annotation
                        cluster.x-k8s.io/paused.
                      type: boolean
                    version:
                      description: version is the version of new machines.
                      maxLength: 512
                      type: string
                  required:
                  - kind
                  - name
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              unsupported:
                description: unsupported explains why the cluster cannot be upgraded,
                  such as machines without a known node group.
                maxLength: 1024
                type: string
              variables:
                description: |-
                  variables are the strings in the variables and overrides of the Cluster that its ManagementCluster allows to change, and
                  the plain names that look like a node image. Others are omitted, because they may be secret.
                items:
                  description: ClusterVariable is a string in the variables of a Cluster.
                  properties:
                    name:
                      description: name of the variable, such as amiID.
                      maxLength: 256
                      minLength: 1
                      type: string
                    path:
                      description: 'path of a string or an integer inside an object
                        variable, such as image.name. Default: the whole variable.'
                      maxLength: 128
                      type: string
                    pool:
                      description: 'pool selects one override: the name of a pool
                        in spec.topology.workers, or control-plane. Default: the variable
                        of the Cluster.'
                      maxLength: 63
                      type: string
                    value:
                      description: value of the string or integer. In a policy it
                        can contain ${version}, ${version.number}, ${minor}, ${pool}
                        and ${values.NAME}.
                      maxLength: 253
                      type: string
                  required:
                  - name
                  - value
                  type: object
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              verified:
                description: verified is the result of the last verified upgrade by
                  replacement, and whether another client has undone it.
                properties:
                  artifact:
                    description: artifact is the version with the values that it has
                      installed.
                    maxLength: 512
                    type: string
                  committed:
                    description: committed is true if the hub has committed it to
                      Git, instead of writing it to the management cluster.
                    type: boolean
                  objects:
                    description: objects are the upgraded node groups, or the Cluster
                      if it has a ClusterClass.
                    items:
                      description: VerifiedObject is a node group or a Cluster, with
                        the values to which it must not return.
                      properties:
                        earlier:
                          description: earlier are the first and the latest images,
                            machine templates and variables that upgrades have replaced.
                          items:
                            description: EarlierValue is a value that an upgrade has
                              replaced.
                            properties:
                              field:
                                description: field is "machine template", an image
                                  field of that template, or a variable.
                                maxLength: 512
                                type: string
                              value:
                                description: value that the field had.
                                maxLength: 1024
                                type: string
                            required:
                            - field
                            - value
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        intended:
                          description: intended is true if the annotation fleet.windlass.dev/allow-version
                            has named that version.
                          type: boolean
                        kind:
                          description: kind of the object.
                          maxLength: 63
                          type: string
                        name:
                          description: name of the object.
                          maxLength: 253
                          type: string
                        returnedWith:
                          description: returnedWith is the version that the object
                            has, while it has gone back.
                          maxLength: 128
                          type: string
                        uid:
                          description: uid of the object. Another one with the same
                            name is new.
                          maxLength: 128
                          type: string
                        version:
                          description: version that was verified.
                          maxLength: 128
                          type: string
                      required:
                      - kind
                      - name
                      type: object
                    maxItems: 101
                    type: array
                    x-kubernetes-list-type: atomic
                  revert:
                    description: revert is the last of them, until the hub sees that
                      its cause is gone.
                    properties:
                      message:
                        description: message names the objects and their earlier values.
                        maxLength: 1024
                        type: string
                      state:
                        description: |-
                          state is Reverted, Intended (the annotation fleet.windlass.dev/allow-version has allowed it) or Restored (the hub has upgraded the
                          cluster again, and the writer may still have the earlier values).
                        enum:
                        - Reverted
                        - Intended
                        - Restored
                        type: string
                      time:
                        description: time when the hub saw the cluster go back.
                        format: date-time
                        type: string
                      writer:
                        description: writer is the client that has written the earlier
                          values. It is absent if that is not known.
                        properties:
                          continuous:
                            description: continuous is true if it applies the cluster
                              again by itself, as Flux, Argo CD and operators do.
                            type: boolean
                          ignoresVersion:
                            description: ignoresVersion is true if it is configured
                              to leave the versions and node images as they are.
                            type: boolean
                          name:
                            description: name is its field manager, or the object
                              that controls the cluster as KIND/NAME.
                            maxLength: 320
                            minLength: 1
                            type: string
                          tool:
                            description: tool is the product that has this name, such
                              as kubectl, Helm, Terraform, Flux or Argo CD. It is
                              absent if that is not known.
                            maxLength: 64
                            type: string
                        required:
                        - name
                        type: object
                    required:
                    - state
                    - time
                    type: object
                  reverts:
                    description: reverts counts how often another client has undone
                      this artifact.
                    format: int32
                    type: integer
                  time:
                    description: time when the last one ended.
                    format: date-time
                    type: string
                required:
                - time
                type: object
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.managementCluster
    served: true
    storage: true
    subresources:
      status: {}
