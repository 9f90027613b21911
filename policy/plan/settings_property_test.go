// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// smallInt draws small numbers, so that settings are often comparable.
func smallInt(t *rapid.T, label string) int { return rapid.IntRange(-1, 3).Draw(t, label) }

func hours(t *rapid.T, label string) time.Duration {
	return time.Duration(smallInt(t, label)) * time.Hour
}

// drawSettings draws arbitrary, possibly invalid, settings for two waves.
func drawSettings(t *rapid.T) plan.Settings {
	s := plan.Settings{
		ReserveBudget: rapid.Bool().Draw(t, "reserve"), AnyTime: rapid.Bool().Draw(t, "anyTime"),
		MaxUnknown: smallInt(t, "maxUnknown"), Grace: hours(t, "grace"), DeferralMax: hours(t, "deferral"),
		BeforeStart: rapid.SampledFrom([]string{"", "CatchUp", "Wait", "Fail", "x"}).Draw(t, "beforeStart"),
		CatchUpFor:  hours(t, "catchUp"),
		OnMovedHalt: rapid.Bool().Draw(t, "onMoved"), MachinesAtOnce: smallInt(t, "machines"), Priority: smallInt(t, "priority"),
		Order:              rapid.SampledFrom([]policy.Order{"", policy.ControlPlaneFirst, policy.WorkersOnly}).Draw(t, "order"),
		SingleControlPlane: rapid.SampledFrom([]string{"", "Refuse", "AllowMarked", "Allow", "x"}).Draw(t, "single"),
		RequestedBy:        rapid.SampledFrom([]string{"", "jane", "joe"}).Draw(t, "requestedBy"),

		AllowManagedTopology: rapid.Bool().Draw(t, "topology"),
	}
	for _, name := range []string{"a", "b"} {
		s.Waves = append(s.Waves, plan.WaveSettings{
			Name: name, MaxConcurrency: smallInt(t, "concurrency"), MaxFailures: smallInt(t, "failures"), Soak: hours(t, "soak"),
			Approvals: smallInt(t, "approvals"), Deadline: hours(t, "deadline"), DeadlineContinue: rapid.Bool().Draw(t, "continue"),
		})
	}
	for range rapid.IntRange(0, 3).Draw(t, "limits") {
		s.Limits = append(s.Limits, plan.LimitSettings{
			Label: rapid.SampledFrom([]string{"", "site"}).Draw(t, "label"), Max: smallInt(t, "max"),
		})
	}
	for range rapid.IntRange(0, 3).Draw(t, "calendars") {
		s.Calendars = append(s.Calendars, plan.CalendarSettings{
			Name: rapid.SampledFrom([]string{"x", "y"}).Draw(t, "calendar"),
			Hash: rapid.SampledFrom([]string{"", "1", "2"}).Draw(t, "hash"), BySelector: rapid.Bool().Draw(t, "bound"),
		})
	}
	return s
}

// knob holds the edits that restrict and widen one setting.
type knob struct {
	name          string
	slower, wider func(*plan.Settings)
}

