// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const canaryName = "eu-1"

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

// setChecks creates or edits the Checks.
func (f *randomFleet) setChecks(weak bool) {
	f.weakChecks = weak
	for _, c := range []*fleetv1.Check{
		{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}},
		{Name: "smoke", Spec: fleetv1.CheckSpec{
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
		{"weaken or restore the Checks", 2, func() { f.setChecks(!f.weakChecks) }},
		{"weaken the Checks until a cluster has passed", 1, func() {
			f.setChecks(true)
			succeeded := f.successes
			f.RunUntil(10*time.Minute, func() bool { return f.successes > succeeded })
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
				Name: run.Name,
				Spec: fleetv1.CheckRunSpec{Builtin: fleetv1.BuiltinWebhooks, At: fleetv1.Manual, WorkloadCluster: run.Spec.WorkloadCluster},
			})
		}
	})
}

// breakCanary breaks its application during its upgrade, lets an editor react, and gives the next wave time to start.
func (f *randomFleet) breakCanary() {
	if !f.RunUntil(10*time.Minute, func() bool { return f.upgradeOfCanary() != nil }) {
		return
	}
	f.SetWorkloads(mgmt, canaryName, virtual.WorkloadsBroken)
	f.Run(oneOf(f, "until the reaction", 0, 6*time.Minute, 20*time.Minute))
	f.happen("event", f.editorEvents())
	f.Run(15 * time.Minute)
}
