// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// on returns the start of a day of the year, or the zero time for 0.
func on(n int) time.Time {
	if n == 0 {
		return time.Time{}
	}
	return time.Date(2026, 1, n, 0, 0, 0, 0, time.UTC)
}

// attempt is an upgrade from v1.<from> to v1.<to>, with its times in days.
type attempt struct {
	from, to              string
	since, planned, ended int
	result                fleetv1.UpgradePhase
	atStart               int
	unstarted, recalled   bool
	onlyVerified          bool
	repair, undoes        string
}

func (a attempt) upgrade(name string) upgrade {
	r := &recordedRollout{
		recalled: a.recalled,
		Rollout:  fleetv1.LocalRef{Name: name}, Version: "v1." + a.to, Repair: a.repair, Undoes: a.undoes,
		CreatedAt: fleetv1.WholeSeconds(on(a.planned)), EndedAt: fleetv1.WholeSeconds(on(a.ended)),
	}
	c := &fleetv1.RecordedCluster{From: []string{"v1." + a.from}, Result: a.result, BehindSince: fleetv1.WholeSeconds(on(a.since)), EndedAt: r.EndedAt}
	if !a.unstarted {
		c.StartedAt = r.CreatedAt
		c.BehindAtStart = fleetv1.WholeSeconds(on(a.atStart))
		c.To = []string{r.Version}
	}
	if a.onlyVerified {
		c.StartedAt = nil
	}
	return upgrade{c, r}
}

