// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user blocks the image A because of a vulnerability, and its successor B then breaks eu-1. A rollback would replace the running Nodes
// of eu-1 with A. A block therefore refuses such a rollback, and halts one that exists. It does not stop an abort, in which the Nodes
// that run the previous release merely keep it.

// ReturnBlock is a block of the release to which a rollback would return. It is zero if there is none.
type ReturnBlock struct {
	Message string
	// Version is the entry of the catalog that has the block, and is empty if an earlier catalog had it. Value has the form NAME=VALUE,
	// and is empty if the whole version is blocked.
	Version, Value string
}

// Blocks applies the blocks of a catalog to the rollouts and rollbacks of a policy.
type Blocks struct{ *State }

// OfRollout returns why a rollout is blocked, which halts it, or an empty string if it is not.
func (s Blocks) OfRollout(r *Record) string {
	if r.isRollback() && !r.isCorrection() {
		return s.ofRollback(r).Message
	}
	return s.Block(r.Target)
}

// isHaltedByBlock is false for a correction, whose block says that the correction itself is bad.
func (r *Record) isHaltedByBlock() bool {
	return r.Running && r.StoppedBy == policy.ReasonVersionBlocked && !r.isCorrection()
}

// AgainstReturn returns the block that halts the rollback of a cluster, or that would refuse a request for one.
func (s Blocks) AgainstReturn(path string) ReturnBlock {
	w := policy.First(s.Fleet.Selected(), func(w *Workload) bool { return w.Path == path })
	if w == nil {
		return ReturnBlock{}
	}
	history := s.timeline(w.ID).changes(w.UID)
	last := slices.IndexFunc(history, func(u *Upgrade) bool { return !s.rollout(u.Rollout).isRollback() })
	if last < 0 {
		return ReturnBlock{}
	}
	if r := s.lastRollbackOf(history[last]); !r.wasCancelled() && r.Running && !r.isCorrection() {
		return s.ofRollback(r)
	}
	to, _ := s.wayBack(withoutReturns(history, last, s.rollout), w, true)
	return to.Block
}

// ofRollback returns the block that halts an existing rollback, or the zero value. The rollback must not be a correction.
func (s Blocks) ofRollback(r *Record) ReturnBlock {
	undone := s.upgrade(r.Undoes.Upgrade)
	if undone == nil || s.workloadOf(undone) == nil {
		return ReturnBlock{}
	}
	history := s.timeline(undone.Cluster).changes(undone.ClusterUID)
	last := slices.Index(history, undone)
	if last < 0 {
		return ReturnBlock{}
	}
	return s.ofRestoration(r.Restores, withoutReturns(history, last, s.rollout), s.workloadOf(undone))
}

// ofRestoration returns a block of what a restoration installs in place of running Nodes. history has the last upgrade first.
func (s Blocks) ofRestoration(to Restoration, history []*Upgrade, w *Workload) ReturnBlock {
	if s.Policy.Catalog == "" {
		return ReturnBlock{}
	}
	undone := s.sinceWorking(history)
	for _, g := range w.Groups {
		previous := GroupRestoration{Version: undone[0].Version}
		if len(to.Groups) > 0 {
			previous = policy.First(to.Groups, func(other GroupRestoration) bool { return other.Kind == g.Kind && other.Name == g.Name })
		}
		if previous.Version == "" || !previous.replacesNodesOf(g, undone) {
			continue
		}
		if block := s.ofImages(w, previous.Version, append(to.imagesIn(g), previous.Template)); block.Message != "" {
			return block
		}
	}
	return ReturnBlock{}
}

// replacesNodesOf reports whether a node group has Nodes with what some upgrades have installed.
func (previous GroupRestoration) replacesNodesOf(g NodeGroup, undone []*Upgrade) bool {
	if previous.Undoes != "" {
		return slices.ContainsFunc(g.Kubelets, func(kubelet string) bool { return version.Newer(kubelet, previous.Version) })
	}
	// The inventory does not show the image of each machine. In a node group without a change, all count as verified from the start.
	return slices.ContainsFunc(undone, func(u *Upgrade) bool {
		d := u.Details()
		isChanged := len(d.Changes) == 0 || slices.ContainsFunc(d.Changes, func(c Change) bool { return c.Pool == "" || c.Pool == g.Pool })
		return isChanged && slices.Contains(d.Reached, g.id())
	})
}

// imagesIn returns the values that a node group may get. A marker does not say to which one it belongs.
func (r Restoration) imagesIn(g NodeGroup) (values []string) {
	for _, image := range r.Images {
		if image.Pool == "" || image.Pool == g.Pool {
			values = append(values, image.Value)
		}
	}
	for _, m := range r.Markers {
		values = append(values, m.To)
	}
	return values
}

// ofImages returns the block of a version, or of a value that one of some images in a cluster was made from.
func (s Blocks) ofImages(w *Workload, v string, images []string) ReturnBlock {
	c := &s.Catalog
	if why := c.Block(v); why != "" {
		entry := policy.First(c.Listed, func(l Listed) bool { return l.Blocked && matches(l.Version, v) })
		return ReturnBlock{Message: why, Version: entry.Version}
	}
	for _, pair := range policy.First(c.Listed, func(l Listed) bool { return l.Version == v }).BlockedValues {
		if slices.ContainsFunc(images, func(image string) bool { return s.isMadeFrom(w, image, pair) }) {
			return ReturnBlock{Message: c.Block(v, pair), Version: v, Value: pair}
		}
	}
	return ReturnBlock{}
}

// isMadeFrom reports whether an image has a value of the catalog, to which a policy may have added text. The upgrade that has installed
// the image knows its values, so that a block of "june" does not apply to "hotfix-june".
func (s Blocks) isMadeFrom(w *Workload, image, pair string) bool {
	if _, value, _ := strings.Cut(pair, "="); !strings.Contains(image, value) {
		return false
	}
	for _, u := range s.timeline(w.ID).upgrades {
		pairs := policy.ParseArtifact(u.Artifact).Pairs()
		if len(pairs) > 0 && !s.rollout(u.Rollout).isRollback() && slices.Contains(u.Details().Installed, image) {
			return slices.Contains(pairs, pair)
		}
	}
	return hasValue(image, pair)
}
