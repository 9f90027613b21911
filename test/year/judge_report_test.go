// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/policy"
)

// entry is a row, a failure or an exception of the report, or of the test's own record.
type entry struct {
	kind, subject string
	period
}

func (e entry) String() string {
	return fmt.Sprintf("%s of %s from %s until %s", e.kind, e.subject, e.from.Format(time.Stamp), e.until.Format(time.Stamp))
}

// matches allows for the polls of the hub, and the jumps of the clock.
func (e entry) matches(other entry) bool {
	return e.kind == other.kind && e.subject == other.subject && e.from.Sub(other.from).Abs() <= noticeTime && e.until.Sub(other.until).Abs() <= noticeTime
}

const behind = "Behind"

// judgeReport compares the report on the whole year with the nodes and the ledger.
func (y *year) judgeReport() {
	var r history.Report
	if err := json.Unmarshal([]byte(y.mustExecute("report", "--since=400d", "-o=json").stdout), &r); err != nil {
		y.fail("%v", err)
	}
	if *showDetails {
		y.note("\n%s", y.mustExecute("report", "--since=400d").stdout)
	}
	got, want := entriesOf(r), y.ownEntries()
	y.t.Logf("the report has %d rows, %d failures and %d exceptions", len(r.Rows), len(r.Failures), len(r.Exceptions))
	got = y.withoutExpedites(got)
	for _, e := range want {
		if i := slices.IndexFunc(got, e.matches); i >= 0 {
			got = slices.Delete(got, i, i+1)
		} else {
			y.t.Errorf("the report lacks: %s", e)
		}
	}
	for _, e := range got {
		if !y.followsFromAnother(e, want) {
			y.t.Errorf("the report has:   %s", e)
		}
	}
}

func entriesOf(r history.Report) (all []entry) {
	for _, row := range r.Rows {
		all = append(all, entry{behind, path.Base(row.Cluster), period{row.Since, row.PatchedAt}})
	}
	for _, e := range slices.Concat(r.Failures, r.Exceptions) {
		subject := path.Base(e.Subject)
		if subject == e.Subject { // The hub has named that Rollout or Freeze.
			subject = ""
		}
		all = append(all, entry{e.Kind, subject, period{e.At, e.Until}})
	}
	return all
}

// withoutExpedites judges the Expedite entries, of which each expedited rollout has one, and returns the others.
func (y *year) withoutExpedites(got []entry) []entry {
	others := slices.Clone(got)
	for _, r := range y.releases {
		expedites := func(e entry) bool { return e.kind == "Expedite" && r.expedited.contains(e.from.Add(time.Second)) }
		if r.wasHastened && !slices.ContainsFunc(got, expedites) {
			y.t.Errorf("the report lacks that %s was expedited", r)
		}
		others = slices.DeleteFunc(others, expedites)
	}
	return others
}

// followsFromAnother reports whether an entry is the hub's reaction to one of the test, which determines its time.
func (y *year) followsFromAnother(e entry, own []entry) bool {
	return slices.ContainsFunc(own, func(cause entry) bool {
		switch cause.kind {
		case "Broken":
			cause.from = cause.from.Add(-noticeTime)
			// A rollback leaves the control plane on the bad patch. If the cluster stays broken, that rollback has failed.
			isRepair := slices.Contains([]string{"Rollback", "Repair"}, e.kind)
			isFailedRollback := e.kind == "Failed" && y.wasRolledBack(e.subject, period{cause.from, e.from})
			isReaction := isRepair || isFailedRollback
			return isReaction && e.subject == cause.subject && cause.contains(e.from)
		case "Cancel":
			return e.kind == "Skipped" && e.from.Sub(cause.from).Abs() < noticeTime
		}
		return false
	})
}

// wasRolledBack reports whether the user has requested a rollback of a cluster during a period.
func (y *year) wasRolledBack(cluster string, within period) bool {
	return slices.ContainsFunc(y.actions, func(a entry) bool {
		return a.kind == "Rollback" && path.Base(a.subject) == cluster && within.contains(a.from)
	})
}

