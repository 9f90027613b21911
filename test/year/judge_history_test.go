// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file compares each line of windlass report --cluster with the nodes and with the commands of the user.

// line is one upgrade in the history of a cluster.
type line struct {
	history.ClusterEntry
	cluster *cluster
	// lasts is zero if it has not started.
	lasts period
}

// lineRules each return a violation, or else nothing.
var lineRules = []func(*year, line) string{
	(*year).wrongOrigin, (*year).wrongImages, (*year).wrongResult, (*year).wrongApprovals, (*year).wrongBypass, (*year).wrongCommit,
	(*year).wrongChecks, (*year).wrongExceptions, (*year).missingExceptions,
}

func (y *year) historyOf(c *cluster) (h history.ClusterHistory) {
	if err := json.Unmarshal([]byte(y.mustExecute("report", "--cluster="+c.name, "-o=json").stdout), &h); err != nil {
		y.fail("%v", err)
	}
	return h
}

// judgeUpgradeHistories is called at the end, and whenever a wave awaits its approval, since running rollouts have no record yet.
func (y *year) judgeUpgradeHistories() {
	for _, c := range y.clusters {
		if !c.exists.until.IsZero() && len(c.got) == 0 { // The hub may never have listed it.
			continue
		}
		var lines []line
		for _, e := range y.historyOf(c).Upgrades {
			l := line{ClusterEntry: e, cluster: c}
			if e.StartedAt != nil {
				l.lasts = period{e.StartedAt.Time, fleetv1.Instant(e.EndedAt)}
			}
			lines = append(lines, l)
			for _, rule := range lineRules {
				if violation := rule(y, l); violation != "" {
					y.object("in the history of %s, rollout %s %s", c.name, e.Rollout, violation)
				}
			}
		}
		for _, s := range c.states {
			explains := func(l line) bool { return l.Version == s.arrived.version() && l.includes(s.at) }
			if s.arrived != nil && !slices.ContainsFunc(lines, explains) {
				y.object("the history of %s lacks the node that got %s on %s", c.name, s.arrived, s.at.Format(time.Stamp))
			}
		}
	}
}

// includes allows for the machine that finishes after an upgrade was stopped.
func (l line) includes(t time.Time) bool {
	lasts := l.lasts
	if !lasts.until.IsZero() {
		lasts.until = lasts.until.Add(time.Minute)
	}
	return lasts.contains(t)
}

// releasesAt returns what the nodes ran at the end of a second.
func (c *cluster) releasesAt(t time.Time) (all []*release) {
	for _, s := range c.states {
		if s.at.Before(t.Add(time.Second)) {
			all = s.releases
		}
	}
	return all
}

// arrivals returns the releases that nodes have got during an upgrade.
func (l line) arrivals() (all []*release) {
	for _, s := range l.cluster.states {
		if s.arrived != nil && l.lasts.contains(s.at) {
			all = append(all, s.arrived)
		}
	}
	return all
}

func versionsOf(releases []*release) (all []string) {
	for _, r := range releases {
		all = append(all, r.version())
	}
	return slices.Compact(all)
}

func (y *year) wrongOrigin(l line) string {
	if l.StartedAt == nil {
		return ""
	}
	if l.Start == nil {
		return "has no start"
	}
	if ran := versionsOf(l.cluster.releasesAt(l.lasts.from)); !slices.Equal(l.From, ran) {
		return fmt.Sprintf("is from %v, but the nodes ran %v", l.From, ran)
	}
	return ""
}

func (y *year) wrongImages(l line) string {
	if l.StartedAt == nil || y.method == inPlace {
		return ""
	}
	before := l.cluster.releasesAt(l.lasts.from)
	for _, change := range l.Variables {
		if !slices.ContainsFunc(before, func(r *release) bool { return r.id == change.From }) {
			return fmt.Sprintf("is from the image %s, but the nodes ran %v", change.From, before)
		}
	}
	for _, r := range l.arrivals() {
		isNamed := slices.ContainsFunc(l.Variables, func(change fleetv1.VariableChange) bool { return change.To == r.id })
		if r.version() == l.Version && !isNamed && !slices.Contains(before, r) {
			return "does not name the image " + r.id
		}
	}
	return ""
}

