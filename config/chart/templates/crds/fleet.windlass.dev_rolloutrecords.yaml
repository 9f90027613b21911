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
  name: rolloutrecords.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: RolloutRecord
    listKind: RolloutRecordList
    plural: rolloutrecords
    shortNames:
    - rr
    singular: rolloutrecord
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.policy
      name: Policy
      type: string
    - jsonPath: .spec.version
      name: Version
      type: string
    - jsonPath: .spec.target
      name: Target
      type: string
    - jsonPath: .spec.phase
      name: Phase
      type: string
    - jsonPath: .spec.done
      name: Done
      type: integer
    - jsonPath: .spec.failed
      name: Failed
      type: integer
    - jsonPath: .spec.endedAt
      name: Ended
      type: string
    - jsonPath: .spec.part
      name: Part
      type: integer
    - jsonPath: .spec.parts
      name: Parts
      type: integer
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          RolloutRecord is the immutable audit record of an ended Rollout, and outlives it and its policy. One part describes the rollout,
          and each further part up to 50 clusters.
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
              actions:
                description: actions that were carried out on the rollout, the oldest
                  first; at most the last 50.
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
              approvals:
                description: approvals are the Approvals of the rollout that existed
                  when it ended, the oldest first; at most the last 100.
                items:
                  description: RecordedApproval is an Approval, as it was when the
                    rollout ended.
                  properties:
                    at:
                      description: at is when the Approval was created.
                      format: date-time
                      type: string
                    by:
                      description: by is the author of the Approval.
                      maxLength: 256
                      type: string
                    decision:
                      description: decision is the result of the review.
                      enum:
                      - Approved
                      - Rejected
                      type: string
                    name:
                      description: name of the Approval.
                      maxLength: 253
                      type: string
                    planDigest:
                      description: planDigest that the author saw.
                      maxLength: 128
                      type: string
                    reason:
                      description: reason that the author gave.
                      maxLength: 1024
                      type: string
                    reference:
                      description: reference identifies a related change request,
                        commit or incident.
                      maxLength: 256
                      type: string
                    used:
                      description: used means that it counted when a cluster started,
                        whatever has happened to it since.
                      type: boolean
                    valid:
                      description: 'valid is Counted, or why it did not count at the
                        end, such as Expired: the reason of its condition Valid.'
                      maxLength: 64
                      type: string
                    wave:
                      description: wave is the wave that was reviewed.
                      maxLength: 63
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              blocks:
                description: blocks are the last 10 blocks of its release that applied
                  during the rollout, the oldest first.
                items:
                  description: RecordedBlock is a period in which a VersionCatalog
                    has blocked a release. No decision reads it.
                  properties:
                    from:
                      description: from is when the hub saw the block appear. It is
                        absent if the block is older than the catalog, or than this
                        field.
                      format: date-time
                      type: string
                    reason:
                      description: reason is the first blockReason that was given
                        for it.
                      maxLength: 256
                      type: string
                    until:
                      description: until is absent while it lasts.
                      format: date-time
                      type: string
                    value:
                      description: value is the blocked value as NAME=VALUE. It is
                        absent if the whole version is blocked.
                      maxLength: 320
                      type: string
                    version:
                      description: version, as it is listed in spec.versions.
                      maxLength: 64
                      type: string
                  required:
                  - version
                  type: object
                maxItems: 10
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
              clusters:
                description: clusters in plan order. Clusters that were at the target
                  already are only counted, in plan.
                items:
                  description: RecordedCluster is the result for one cluster.
                  properties:
                    action:
                      description: action is the name of the last RolloutAction about
                        the cluster.
                      maxLength: 253
                      type: string
                    appliedAt:
                      description: appliedAt is when the hub saw the merged proposal
                        applied. startedAt is the start of its review.
                      format: date-time
                      type: string
                    attempts:
                      description: attempts is the highest number of attempts of any
                        machine.
                      format: int32
                      minimum: 0
                      type: integer
                    behindAtStart:
                      description: behindAtStart is like behindSince, but as of the
                        start of a minor upgrade.
                      format: date-time
                      type: string
                    behindSince:
                      description: behindSince is when it first lacked a patch, as
                        in the ClusterUpgrade.
                      format: date-time
                      type: string
                    branch:
                      description: branch on which the hub has proposed that change,
                        if the ClusterRepository has pushBranch.
                      maxLength: 255
                      type: string
                    bypass:
                      description: bypass lists the restrictions that an UpgradeNow
                        action lifted.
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
                      x-kubernetes-list-type: atomic
                    checks:
                      description: checks are the last results of its checks, including
                        those before its wave.
                      items:
                        description: RecordedCheck is the last result of a check.
                        properties:
                          at:
                            description: at is its point.
                            maxLength: 16
                            type: string
                          message:
                            description: message has the value or the cause.
                            maxLength: 160
                            type: string
                          name:
                            description: name of the Check.
                            maxLength: 63
                            type: string
                          result:
                            description: result is Passed, Failed or Unknown.
                            enum:
                            - Passed
                            - Failed
                            - Unknown
                            type: string
                        required:
                        - at
                        - name
                        - result
                        type: object
                      maxItems: 10
                      type: array
                      x-kubernetes-list-type: atomic
                    commit:
                      description: commit is the hash of the commit that gave it the
                        target.
                      maxLength: 64
                      type: string
                    endedAt:
                      description: endedAt is when its upgrade ended.
                      format: date-time
                      type: string
                    from:
                      description: from are the kubelet versions that its machines
                        had when it was planned, the oldest first.
                      items:
                        maxLength: 64
                        type: string
                      maxItems: 5
                      type: array
                      x-kubernetes-list-type: atomic
                    message:
                      description: message explains the reason.
                      maxLength: 512
                      type: string
                    name:
                      description: name of the cluster, as <management cluster>/<namespace>/<name>.
                      maxLength: 360
                      type: string
                    outsideWindow:
                      description: outsideWindow names any machines that were upgraded
                        outside a maintenance window, and the period.
                      maxLength: 512
                      type: string
                    reason:
                      description: reason of the result.
                      maxLength: 64
                      type: string
                    repository:
                      description: repository is the name of the ClusterRepository
                        that declares the cluster, if one does.
                      maxLength: 253
                      type: string
                    result:
                      description: result is Succeeded, Failed, Deferred, Ineligible,
                        Skipped or Removed, or else the cluster's last phase, such
                        as Pending.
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
                    start:
                      description: start is absent if the cluster did not start, or
                        if a hub without this field has started it.
                      properties:
                        approvals:
                          description: approvals are those that counted, one for each
                            user. A retry or a continuation adds further users.
                          items:
                            description: CountedApproval identifies an Approval that
                              has let a cluster start.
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
                                description: name of the Approval, which may no longer
                                  exist.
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
                          description: bypass lists the restrictions that an action
                            has lifted, at the start or later, such as Calendar.
                          items:
                            maxLength: 32
                            type: string
                          maxItems: 6
                          type: array
                          x-kubernetes-list-type: atomic
                        from:
                          description: from are the kubelet versions that its machines
                            had, the oldest first.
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
                            description: VariableChange is the change of a string
                              in the variables of a Cluster.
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
                                description: 'path of a string or an integer inside
                                  an object variable, such as image.name. Default:
                                  the whole variable.'
                                maxLength: 128
                                type: string
                              pool:
                                description: 'pool selects one override: the name
                                  of a pool in spec.topology.workers, or control-plane.
                                  Default: the variable of the Cluster.'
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
                    startedAt:
                      description: startedAt is the time of the first write to the
                        management cluster.
                      format: date-time
                      type: string
                    to:
                      description: to lists the kubelet versions at the end. It is
                        absent if the cluster did not start.
                      items:
                        maxLength: 64
                        type: string
                      maxItems: 5
                      type: array
                      x-kubernetes-list-type: atomic
                    uid:
                      description: uid of the Cluster. A new UID is a new cluster.
                      maxLength: 64
                      type: string
                    variables:
                      description: variables are the first planned changes of its
                        variables or of the image fields in its machine templates.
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
                    wave:
                      description: wave that it was in.
                      maxLength: 63
                      type: string
                    windows:
                      description: windows counts the periods in which its machines
                        started, as in the status of a ClusterUpgrade.
                      format: int32
                      minimum: 0
                      type: integer
                  required:
                  - name
                  type: object
                maxItems: 500
                type: array
                x-kubernetes-list-type: atomic
              createdAt:
                description: createdAt is when the Rollout was created.
                format: date-time
                type: string
              deferred:
                description: deferred counts the deferred clusters that were never
                  upgraded.
                format: int32
                minimum: 0
                type: integer
              digest:
                description: digest is the digest of the plan when the rollout ended.
                  An Approval applies to one digest.
                maxLength: 128
                type: string
              done:
                description: done counts clusters that succeeded.
                format: int32
                minimum: 0
                type: integer
              endedAt:
                description: endedAt is when it ended.
                format: date-time
                type: string
              episodes:
                description: episodes are the faults, reverts, holds, pauses and lags
                  of deleted clusters that the policy had stored when the rollout
                  ended.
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
              failed:
                description: failed counts clusters that failed.
                format: int32
                minimum: 0
                type: integer
              freezes:
                description: freezes lists the last 100 Freezes that covered clusters
                  during the rollout and still existed at its end, the oldest first.
                items:
                  description: RecordedFreeze is a Freeze, as it was when the rollout
                    ended.
                  properties:
                    by:
                      description: by is the author.
                      maxLength: 256
                      type: string
                    effect:
                      description: effect is NoNewMachines or NoNewClusters.
                      enum:
                      - NoNewMachines
                      - NoNewClusters
                      type: string
                    from:
                      description: from is the start time.
                      format: date-time
                      type: string
                    liftedBy:
                      description: liftedBy is the user who ended it early.
                      maxLength: 256
                      type: string
                    name:
                      description: name is the name of the Freeze, as <namespace>/<name>
                        if it is in the hub's own namespace.
                      maxLength: 320
                      type: string
                    reason:
                      description: reason that the author gave.
                      maxLength: 1024
                      type: string
                    reference:
                      description: reference identifies a related change request,
                        commit or incident.
                      maxLength: 256
                      type: string
                    scope:
                      description: scope summarizes the scope, such as "policies k8s-1-36".
                      maxLength: 128
                      type: string
                    until:
                      description: until is the actual or scheduled end. It is absent
                        if the Freeze had none.
                      format: date-time
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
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
              message:
                description: message explains the reason.
                maxLength: 1024
                type: string
              part:
                description: part is the number of this part, from 1.
                format: int32
                minimum: 1
                type: integer
              parts:
                description: parts is the number of parts of the record. Their names
                  end with their numbers.
                format: int32
                minimum: 1
                type: integer
              phase:
                description: phase of the rollout at the end.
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
                description: plan counts the clusters. It is absent if no plan was
                  committed.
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
              policy:
                description: policy is the name of the RolloutPolicy.
                maxLength: 253
                type: string
              policySpec:
                description: |-
                  policySpec is the spec of the policy when the rollout ended, as YAML. It is absent if the policy had been deleted; see
                  settings.
                maxLength: 262144
                type: string
              reason:
                description: reason of that phase.
                maxLength: 64
                type: string
              reference:
                description: reference of the change that the policy named.
                maxLength: 256
                type: string
              repair:
                description: repair is set if the Rollout was a rollback or a correction.
                  It names the node groups if only those got the target.
                maxLength: 512
                type: string
              requestedBy:
                description: requestedBy is the user who requested the change.
                maxLength: 256
                type: string
              rollout:
                description: rollout identifies the recorded Rollout, which may no
                  longer exist.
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
              settings:
                description: settings is the JSON that the digest covered.
                maxLength: 8192
                type: string
              startedAt:
                description: startedAt is when the first cluster started, if any did.
                format: date-time
                type: string
              target:
                description: target is in the format of the upgrade annotation, such
                  as channel=1.36-classic/stable.
                maxLength: 330
                type: string
              undoes:
                description: undoes is the name of the Rollout whose upgrade a rollback
                  undoes. It is absent for a correction.
                maxLength: 253
                type: string
              values:
                description: values lists what the rollout used from its release,
                  such as node images.
                items:
                  description: ReleaseValue is a name that belongs to a release and
                    cannot be derived from its version, such as the ID of a node image.
                  properties:
                    clusters:
                      description: 'clusters matches labels of WorkloadClusters. Default:
                        all clusters.'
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
                      description: name consists of letters and digits, such as image,
                        and is used in a policy as ${values.NAME}.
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
              version:
                description: version was the minimum kubelet version, such as v1.36.9.
                maxLength: 64
                type: string
              waves:
                description: waves in order, the canaries first, with their approvers.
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
                x-kubernetes-list-type: atomic
            required:
            - part
            - parts
            - rollout
            type: object
            x-kubernetes-validations:
            - message: a RolloutRecord is immutable
              rule: self == oldSelf
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.rollout.name
    served: true
    storage: true
    subresources: {}
