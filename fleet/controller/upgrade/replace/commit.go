// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/plan"
)

// These are the limits of CommitStatus.
const maxPreviousValues, maxValueLength, maxWarnings = 64, 253, 3

// PlannedEdits is Edits for the cluster as it is now.
func (Method) PlannedEdits(u method.Upgrade) ([]commit.Edit, error) {
	if announcedInGit(u) {
		return nil, errors.New("the commit of an earlier upgrade is not applied yet; let the GitOps tool apply it, or revert it. If it changes no " +
			"template, remove the annotation " + workload.PendingCommitKey + " from the Cluster")
	}
	edits, err := (Method{}).Edits(u.Repository.Markers, u.Object, declaredStatus(u))
	return edits, cmp.Or(u.Repository.Explain(err), u.Repository.CheckDuplicates(edits))
}

// announcedInGit reports whether Git has the commit that the Cluster still waits for.
func announcedInGit(u method.Upgrade) bool {
	c, pending := u.State.PendingCommit()
	return pending && c.Markers == hashOf(u.Repository.Markers, nil)
}

// declaredStatus summarizes the cluster, with the version that Git declares for the control plane.
func declaredStatus(u method.Upgrade) *fleetv1.WorkloadClusterStatus {
	u.State.RegisteredVariables = workload.VariableFields(u.Object.Spec.ClusterAPI)
	if images := u.Object.Spec.ClusterAPI.ImageList(); len(images) > 0 {
		u.State.ReadUnwatched(func(_ string, ref capi.Ref) nodeimage.Facts { return nodeimage.Read(u.Templates.Read[ref], images) })
	}
	s := inventory.Status("", u.State.WithoutDeletedPools())
	if s.ControlPlane != nil && s.ClusterClass != "" {
		s.ControlPlane.Version = u.State.Cluster.TopologyVersion
	}
	return &s
}

// valuesAfter returns the distinct marked values after some edits, in order.
func valuesAfter(markers []commit.Marker, edits []commit.Edit, valueOf func(commit.Marker) string) (values []string) {
	for _, m := range markers {
		if i := slices.IndexFunc(edits, func(e commit.Edit) bool { return e.Path == m.Path && e.Line == m.Line }); i >= 0 {
			m.Value = edits[i].To
		}
		values = append(values, valueOf(m))
	}
	slices.Sort(values)
	return slices.Compact(values)
}

func hashOf(markers []commit.Marker, edits []commit.Edit) string {
	return fmt.Sprintf("%.32s", plan.ContentHash(valuesAfter(markers, edits, func(m commit.Marker) string { return m.Value })))
}

// announcement returns the annotations that the Cluster needs before a push.
func announcement(u method.Upgrade, edits []commit.Edit) map[string]string {
	annotations := map[string]string{workload.PreviousVariablesKey: ""}
	if v := wantedVariables(u); v != nil {
		annotations[workload.PreviousVariablesKey] = v.Record
	}
	if proposes(u) { // There is no hold to keep before the merge.
		// The same edits may have been announced for a direct push. Any other announcement stays, with the holds of its commit.
		if c, _ := u.State.PendingCommit(); len(edits) > 0 && c.Markers == hashOf(u.Repository.Markers, edits) {
			annotations[workload.PendingCommitKey] = ""
		}
		return annotations
	}
	c := workload.PendingCommit{Version: u.Groups[0].Version, Markers: hashOf(u.Repository.Markers, edits)}
	if observed := u.Observation.Replacement.Commit; observed != nil && observed.Proposal.OtherResultPending {
		c = workload.PendingCommit{Version: versionInGit(u), Markers: hashOf(u.Repository.Markers, nil)}
	}
	if !u.State.Lacks(c.Version) {
		c.Templates = u.State.TemplateNames()
	}
	annotations[workload.PendingCommitKey] = c.String()
	return annotations
}

// announcesCommit reports whether the Cluster announces the values that Git has. Before those are read, nothing can be announced.
func announcesCommit(u method.Upgrade) bool {
	c, _ := u.State.PendingCommit()
	return !wasRead(u) || c.Markers == hashOf(u.Repository.Markers, nil)
}