// knobs apply to the settings that approved returns.
var knobs = []knob{
	{
		name:   "concurrency",
		slower: func(s *plan.Settings) { s.Waves[2].MaxConcurrency-- },
		wider:  func(s *plan.Settings) { s.Waves[2].MaxConcurrency++ },
	},
	{
		name:   "failures",
		slower: func(s *plan.Settings) { s.Waves[1].MaxFailures-- },
		wider:  func(s *plan.Settings) { s.Waves[1].MaxFailures++ },
	},
	{
		name:   "soak",
		slower: func(s *plan.Settings) { s.Waves[1].Soak++ },
		wider:  func(s *plan.Settings) { s.Waves[1].Soak-- },
	},
	{
		name:   "approvals",
		slower: func(s *plan.Settings) { s.Waves[0].Approvals++ },
		wider:  func(s *plan.Settings) { s.Waves[0].Approvals-- },
	},
	{
		name:   "deadline",
		slower: func(s *plan.Settings) { s.Waves[0].Deadline-- },
		wider:  func(s *plan.Settings) { s.Waves[0].Deadline++ },
	},
	{
		name:   "onDeadline",
		slower: func(s *plan.Settings) { s.Waves[1].DeadlineContinue = false },
		wider:  func(s *plan.Settings) { s.Waves[0].DeadlineContinue = true },
	},
	{
		name:   "limit",
		slower: func(s *plan.Settings) { s.Limits[0].Max-- },
		wider:  func(s *plan.Settings) { s.Limits[0].Max++ },
	},
	{
		name: "limits",
		slower: func(s *plan.Settings) {
			s.Limits = append(s.Limits, plan.LimitSettings{Label: fmt.Sprint("l", len(s.Limits)), Max: 7})
		},
		wider: func(s *plan.Settings) { s.Limits = slices.Delete(s.Limits, 1, 2) },
	},
	{
		name:   "budget",
		slower: func(s *plan.Settings) { s.ReserveBudget = true },
		wider:  func(s *plan.Settings) { s.ReserveBudget = false },
	},
	{
		name: "calendars",
		slower: func(s *plan.Settings) {
			s.Calendars = append(s.Calendars, plan.CalendarSettings{Name: fmt.Sprint("c", len(s.Calendars)), Hash: "9"})
		},
		wider: func(s *plan.Settings) { s.Calendars = slices.Delete(s.Calendars, 1, 2) },
	},
	{
		name:   "contents",
		slower: func(s *plan.Settings) { s.Calendars[0].Hash = "" },
		wider:  func(s *plan.Settings) { s.Calendars[0].Hash = "other" },
	},
	{
		name:   "reach",
		slower: func(s *plan.Settings) { s.Calendars[1].BySelector = false },
		wider:  func(s *plan.Settings) { s.Calendars[0].BySelector = true },
	},
	{
		name:   "maxUnknown",
		slower: func(s *plan.Settings) { s.MaxUnknown = 0 },
		wider:  func(s *plan.Settings) { s.MaxUnknown++ },
	},
	{
		name:   "grace",
		slower: func(s *plan.Settings) { s.Grace++ },
		wider:  func(s *plan.Settings) { s.Grace-- },
	},
	{
		name:   "beforeStart",
		slower: func(s *plan.Settings) { s.BeforeStart = "Wait" },
		wider:  func(s *plan.Settings) { s.BeforeStart = "?" },
	},
	{
		name:   "deferral",
		slower: func(s *plan.Settings) { s.DeferralMax++ },
		wider:  func(s *plan.Settings) { s.DeferralMax-- },
	},
	{
		name:   "catchUp",
		slower: func(s *plan.Settings) { s.CatchUpFor-- },
		wider:  func(s *plan.Settings) { s.CatchUpFor++ },
	},
	{
		name:   "onMoved",
		slower: func(s *plan.Settings) { s.OnMovedHalt = true },
		wider:  func(s *plan.Settings) { s.OnMovedHalt = false },
	},
	{
		name:   "machines",
		slower: func(s *plan.Settings) { s.MachinesAtOnce-- },
		wider:  func(s *plan.Settings) { s.MachinesAtOnce++ },
	},
	{
		name:   "single",
		slower: func(s *plan.Settings) { s.SingleControlPlane = "Refuse" },
		wider:  func(s *plan.Settings) { s.SingleControlPlane = "Allow" },
	},
	{
		name:   "topology",
		slower: func(s *plan.Settings) { s.AllowManagedTopology = false },
		wider:  func(s *plan.Settings) { s.AllowManagedTopology = true },
	},
	{
		name:   "priority",
		slower: func(s *plan.Settings) { s.Priority-- },
		wider:  func(s *plan.Settings) { s.Priority++ },
	},
}

