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
  name: checkruns.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: CheckRun
    listKind: CheckRunList
    plural: checkruns
    singular: checkrun
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.check
      name: Check
      type: string
    - jsonPath: .spec.at
      name: At
      type: string
    - jsonPath: .spec.cluster.name
      name: Cluster
      type: string
    - jsonPath: .status.result
      name: Result
      type: string
    - jsonPath: .status.since
      name: Since
      type: date
    - jsonPath: .status.message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          CheckRun is one run of a Check and its result. The hub creates it before it evaluates anything, and deletes it when the rollout has
          ended, unless it has a baseline that is still needed. Deleting it earlier runs the check again.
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
            description: spec identifies the run.
            properties:
              at:
                description: at is the point of the rollout, or Manual.
                enum:
                - BeforeWave
                - BeforeCluster
                - AfterMachine
                - AfterCluster
                - Soak
                - Finally
                - Manual
                type: string
              builtin:
                description: builtin runs a built-in check without a Check object.
                  In a run of the default check, check has its name.
                enum:
                - Workloads
                - DisruptionBudgets
                - Webhooks
                - RemovedAPIs
                type: string
              check:
                description: check is the name of the Check.
                maxLength: 63
                type: string
              cluster:
                description: cluster is the Cluster of that WorkloadCluster.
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
              clusterUpgrade:
                description: clusterUpgrade is the name of the ClusterUpgrade that
                  the run belongs to.
                maxLength: 253
                type: string
              from:
                description: from lists the versions that the cluster had at planning.
                items:
                  maxLength: 64
                  type: string
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              noDrain:
                description: noDrain is true if the upgrade drains no node, so that
                  disruption budgets do not matter.
                type: boolean
              observes:
                description: observes is true if the run watches an upgraded cluster
                  for its policy, also after its rollout. It has no final result.
                type: boolean
              recordsBaseline:
                description: |-
                  recordsBaseline is true if the run only records the state with which builtin Workloads compares later, or samples whether
                  an AfterMachine check applies.
                type: boolean
              revision:
                description: revision is the number of the Check's revision in the
                  status of the Rollout. No other content is evaluated.
                format: int32
                type: integer
              rollout:
                description: rollout that the run belongs to.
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
              stopped:
                description: stopped is true while the result is not needed. A Job
                  that has started finishes.
                type: boolean
              to:
                description: to is the target version.
                maxLength: 64
                type: string
              wave:
                description: wave that the run belongs to.
                maxLength: 63
                type: string
              workloadCluster:
                description: workloadCluster is the name of the WorkloadCluster. It
                  is absent in a run for a whole wave.
                maxLength: 253
                type: string
            required:
            - at
            type: object
            x-kubernetes-validations:
            - message: 'spec: exactly one of check and builtin is required, for example
                check: workloads'
              rule: has(self.check) != has(self.builtin) || has(self.check) && has(self.rollout)
          status:
            description: status is the latest result.
            properties:
              apiServers:
                description: apiServers holds the counters that builtin RemovedAPIs
                  compares between two reads.
                items:
                  description: APIServerSample counts the writes to removed APIs in
                    one API server process.
                  properties:
                    grew:
                      description: grew is true if an earlier read had a lower number.
                      type: boolean
                    process:
                      description: process is its start time in seconds.
                      format: int64
                      type: integer
                    since:
                      description: since is when that number was first read.
                      format: date-time
                      type: string
                    writes:
                      description: writes is their number.
                      format: int64
                      type: integer
                  required:
                  - process
                  - since
                  type: object
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              baseline:
                description: baseline is the state before the upgrade, if the run
                  records it.
                properties:
                  damaged:
                    description: damaged has the present Pods of the workloads that
                      an earlier upgrade has left worse. AfterMachine checks compare
                      with these.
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
                    maxItems: 3000
                    type: array
                    x-kubernetes-list-type: atomic
                  exceptions:
                    description: exceptions are hashes of the workloads that were
                      unavailable and of the nodes that were cordoned.
                    items:
                      maxLength: 16
                      type: string
                    maxItems: 2000
                    type: array
                    x-kubernetes-list-type: atomic
                  newest:
                    description: newest is the creation time of the newest workload.
                      Later ones count only if they have the name of one in workloads.
                    format: date-time
                    type: string
                  unread:
                    description: unread is true if the default check could not read
                      the cluster. Only the nodes of that upgrade are checked.
                    type: boolean
                  workloads:
                    description: workloads counts the Pods of each workload. Beyond
                      3,000, fully available Deployments and StatefulSets are omitted.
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
                    maxItems: 3000
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              done:
                description: done is true if the result is final.
                type: boolean
              finalAt:
                description: finalAt is set while a read-only check fails beyond its
                  timeout, and automatic recovery waits for it to pass again.
                format: date-time
                type: string
              findings:
                description: findings lists the problems that a built-in check has
                  found, those that block first.
                items:
                  description: Finding is a problem in a workload cluster.
                  properties:
                    fix:
                      description: fix describes how to resolve the problem.
                      maxLength: 512
                      type: string
                    object:
                      description: object that has the problem.
                      maxLength: 512
                      type: string
                    problem:
                      description: problem describes it.
                      maxLength: 512
                      type: string
                    warning:
                      description: warning is true if it does not fail the check.
                      type: boolean
                  required:
                  - object
                  - problem
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              forgivenAt:
                description: |-
                  forgivenAt is when the check passed again within such a period.

                  Deprecated: Use status.incidents of the policy.
                format: date-time
                type: string
              graceUntil:
                description: |-
                  graceUntil is the end of a grace period that an earlier release has started.

                  Deprecated: Use finalAt.
                format: date-time
                type: string
              job:
                description: job is the Job of the run, from before its creation until
                  it is deleted.
                properties:
                  created:
                    description: created is true once the hub has seen the Job. It
                      is never created again after that.
                    type: boolean
                  cronJob:
                    description: cronJob is its template, as <namespace>/<name>.
                    maxLength: 128
                    type: string
                  in:
                    description: in is the cluster of the Job.
                    enum:
                    - Workload
                    - Management
                    type: string
                required:
                - cronJob
                type: object
              message:
                description: message has the value or the cause.
                maxLength: 512
                type: string
              observedAt:
                description: observedAt is when the latest evaluation started.
                format: date-time
                type: string
              overdue:
                description: overdue is true if the check has not passed within its
                  timeout.
                type: boolean
              result:
                description: result is Passed, Failed or Unknown.
                enum:
                - Passed
                - Failed
                - Unknown
                type: string
              running:
                description: running is true if the result is Unknown only because
                  a Job or a measurement has not finished.
                type: boolean
              since:
                description: since is the start of the period in which each evaluation
                  has had this result.
                format: date-time
                type: string
              startedAt:
                description: startedAt is when the timeout started. Time in which
                  the run was not evaluated moves it.
                format: date-time
                type: string
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
