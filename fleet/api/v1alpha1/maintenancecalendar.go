// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// MaintenanceCalendar defines when machines may start: during its windows, except during its exclusions. It applies to the
// RolloutPolicies that name it and the clusters that it selects. An invalid calendar is closed.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=cal,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Zone",type=string,JSONPath=`.status.zone`
// +kubebuilder:printcolumn:name="Open",type=string,JSONPath=`.status.open`
// +kubebuilder:printcolumn:name="Closes",type=string,JSONPath=`.status.zones[0].closesAt`
// +kubebuilder:printcolumn:name="Next-Window",type=string,JSONPath=`.status.zones[0].next[0].local`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type MaintenanceCalendar struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is the desired state.
	// +required
	Spec MaintenanceCalendarSpec `json:"spec"`
	// status reports when the calendar is open.
	// +optional
	Status MaintenanceCalendarStatus `json:"status,omitempty,omitzero"`
}

// MaintenanceCalendarList is a list of MaintenanceCalendars.
//
// +kubebuilder:object:root=true
type MaintenanceCalendarList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []MaintenanceCalendar `json:"items"`
}

// TimeZoneFrom is the source of a calendar's time zone.
// +kubebuilder:validation:Enum=Cluster
type TimeZoneFrom string

// TimeZoneFromCluster takes the zone of each cluster, so that 02:00 is its local time everywhere.
const TimeZoneFromCluster TimeZoneFrom = "Cluster"

// MaintenanceCalendarSpec defines maintenance windows and exclusions.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.timeZone) || !has(self.timeZoneFrom)`,message="spec.timeZone: cannot be combined with timeZoneFrom; omit both for UTC",fieldPath=".timeZone",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`has(self.windows) && size(self.windows) > 0`,message="spec.windows: is required, for example [{schedule: 0 2 * * 6, duration: 4h}]",fieldPath=".windows",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.clusterSelector) || (has(self.clusterSelector.matchLabels) && size(self.clusterSelector.matchLabels) > 0) || (has(self.clusterSelector.matchExpressions) && size(self.clusterSelector.matchExpressions) > 0)`,message="spec.clusterSelector: must not be empty, for example matchLabels: {tier: prod}; otherwise omit it",fieldPath=".clusterSelector"
type MaintenanceCalendarSpec struct {
	// timeZone is the region name of a time zone, such as Europe/Berlin. Default UTC.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^(UTC|Etc/UTC|(Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Brazil|Canada|Chile|Europe|Indian|Mexico|Pacific|US)(/[A-Z][A-Za-z_-]*){1,2})$')`,message="spec.timeZone: must be UTC or a region of the IANA time zone database, for example Europe/Berlin or America/New_York; offsets and abbreviations do not follow daylight saving time"
	TimeZone *string `json:"timeZone,omitempty"`
	// timeZoneFrom takes the zone from the annotation fleet.windlass.dev/time-zone of each Cluster, or else of its
	// ManagementCluster. It is read at planning. The calendar is closed for a cluster without a zone.
	// +optional
	TimeZoneFrom TimeZoneFrom `json:"timeZoneFrom,omitempty"`
	// windows are the periods in which the calendar is open, except during exclusions. They may overlap.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Windows []CalendarWindow `json:"windows,omitempty"`
	// exclusions are periods in which the calendar is closed, even during a window.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Exclusions []CalendarExclusion `json:"exclusions,omitempty"`
	// clusterSelector applies the calendar to matching WorkloadClusters of this namespace, in all policies. All calendars of a cluster
	// must be open.
	// +optional
	ClusterSelector *metav1.LabelSelector `json:"clusterSelector,omitempty"`

	// Unknown lists the paths of unknown fields found during decoding. Such a calendar is closed.
	Unknown []string `json:"-"`
}

