// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Tool is the way of a commit from a branch to a cluster. It is zero if the hub has not read it.
type Tool struct {
	// chain starts with the object that applies the cluster. unread would be the next one.
	chain  []object
	unread ToolRef
	// forbidden is unread, if the hub may not read that.
	forbidden  ToolRef
	repository fleetv1.ClusterRepositorySpec
	// unsigned means that the hub has no signing key, and clientSide that the tool can remove the deferrals in a Cluster.
	unsigned, clientSide bool
	// pruning describes the templates that a commit would delete. It is empty before WithTemplates.
	pruning string
	// prunedTemplate is the last of them.
	prunedTemplate *stampedTemplate
}

// first returns the first finding, after the name of its object.
func (t Tool) first(find func(object) string) string {
	for _, o := range t.chain {
		if finding := find(o); finding != "" {
			return o.ref.String() + " " + finding
		}
	}
	return ""
}

// Refusal names the settings with which a commit is certain to fail or to be unsafe.
func (t Tool) Refusal() string {
	return strings.Join(t.differences(func(d difference) bool { return d.certain }), ". ")
}

// Warning names the other settings that are not known to work, and the end of a chain that is incomplete.
func (t Tool) Warning() string {
	all := t.differences(func(d difference) bool { return !d.certain })
	if t.pruning != "" {
		all = append(all, t.pruning)
	}
	if t.unread != (ToolRef{}) {
		all = append(all, t.unread.String()+" was not read, so the hub cannot tell whether it gets commits to branch "+t.repository.Branch+
			" (docs/platforms/gitops.md#prepare-the-gitops-tool)")
	}
	return strings.Join(all, ". ")
}

// Suspension names an object that is suspended.
func (t Tool) Suspension() string {
	return t.first(func(o object) string {
		if o.Spec.Suspend {
			return "is suspended"
		}
		return ""
	})
}

// syncError is the condition that Argo CD sets after the last retry of a sync. It stays until the next commit.
const syncError = "SyncError"

// attemptResults are the reasons with which a tool reports the outcome of a change that it has attempted. It still attempts the next
// one, which may be the repair.
var attemptResults = []string{
	"HealthCheckFailed", "HealthCheckCanceled", "InstallFailed", "UpgradeFailed", "TestFailed", "RollbackSucceeded", "RollbackFailed", syncError,
}

// Blocker explains why the tool would not apply a commit now.
func (t Tool) Blocker() string {
	return cmp.Or(t.Suspension(), t.first(func(o object) string {
		if c := o.condition(); c.Status == metav1.ConditionFalse && !slices.Contains(attemptResults, c.Reason) {
			return o.describe()
		}
		if op := o.Status.OperationState; op.Phase == "Running" && op.RetryCount > 0 { // No other sync starts meanwhile.
			return fmt.Sprintf("has a sync operation in progress that it retries (%.300q); fix its cause, or terminate it", op.Message)
		}
		checking := meta.IsStatusConditionPresentAndEqual(o.Status.Conditions, "Healthy", metav1.ConditionUnknown)
		if late := t.exceedsTimeout(o.healthTimeout()); checking && late != "" {
			return "is running a health check with a spec.timeout of " + late
		}
		waiting := o.helmWaits() && o.condition().Status == metav1.ConditionUnknown
		if late := t.exceedsTimeout(o.helmTimeout()); waiting && late != "" {
			return "is waiting for an earlier change with a timeout of " + late
		}
		return ""
	}))
}

// Operation names an Application that is syncing. It retries the commit with which it started, whatever status.sync shows.
func (t Tool) Operation() string {
	return t.first(func(o object) string {
		if phase := o.Status.OperationState.Phase; o.Operation != nil || phase == "Running" || phase == "Terminating" {
			return "has a sync operation in progress"
		}
		return ""
	})
}

// Rollback names a HelmRelease that remediates an upgrade which has failed since some time, and the fix. Flux reports the rollback
// itself only after its wait, which times out on a held pool.
func (t Tool) Rollback(since time.Time) string {
	return t.first(func(o object) string {
		c := meta.FindStatusCondition(o.Status.Conditions, "Released")
		if c == nil || c.Status != metav1.ConditionFalse || !o.remediates() {
			return ""
		}
		// Released keeps its time if an upgrade fails like the previous one. Ready changes with each attempt.
		ready := o.condition()
		failedAgain := slices.Contains(attemptResults, ready.Reason) && ready.LastTransitionTime.After(since)
		if c.LastTransitionTime.Time.Before(since) && !failedAgain {
			return ""
		}
		return "rolls back a failed upgrade, which can downgrade the control plane; " + retryOnFailure + ". It " + quote(*c)
	})
}

// State names the object that a commit waits for, and quotes its condition. A setting that can delay the commit follows.
func (t Tool) State() string {
	state := cmp.Or(t.Blocker(), t.Operation(), t.first(object.describe))
	delays := t.differences(func(d difference) bool { return d.delays })
	return strings.Join(append([]string{state}, delays...), ". ")
}

// condition returns Ready, or its equivalent for Argo CD, where any other error takes precedence over syncError.
func (o object) condition() metav1.Condition {
	var failure metav1.Condition
	for _, c := range o.Status.Conditions {
		if strings.HasSuffix(c.Type, "Error") && cmp.Or(failure.Reason, syncError) == syncError {
			failure = metav1.Condition{Status: metav1.ConditionFalse, Reason: c.Type, Message: c.Message, LastTransitionTime: c.LastTransitionTime}
		}
	}
	if failure.Reason != "" {
		return failure
	}
	return ptr.Deref(meta.FindStatusCondition(o.Status.Conditions, "Ready"), metav1.Condition{Reason: o.Status.Sync.Status, Message: o.Status.Sync.Revision})
}

func (o object) describe() string {
	if c := o.condition(); c.Reason != "" {
		return quote(c)
	}
	return "has no status yet"
}

func quote(c metav1.Condition) string {
	return fmt.Sprintf("reports %.64s: %.300q", c.Reason, c.Message)
}

// HasApplied reports whether the cluster is known to be from a commit. A HelmRelease does not show that.
func (t Tool) HasApplied(hash string) bool {
	if len(t.chain) == 0 || hash == "" || t.Operation() != "" {
		return false
	}
	s := t.chain[0].Status
	compared := s.Sync.Revision == hash || slices.Contains(s.Sync.Revisions, hash)
	synced := compared && s.Sync.Status == "Synced"
	return synced || strings.HasSuffix(s.LastAppliedRevision, ":"+hash)
}

// Status returns status.gitOps of a WorkloadCluster.
func (t Tool) Status(cluster capi.Meta) *fleetv1.GitOpsStatus {
	ref := ToolRefOf(cluster.Labels, cluster.Annotations)
	if ref == (ToolRef{}) {
		return nil
	}
	s := &fleetv1.GitOpsStatus{Object: fleetv1.Bound(ref.String()), Refusal: fleetv1.Bound(t.Refusal()), Read: len(t.chain) > 0}
	s.VersionRejected = t.rejectsVersion(cluster.Name)
	s.IntervalSeconds = t.intervalSeconds()
	s.ManualSync = t.syncsByHand()
	s.ForbiddenKind = t.forbidden.Kind
	s.ForbiddenNamespace = t.forbidden.Namespace
	if blocker := t.Blocker(); blocker != "" {
		s.Warning = fleetv1.Bound(blocker + "; the hub pushes nothing meanwhile")
	} else if s.Refusal == "" {
		s.Warning = fleetv1.Bound(t.Warning())
	}
	return s
}
