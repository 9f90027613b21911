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
  name: maintenancecalendars.fleet.windlass.dev
spec:
  group: fleet.windlass.dev
  names:
    categories:
    - windlass
    kind: MaintenanceCalendar
    listKind: MaintenanceCalendarList
    plural: maintenancecalendars
    shortNames:
    - cal
    singular: maintenancecalendar
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.zone
      name: Zone
      type: string
    - jsonPath: .status.open
      name: Open
      type: string
    - jsonPath: .status.zones[0].closesAt
      name: Closes
      type: string
    - jsonPath: .status.zones[0].next[0].local
      name: Next-Window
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
          MaintenanceCalendar defines when machines may start: during its windows, except during its exclusions. It applies to the
          RolloutPolicies that name it and the clusters that it selects. An invalid calendar is closed.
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
              clusterSelector:
                description: |-
                  clusterSelector applies the calendar to matching WorkloadClusters of this namespace, in all policies. All calendars of a cluster
                  must be open.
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
              exclusions:
                description: exclusions are periods in which the calendar is closed,
                  even during a window.
                items:
                  description: CalendarExclusion is closed from each start of a recurrence
                    for a duration, or once.
                  properties:
                    duration:
                      description: duration is the length of each exclusion in elapsed
                        time, from 15m to 744h.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'exclusions[].duration: must be a duration from 15m
                          to 744h, for example 24h'
                        rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                          && duration(self) >= duration('15m') && duration(self) <=
                          duration('744h')
                    from:
                      description: 'from is the start: a time, or a date in the calendar''s
                        time zone.'
                      maxLength: 40
                      type: string
                      x-kubernetes-validations:
                      - message: 'exclusions[]: from and to must each be a date or
                          an RFC 3339 time, for example 2026-12-24 or 2026-12-24T18:00:00+01:00'
                        rule: self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)(T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9]))?$')
                    reason:
                      description: reason is shown to users, for example Christmas.
                      maxLength: 256
                      type: string
                    rrule:
                      description: rrule defines the start times as an RFC 5545 recurrence,
                        in the calendar's time zone.
                      maxLength: 2048
                      type: string
                      x-kubernetes-validations:
                      - message: 'rrule: must be an RFC 5545 rule that repeats daily
                          or less often, for example RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2'
                        rule: self.matches('(?i)(^|[:;\\n])FREQ=(DAILY|WEEKLY|MONTHLY|YEARLY)(;|[[:space:]]|$)')
                    schedule:
                      description: schedule is a cron expression for the start times,
                        in the calendar's time zone.
                      maxLength: 100
                      type: string
                      x-kubernetes-validations:
                      - message: 'schedule: macros are not supported; write 0 0 *
                          * 0 for @weekly'
                        rule: '!self.startsWith(''@'')'
                      - message: 'schedule: the time zone belongs in spec.timeZone;
                          write 0 2 * * 6'
                        rule: '!self.contains(''TZ='')'
                      - message: 'schedule: must have five fields: minute, hour, day,
                          month and weekday, for example 0 2 * * 6'
                        rule: self.startsWith('@') || self.contains('TZ=') || self.matches('^[^
                          ]+( +[^ ]+){4}$')
                      - message: 'schedule: the minute must be 0 to 59, for example
                          0, 0,30 or */15'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^(([0-5]?[0-9]-[0-5]?[0-9]|[*])(/0?[1-9]|/[1-5][0-9])?|[0-5]?[0-9])(,(([0-5]?[0-9]-[0-5]?[0-9]|[*])(/0?[1-9]|/[1-5][0-9])?|[0-5]?[0-9]))*
                          +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+$')
                      - message: 'schedule: the hour must be 0 to 23, for example
                          2, 22,23 or 0-5'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +((([01]?[0-9]|2[0-3])-([01]?[0-9]|2[0-3])|[*])(/0?[1-9]|/[1-5][0-9])?|([01]?[0-9]|2[0-3]))(,((([01]?[0-9]|2[0-3])-([01]?[0-9]|2[0-3])|[*])(/0?[1-9]|/[1-5][0-9])?|([01]?[0-9]|2[0-3])))*
                          +[^ ]+ +[^ ]+ +[^ ]+$')
                      - message: 'schedule: the day of the month must be 1 to 31,
                          without L and W, for example *, 1 or 1-7; for the last day
                          use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +[^ ]+ +(((0?[1-9]|[12][0-9]|3[01])-(0?[1-9]|[12][0-9]|3[01])|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|[12][0-9]|3[01]))(,(((0?[1-9]|[12][0-9]|3[01])-(0?[1-9]|[12][0-9]|3[01])|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|[12][0-9]|3[01])))*
                          +[^ ]+ +[^ ]+$')
                      - message: 'schedule: the month must be 1 to 12 or jan to dec,
                          for example *, 6 or jan-mar'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +[^ ]+ +[^ ]+ +(((0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))-(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))(,(((0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))-(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))))*
                          +[^ ]+$')
                      - message: 'schedule: the day of the week must be 0 to 6 or
                          sun to sat, without # and L, for example 0 or mon-fri, and
                          1-6,0 for 1-7; for the first Sunday use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +(((0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))-(0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))(,(((0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))-(0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))))*$')
                      - message: 'schedule: must not set both day fields, because
                          cron matches either of them; write * in one, or for the
                          first Sunday use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2'
                        rule: '!self.matches(''^[^ ]+ +[^ ]+ +([^* ]|[*][^ ])[^ ]*
                          +[^ ]+ +([^* ]|[*][^ ])[^ ]*$'')'
                      - message: 'schedule: no year has this date; write 0 2 28 2
                          *, or for the last day of a month use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2'
                        rule: '!self.matches(''^[^ ]+ +[^ ]+ +(3[01](-3[01])?(,3[01](-3[01])?)*
                          +(0?2|(?i:feb))|31(,31)* +(0?[2469]|11|(?i:feb|apr|jun|sep|nov))(,(0?[2469]|11|(?i:feb|apr|jun|sep|nov)))*)
                          +[^ ]+$'')'
                      - message: 'schedule: a range must not end before it starts;
                          write 22,23,0-5 for 22-5'
                        rule: self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r, int(r.split('-')[0])
                          <= int(r.split('-')[1]))
                      - message: 'schedule: a range of days or months must not end
                          before it starts; write sat,sun for sat-sun, and nov,dec,jan
                          for nov-jan'
                        rule: self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r,
                          'sun mon tue wed thu fri sat jan feb mar apr may jun jul
                          aug sep oct nov dec'.indexOf(r.substring(0, 3)) <= 'sun
                          mon tue wed thu fri sat jan feb mar apr may jun jul aug
                          sep oct nov dec'.indexOf(r.substring(4)))
                    to:
                      description: 'to is the end: a time (exclusive), or a date in
                        the calendar''s time zone (inclusive).'
                      maxLength: 40
                      type: string
                      x-kubernetes-validations:
                      - message: 'exclusions[]: from and to must each be a date or
                          an RFC 3339 time, for example 2026-12-24 or 2026-12-24T18:00:00+01:00'
                        rule: self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)(T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9]))?$')
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations:
                  - message: 'exclusions[]: exactly one of schedule, rrule, and from
                      with to is required, for example {from: 2026-12-24, to: 2026-12-26}'
                    rule: '[has(self.schedule), has(self.rrule), has(self.from) ||
                      has(self.to)].filter(given, given).size() == 1'
                  - message: 'exclusions[]: from and to are required together, for
                      example {from: 2026-12-24, to: 2026-12-26}'
                    rule: has(self.from) == has(self.to)
                  - fieldPath: .duration
                    message: 'exclusions[].duration: is required with schedule and
                      rrule, and not allowed without them, for example {schedule:
                      0 0 1 * *, duration: 24h}'
                    rule: has(self.duration) == (has(self.schedule) || has(self.rrule))
                  - fieldPath: .to
                    message: 'exclusions[]: from and to must both be dates, or both
                      be times'
                    rule: '!has(self.from) || !has(self.to) || !self.from.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)(T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9]))?$'')
                      || !self.to.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)(T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9]))?$'')
                      || (size(self.from) == 10) == (size(self.to) == 10)'
                  - fieldPath: .to
                    message: 'exclusions[].to: must not be before from; the same date
                      as from means that whole day'
                    rule: '!has(self.from) || !has(self.to) || !self.from.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)$'')
                      || !self.to.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)$'')
                      || self.from <= self.to'
                  - fieldPath: .to
                    message: 'exclusions[].to: must be later than from'
                    rule: '!has(self.from) || !has(self.to) || !self.from.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$'')
                      || !self.to.matches(''^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$'')
                      || timestamp(self.from) < timestamp(self.to)'
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              timeZone:
                description: timeZone is the region name of a time zone, such as Europe/Berlin.
                  Default UTC.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: 'spec.timeZone: must be UTC or a region of the IANA time
                    zone database, for example Europe/Berlin or America/New_York;
                    offsets and abbreviations do not follow daylight saving time'
                  rule: self.matches('^(UTC|Etc/UTC|(Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Brazil|Canada|Chile|Europe|Indian|Mexico|Pacific|US)(/[A-Z][A-Za-z_-]*){1,2})$')
              timeZoneFrom:
                description: |-
                  timeZoneFrom takes the zone from the annotation fleet.windlass.dev/time-zone of each Cluster, or else of its
                  ManagementCluster. It is read at planning. The calendar is closed for a cluster without a zone.
                enum:
                - Cluster
                type: string
              windows:
                description: windows are the periods in which the calendar is open,
                  except during exclusions. They may overlap.
                items:
                  description: CalendarWindow is open from each start of a recurrence
                    for a duration.
                  properties:
                    duration:
                      description: duration is the length of each window in elapsed
                        time, from 15m to 744h.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'windows[].duration: must be a duration from 15m
                          to 744h, for example 4h, 90m'
                        rule: self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$')
                          && duration(self) >= duration('15m') && duration(self) <=
                          duration('744h')
                    rrule:
                      description: rrule defines the start times as an RFC 5545 recurrence,
                        in the calendar's time zone.
                      maxLength: 2048
                      type: string
                      x-kubernetes-validations:
                      - message: 'rrule: must be an RFC 5545 rule that repeats daily
                          or less often, for example RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2'
                        rule: self.matches('(?i)(^|[:;\\n])FREQ=(DAILY|WEEKLY|MONTHLY|YEARLY)(;|[[:space:]]|$)')
                    schedule:
                      description: 'schedule is a cron expression for the start times,
                        in the calendar''s time zone: minute, hour, day, month and
                        weekday.'
                      maxLength: 100
                      type: string
                      x-kubernetes-validations:
                      - message: 'schedule: macros are not supported; write 0 0 *
                          * 0 for @weekly'
                        rule: '!self.startsWith(''@'')'
                      - message: 'schedule: the time zone belongs in spec.timeZone;
                          write 0 2 * * 6'
                        rule: '!self.contains(''TZ='')'
                      - message: 'schedule: must have five fields: minute, hour, day,
                          month and weekday, for example 0 2 * * 6'
                        rule: self.startsWith('@') || self.contains('TZ=') || self.matches('^[^
                          ]+( +[^ ]+){4}$')
                      - message: 'schedule: the minute must be 0 to 59, for example
                          0, 0,30 or */15'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^(([0-5]?[0-9]-[0-5]?[0-9]|[*])(/0?[1-9]|/[1-5][0-9])?|[0-5]?[0-9])(,(([0-5]?[0-9]-[0-5]?[0-9]|[*])(/0?[1-9]|/[1-5][0-9])?|[0-5]?[0-9]))*
                          +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+$')
                      - message: 'schedule: the hour must be 0 to 23, for example
                          2, 22,23 or 0-5'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +((([01]?[0-9]|2[0-3])-([01]?[0-9]|2[0-3])|[*])(/0?[1-9]|/[1-5][0-9])?|([01]?[0-9]|2[0-3]))(,((([01]?[0-9]|2[0-3])-([01]?[0-9]|2[0-3])|[*])(/0?[1-9]|/[1-5][0-9])?|([01]?[0-9]|2[0-3])))*
                          +[^ ]+ +[^ ]+ +[^ ]+$')
                      - message: 'schedule: the day of the month must be 1 to 31,
                          without L and W, for example *, 1 or 1-7; for the last day
                          use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +[^ ]+ +(((0?[1-9]|[12][0-9]|3[01])-(0?[1-9]|[12][0-9]|3[01])|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|[12][0-9]|3[01]))(,(((0?[1-9]|[12][0-9]|3[01])-(0?[1-9]|[12][0-9]|3[01])|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|[12][0-9]|3[01])))*
                          +[^ ]+ +[^ ]+$')
                      - message: 'schedule: the month must be 1 to 12 or jan to dec,
                          for example *, 6 or jan-mar'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +[^ ]+ +[^ ]+ +(((0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))-(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))(,(((0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))-(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))))*
                          +[^ ]+$')
                      - message: 'schedule: the day of the week must be 0 to 6 or
                          sun to sat, without # and L, for example 0 or mon-fri, and
                          1-6,0 for 1-7; for the first Sunday use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2'
                        rule: self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$')
                          || self.matches('^[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +(((0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))-(0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))(,(((0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))-(0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))))*$')
                      - message: 'schedule: must not set both day fields, because
                          cron matches either of them; write * in one, or for the
                          first Sunday use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2'
                        rule: '!self.matches(''^[^ ]+ +[^ ]+ +([^* ]|[*][^ ])[^ ]*
                          +[^ ]+ +([^* ]|[*][^ ])[^ ]*$'')'
                      - message: 'schedule: no year has this date; write 0 2 28 2
                          *, or for the last day of a month use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2'
                        rule: '!self.matches(''^[^ ]+ +[^ ]+ +(3[01](-3[01])?(,3[01](-3[01])?)*
                          +(0?2|(?i:feb))|31(,31)* +(0?[2469]|11|(?i:feb|apr|jun|sep|nov))(,(0?[2469]|11|(?i:feb|apr|jun|sep|nov)))*)
                          +[^ ]+$'')'
                      - message: 'schedule: a range must not end before it starts;
                          write 22,23,0-5 for 22-5'
                        rule: self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r, int(r.split('-')[0])
                          <= int(r.split('-')[1]))
                      - message: 'schedule: a range of days or months must not end
                          before it starts; write sat,sun for sat-sun, and nov,dec,jan
                          for nov-jan'
                        rule: self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r,
                          'sun mon tue wed thu fri sat jan feb mar apr may jun jul
                          aug sep oct nov dec'.indexOf(r.substring(0, 3)) <= 'sun
                          mon tue wed thu fri sat jan feb mar apr may jun jul aug
                          sep oct nov dec'.indexOf(r.substring(4)))
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations:
                  - message: 'windows[]: exactly one of schedule and rrule is required,
                      for example {schedule: 0 2 * * 6, duration: 4h}'
                    rule: has(self.schedule) != has(self.rrule)
                  - fieldPath: .duration
                    message: 'windows[].duration: is required, for example 4h'
                    reason: FieldValueRequired
                    rule: has(self.duration)
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - fieldPath: .timeZone
              message: 'spec.timeZone: cannot be combined with timeZoneFrom; omit
                both for UTC'
              reason: FieldValueForbidden
              rule: '!has(self.timeZone) || !has(self.timeZoneFrom)'
            - fieldPath: .windows
              message: 'spec.windows: is required, for example [{schedule: 0 2 * *
                6, duration: 4h}]'
              reason: FieldValueRequired
              rule: has(self.windows) && size(self.windows) > 0
            - fieldPath: .clusterSelector
              message: 'spec.clusterSelector: must not be empty, for example matchLabels:
                {tier: prod}; otherwise omit it'
              rule: '!has(self.clusterSelector) || (has(self.clusterSelector.matchLabels)
                && size(self.clusterSelector.matchLabels) > 0) || (has(self.clusterSelector.matchExpressions)
                && size(self.clusterSelector.matchExpressions) > 0)'
          status:
            description: status reports when the calendar is open.
            properties:
              conditions:
                description: conditions contains Ready, which reports whether the
                  calendar is valid. An invalid calendar is closed.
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
              observedGeneration:
                description: observedGeneration is the last generation that was reconciled.
                format: int64
                type: integer
              open:
                description: open is Open, Closed, or Partly if the calendar is open
                  in only some time zones.
                enum:
                - Open
                - Closed
                - Partly
                type: string
              until:
                description: until is the next change as an RFC 3339 time, or "act"
                  if there is none.
                maxLength: 32
                type: string
              zone:
                description: zone is the time zone, or how many there are, such as
                  "12 zones".
                maxLength: 64
                type: string
              zoneData:
                description: zoneData is the version of the time zone database in
                  use.
                maxLength: 128
                type: string
              zones:
                description: zones lists up to 40 time zones in which the calendar
                  is used, ordered by their next window.
                items:
                  description: CalendarZone reports when a calendar is open in one
                    time zone.
                  properties:
                    closesAt:
                      description: closesAt is the end of the current window. It is
                        absent if the calendar is closed or never closes.
                      format: date-time
                      type: string
                    next:
                      description: next lists up to 5 upcoming maintenance windows.
                      items:
                        description: CalendarOpening is one continuous maintenance
                          window.
                        properties:
                          closesAt:
                            description: closesAt is its exclusive end. It is absent
                              if the window never closes.
                            format: date-time
                            type: string
                          local:
                            description: local is the window in local time, such as
                              "Sat 2026-12-05 02:00 CET – 06:00 CET".
                            maxLength: 128
                            type: string
                          opensAt:
                            description: opensAt is the start of the window.
                            format: date-time
                            type: string
                        required:
                        - opensAt
                        type: object
                      maxItems: 5
                      type: array
                      x-kubernetes-list-type: atomic
                    open:
                      description: open is true during a maintenance window.
                      type: boolean
                    timeZone:
                      description: timeZone is the region name, or UTC.
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                  - timeZone
                  type: object
                maxItems: 40
                type: array
                x-kubernetes-list-map-keys:
                - timeZone
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
