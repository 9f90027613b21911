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
  name: clusterupgrades.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: ClusterUpgrade
    listKind: ClusterUpgradeList
    plural: clusterupgrades
    shortNames:
    - cu
    singular: clusterupgrade
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.summary.cluster
      name: Cluster
      type: string
    - jsonPath: .spec.wave
      name: Wave
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.summary.cp
      name: Control-Plane
      type: string
    - jsonPath: .status.summary.workers
      name: Workers
      type: string
    - jsonPath: .status.summary.tries
      name: Attempts
      type: string
    - jsonPath: .status.reason
      name: Why
      type: string
    - jsonPath: .status.since
      name: Since
      type: date
    - jsonPath: .status.summary.until
      name: Until
      type: string
    - jsonPath: .status.conditions[?(@.type=="Stalled")].status
      name: Stalled
      type: string
    - jsonPath: .status.currentMachine
      name: Machine
      type: string
    - jsonPath: .status.lastError
      name: Last-Error
      type: string
    - jsonPath: .status.message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ClusterUpgrade is the upgrade of one workload cluster in one Rollout. It is created at planning, so that the plan can be
          reviewed before anything starts. Only the rollout controller writes its spec, and only the upgrade controller its status.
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
            description: spec is immutable, except for intent, notAfter, windowEnd,
              hold, predicted and the effects of actions.
            properties:
              action:
                description: action is the name of the last RolloutAction about the
                  cluster.
                maxLength: 253
                type: string
              actionUID:
                description: actionUID is the UID of that RolloutAction, whose name
                  may be used again.
                maxLength: 128
                type: string
              activePools:
                description: activePools names the pools that had machines at the
                  start. While one of them is scaled to zero, the soak is paused.
                items:
                  maxLength: 253
                  type: string
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              anyTime:
                description: anyTime means that an Expedite action has let it work
                  outside its maintenance windows. That lasts while it is in progress.
                type: boolean
              artifact:
                description: artifact is the version with the values that the cluster
                  installs; see status.artifacts of the Rollout.
                maxLength: 512
                type: string
              artifactLost:
                description: artifactLost is true while the cluster no longer runs
                  that artifact after its success, and the artifact has no result.
                type: boolean
              artifactRegainedAt:
                description: artifactRegainedAt is when it last returned to the artifact
                  after such a loss. Its soak counts from then.
                format: date-time
                type: string
              behindAtStart:
                description: behindAtStart is like behindSince, but as of the start
                  of a minor upgrade, which may be weeks after its plan.
                format: date-time
                type: string
              behindSince:
                description: behindSince is when the cluster first lacked a patch,
                  as of planning. It is absent if it lacked none, or if that is unknown.
                format: date-time
                type: string
              canary:
                description: canary is true if the cluster is a canary.
                type: boolean
              cluster:
                description: cluster in that management cluster.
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
              clusterAPI:
                description: clusterAPI is set if Cluster API replaces the machines.
                  Otherwise they are upgraded in place.
                properties:
                  clusterClass:
                    description: |-
                      clusterClass is the ClusterClass that is set together with the version, for example to change the node image. It must be in
                      the namespace of the current one. For clusters without a ClusterClass, use templates. Default: unchanged.
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.clusterAPI.clusterClass: must be the name of
                        a ClusterClass, for example quick-start-v2'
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
                          description: 'kind limits the entry to templates of one
                            kind, such as Metal3MachineTemplate. Default: all kinds.'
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
                      - message: 'target.clusterAPI.images[].value: must be a name
                          of letters, digits, single spaces and -._:/@+()[]%~, for
                          example ami-0a1b2c3d'
                        messageExpression: '''target.clusterAPI.images[].value: "''
                          + self.value + ''" must be a name of letters, digits, single
                          spaces and -._:/@+()[]%~, for example ami-0a1b2c3d, "ubuntu-${version}"
                          or "${values.image}"'''
                        rule: self.value.matches('^[\\p{L}\\p{N}/(\\[_~%$]') && self.value.matches('^([-\\p{L}\\p{M}\\p{N}._:/@+()\\[\\]%~]|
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
                        description: 'controlPlane is the template of control plane
                          machines, such as ${cluster}-${version}. Default: unchanged.'
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.clusterAPI.templates.controlPlane: must
                            be the name of a machine template, for example ubuntu-v1.34.2
                            or ''ubuntu-${version}'''
                          rule: self.replace('${version}', 'v1').replace('${version.number}',
                            '1').replace('${minor}', '1').replace('${cluster}', 'c').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')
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
                        - message: 'target.clusterAPI.templates.workers: must be the
                            name of a machine template, for example ubuntu-v1.34.2,
                            ''ubuntu-${version}'' or ''${pool}-${version}'''
                          rule: self.replace('${version}', 'v1').replace('${version.number}',
                            '1').replace('${minor}', '1').replace('${cluster}', 'c').replace('${pool}',
                            'p').matches('^([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}])([-.]*([a-z0-9]|[$][{]values[.][A-Za-z][A-Za-z0-9]*[}]))*$')
                    type: object
                    x-kubernetes-validations:
                    - message: 'target.clusterAPI.templates: must name a template
                        for controlPlane, workers or both, for example {workers: ''ubuntu-${version}''};
                        omit it to keep the templates'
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
                      description: ClusterVariable is a string in the variables of
                        a Cluster.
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
                            in spec.topology.workers, or control-plane. Default: the
                            variable of the Cluster.'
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
                      - message: 'target.clusterAPI.variables[].value: must be a plain
                          name, for example ami-0a1b2c3d'
                        messageExpression: '''target.clusterAPI.variables[].value:
                          "'' + self.value + ''" must be a plain name, for example
                          ami-0a1b2c3d, "ubuntu-${version}" or "${values.image}",
                          because a variable may reach a shell'''
                        rule: 'self.value.matches(''^[A-Za-z0-9/$]'') && !self.value.contains('':
                          '') && self.value.matches(''^([-A-Za-z0-9._:/@+]| (- )?[A-Za-z0-9]|(
                          | - )?[$][{](version|version[.]number|minor|pool|values[.][A-Za-z][A-Za-z0-9]*)[}])+$'')'
                      - message: 'target.clusterAPI.variables: name must be that of
                          a variable, and path up to six keys inside it, for example
                          {name: node, path: image.name}'
                        messageExpression: '''target.clusterAPI.variables: name "''
                          + self.name + ''" must be that of a variable, and path''
                          + (has(self.path) ? '' "'' + self.path + ''"'' : '''') +
                          '' up to six keys inside it, for example {name: node, path:
                          image.name}'''
                        rule: self.name.matches('^[-A-Za-z0-9_]+$') && (!has(self.path)
                          || self.path.matches('^[-A-Za-z0-9_]+([.][-A-Za-z0-9_]+){0,5}$'))
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - message: 'target.clusterAPI: images and templates are mutually exclusive;
                    use images to let the hub copy the current templates, or templates
                    to name existing ones'
                  rule: '!has(self.images) || !has(self.templates)'
              continues:
                description: continues is true if variables includes changes that
                  a lost hub has already written.
                type: boolean
              coverage:
                description: |-
                  coverage lists the kinds of machines that the cluster has, such as "control plane; workers". It no longer changes once the cluster
                  has started. The artifact needs a pass for each kind.
                maxLength: 2048
                type: string
              failures:
                description: failures counts the failures of the cluster in earlier
                  rollouts of the policy since its last success.
                format: int32
                minimum: 0
                type: integer
              from:
                description: |-
                  from are the kubelet versions that its machines had at planning, the oldest first; at most 5. If none reported one and Cluster API
                  replaces them, it has the version of the control plane.
                items:
                  maxLength: 64
                  type: string
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              hold:
                description: |-
                  hold is the reason why no machine starts. It is set if the intent is Hold, or if only a reason specific to this cluster delays
                  its start.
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
              ineligible:
                description: ineligible is set if the target does not apply to the
                  cluster, which is then never modified.
                properties:
                  message:
                    description: message explains the reason.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is one of the reasons that docs/status.md
                      lists for Ineligible.
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - reason
                type: object
              intent:
                description: intent is the state that the rollout requests for the
                  cluster.
                enum:
                - Wait
                - Run
                - Hold
                - Withdraw
                type: string
              laterSteps:
                description: laterSteps are the ClusterClasses and templates of later
                  versions, which must exist before this upgrade starts.
                items:
                  description: ClusterAPITarget describes an upgrade in which Cluster
                    API replaces the machines.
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
                            description: 'kind limits the entry to templates of one
                              kind, such as Metal3MachineTemplate. Default: all kinds.'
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
                        - message: 'target.clusterAPI.images[].value: must be a name
                            of letters, digits, single spaces and -._:/@+()[]%~, for
                            example ami-0a1b2c3d'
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
                          description: 'controlPlane is the template of control plane
                            machines, such as ${cluster}-${version}. Default: unchanged.'
                          maxLength: 253
                          type: string
                          x-kubernetes-validations:
                          - message: 'target.clusterAPI.templates.controlPlane: must
                              be the name of a machine template, for example ubuntu-v1.34.2
                              or ''ubuntu-${version}'''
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
                          - message: 'target.clusterAPI.templates.workers: must be
                              the name of a machine template, for example ubuntu-v1.34.2,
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
                            description: 'path of a string or an integer inside an
                              object variable, such as image.name. Default: the whole
                              variable.'
                            maxLength: 128
                            type: string
                          pool:
                            description: 'pool selects one override: the name of a
                              pool in spec.topology.workers, or control-plane. Default:
                              the variable of the Cluster.'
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
                        - message: 'target.clusterAPI.variables[].value: must be a
                            plain name, for example ami-0a1b2c3d'
                          messageExpression: '''target.clusterAPI.variables[].value:
                            "'' + self.value + ''" must be a plain name, for example
                            ami-0a1b2c3d, "ubuntu-${version}" or "${values.image}",
                            because a variable may reach a shell'''
                          rule: 'self.value.matches(''^[A-Za-z0-9/$]'') && !self.value.contains('':
                            '') && self.value.matches(''^([-A-Za-z0-9._:/@+]| (- )?[A-Za-z0-9]|(
                            | - )?[$][{](version|version[.]number|minor|pool|values[.][A-Za-z][A-Za-z0-9]*)[}])+$'')'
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
                maxItems: 7
                type: array
                x-kubernetes-list-type: atomic
              lookup:
                description: |-
                  lookup lists the kinds of machine templates, with their lookup fields, for which a provider finds the node image by the version.
                  The artifact needs a trial for each.
                maxLength: 512
                type: string
              managementCluster:
                description: managementCluster is the name of its ManagementCluster.
                maxLength: 40
                minLength: 1
                type: string
              notAfter:
                description: notAfter is the last time at which a machine may start.
                  If it is absent, the rollout sets no limit.
                format: date-time
                type: string
              notAfterFor:
                description: |-
                  notAfterFor is the role for which notAfter was computed. Machines of another role wait until it is recomputed for them.
                  Without notAfter, it means that only a proposal may be pushed, since no maintenance window was considered.
                enum:
                - ControlPlane
                - Workers
                type: string
              notAfterPool:
                description: notAfterPool is the MachinePool for which notAfter was
                  computed, if any. Another one waits until it is recomputed.
                maxLength: 253
                type: string
              outsideWindow:
                description: |-
                  outsideWindow describes work that a user's action or merge has allowed while the calendars of the cluster were closed. The condition
                  OutsideWindow covers work that no user has allowed.
                maxLength: 256
                type: string
              owners:
                description: owners lists the node groups in upgrade order, each with
                  its target.
                items:
                  description: UpgradeOwner is a node group and its target.
                  properties:
                    kind:
                      description: kind of the node group.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: name of the node group.
                      maxLength: 253
                      minLength: 1
                      type: string
                    previousTemplate:
                      description: previousTemplate is the machine template that the
                        node group had at planning, if the target changes it.
                      maxLength: 512
                      type: string
                    previousVersion:
                      description: previousVersion is the version that its spec had
                        before, if the hub writes that directly.
                      maxLength: 64
                      type: string
                    replacesNodes:
                      description: replacesNodes is true if a user has allowed the
                        replacement of Nodes that run that patch.
                      type: boolean
                    role:
                      description: role of its machines.
                      enum:
                      - ControlPlane
                      - Workers
                      type: string
                    target:
                      description: target is the value of the upgrade annotation,
                        such as channel=1.36-classic/stable.
                      maxLength: 330
                      minLength: 1
                      type: string
                    template:
                      description: template is the machine template that it returns
                        to, if the policy names templates.
                      maxLength: 512
                      type: string
                    undoes:
                      description: undoes is the later patch that its spec may have.
                        No other version is ever lowered.
                      maxLength: 64
                      type: string
                    version:
                      description: version is the minimum kubelet version, within
                        the same minor version.
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - kind
                  - name
                  - role
                  - target
                  - version
                  type: object
                maxItems: 101
                type: array
                x-kubernetes-list-type: atomic
              partial:
                description: partial is true if only the node groups in owners are
                  changed and verified, as when a new patch is rolled back.
                type: boolean
              policyWave:
                description: policyWave is the wave that the policy gives the cluster,
                  if it runs in another one. The gates of both apply.
                maxLength: 63
                type: string
              position:
                description: position in the plan, from 0.
                format: int32
                minimum: 0
                type: integer
              predicted:
                description: predicted is the expected time of the upgrade, if it
                  is known.
                properties:
                  earlierStartAt:
                    description: earlierStartAt is set if the cluster would start
                      in an earlier window, should the machines that are not measured
                      yet be fast.
                    format: date-time
                    type: string
                  endAt:
                    description: endAt is the expected verification of the last machine.
                    format: date-time
                    type: string
                  startAt:
                    description: startAt is the expected start of the first machine.
                    format: date-time
                    type: string
                  window:
                    description: |-
                      window is the maintenance window of the start in local time, such as "Sat 2026-12-05 02:00 CET – 06:00 CET". It is absent if no
                      calendar applies.
                    maxLength: 128
                    type: string
                type: object
              recheck:
                description: recheck is true if the cluster was at the target at planning,
                  and had not passed the checks after its last upgrade.
                type: boolean
              repair:
                description: repair is true if the target may be what the cluster
                  needs to become healthy, so that it starts despite unhealthy workers.
                type: boolean
              repository:
                description: repository is set if the target is committed to Git instead
                  of written to the management cluster.
                properties:
                  name:
                    description: name of the ClusterRepository.
                    maxLength: 253
                    minLength: 1
                    type: string
                  restore:
                    description: restore is set in a rollback, which changes only
                      these markers.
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
                  sinceRetry:
                    description: sinceRetry is the retry that has added it to an upgrade
                      which was planned as a direct write.
                    format: int32
                    minimum: 0
                    type: integer
                  syncTimeout:
                    description: syncTimeout of the ClusterRepository at planning.
                    maxLength: 32
                    type: string
                  values:
                    additionalProperties:
                      type: string
                    description: values fill the markers. They come from the release,
                      and apply to this cluster.
                    maxProperties: 64
                    type: object
                required:
                - name
                - syncTimeout
                type: object
              restores:
                description: restores is true if the cluster returns to node images
                  that it has had. Those are not checked.
                type: boolean
              retries:
                description: retries counts the Retry actions for the cluster. Each
                  one resets its attempts.
                format: int32
                minimum: 0
                type: integer
              rolledBackBy:
                description: rolledBackBy is the name of the Rollout that undoes this
                  upgrade. It is not retried afterwards.
                maxLength: 253
                type: string
              rollout:
                description: rollout identifies the Rollout of this upgrade.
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
              skip:
                description: skip is true if a user skipped the cluster.
                type: boolean
              snap:
                description: snap has the revisions of that artifact, if the policy
                  follows revisions.
                properties:
                  byRevision:
                    description: |-
                      byRevision is true if machines are refreshed to their revision instead of to the channel. A change of the minor version
                      always uses the channel.
                    type: boolean
                  revisions:
                    description: revisions has one entry for each architecture.
                    items:
                      description: SnapRevision is the build of the k8s snap for one
                        architecture.
                      properties:
                        architecture:
                          description: architecture as in the status of a Node, such
                            as amd64.
                          maxLength: 32
                          type: string
                        revision:
                          description: revision of the snap, such as "4200".
                          maxLength: 10
                          type: string
                      required:
                      - architecture
                      - revision
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              start:
                description: start is written with the intent Run. It is absent if
                  a hub without this field has started the cluster.
                properties:
                  approvals:
                    description: approvals are those that counted, one for each user.
                      A retry or a continuation adds further users.
                    items:
                      description: CountedApproval identifies an Approval that has
                        let a cluster start.
                      properties:
                        at:
                          description: at is when it was created.
                          format: date-time
                          type: string
                        by:
                          description: by is its author.
                          maxLength: 256
                          type: string
                        name:
                          description: name of the Approval, which may no longer exist.
                          maxLength: 253
                          type: string
                      required:
                      - by
                      - name
                      type: object
                    maxItems: 10
                    type: array
                    x-kubernetes-list-type: atomic
                  bypass:
                    description: bypass lists the restrictions that an action has
                      lifted, at the start or later, such as Calendar.
                    items:
                      maxLength: 32
                      type: string
                    maxItems: 6
                    type: array
                    x-kubernetes-list-type: atomic
                  from:
                    description: from are the kubelet versions that its machines had,
                      the oldest first.
                    items:
                      maxLength: 64
                      type: string
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  variables:
                    description: variables are the first changes of its variables
                      or image fields, from the values that it had.
                    items:
                      description: VariableChange is the change of a string in the
                        variables of a Cluster.
                      properties:
                        from:
                          description: from is the previous value.
                          maxLength: 253
                          type: string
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
                            in spec.topology.workers, or control-plane. Default: the
                            variable of the Cluster.'
                          maxLength: 63
                          type: string
                        to:
                          description: to is the new value.
                          maxLength: 253
                          type: string
                      required:
                      - name
                      - to
                      type: object
                    maxItems: 4
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              timeZone:
                description: timeZone is the cluster's time zone at planning, if it
                  had one. Calendars with timeZoneFrom use it.
                maxLength: 64
                type: string
              trial:
                description: trial is true if the cluster was started as the first
                  with its artifact. It then also has the gates of the canaries.
                type: boolean
              unreadyFirst:
                description: |-
                  unreadyFirst is true for a repair in place after a failure. A machine whose Node is NotReady after an
                  earlier refresh is the first of its node group, and is not drained.
                type: boolean
              unselected:
                description: unselected is true if the cluster has left the policy
                  before its start. The upgrade then ends as Removed.
                type: boolean
              upgrade:
                description: upgrade settings of the policy, with every default filled
                  in.
                properties:
                  beforeStart:
                    description: 'beforeStart handles the cluster if it is unreachable
                      at its turn. Default: CatchUp.'
                    enum:
                    - CatchUp
                    - Wait
                    - Fail
                    type: string
                  deferralMax:
                    description: deferralMax is how long the cluster owner can defer
                      the upgrade; 0s disables deferrals, and 8760h sets no limit.
                      Default 168h.
                    type: string
                  drain:
                    description: drain configures the drain before each refresh. If
                      it is absent, nodes are not drained.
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
                  finishInWindow:
                    description: |-
                      finishInWindow keeps a cluster that fits into a whole maintenance window from starting in the rest of one. It does not delay a
                      repair, or a cluster that fits into no window. Default: false.
                    type: boolean
                  hostedTimeout:
                    description: hostedTimeout is how long the upgrade of a control
                      plane without Nodes may take. Default 2h.
                    type: string
                  imageCheck:
                    description: 'imageCheck selects whether the cluster waits if
                      its new node image does not fit the current one. Default: Warn.'
                    enum:
                    - Warn
                    - Wait
                    - Strict
                    type: string
                  machine:
                    description: machine configures timeouts and retries.
                    properties:
                      backoff:
                        description: backoff before the next attempt.
                        type: string
                      expected:
                        description: 'expected is the duration of a machine until
                          there are measurements. Default: timeout.'
                        type: string
                      maxAttempts:
                        description: maxAttempts after which the machine is quarantined.
                        format: int32
                        maximum: 10
                        minimum: 1
                        type: integer
                      stopAfterUndo:
                        description: |-
                          stopAfterUndo quarantines a machine as soon as snapd has undone a refresh after starting the new revision. It is true in place,
                          unless the policy sets maxAttempts.
                        type: boolean
                      timeout:
                        description: timeout of one attempt.
                        type: string
                    required:
                    - backoff
                    - maxAttempts
                    - timeout
                    type: object
                  managedTopology:
                    description: 'managedTopology selects whether a cluster with a
                      ClusterClass is upgraded in place. Default: Refuse.'
                    enum:
                    - Refuse
                    - Allow
                    type: string
                  maxConcurrentMachines:
                    description: maxConcurrentMachines limits the workers in progress.
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                  order:
                    description: order of the node groups.
                    enum:
                    - ControlPlaneFirst
                    - ControlPlaneOnly
                    - WorkersOnly
                    type: string
                  progressDeadline:
                    description: progressDeadline is how long the cluster may run
                      without finishing a machine. If it is absent, there is no deadline.
                    type: string
                  refreshedAfter:
                    description: refreshedAfter requires each machine to be refreshed
                      after this time.
                    format: date-time
                    type: string
                  singleControlPlane:
                    description: singleControlPlane selects whether a cluster with
                      one or two control plane machines is upgraded.
                    enum:
                    - Refuse
                    - Allow
                    - AllowMarked
                    type: string
                  workersWithin:
                    description: workersWithin is how long workers may have to wait
                      for a maintenance window. If it is absent, there is no limit.
                    type: string
                required:
                - machine
                - maxConcurrentMachines
                - order
                - singleControlPlane
                type: object
              urgent:
                description: urgent is set by an UpgradeNow action.
                properties:
                  bypass:
                    description: bypass lists the restrictions that the cluster ignores.
                    items:
                      description: Bypass is a restriction that UpgradeNow can ignore.
                      enum:
                      - Calendar
                      - Freeze
                      - Deferral
                      - Checks
                      - Health
                      - Obstacles
                      type: string
                    maxItems: 6
                    type: array
                    x-kubernetes-list-type: set
                  until:
                    description: until is when the request expires if the cluster
                      has not started.
                    format: date-time
                    type: string
                required:
                - until
                type: object
              usualChanges:
                description: usualChanges has an example of each family of node images
                  that the same values replace in the policy's other clusters.
                items:
                  description: VariableChange is the change of a string in the variables
                    of a Cluster.
                  properties:
                    from:
                      description: from is the previous value.
                      maxLength: 253
                      type: string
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
                    to:
                      description: to is the new value.
                      maxLength: 253
                      type: string
                  required:
                  - name
                  - to
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              variables:
                description: |-
                  variables are the changes of variables that were planned. Without a ClusterClass, they are those of image fields in machine
                  templates, and name is the field.
                items:
                  description: VariableChange is the change of a string in the variables
                    of a Cluster.
                  properties:
                    from:
                      description: from is the previous value.
                      maxLength: 253
                      type: string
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
                    to:
                      description: to is the new value.
                      maxLength: 253
                      type: string
                  required:
                  - name
                  - to
                  type: object
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              wave:
                description: wave is the wave to which the plan assigns the cluster.
                maxLength: 63
                minLength: 1
                type: string
              windowEnd:
                description: |-
                  windowEnd is when the current or last maintenance window of the cluster ends. It is set while Cluster API may replace machines, which
                  are reported in the condition OutsideWindow if they are created later.
                format: date-time
                type: string
              workloadCluster:
                description: workloadCluster that is upgraded.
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
            required:
            - canary
            - cluster
            - intent
            - managementCluster
            - position
            - rollout
            - upgrade
            - wave
            - workloadCluster
            type: object
            x-kubernetes-validations:
            - message: a ClusterUpgrade's spec is immutable except for intent, notAfter,
                notAfterFor, notAfterPool, windowEnd, hold, predicted, retries, skip,
                urgent and action
              rule: 'self.rollout == oldSelf.rollout && self.workloadCluster == oldSelf.workloadCluster
                && self.managementCluster == oldSelf.managementCluster && self.cluster
                == oldSelf.cluster && self.wave == oldSelf.wave && self.canary ==
                oldSelf.canary && self.position == oldSelf.position && self.upgrade
                == oldSelf.upgrade && has(self.ineligible) == has(oldSelf.ineligible)
                && (!has(self.ineligible) || self.ineligible == oldSelf.ineligible)
                && has(self.timeZone) == has(oldSelf.timeZone) && (!has(self.timeZone)
                || self.timeZone == oldSelf.timeZone) && has(self.from) == has(oldSelf.from)
                && (!has(self.from) || self.from == oldSelf.from) && (has(self.repository)
                == has(oldSelf.repository) && (!has(self.repository) || self.repository
                == oldSelf.repository) ? has(self.laterSteps) == has(oldSelf.laterSteps)
                && has(self.owners) == has(oldSelf.owners) && (!has(self.owners) ||
                self.owners == oldSelf.owners) && has(self.clusterAPI) == has(oldSelf.clusterAPI)
                && (!has(self.clusterAPI) || self.clusterAPI == oldSelf.clusterAPI)
                : has(self.retries) && (!has(oldSelf.retries) || self.retries > oldSelf.retries))'
          status:
            description: status reports the progress of the upgrade.
            properties:
              attempts:
                description: attempts is the highest number of attempts of any machine.
                format: int32
                minimum: 0
                type: integer
              blockedAttempt:
                description: blockedAttempt is why the last attempt was deferred,
                  if only another attempt can show whether that still applies.
                properties:
                  message:
                    description: message has the cause.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is the reason with which the cluster was deferred.
                    maxLength: 64
                    type: string
                  requiresAction:
                    description: requiresAction means that the cause has required
                      action. That lasts through further attempts, until a machine
                      starts.
                    type: boolean
                required:
                - reason
                type: object
              blockedSeconds:
                description: |-
                  blockedSeconds is the time in which work was allowed but the cluster's own state kept machines from starting, excluding the
                  period since blockedSince. After ten minutes the cluster is deferred.
                format: int64
                minimum: 0
                type: integer
              blockedSince:
                description: blockedSince is the start of the current period in which
                  the cluster is blocked. It is absent while it is not blocked.
                format: date-time
                type: string
              claimed:
                description: claimed is true while this upgrade holds the claim on
                  the cluster.
                type: boolean
              commit:
                description: commit reports the commit for a cluster that Git declares.
                properties:
                  adopted:
                    description: adopted is true if another author pushed the same
                      change first. hash is then a commit that contains it.
                    type: boolean
                  appliedAt:
                    description: appliedAt is when the hub first saw the commit applied
                      in the management cluster.
                    format: date-time
                    type: string
                  base:
                    description: base is the head of the branch before the first push.
                      After a restart, the hub searches the later commits for its
                      own.
                    maxLength: 64
                    type: string
                  edits:
                    description: edits has each marked value before and after the
                      commit, with its quotes. Without it, the hub does not revert
                      the commit.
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
                  hash:
                    description: hash of the commit. It is absent until the push is
                      known to have succeeded.
                    maxLength: 64
                    type: string
                  markers:
                    description: markers are its changes other than versions, for
                      a rollback.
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
                  missing:
                    description: missing names the versions, the ClusterClass and
                      the variables of the target that the cluster lacked at the push.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  onlyTemplates:
                    description: onlyTemplates is true if only a new template shows
                      that the commit was applied, as with a new node image in Helm
                      values.
                    type: boolean
                  previousValues:
                    description: previousValues lists the replaced values other than
                      versions. The machine templates must no longer contain them.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  proposal:
                    description: proposal is set if the commit is pushed to a branch
                      of its own. hash is then absent until the merge, and since is
                      the time of that.
                    properties:
                      branch:
                        description: branch is its full name, below pushBranch of
                          the ClusterRepository.
                        maxLength: 255
                        minLength: 1
                        type: string
                      deletedAt:
                        description: deletedAt is when the hub confirmed that the
                          branch was deleted without a merge.
                        format: date-time
                        type: string
                      edits:
                        description: edits is a hash of the lines that the hub's commit
                          changes, and of their neighbors. It is absent if the hub
                          has only found the branch.
                        maxLength: 64
                        type: string
                      hash:
                        description: hash of the hub's commit. It is absent until
                          the push is known to have succeeded.
                        maxLength: 64
                        type: string
                      since:
                        description: since is when the review started.
                        format: date-time
                        type: string
                      unexpected:
                        description: unexpected is true if it was merged although
                          the cluster was not allowed to start.
                        type: boolean
                      values:
                        description: values has a hash of each marker with its value
                          before the proposal. One that has changed to its target
                          shows the merge.
                        items:
                          maxLength: 32
                          type: string
                        maxItems: 128
                        type: array
                        x-kubernetes-list-type: atomic
                      withdrawnAt:
                        description: withdrawnAt is when the hub decided to delete
                          the branch.
                        format: date-time
                        type: string
                    required:
                    - branch
                    - since
                    type: object
                  revert:
                    description: revert is set once the hub has decided to revert
                      the commit because of onSyncTimeout. It is stored before that
                      push.
                    properties:
                      cause:
                        description: cause is the state of the GitOps tool at the
                          timeout.
                        maxLength: 1024
                        type: string
                      hash:
                        description: hash of the revert. It is absent until its push
                          is known to have succeeded.
                        maxLength: 64
                        type: string
                    required:
                    - cause
                    type: object
                  revertedAt:
                    description: revertedAt is when the hub saw that the branch had
                      lost the change of the commit. The GitOps tool may still have
                      it.
                    format: date-time
                    type: string
                  since:
                    description: since is when the push was confirmed, or without
                      hash when it was started.
                    format: date-time
                    type: string
                  templates:
                    additionalProperties:
                      type: string
                    description: templates are the names of each node group's templates
                      before the commit.
                    maxProperties: 101
                    type: object
                  warnings:
                    description: warnings name the first lines that keep a version
                      or a value which the commit replaces elsewhere, or a template
                      that keeps its name.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 3
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - base
                - since
                type: object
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
              currentMachine:
                description: |-
                  currentMachine is the machine that is in progress, failed, next or unverified. If a machine is missing, it is the node group,
                  such as MachineDeployment/pool-a.
                maxLength: 253
                type: string
              currentWindow:
                description: currentWindow is when the first machine of the open maintenance
                  window started, if one has.
                format: date-time
                type: string
              deferredSince:
                description: |-
                  deferredSince is when the cluster owner's request to wait (defer-until, hold) took effect in an open wave, which may be one of an
                  earlier rollout. It is honored for at most deferral.max.
                format: date-time
                type: string
              earlierStartedAt:
                description: earlierStartedAt is the first startedAt that a deferral
                  or a retry has cleared after the cluster or its repository was changed.
                format: date-time
                type: string
              endedAt:
                description: endedAt is when the upgrade ended.
                format: date-time
                type: string
              failedRequest:
                description: failedRequest is set while the hub cannot take the next
                  step, because a request keeps failing.
                properties:
                  lastSeen:
                    description: lastSeen is when it last occurred, to within a minute.
                    format: date-time
                    type: string
                  message:
                    description: message has the error.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is StopFailed if machines may start that should
                      not, and otherwise RequestFailed.
                    maxLength: 64
                    type: string
                  since:
                    description: since is when the failure was first reported.
                    format: date-time
                    type: string
                required:
                - lastSeen
                - reason
                - since
                type: object
              failedTemplates:
                description: failedTemplates identifies the machine templates that
                  the ClusterClass had generated when the upgrade failed.
                maxLength: 64
                type: string
              joinedLate:
                description: joinedLate is true if the upgrade has timed out, and
                  a machine with the target has joined. Only then does automatic recovery
                  retry it.
                type: boolean
              lastError:
                description: lastError is the last error of a machine, as reported
                  by k8sd.
                maxLength: 1024
                type: string
              lastProgressAt:
                description: lastProgressAt is when a machine last ended.
                format: date-time
                type: string
              localFailure:
                description: localFailure is set from a failure that automatic recovery
                  attributes to the cluster until another machine is upgraded.
                properties:
                  count:
                    description: count is the number of failures. Each doubles the
                      delay before the next attempt.
                    format: int32
                    minimum: 1
                    type: integer
                  lastAt:
                    description: lastAt is the time of the last failure.
                    format: date-time
                    type: string
                  message:
                    description: message has the last error.
                    maxLength: 1024
                    type: string
                  podsUnread:
                    description: podsUnread means that a blocked drain or deletion
                      counts as local although the hub may not read the Pods of the
                      new nodes.
                    type: boolean
                  reason:
                    description: reason is one of the reasons of class Local in docs/status.md.
                    maxLength: 64
                    type: string
                  since:
                    description: since is the time of the first failure.
                    format: date-time
                    type: string
                required:
                - count
                - lastAt
                - reason
                - since
                type: object
              lostTemplates:
                description: |-
                  lostTemplates names the templates, as <kind>/<name>, that were deleted with the commit although a held pool still makes its machines
                  from them.
                items:
                  maxLength: 1024
                  type: string
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              machines:
                description: machines lists up to 50 machines, unfinished ones first.
                items:
                  description: MachineProgress is the progress of a machine.
                  properties:
                    architecture:
                      description: architecture that its node reports.
                      maxLength: 32
                      type: string
                    attempts:
                      description: attempts counts the observed attempts. It is at
                        least one for a machine that was upgraded.
                      format: int32
                      minimum: 0
                      type: integer
                    endedAt:
                      description: endedAt is when it was verified or quarantined.
                      format: date-time
                      type: string
                    grant:
                      description: 'grant is deprecated: only a hub of storage format
                        1 writes it.'
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    kubelet:
                      description: kubelet version that its node reports.
                      maxLength: 64
                      type: string
                    lastError:
                      description: lastError is the last error reported by k8sd.
                      maxLength: 1024
                      type: string
                    name:
                      description: name of the Machine.
                      maxLength: 253
                      minLength: 1
                      type: string
                    owner:
                      description: owner is the name of its node group.
                      maxLength: 253
                      type: string
                    release:
                      description: release that it was last refreshed to.
                      maxLength: 512
                      type: string
                    startedAt:
                      description: startedAt is when its first attempt started.
                      format: date-time
                      type: string
                    state:
                      description: state is the machine's state in the annotation
                        protocol.
                      maxLength: 64
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              maxAttempts:
                description: maxAttempts of a machine.
                format: int32
                minimum: 0
                type: integer
              message:
                description: message explains the reason.
                maxLength: 1024
                type: string
              missingNode:
                description: |-
                  missingNode is the last new machine that had no Node, until the upgrade makes progress or ends. It stays if a MachineHealthCheck
                  deletes that machine.
                maxLength: 253
                type: string
              noInstance:
                description: |-
                  noInstance is true while the new machines get no instance (no providerID), and after that has failed the upgrade. The likely causes
                  are a quota and the image.
                type: boolean
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
              owners:
                description: owners reports the progress of each node group.
                items:
                  description: OwnerProgress is the progress of a node group.
                  properties:
                    clearedAt:
                      description: |-
                        clearedAt is when the release annotations of all its machines were removed for refreshedAfter. A machine that has the target
                        since then was refreshed.
                      format: date-time
                      type: string
                    done:
                      description: done counts the machines that are verified at the
                        target.
                      format: int32
                      minimum: 0
                      type: integer
                    evidence:
                      description: evidence lists the sources that confirm or contradict
                        the target, once the machines of the node group are upgraded.
                      items:
                        description: Evidence is the result of one source about a
                          node group.
                        properties:
                          contradiction:
                            description: contradiction describes how the source differs
                              from the target. It is absent if the source confirms
                              the target.
                            maxLength: 512
                            type: string
                          source:
                            description: |-
                              source is Kubelets, Status or ProviderVersion in the management cluster, or APIServer, Nodes, K8sdUpgrade or
                              KubeadmConfig in the workload cluster.
                            maxLength: 32
                            minLength: 1
                            type: string
                        required:
                        - source
                        type: object
                      maxItems: 5
                      type: array
                      x-kubernetes-list-type: atomic
                    grantedAt:
                      description: grantedAt is when its upgrade was last requested.
                      format: date-time
                      type: string
                    hold:
                      description: hold is the state of the pause or deferral with
                        which the hub stops it. It is absent if there is none.
                      properties:
                        since:
                          description: since is when it reached that state.
                          format: date-time
                          type: string
                        state:
                          description: |-
                            state is Sent (the result is unknown), Accepted (by the API server or the Git server), Applied (seen in the cluster), Reverted (by
                            another client) or Abandoned (no longer expected in the cluster).
                          enum:
                          - Sent
                          - Accepted
                          - Applied
                          - Reverted
                          - Abandoned
                          type: string
                      required:
                      - since
                      - state
                      type: object
                    joined:
                      description: |-
                        joined is true once a machine with the target version has had a Node, even one that was never ready. The hub then does not
                        abort that version.
                      type: boolean
                    kind:
                      description: kind of the node group.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: name of the node group.
                      maxLength: 253
                      minLength: 1
                      type: string
                    phase:
                      description: phase of the node group, with the values of a ClusterUpgrade's
                        phase.
                      enum:
                      - Pending
                      - Progressing
                      - Verifying
                      - Holding
                      - Succeeded
                      - Failed
                      - Deferred
                      - Ineligible
                      - Skipped
                      - Removed
                      type: string
                    previousRelease:
                      description: previousRelease is the release annotation that
                        was removed from the node group.
                      maxLength: 512
                      type: string
                    role:
                      description: role of its machines.
                      enum:
                      - ControlPlane
                      - Workers
                      type: string
                    runs:
                      description: runs lists the versions of a MachinePool or a hosted
                        control plane, separated by spaces. They have no entries in
                        status.machines.
                      maxLength: 512
                      type: string
                    templateSince:
                      description: |-
                        templateSince is the earliest time at which a control plane can have got the machine template of the target. Older machines are
                        outdated, unless their provider reports otherwise.
                      format: date-time
                      type: string
                    total:
                      description: total machines.
                      format: int32
                      minimum: 0
                      type: integer
                    write:
                      description: write is the state of the request or commit that
                        gives it the target. It is absent until that is sent.
                      properties:
                        since:
                          description: since is when it reached that state.
                          format: date-time
                          type: string
                        state:
                          description: |-
                            state is Sent (the result is unknown), Accepted (by the API server or the Git server), Applied (seen in the cluster), Reverted (by
                            another client) or Abandoned (no longer expected in the cluster).
                          enum:
                          - Sent
                          - Accepted
                          - Applied
                          - Reverted
                          - Abandoned
                          type: string
                      required:
                      - since
                      - state
                      type: object
                    written:
                      description: written is true if Cluster API replaces its machines,
                        and write.state is Applied or Reverted.
                      type: boolean
                  required:
                  - kind
                  - name
                  - role
                  type: object
                maxItems: 101
                type: array
                x-kubernetes-list-type: atomic
              phase:
                description: phase of the upgrade.
                enum:
                - Pending
                - Progressing
                - Verifying
                - Holding
                - Succeeded
                - Failed
                - Deferred
                - Ineligible
                - Skipped
                - Removed
                type: string
              provenSince:
                description: provenSince is the start of the period in which all machines
                  have been verified. Success requires two reads.
                format: date-time
                type: string
              reason:
                description: reason explains the phase or the current wait. It is
                  one of the reasons in docs/status.md.
                maxLength: 64
                type: string
              retries:
                description: retries is the last value of spec.retries that was processed.
                  A result from before the latest retry no longer counts.
                format: int32
                minimum: 0
                type: integer
              rewrites:
                description: rewrites counts the writes that were repeated because
                  another client reverted them. After three, the reason is ChangedByOther.
                format: int32
                minimum: 0
                type: integer
              runSeconds:
                description: |-
                  runSeconds counts toward progressDeadline. It is the time in which work was allowed since the last machine finished or the
                  cluster started, excluding the period since runningSince.
                format: int64
                minimum: 0
                type: integer
              runningSince:
                description: runningSince is the start of the current period in which
                  work is allowed. It is absent while work is not allowed.
                format: date-time
                type: string
              settled:
                description: settled is true if this upgrade has nothing left in the
                  management cluster.
                type: boolean
              since:
                description: since is when this reason first applied.
                format: date-time
                type: string
              startedAt:
                description: startedAt is the time of the first write to the management
                  cluster.
                format: date-time
                type: string
              starts:
                description: starts counts how often an upgrade with checks has started.
                  They run again each time.
                format: int32
                minimum: 0
                type: integer
              stopped:
                description: stopped means that the intent is not Run, and the hub
                  has seen that no further machine can start.
                type: boolean
              summary:
                description: summary holds values for printer columns.
                properties:
                  cluster:
                    description: cluster as <management cluster>/<namespace>/<name>.
                    maxLength: 360
                    type: string
                  cp:
                    description: cp is done and total of the control plane machines,
                      such as 1/3.
                    maxLength: 32
                    type: string
                  tries:
                    description: tries is attempts and maxAttempts, such as 3/3.
                    maxLength: 32
                    type: string
                  until:
                    description: until is status.until if that is a time.
                    maxLength: 32
                    type: string
                  workers:
                    description: workers is done and total of the workers, such as
                      0/5.
                    maxLength: 32
                    type: string
                type: object
              unreadyBefore:
                description: |-
                  unreadyBefore lists up to 100 workloads that had unready Pods before the upgrade. Those Pods are no evidence against the release if
                  an old machine cannot be removed. It requires automatic recovery and workload access.
                items:
                  description: WorkloadPods counts the Pods of a Deployment, StatefulSet
                    or DaemonSet.
                  properties:
                    available:
                      description: available Pods.
                      format: int32
                      type: integer
                    desired:
                      description: desired Pods.
                      format: int32
                      type: integer
                    kind:
                      description: kind of the workload.
                      maxLength: 16
                      type: string
                    name:
                      description: name as <namespace>/<name>.
                      maxLength: 320
                      type: string
                  required:
                  - kind
                  - name
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              until:
                description: |-
                  until is the end of the wait or the next check: an RFC 3339 time, "act" if action is required, or "event" if another event ends
                  it. It is absent without a wait.
                maxLength: 32
                type: string
              versions:
                description: versions lists the kubelet versions of verified machines,
                  per architecture.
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
              windows:
                description: windows counts the periods in which machines started.
                  A closed maintenance window, a pause, a Freeze or a retry ends a
                  period.
                format: int32
                minimum: 0
                type: integer
              workloadCommand:
                description: workloadCommand is a kubectl command for the workload
                  cluster that ends the current wait.
                maxLength: 512
                type: string
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.rollout.name
    - jsonPath: .spec.wave
    - jsonPath: .status.phase
    served: true
    storage: true
    subresources:
      status: {}
