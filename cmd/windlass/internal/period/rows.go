// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package period

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// Explanations of the rows that have ended without a time to patch.
const (
	noStart    = "its rollout has not recorded since when it was behind"
	elsewhere  = "it was upgraded by another tool, or the record is missing"
	unverified = "the hub no longer counts that lag, but no rollout has verified a patch"
	deleted    = "it was deleted, moved or unregistered before it was patched"
)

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
	// touched means that an upgrade has started since the last success, which explains a new version.
	touched bool
	// version and upgradedAt are from the last success.
	version    string
	upgradedAt time.Time
}

// rowsOf returns the rows of a cluster, without their comparison with the objective. present is nil for a deleted cluster.
func rowsOf(upgrades []upgrade, present *sighting, now time.Time) []Row {
	l := &ledger{}
	for _, u := range upgrades {
		isUndone := slices.ContainsFunc(upgrades, func(other upgrade) bool { return other.in.Undoes == u.in.Rollout.Name && other.started() })
		l.add(u, u.succeeded() && !isUndone)
	}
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
	default:
		l.abandon(unverified, now)
	}
	return l.rows
}

// add reads one upgrade. holds means that it has succeeded, and was not rolled back.
func (l *ledger) add(u upgrade, holds bool) {
	seen := sighting{at: u.in.plannedAt(), since: fleetv1.Instant(u.BehindSince), version: cmp.Or(u.From...), wants: u.in.Version}
	switch {
	case u.in.Undoes != "":
		return // A rollback is no patch.
	case u.in.Repair != "":
		// A correction can end a row, but starts none.
	case seen.at.Before(l.upgradedAt):
		// Its plan describes the cluster before the last success.
	default:
		l.see(seen)
	}
	l.touched = l.touched || u.started()
	// An upgrade for a snap channel or from an old record has no start. A minor upgrade of a patched cluster needs no row.
	if l.open == nil && holds && u.started() && u.in.Repair == "" && !version.LaterMinor(u.in.Version, seen.version) {
		l.open = &Row{From: seen.version, Why: noStart}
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
	l.open.Policy = u.in.Policy
	l.open.Rollout = u.in.Rollout.Name
	switch ended := fleetv1.Instant(u.EndedAt); {
	case u.Result == fleetv1.UpgradeRemoved:
		l.knownBehindUntil(ended)
	case !holds:
	case !l.touched:
		l.abandon(elsewhere, ended)
	default:
		l.open.To = u.in.Version
		l.open.PatchedAt = ended.UTC()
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
	case s.since.Equal(l.open.Since):
	case l.last.isRunning():
		// After its last machine, the lag is already that of the next release, if there is one.
	case l.last.in.recalled, l.lackedOnlyRecalledImage():
		l.open = nil // The cluster was not due to get that release.
	case isNewer(s.version, l.open.From) && !l.touched:
		l.abandon(elsewhere, s.at)
	case isNewer(s.version, l.open.From) && !s.since.IsZero():
		l.abandon(unverified, s.at)
	default:
		// The hub counts anew after a rollback, a restore or a new policy, but the cluster has got nothing. The row keeps its start.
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

func (l *ledger) lackedOnlyRecalledImage() bool {
	return l.last.in.valuesRecalled && l.open.From == l.open.To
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
}

// isNewer is false if a version is unknown.
func isNewer(a, b string) bool { return a != "" && b != "" && version.Newer(a, b) }
