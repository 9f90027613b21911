// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// forgivenName is the name of the recovery that records a forgiven check. It is the same in each Rollout of the artifact.
func forgivenName(cu *fleetv1.ClusterUpgrade) string {
	sum := sha256.Sum256([]byte(cu.Spec.WorkloadCluster.Name + " " + cu.Spec.Artifact))
	return fmt.Sprintf("recovery-check-%x", sum[:5])
}

// ForgivenAt returns when a Rollout has forgiven a check for the cluster and the artifact of an upgrade, or nil.
func ForgivenAt(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) *metav1.Time {
	if a := findRecovery(&ro.Status, forgivenName(cu)); a != nil {
		return &a.At
	}
	return nil
}

// ForgivenText describes a forgiven run.
func ForgivenText(run *fleetv1.CheckRun, path string) string {
	return fmt.Sprintf("check %s had failed in %s, and passes again", run.Spec.Check, path)
}

// forgivenChecks returns the names and reasons of the recoveries that a status lacks, oldest first. It omits those that a
// full list of actions has dropped.
func (h Hub) forgivenChecks(s *fleetv1.RolloutStatus) (all []fleetv1.RecordedAction) {
	for _, run := range h.CheckRuns {
		at := run.Status.ForgivenAt
		if at == nil || run.Spec.Observes || value(run.Spec.Rollout).UID != h.Rollout.UID {
			continue
		}
		dropped := len(s.Actions) >= fleetv1.MaxActions && !at.After(s.Actions[0].At.Time)
		i := slices.IndexFunc(h.Upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Name == run.Spec.ClusterUpgrade })
		if i >= 0 && !dropped {
			all = append(all, fleetv1.RecordedAction{Name: forgivenName(h.Upgrades[i]), At: *at, Reason: ForgivenText(run, h.Upgrades[i].Path())})
		}
	}
	slices.SortFunc(all, func(a, b fleetv1.RecordedAction) int {
		return cmp.Or(a.At.Compare(b.At.Time), cmp.Compare(a.Reason, b.Reason))
	})
	return all
}

// graceOfRun returns until when the failure of a run may be forgiven, or zero.
func graceOfRun(s *fleetv1.CheckRunStatus) time.Time {
	if !s.InGrace() {
		return time.Time{}
	}
	return s.GraceUntil.Time
}

// graceOfUpgrade is graceOfRun for the AfterCluster check that an upgrade waits for.
func graceOfUpgrade(cu *fleetv1.ClusterUpgrade) time.Time {
	if cu.Status.Reason != policy.ReasonChecking {
		return time.Time{}
	}
	until, _ := time.Parse(time.RFC3339, cu.Status.Until) // The field does not always hold a time.
	return until
}