// Schedule is a cron expression of five fields, in the time zone of its calendar.
//
// +kubebuilder:validation:MaxLength=100
// +kubebuilder:validation:XValidation:rule=`!self.startsWith('@')`,message="schedule: macros are not supported; write 0 0 * * 0 for @weekly"
// +kubebuilder:validation:XValidation:rule=`!self.contains('TZ=')`,message="schedule: the time zone belongs in spec.timeZone; write 0 2 * * 6"
// +kubebuilder:validation:XValidation:rule=`self.startsWith('@') || self.contains('TZ=') || self.matches('^[^ ]+( +[^ ]+){4}$')`,message="schedule: must have five fields: minute, hour, day, month and weekday, for example 0 2 * * 6"
// +kubebuilder:validation:XValidation:rule=`self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$') || self.matches('^(([0-5]?[0-9]-[0-5]?[0-9]|[*])(/0?[1-9]|/[1-5][0-9])?|[0-5]?[0-9])(,(([0-5]?[0-9]-[0-5]?[0-9]|[*])(/0?[1-9]|/[1-5][0-9])?|[0-5]?[0-9]))* +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+$')`,message="schedule: the minute must be 0 to 59, for example 0, 0,30 or */15"
// +kubebuilder:validation:XValidation:rule=`self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$') || self.matches('^[^ ]+ +((([01]?[0-9]|2[0-3])-([01]?[0-9]|2[0-3])|[*])(/0?[1-9]|/[1-5][0-9])?|([01]?[0-9]|2[0-3]))(,((([01]?[0-9]|2[0-3])-([01]?[0-9]|2[0-3])|[*])(/0?[1-9]|/[1-5][0-9])?|([01]?[0-9]|2[0-3])))* +[^ ]+ +[^ ]+ +[^ ]+$')`,message="schedule: the hour must be 0 to 23, for example 2, 22,23 or 0-5"
// +kubebuilder:validation:XValidation:rule=`self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$') || self.matches('^[^ ]+ +[^ ]+ +(((0?[1-9]|[12][0-9]|3[01])-(0?[1-9]|[12][0-9]|3[01])|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|[12][0-9]|3[01]))(,(((0?[1-9]|[12][0-9]|3[01])-(0?[1-9]|[12][0-9]|3[01])|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|[12][0-9]|3[01])))* +[^ ]+ +[^ ]+$')`,message="schedule: the day of the month must be 1 to 31, without L and W, for example *, 1 or 1-7; for the last day use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2"
// +kubebuilder:validation:XValidation:rule=`self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$') || self.matches('^[^ ]+ +[^ ]+ +[^ ]+ +(((0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))-(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))(,(((0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))-(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))))* +[^ ]+$')`,message="schedule: the month must be 1 to 12 or jan to dec, for example *, 6 or jan-mar"
// +kubebuilder:validation:XValidation:rule=`self.contains('TZ=') || !self.matches('^[^ ]+( +[^ ]+){4}$') || self.matches('^[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +(((0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))-(0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))(,(((0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))-(0?[0-6]|(?i:sun|mon|tue|wed|thu|fri|sat))|[*])(/0?[1-9]|/[1-5][0-9])?|(0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))))*$')`,message="schedule: the day of the week must be 0 to 6 or sun to sat, without # and L, for example 0 or mon-fri, and 1-6,0 for 1-7; for the first Sunday use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2"
// +kubebuilder:validation:XValidation:rule=`!self.matches('^[^ ]+ +[^ ]+ +([^* ]|[*][^ ])[^ ]* +[^ ]+ +([^* ]|[*][^ ])[^ ]*$')`,message="schedule: must not set both day fields, because cron matches either of them; write * in one, or for the first Sunday use rrule: RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2"
// +kubebuilder:validation:XValidation:rule=`!self.matches('^[^ ]+ +[^ ]+ +(3[01](-3[01])?(,3[01](-3[01])?)* +(0?2|(?i:feb))|31(,31)* +(0?[2469]|11|(?i:feb|apr|jun|sep|nov))(,(0?[2469]|11|(?i:feb|apr|jun|sep|nov)))*) +[^ ]+$')`,message="schedule: no year has this date; write 0 2 28 2 *, or for the last day of a month use rrule: RRULE:FREQ=MONTHLY;BYMONTHDAY=-1;BYHOUR=2"
// +kubebuilder:validation:XValidation:rule=`self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r, int(r.split('-')[0]) <= int(r.split('-')[1]))`,message="schedule: a range must not end before it starts; write 22,23,0-5 for 22-5"
// +kubebuilder:validation:XValidation:rule=`self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r, 'sun mon tue wed thu fri sat jan feb mar apr may jun jul aug sep oct nov dec'.indexOf(r.substring(0, 3)) <= 'sun mon tue wed thu fri sat jan feb mar apr may jun jul aug sep oct nov dec'.indexOf(r.substring(4)))`,message="schedule: a range of days or months must not end before it starts; write sat,sun for sat-sun, and nov,dec,jan for nov-jan"
type Schedule string