func TestUpgradesMergeIntoRows(t *testing.T) {
	const ok = fleetv1.UpgradeSucceeded
	runs := func(v string, since int) *sighting {
		return &sighting{at: on(50), version: "v1." + v, since: on(since)}
	}
	patch := attempt{from: "33.1", to: "33.2", since: 1, planned: 2, ended: 5, result: ok}
	with := func(edit func(*attempt)) attempt {
		a := patch
		edit(&a)
		return a
	}
	failed := with(func(a *attempt) { a.result = fleetv1.UpgradeFailed })
	waited := attempt{from: "33.1", to: "33.2", since: 1, planned: 2, ended: 5, result: fleetv1.UpgradePending, unstarted: true}
	blocked := waited
	blocked.recalled = true
	blockedLater := attempt{from: "33.1", to: "33.3", since: 10, planned: 10, ended: 11, result: fleetv1.UpgradePending, unstarted: true, recalled: true}
	rollback := attempt{from: "33.2", to: "33.1", planned: 6, ended: 7, result: ok, repair: "rollback", undoes: "0"}
	later := attempt{from: "33.1", to: "33.3", since: 18, planned: 19, ended: 21, result: ok}
	correction := attempt{from: "33.1", to: "33.2", planned: 6, ended: 7, result: ok, repair: "correction"}
	verification := attempt{from: "33.1", to: "33.2", since: 1, planned: 6, ended: 8, result: ok, onlyVerified: true}
	for name, c := range map[string]struct {
		attempts []attempt
		present  *sighting
		want     []string
	}{
		"exactly in time":                {[]attempt{with(func(a *attempt) { a.ended = 15 })}, runs("33.2", 0), []string{"Met 14d"}},
		"behind again":                   {[]attempt{patch}, runs("33.2", 45), []string{"Met 4d", "Open 5d"}},
		"never planned":                  {nil, runs("33.1", 1), []string{"Open 49d missed"}},
		"a new policy counts anew":       {[]attempt{failed, later}, runs("33.3", 0), []string{"Late 20d missed"}},
		"a rollback is no patch":         {[]attempt{patch, rollback}, runs("33.1", 7), []string{"Open 49d missed"}},
		"patched after a rollback":       {[]attempt{patch, rollback, later}, runs("33.3", 0), []string{"Late 20d missed"}},
		"corrected":                      {[]attempt{failed, correction}, runs("33.2", 0), []string{"Met 6d"}},
		"corrected, and then verified":   {[]attempt{failed, correction, verification}, runs("33.2", 0), []string{"Met 6d"}},
		"a blocked release is not due":   {[]attempt{blocked, later}, runs("33.3", 0), []string{"Met 3d"}},
		"a block excuses no other patch": {[]attempt{waited, blockedLater, later}, runs("33.3", 0), []string{"Late 20d missed"}},
		"an earlier start becomes known": {[]attempt{{from: "33.1", to: "33.2", since: 40, planned: 40, ended: 41, unstarted: true}}, runs("33.1", 1), []string{"Open 49d missed"}},
		"an old record":                  {[]attempt{with(func(a *attempt) { a.since = 0 })}, runs("33.2", 0), []string{"Unknown -"}},
		"another tool during a rollout":  {[]attempt{with(func(a *attempt) { a.unstarted = true })}, runs("33.2", 0), []string{"Unknown 24h"}},
		"another tool after a wait":      {[]attempt{waited}, runs("33.2", 0), []string{"Unknown 24h"}},
		"another tool after a patch":     {[]attempt{patch}, runs("33.3", 0), []string{"Met 4d", "Unknown -"}},
		"a failed check":                 {[]attempt{failed}, runs("33.2", 0), []string{"Unknown 24h"}},
		"being verified":                 {[]attempt{{from: "33.1", to: "33.2", since: 45, planned: 49, result: fleetv1.UpgradeVerifying}}, runs("33.2", 0), []string{"Open 5d"}},
		"verifying, and behind again":    {[]attempt{{from: "33.1", to: "33.2", since: 45, planned: 49, result: fleetv1.UpgradeVerifying}}, runs("33.2", 48), []string{"Open 5d"}},
		"deleted in time":                {[]attempt{with(func(a *attempt) { a.result = fleetv1.UpgradeRemoved })}, nil, []string{"Unknown 4d"}},
		"deleted when overdue":           {[]attempt{{from: "33.1", to: "33.2", since: 1, planned: 2, ended: 31, result: fleetv1.UpgradeRemoved}}, nil, []string{"Late 30d missed"}},
		"a minor upgrade is no patch":    {[]attempt{patch, {from: "33.2", to: "34.1", planned: 8, ended: 9, result: ok}}, runs("34.1", 0), []string{"Met 4d"}},
		"a minor upgrade ends a lag":     {[]attempt{waited, {from: "33.1", to: "34.1", since: 1, planned: 8, ended: 9, result: ok}}, runs("34.1", 0), []string{"Met 8d"}},
		"a plan from before the patch":   {[]attempt{patch, {from: "33.1", to: "34.1", since: 1, planned: 3, ended: 30, result: ok}}, runs("34.1", 0), []string{"Met 4d"}},
	} {
		t.Run(name, func(t *testing.T) {
			var upgrades []upgrade
			for i, a := range c.attempts {
				upgrades = append(upgrades, a.upgrade(fmt.Sprint(i)))
			}
			var got []string
			for _, row := range rowsOf(&cluster{upgrades: upgrades}, c.present, on(50), on(50)) {
				row = row.judged(14 * day)
				line := string(row.Result) + " " + row.Behind.rounded()
				if row.Missed {
					line += " missed"
				}
				got = append(got, line)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAnUpgradeThatHasNotBroughtAWorkingFixDoesNotEndARow(t *testing.T) {
	const ok = fleetv1.UpgradeSucceeded
	patch := attempt{from: "33.1", to: "33.2", since: 1, planned: 2, ended: 3, result: ok}
	successor := attempt{from: "33.2", to: "33.3", since: 18, planned: 19, ended: 21, result: ok}
	minor := attempt{from: "33.1", to: "34.1", since: 5, planned: 8, ended: 9, result: ok}
	fault := func(until int, unrelated bool) []episode {
		return []episode{{
			Kind: fleetv1.EpisodeBroken, Rollout: "0", From: *fleetv1.WholeSeconds(on(4)), Until: fleetv1.WholeSeconds(on(until)), Unrelated: unrelated,
		}}
	}
	for name, c := range map[string]struct {
		attempts  []attempt
		episodes  []episode
		published map[string]time.Time
		want      []string
	}{
		"broken until the successor":      {[]attempt{patch, successor}, fault(21, false), nil, []string{"Late 20d"}},
		"still broken":                    {[]attempt{patch}, fault(0, false), nil, []string{"Late 49d"}},
		"healed by itself":                {[]attempt{patch, successor}, fault(5, false), nil, []string{"Met 2d", "Met 3d"}},
		"broken by something else":        {[]attempt{patch, successor}, fault(21, true), nil, []string{"Met 2d", "Met 3d"}},
		"a minor release of the same day": {[]attempt{minor}, nil, map[string]time.Time{"v1.33.2": on(5), "v1.34.1": on(5)}, []string{"Met 4d"}},
		"an older minor release":          {[]attempt{minor}, nil, map[string]time.Time{"v1.33.2": on(5), "v1.34.1": on(1)}, []string{"Unknown 4d"}},
		"only a new image was pending":    {[]attempt{minor}, nil, map[string]time.Time{"v1.33.1": on(1), "v1.34.1": on(1)}, []string{"Met 4d"}},
		"a patch that no plan has seen": {
			[]attempt{{from: "33.1", to: "34.1", atStart: 5, planned: 8, ended: 9, result: ok}},
			nil,
			map[string]time.Time{"v1.33.2": on(5), "v1.34.1": on(1)},
			[]string{"Unknown 4d"},
		},
		"a minor upgrade that starts with the lag that a patch has just ended": {
			[]attempt{patch, {from: "33.2", to: "34.1", atStart: 1, planned: 3, ended: 4, result: ok}}, nil, nil, []string{"Met 2d"},
		},
		"an older minor release, and then its patch": {
			[]attempt{minor, {from: "34.1", to: "34.2", since: 9, planned: 10, ended: 25, result: ok}}, nil, nil, []string{"Late 20d"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			history := &cluster{episodes: c.episodes}
			present := &sighting{at: on(50)}
			for i, a := range c.attempts {
				u := a.upgrade(fmt.Sprint(i))
				u.in.published = c.published
				history.upgrades = append(history.upgrades, u)
				present.version = u.in.Version
			}
			var got []string
			for _, row := range rowsOf(history, present, on(50), on(50)) {
				got = append(got, string(row.judged(14*day).Result)+" "+row.Behind.rounded())
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestTheLastLagOfADeletedClusterEndsItsRows(t *testing.T) {
	patch := attempt{from: "33.1", to: "33.2", since: 1, planned: 2, ended: 5, result: fleetv1.UpgradeSucceeded}
	waited := attempt{from: "33.1", to: "33.2", since: 1, planned: 2, ended: 5, result: fleetv1.UpgradePending, unstarted: true}
	for name, c := range map[string]struct {
		attempts       []attempt
		has            string
		since, deleted int
		want           []string
	}{
		"no rollout has listed it":      {nil, "v1.33.1", 1, 21, []string{"Late 20d"}},
		"its rollout had ended":         {[]attempt{waited}, "v1.33.1", 1, 21, []string{"Late 20d"}},
		"it lacked the next patch":      {[]attempt{patch}, "v1.33.2", 18, 21, []string{"Met 4d", "Unknown 3d"}},
		"it was deleted with its patch": {[]attempt{patch}, "v1.33.1", 1, 5, []string{"Met 4d"}},
	} {
		t.Run(name, func(t *testing.T) {
			history := &cluster{lastLag: &episode{
				Kind: fleetv1.EpisodeBehind, From: *fleetv1.WholeSeconds(on(c.since)), Until: fleetv1.WholeSeconds(on(c.deleted)), Has: c.has,
			}}
			for i, a := range c.attempts {
				history.upgrades = append(history.upgrades, a.upgrade(fmt.Sprint(i)))
			}
			var got []string
			for _, row := range rowsOf(history, nil, on(50), on(50)) {
				got = append(got, string(row.judged(14*day).Result)+" "+row.Behind.rounded())
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