func isAnnounced(u method.Upgrade, edits []commit.Edit) bool {
	for key, value := range announcement(u, edits) {
		if u.State.Cluster.Annotations[key] != value {
			return false
		}
	}
	return marks(u, u.State.Cluster.Meta)
}

// NewCommit returns the status to store before a push.
func (Method) NewCommit(u method.Upgrade) *fleetv1.CommitStatus {
	edits, _ := (Method{}).PlannedEdits(u) // The decision to push has seen no error.
	c := &fleetv1.CommitStatus{Base: u.Repository.Head, Templates: u.State.TemplateNames(), OnlyTemplates: missingInSpecs(u) == ""}
	c.Markers = markerChanges(u.Repository.Markers, edits)
	recordForRevert(u, c, edits)
	for _, warning := range append(u.Repository.Warnings(edits), commit.KeptNames(edits)...) {
		if len(c.Warnings) < maxWarnings {
			c.Warnings = append(c.Warnings, fleetv1.Bound(warning))
		}
	}
	kept := valuesAfter(u.Repository.Markers, edits, commit.Marker.Bare)
	for _, v := range replacedValues(u, edits) {
		if v != "" && len(v) <= maxValueLength && !slices.Contains(kept, v) && len(c.PreviousValues) < maxPreviousValues {
			c.PreviousValues, kept = append(c.PreviousValues, v), append(kept, v)
		}
	}
	return c
}

// replacedValues returns the old values of the edits, and of earlier commits that were never verified. A node group without a marker
// still has the oldest.
func replacedValues(u method.Upgrade, edits []commit.Edit) (values []string) {
	for _, e := range edits {
		if e.Version() == "" {
			values = append(values, e.Bare())
		}
	}
	if len(u.Object.Spec.ClusterAPI.MarkedValues()) == 0 {
		return values
	}
	return append(values, u.Repository.ReplacedValues...)
}

// ConfirmedCommit returns status.commit with the result of its push. It is nil if no push has taken effect, and none can.
func (Method) ConfirmedCommit(u method.Upgrade) *fleetv1.CommitStatus {
	c, r := u.Object.Status.Commit.DeepCopy(), u.Repository
	switch {
	case c == nil, r.Pushing:
	case c.Hash != "":
		c.RevertedAt = revertedAt(u)
		if p := c.Proposal; p != nil && u.Object.Spec.Intent == fleetv1.IntentRun && !wasDeclined(p) { // The rollout has continued.
			p.Unexpected = false
		}
		return withOwnRevert(u, c)
	case c.Proposal != nil:
		return confirmedProposal(u, c)
	case r.Hash != "":
		c.Hash, c.Since = r.Hash, *fleetv1.WholeSeconds(r.PushedAt)
	case !r.At.IsZero() && hasTarget(u):
		c.Hash, c.Since, c.Adopted = r.Head, *fleetv1.WholeSeconds(r.At), true
	case r.DoubtUntil.IsZero():
		return nil
	}
	return c
}

// revertedAt is the value of CommitStatus.RevertedAt. It stays as it is while the files cannot be read.
func revertedAt(u method.Upgrade) *metav1.Time {
	switch c, r := u.Object.Status.Commit, u.Repository; {
	case r.At.IsZero(), len(r.Markers) == 0:
		return c.RevertedAt
	case hasTarget(u):
		return nil
	default:
		return cmp.Or(c.RevertedAt, fleetv1.WholeSeconds(r.At))
	}
}

// HasTarget implements method.Committer.
func (Method) HasTarget(u method.Upgrade) bool { return hasTarget(u) }

// hasTarget reports whether the files were read, and a commit of the target would change no marked value.
func hasTarget(u method.Upgrade) bool {
	edits, err := fill(u.Repository.Markers, u.Object, declaredStatus(u))
	return len(u.Repository.Markers) > 0 && err == nil && len(edits) == 0
}
