// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// The hub has verified ami-june in eu-1, and its owner then installs ami-hotfix. The cluster now lacks the image of the catalog, but a
// catch-up would replace all its machines with an older one. The owner's image therefore stays until another release, or a restart.

// OwnersImages has that rule.
type OwnersImages struct{ *State }

// Keeps reports whether the owner of a cluster has replaced its artifact from a release with an image that it never had, and that
// the catalog does not block.
func (s OwnersImages) Keeps(w *Workload, t Target) bool {
	isVerified := policy.ParseArtifact(w.VerifiedArtifact).Version == t.Version && w.VerifiedArtifact == t.artifact(w)
	if !isVerified || !w.HasNewImage() {
		return false
	}
	var images []string
	for _, image := range w.Images() {
		images = append(images, image.Value)
	}
	return Blocks(s).ofImages(w, t.Version, images).Message == ""
}

// omit takes such clusters out of a rollout that no user has requested.
func (s OwnersImages) omit(in *plan.Input, r *Record) {
	if !r.isAutomatic() {
		return
	}
	for i := range in.Candidates {
		if c := &in.Candidates[i]; !c.AtTarget && s.Keeps(s.Fleet.Workload(c.ID), r.Target) {
			c.Refusal = refusal(policy.ReasonFailedBefore, "its owner has installed another image; the next release or a restart replaces that")
		}
	}
}
