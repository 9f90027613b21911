// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// ArtifactProgress is how far an artifact has come in one policy.
type ArtifactProgress struct {
	Artifact string `json:"artifact"`
	Version  string `json:"version"`
	// Published is zero if the catalog no longer has it.
	Published time.Time `json:"published,omitzero"`
	// State is Untested, OnTrial, Passed, Failed, Suspended, Cancelled or Blocked. Message explains a suspension.
	State   string `json:"state"`
	Message string `json:"message,omitempty"`
	// TriedIn is the path of the cluster that went first, or that has caused the suspension.
	TriedIn string `json:"triedIn,omitempty"`
	// Clusters counts those that the artifact is for, and Installed those of them that run it.
	Clusters  int `json:"clusters"`
	Installed int `json:"installed"`
}

// Progress returns the artifacts that the clusters of the policy run or lack. It omits untested ones that a newer version has overtaken.
func (s Series) Progress(now time.Time) (all []ArtifactProgress) {
	installed, evidence := s.installations(), ledger(s.Policy, s.Rollouts)
	failedIn := s.failedClusters()
	for _, group := range s.publicationsByMinor(now) {
		rows := artifactRows{byName: map[string]*artifactRow{}}
		for _, wc := range group.clusters {
			rows.add(wc, s.oldestIncluded(wc), group.publications, installed)
		}
		for _, row := range rows.ordered {
			progress := s.withState(row, evidence.Find(targetID(row.publication.target), row.Artifact))
			if cluster := failedIn[row.Artifact]; cluster != "" && progress.State == string(policy.EvidenceUntested) {
				progress.State = string(policy.EvidenceFailed)
				progress.TriedIn = cluster
			}
			if row.Installed > 0 || row.wanted || progress.State != string(policy.EvidenceUntested) {
				all = append(all, progress)
			}
		}
	}
	return all
}

// failedClusters returns, by artifact, the first path among the clusters that have failed with it. A policy without canaries has no
// trials, so its evidence does not record these failures.
func (s Series) failedClusters() map[string]string {
	rollouts := ByName(s.Rollouts)
	first := map[string]string{}
	for _, cu := range s.Inventory.Upgrades {
		ro := rollouts[cu.Spec.Rollout.Name]
		if ro == nil || ro.IsRollback() || !MayBlameArtifact(cu) {
			continue
		}
		if path, found := first[cu.Spec.Artifact]; !found || cu.Path() < path {
			first[cu.Spec.Artifact] = cu.Path()
		}
	}
	return first
}

// MayBlameArtifact reports whether an upgrade has failed in a way that its version or its image could have caused.
func MayBlameArtifact(cu *fleetv1.ClusterUpgrade) bool {
	reason := cu.Status.Reason
	unrelated := reason == policy.ReasonChangedByOther || reason == policy.ReasonMemberUnreachable || policy.IsLocalFailure(reason)
	return cu.Status.Phase == fleetv1.UpgradeFailed && !unrelated
}

type artifactRow struct {
	ArtifactProgress

	publication publication
	// wanted means that it has the newest unblocked version for a cluster.
	wanted bool
}

type artifactRows struct {
	ordered []*artifactRow
	byName  map[string]*artifactRow
}

// add counts a cluster for each artifact from the newest to its own.
func (r *artifactRows) add(wc *fleetv1.WorkloadCluster, kubelet string, publications []publication, installed installations) {
	var counted []string
	var own, newest string
	for _, p := range publications {
		name := installed.artifact(wc, p)
		pastOwn := own != "" && name != own
		if pastOwn || version.Newer(kubelet, p.Version) {
			return
		}
		if name == "" {
			continue
		}
		row := r.rowOf(name, p)
		if slices.Contains(counted, name) { // The releases differ only for other clusters.
			continue
		}
		counted = append(counted, name)
		row.Clusters++
		if newest == "" && !p.Blocked {
			newest = p.Version
		}
		row.wanted = row.wanted || p.Version == newest
		if !version.Downgrades(p.Version, kubelet) && installed.has(wc, p) {
			row.Installed++
			own = name
		}
	}
}

// rowOf returns the row of an artifact, which counts as published with the first release that has it.
func (r *artifactRows) rowOf(name string, p publication) *artifactRow {
	row := r.byName[name]
	if row == nil {
		row = &artifactRow{ArtifactProgress: ArtifactProgress{Artifact: name, Version: p.Version}, publication: p}
		r.byName[name] = row
		r.ordered = append(r.ordered, row)
	}
	if row.publication.Blocked { // The blocked value may be that of other clusters.
		row.publication = p
	}
	if p.rollout == nil {
		row.Published = policy.Earlier(row.Published, p.Since.UTC())
	}
	return row
}

func (s Series) withState(row *artifactRow, e release.Entry) ArtifactProgress {
	progress := row.ArtifactProgress
	progress.State = string(e.Evidence)
	progress.TriedIn = e.Cluster
	own := slices.IndexFunc(s.Policy.Status.Suspensions, func(x fleetv1.Suspension) bool { return x.Artifact == row.Artifact })
	switch {
	case row.publication.Blocked:
		progress.State = "Blocked"
	case e.Evidence == policy.EvidenceFailed:
	case e.Cancelled:
		progress.State = "Cancelled"
	case own >= 0:
		suspension := s.Policy.Status.Suspensions[own]
		progress.State = string(suspension.State)
		progress.TriedIn = suspension.Cluster
		progress.Message = suspension.Message
	case s.suspension(row.publication.target).Reason == policy.ReasonVersionSuspended:
		progress.State = string(release.Suspended)
		progress.Message = "see policy " + s.After.Name
	case e.Evidence == policy.EvidenceUntested && e.Cluster != "":
		progress.State = string(release.OnTrial)
	}
	return progress
}
