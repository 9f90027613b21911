// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
)

// storeChecks copies the checks of the policy and their revisions into the status, where other controllers read them.
// It runs before any decision, so no cluster starts without them, and no edit is evaluated before it is recorded. It
// reports whether they had changed.
func (r *Reconciler) storeChecks(ctx context.Context, h model.Hub) (bool, error) {
	previous := &h.Rollout.Status
	if len(h.CheckRules())+len(previous.Checks) == 0 {
		return false, nil
	}
	status := stored.HistoryWithChecks(previous, h.CheckRules(), h.Checks, r.Clock.Now())
	if equality.Semantic.DeepEqual(status.Checks, previous.Checks) && slices.Equal(status.CheckHistory.Revisions, previous.CheckHistory.Revisions) {
		return false, nil
	}
	status.CheckHistory.Failures = checkFailures(h)
	return true, r.writer().writeStatus(ctx, h.Rollout.DeepCopy(), status)
}

// checkFailures returns the stored failures together with the current results.
func checkFailures(h model.Hub) []fleetv1.CheckFailure {
	if len(h.CheckRuns) == 0 {
		return h.Rollout.Status.CheckHistory.Failures
	}
	paths := map[string]string{}
	for _, cu := range h.ClusterUpgrades {
		paths[cu.Name] = cu.Path()
	}
	var results []policy.Check
	for _, run := range h.CheckRuns {
		s := &run.Spec
		if path, found := paths[s.ClusterUpgrade]; s.Rollout != nil && s.Rollout.UID == h.Rollout.UID && !s.RecordsBaseline && !s.Observes && (found || s.ClusterUpgrade == "") {
			results = append(results, model.RunState(run, path))
		}
	}
	return stored.HistoryWithResults(h.Rollout.Status.CheckHistory.Failures, results)
}

// overrideChecks returns the check failures after an action, and a warning to append to the action's result.
func overrideChecks(h model.Hub, f policy.Fleet, a *fleetv1.RolloutAction, o policy.Outcome, now time.Time) (all []fleetv1.CheckFailure, remark string) {
	var paths []string
	var bypassed []policy.Check
	upgrades := model.ByName(h.ClusterUpgrades)
	for i := range f.Clusters {
		if c := &f.Clusters[i]; c.Wave >= 0 {
			upgrade := *upgrades[c.ID]
			if known := h.Rollout.Status.ArtifactOf(&upgrade); known.Evidence == fleetv1.ArtifactUntested && known.Cluster == "" {
				upgrade.Spec.Trial = f.Trials.Enabled // It would go first.
			}
			if checks, overrides := overridden(c, &upgrade, h.CheckRules(), a, o); overrides {
				paths, bypassed = append(paths, c.Path), append(bypassed, checks...)
			}
		}
	}
	after := &fleetv1.CheckHistory{Failures: stored.HistoryWithAction(checkFailures(h), a, paths, bypassed, now)}
	isUnverified := func(path string) bool { return stored.Unverified(after, path) != "" }
	if !h.Rollout.IsRollback() && slices.ContainsFunc(paths, isUnverified) {
		remark = "; a check has not passed, so the version does not count as verified for follow.after"
	}
	return after.Failures, remark
}

// overridden reports whether the rollout no longer waits for the checks of a cluster after an action, and returns those without a result.
func overridden(c *policy.Cluster, cu *fleetv1.ClusterUpgrade, rules []fleetv1.PolicyCheck, a *fleetv1.RolloutAction, o policy.Outcome) (checks []policy.Check, is bool) {
	switch named := slices.Contains(a.Spec.Clusters, c.Path); {
	case slices.Contains(o.Waves, cu.Spec.Wave), slices.ContainsFunc(o.Trials, func(t policy.ArtifactState) bool { return t.Cluster == c.Path }):
		return slices.DeleteFunc(slices.Clone(c.Checks), func(k policy.Check) bool { return k.At != policy.DuringSoak || !k.Pending() }), true
	case !named || !slices.Contains(a.Spec.Bypass, fleetv1.BypassChecks):
		return nil, named && a.Spec.Verb == fleetv1.VerbSkip
	}
	for _, rule := range rules {
		if rule.RunsAt(fleetv1.AfterCluster) && rule.Gates(cu) {
			checks = append(checks, policy.Check{Name: rule.Name, At: policy.AfterCluster, Cluster: c.Path})
		}
	}
	return checks, true
}

// requestChecks requests the CheckRuns that a decision is waiting for, and stops the others.
func (w writer) requestChecks(ctx context.Context, h model.Hub, d policy.Decision) error {
	existing := slices.DeleteFunc(slices.Clone(h.CheckRuns), func(run *fleetv1.CheckRun) bool {
		return run.Spec.Rollout == nil || run.Spec.Rollout.UID != h.Rollout.UID || check.IsUpgradeRun(run) || run.Spec.Observes
	})
	return check.SyncRuns(ctx, w.hub, model.RequestedRuns(h, d), existing)
}

func rolloutOfRun(_ context.Context, run *fleetv1.CheckRun) []reconcile.Request {
	if run.Spec.Rollout == nil || run.Spec.Observes || check.IsUpgradeRun(run) && run.Status.Result != fleetv1.CheckFailed { // Failures are recorded immediately.
		return nil
	}
	return []reconcile.Request{request(run.Namespace, run.Spec.Rollout.Name)}
}
