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
	s := a.subjectOf(wc).with(cu)
	s.name = wc.Path()
	s.rollout = cu.Spec.Rollout.Name
	s.policyName = s.ownRollout().Spec.Policy.Name
	return []Item{{
		Kind: s.kind, Namespace: s.namespace, Name: s.name, Policy: s.policyName, Reason: poolHeld,
		What: "a held pool of cluster " + s.label() + " cannot replace a lost worker, because its old template was deleted: " +
			policy.JoinNames(cu.Status.LostTemplates),
		Steps: s.offer(s.offer(nil, restoreTemplates), continueHeldUpgrade),
	}}
}

func restoreTemplates(s subject) []Step {
	when := "add the old template to Git again, without its markers, and remove it after the upgrade. Keep later ones with the annotation that " +
		"windlass repository new -n " + s.namespace + " --checkout . adds. See the files before the commit"
	if c := s.clusters[0].Status.Commit; c != nil && c.Base != "" {
		return []Step{{When: when, Tool: Git, Verb: "diff", Args: []string{c.Base}, ReadOnly: true}}
	}
	return nil
}
