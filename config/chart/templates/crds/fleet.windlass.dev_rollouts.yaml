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
  name: rollouts.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: Rollout
    listKind: RolloutList
    plural: rollouts
    shortNames:
    - ro
    singular: rollout
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.target.version
      name: Version
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.wave
      name: Wave
      type: string
    - jsonPath: .status.progress
      name: Done
      type: string
    - jsonPath: .status.active
      name: Active
      type: integer
    - jsonPath: .status.failed
      name: Failed
      type: integer
    - jsonPath: .status.deferred
      name: Deferred
      type: integer
    - jsonPath: .status.waiting.reason
      name: Why
      type: string
    - jsonPath: .status.waiting.since
      name: Since
      type: date
    - jsonPath: .status.waiting.until
      name: Until
      type: string
    - jsonPath: .status.conditions[?(@.type=="Stalled")].status
      name: Stalled
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Rollout is one execution of a RolloutPolicy. The hub creates, updates and deletes it. To stop it, create a RolloutAction
          with the verb Cancel.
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
              action:
                description: action is the name of the Restart or Rollback action
                  that created the Rollout, if any.
                maxLength: 253
                type: string
              behind:
                description: behind is true if the rollout upgrades only clusters
                  that earlier ones have left behind; see catchUp.behind of the policy.
                type: boolean
              defaults:
                description: |-
                  defaults is true if the Rollout gets the default check, soak, recovery and rollback of its policy. One that an earlier release has
                  created lacks it, as do its rollbacks: it gets only what the policy writes, so that its approvals keep counting.
                type: boolean
              number:
                description: number of this execution, counted per policy from 1.
                format: int64
                minimum: 1
                type: integer
              policy:
                description: policy that is executed.
                properties:
                  name:
                    description: name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                  uid:
                    description: uid of the object.
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - name
                - uid
                type: object
              recovery:
                description: recovery is set if the hub has created the Rollout in
                  place of one that could not continue.
                properties:
                  blocked:
                    description: blocked lists the clusters that could not start in
                      it. Only earlier releases set it.
                    items:
                      maxLength: 360
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  finishes:
                    description: finishes is true if the Rollout has only the clusters
                      in first, which must finish its version before they can get
                      a newer one.
                    type: boolean
                  first:
                    description: first lists the clusters that it has left failed
                      or partially upgraded. They go first in their own waves.
                    items:
                      maxLength: 360
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  reason:
                    description: reason describes why it could not continue.
                    maxLength: 512
                    type: string
                  repeats:
                    description: repeats is true if the Rollout continues the same
                      release, because a failure in the other one no longer counts.
                    type: boolean
                  resumes:
                    description: resumes is true if the Rollout upgrades only the
                      clusters in first, which a lost hub has left broken, so that
                      they can be rolled back.
                    type: boolean
                  supersedes:
                    description: supersedes is the name of that Rollout. It is empty
                      with resumes.
                    maxLength: 253
                    type: string
                required:
                - reason
                - supersedes
                type: object
              restart:
                description: restart has the author and the reason of that Restart,
                  for the record.
                properties:
                  at:
                    description: at is when it was carried out.
                    format: date-time
                    type: string
                  automatic:
                    description: automatic is true for a recovery by the hub, which
                      has no RolloutAction.
                    type: boolean
                  by:
                    description: by is the author.
                    maxLength: 256
                    type: string
                  message:
                    description: message describes the effect.
                    maxLength: 1024
                    type: string
                  name:
                    description: name of the RolloutAction.
                    maxLength: 253
                    minLength: 1
                    type: string
                  reason:
                    description: reason that its author gave.
                    maxLength: 1024
                    type: string
                  reference:
                    description: reference identifies a related change request, commit
                      or incident.
                    maxLength: 256
                    type: string
                  specHash:
                    description: specHash identifies its spec, to recognize a copy.
                    maxLength: 64
                    type: string
                  uid:
                    description: uid of the RolloutAction.
                    maxLength: 128
                    type: string
                  verb:
                    description: verb is the type of the action.
                    maxLength: 32
                    minLength: 1
                    type: string
                required:
                - at
                - name
                - verb
                type: object
              rollback:
                description: rollback is set if the Rollout repairs one cluster that
                  an upgrade has broken. It has the number of the Rollout that has
                  failed.
                properties:
                  by:
                    description: by is the author of the Rollback action that has
                      requested it. It is absent if the hub has started it.
                    maxLength: 256
                    type: string
                  cluster:
                    description: cluster as <management cluster>/<namespace>/<name>.
                    maxLength: 360
                    type: string
                  correction:
                    description: correction is true if the cluster cannot go back,
                      and gets the values that the catalog has now for the same version.
                    type: boolean
                  dropped:
                    description: 'dropped counts the earlier rollbacks of that attempt
                      which may have been dropped: after a recovery, or an edit of
                      the policy.'
                    format: int32
                    type: integer
                  markers:
                    description: markers are the values to restore, if Git declares
                      the cluster.
                    items:
                      description: MarkerChange is the change of a marked value in
                        Git.
                      properties:
                        from:
                          description: from is the previous value.
                          maxLength: 512
                          type: string
                        id:
                          description: id is a hash of the file, the marker's text
                            and its position among equal markers.
                          maxLength: 16
                          type: string
                        to:
                          description: to is the new value.
                          maxLength: 512
                          type: string
                      required:
                      - from
                      - id
                      - to
                      type: object
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  nodeGroups:
                    description: nodeGroups is set if the upgrade has changed the
                      version. Only these node groups return, and the others keep
                      what they have.
                    items:
                      description: RollbackNodeGroup is a node group with what it
                        had before an upgrade.
                      properties:
                        kind:
                          description: kind of the node group.
                          maxLength: 63
                          type: string
                        name:
                          description: name of the node group.
                          maxLength: 253
                          type: string
                        replacesNodes:
                          description: replacesNodes is true if a user has allowed
                            the replacement of Nodes that run that patch.
                          type: boolean
                        template:
                          description: template is the machine template that it returns
                            to, if the policy names templates.
                          maxLength: 512
                          type: string
                        undoes:
                          description: undoes is the later patch that its spec may
                            have. No other version is ever lowered.
                          maxLength: 64
                          type: string
                        version:
                          description: version that it returns to.
                          maxLength: 64
                          type: string
                      required:
                      - kind
                      - name
                      - version
                      type: object
                    maxItems: 101
                    type: array
                    x-kubernetes-list-type: atomic
                  reason:
                    description: reason describes what has failed.
                    maxLength: 512
                    type: string
                  retries:
                    description: retries is the number of retries after which that
                      has failed.
                    format: int32
                    type: integer
                  rollout:
                    description: rollout is the name of the Rollout that has broken
                      the cluster.
                    maxLength: 253
                    type: string
                  to:
                    description: to names the previous images, the previous patch
                      or the correction.
                    maxLength: 256
                    type: string
                  upgrade:
                    description: upgrade is the name of its ClusterUpgrade.
                    maxLength: 253
                    type: string
                required:
                - cluster
                - reason
                - rollout
                - to
                - upgrade
                type: object
              step:
                description: step is true if it is one of several versions of its
                  policy, and has only the clusters of its minor version and those
                  that climb to it.
                type: boolean
              target:
                description: target is the policy's target when the Rollout was created,
                  with its version resolved.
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
            required:
            - number
            - policy
            - target
            type: object
            x-kubernetes-validations:
            - message: a Rollout's spec is immutable; a new target in its RolloutPolicy
                creates a new Rollout
              rule: self == oldSelf
          status:
            description: status reports the progress of the rollout.
            properties:
              actions:
                description: actions are the last RolloutActions that were carried
                  out, the newest last.
                items:
                  description: |-
                    RecordedAction is an action that was carried out on a Rollout. It is recorded so that a copy that is restored from Git or a
                    backup has no effect.
                  properties:
                    at:
                      description: at is when it was carried out.
                      format: date-time
                      type: string
                    automatic:
                      description: automatic is true for a recovery by the hub, which
                        has no RolloutAction.
                      type: boolean
                    by:
                      description: by is the author.
                      maxLength: 256
                      type: string
                    message:
                      description: message describes the effect.
                      maxLength: 1024
                      type: string
                    name:
                      description: name of the RolloutAction.
                      maxLength: 253
                      minLength: 1
                      type: string
                    reason:
                      description: reason that its author gave.
                      maxLength: 1024
                      type: string
                    reference:
                      description: reference identifies a related change request,
                        commit or incident.
                      maxLength: 256
                      type: string
                    specHash:
                      description: specHash identifies its spec, to recognize a copy.
                      maxLength: 64
                      type: string
                    uid:
                      description: uid of the RolloutAction.
                      maxLength: 128
                      type: string
                    verb:
                      description: verb is the type of the action.
                      maxLength: 32
                      minLength: 1
                      type: string
                  required:
                  - at
                  - name
                  - verb
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              active:
                description: active counts clusters that are being upgraded.
                format: int32
                minimum: 0
                type: integer
              activeClusters:
                description: activeClusters lists up to 20 clusters in progress, in
                  plan order, as <management cluster>/<namespace>/<name>.
                items:
                  maxLength: 360
                  type: string
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              approvalCounts:
                description: approvalCounts has the highest approval.count that each
                  wave has had since the plan. A lower one applies from the next rollout.
                items:
                  description: ApprovalCount is the number of approvals that a wave
                    needs, whatever its policy has now.
                  properties:
                    count:
                      description: count is the number of approvals.
                      format: int32
                      minimum: 1
                      type: integer
                    wave:
                      description: wave is the name of the wave. The count of the
                        canaries also applies to trials.
                      maxLength: 63
                      minLength: 1
                      type: string
                  required:
                  - count
                  - wave
                  type: object
                maxItems: 22
                type: array
                x-kubernetes-list-type: atomic
              artifacts:
                description: artifacts are the versions and values that its clusters
                  install. Only one cluster gets an artifact that has not passed.
                items:
                  description: RolloutArtifact is an artifact in one Rollout.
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
                    soak:
                      description: soak is set while a cluster other than a canary
                        soaks with it.
                      properties:
                        elapsedSeconds:
                          description: elapsedSeconds is the healthy time before the
                            current period.
                          format: int64
                          minimum: 0
                          type: integer
                        since:
                          description: since is the start of the current healthy period.
                            It is absent while the health of a cluster is unknown.
                          format: date-time
                          type: string
                        until:
                          description: until is when the soak is over if nothing changes.
                          format: date-time
                          type: string
                      type: object
                  required:
                  - evidence
                  - name
                  type: object
                maxItems: 300
                type: array
                x-kubernetes-list-type: atomic
              caveat:
                description: caveat is set if the policy in follow.after has verified
                  the version although a check did not pass.
                maxLength: 512
                type: string
              checkHistory:
                description: checkHistory lists the edits and failures of the checks.
                properties:
                  editCount:
                    description: editCount counts all edits since the plan was committed.
                    format: int32
                    type: integer
                  edits:
                    description: edits lists the last 100 edits.
                    items:
                      description: CheckEdit is a change of a Check, or of its use
                        in the policy.
                      properties:
                        check:
                          description: check is the name of the Check.
                          maxLength: 63
                          type: string
                        message:
                          description: message describes the change.
                          maxLength: 512
                          type: string
                        time:
                          description: time is when the hub observed the edit.
                          format: date-time
                          type: string
                      required:
                      - check
                      - time
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  failures:
                    description: failures are up to 100 occasions on which a check
                      did not pass. Those after an upgrade that no pass has followed
                      take precedence.
                    items:
                      description: CheckFailure is an occasion on which a check failed,
                        had no data, or was bypassed.
                      properties:
                        acceptedBy:
                          description: acceptedBy is the author of an action with
                            countAsVerified that has overridden it.
                          maxLength: 256
                          type: string
                        at:
                          description: at is its point.
                          maxLength: 16
                          type: string
                        cluster:
                          description: cluster as <management cluster>/<namespace>/<name>.
                            It is absent for a whole wave.
                          maxLength: 360
                          type: string
                        message:
                          description: message has the value or the cause.
                          maxLength: 160
                          type: string
                        name:
                          description: name of the Check.
                          maxLength: 63
                          type: string
                        passedLater:
                          description: passedLater is true once the check has passed
                            in that cluster.
                          type: boolean
                        result:
                          description: result is Passed, Failed or Unknown.
                          enum:
                          - Passed
                          - Failed
                          - Unknown
                          type: string
                        time:
                          description: time of the first evaluation with this result,
                            or of the action.
                          format: date-time
                          type: string
                      required:
                      - at
                      - name
                      - result
                      - time
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  revisions:
                    description: revisions identify the current content of each Check
                      of the rollout.
                    items:
                      description: CheckRevision identifies the content of a Check
                        during a rollout.
                      properties:
                        check:
                          description: check is the name of the Check.
                          maxLength: 63
                          type: string
                        generation:
                          description: generation of the Check. It is absent while
                            the Check does not exist.
                          format: int64
                          type: integer
                        hash:
                          description: hash is the hash of the last observed spec.
                          maxLength: 64
                          type: string
                        number:
                          description: number increases with each change, also with
                            one that restores earlier content. Only runs of this revision
                            count.
                          format: int32
                          type: integer
                      required:
                      - check
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              checks:
                description: checks are copied from the policy. They stay when it
                  is deleted or gets another target.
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
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions contains Ready, Reconciling and Stalled, which
                  follow kstatus.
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
              deferred:
                description: deferred counts the deferred clusters.
                format: int32
                minimum: 0
                type: integer
              deferredClusters:
                description: deferredClusters lists up to 20 deferred clusters, in
                  plan order.
                items:
                  description: DeferredCluster is a deferred cluster and the reason.
                  properties:
                    name:
                      description: name of the cluster, as <management cluster>/<namespace>/<name>.
                      maxLength: 360
                      minLength: 1
                      type: string
                    reason:
                      description: reason is one of the reasons in docs/status.md.
                      maxLength: 64
                      minLength: 1
                      type: string
                    until:
                      description: until is the next check. It is absent if another
                        event ends the wait.
                      format: date-time
                      type: string
                  required:
                  - name
                  - reason
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              digest:
                description: digest is a hash of the target, clusters, order, limits
                  and calendars. An Approval applies to one digest.
                maxLength: 128
                type: string
              done:
                description: done counts clusters that succeeded.
                format: int32
                minimum: 0
                type: integer
              endedAt:
                description: endedAt is when the rollout reached its end.
                format: date-time
                type: string
              episodes:
                description: episodes is a copy of those of the policy, so that they
                  outlive it. After the end, it has those that are later than the
                  record.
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
              eta:
                description: eta is the expected completion of the last wave, if it
                  is known.
                format: date-time
                type: string
              failed:
                description: failed counts clusters that failed.
                format: int32
                minimum: 0
                type: integer
              failing:
                description: failing lists up to 10 failed clusters, in plan order.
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
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              frozenByName:
                description: |-
                  frozenByName counts the pending clusters that an active Freeze lists by name. With automatic recovery, the next release does
                  not wait for them.
                format: int32
                minimum: 0
                type: integer
              inheritedCalendars:
                description: inheritedCalendars is set for a policy with patchedBy.
                properties:
                  calendars:
                    description: calendars lists the clusters to which each calendar
                      applied when the rollout was approved. Until then, they are
                      the current ones.
                    items:
                      description: AppliedCalendar is a MaintenanceCalendar with the
                        clusters to which it applies.
                      properties:
                        clusters:
                          description: clusters is a big-endian number in which the
                            bit for spec.position of each of those ClusterUpgrades
                            is set.
                          format: byte
                          maxLength: 32768
                          type: string
                        name:
                          description: name of the calendar.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 200
                    type: array
                    x-kubernetes-list-type: atomic
                  changes:
                    description: changes counts how often a calendar has ceased to
                      apply to a cluster. It is part of the digest, so each change
                      needs new approvals.
                    format: int32
                    minimum: 0
                    type: integer
                  lastChange:
                    description: lastChange describes the last of those changes.
                    maxLength: 512
                    type: string
                  policies:
                    description: policies identify the fields of each patch policy
                      that assign calendars to clusters.
                    items:
                      description: PolicyHash identifies some fields of a RolloutPolicy.
                      properties:
                        hash:
                          description: hash of the fields.
                          maxLength: 64
                          minLength: 1
                          type: string
                        name:
                          description: name of the policy.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - hash
                      - name
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              loweredApprovals:
                description: loweredApprovals are the last edits with which an earlier
                  release let a wave need fewer approvals, the oldest first.
                items:
                  description: LoweredApproval is an edit of the policy after which
                    a wave needed fewer approvals. Only earlier releases have applied
                    such edits.
                  properties:
                    by:
                      description: by is change.requestedBy of the edited policy.
                        It is absent if the policy names no requester.
                      maxLength: 256
                      type: string
                    from:
                      description: from is approval.count before the edit.
                      format: int32
                      minimum: 1
                      type: integer
                    time:
                      description: time is when the hub saw the edit.
                      format: date-time
                      type: string
                    to:
                      description: to is approval.count after the edit. It is absent
                        if approval was removed.
                      format: int32
                      minimum: 0
                      type: integer
                    wave:
                      description: wave is the name of the wave.
                      maxLength: 63
                      minLength: 1
                      type: string
                  required:
                  - from
                  - time
                  - wave
                  type: object
                maxItems: 25
                type: array
                x-kubernetes-list-type: atomic
              missed:
                description: missed is the last maintenance window that passed while
                  clusters were waiting.
                properties:
                  end:
                    description: end of the window.
                    format: date-time
                    type: string
                  message:
                    description: message explains the reason.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is why no cluster started, such as HubDown
                      or AwaitingApproval.
                    maxLength: 128
                    minLength: 1
                    type: string
                  start:
                    description: start of the window.
                    format: date-time
                    type: string
                required:
                - end
                - reason
                - start
                type: object
              nextCheckTime:
                description: nextCheckTime is when the rollout is next reconciled
                  if nothing changes.
                format: date-time
                type: string
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
              phase:
                description: phase of the rollout.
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
              plan:
                description: plan is set once the plan is committed. Nothing starts
                  earlier, and positions and totals never change afterwards.
                properties:
                  atTarget:
                    description: atTarget counts the clusters that were already at
                      the target. They have no ClusterUpgrade.
                    format: int32
                    minimum: 0
                    type: integer
                  committedAt:
                    description: committedAt is when the plan was committed.
                    format: date-time
                    type: string
                  hash:
                    description: hash covers the clusters, their waves and their order.
                    maxLength: 64
                    minLength: 1
                    type: string
                  ineligible:
                    description: ineligible counts the clusters that cannot be upgraded.
                      Their ClusterUpgrades have the reasons.
                    format: int32
                    minimum: 0
                    type: integer
                  keepsJobs:
                    description: |-
                      keepsJobs is true for a rollback that runs the policy's Jobs and webhooks before its upgrade and at Finally. One that an earlier
                      release has planned does not.
                    type: boolean
                  migrated:
                    description: |-
                      migrated is true if an earlier release has committed the plan without artifacts, and the hub has added them. Its digest does
                      not cover the gates of trials, and its clusters suspend no release.
                    type: boolean
                  minor:
                    description: minor counts clusters that move to another minor.
                    format: int32
                    minimum: 0
                    type: integer
                  patch:
                    description: patch counts clusters that stay within their minor.
                    format: int32
                    minimum: 0
                    type: integer
                  standIn:
                    description: standIn is the cluster that takes the place of the
                      canaries, in a plan of an earlier release. See status.artifacts.
                    maxLength: 360
                    type: string
                  total:
                    description: total clusters of the plan.
                    format: int32
                    minimum: 0
                    type: integer
                required:
                - committedAt
                - hash
                type: object
              progress:
                description: progress combines done and total, such as 12/500.
                maxLength: 32
                type: string
              proven:
                description: proven lists the version of each architecture that a
                  canary or a trial verified, or a resume accepted.
                items:
                  description: ProvenVersion is a kubelet version that was verified
                    for one architecture.
                  properties:
                    architecture:
                      description: architecture as the node reports it, such as amd64.
                      maxLength: 32
                      minLength: 1
                      type: string
                    version:
                      description: version of the kubelet, such as v1.36.9.
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - architecture
                  - version
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              requestedBy:
                description: |-
                  requestedBy lists each change.requestedBy that the policy has had, the author of a rollback, and whoever has taken a calendar from
                  a cluster of a minor upgrade by editing a patch policy. Approvals of these users do not count.
                items:
                  maxLength: 256
                  type: string
                maxItems: 20
                type: array
                x-kubernetes-list-type: set
              resumedAt:
                description: resumedAt is when a user resumed the rollout. Earlier
                  failures, target moves and removals no longer halt it.
                format: date-time
                type: string
              settings:
                description: settings is the JSON that the digest covers, for comparing
                  two digests.
                maxLength: 8192
                type: string
              skipped:
                description: skipped counts clusters that were skipped, or stopped
                  by a cancel.
                format: int32
                minimum: 0
                type: integer
              startedAt:
                description: startedAt is when the first cluster was started.
                format: date-time
                type: string
              supersedableUntil:
                description: |-
                  supersedableUntil is set while the remaining clusters wait for a distant maintenance window. A rollout that starts before
                  this time is expected to reach them in that window.
                format: date-time
                type: string
              total:
                description: total counts the clusters of the plan.
                format: int32
                minimum: 0
                type: integer
              until:
                description: 'until is the end of that wait: a time, "act" if action
                  is required, or "event" if another event ends it.'
                maxLength: 32
                type: string
              upgradedElsewhere:
                description: upgradedElsewhere counts the clusters in done that another
                  client has upgraded. They verify no release for other policies.
                format: int32
                minimum: 0
                type: integer
              waiting:
                description: waiting is the reason why no further cluster starts.
                properties:
                  freeze:
                    description: freeze is the name of the Freeze that causes the
                      wait, as <namespace>/<name> if it is in another namespace.
                    maxLength: 317
                    type: string
                  message:
                    description: message explains the reason.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is one of the reasons in docs/status.md.
                    maxLength: 64
                    minLength: 1
                    type: string
                  since:
                    description: since is when this reason first applied.
                    format: date-time
                    type: string
                  until:
                    description: until is the end of the wait or the next check. It
                      is absent if action is required.
                    format: date-time
                    type: string
                required:
                - reason
                type: object
              waits:
                description: waits has the time that the rollout has waited for each
                  reason that has a patience.
                items:
                  description: TimedWait is how long a rollout has waited for one
                    reason while work was allowed. Progress resets it, and an interruption
                    does not.
                  properties:
                    elapsedSeconds:
                      description: elapsedSeconds is the time before the current period.
                      format: int64
                      minimum: 0
                      type: integer
                    overdue:
                      description: overdue means that a wait with this reason requires
                        action.
                      type: boolean
                    reason:
                      description: reason is one of the reasons in docs/status.md.
                      maxLength: 64
                      type: string
                    since:
                      description: since is the start of the current period. It is
                        absent while time does not count.
                      format: date-time
                      type: string
                  required:
                  - reason
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              wave:
                description: wave is the name of the current wave.
                maxLength: 63
                type: string
              waves:
                description: waves in order, the canaries first.
                items:
                  description: WaveStatus reports the progress of a wave.
                  properties:
                    active:
                      description: active clusters.
                      format: int32
                      minimum: 0
                      type: integer
                    announcedStart:
                      description: announcedStart is the start time in the WaveBeginsSoon
                        event, which is recorded once.
                      format: date-time
                      type: string
                    approvals:
                      description: approvals counts the required and the given approvals.
                        It is absent if none is required.
                      properties:
                        by:
                          description: by lists at most 10 users who have approved.
                          items:
                            maxLength: 256
                            type: string
                          maxItems: 10
                          type: array
                          x-kubernetes-list-type: atomic
                        given:
                          description: given is the number of valid approvals for
                            the current digest.
                          format: int32
                          minimum: 0
                          type: integer
                        needed:
                          description: needed is the required number of approvals.
                          format: int32
                          minimum: 0
                          type: integer
                      required:
                      - given
                      - needed
                      type: object
                    canary:
                      description: canary is true for the wave of the canaries.
                      type: boolean
                    closedAt:
                      description: closedAt is when the wave was complete and had
                        soaked. Later changes of health do not affect it.
                      format: date-time
                      type: string
                    completedAt:
                      description: completedAt is when it was complete.
                      format: date-time
                      type: string
                    deadline:
                      description: deadline is set once the wave's time counts.
                      properties:
                        at:
                          description: at is the deadline if work stays allowed.
                          format: date-time
                          type: string
                        elapsedSeconds:
                          description: elapsedSeconds is the time that counted before
                            the current period.
                          format: int64
                          minimum: 0
                          type: integer
                        since:
                          description: since is the start of the current period in
                            which work is allowed. It is absent while work is not
                            allowed.
                          format: date-time
                          type: string
                      type: object
                    deferred:
                      description: deferred clusters.
                      format: int32
                      minimum: 0
                      type: integer
                    failed:
                      description: failed clusters.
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
                    pending:
                      description: pending clusters.
                      format: int32
                      minimum: 0
                      type: integer
                    phase:
                      description: phase of the wave.
                      enum:
                      - Waiting
                      - Progressing
                      - Succeeded
                      - Empty
                      - Halted
                      type: string
                    planned:
                      description: planned counts the clusters that the plan assigns
                        to the wave.
                      format: int32
                      minimum: 0
                      type: integer
                    promotedAt:
                      description: promotedAt is when a user ended its soak early.
                      format: date-time
                      type: string
                    rejections:
                      description: rejections are the names of up to 10 Approvals
                        that block the wave. They keep doing so if the digest changes.
                      items:
                        maxLength: 253
                        type: string
                      maxItems: 10
                      type: array
                      x-kubernetes-list-type: set
                    skipped:
                      description: skipped counts the clusters that are ineligible,
                        were removed, or were skipped by a user.
                      format: int32
                      minimum: 0
                      type: integer
                    soak:
                      description: soak is set once the wave's soak has started.
                      properties:
                        elapsedSeconds:
                          description: elapsedSeconds is the healthy time before the
                            current period.
                          format: int64
                          minimum: 0
                          type: integer
                        since:
                          description: since is the start of the current healthy period.
                            It is absent while the health of a cluster is unknown.
                          format: date-time
                          type: string
                        until:
                          description: until is when the soak is over if nothing changes.
                          format: date-time
                          type: string
                      type: object
                    soakSeconds:
                      description: |-
                        soakSeconds is how long the wave has to soak, after any Expedite. It no longer follows the policy once the wave has closed or
                        the rollout has ended. It is absent if the wave has no soak, or if it closed under a hub without this field.
                      format: int64
                      minimum: 0
                      type: integer
                    startedAt:
                      description: startedAt is when its first cluster was started.
                      format: date-time
                      type: string
                    succeeded:
                      description: succeeded clusters.
                      format: int32
                      minimum: 0
                      type: integer
                    waiting:
                      description: waiting is the reason for which its clusters wait.
                      properties:
                        freeze:
                          description: freeze is the name of the Freeze that causes
                            the wait, as <namespace>/<name> if it is in another namespace.
                          maxLength: 317
                          type: string
                        message:
                          description: message explains the reason.
                          maxLength: 1024
                          type: string
                        reason:
                          description: reason is one of the reasons in docs/status.md.
                          maxLength: 64
                          minLength: 1
                          type: string
                        since:
                          description: since is when this reason first applied.
                          format: date-time
                          type: string
                        until:
                          description: until is the end of the wait or the next check.
                            It is absent if action is required.
                          format: date-time
                          type: string
                      required:
                      - reason
                      type: object
                  required:
                  - name
                  type: object
                maxItems: 22
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.policy.name
    - jsonPath: .status.phase
    served: true
    storage: true
    subresources:
      status: {}
