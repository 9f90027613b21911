// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Settings holds the values that an approval covers in addition to the plan. They control the speed, concurrency and schedule
// of a rollout, and can be edited while it runs. Pauses and Freezes are not included.
//
// Settings are stored as JSON (see Text). The zero value of any new field must be its most restrictive setting.
type Settings struct {
	// Waves are in rollout order, starting with the canaries.
	Waves []WaveSettings `json:"waves,omitempty"`
	// Trials has the soak and the approvals of the canaries if the plan has no wave for them, because trials still get these.
	Trials *TrialSettings `json:"trials,omitempty"`
	// Limits apply across all waves. Their order is irrelevant.
	Limits []LimitSettings `json:"limits,omitempty"`
	// ReserveBudget mirrors policy.Fleet.ReserveBudget.
	ReserveBudget bool `json:"reserveBudget,omitempty"`
	// AnyTime is true if the policy explicitly names no calendar. Calendars can still apply through their own selectors.
	AnyTime bool `json:"anyTime,omitempty"`
	// ByCluster is the sorted calendarsByCluster of the policy. Those that select a cluster are also in Calendars.
	ByCluster []string `json:"byCluster,omitempty"`
	// Regional is the same for those of its calendars that apply only to the clusters that they select.
	Regional []string `json:"regional,omitempty"`
	// PatchedBy is copied from the policy. The calendars of the policies that it names are in Calendars.
	PatchedBy []string `json:"patchedBy,omitempty"`
	// Calendars lists the calendars that apply to the rollout, in any order. A calendar with several time zones appears once.
	Calendars []CalendarSettings `json:"calendars,omitempty"`
	// CalendarChanges counts how often a calendar has ceased to apply to a cluster of a minor upgrade, and LastCalendarChange describes
	// the last time. Calendars does not show that while the calendar still applies to another cluster.
	CalendarChanges    int    `json:"calendarChanges,omitempty"`
	LastCalendarChange string `json:"lastCalendarChange,omitempty"`
	// MaxUnknown mirrors policy.Unreachable.MaxUnknown. A negative value means the MaxConcurrency of the wave.
	MaxUnknown int `json:"maxUnknown,omitempty"`
	// Grace mirrors policy.Unreachable.Grace.
	Grace time.Duration `json:"grace,omitempty"`
	// BeforeStart is the policy's unreachable.beforeStart: CatchUp (the default), Wait or Fail.
	BeforeStart string `json:"beforeStart,omitempty"`
	// DeferralMax is how long a cluster owner may defer an upgrade.
	DeferralMax time.Duration `json:"deferralMax,omitempty"`
	// CatchUpFor mirrors policy.Fleet.CatchUpFor. Zero means no limit.
	CatchUpFor time.Duration `json:"catchUpFor,omitempty"`
	// OnMovedHalt mirrors Target.OnMovedHalt.
	OnMovedHalt bool `json:"onMovedHalt,omitempty"`
	// Order is the order in which the node groups of a cluster are upgraded. It defaults to policy.ControlPlaneFirst.
	Order policy.Order `json:"order,omitempty"`
	// MachinesAtOnce is how many workers of one cluster are upgraded at once. Less than 1 counts as 1.
	MachinesAtOnce int `json:"machinesAtOnce,omitempty"`
	// SingleControlPlane is the policy's upgrade.singleControlPlane: Refuse (the default), AllowMarked or Allow.
	SingleControlPlane string `json:"singleControlPlane,omitempty"`
	// AllowManagedTopology mirrors Input.AllowManagedTopology.
	AllowManagedTopology bool `json:"allowManagedTopology,omitempty"`
	// Priority ranks the policies that select the same cluster.
	Priority int `json:"priority,omitempty"`
	// RequestedBy is the user who requested the change, if the policy names one. That user's approval does not count.
	RequestedBy string `json:"requestedBy,omitempty"`
	// Checks are the checks of the policy, in any order.
	Checks []CheckSettings `json:"checks,omitempty"`
}