// A wider setting is detected even if others are restricted at the same time.
func TestSlowerNeverWidensAndWiderAlwaysDoes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		now := approved()
		wider := rapid.IntRange(-1, len(knobs)-1).Draw(t, "wider")
		if wider >= 0 {
			knobs[wider].wider(&now)
		}
		for _, i := range rapid.SliceOfN(rapid.IntRange(0, len(knobs)-1), 0, 5).Draw(t, "slower") {
			// Do not revert the widened setting, or edit the same list twice.
			if wider >= 0 && (i == wider || knobs[i].name == "calendars" || knobs[i].name == "contents" || knobs[i].name == "reach" ||
				knobs[i].name == "limit" || knobs[i].name == "onDeadline" || knobs[i].name == "maxUnknown") {
				continue
			}
			knobs[i].slower(&now)
		}
		if got := plan.Widens(approved(), now); got != (wider >= 0) {
			t.Fatalf("Widens is %t: %v", got, plan.Wider(approved(), now))
		}
	})
}

// Coverage is reflexive and transitive. Two settings have the same digest exactly if they cover each other.
func TestCoverageIsAPartialOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := drawSettings(t)
		b, c := a, a
		mix(t, &b)
		mix(t, &c)
		if plan.Widens(a, a) {
			t.Fatalf("%v widens itself: %v", a, plan.Wider(a, a))
		}
		if !plan.Widens(a, b) && !plan.Widens(b, c) && plan.Widens(a, c) {
			t.Fatalf("a covers b and b covers c, and a does not cover c: %v\na %v\nb %v\nc %v", plan.Wider(a, c), a, b, c)
		}
		same := plan.Digest("uid", "h", a) == plan.Digest("uid", "h", b)
		if each := !plan.Widens(a, b) && !plan.Widens(b, a); same != each {
			t.Fatalf("one digest: %t, each covers the other: %t\na %v\nb %v", same, each, a, b)
		}
		text, err := plan.ParseSettings(b.Text())
		if err != nil || plan.Digest("uid", "h", text) != plan.Digest("uid", "h", b) {
			t.Fatalf("kept as text %s it is another (%v)", b.Text(), err)
		}
	})
}

// mix replaces a few of the settings with random values.
func mix(t *rapid.T, s *plan.Settings) {
	other := drawSettings(t)
	for _, i := range rapid.SliceOfN(rapid.IntRange(0, 9), 0, 3).Draw(t, "mix") {
		switch i {
		case 0:
			s.Waves = slices.Clone(other.Waves)
		case 1:
			s.Limits, s.ReserveBudget = other.Limits, other.ReserveBudget
		case 2:
			s.Calendars = other.Calendars
		case 3:
			s.AnyTime = other.AnyTime
		case 4:
			s.MaxUnknown, s.Grace = other.MaxUnknown, other.Grace
		case 5:
			s.BeforeStart, s.DeferralMax = other.BeforeStart, other.DeferralMax
		case 6:
			s.CatchUpFor = other.CatchUpFor
		case 7:
			s.Order, s.MachinesAtOnce, s.AllowManagedTopology = other.Order, other.MachinesAtOnce, other.AllowManagedTopology
		case 8:
			s.SingleControlPlane, s.Priority = other.SingleControlPlane, other.Priority
		case 9:
			s.RequestedBy, s.OnMovedHalt = other.RequestedBy, other.OnMovedHalt
		}
	}
}

func TestOrderOfLimitsAndCalendarsIsIrrelevant(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := drawSettings(t)
		b := a
		b.Limits = rapid.Permutation(a.Limits).Draw(t, "limits")
		b.Calendars = rapid.Permutation(a.Calendars).Draw(t, "calendars")
		if plan.Digest("uid", "h", a) != plan.Digest("uid", "h", b) || plan.Widens(a, b) {
			t.Fatalf("%v and %v are told apart: %v", a, b, plan.Wider(a, b))
		}
	})
}
