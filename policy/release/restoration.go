// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A rollback needs a target. A cluster has gone from the image A to the bad B, and then to the correction C, which has failed too. It has
// to return to A, which no catalog may list any more. This file derives that target from the cluster's own upgrades.

// Restoration is what a cluster had before some upgrades.
type Restoration struct {
	// Images are the previous values of the fields that those upgrades have changed, in the order of Workload.Images.
	Images []Image
	// Markers reverse their commits.
	Markers []Change
	// Values are the entries of Images that differ from the current ones.
	Values []string
	// Groups is set if only some node groups return, or if they return to a patch or a named template.
	Groups []GroupRestoration
	// Block is set if that is why the cluster cannot return.
	Block ReturnBlock
}

// markedImages returns the previous values of the markers, without the names of templates that are derived from another value.
func (r Restoration) markedImages() (values []string) {
	for _, m := range r.Markers {
		isDerived := slices.ContainsFunc(r.Markers, func(other Change) bool {
			return other.To != "" && other.To != m.To && strings.Contains(m.To, other.To)
		})
		if !isDerived {
			values = append(values, m.To)
		}
	}
	return values
}

// String names the previous images, or the previous patch with them.
func (r Restoration) String() string {
	values := slices.Clone(r.Values)
	if len(values) == 0 {
		values = r.markedImages()
	}
	var versions, groups []string
	for _, g := range r.Groups {
		versions = append(versions, g.Version)
		groups = append(groups, g.Name)
		if g.Template != "" {
			values = append(values, g.Template)
		}
	}
	images := policy.JoinNames(policy.Distinct(values))
	switch {
	case len(groups) == 0:
		return images
	case images != "":
		images = " with " + images
	}
	return policy.JoinNames(policy.Distinct(versions)) + images + " in " + policy.JoinNames(groups)
}

// restoration returns what a cluster had when it last worked, given its upgrades with the last one first, or else why it cannot return
// to that. The values need not be in any catalog. One that another client has set since is kept. requested means that a user asks.
func (s *State) restoration(history []*Upgrade, w *Workload, requested bool) (r Restoration, whyNot string) {
	upgrades := s.sinceWorking(history)
	details := make([]Details, len(upgrades))
	for i, u := range upgrades {
		details[i] = u.Details()
	}
	changesVersion := slices.ContainsFunc(upgrades, (*Upgrade).changesVersion)
	switch last, first := upgrades[0], upgrades[len(upgrades)-1]; {
	case !last.WritesVersion:
		return r, "the hub does not undo an in-place upgrade"
	case changesVersion && w.HasClass:
		return r, "Cluster API refuses an earlier version for a cluster with a ClusterClass"
	case changesVersion && last.Declared:
		return r, "the hub does not commit an earlier version to Git"
	case changesVersion && slices.ContainsFunc(history[slices.Index(history, first)+1:], first.wasPlannedWithout):
		return r, "another rollout has changed its version since its upgrade was planned, so what it had then is not recorded"
	case changesVersion, slices.ContainsFunc(details, Details.namesTemplates):
		r, whyNot = s.restoreGroups(way{w, upgrades, details, requested, changesVersion && !foundItsVersion(history, first)})
	default:
		r = restoreImages(w, details, last.Declared)
	}
	switch {
	case whyNot != "":
	case len(r.Values)+len(r.Markers)+len(r.Groups) == 0:
		whyNot = "it has nothing left that the hub has changed and can restore"
	case !s.Fleet.CanRestore(w, r):
		whyNot = "its previous values are too many, were not recorded, cannot be written, or are ignored by its ClusterClass"
	}
	return r, whyNot
}

// restoreImages returns all node groups of a cluster to their previous images.
func restoreImages(w *Workload, details []Details, declared bool) (r Restoration) {
	r.addImages(details, w.Images())
	if !declared {
		return r
	}
	if r.Markers = reversed(details); len(r.Markers) == 0 {
		return Restoration{}
	}
	return r
}

// addImages adds the previous values of those fields that some upgrades have changed.
func (r *Restoration) addImages(details []Details, images []Image) {
	for _, current := range images {
		previous, changed := before(details, current)
		if changed {
			r.Images = append(r.Images, previous)
		}
		if previous != current {
			r.Values = append(r.Values, previous.Value)
		}
	}
}

// changesVersion reports whether the previous image of the cluster may have another kubelet (invariant "Version safety").
func (u *Upgrade) changesVersion() bool {
	if len(u.From) == 0 || u.Version == "" {
		return true
	}
	return !policy.Every(u.From, func(kubelet string) bool { return version.KubeletFits(kubelet, u.Version) })
}

// wasPlannedWithout reports whether an earlier upgrade has installed a version that the plan of this one has not seen.
func (u *Upgrade) wasPlannedWithout(earlier *Upgrade) bool {
	isOlder := func(kubelet string) bool { return version.Newer(earlier.Version, kubelet) }
	return earlier.succeeded() && earlier.EndedAt.After(u.CreatedAt) && policy.Every(u.From, isOlder)
}

// foundItsVersion reports whether the last upgrades of a cluster, from first on, have only the version that an earlier one had verified.
// The plan of first does not show that if the earlier one was still running.
func foundItsVersion(history []*Upgrade, first *Upgrade) bool {
	return slices.ContainsFunc(history[slices.Index(history, first)+1:], func(earlier *Upgrade) bool {
		return earlier.succeeded() && earlier.EndedAt.After(first.CreatedAt) && earlier.Version == history[0].Version
	})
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
