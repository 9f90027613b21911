---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
    fleet.windlass.dev/revision: "3"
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
      name: CP
      type: string
    - jsonPath: .status.summary.workers
      name: Workers
      type: string
    - jsonPath: .status.summary.tries
      name: Tries
      type: string
    - jsonPath: .status.reason
      name: Why
      type: string
    - jsonPath: .status.until
      name: Until
      type: string
    - jsonPath: .status.currentMachine
      name: Machine
      type: string
    - jsonPath: .status.lastError
      name: Last-Error
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ClusterUpgrade is one workload cluster in one Rollout, made at planning time so that the plan can be read before
          anything starts. Its spec is written by the rollout controller only, its status by the upgrade controller only.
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
            description: spec is frozen but for intent, notAfter, windowEnd, hold,
              predicted and what people asked for.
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
              canary:
                description: 'canary: it is one of the canaries.'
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
                description: 'clusterAPI: Cluster API replaces the machines; absent:
                  they are upgraded in place.'
                properties:
                  clusterClass:
                    description: |-
                      clusterClass is the ClusterClass to move to in the same write, in the namespace of the old one: node images often belong to
                      a class. For clusters without a ClusterClass there are templates. Default: the class stays.
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: 'target.clusterAPI.clusterClass: must be the name of
                        a ClusterClass, for example quick-start-v2'
                      rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                  templates:
                    description: |-
                      templates are the machine templates to move to in the same write, in clusters without a ClusterClass: node images belong to
                      them. Default: the templates stay.
                    properties:
                      controlPlane:
                        description: 'controlPlane is the template of control plane
                          machines, such as ubuntu-${version}. Default: it stays.'
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.clusterAPI.templates.controlPlane: must
                            be the name of a machine template, for example ubuntu-v1.34.2
                            or ''ubuntu-${version}'''
                          rule: self.replace('${version}', 'v1').matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                      workers:
                        description: 'workers is the template of the machines of every
                          MachineDeployment, such as ubuntu-${version}. Default: each
                          keeps its own.'
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: 'target.clusterAPI.templates.workers: must be the
                            name of a machine template, for example ubuntu-v1.34.2
                            or ''ubuntu-${version}'''
                          rule: self.replace('${version}', 'v1').matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                    type: object
                    x-kubernetes-validations:
                    - message: 'target.clusterAPI.templates: must name a template
                        for controlPlane, workers or both, for example {workers: ''ubuntu-${version}''};
                        leave it out to keep the templates'
                      rule: has(self.controlPlane) || has(self.workers)
                type: object
              from:
                description: from are the kubelet versions that its machines had at
                  planning, the oldest first; at most 5.
                items:
                  maxLength: 64
                  type: string
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              hold:
                description: |-
                  hold says why no machine begins, of a cluster that has begun and whose intent is Hold, and of one that would begin now
                  but for a reason of its own; else it is absent.
                properties:
                  freeze:
                    description: freeze is the name of the Freeze that causes the
                      wait, as <namespace>/<name> if it is in another namespace.
                    maxLength: 317
                    type: string
                  message:
                    description: message says it in words.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is one of the words that docs/status.md explains.
                    maxLength: 64
                    minLength: 1
                    type: string
                  since:
                    description: since is when the wait for this reason began.
                    format: date-time
                    type: string
                  until:
                    description: until is when the wait is over or looked at next;
                      absent where only an act of a person ends it.
                    format: date-time
                    type: string
                required:
                - reason
                type: object
              ineligible:
                description: 'ineligible says why the target does not suit the cluster;
                  absent: it does. Nothing is ever written to such a cluster.'
                properties:
                  message:
                    description: message says it in words.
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
                description: 'intent: Wait, Run, Hold or Withdraw.'
                enum:
                - Wait
                - Run
                - Hold
                - Withdraw
                type: string
              managementCluster:
                description: managementCluster is the name of its ManagementCluster.
                maxLength: 40
                minLength: 1
                type: string
              notAfter:
                description: 'notAfter is when the permission to begin machines ends;
                  absent: not bounded by the rollout.'
                format: date-time
                type: string
              notAfterFor:
                description: |-
                  notAfterFor is the role of the machines that notAfter was worked out for, which may take longer or shorter than others: no
                  machine of another role begins before notAfter is worked out for it. Absent: of no role, where there is a notAfter.
                enum:
                - ControlPlane
                - Workers
                type: string
              owners:
                description: owners in the order in which they are upgraded, with
                  the target resolved for each.
                items:
                  description: UpgradeOwner is an owner and the target resolved for
                    it.
                  properties:
                    kind:
                      description: kind of the owner.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: name of the owner.
                      maxLength: 253
                      minLength: 1
                      type: string
                    role:
                      description: role of its machines.
                      enum:
                      - ControlPlane
                      - Workers
                      type: string
                    target:
                      description: target as the annotation carries it, such as channel=1.33-classic/stable.
                      maxLength: 300
                      minLength: 1
                      type: string
                    version:
                      description: 'version is what done means: a kubelet of this
                        minor and not older.'
                      maxLength: 32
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
              position:
                description: position in the plan, from 0.
                format: int32
                minimum: 0
                type: integer
              predicted:
                description: 'predicted says when the cluster will probably be upgraded;
                  absent: that cannot be told.'
                properties:
                  endAt:
                    description: endAt is when its last machine will probably be proven.
                    format: date-time
                    type: string
                  startAt:
                    description: startAt is when its first machine will probably begin.
                    format: date-time
                    type: string
                  window:
                    description: |-
                      window that it will begin in, in the cluster's local time, such as "Sat 2026-12-05 02:00 CET – 06:00 CET"; absent where
                      no calendar restricts it.
                    maxLength: 128
                    type: string
                type: object
              retries:
                description: retries counts how often people had the cluster tried
                  again after it failed. Each gives it new attempts.
                format: int32
                minimum: 0
                type: integer
              rollout:
                description: rollout that this belongs to.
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
                description: skip is true where a person left the cluster out.
                type: boolean
              timeZone:
                description: 'timeZone of the cluster as it was at planning, for calendars
                  that take the cluster''s; absent: it had none.'
                maxLength: 64
                type: string
              upgrade:
                description: upgrade settings of the policy, with every default filled
                  in.
                properties:
                  beforeStart:
                    description: 'beforeStart says what becomes of the cluster where
                      it cannot be seen when its turn comes. Absent: CatchUp.'
                    enum:
                    - CatchUp
                    - Wait
                    - Fail
                    type: string
                  deferralMax:
                    description: 'deferralMax is how long the request of the cluster''s
                      owner to wait is honoured. Absent: 168h; 0s: it is not.'
                    type: string
                  drain:
                    description: 'drain of each node before its machine is refreshed.
                      Absent: nodes are not drained.'
                    properties:
                      timeout:
                        description: timeout of the drain of one node; after it the
                          attempt on its machine has failed. Default 10m.
                        maxLength: 32
                        type: string
                        x-kubernetes-validations:
                        - message: 'upgrade.drain.timeout: must be a duration from
                            1s to 24h, for example 10m'
                          rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                            && duration(self) >= duration('1s') && duration(self)
                            <= duration('24h')
                    type: object
                  machine:
                    description: machine says how one machine is tried.
                    properties:
                      backoff:
                        description: backoff before the next attempt.
                        type: string
                      expected:
                        description: 'expected is how long a machine takes as long
                          as nothing was measured. Absent: timeout.'
                        type: string
                      maxAttempts:
                        description: maxAttempts after which the machine is quarantined.
                        format: int32
                        maximum: 10
                        minimum: 1
                        type: integer
                      timeout:
                        description: timeout of one attempt.
                        type: string
                    required:
                    - backoff
                    - maxAttempts
                    - timeout
                    type: object
                  managedTopology:
                    description: 'managedTopology says whether a cluster with a ClusterClass
                      is upgraded. Absent: Refuse.'
                    enum:
                    - Refuse
                    - Allow
                    type: string
                  maxConcurrentMachines:
                    description: maxConcurrentMachines bounds the workers in flight.
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                  order:
                    description: order of the owners.
                    enum:
                    - ControlPlaneFirst
                    - ControlPlaneOnly
                    - WorkersOnly
                    type: string
                  progressDeadline:
                    description: 'progressDeadline is how long the cluster may go
                      on without a machine that ends. Absent: no deadline.'
                    type: string
                  refreshedAfter:
                    description: 'refreshedAfter makes a machine whose last proven
                      refresh ended before it not done. Absent: no machine.'
                    format: date-time
                    type: string
                  singleControlPlane:
                    description: singleControlPlane says whether a cluster with one
                      or two control plane machines is upgraded.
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
                description: urgent is set where a person had the cluster upgraded
                  next, whatever its wave.
                properties:
                  bypass:
                    description: bypass is what the cluster does not wait for.
                    items:
                      description: Bypass is what UpgradeNow does not wait for.
                      enum:
                      - Calendar
                      - Freeze
                      - Deferral
                      type: string
                    maxItems: 3
                    type: array
                    x-kubernetes-list-type: set
                  until:
                    description: until is when that ends, where the cluster has not
                      begun.
                    format: date-time
                    type: string
                required:
                - until
                type: object
              wave:
                description: wave that the plan gave it to.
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
            - message: a ClusterUpgrade's spec never changes but for intent, notAfter,
                notAfterFor, windowEnd, hold, predicted, retries, skip, urgent and
                action
              rule: self.rollout == oldSelf.rollout && self.workloadCluster == oldSelf.workloadCluster
                && self.managementCluster == oldSelf.managementCluster && self.cluster
                == oldSelf.cluster && self.wave == oldSelf.wave && self.canary ==
                oldSelf.canary && self.position == oldSelf.position && self.upgrade
                == oldSelf.upgrade && has(self.ineligible) == has(oldSelf.ineligible)
                && (!has(self.ineligible) || self.ineligible == oldSelf.ineligible)
                && has(self.owners) == has(oldSelf.owners) && (!has(self.owners) ||
                self.owners == oldSelf.owners) && has(self.timeZone) == has(oldSelf.timeZone)
                && (!has(self.timeZone) || self.timeZone == oldSelf.timeZone) && has(self.from)
                == has(oldSelf.from) && (!has(self.from) || self.from == oldSelf.from)
                && has(self.clusterAPI) == has(oldSelf.clusterAPI) && (!has(self.clusterAPI)
                || self.clusterAPI == oldSelf.clusterAPI)
          status:
            description: status is how far the cluster is.
            properties:
              attempts:
                description: attempts of the machine that was tried most often.
                format: int32
                minimum: 0
                type: integer
              blockedSeconds:
                description: |-
                  blockedSeconds is for how long no machine could begin for a reason that is the cluster's own, while the rollout allowed
                  work. After ten minutes the cluster is deferred. The stretch that began at blockedSince is not in it yet.
                format: int64
                minimum: 0
                type: integer
              blockedSince:
                description: 'blockedSince is since when that has been so without
                  a break; absent: it is not so now.'
                format: date-time
                type: string
              claimed:
                description: 'claimed: this upgrade holds the cluster (law 2).'
                type: boolean
              conditions:
                description: 'conditions: Ready, Reconciling, Stalled, as kstatus
                  reads them.'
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
                  currentMachine is the machine in flight, the one that failed, or else the one that is next or not proven. Where only a
                  machine is missing it is the owner that lacks it, such as MachineDeployment/pool-a.
                maxLength: 253
                type: string
              currentWindow:
                description: |-
                  currentWindow is since when machines have begun in the window that is open now; absent: none has begun in it, or none is
                  open.
                format: date-time
                type: string
              deferredSince:
                description: |-
                  deferredSince is since when the request of the cluster's owner to wait (defer-until, hold) is honoured, which is done
                  for at most deferral.max; absent: there is none, or its wave is not open.
                format: date-time
                type: string
              endedAt:
                description: endedAt is when the upgrade ended.
                format: date-time
                type: string
              lastError:
                description: lastError is the last error of a machine, in the words
                  of k8sd.
                maxLength: 1024
                type: string
              lastProgressAt:
                description: lastProgressAt is when a machine last ended.
                format: date-time
                type: string
              machines:
                description: machines, at most 50, unfinished ones first.
                items:
                  description: MachineProgress is how far a machine is.
                  properties:
                    architecture:
                      description: architecture that its node reports.
                      maxLength: 32
                      type: string
                    attempts:
                      description: 'attempts so far, as far as they were seen: at
                        least one for a machine that was upgraded.'
                      format: int32
                      minimum: 0
                      type: integer
                    endedAt:
                      description: endedAt is when it was proven or given up.
                      format: date-time
                      type: string
                    grant:
                      description: 'grant is deprecated: only a hub of storage format
                        1 writes it.'
                      properties:
                        at:
                          description: at is the time of the last upgrade request.
                          format: date-time
                          type: string
                        attempts:
                          description: attempts that started since the first request.
                          format: int32
                          minimum: 0
                          type: integer
                        blindSince:
                          description: blindSince is when the request was removed
                            while no change ID was visible.
                          format: date-time
                          type: string
                        changeIDs:
                          description: changeIDs of snapd that were seen since the
                            first request, the last 8.
                          items:
                            maxLength: 256
                            type: string
                          maxItems: 8
                          type: array
                          x-kubernetes-list-type: atomic
                        failedAt:
                          description: failedAt is when the request of at failed.
                          format: date-time
                          type: string
                        failures:
                          description: failures since the first request.
                          format: int32
                          minimum: 0
                          type: integer
                        from:
                          description: from is the kubelet version before the first
                            attempt.
                          maxLength: 64
                          type: string
                        lastError:
                          description: lastError is the last error that was reported.
                          maxLength: 1024
                          type: string
                        put:
                          description: put is the number of attempts that started
                            since at.
                          format: int32
                          minimum: 0
                          type: integer
                        seen:
                          description: seen reports that the request was observed
                            on the machine.
                          type: boolean
                      required:
                      - at
                      type: object
                    kubelet:
                      description: kubelet version that its node reports.
                      maxLength: 64
                      type: string
                    lastError:
                      description: lastError in the words of k8sd.
                      maxLength: 1024
                      type: string
                    name:
                      description: name of the Machine.
                      maxLength: 253
                      minLength: 1
                      type: string
                    owner:
                      description: owner is the name of its owner.
                      maxLength: 253
                      type: string
                    release:
                      description: release that it was last refreshed to.
                      maxLength: 512
                      type: string
                    startedAt:
                      description: startedAt is when its first attempt began.
                      format: date-time
                      type: string
                    state:
                      description: state of the annotation protocol on it.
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
                description: message says it in words.
                maxLength: 1024
                type: string
              observedGeneration:
                description: observedGeneration is the generation that this status
                  is about.
                format: int64
                type: integer
              owners:
                description: owners and how far each is.
                items:
                  description: OwnerProgress is how far an owner is.
                  properties:
                    clearedAt:
                      description: |-
                        clearedAt is when no machine of it carried a release, where refreshedAfter asks that each is refreshed again: one that
                        carries its target since then was.
                      format: date-time
                      type: string
                    done:
                      description: 'done machines: proven at the target.'
                      format: int32
                      minimum: 0
                      type: integer
                    grantedAt:
                      description: grantedAt is when its target was last handed to
                        it.
                      format: date-time
                      type: string
                    kind:
                      description: kind of the owner.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: name of the owner.
                      maxLength: 253
                      minLength: 1
                      type: string
                    phase:
                      description: phase of the owner, in the words of a ClusterUpgrade's.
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
                      description: previousRelease is the release that the owner carried
                        before it was retired.
                      maxLength: 512
                      type: string
                    role:
                      description: role of its machines.
                      enum:
                      - ControlPlane
                      - Workers
                      type: string
                    total:
                      description: total machines.
                      format: int32
                      minimum: 0
                      type: integer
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
                description: provenSince is since when every read found every machine
                  proven; success needs two reads.
                format: date-time
                type: string
              reason:
                description: reason of the phase or of the wait in it, one of the
                  documented ones.
                maxLength: 64
                type: string
              retries:
                description: 'retries is how many of spec.retries were taken up: an
                  end that was reached before the last one no longer counts.'
                format: int32
                minimum: 0
                type: integer
              rewrites:
                description: |-
                  rewrites counts how often something was written again to the cluster that somebody else had taken off or changed. After
                  three times it is left, and the reason is ChangedByOther.
                format: int32
                minimum: 0
                type: integer
              runSeconds:
                description: |-
                  runSeconds is how long work on the cluster was allowed since a machine last ended, or since the cluster was begun: no
                  hold, not past notAfter, not paused, its management cluster reachable. The stretch that began at runningSince is not in
                  it yet. See progressDeadline.
                format: int64
                minimum: 0
                type: integer
              runningSince:
                description: 'runningSince is since when work has been allowed without
                  a break; absent: it is not allowed now.'
                format: date-time
                type: string
              settled:
                description: 'settled: nothing of this upgrade is left on the member.'
                type: boolean
              since:
                description: since is when this reason began.
                format: date-time
                type: string
              startedAt:
                description: startedAt is when something was first written to the
                  member.
                format: date-time
                type: string
              stopped:
                description: stopped means that the intent is not Run, and the hub
                  has seen that no further machine can start.
                type: boolean
              summary:
                description: summary is for tables.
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
                  workers:
                    description: workers is done and total of the workers, such as
                      0/5.
                    maxLength: 32
                    type: string
                type: object
              until:
                description: |-
                  until is when it is over or looked at next: an instant in RFC 3339, "act" where nothing moves until a person does, or
                  "event" where another event ends it. Absent: it is over.
                maxLength: 32
                type: string
              versions:
                description: versions of the kubelet that its proven machines reached,
                  per architecture.
                items:
                  description: ProvenVersion is a kubelet version that machines of
                    one architecture were proven at.
                  properties:
                    architecture:
                      description: architecture as the node reports it, such as amd64.
                      maxLength: 32
                      minLength: 1
                      type: string
                    version:
                      description: version of the kubelet, such as v1.33.9.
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
                description: windows counts the windows in which machines of the cluster
                  began.
                format: int32
                minimum: 0
                type: integer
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
