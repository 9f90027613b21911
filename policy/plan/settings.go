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

// Settings are what an approval covers besides the plan: everything that may be edited during a rollout and says how
// fast, how much at once and when it goes. Pauses and Freezes are not among them.
//
// They are stored as text (see Text). A field that is added later must mean the slowest setting where it is missing.
type Settings struct {
	// Waves in order, canaries first.
	Waves []WaveSettings `json:"waves,omitempty"`
	// Limits over all waves, in any order.
	Limits []LimitSettings `json:"limits,omitempty"`
	// ReserveBudget as in policy.Fleet.
	ReserveBudget bool `json:"reserveBudget,omitempty"`
	// AnyTime: the policy names no calendar, and says so. Calendars may still select clusters.
	AnyTime bool `json:"anyTime,omitempty"`
	// Calendars that apply to clusters of the rollout, in any order. One for several time zones counts once.
	Calendars []CalendarSettings `json:"calendars,omitempty"`
	// MaxUnknown as in policy.Unreachable: negative is MaxConcurrency of the wave.
	MaxUnknown int `json:"maxUnknown,omitempty"`
	// Grace as in policy.Unreachable.
	Grace time.Duration `json:"grace,omitempty"`
	// BeforeStart is CatchUp, Wait or Fail, as in the policy's unreachable.beforeStart; empty: CatchUp.
	BeforeStart string `json:"beforeStart,omitempty"`
	// DeferralMax is for how long the owner of a cluster may defer it.
	DeferralMax time.Duration `json:"deferralMax,omitempty"`
	// CatchUpFor as in policy.Fleet. Zero: without limit.
	CatchUpFor time.Duration `json:"catchUpFor,omitempty"`
	// OnMovedHalt as in Target.
	OnMovedHalt bool `json:"onMovedHalt,omitempty"`
	// Order of owners inside a cluster; empty: policy.ControlPlaneFirst.
	Order policy.Order `json:"order,omitempty"`
	// MachinesAtOnce is how many workers of one cluster are upgraded at once. Less than 1 counts as 1.
	MachinesAtOnce int `json:"machinesAtOnce,omitempty"`
	// SingleControlPlane is Refuse, AllowMarked or Allow, as in the policy's upgrade.singleControlPlane; empty: Refuse.
	SingleControlPlane string `json:"singleControlPlane,omitempty"`
	// AllowManagedTopology as in Input.
	AllowManagedTopology bool `json:"allowManagedTopology,omitempty"`
	// Priority among policies that select the same cluster.
	Priority int `json:"priority,omitempty"`
	// RequestedBy is who requested the change, whose own approval does not count. Empty: the policy does not say.
	RequestedBy string `json:"requestedBy,omitempty"`
	// Checks of the policy, in any order.
	Checks []CheckSettings `json:"checks,omitempty"`
}

// WaveSettings are the settings of one wave.
type WaveSettings struct {
	// Name of the wave.
	Name string `json:"name"`
	// MaxConcurrency and MaxFailures are counts. A MaxConcurrency under 1 counts as 1.
	MaxConcurrency int `json:"maxConcurrency,omitempty"`
	MaxFailures    int `json:"maxFailures,omitempty"`
	// Soak, Approvals, Deadline and DeadlineContinue as in policy.Wave.
	Soak             time.Duration `json:"soak,omitempty"`
	Approvals        int           `json:"approvals,omitempty"`
	Deadline         time.Duration `json:"deadline,omitempty"`
	DeadlineContinue bool          `json:"deadlineContinue,omitempty"`
}

// LimitSettings are the settings of one policy.Limit.
type LimitSettings struct {
	// Label whose values are the groups; empty: management clusters are.
	Label string `json:"label,omitempty"`
	// Max clusters in flight in one group. Under 1 counts as 1.
	Max int `json:"max,omitempty"`
}

// CalendarSettings are one MaintenanceCalendar.
type CalendarSettings struct {
	// Name of it.
	Name string `json:"name"`
	// Hash of its contents, including the selector (see ContentHash). Empty: it does not exist or cannot be read, so it is
	// closed.
	Hash string `json:"hash,omitempty"`
	// BySelector: it applies to the clusters that it selects itself. Otherwise the policy names it, and it applies to all.
	BySelector bool `json:"bound,omitempty"`
}

// SettingsOf are the settings in a Fleet. The caller adds the others: AnyTime, Calendars, BeforeStart, DeferralMax,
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
			Name: w.Name, MaxConcurrency: w.MaxConcurrency, MaxFailures: w.MaxFailures, Soak: w.Soak, Approvals: w.Approvals,
			Deadline: w.Deadline, DeadlineContinue: w.DeadlineContinue,
		})
	}
	for _, l := range f.Limits {
		s.Limits = append(s.Limits, LimitSettings{Label: l.Label, Max: l.Max})
	}
	return s
}

