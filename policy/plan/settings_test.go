// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// approved returns settings in which every value can be both restricted and widened.
func approved() plan.Settings {
	return plan.Settings{
		Waves: []plan.WaveSettings{
			{Name: "canaries", MaxConcurrency: 1, Soak: time.Hour, Approvals: 1, Deadline: 2 * time.Hour},
			{
				Name: "early", MaxConcurrency: 4, MaxFailures: 2, Soak: time.Hour, Approvals: 1, Deadline: 8 * time.Hour,
				DeadlineContinue: true,
			},
			{Name: "rest", MaxConcurrency: 6, MaxFailures: 2},
		},
		Limits:        []plan.LimitSettings{{Max: 3}, {Label: "example.com/site", Max: 2}},
		ReserveBudget: true,
		Calendars: []plan.CalendarSettings{
			{Name: "eu-nights", Hash: "aaaa"}, {Name: "site-freeze", Hash: "bbbb", BySelector: true},
		},
		MaxUnknown: 2, Grace: 10 * time.Minute, DeferralMax: 24 * time.Hour, CatchUpFor: 720 * time.Hour, OnMovedHalt: true,
		MachinesAtOnce: 2, SingleControlPlane: "AllowMarked", Priority: 5, RequestedBy: "jane",
	}
}

func TestWiderReportsEditsThatInvalidateAnApproval(t *testing.T) {
	anyTime := func(s *plan.Settings) { s.Calendars, s.AnyTime = nil, true }
	for name, tc := range map[string]struct {
		// covered modifies the approved settings, and edit the current ones.
		covered, edit func(*plan.Settings)
		// wider holds the expected messages. If there are none, the approval remains valid.
		wider []string
	}{
		"nothing changed": {edit: func(*plan.Settings) {}},
		"fewer at once":   {edit: func(s *plan.Settings) { s.Waves[2].MaxConcurrency = 5 }},
		"more at once": {
			edit:  func(s *plan.Settings) { s.Waves[1].MaxConcurrency = 5 },
			wider: []string{"wave early: maxConcurrency 5, was 4"},
		},
		"a concurrency of 0 counts as 1": {edit: func(s *plan.Settings) { s.Waves[0].MaxConcurrency = 0 }},
		"fewer failures":                 {edit: func(s *plan.Settings) { s.Waves[1].MaxFailures = 1 }},
		"more failures": {
			edit:  func(s *plan.Settings) { s.Waves[1].MaxFailures = 3 },
			wider: []string{"wave early: maxFailures 3, was 2"},
		},
		"a longer soak": {edit: func(s *plan.Settings) { s.Waves[1].Soak = 2 * time.Hour }},
		"a shorter soak": {
			edit:  func(s *plan.Settings) { s.Waves[1].Soak = time.Minute },
			wider: []string{"wave early: soakDuration 1m, was 1h"},
		},
		"more approvals": {edit: func(s *plan.Settings) { s.Waves[1].Approvals = 2 }},
		"no approval": {
			edit:  func(s *plan.Settings) { s.Waves[1].Approvals = 0 },
			wider: []string{"wave early: 0 approvals, was 1"},
		},
		"an earlier deadline that halts": {edit: func(s *plan.Settings) { s.Waves[0].Deadline = time.Hour }},
		"a deadline that halts":          {edit: func(s *plan.Settings) { s.Waves[2].Deadline = time.Hour }},
		"a later deadline that halts": {
			edit:  func(s *plan.Settings) { s.Waves[0].Deadline = 3 * time.Hour },
			wider: []string{"wave canaries: deadline 3h (Halt), was 2h (Halt)"},
		},
		"no deadline": {
			edit:  func(s *plan.Settings) { s.Waves[0].Deadline = 0 },
			wider: []string{"wave canaries: deadline none, was 2h (Halt)"},
		},
		"a deadline that halts and no longer continues": {
			edit: func(s *plan.Settings) { s.Waves[1].DeadlineContinue = false },
		},
		"a deadline that continues and no longer halts": {
			edit:  func(s *plan.Settings) { s.Waves[0].DeadlineContinue = true },
			wider: []string{"wave canaries: deadline 2h (Continue), was 2h (Halt)"},
		},
		"an earlier deadline that continues": {
			edit:  func(s *plan.Settings) { s.Waves[1].Deadline = time.Hour },
			wider: []string{"wave early: deadline 1h (Continue), was 8h (Continue)"},
		},
		"a later deadline that continues": {
			edit:  func(s *plan.Settings) { s.Waves[1].Deadline = 9 * time.Hour },
			wider: []string{"wave early: deadline 9h (Continue), was 8h (Continue)"},
		},
		"another wave": {
			edit:  func(s *plan.Settings) { s.Waves[2].Name = "last" },
			wider: []string{"the waves are different"},
		},
		"another order of waves": {
			edit:  func(s *plan.Settings) { s.Waves[1], s.Waves[2] = s.Waves[2], s.Waves[1] },
			wider: []string{"the waves are different"},
		},
		"a lower limit":     {edit: func(s *plan.Settings) { s.Limits[0].Max = 2 }},
		"one limit more":    {edit: func(s *plan.Settings) { s.Limits = append(s.Limits, plan.LimitSettings{Label: "rack", Max: 9}) }},
		"limits reordered":  {edit: func(s *plan.Settings) { slices.Reverse(s.Limits) }},
		"a limit repeated":  {edit: func(s *plan.Settings) { s.Limits = append(s.Limits, plan.LimitSettings{Max: 9}) }},
		"a limit tightened": {edit: func(s *plan.Settings) { s.Limits = append(s.Limits, plan.LimitSettings{Max: 1}) }},
		"higher limits": {
			edit:  func(s *plan.Settings) { s.Limits[0].Max, s.Limits[1].Max = 4, 3 },
			wider: []string{"limit per ManagementCluster: 4, was 3", "limit per example.com/site: 3, was 2"},
		},
		"no limits": {
			edit:  func(s *plan.Settings) { s.Limits = nil },
			wider: []string{"limit per ManagementCluster: none, was 3", "limit per example.com/site: none, was 2"},
		},
		"a reserved budget": {covered: func(s *plan.Settings) { s.ReserveBudget = false }, edit: func(*plan.Settings) {}},
		"a budget that is not reserved": {
			edit:  func(s *plan.Settings) { s.ReserveBudget = false },
			wider: []string{"failureBudget Observed, was Reserved"},
		},
		"one calendar more": {
			edit: func(s *plan.Settings) {
				s.Calendars = append(s.Calendars, plan.CalendarSettings{Name: "month-end", Hash: "cccc"})
			},
		},
		"calendars reordered":                {edit: func(s *plan.Settings) { slices.Reverse(s.Calendars) }},
		"a calendar is lost":                 {edit: func(s *plan.Settings) { s.Calendars[0].Hash = "" }},
		"a calendar applies to all clusters": {edit: func(s *plan.Settings) { s.Calendars[1].BySelector = false }},
		"calendars for any time":             {covered: anyTime, edit: func(*plan.Settings) {}},
		"a calendar came back": {
			covered: func(s *plan.Settings) { s.Calendars[0].Hash = "" }, edit: func(*plan.Settings) {},
			wider: []string{"calendar eu-nights was edited"},
		},
		"other contents of a calendar": {
			edit:  func(s *plan.Settings) { s.Calendars[0].Hash = "dddd" },
			wider: []string{"calendar eu-nights was edited"},
		},
		"another calendar in place of one": {
			edit:  func(s *plan.Settings) { s.Calendars[0].Name = "us-nights" },
			wider: []string{"calendar eu-nights no longer applies"},
		},
		"a calendar applies to fewer clusters": {
			edit: func(s *plan.Settings) {
				s.Calendars[0].BySelector, s.Calendars[1].BySelector = true, false
			},
			wider: []string{"calendar eu-nights applies to fewer clusters"},
		},
		"any time": {
			edit: anyTime,
			wider: []string{
				"calendar eu-nights no longer applies", "calendar site-freeze no longer applies",
			},
		},
		"neither calendars nor anyTime": {
			covered: anyTime, edit: func(s *plan.Settings) { s.Calendars = nil },
			wider: []string{"neither calendars nor anyTime is set"},
		},
		"a lower maxUnknown": {edit: func(s *plan.Settings) { s.MaxUnknown = 1 }},
		"a higher maxUnknown": {
			edit: func(s *plan.Settings) { s.MaxUnknown = -1 },
			wider: []string{
				"wave early: maxUnknown 4, was 2", "wave rest: maxUnknown 6, was 2",
			},
		},
		"a longer grace": {edit: func(s *plan.Settings) { s.Grace = time.Hour }},
		"a shorter grace": {
			edit:  func(s *plan.Settings) { s.Grace = time.Minute },
			wider: []string{"unreachable.grace 1m, was 10m"},
		},
		"waiting for unreachable clusters": {edit: func(s *plan.Settings) { s.BeforeStart = "Wait" }},
		"failing unreachable clusters":     {edit: func(s *plan.Settings) { s.BeforeStart = "Fail" }},
		"failing and not waiting": {
			covered: func(s *plan.Settings) { s.BeforeStart = "Wait" },
			edit:    func(s *plan.Settings) { s.BeforeStart = "Fail" },
			wider:   []string{"unreachable.beforeStart Fail, was Wait"},
		},
		"not waiting for unreachable clusters": {
			covered: func(s *plan.Settings) { s.BeforeStart = "Wait" },
			edit:    func(s *plan.Settings) { s.BeforeStart = "CatchUp" },
			wider:   []string{"unreachable.beforeStart CatchUp, was Wait"},
		},
		"an unknown beforeStart": {
			edit:  func(s *plan.Settings) { s.BeforeStart = "Guess" },
			wider: []string{"unreachable.beforeStart Guess, was CatchUp"},
		},
		"a longer deferral.max": {edit: func(s *plan.Settings) { s.DeferralMax = 48 * time.Hour }},
		"a shorter deferral.max": {
			edit:  func(s *plan.Settings) { s.DeferralMax = 0 },
			wider: []string{"deferral.max 0s, was 24h"},
		},
		"a shorter catch-up": {edit: func(s *plan.Settings) { s.CatchUpFor = time.Hour }},
		"an endless catch-up": {
			edit:  func(s *plan.Settings) { s.CatchUpFor = 0 },
			wider: []string{"catchUp.until no limit, was 720h"},
		},
		"a target that may move": {
			edit:  func(s *plan.Settings) { s.OnMovedHalt = false },
			wider: []string{"target.onMoved Continue, was Halt"},
		},
		"the same order, set explicitly": {edit: func(s *plan.Settings) { s.Order = policy.ControlPlaneFirst }},
		"another order": {
			edit:  func(s *plan.Settings) { s.Order = policy.WorkersOnly },
			wider: []string{"upgrade.order WorkersOnly, was ControlPlaneFirst"},
		},
		"fewer machines at once": {edit: func(s *plan.Settings) { s.MachinesAtOnce = 0 }},
		"more machines at once": {
			edit:  func(s *plan.Settings) { s.MachinesAtOnce = 3 },
			wider: []string{"upgrade.maxConcurrentMachines 3, was 2"},
		},
		"no single control plane": {edit: func(s *plan.Settings) { s.SingleControlPlane = "" }},
		"marked single control planes": {
			covered: func(s *plan.Settings) { s.SingleControlPlane = "Allow" }, edit: func(*plan.Settings) {},
		},
		"any single control plane": {
			edit:  func(s *plan.Settings) { s.SingleControlPlane = "Allow" },
			wider: []string{"upgrade.singleControlPlane Allow, was AllowMarked"},
		},
		"clusters with a ClusterClass": {
			edit:  func(s *plan.Settings) { s.AllowManagedTopology = true },
			wider: []string{"upgrade.managedTopology Allow, was Refuse"},
		},
		"no more clusters with a ClusterClass": {
			covered: func(s *plan.Settings) { s.AllowManagedTopology = true }, edit: func(*plan.Settings) {},
		},
		"no more trials": {
			covered: func(s *plan.Settings) { s.Trials = &plan.TrialSettings{} }, edit: func(*plan.Settings) {},
			wider: []string{"the policy no longer has canaries"},
		},
		"a lower priority": {edit: func(s *plan.Settings) { s.Priority = -5 }},
		"a higher priority": {
			edit:  func(s *plan.Settings) { s.Priority = 6 },
			wider: []string{"priority 6, was 5"},
		},
		"a requester who may not approve": {
			covered: func(s *plan.Settings) { s.RequestedBy = "" }, edit: func(*plan.Settings) {},
		},
		"another requester": {
			edit:  func(s *plan.Settings) { s.RequestedBy = "joe" },
			wider: []string{`change.requestedBy "joe", was "jane"`},
		},
		"slower in one place and wider in another": {
			edit:  func(s *plan.Settings) { s.Waves[1].MaxConcurrency, s.Waves[2].MaxConcurrency = 1, 7 },
			wider: []string{"wave rest: maxConcurrency 7, was 6"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			covered, now := approved(), approved()
			if tc.covered != nil {
				tc.covered(&covered)
			}
			tc.edit(&now)
			if diff := cmp.Diff(tc.wider, plan.Wider(covered, now)); diff != "" {
				t.Errorf("wider (-want +got):\n%s", diff)
			}
			if got := plan.Widens(covered, now); got != (len(tc.wider) > 0) {
				t.Errorf("Widens is %t", got)
			}
		})
	}
}

