// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Explanations of the rows that have ended without a time to patch.
const (
	noStart      = "its rollout has not recorded since when it was behind"
	elsewhere    = "it was upgraded by another tool, or the record is missing"
	unverified   = "the hub no longer counts that lag, but no rollout has verified a patch"
	deleted      = "it was deleted, moved or unregistered before it was patched"
	stillBroken  = "its upgrade has broken it, and no later one has repaired it"
	olderRelease = "a minor upgrade has installed a release that is older than the pending patch"
)

// lagDelay is how long the hub may take to record a lag or a release.
const lagDelay = 5 * time.Minute

// sighting is the state of a cluster when a rollout was planned, or now.
type sighting struct {
	at time.Time
	// since is the start of its lag, or zero.
	since          time.Time
	version, wants string
}

// ledger turns the upgrades of one cluster into rows. It reads them in order, and has at most one row open.
type ledger struct {
	rows []Row
	// open is nil while the cluster is not known to be behind. last is the latest upgrade within it.
	open *Row
	last upgrade
	// due means that the open row has a release that was neither blocked nor withdrawn.
	due bool
	// touched means that an upgrade has started since the last success, which explains a new version.
	touched bool
	// unfixed is why the open row continues although the cluster has got a newer version, or empty.
	unfixed string
	// version and upgradedAt are from the last success.
	version    string
	upgradedAt time.Time
}

// rowsOf returns the rows of a cluster, without their comparison with the objective. present is nil for a deleted cluster. An upgrade
// counts as it did at the end of the period, whatever has happened to it since.
func rowsOf(c *cluster, present *sighting, end, now time.Time) []Row {
	l := &ledger{}
	for i, u := range c.upgrades {
		isUndone := slices.ContainsFunc(c.upgrades, func(other upgrade) bool {
			return other.in.Undoes == u.in.Rollout.Name && other.started() && !other.at().After(end)
		})
		if u.in.Undoes != "" { // A rollback is no patch.
			continue
		}
		l.seePlan(u)
		unfixed := ""
		if u.started() && !isUndone && l.open != nil {
			unfixed = c.whyUnfixed(i, present, end)
		}
		if l.add(u, u.succeeded() && !isUndone && unfixed == ""); u.started() {
			l.unfixed = unfixed
		}
	}
	if present == nil && c.lastLag != nil {
		l.seeDeletion(c.lastLag)
	}
	l.finish(present, now)
	return l.rows
}

// whyUnfixed returns why an upgrade has not ended the lag that it found, apart from its own result; empty if it has.
func (c *cluster) whyUnfixed(i int, present *sighting, end time.Time) string {
	u, later := c.upgrades[i], c.upgrades[i+1:]
	for _, e := range c.episodes {
		if e.Rollout != u.in.Rollout.Name || e.Unrelated || e.From.After(end) {
			continue
		}
		// A fault that has ended without another upgrade was not that of the release.
		if e.Until == nil || slices.ContainsFunc(later, func(next upgrade) bool { return next.started() && !e.endsBefore(next.at()) }) {
			return stillBroken
		}
	}
	if !u.succeeded() || !u.raisesMinor() {
		return ""
	}
	ended, since := fleetv1.Instant(u.EndedAt), cmp.Or(present, &sighting{}).since
	isOfNewMinor := func(next upgrade) bool {
		return next.in.Repair == "" && version.Fits(cmp.Or(next.From...), version.MinorOf(u.in.Version))
	}
	if k := slices.IndexFunc(later, isOfNewMinor); k >= 0 {
		since = fleetv1.Instant(later[k].BehindSince)
	}
	if !since.IsZero() && since.Sub(ended) < lagDelay { // It was behind on arrival.
		return olderRelease
	}
	return ""
}

func (u upgrade) raisesMinor() bool { return version.LaterMinor(u.in.Version, cmp.Or(u.From...)) }

// predatesPendingPatch reports whether a patch that a cluster with a version lacked was published after the target of the upgrade.
func (u upgrade) predatesPendingPatch(from string) bool {
	targetAt, known := u.in.published[u.in.Version]
	for patch, at := range u.in.published {
		isPending := version.Newer(patch, from) && !version.LaterMinor(patch, from) && at.Before(u.at())
		if known && isPending && at.Sub(targetAt) > lagDelay {
			return true
		}
	}
	return false
}

// seeDeletion ends the rows of a cluster that was behind when it was deleted.
func (l *ledger) seeDeletion(lag *episode) {
	if l.hasRowSince(lag.From.Time) { // It was deleted seconds after its patch.
		return
	}
	l.see(sighting{at: lag.Until.Time, since: lag.From.Time, version: lag.Has, wants: lag.Wants})
	l.open.Policy = cmp.Or(l.open.Policy, lag.policy)
	l.abandon(deleted, lag.Until.Time)
}

// hasRowSince reports whether a lag with that start has ended already.
func (l *ledger) hasRowSince(since time.Time) bool {
	return slices.ContainsFunc(l.rows, func(r Row) bool { return r.Since.Equal(since) })
}

// finish ends the open row with what the cluster shows now.
func (l *ledger) finish(present *sighting, now time.Time) {
	if present != nil {
		l.see(*present)
	}
	switch {
	case l.open == nil:
	case present == nil:
		l.abandon(deleted, cmp.Or(fleetv1.Instant(l.last.EndedAt), fleetv1.Instant(l.last.in.EndedAt), now))
	case !present.since.IsZero(), l.last.isRunning():
		// The lag ends with the last machine, but the row stays open until the cluster is verified.
		l.open.Result = Open
		l.knownBehindUntil(now)
		l.end(now)
	case l.unfixed == stillBroken:
		l.knownBehindUntil(now)
		l.abandon(stillBroken, now)
	default:
		l.abandon(unverified, now)
	}
}