// WaveSettings are the settings of one wave.
type WaveSettings struct {
	Name string `json:"name"`
	// MaxConcurrency and MaxFailures are counts. A MaxConcurrency under 1 counts as 1.
	MaxConcurrency int `json:"maxConcurrency,omitempty"`
	MaxFailures    int `json:"maxFailures,omitempty"`
	// Soak, Approvals, Deadline and DeadlineContinue mirror the fields of policy.Wave.
	Soak             time.Duration `json:"soak,omitempty"`
	Approvals        int           `json:"approvals,omitempty"`
	Deadline         time.Duration `json:"deadline,omitempty"`
	DeadlineContinue bool          `json:"deadlineContinue,omitempty"`
}

// TrialSettings mirror the fields of policy.Trials.
type TrialSettings struct {
	Soak      time.Duration `json:"soak,omitempty"`
	Approvals int           `json:"approvals,omitempty"`
}

// LimitSettings are the settings of one policy.Limit.
type LimitSettings struct {
	// Label is the key by whose values clusters are grouped. If it is empty, they are grouped by management cluster.
	Label string `json:"label,omitempty"`
	// Max is the maximum number of clusters in progress per group. Values below 1 count as 1.
	Max int `json:"max,omitempty"`
}

// CalendarSettings identifies a MaintenanceCalendar and its contents.
type CalendarSettings struct {
	Name string `json:"name"`
	// Hash is the ContentHash of the calendar, including its selector. It is empty if the calendar is missing or invalid, and therefore closed.
	Hash string `json:"hash,omitempty"`
	// BySelector is true if the calendar applies only through its own selector. Otherwise the policy names it, and it applies to all clusters.
	BySelector bool `json:"bound,omitempty"`
}

// SettingsOf extracts the settings from a Fleet. The caller adds the others: AnyTime, Calendars, BeforeStart, DeferralMax,
// Order, MachinesAtOnce, SingleControlPlane, AllowManagedTopology and Priority.
func SettingsOf(f policy.Fleet) Settings {
	s := Settings{
		ReserveBudget: f.ReserveBudget, MaxUnknown: f.Unreachable.MaxUnknown, Grace: f.Unreachable.Grace,
		CatchUpFor: f.CatchUpFor, OnMovedHalt: f.OnMovedHalt, RequestedBy: f.RequestedBy,
	}
	for _, w := range f.Waves {
		if w.CatchUp {
			continue // its limits are those of the last wave
		}
		s.Waves = append(s.Waves, WaveSettings{
			Name: w.Name, MaxConcurrency: w.MaxConcurrency, MaxFailures: w.MaxFailures, Soak: f.Expedite.Shorten(w.Soak), Approvals: w.Approvals,
			Deadline: w.Deadline, DeadlineContinue: w.DeadlineContinue,
		})
	}
	for _, l := range f.Limits {
		s.Limits = append(s.Limits, LimitSettings{Label: l.Label, Max: l.Max})
	}
	return s
}

// Digest returns the value with which an Approval identifies a plan and its settings. It is a full SHA-256, because a truncated
// hash would allow a search for colliding plans. Equivalent settings have the same digest. rollout is the UID of the Rollout,
// so that an Approval does not apply to a later Rollout with the same name.
func Digest(rollout, planHash string, s Settings) string {
	return hash("digest/v2", rollout, planHash, s.canonical())
}

// ContentHash identifies the contents of a calendar.
func ContentHash(contents ...any) string { return hash(contents...) }

// Covered returns the settings from which the digest of a rollout is computed. An approved rollout keeps the stored settings
// unless the current ones widen them, so that a restriction can be reverted without a new approval. In all other cases, Covered
// returns the current settings.
func Covered(stored, now Settings, approved bool) Settings {
	if approved && !Widens(stored, now) {
		return stored
	}
	return now
}

// Text encodes the settings as JSON, for ParseSettings.
func (s Settings) Text() string {
	// Encoding these types cannot fail.
	text, _ := json.Marshal(s)
	return string(text)
}

// ParseSettings decodes the output of Text. It rejects truncated input and unknown fields.
func ParseSettings(text string) (Settings, error) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	var s struct {
		Settings
		LateJoiners bool `json:"lateJoiners"` // written by storage format 1, and ignored
	}
	if err := decoder.Decode(&s); err != nil {
		return Settings{}, fmt.Errorf("reading the settings of a digest: %w", err)
	}
	if decoder.More() {
		return Settings{}, fmt.Errorf("reading the settings of a digest: %q has more than one", text)
	}
	return s.Settings, nil
}