// Editing any field must change the digest, and make one of the two settings wider. The test fails for a new field that Wider
// does not compare.
func TestEverySettingAffectsTheDigestAndWidening(t *testing.T) {
	fields := 0
	var walk func(path string, v reflect.Value, base plan.Settings, now *plan.Settings)
	walk = func(path string, v reflect.Value, base plan.Settings, now *plan.Settings) {
		switch v.Kind() {
		case reflect.Struct:
			for i := range v.NumField() {
				walk(path+"."+v.Type().Field(i).Name, v.Field(i), base, now)
			}
			return
		case reflect.Pointer:
			walk(path, v.Elem(), base, now)
			return
		case reflect.Slice:
			for i := range v.Len() {
				walk(path+"[]", v.Index(i), base, now)
			}
			return
		}
		fields++
		old := reflect.New(v.Type()).Elem()
		old.Set(v)
		switch v.Kind() {
		case reflect.Bool:
			v.SetBool(!v.Bool())
		case reflect.String:
			v.SetString(v.String() + "x")
		case reflect.Int, reflect.Int64:
			v.SetInt(v.Int() + 1)
		default:
			t.Fatalf("%s is a %s: say here how to change it", path, v.Kind())
		}
		if plan.Digest("uid", "h", base) == plan.Digest("uid", "h", *now) {
			t.Errorf("%s: the digest is the same", path)
		}
		if !plan.Widens(base, *now) && !plan.Widens(*now, base) {
			t.Errorf("%s: neither is wider", path)
		}
		v.Set(old)
	}
	// Use calendars with selectors, AnyTime and a deadline for each wave, so that every field has an effect.
	base, now := approved(), approved()
	for _, s := range []*plan.Settings{&base, &now} {
		s.Calendars[0].BySelector, s.AnyTime = true, true
		s.Waves[2].Deadline = time.Hour
		s.Trials = &plan.TrialSettings{}
	}
	walk("", reflect.ValueOf(&now).Elem(), base, &now)
	if fields < 40 {
		t.Errorf("only %d fields were changed", fields)
	}
}