func (y *year) wrongResult(l line) string {
	if l.Result != fleetv1.UpgradeSucceeded {
		return ""
	}
	ran := versionsOf(l.cluster.releasesAt(l.EndedAt.Time))
	switch {
	case l.Repair == "" && !slices.Equal(ran, []string{l.Version}):
		return fmt.Sprintf("has succeeded with %s, but the nodes ran %v", l.Version, ran)
	case l.StartedAt != nil && !slices.Equal(l.To, ran):
		return fmt.Sprintf("has ended with %v, but the nodes ran %v", l.To, ran)
	}
	return ""
}

// wrongApprovals requires those that counted at the start. One that was given while the upgrade was stopped may have let it continue.
func (y *year) wrongApprovals(l line) string {
	var want []*review
	if l.StartedAt != nil {
		want = y.approvalsAt(l.Rollout, l.Wave, l.lasts.from)
		if y.gated && isPatchRollout(l.Rollout) && len(want) == 0 {
			return "has started without a valid approval"
		}
	}
	for _, r := range want {
		if !slices.ContainsFunc(l.Approvals, r.is) {
			return "lacks the approval of " + r.by
		}
	}
	for _, a := range l.Approvals {
		isExpected := func(r *review) bool {
			isMeanwhile := r.rollout == l.Rollout && r.wave == l.Wave && l.lasts.contains(r.at)
			return r.is(a) && (isMeanwhile || slices.Contains(want, r))
		}
		if !slices.ContainsFunc(y.reviews, isExpected) {
			return "has the approval of " + a.By + ", which did not let it start"
		}
	}
	return ""
}

func (r *review) is(a fleetv1.RecordedApproval) bool {
	return !r.rejects && a.By == r.by && a.Reason == r.reason && a.At.Sub(r.at).Abs() < time.Minute
}

func (y *year) wrongBypass(l line) string {
	if l.StartedAt == nil {
		return ""
	}
	bypasses := func(r *release) bool {
		overlaps := r.expedited.contains(l.lasts.from) || l.lasts.contains(r.expedited.from)
		return r.bypassesWindows && overlaps
	}
	if len(l.Bypass) > 0 && !slices.Contains(y.urgent, l.Rollout) && !slices.ContainsFunc(y.releases, bypasses) {
		return fmt.Sprintf("has bypassed %v, which no command has allowed", l.Bypass)
	}
	startsOutside := func(e entry) bool {
		return e.kind == "OutsideWindow" && e.subject == l.cluster.name && l.lasts.contains(e.from)
	}
	if l.Branch == "" && slices.ContainsFunc(y.entries, startsOutside) && !slices.Contains(l.Bypass, fleetv1.BypassCalendar) {
		return "has started outside its window without a bypass"
	}
	return ""
}

func (y *year) wrongCommit(l line) string {
	isNew := func(r *release) bool { return !slices.Contains(l.cluster.releasesAt(l.lasts.from), r) }
	switch {
	case y.method != withGit && l.Commit != "":
		return "has a commit"
	case y.method == withGit && l.Commit == "" && l.Result == fleetv1.UpgradeSucceeded && slices.ContainsFunc(l.arrivals(), isNew):
		return "has no commit"
	}
	return ""
}

// wrongChecks finds a failed check in a cluster that has never had a bad release.
func (y *year) wrongChecks(l line) string {
	hadBadRelease := slices.ContainsFunc(l.cluster.got, func(r *release) bool { return r.bad })
	for _, check := range l.Checks {
		if check.Result == fleetv1.CheckFailed && !hadBadRelease {
			return "has failed the check " + check.Name
		}
	}
	return ""
}