// RRule is an RFC 5545 recurrence rule, with optional DTSTART, EXDATE and RDATE lines.
//
// +kubebuilder:validation:MaxLength=2048
// +kubebuilder:validation:XValidation:rule=`self.matches('(?i)(^|[:;\\n])FREQ=(DAILY|WEEKLY|MONTHLY|YEARLY)(;|[[:space:]]|$)')`,message="rrule: must be an RFC 5545 rule that repeats daily or less often, for example RRULE:FREQ=MONTHLY;BYDAY=1SU;BYHOUR=2"
type RRule string

// CalendarWindow is open from each start of a recurrence for a duration.
//
// +kubebuilder:validation:XValidation:rule=`has(self.schedule) != has(self.rrule)`,message="windows[]: exactly one of schedule and rrule is required, for example {schedule: 0 2 * * 6, duration: 4h}"
// +kubebuilder:validation:XValidation:rule=`has(self.duration)`,message="windows[].duration: is required, for example 4h",fieldPath=".duration",reason=FieldValueRequired
type CalendarWindow struct {
	// schedule is a cron expression for the start times, in the calendar's time zone: minute, hour, day, month and weekday.
	// +optional
	Schedule *Schedule `json:"schedule,omitempty"`
	// rrule defines the start times as an RFC 5545 recurrence, in the calendar's time zone.
	// +optional
	RRule *RRule `json:"rrule,omitempty"`
	// duration is the length of each window in elapsed time, from 15m to 744h.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('15m') && duration(self) <= duration('744h')`,message="windows[].duration: must be a duration from 15m to 744h, for example 4h, 90m"
	Duration *metav1.Duration `json:"duration,omitempty"`
}

// CalendarMoment is an RFC 3339 time or a local date.
//
// +kubebuilder:validation:MaxLength=40
// +kubebuilder:validation:XValidation:rule=`self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)(T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9]))?$')`,message="exclusions[]: from and to must each be a date or an RFC 3339 time, for example 2026-12-24 or 2026-12-24T18:00:00+01:00"
type CalendarMoment string