func TestDigestIdentifiesAPlanAndItsSettings(t *testing.T) {
	digest := plan.Digest("uid", "plan", approved())
	if len(digest) != 64 || strings.Trim(digest, "0123456789abcdef") != "" {
		t.Errorf("%q is no whole SHA-256: two plans with the same shorter one can be found", digest)
	}
	if digest != plan.Digest("uid", "plan", approved()) {
		t.Error("the same settings have two digests")
	}
	if digest == plan.Digest("uid", "another plan", approved()) {
		t.Error("two plans have one digest")
	}
	if digest == plan.Digest("another uid", "plan", approved()) {
		t.Error("two rollouts have one digest")
	}
	// A digest that changed between hub versions would invalidate all existing approvals.
	if want := "8611f1de4b58ddb4b7eb8292353008853a32b59edba913514affb9623a5c3f35"; digest != want {
		t.Errorf("the digest of settings that did not change is %s, was %s", digest, want)
	}
	if a, b := plan.ContentHash("a", "bc"), plan.ContentHash("ab", "c"); a == b || len(a) != 64 {
		t.Errorf("contents %s and %s are not told apart", a, b)
	}
}

func TestEquivalentSettingsHaveTheSameDigest(t *testing.T) {
	for name, edit := range map[string]func(*plan.Settings){
		"a concurrency of 0 equals 1":      func(s *plan.Settings) { s.Waves[0].MaxConcurrency = 0 },
		"negative maxFailures":             func(s *plan.Settings) { s.Waves[0].MaxFailures = -1 },
		"onDeadline without a deadline":    func(s *plan.Settings) { s.Waves[2].DeadlineContinue = true },
		"a limit of none is one":           func(s *plan.Settings) { s.Limits = append(s.Limits, plan.LimitSettings{Label: "rack"}) },
		"limits listed backwards":          func(s *plan.Settings) { slices.Reverse(s.Limits) },
		"a wider limit of the same":        func(s *plan.Settings) { s.Limits = append(s.Limits, plan.LimitSettings{Max: 9}) },
		"calendars listed backwards":       func(s *plan.Settings) { slices.Reverse(s.Calendars) },
		"a calendar listed twice":          func(s *plan.Settings) { s.Calendars = append(s.Calendars, s.Calendars[0]) },
		"any time beside a named calendar": func(s *plan.Settings) { s.AnyTime = true },
		"an explicit default beforeStart":  func(s *plan.Settings) { s.BeforeStart = "CatchUp" },
		"an explicit default order":        func(s *plan.Settings) { s.Order = policy.ControlPlaneFirst },
		"a redundant calendar selector":    func(s *plan.Settings) { s.Calendars = append(s.Calendars, bound(s.Calendars[0])) },
	} {
		t.Run(name, func(t *testing.T) {
			previous, current := approved(), approved()
			if strings.HasPrefix(name, "a limit of none") {
				previous.Limits = append(previous.Limits, plan.LimitSettings{Label: "rack", Max: 1})
			}
			edit(&current)
			if plan.Digest("uid", "h", previous) != plan.Digest("uid", "h", current) {
				t.Errorf("%v and %v have two digests", previous, current)
			}
		})
	}
	none, explicit := approved(), approved()
	none.MachinesAtOnce, explicit.MachinesAtOnce = 0, 1
	none.SingleControlPlane, explicit.SingleControlPlane = "", "Refuse"
	none.MaxUnknown, explicit.MaxUnknown = -1, 6
	none.Waves, explicit.Waves = none.Waves[2:], explicit.Waves[2:]
	if plan.Digest("uid", "h", none) != plan.Digest("uid", "h", explicit) {
		t.Error("defaults that are said have another digest")
	}
}

