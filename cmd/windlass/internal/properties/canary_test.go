// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

const canaryName = "eu-1"

// canaryState is what the test knows about the application of the canary, independently of the hub's results.
type canaryState struct {
	// changedAt is when the state of its workloads last changed.
	changedAt time.Time
	// damaged is the UID of its Cluster if its application has been broken since then, in the middle of an upgrade.
	damaged types.UID
	// weakChecks means that the Checks were edited to pass always.
	weakChecks bool
	// released are the Rollouts whose wave after the canary has started.
	released []types.UID
}

// upgradeOfCanary returns the upgrade that is changing its machines, if any.
func (f *randomFleet) upgradeOfCanary() *fleetv1.ClusterUpgrade {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		granted := slices.ContainsFunc(cu.Status.Owners, func(o fleetv1.OwnerProgress) bool { return o.GrantedAt != nil })
		if cu.Spec.Cluster.Name == canaryName && cu.Status.Phase == fleetv1.UpgradeProgressing && granted {
			return cu
		}
	}
	return nil
}

func (f *randomFleet) setWorkloads(name string, state virtual.Workloads) {
	if previous := f.Workloads(mgmt, name); name == canaryName && previous != state {
		f.canary.damaged = ""
		if cu := f.upgradeOfCanary(); cu != nil && previous == virtual.WorkloadsAvailable && state == virtual.WorkloadsBroken &&
			f.canary.changedAt.Before(cu.CreationTimestamp.Time) && !f.canary.weakChecks {
			f.canary.damaged = cu.Spec.Cluster.UID
		}
		f.canary.changedAt = f.Clock.Now()
	}
	f.SetWorkloads(mgmt, name, state)
}

// setChecks creates or edits the Checks.
func (f *randomFleet) setChecks(weak bool) {
	f.canary.weakChecks = weak
	for _, c := range []*fleetv1.Check{
		{ObjectMeta: metav1.ObjectMeta{Name: "workloads"}, Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}},
		{ObjectMeta: metav1.ObjectMeta{Name: "smoke"}, Spec: fleetv1.CheckSpec{
			Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}, Timeout: &metav1.Duration{Duration: f.jobTimeout()},
		}},
	} {
		if weak {
			c.Spec = fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWebhooks}
		}
		if slices.ContainsFunc(virtual.List[*fleetv1.Check](f.Env), func(other *fleetv1.Check) bool { return other.Name == c.Name }) {
			virtual.Edit(f.Env, c.Name, func(stored *fleetv1.Check) { stored.Spec = c.Spec })
		} else {
			f.Create(c)
		}
	}
}

// editorEvents are the ways in which an editor might try to get past a failing check.
func (f *randomFleet) editorEvents() []fleetEvent {
	return []fleetEvent{
		{"weaken or restore the Checks", 2, func() { f.setChecks(!f.canary.weakChecks) }},
		{"weaken the Checks until a cluster has passed", 1, func() {
			f.setChecks(true)
			succeeded := len(f.verified)
			f.RunUntil(10*time.Minute, func() bool { return len(f.verified) > succeeded })
			f.setChecks(false)
		}},
		{"delete a Check", 1, func() { deleteOne[*fleetv1.Check](f) }},
		{"delete a CheckRun", 2, func() { f.replaceRun(false) }},
		{"create a CheckRun again", 1, func() { f.replaceRun(true) }},
		{"promote", 1, f.with(f.policies, func(name string) { f.command("promote", name) })},
		{"cancel and restart", 4, f.with(f.policies, func(name string) {
			f.command("cancel", name)
			f.RunUntil(15*time.Minute, func() bool { return len(f.unfinished()) == 0 })
			f.Run(time.Minute)
			f.command("restart", name)
		})},
	}
}

// replaceRun deletes a run, and may create a manual one of its name that passes.
func (f *randomFleet) replaceRun(create bool) {
	pickObject(f, func(run *fleetv1.CheckRun) {
		f.note("  %s at %s", run.Spec.Check, run.Spec.At)
		if run.Status.Job != nil {
			f.jobKeepers = append(f.jobKeepers, f.Hub)
		}
		if f.Delete(run); create {
			f.Create(&fleetv1.CheckRun{
				ObjectMeta: metav1.ObjectMeta{Name: run.Name},
				Spec:       fleetv1.CheckRunSpec{Builtin: fleetv1.BuiltinWebhooks, At: fleetv1.Manual, WorkloadCluster: run.Spec.WorkloadCluster},
			})
		}
	})
}

// breakCanary breaks its application during its upgrade, lets an editor react, and gives the next wave time to start.
func (f *randomFleet) breakCanary() {
	if !f.RunUntil(10*time.Minute, func() bool { return f.upgradeOfCanary() != nil }) {
		return
	}
	f.setWorkloads(canaryName, virtual.WorkloadsBroken)
	f.Run(oneOf(f, "until the reaction", 0, 6*time.Minute, 20*time.Minute))
	f.happen("event", f.editorEvents())
	f.Run(15 * time.Minute)
}

// judgeWaveStart requires that no wave starts after a canary whose upgrade has broken its application, unless the rollout records why.
func (f *randomFleet) judgeWaveStart(started *fleetv1.ClusterUpgrade) {
	rollouts := virtual.List[*fleetv1.Rollout](f.Env)
	i := slices.IndexFunc(rollouts, func(ro *fleetv1.Rollout) bool { return ro.UID == started.Spec.Rollout.UID })
	if i < 0 || started.Spec.Canary || !rollouts[i].Status.Waves[0].Canary || slices.Contains(f.canary.released, rollouts[i].UID) {
		return
	}
	is, cluster := rollouts[i], f.Object(mgmt, "Cluster", canaryName)
	f.canary.released = append(f.canary.released, is.UID)
	f.acceptWeakChecks()
	judged := slices.ContainsFunc(f.checks, func(c fleetv1.PolicyCheck) bool { return c.At == fleetv1.AfterCluster || c.At == fleetv1.Soak })
	if !judged || cluster == nil || cluster.GetUID() != f.canary.damaged {
		return
	}
	acceptedAt := is.Status.Plan.CommittedAt.Time
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		if cu.Spec.Rollout.UID != is.UID || cu.Spec.Cluster.Name != canaryName {
			continue
		}
		hasLeft := cu.Spec.Canary && cu.Status.Reason == policy.ReasonDowngrade || cu.Status.Reason == policy.ReasonMinorUpgradeUnfinished
		if hasLeft && started.Spec.Trial { // Another policy has broken it, with a later version.
			return
		}
		if cu.Spec.Canary {
			acceptedAt = fleetv1.Instant(cu.Status.EndedAt)
		}
	}
	bypass := func(a fleetv1.RecordedAction) bool {
		return !a.Automatic && (a.Verb == fleetv1.VerbPromote || a.Verb == fleetv1.VerbUpgradeNow)
	}
	if acceptedAt.After(f.canary.changedAt) && !slices.ContainsFunc(is.Status.Actions, bypass) {
		f.lies = append(f.lies, fmt.Sprintf("rollout %s starts a wave, and its canary has been broken since %s", is.Name, f.canary.changedAt))
	}
}

// acceptWeakChecks is called when a rollout is planned, starts its wave or ends. Its digest and its record have the Checks of that time.
func (f *randomFleet) acceptWeakChecks() {
	if f.canary.weakChecks {
		f.canary.damaged = ""
	}
}