// CalendarExclusion is closed from each start of a recurrence for a duration, or once.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.schedule), has(self.rrule), has(self.from) || has(self.to)].filter(given, given).size() == 1`,message="exclusions[]: exactly one of schedule, rrule, and from with to is required, for example {from: 2026-12-24, to: 2026-12-26}"
// +kubebuilder:validation:XValidation:rule=`has(self.from) == has(self.to)`,message="exclusions[]: from and to are required together, for example {from: 2026-12-24, to: 2026-12-26}"
// +kubebuilder:validation:XValidation:rule=`has(self.duration) == (has(self.schedule) || has(self.rrule))`,message="exclusions[].duration: is required with schedule and rrule, and not allowed without them, for example {schedule: 0 0 1 * *, duration: 24h}",fieldPath=".duration"
// +kubebuilder:validation:XValidation:rule=`!has(self.from) || !has(self.to) || !self.from.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)(T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9]))?$') || !self.to.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)(T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9]))?$') || (size(self.from) == 10) == (size(self.to) == 10)`,message="exclusions[]: from and to must both be dates, or both be times",fieldPath=".to"
// +kubebuilder:validation:XValidation:rule=`!has(self.from) || !has(self.to) || !self.from.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)$') || !self.to.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)$') || self.from <= self.to`,message="exclusions[].to: must not be before from; the same date as from means that whole day",fieldPath=".to"
// +kubebuilder:validation:XValidation:rule=`!has(self.from) || !has(self.to) || !self.from.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') || !self.to.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') || timestamp(self.from) < timestamp(self.to)`,message="exclusions[].to: must be later than from",fieldPath=".to"
type CalendarExclusion struct {
	// schedule is a cron expression for the start times, in the calendar's time zone.
	// +optional
	Schedule *Schedule `json:"schedule,omitempty"`
	// rrule defines the start times as an RFC 5545 recurrence, in the calendar's time zone.
	// +optional
	RRule *RRule `json:"rrule,omitempty"`
	// duration is the length of each exclusion in elapsed time, from 15m to 744h.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('15m') && duration(self) <= duration('744h')`,message="exclusions[].duration: must be a duration from 15m to 744h, for example 24h"
	Duration *metav1.Duration `json:"duration,omitempty"`
	// from is the start: a time, or a date in the calendar's time zone.
	// +optional
	From *CalendarMoment `json:"from,omitempty"`
	// to is the end: a time (exclusive), or a date in the calendar's time zone (inclusive).
	// +optional
	To *CalendarMoment `json:"to,omitempty"`
	// reason is shown to users, for example Christmas.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reason string `json:"reason,omitempty"`
}

// CalendarOpen reports whether a calendar is open.
// +kubebuilder:validation:Enum=Open;Closed;Partly
type CalendarOpen string

// The states of a calendar.
const (
	// CalendarIsOpen means that the calendar is open in every time zone in which it is used.
	CalendarIsOpen CalendarOpen = "Open"
	// CalendarIsClosed means that the calendar is closed in every time zone, or is invalid.
	CalendarIsClosed CalendarOpen = "Closed"
	// CalendarIsPartlyOpen means that the calendar is open in only some time zones.
	CalendarIsPartlyOpen CalendarOpen = "Partly"
)

// MaintenanceCalendarStatus reports when a calendar is open.
type MaintenanceCalendarStatus struct {
	// conditions contains Ready, which reports whether the calendar is valid. An invalid calendar is closed.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// open is Open, Closed, or Partly if the calendar is open in only some time zones.
	// +optional
	Open CalendarOpen `json:"open,omitempty"`
	// until is the next change as an RFC 3339 time, or "act" if there is none.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Until string `json:"until,omitempty"`
	// zone is the time zone, or how many there are, such as "12 zones".
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Zone string `json:"zone,omitempty"`
	// zones lists up to 40 time zones in which the calendar is used, ordered by their next window.
	// +optional
	// +listType=map
	// +listMapKey=timeZone
	// +kubebuilder:validation:MaxItems=40
	Zones []CalendarZone `json:"zones,omitempty"`
	// zoneData is the version of the time zone database in use.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	ZoneData string `json:"zoneData,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// CalendarZone reports when a calendar is open in one time zone.
type CalendarZone struct {
	// timeZone is the region name, or UTC.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone"`
	// open is true during a maintenance window.
	// +optional
	Open bool `json:"open,omitempty"`
	// closesAt is the end of the current window. It is absent if the calendar is closed or never closes.
	// +optional
	ClosesAt *metav1.Time `json:"closesAt,omitempty"`
	// next lists up to 5 upcoming maintenance windows.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	Next []CalendarOpening `json:"next,omitempty"`
}

// CalendarOpening is one continuous maintenance window.
type CalendarOpening struct {
	// opensAt is the start of the window.
	// +required
	OpensAt metav1.Time `json:"opensAt"`
	// closesAt is its exclusive end. It is absent if the window never closes.
	// +optional
	ClosesAt *metav1.Time `json:"closesAt,omitempty"`
	// local is the window in local time, such as "Sat 2026-12-05 02:00 CET – 06:00 CET".
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Local string `json:"local,omitempty"`
}
