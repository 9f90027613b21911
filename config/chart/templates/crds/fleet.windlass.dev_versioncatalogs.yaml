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
  name: versioncatalogs.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: VersionCatalog
    listKind: VersionCatalogList
    plural: versioncatalogs
    shortNames:
    - vc
    singular: versioncatalog
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.source
      name: Source
      type: string
    - jsonPath: .status.versions[0].version
      name: Newest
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
        description: VersionCatalog lists the releases that RolloutPolicies of its
          namespace can follow.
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
              endOfLifeURL:
                description: endOfLifeURL is a product of endoflife.date, such as
                  https://endoflife.date/api/v1/products/kubernetes. It is read hourly.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: 'spec.endOfLifeURL: must be an http or https URL without
                    a user or a query, for example https://endoflife.date/api/v1/products/kubernetes'
                  rule: self.matches('^https?://[^@/?# ]+(/[^?# ]*)?$')
              keepValuesFor:
                description: |-
                  keepValuesFor is how long replaced values stay available to policies that follow the catalog. A policy installs them only while
                  values are replaced faster than they qualify. With 0s, replacing values always recalls them. Default: 720h.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'spec.keepValuesFor: must be a duration of up to 8760h,
                    for example 720h'
                  rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                    && duration(self) <= duration('8760h')
              minors:
                description: minors sets end-of-life dates, and overrides those of
                  endOfLifeURL.
                items:
                  description: CatalogMinor is the end of life of a minor version.
                    It is reported, and forces nothing.
                  properties:
                    endOfLife:
                      description: endOfLife is a date, such as 2026-10-27.
                      format: date
                      maxLength: 10
                      type: string
                    minor:
                      description: minor version, such as v1.34.
                      maxLength: 8
                      type: string
                      x-kubernetes-validations:
                      - message: 'minors[].minor: must be a minor version, for example
                          v1.34'
                        rule: self.matches('^v[1-9][0-9]{0,2}[.][0-9]{1,3}$')
                  required:
                  - endOfLife
                  - minor
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                maxItems: 100
                type: array
                x-kubernetes-list-map-keys:
                - minor
                x-kubernetes-list-type: map
              secretRef:
                description: secretRef names a Secret for a mirror of the source,
                  with the key url, and optionally token, headers and ca.crt. It replaces
                  url.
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
              source:
                description: 'source is read hourly: Kubernetes, RKE2, K3s or Snap.
                  Without it only versions counts.'
                enum:
                - Kubernetes
                - RKE2
                - K3s
                - Snap
                type: string
              url:
                description: url of a mirror of the source.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: 'spec.url: must be an http or https URL without a user
                    or a query, for example https://mirror.example.com/release'
                  rule: self.matches('^https?://[^@/?# ]+(/[^?# ]*)?$')
              versions:
                description: versions adds, blocks or accepts releases.
                items:
                  description: ListedVersion is a release that a user has listed.
                  properties:
                    accepted:
                      description: accepted allows it although the source has withdrawn
                        it, or a deleted catalog has blocked it. blocked takes precedence.
                      type: boolean
                    blockReason:
                      description: blockReason explains the latest block of the version
                        or of its values. Reports show it.
                      maxLength: 256
                      type: string
                    blocked:
                      description: blocked keeps policies from following it, and halts
                        its rollouts. A version without a build blocks all its builds.
                      type: boolean
                    blockedValues:
                      description: |-
                        blockedValues are current or replaced values, such as image=ami-0b7 or revisionAmd64=4200. No release with one of them starts,
                        and its rollouts halt.
                      items:
                        maxLength: 320
                        pattern: ^[A-Za-z][A-Za-z0-9]*=.+$
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                    values:
                      description: values of the release, such as its node images.
                        For each name, a cluster gets the first entry that matches
                        it.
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
                            description: name consists of letters and digits, such
                              as image, and is used in a policy as ${values.NAME}.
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
                    version:
                      description: version, such as v1.34.2.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: 'versions[].version: must be a full Kubernetes version,
                          for example v1.34.2'
                        rule: self.matches('^v[1-9][0-9]{0,2}[.][0-9]{1,3}[.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?$')
                  required:
                  - version
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                maxItems: 200
                type: array
                x-kubernetes-list-map-keys:
                - version
                x-kubernetes-list-type: map
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .url
              message: 'spec.url: requires source, which is the format of the mirror,
                for example source: Kubernetes'
              rule: has(self.source) || !has(self.url)
            - fieldPath: .secretRef
              message: 'spec.secretRef: requires source, which is the format of the
                mirror, for example source: Kubernetes'
              rule: has(self.source) || !has(self.secretRef)
            - fieldPath: .url
              message: 'spec.url: url and secretRef are mutually exclusive; put the
                address into the Secret, for example url: https://mirror.example.com/release'
              rule: '!has(self.url) || !has(self.secretRef)'
          status:
            description: status is the observed state.
            properties:
              blocks:
                description: blocks are the last 200 blocks, the oldest first, including
                  those that were removed.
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
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions contains Ready, which is True if the last
                  read of the versions succeeded.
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
              failures:
                description: failures counts the reads that have failed in a row.
                format: int32
                minimum: 0
                type: integer
              lastReadRequest:
                description: lastReadRequest is the value that the annotation fleet.windlass.dev/read-request
                  had at the last attempt to read the source.
                maxLength: 64
                type: string
              minors:
                description: minors has the end-of-life dates that were read from
                  endOfLifeURL.
                items:
                  description: CatalogMinor is the end of life of a minor version.
                    It is reported, and forces nothing.
                  properties:
                    endOfLife:
                      description: endOfLife is a date, such as 2026-10-27.
                      format: date
                      maxLength: 10
                      type: string
                    minor:
                      description: minor version, such as v1.34.
                      maxLength: 8
                      type: string
                      x-kubernetes-validations:
                      - message: 'minors[].minor: must be a minor version, for example
                          v1.34'
                        rule: self.matches('^v[1-9][0-9]{0,2}[.][0-9]{1,3}$')
                  required:
                  - endOfLife
                  - minor
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              nextReadAt:
                description: nextReadAt is when the sources are read again.
                format: date-time
                type: string
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
              readAt:
                description: readAt is when source was last read successfully.
                format: date-time
                type: string
              source:
                description: source from which the versions were read.
                enum:
                - Kubernetes
                - RKE2
                - K3s
                - Snap
                type: string
              versions:
                description: versions are all that were seen or are listed, the newest
                  first.
                items:
                  description: SeenVersion is a release and its age.
                  properties:
                    firstSeen:
                      description: firstSeen is when the hub first saw it.
                      format: date-time
                      type: string
                    history:
                      description: history has its values over the last spec.keepValuesFor,
                        the oldest first. The current ones come last.
                      items:
                        description: PublishedValues are the values that a version
                          had during one period.
                        properties:
                          replacedAt:
                            description: replacedAt is when it saw other values in
                              their place.
                            format: date-time
                            type: string
                          since:
                            description: since is when the hub first saw them.
                            format: date-time
                            type: string
                          values:
                            description: values are a copy of those in spec.versions,
                              where they were validated, or the revisions of a snap.
                            items:
                              description: PublishedValue is a ReleaseValue without
                                validation rules, whose cost would exceed the budget
                                of the CRD.
                              properties:
                                clusters:
                                  description: clusters matches labels of WorkloadClusters.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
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
                                  description: name of the value.
                                  maxLength: 63
                                  type: string
                                value:
                                  description: value, such as ami-0a1b2c3d.
                                  maxLength: 253
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - since
                        - values
                        type: object
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    offered:
                      description: offered is true if the source has it as the newest
                        release of its minor version, for at least one architecture.
                      type: boolean
                    published:
                      description: published is true if the source has had it, and
                        false if it is only listed.
                      type: boolean
                    revisions:
                      description: revisions has its snap revisions, such as revisionAmd64=4200,
                        the oldest first. The current ones come last.
                      items:
                        description: PublishedValues are the values that a version
                          had during one period.
                        properties:
                          replacedAt:
                            description: replacedAt is when it saw other values in
                              their place.
                            format: date-time
                            type: string
                          since:
                            description: since is when the hub first saw them.
                            format: date-time
                            type: string
                          values:
                            description: values are a copy of those in spec.versions,
                              where they were validated, or the revisions of a snap.
                            items:
                              description: PublishedValue is a ReleaseValue without
                                validation rules, whose cost would exceed the budget
                                of the CRD.
                              properties:
                                clusters:
                                  description: clusters matches labels of WorkloadClusters.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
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
                                  description: name of the value.
                                  maxLength: 63
                                  type: string
                                value:
                                  description: value, such as ami-0a1b2c3d.
                                  maxLength: 253
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - since
                        - values
                        type: object
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    values:
                      description: values has the age of its current values.
                      items:
                        description: SeenValue is the age of all entries of a release
                          that have one name.
                        properties:
                          fingerprint:
                            description: fingerprint is the name and a hash of its
                              entries.
                            maxLength: 64
                            type: string
                          since:
                            description: since is when the hub saw these entries replace
                              the previous ones.
                            format: date-time
                            type: string
                        required:
                        - fingerprint
                        - since
                        type: object
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                    version:
                      description: version, such as v1.34.2.
                      maxLength: 64
                      type: string
                    withdrawn:
                      description: withdrawn is true if the source went back to an
                        older release, and has not offered this one since.
                      type: boolean
                  required:
                  - firstSeen
                  - version
                  type: object
                maxItems: 600
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