// seePlan reads the state in which the plan of an upgrade, and then its start, have found the cluster.
func (l *ledger) seePlan(u upgrade) {
	seen := sighting{at: u.in.plannedAt(), since: fleetv1.Instant(u.BehindSince), version: cmp.Or(u.From...), wants: u.in.Version}
	switch {
	case u.in.Repair != "":
		// A correction can end a row, but starts none.
	case seen.at.Before(l.upgradedAt):
		// Its plan describes the cluster before the last success.
	default:
		l.see(seen)
	}
	// Seconds after a patch, the WorkloadCluster may still show the lag that this patch has ended.
	if l.open == nil && u.started() && u.BehindAtStart != nil && !l.hasRowSince(u.BehindAtStart.Time) {
		l.see(sighting{at: u.at(), since: u.BehindAtStart.Time, version: cmp.Or(l.version, seen.version), wants: u.in.Version})
	}
}

// add reads the result of an upgrade. holds means that it has succeeded, and has left the cluster patched and working.
func (l *ledger) add(u upgrade, holds bool) {
	l.touched = l.touched || u.started()
	// An upgrade for a snap channel or from an old record has no start. A minor upgrade of a patched cluster needs no row, nor
	// does an upgrade that has only verified a correction.
	if l.open == nil && holds && u.StartedAt != nil && u.in.Repair == "" && !u.raisesMinor() {
		l.open = &Row{From: cmp.Or(u.From...), Why: noStart}
	}
	if l.open != nil {
		l.extend(u, holds)
	}
	if holds {
		l.version = cmp.Or(u.To...)
		l.upgradedAt = fleetv1.Instant(u.EndedAt)
		l.touched = false
	}
}

// extend adds an upgrade to the open row.
func (l *ledger) extend(u upgrade, holds bool) {
	l.last = u
	l.due = l.due || !l.lastWasRecalled()
	l.open.Policy = u.in.Policy
	l.open.Rollout = u.in.Rollout.Name
	switch ended := fleetv1.Instant(u.EndedAt); {
	case u.Result == fleetv1.UpgradeRemoved:
		l.knownBehindUntil(ended)
	case !holds:
	case !l.touched:
		l.abandon(elsewhere, ended)
	case u.raisesMinor() && u.predatesPendingPatch(l.open.From):
		l.knownBehindUntil(ended)
		l.abandon(olderRelease, ended) // Its minor version has no later release, which does not show that it has the fix.
	default:
		l.open.To = u.in.Version
		l.open.PatchedAt = ended.UTC()
		for _, a := range u.approvals() {
			l.open.ApprovedBy = append(l.open.ApprovedBy, a.By)
		}
		l.open.Behind = 0
		l.knownBehindUntil(ended)
		l.end(ended)
	}
}

// see accounts for what has happened outside rollouts, and opens a row if the cluster is behind.
func (l *ledger) see(s sighting) {
	switch {
	case l.open == nil:
		if !l.touched && isNewer(s.version, l.version) {
			l.open = &Row{From: l.version, To: s.version}
			l.abandon(elsewhere, s.at)
		}
	case s.since.Equal(l.open.Since), l.unfixed != "":
	case l.last.isRunning():
		// After its last machine, the lag is already that of the next release, if there is one.
	case !l.due:
		l.open = nil // The cluster was not due to get that release.
	case isNewer(s.version, l.open.From) && !l.touched:
		l.abandon(elsewhere, s.at)
	case isNewer(s.version, l.open.From) && !s.since.IsZero():
		l.abandon(unverified, s.at)
	default:
		// The hub counts anew after a rollback, a restore or a new policy, but the cluster has got nothing. The row keeps the earlier start.
		l.open.Since = policy.Earlier(l.open.Since, s.since.UTC())
	}
	l.version = ""
	if s.since.IsZero() {
		return
	}
	if l.open == nil {
		l.open = &Row{Since: s.since.UTC(), From: s.version}
		l.touched = false
	}
	l.open.To = cmp.Or(s.wants, l.open.To)
	l.knownBehindUntil(s.at)
}

// lastWasRecalled reports whether the version of the last upgrade is recalled, or the image that was all it would have changed.
func (l *ledger) lastWasRecalled() bool {
	isRecalledImage := l.last.in.valuesRecalled && l.open.From == l.open.To
	return l.last.in.recalled || isRecalledImage
}

func (l *ledger) knownBehindUntil(at time.Time) {
	if !l.open.Since.IsZero() {
		l.open.Behind = max(l.open.Behind, secondsOf(at.Sub(l.open.Since)))
	}
}

// abandon ends the open row at an unknown time.
func (l *ledger) abandon(why string, latest time.Time) {
	l.open.Why = why
	l.end(latest)
}

func (l *ledger) end(at time.Time) {
	l.open.endedBy = at
	l.rows = append(l.rows, *l.open)
	l.open = nil
	l.due = false
	l.unfixed = ""
}

// isNewer is false if a version is unknown.
func isNewer(a, b string) bool { return a != "" && b != "" && version.Newer(a, b) }