// Digest identifies the plan of a rollout and its settings in an Approval: a whole SHA-256, since people would look for two
// plans with the same shorter one. Settings that mean the same have the same digest. The rollout is its UID, so that an
// Approval of one counts for no later one that has its name.
func Digest(rollout, planHash string, s Settings) string {
	return hash("digest/v2", rollout, planHash, s.canonical())
}

// ContentHash identifies the contents of a calendar.
func ContentHash(contents ...any) string { return hash(contents...) }

// Covered are the settings that the digest of a rollout stands for from now on. While it is approved and nothing allows
// more than the stored ones, they stay, so that slower settings can be undone; otherwise they are the current ones.
func Covered(stored, now Settings, approved bool) Settings {
	if approved && !Widens(stored, now) {
		return stored
	}
	return now
}

// Text is the JSON of the settings, for ParseSettings.
func (s Settings) Text() string {
	// Encoding these types cannot fail.
	text, _ := json.Marshal(s)
	return string(text)
}

// ParseSettings reads Text. If it is cut off or has unknown fields, that is an error.
func ParseSettings(text string) (Settings, error) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	var s struct {
		Settings
		LateJoiners bool `json:"lateJoiners"` // of storage format 1; it has no effect
	}
	if err := decoder.Decode(&s); err != nil {
		return Settings{}, fmt.Errorf("reading the settings of a digest: %w", err)
	}
	if decoder.More() {
		return Settings{}, fmt.Errorf("reading the settings of a digest: %q has more than one", text)
	}
	return s.Settings, nil
}

// The values of BeforeStart and SingleControlPlane.
const (
	beforeStartCatchUp = "CatchUp"
	beforeStartWait    = "Wait"
	beforeStartFail    = "Fail"

	singleRefuse      = "Refuse"
	singleAllowMarked = "AllowMarked"
	singleAllow       = "Allow"
)

// canonical settings are equal if the settings mean the same.
type canonical struct {
	Settings
	// MaxUnknowns has MaxUnknown for each wave.
	MaxUnknowns []int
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
	c.Limits, c.Calendars = strictest(s.Limits), restricting(s.Calendars)
	c.AnyTime = s.AnyTime && !named(c.Calendars)
	c.Grace, c.DeferralMax, c.CatchUpFor = max(0, s.Grace), max(0, s.DeferralMax), max(0, s.CatchUpFor)
	c.BeforeStart = cmp.Or(s.BeforeStart, beforeStartCatchUp)
	c.Order = cmp.Or(s.Order, policy.ControlPlaneFirst)
	c.MachinesAtOnce, c.SingleControlPlane = max(1, s.MachinesAtOnce), cmp.Or(s.SingleControlPlane, singleRefuse)
	c.MaxUnknown, c.Checks = 0, sortedChecks(s.Checks)
	return c
}

// strictest keeps the lowest limit for each label, since all must hold.
func strictest(limits []LimitSettings) []LimitSettings {
	sorted := make([]LimitSettings, 0, len(limits))
	for _, l := range limits {
		sorted = append(sorted, LimitSettings{Label: l.Label, Max: max(1, l.Max)})
	}
	slices.SortFunc(sorted, func(a, b LimitSettings) int {
		return cmp.Or(cmp.Compare(a.Label, b.Label), cmp.Compare(a.Max, b.Max))
	})
	return slices.CompactFunc(sorted, func(a, b LimitSettings) bool { return a.Label == b.Label })
}

// restricting leaves out calendars that have no effect beside the others, since all must be open.
func restricting(calendars []CalendarSettings) []CalendarSettings {
	sorted := append(make([]CalendarSettings, 0, len(calendars)), calendars...)
	slices.SortFunc(sorted, func(a, b CalendarSettings) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Hash, b.Hash), cmp.Compare(a.order(), b.order()))
	})
	sorted = slices.Compact(sorted)
	return slices.DeleteFunc(slices.Clone(sorted), func(c CalendarSettings) bool {
		return slices.ContainsFunc(sorted, func(other CalendarSettings) bool { return other != c && other.restricts(c) })
	})
}

// order sorts calendars that select clusters before those that the policy names.
func (c CalendarSettings) order() int {
	if c.BySelector {
		return 0
	}
	return 1
}

// restricts: it is closed whenever the other one is, for the same clusters.
func (c CalendarSettings) restricts(other CalendarSettings) bool {
	return c.Name == other.Name && (c.Hash == "" || c.Hash == other.Hash) && (!c.BySelector || other.BySelector)
}

// named: the policy names a calendar.
func named(calendars []CalendarSettings) bool {
	return slices.ContainsFunc(calendars, func(c CalendarSettings) bool { return !c.BySelector })
}
