// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// lostTemplates reports the templates that a GitOps tool has deleted although a held pool still needs them.
type lostTemplates struct{ advisor }

func (a lostTemplates) items(wc *fleetv1.WorkloadCluster) []Item {
	cu := a.lastStarted(wc)
	if cu == nil || len(cu.Status.LostTemplates) == 0 {
		return nil
	}
	s := a.subjectOf(wc).inRolloutOf(cu)
	what := "a held pool of cluster " + s.label() + " cannot replace a lost worker, because its old template was deleted: " + policy.JoinNames(cu.Status.LostTemplates)
	return []Item{s.itemWith(s.offer(nil, restoreTemplates, continueHeldUpgrade), poolHeld, what)}
}

// restoreTemplates keeps the old template out of Git. A rollback, like a revert by hand, gives the marked template its old name again,
// and a Kustomization does not build with two objects of one name.
func restoreTemplates(s subject) []Step {
	cu := s.clusters[0]
	if cu.Status.Commit == nil || cu.Status.Commit.Base == "" {
		return nil
	}
	return []Step{
		{
			When: "copy the new template to a file, and give it the name and the values that it had before the commit. See those",
			Tool: Git, Verb: "diff", Args: []string{cu.Status.Commit.Base}, ReadOnly: true,
		},
		{
			When: "Then create it in the management cluster. Do not add it to Git, where a rollback would declare it a second time. Keep later " +
				"templates with the annotation that windlass repository new -n " + s.namespace + " --checkout . adds",
			Tool: MemberKubectl, Verb: "create", Namespace: cu.Spec.Cluster.Namespace, Flags: []string{"-f", "…"},
		},
	}
}