func bound(c plan.CalendarSettings) plan.CalendarSettings {
	c.BySelector = true
	return c
}

// Before an approval, the digest covers the current settings, so that nobody unknowingly approves earlier, wider ones. After
// it, restrictions can be added and reverted.
func TestCoveredKeepsApprovedSettingsUntilTheyAreWidened(t *testing.T) {
	stored, slower, wider := approved(), approved(), approved()
	slower.Waves[2].MaxConcurrency, wider.Waves[2].MaxConcurrency = 2, 7
	for name, tc := range map[string]struct {
		now      plan.Settings
		approved bool
		want     plan.Settings
	}{
		"slower, and approved":     {slower, true, stored},
		"slower, and not approved": {slower, false, slower},
		"wider, and approved":      {wider, true, wider},
		"wider, and not approved":  {wider, false, wider},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, plan.Covered(stored, tc.now, tc.approved)); diff != "" {
				t.Errorf("covered (-want +got):\n%s", diff)
			}
		})
	}
}

func TestSettingsRoundTripThroughText(t *testing.T) {
	got, err := plan.ParseSettings(approved().Text())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(approved(), got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for name, text := range map[string]string{
		"nothing":                 "",
		"cut":                     approved().Text()[:100],
		"a field of another hub":  `{"waves":[{"name":"rest","jitter":5}]}`,
		"settings after settings": `{"priority":1}{"priority":2}`,
	} {
		if s, err := plan.ParseSettings(text); err == nil {
			t.Errorf("%s is read as %v", name, s)
		}
	}
}

// The catch-up wave is omitted, because it has the limits of the last wave.
func TestSettingsOfExtractsTheSettingsOfAFleet(t *testing.T) {
	f := policy.Fleet{
		Waves: []policy.Wave{
			{Name: "canaries", Canary: true, MaxConcurrency: 1, Soak: time.Hour, Approvals: 1, Deadline: 2 * time.Hour},
			{Name: "rest", Planned: 9, MaxConcurrency: 6, MaxFailures: 2, Deadline: time.Hour, DeadlineContinue: true},
			{Name: "catch-up", CatchUp: true, MaxConcurrency: 6},
		},
		Limits:        []policy.Limit{{Max: 3, Elsewhere: map[string]int{"m": 1}}, {Label: "example.com/site", Max: 2}},
		ReserveBudget: true, OnMovedHalt: true, RequestedBy: "jane", CatchUpFor: 720 * time.Hour,
		Unreachable: policy.Unreachable{Grace: 10 * time.Minute, MaxUnknown: -1},
	}
	want := plan.Settings{
		Waves: []plan.WaveSettings{
			{Name: "canaries", MaxConcurrency: 1, Soak: time.Hour, Approvals: 1, Deadline: 2 * time.Hour},
			{Name: "rest", MaxConcurrency: 6, MaxFailures: 2, Deadline: time.Hour, DeadlineContinue: true},
		},
		Limits:        []plan.LimitSettings{{Max: 3}, {Label: "example.com/site", Max: 2}},
		ReserveBudget: true, OnMovedHalt: true, RequestedBy: "jane", CatchUpFor: 720 * time.Hour,
		Grace: 10 * time.Minute, MaxUnknown: -1,
	}
	if diff := cmp.Diff(want, plan.SettingsOf(f)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
