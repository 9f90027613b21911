// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Restoration is what a cluster had before some upgrades.
type Restoration struct {
	// Images are the previous values of the fields that those upgrades have changed, in the order of Workload.Images.
	Images []Image
	// Markers reverse their commits.
	Markers []Change
	// Values are those of Images that differ from the current ones.
	Values []string
}

// String names the previous images.
func (r Restoration) String() string {
	values := slices.Clone(r.Values)
	if len(values) == 0 {
		for _, m := range r.Markers {
			values = append(values, m.To)
		}
	}
	return policy.JoinNames(distinct(values))
}

// restoration returns the values that a cluster had when it last worked, given its upgrades with the last one first. They need not be in
// any catalog. A value that another client has set since is kept.
func (s *State) restoration(history []*Upgrade, w *Workload) (r Restoration, found bool) {
	upgrades := s.sinceWorkingImage(history)
	if slices.ContainsFunc(upgrades, (*Upgrade).changesVersion) {
		return r, false
	}
	details := make([]Details, len(upgrades))
	for i, u := range upgrades {
		details[i] = u.Details()
	}
	for _, current := range w.Images() {
		previous, changed := before(details, current)
		if changed {
			r.Images = append(r.Images, previous)
		}
		if previous != current {
			r.Values = append(r.Values, previous.Value)
		}
	}
	found = len(r.Values) > 0
	if upgrades[0].Declared {
		r.Markers = reversed(details)
		found = len(r.Markers) > 0
	}
	return r, found && s.Fleet.CanRestore(w, r)
}

// sinceWorkingImage cuts the history of a cluster at its last good upgrade. A correction that fails too must not return to the
// image that it was meant to correct.
func (s *State) sinceWorkingImage(history []*Upgrade) []*Upgrade {
	failed := []*Upgrade{history[0]}
	for _, u := range history[1:] {
		switch r := s.rollout(u.Rollout); {
		case r != nil && r.isRollback():
		case s.hasWorked(r, u):
			return failed
		default:
			failed = append(failed, u)
		}
	}
	return failed
}

// hasWorked reports whether an upgrade has succeeded and soaked, and has not broken its cluster later. r is nil for another policy.
func (s *State) hasWorked(r *Record, u *Upgrade) bool {
	if suspension := s.suspensionOf(u); suspension != nil && suspension.Cluster == u.Path {
		return false
	}
	if !u.succeeded() || u.RolledBackBy != "" {
		return false
	}
	if r == nil || r.Phase == policy.PhaseSucceeded {
		return true
	}
	return r.artifact(u.Artifact).Evidence == policy.EvidencePassed && r.soakFailure(u) == ""
}

// changesVersion reports whether the previous image of the cluster may have another kubelet (invariant "Version safety").
func (u *Upgrade) changesVersion() bool {
	if len(u.From) == 0 || u.Version == "" {
		return true
	}
	return !every(u.From, func(kubelet string) bool { return version.KubeletFits(kubelet, u.Version) })
}

// before follows a field back through some upgrades, and reports whether any of them has changed it in any pool.
func before(upgrades []Details, image Image) (previous Image, changed bool) {
	for _, u := range upgrades {
		changed = changed || slices.ContainsFunc(u.Changes, func(c Change) bool { return c.Field == image.Field })
		for _, pool := range []string{image.Pool, ""} {
			i := slices.IndexFunc(u.Changes, func(c Change) bool { return c.Field == image.Field && c.Pool == pool && c.To == image.Value })
			if i >= 0 {
				image.Value = u.Changes[i].From
				break
			}
		}
	}
	return image, changed
}

// reversed returns the changes that undo some commits, unless the last one is not in effect.
func reversed(upgrades []Details) (markers []Change) {
	if upgrades[0].Ineffective {
		return nil
	}
	for _, u := range upgrades {
		for _, change := range u.Markers {
			switch i := slices.IndexFunc(markers, func(m Change) bool { return m.Field == change.Field }); {
			case i < 0:
				markers = append(markers, Change{Field: change.Field, From: change.To, To: change.From})
			case markers[i].To == change.To:
				markers[i].To = change.From
			}
		}
	}
	return slices.DeleteFunc(markers, func(m Change) bool { return m.From == m.To })
}