// These are the values of BeforeStart and SingleControlPlane.
const (
	beforeStartCatchUp = "CatchUp"
	beforeStartWait    = "Wait"
	beforeStartFail    = "Fail"

	singleRefuse      = "Refuse"
	singleAllowMarked = "AllowMarked"
	singleAllow       = "Allow"
)

// canonical is the normal form of Settings, in which equivalent settings are equal. Digest hashes its JSON, so a change of
// a key or of their order lapses all approvals.
type canonical struct {
	Settings
	// MaxUnknowns has MaxUnknown for each wave.
	MaxUnknowns []int `json:"MaxUnknowns"`
}

func (s Settings) canonical() canonical {
	c := canonical{Settings: s, MaxUnknowns: make([]int, 0, len(s.Waves))}
	c.Waves = make([]WaveSettings, 0, len(s.Waves))
	for _, w := range s.Waves {
		w.MaxConcurrency, w.MaxFailures = max(1, w.MaxConcurrency), max(0, w.MaxFailures)
		w.Soak, w.Approvals, w.Deadline = max(0, w.Soak), max(0, w.Approvals), max(0, w.Deadline)
		w.DeadlineContinue = w.DeadlineContinue && w.Deadline > 0
		c.Waves = append(c.Waves, w)
		unknown := s.MaxUnknown
		if unknown < 0 {
			unknown = w.MaxConcurrency
		}
		c.MaxUnknowns = append(c.MaxUnknowns, unknown)
	}
	c.Limits, c.Calendars = strictestLimits(s.Limits), effectiveCalendars(s.Calendars)
	c.AnyTime = s.AnyTime && !hasPolicyCalendar(c.Calendars)
	c.Grace, c.DeferralMax, c.CatchUpFor = max(0, s.Grace), max(0, s.DeferralMax), max(0, s.CatchUpFor)
	c.BeforeStart = cmp.Or(s.BeforeStart, beforeStartCatchUp)
	c.Order = cmp.Or(s.Order, policy.ControlPlaneFirst)
	c.MachinesAtOnce, c.SingleControlPlane = max(1, s.MachinesAtOnce), cmp.Or(s.SingleControlPlane, singleRefuse)
	c.MaxUnknown, c.Checks = 0, sortedChecks(s.Checks)
	return c
}

// strictestLimits keeps the lowest limit for each label, since all must hold.
func strictestLimits(limits []LimitSettings) []LimitSettings {
	sorted := make([]LimitSettings, 0, len(limits))
	for _, l := range limits {
		sorted = append(sorted, LimitSettings{Label: l.Label, Max: max(1, l.Max)})
	}
	slices.SortFunc(sorted, func(a, b LimitSettings) int {
		return cmp.Or(cmp.Compare(a.Label, b.Label), cmp.Compare(a.Max, b.Max))
	})
	return slices.CompactFunc(sorted, func(a, b LimitSettings) bool { return a.Label == b.Label })
}

// effectiveCalendars returns the sorted calendars without redundant entries. All calendars must be open, so the stricter entry wins.
func effectiveCalendars(calendars []CalendarSettings) []CalendarSettings {
	sorted := append(make([]CalendarSettings, 0, len(calendars)), calendars...)
	slices.SortFunc(sorted, func(a, b CalendarSettings) int {
		// Calendars that select clusters sort before those that the policy names.
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Hash, b.Hash), policy.CompareBools(b.BySelector, a.BySelector))
	})
	sorted = slices.Compact(sorted)
	return slices.DeleteFunc(slices.Clone(sorted), func(c CalendarSettings) bool {
		return slices.ContainsFunc(sorted, func(other CalendarSettings) bool { return other != c && other.restricts(c) })
	})
}

// restricts reports whether c is closed whenever other is, for at least the same clusters.
func (c CalendarSettings) restricts(other CalendarSettings) bool {
	return c.Name == other.Name && (c.Hash == "" || c.Hash == other.Hash) && (!c.BySelector || other.BySelector)
}

// hasPolicyCalendar reports whether the policy names one of the calendars.
func hasPolicyCalendar(calendars []CalendarSettings) bool {
	return slices.ContainsFunc(calendars, func(c CalendarSettings) bool { return !c.BySelector })
}
