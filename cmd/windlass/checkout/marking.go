// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

// The code in marking*.go adds the markers of a ClusterRepository to the files of a checkout. It never writes them.
//
// Text alone does not show whose line a version is, so each candidate is changed and rendered. A cluster is marked as a whole or not
// at all: its markers must change nothing now, and a trial release that the hub's own code writes must change only its versions, its
// node images and the names of its templates.

// clusterToMark is a cluster to mark.
type clusterToMark struct {
	Inventory *fleetv1.WorkloadCluster
	// Source renders its objects, and may render those of other clusters too.
	Source Source
}

// marking is the proposed change of a checkout.
type marking struct {
	edits []edit
	// Clusters has the order of the argument of markClusters.
	Clusters []markOutcome
}

// markOutcome describes one cluster.
type markOutcome struct {
	Cluster *fleetv1.WorkloadCluster
	// Path is the directory or the file with all its markers. It is empty if there is a Problem.
	Path string
	// Files have its markers, and are sorted.
	Files []string
	// Values are those that its markers need from each release, sorted by name.
	Values []markedValue
	// Markers counts all its markers, and Added the new ones.
	Markers, Added int
	// Kept are the templates that get the annotation against pruning, each as its kind and name.
	Kept []string
	// Repackaged are the HelmReleases that get reconcileStrategy: Revision.
	Repackaged []string
	// Problem is why the cluster is not marked. Nothing is edited for it then.
	Problem string
	// Unsure are the lines that may belong to a release, and get no marker.
	Unsure []markedLine
	// Patch gives a cluster that inherits its version or its image values of its own. It is among the edits, unless there is a Problem.
	Patch    *patch
	Warnings []string
}

func (o *markOutcome) warn(warning string) {
	if !slices.Contains(o.Warnings, warning) {
		o.Warnings = append(o.Warnings, warning)
	}
}

// markedValue is a value of a release, with the text that the cluster has now. That is empty if an existing marker does not show it.
type markedValue struct{ Name, Current string }

// markedLine is a line without a marker.
type markedLine struct {
	Path   string
	Number int
	Why    string
}

// String returns the place of the line, and why it has no marker.
func (l markedLine) String() string { return fmt.Sprintf("%s:%d: %s", l.Path, l.Number, l.Why) }

// patch has items for the list "patches" in the file Path.
type patch struct{ Path, Text string }

// markClusters returns the edits for the clusters of a checkout, whose root is dir.
func markClusters(checkout *Checkout, dir string, clusters []clusterToMark) marking {
	w := newWorkspace(checkout, clusters, true)
	result, released := w.markAll(dir, clusters)
	if slices.ContainsFunc(w.splits, func(s splitSource) bool { return !s.agrees(released) }) {
		result, _ = newWorkspace(checkout, clusters, false).markAll(dir, clusters)
	}
	return result
}

// markAll also returns the edited files as they would be after the trial release of all clusters.
func (w *workspace) markAll(dir string, clusters []clusterToMark) (result marking, released map[string][]byte) {
	var inventory []*fleetv1.WorkloadCluster
	for _, c := range clusters {
		inventory = append(inventory, c.Inventory)
	}
	hub := hubTrial{dir: dir, scanner: commit.NewScanner(inventory, nil)}
	var jobs []*job
	for i, wc := range inventory {
		j := newJob(w, w.scopes[i], wc, hub)
		err := j.run()
		j.outcome.Unsure = j.unsureLines()
		if err != nil {
			j.fail(err)
		}
		jobs = append(jobs, j)
	}
	refuseOverlaps(jobs)

	for _, j := range jobs {
		result.edits = append(result.edits, j.edits...)
		result.Clusters = append(result.Clusters, j.outcome)
	}
	released = w.checkout.apply(result.edits)
	for _, j := range jobs {
		for _, file := range j.outcome.Files {
			if data, found := j.released[file]; found {
				released[file] = data
			}
		}
	}
	return result, released
}

// refuseOverlaps fails the clusters whose path has the markers of another one, since the hub would write both.
func refuseOverlaps(jobs []*job) {
	problems := map[*job]string{}
	for _, j := range jobs {
		for _, other := range jobs {
			own, theirs := j.outcome.Path, other.outcome.Path
			if j == other || own == "" || theirs == "" {
				continue
			}
			if problems[j] == "" && (within(own, theirs) || within(theirs, own)) {
				problems[j] = overlapProblem(j.outcome, other.outcome)
			}
		}
	}
	for j, problem := range problems {
		j.fail(errors.New(problem))
	}
}

func overlapProblem(own, other markOutcome) string {
	if own.Path == other.Path && len(own.Files) == 1 {
		return fmt.Sprintf("its markers would be in %s, as would those of %s; move the lines of each cluster to a file of its own", own.Path, other.Cluster.Path())
	}
	wider, inside := own, other
	if !within(other.Path, own.Path) {
		wider, inside = other, own
	}
	return fmt.Sprintf("the markers of %s would be in %s, whose directory %s also has those of %s; move the files of each cluster to a directory of its own",
		wider.Cluster.Path(), strings.Join(wider.Files, " and "), wider.Path, inside.Cluster.Path())
}
