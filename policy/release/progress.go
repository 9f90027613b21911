// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user asks whether ami-us2 has reached the fleet. No single object has the answer: the catalog has its publication, the ledger its
// trial, an incident its suspension, and the inventory the clusters that run it. This file joins them into one row for each artifact,
// which windlass versions prints.

// Progress is how far an artifact has come in one policy.
type Progress struct {
	Artifact, Version string
	// Published is zero if the catalog no longer has it.
	Published time.Time
	// State is Untested, OnTrial, Passed, Failed, Suspended, Cancelled or Blocked. Message explains a suspension.
	State, Message string
	// TriedIn is the path of the cluster that went first, or that has caused the suspension.
	TriedIn string
	// Clusters is how many clusters the artifact is for, and Installed how many of them run it.
	Clusters, Installed int
}

// Progress returns the artifacts that the clusters of the policy run or lack. It omits untested ones that a newer version has overtaken.
func (s *State) Progress(now time.Time) (all []Progress) {
	timelines, evidence := s.timelines(), s.Evidence()
	for _, group := range s.publicationsByMinor(now) {
		rows := artifactRows{byName: map[string]*artifactRow{}}
		for _, w := range group.clusters {
			rows.add(w, group.publications, timelines[w.ID], s.Settings.Order)
		}
		for _, row := range rows.ordered {
			progress := s.withState(row, evidence.Find(row.publication.target.Resolver.ID(), row.Artifact))
			if row.Installed > 0 || row.wanted || progress.State != string(policy.EvidenceUntested) {
				all = append(all, progress)
			}
		}
	}
	return all
}

type artifactRow struct {
	Progress

	publication publication
	// wanted means that it has the newest unblocked version for a cluster.
	wanted bool
}

type artifactRows struct {
	ordered []*artifactRow
	byName  map[string]*artifactRow
}

// add counts a cluster for each artifact from the newest to its own.
func (r *artifactRows) add(w *Workload, publications []publication, history timeline, order policy.Order) {
	kubelet := OldestKubelet(w.Included(order))
	var counted []string
	var own, newest string
	for _, p := range publications {
		name := p.target.completeArtifact(w)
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
		if !version.Downgrades(p.Version, kubelet) && p.isInstalled(w, history, order) {
			row.Installed++
			own = name
		}
	}
}

// rowOf returns the row of an artifact, which counts as published with the first release that has it.
func (r *artifactRows) rowOf(name string, p publication) *artifactRow {
	row := r.byName[name]
	if row == nil {
		row = &artifactRow{Artifact: name, Version: p.Version, publication: p}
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

func (s *State) withState(row *artifactRow, e Entry) Progress { //nolint:cyclop // It has a case for each state.
	progress := row.Progress
	progress.State = string(e.Evidence)
	progress.TriedIn = e.Cluster
	suspension := policy.First(s.Status.Suspensions, func(x Suspension) bool { return x.Artifact == row.Artifact })
	undecided := s.MayKeep(row.Artifact) && slices.ContainsFunc(s.Status.Incidents, func(x Incident) bool {
		return x.Artifact == row.Artifact && x.Witness && x.IsOpen() && x.Explains()
	})
	elsewhere := s.suspension(UseStart, row.publication.target)
	switch {
	case row.publication.Blocked:
		progress.State = "Blocked"
	case e.Evidence == policy.EvidenceFailed && !undecided:
	case e.Cancelled:
		progress.State = "Cancelled"
	case suspension.State != "":
		progress.State = string(suspension.State)
		progress.TriedIn = suspension.Cluster
		progress.Message = suspension.Message
	case elsewhere.Reason == policy.ReasonVersionSuspended:
		progress.State = string(Suspended)
		progress.Message = elsewhere.Message
	case e.Evidence == policy.EvidenceUntested && e.Cluster != "":
		progress.State = string(OnTrial)
	case e.Evidence == policy.EvidenceUntested: // A policy without canaries has no trials, so its evidence lacks the failures.
		for _, f := range s.findings(UseRecommend, row.publication.target, FromCluster) {
			if f.State != FoundRolledBack && f.Artifact.String() == row.Artifact && s.rollout(f.Rollout) != nil {
				progress.State = string(policy.EvidenceFailed)
				progress.TriedIn = min(f.Cluster, cmp.Or(progress.TriedIn, f.Cluster))
			}
		}
	}
	return progress
}
