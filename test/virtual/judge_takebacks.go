// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// takenBack returns the commit of Windlass that a push reverts, and the file before that commit. A rollback is an upgrade of its own,
// and thus reverts nothing in this sense.
func (c clusterView) takenBack(pushed string) (own GitCommit, original string, found bool) {
	path := FileOf(c.name)
	history := c.env.Git.History(path)
	holder, claimed := c.claim()
	for i, commit := range slices.Backward(history) {
		if i == 0 || commit.Email == "" {
			continue
		}
		if commit.takesBack || claimed && commit.holder != holder {
			break
		}
		original = history[i-1].files[path]
		committed, head := valuesIn(commit.files[path]), valuesIn(c.env.Git.File(path))
		for name, value := range valuesIn(original) {
			found = found || value != committed[name] && value != head[name] && value == valuesIn(pushed)[name]
		}
		return commit, original, found
	}
	return GitCommit{}, "", false
}

// takeBack judges the revert of onSyncTimeout.
func (j *Judge) takeBack(c clusterView, own GitCommit, original, pushed string) {
	path, repository := FileOf(c.name), j.env.repository()
	var problems []string
	if repository.OnSyncTimeout == fleetv1.OnSyncTimeoutWait {
		problems = append(problems, "the ClusterRepository has onSyncTimeout: Wait")
	}
	mc, _ := j.env.objects.get(key{hubServer, "ManagementCluster", Namespace, c.server}).(*fleetv1.ManagementCluster)
	if repository.OnSyncTimeout == "" && (c.owner().tool() == nil || mc == nil || !mc.Spec.GuardVersions) {
		problems = append(problems, "the ClusterRepository has no onSyncTimeout, and the hub lacks the guard or cannot read the tool")
	}
	if waited := j.env.Clock.Since(own.At); waited < repository.TimeoutOfSync(nil)-timeTolerance {
		problems = append(problems, fmt.Sprintf("it has waited only for %s", waited))
	}
	if applied := valuesIn(j.env.Git.applied[c.owner().cluster]); maps.Equal(applied, valuesIn(own.files[path])) {
		problems = append(problems, "the commit has arrived")
	}
	if want, _ := copyValues(own.files[path], j.env.Git.File(path), original); pushed != want {
		problems = append(problems, fmt.Sprintf("it gives %q instead of %q", pushed, want))
	}
	if !maps.Equal(valuesIn(j.env.Git.File(path)), valuesIn(own.files[path])) {
		problems = append(problems, "another author has changed the values since")
	}
	for _, problem := range problems {
		j.report("Windlass reverts its commit to "+path, invariant(26, problem))
	}
}