func (y *year) ownEntries() []entry {
	all := slices.Clone(y.entries)
	for _, c := range y.clusters {
		all = append(all, y.lagsOf(c)...)
	}
	for _, x := range y.causes {
		if x.kind == badRelease {
			all = append(all, entry{"Broken", x.detail, x.period})
		}
	}
	for _, s := range y.stops {
		switch s.kind {
		case freeze:
			all = append(all, entry{"Freeze", "", s.period})
		case deferral:
			hold := entry{"Hold", s.cluster.name, s.period}
			if hold.until = policy.Earlier(hold.until, s.cluster.exists.until); hold.until.After(y.now()) {
				hold.until = time.Time{}
			}
			all = append(all, hold)
		case cancellation:
		}
	}
	return all
}

// lagsOf returns the periods from a release that a cluster lacks until all its nodes run a good, newer one.
func (y *year) lagsOf(c *cluster) (all []entry) {
	runs, earliest := c.stays[0].release, c.exists.from
	var since time.Time
	for i, s := range c.stays[1:] {
		if s.release.bad || s.release == runs {
			continue
		}
		since = cmp.Or(since, y.dueSince(c, runs, period{earliest, s.from}))
		isMinor := s.release.minor > runs.minor
		if isMinor { // From its first node on, it also lacks the later releases of the new minor version.
			first := c.got[slices.IndexFunc(c.got, func(r *release) bool { return r.minor == s.release.minor })]
			since = policy.Earlier(since, y.dueSince(c, first, period{c.stays[i].until, s.from}))
			since = policy.Earlier(since, y.cancelledIn(period{c.stays[i].until, s.from}))
		}
		patchedAt := s.from
		if isMinor && y.lacksNewerPatch(runs, s) { // Nothing shows that the older release has that fix.
			patchedAt = time.Time{}
		}
		runs = s.release
		earliest = cmp.Or(since, c.stays[i].until)
		if later := y.dueSince(c, runs, period{earliest, s.from}); isMinor && !later.IsZero() { // It has not brought the latest fixes.
			continue
		}
		if !since.IsZero() {
			all = append(all, entry{behind, c.name, period{since, patchedAt}})
		}
		since = time.Time{}
	}
	if since = cmp.Or(since, y.dueSince(c, runs, period{earliest, cmp.Or(c.exists.until, y.now())})); !since.IsZero() {
		all = append(all, entry{behind, c.name, period{from: since}})
	}
	return all
}

// dueSince returns when, within a period, a cluster first lacked a successor of its release; zero if it never did.
func (y *year) dueSince(c *cluster, runs *release, within period) time.Time {
	for _, r := range y.releases[runs.number+1:] {
		isCorrected := slices.ContainsFunc(y.releases[r.number+1:], func(later *release) bool {
			// A block before the correction has ended the lag, since the cluster then lacked nothing.
			return later.version() == r.version() && r.version() != runs.version() && !r.blocked.contains(later.at.Add(-noticeTime))
		})
		isDue := isCorrected || !r.blocked.contains(within.until) || slices.Contains(c.got, r) || r.at.Before(within.from)
		if r.minor == runs.minor && r.at.Before(within.until) && isDue {
			return policy.Later(r.at, within.from)
		}
	}
	return time.Time{}
}

// cancelledIn returns when a minor upgrade was cancelled during a period, or zero. From then on, a half-upgraded cluster is behind.
func (y *year) cancelledIn(p period) time.Time {
	for _, s := range y.stops {
		if s.kind == cancellation && p.contains(s.from) {
			return s.from
		}
	}
	return time.Time{}
}

// lacksNewerPatch reports whether a cluster has left its minor version without a patch that is newer than the version it went to.
func (y *year) lacksNewerPatch(left *release, arrival stay) bool {
	firstAt := func(r *release) time.Time {
		return y.releases[slices.IndexFunc(y.releases, func(other *release) bool { return other.version() == r.version() })].at
	}
	return slices.ContainsFunc(y.releases, func(r *release) bool {
		return r.minor == left.minor && r.patch > left.patch && r.at.Before(arrival.from) && firstAt(r).Sub(firstAt(arrival.release)) > time.Minute
	})
}