// wrongExceptions finds one that no command and no node explains.
func (y *year) wrongExceptions(l line) string {
	for _, e := range l.Exceptions {
		if !y.explains(l, e) {
			return fmt.Sprintf("has the exception %s of %s", e.Kind, e.At.Format(time.Stamp))
		}
	}
	return ""
}

func (y *year) explains(l line, e history.Event) bool {
	switch e.Kind {
	case "Rejection":
		return slices.ContainsFunc(y.reviews, func(r *review) bool { return r.isRejection(l, e) })
	case "Block":
		return slices.ContainsFunc(y.releases, func(r *release) bool { return r.version() == l.Version && r.isBlock(e) })
	case "Expedite":
		return slices.ContainsFunc(y.releases, func(r *release) bool { return r.expedited.contains(e.At.Add(time.Second)) })
	case "OutsideWindow":
		if y.now().Sub(e.At) < time.Minute { // The upgrade has only just started, so the ledger may lack its first machine.
			return !y.isOpen(l.cluster, e.At)
		}
		return slices.ContainsFunc(y.entries, entry{e.Kind, l.cluster.name, period{from: e.At}}.matches)
	}
	return slices.ContainsFunc(y.actions, func(a entry) bool {
		isAddressed := a.subject == l.Rollout || strings.HasPrefix(l.Rollout, a.subject+"-") || a.subject == l.Name
		return isAddressed && a.matches(entry{e.Kind, a.subject, period{from: e.At}})
	})
}

func (r *review) isRejection(l line, e history.Event) bool {
	return r.rejects && r.rollout == l.Rollout && r.wave == l.Wave && e.Kind == "Rejection" && e.By == r.by && e.Reason == r.reason
}

func (r *release) isBlock(e history.Event) bool {
	return e.Kind == "Block" && e.Reason == blockReason(r) && e.At.Sub(r.blocked.from).Abs() < time.Minute
}

// missingExceptions requires the rejections of its wave, and the block of a release that its nodes have got.
func (y *year) missingExceptions(l line) string {
	for _, r := range y.reviews {
		isOwn := r.rejects && r.rollout == l.Rollout && r.wave == l.Wave
		isInTime := l.EndedAt == nil || r.at.Before(l.EndedAt.Time)
		if isOwn && isInTime && !slices.ContainsFunc(l.Exceptions, func(e history.Event) bool { return r.isRejection(l, e) }) {
			return "lacks the rejection of " + r.by
		}
	}
	for _, r := range l.arrivals() {
		if r.blocked.contains(y.now().Add(-time.Minute)) && r.version() == l.Version && !slices.ContainsFunc(l.Exceptions, r.isBlock) {
			return "lacks the block of " + r.String()
		}
	}
	return ""
}

// judgeEventHistories compares the faults and stops of each existing cluster with the ledger.
func (y *year) judgeEventHistories() {
	for _, c := range y.existing(staging, production) {
		want := slices.DeleteFunc(y.ownEntries(), func(e entry) bool {
			return e.subject != c.name || !slices.Contains([]string{"Broken", "Hold"}, e.kind)
		})
		for _, s := range y.stops {
			if s.kind == freeze && s.covers(c) && s.until.After(c.exists.from) {
				want = append(want, entry{"Freeze", c.name, s.period})
			}
		}
		for _, e := range y.historyOf(c).Events {
			got := entry{e.Kind, c.name, period{e.At, e.Until}}
			isAboutAnother := strings.Contains(e.Subject, "/") && path.Base(e.Subject) != c.name
			if i := slices.IndexFunc(want, got.matches); i >= 0 && !isAboutAnother {
				want = slices.Delete(want, i, i+1)
			} else {
				y.t.Errorf("the history has:   %s (%s)", got, e.Subject)
			}
		}
		for _, e := range want {
			y.t.Errorf("the history lacks: %s", e)
		}
	}
}
