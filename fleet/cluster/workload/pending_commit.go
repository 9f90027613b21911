// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"
	"slices"

	"github.com/windlass-dev/windlass/policy/version"
)

// PendingCommitKey holds the description of a commit that a GitOps tool may still apply. Until it does, the holds on the pools stay.
// +windlass:annotation=Windlass;Cluster
const PendingCommitKey = "windlass.dev/pending-commit"

// PendingCommit is the value of PendingCommitKey.
type PendingCommit struct {
	Version string `json:"version"`
	// Templates is the result of TemplateNames before a commit that keeps the version.
	Templates map[string]string `json:"templates,omitempty"`
	// Markers is a hash of the marked values after the commit.
	Markers string `json:"markers"`
}

// String returns the value of the annotation.
func (c PendingCommit) String() string {
	text, _ := json.Marshal(c) //nolint:errchkjson // it has only strings
	return string(text)
}

// PendingCommit returns the commit that the Cluster announces, and reports whether it is still to be applied.
func (w *ClusterState) PendingCommit() (PendingCommit, bool) {
	text := w.Cluster.Annotations[PendingCommitKey]
	if text == "" {
		return PendingCommit{}, false
	}
	var c PendingCommit
	if json.Unmarshal([]byte(text), &c) != nil { // An invalid annotation counts as one that was removed.
		return c, false
	}
	return c, w.Lacks(c.Version) || len(c.Templates) > 0 && !w.TemplateChanged(c.Templates)
}

func (w *ClusterState) awaitsCommit() bool {
	_, pending := w.PendingCommit()
	return pending
}

// PendingCommitIsObsolete reports whether the Cluster has PendingCommitKey although the commit was applied, or no hold is left to keep.
func (w *ClusterState) PendingCommitIsObsolete() bool {
	held := func(g NodeGroup) bool { return w.HoldOn(g).Any() }
	return w.Cluster.Annotations[PendingCommitKey] != "" && !w.Cluster.IsPaused() && (!w.awaitsCommit() || !slices.ContainsFunc(w.Groups, held))
}

// Lacks reports whether a field from which Cluster API takes a version has an older one.
func (w *ClusterState) Lacks(want string) bool {
	older := func(spec string) bool { return !version.SpecFits(spec, want) && !version.LaterMinor(spec, want) }
	if w.Cluster.Class != "" {
		return older(w.Cluster.TopologyVersion)
	}
	return slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return !g.Deleting && older(g.Version) })
}

// TemplateNames returns the machine template and the bootstrap template of each node group, by its ID.
func (w *ClusterState) TemplateNames() map[string]string {
	names := map[string]string{}
	for _, g := range w.Groups {
		names[g.ID()] = g.templateNames()
	}
	return names
}

func (o NodeGroup) templateNames() string {
	if o.Bootstrap == "" {
		return o.Template.Name
	}
	return o.Template.Name + "," + o.Bootstrap
}

// TemplateChanged reports whether any node group has got another template since TemplateNames returned before.
func (w *ClusterState) TemplateChanged(before map[string]string) bool {
	return slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return g.TemplateChanged(before) })
}

// TemplateChanged reports whether the node group has got another template since TemplateNames returned before.
func (o NodeGroup) TemplateChanged(before map[string]string) bool {
	previous, found := before[o.ID()]
	return found && previous != o.templateNames()
}
