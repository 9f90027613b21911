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
  name: rolloutactions.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: RolloutAction
    listKind: RolloutActionList
    plural: rolloutactions
    shortNames:
    - ra
    singular: rolloutaction
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.rollout
      name: Rollout
      type: string
    - jsonPath: .spec.verb
      name: Verb
      type: string
    - jsonPath: .status.result
      name: Result
      type: string
    - jsonPath: .status.message
      name: Message
      type: string
    - jsonPath: .spec.by
      name: By
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          RolloutAction is a request to a Rollout, such as to retry or skip clusters. The hub carries it out once and reports the result
          in the status. Expedite is a request to a RolloutPolicy instead, and applies until it expires or is deleted.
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
              by:
                description: by is the author, and must be the user name of the caller.
                maxLength: 256
                type: string
                x-kubernetes-validations:
                - message: 'spec.by: must be your own user name, as kubectl auth whoami
                    prints it'
                  rule: self.trim() != ''
              bypass:
                description: |-
                  bypass lists the restrictions that UpgradeNow ignores: Calendar, Freeze, Deferral (the cluster owner's request to wait),
                  Checks, Health (except for the quorum of etcd) or Obstacles (the reason KnownObstacle). Expedite can only bypass Calendar.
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
                x-kubernetes-validations:
                - message: 'spec.bypass: must not be empty, for example [Calendar];
                    omit it to bypass nothing'
                  rule: size(self) > 0
              clusters:
                description: |-
                  clusters lists the affected clusters, as <management cluster>/<namespace>/<name>. It is allowed only with Retry, Skip,
                  UpgradeNow and Rollback.
                items:
                  maxLength: 360
                  type: string
                  x-kubernetes-validations:
                  - message: 'spec.clusters: each must be <management cluster>/<namespace>/<name>,
                      for example mgmt-a/shop/eu-1'
                    rule: self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')
                maxItems: 500
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'spec.clusters: must not be empty, for example [mgmt-a/shop/eu-1]'
                  rule: size(self) > 0
              countAsVerified:
                description: |-
                  countAsVerified lets the version count as verified for follow.after, although this action overrides checks that have not passed.
                  Approvers of later policies see that. Only with Promote, Skip and UpgradeNow.
                type: boolean
              policy:
                description: policy is the name of the RolloutPolicy, in this namespace.
                  Only with Expedite.
                maxLength: 63
                type: string
                x-kubernetes-validations:
                - message: 'spec.policy: must be the name of a RolloutPolicy, for
                    example production'
                  rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
              reason:
                description: reason is shown to other users.
                maxLength: 1024
                type: string
                x-kubernetes-validations:
                - message: 'spec.reason: must not be empty, for example disk replaced'
                  rule: self.trim() != ''
              reference:
                description: reference identifies a related change request, commit
                  or incident.
                maxLength: 256
                type: string
                x-kubernetes-validations:
                - message: 'spec.reference: must not be empty, for example INC4711;
                    or omit it'
                  rule: self.trim() != ''
              releases:
                description: |-
                  releases are the versions to expedite. A version with images or snap revisions is followed by their fingerprint, which windlass expedite
                  looks up. Only with Expedite.
                items:
                  maxLength: 1024
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'spec.releases: must not be empty, for example [v1.36.5]'
                  rule: size(self) > 0
              rollout:
                description: rollout is the name of the Rollout, in this namespace.
                maxLength: 63
                type: string
                x-kubernetes-validations:
                - message: 'spec.rollout: must be the name of a Rollout, for example
                    k8s-1-33-7c2f1'
                  rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
              soak:
                description: soak is the longest that the canaries and each wave soak.
                  Only with Expedite.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'spec.soak: must be a duration from 1s to 72h, for example
                    30m'
                  rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                    && duration(self) >= duration('1s') && duration(self) <= duration('72h')
              until:
                description: |-
                  until is when UpgradeNow expires for clusters that have not started, at most 24 hours after the action was created. Default:
                  after 24h. Expedite requires it, and allows 72 hours.
                maxLength: 40
                type: string
                x-kubernetes-validations:
                - message: 'spec.until: must be an RFC 3339 time, for example 2026-12-01T06:00:00Z
                    or 2026-12-01T02:00:00+01:00'
                  rule: self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')
              verb:
                description: |-
                  verb is Retry (failed clusters), Skip (clusters), Resume (after a halt), Cancel, Promote (end the current soak), Restart (create
                  a new Rollout of the same target), UpgradeNow (upgrade clusters next), Rollback (undo the last upgrade of a cluster) or
                  Expedite (hasten releases of a policy).
                enum:
                - Retry
                - Skip
                - Resume
                - Cancel
                - Promote
                - Restart
                - UpgradeNow
                - Rollback
                - Expedite
                type: string
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .rollout
              message: 'spec.rollout: is required, for example k8s-1-33-7c2f1'
              reason: FieldValueRequired
              rule: has(self.rollout) || has(self.verb) && self.verb == 'Expedite'
            - fieldPath: .verb
              message: 'spec.verb: is required: Retry, Skip, Resume, Cancel, Promote,
                Restart, UpgradeNow, Rollback or Expedite'
              reason: FieldValueRequired
              rule: has(self.verb)
            - fieldPath: .by
              message: 'spec.by: is required: your own user name, as kubectl auth
                whoami prints it'
              reason: FieldValueRequired
              rule: has(self.by)
            - fieldPath: .reason
              message: 'spec.reason: is required, for example disk replaced'
              reason: FieldValueRequired
              rule: has(self.reason)
            - fieldPath: .clusters
              message: 'spec.clusters: is required with Retry, Skip and UpgradeNow,
                for example [mgmt-a/shop/eu-1]'
              reason: FieldValueRequired
              rule: '!has(self.verb) || !(self.verb in [''Retry'', ''Skip'', ''UpgradeNow''])
                || has(self.clusters)'
            - fieldPath: .clusters
              message: 'spec.clusters: must be one cluster with Rollback, for example
                [mgmt-a/shop/eu-1]'
              rule: '!has(self.verb) || self.verb != ''Rollback'' || has(self.clusters)
                && size(self.clusters) == 1'
            - fieldPath: .clusters
              message: 'spec.clusters: can only be set with Retry, Skip, UpgradeNow
                and Rollback: other verbs apply to the whole rollout'
              reason: FieldValueForbidden
              rule: '!has(self.verb) || self.verb in [''Retry'', ''Skip'', ''UpgradeNow'',
                ''Rollback''] || !has(self.clusters)'
            - fieldPath: .until
              message: 'spec.until: can only be set with UpgradeNow and Expedite'
              reason: FieldValueForbidden
              rule: '!has(self.verb) || self.verb in [''UpgradeNow'', ''Expedite'']
                || !has(self.until)'
            - fieldPath: .bypass
              message: 'spec.bypass: can only be set with UpgradeNow and Expedite'
              reason: FieldValueForbidden
              rule: '!has(self.verb) || self.verb in [''UpgradeNow'', ''Expedite'']
                || !has(self.bypass)'
            - fieldPath: .countAsVerified
              message: 'spec.countAsVerified: can only be set with Promote, Skip and
                UpgradeNow'
              reason: FieldValueForbidden
              rule: '!has(self.verb) || self.verb in [''Promote'', ''Skip'', ''UpgradeNow'']
                || !has(self.countAsVerified)'
            - fieldPath: .policy
              message: 'spec.policy: is required with Expedite, for example production,
                and cannot be set with other verbs'
              rule: '!has(self.verb) || (self.verb == ''Expedite'') == has(self.policy)'
            - fieldPath: .releases
              message: 'spec.releases: is required with Expedite, for example [v1.36.5],
                and cannot be set with other verbs'
              rule: '!has(self.verb) || (self.verb == ''Expedite'') == has(self.releases)'
            - fieldPath: .soak
              message: 'spec.soak: is required with Expedite, for example 30m, and
                cannot be set with other verbs'
              rule: '!has(self.verb) || (self.verb == ''Expedite'') == has(self.soak)'
            - fieldPath: .until
              message: 'spec.until: is required with Expedite, for example 2026-12-01T06:00:00Z'
              reason: FieldValueRequired
              rule: '!has(self.verb) || self.verb != ''Expedite'' || has(self.until)'
            - fieldPath: .rollout
              message: 'spec.rollout: cannot be set with Expedite; set spec.policy'
              reason: FieldValueForbidden
              rule: '!has(self.verb) || self.verb != ''Expedite'' || !has(self.rollout)'
            - fieldPath: .bypass
              message: 'spec.bypass: can only be [Calendar] with Expedite'
              rule: '!has(self.verb) || self.verb != ''Expedite'' || !has(self.bypass)
                || self.bypass.all(b, b == ''Calendar'')'
            - message: a RolloutAction cannot be changed, since it is applied once;
                create another one
              rule: (has(self.countAsVerified) && self.countAsVerified) == (has(oldSelf.countAsVerified)
                && oldSelf.countAsVerified) && has(self.rollout) == has(oldSelf.rollout)
                && (!has(self.rollout) || self.rollout == oldSelf.rollout) && has(self.verb)
                == has(oldSelf.verb) && (!has(self.verb) || self.verb == oldSelf.verb)
                && has(self.clusters) == has(oldSelf.clusters) && (!has(self.clusters)
                || self.clusters == oldSelf.clusters) && has(self.until) == has(oldSelf.until)
                && (!has(self.until) || self.until == oldSelf.until) && has(self.bypass)
                == has(oldSelf.bypass) && (!has(self.bypass) || self.bypass == oldSelf.bypass)
                && has(self.by) == has(oldSelf.by) && (!has(self.by) || self.by ==
                oldSelf.by) && has(self.reason) == has(oldSelf.reason) && (!has(self.reason)
                || self.reason == oldSelf.reason) && has(self.reference) == has(oldSelf.reference)
                && (!has(self.reference) || self.reference == oldSelf.reference) &&
                has(self.policy) == has(oldSelf.policy) && (!has(self.policy) || self.policy
                == oldSelf.policy) && has(self.releases) == has(oldSelf.releases)
                && (!has(self.releases) || self.releases == oldSelf.releases) && has(self.soak)
                == has(oldSelf.soak) && (!has(self.soak) || self.soak == oldSelf.soak)
          status:
            description: status is the result. It is absent until the action is carried
              out.
            properties:
              at:
                description: at is when it was carried out or refused.
                format: date-time
                type: string
              message:
                description: message describes the effect, or why there was none.
                maxLength: 1024
                type: string
              result:
                description: result reports whether the action was carried out.
                enum:
                - Done
                - Refused
                type: string
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.rollout
    served: true
    storage: true
    subresources:
      status: {}
