// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// badPatch is the version of the first release in a fleet with repairs.
const badPatch = "v1.33.9"

func (f *randomFleet) drawRecovery(p *fleetv1.RolloutPolicySpec) {
	if recovery := oneOf(f, "recovery", fleetv1.RecoveryManual, fleetv1.RecoveryAutomatic); recovery == fleetv1.RecoveryManual {
		p.Recovery = recovery
	} else if rollback := oneOf(f, "rollback", fleetv1.RollbackNever, fleetv1.RollbackImages, fleetv1.RollbackPatches); rollback != fleetv1.RollbackPatches {
		p.Rollback = rollback
	}
	if f.repairs && !f.oneIn(5, "leaves it to the operator") {
		p.Recovery = ""
		p.Rollback = ""
	}
}

// drawBadPatch returns a new patch whose control plane or workers do not boot. An image from the catalog is bad because it is the first.
func (f *randomFleet) drawBadPatch() fleetv1.Target {
	t := fleetv1.Target{Version: f.release(badPatch), ClusterAPI: &fleetv1.ClusterAPITarget{}}
	if f.pipeline.field != "" {
		f.useVariable(&t)
		return t
	}
	t.ClusterAPI.Templates = fleetv1.MachineTemplates{ControlPlane: oneOf(f, "control plane template", "good", "never-boots"), Workers: "never-boots"}
	if !f.git {
		t.ClusterAPI.ClusterClass = "never-boots"
	}
	return t
}

func (f *randomFleet) rollbacks() []*fleetv1.Rollout {
	return slices.DeleteFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool { return !ro.IsRollback() })
}

// awaitRollback lets the next event meet a new rollback, if one is due within three timeouts.
func (f *randomFleet) awaitRollback() {
	known := len(f.rollbacks())
	f.RunUntil(3*machineTimeout, func() bool { return len(f.rollbacks()) > known })
}

func (f *randomFleet) repairEvents() []fleetEvent {
	events := []fleetEvent{{"request a rollback", 4, f.requestRollback}}
	if f.replace {
		events = append(events, fleetEvent{"add or remove --rollback-patches", 1, func() {
			f.RegisterRollbackPatches(mgmt, !virtual.List[*fleetv1.ManagementCluster](f.Env)[0].Spec.RollbackPatches)
		}})
	}
	if f.repairs {
		events = append(events, fleetEvent{"request a rollback after an upgrade", 15, func() {
			f.RunUntil(30*time.Minute, func() bool { return f.successes+len(f.failedAt) > 0 })
			f.requestRollback()
		}})
	}
	return events
}

// requestRollback creates an action that may be refused.
func (f *randomFleet) requestRollback() {
	pickObject(f, func(cu *fleetv1.ClusterUpgrade) {
		f.commands++
		a := &fleetv1.RolloutAction{Name: fmt.Sprint("rollback-", f.commands), Spec: fleetv1.RolloutActionSpec{
			Rollout: cu.Spec.Rollout.Name, Verb: fleetv1.VerbRollback, Clusters: []string{cu.Path()}, By: f.User, Reason: "test",
		}}
		f.note("  of %s in %s", cu.Spec.Cluster.Name, cu.Spec.Rollout.Name)
		f.Create(a)
	})
}

// notAtTarget returns the differences between a cluster and what a Rollout gives it.
func (f *randomFleet) notAtTarget(rollout, cluster string) []string {
	ro := f.rollouts[rollout]
	if ro.rollback != nil && len(ro.rollback.NodeGroups) > 0 {
		return f.NotReturned(mgmt, cluster, ro.target, ro.rollback.NodeGroups)
	}
	return f.NotAtTarget(mgmt, cluster, ro.target)
}

func (f *randomFleet) hasRollback(rollout string) bool {
	return slices.ContainsFunc(f.rollbacks(), func(ro *fleetv1.Rollout) bool { return ro.Spec.Rollback.Rollout == rollout })
}

// publishCorrections gives another image to each rollout that awaits the next release. The operator cancels one that has none, or that this has not superseded.
func (f *randomFleet) publishCorrections(idle time.Duration) {
	const maxCorrections = 3 // No image helps a ClusterClass that ignores it.
	for _, ro := range f.unfinished() {
		mayStillEnd := !f.hasRollback(ro.Name) && idle < 2*catchUp
		if mayStillEnd || !f.awaitsNextRelease(ro) && !f.isAdvisedToCorrect(ro) {
			continue
		}
		entry, _ := f.catalogEntry(ro.Spec.Target.Version)
		if len(ro.Spec.Target.Values) == 0 || entry.Version == "" || slices.Contains(f.pipeline.corrected, ro.Name) || len(f.pipeline.corrected) >= maxCorrections {
			f.command("cancel", ro.Name)
			continue
		}
		f.note("publish a correction for %s", ro.Name)
		f.pipeline.corrected = append(f.pipeline.corrected, ro.Name)
		f.buildImages(entry.Version)
		f.list(entry)
		f.Run(time.Minute) // It supersedes the rollout, whose commands status lists until then.
	}
}

// isAdvisedToCorrect reports whether the action for a cluster that a rollout has broken offers to publish another image.
func (f *randomFleet) isAdvisedToCorrect(ro *fleetv1.Rollout) bool {
	publishes := func(step advice.Step) bool {
		return strings.Contains(step.Command("", ""), "catalog add upstream "+ro.Spec.Target.Version+" ")
	}
	return slices.ContainsFunc(f.required(), func(item advice.Item) bool {
		return item.Reason == fleetv1.ClusterBrokenReason && item.Policy == ro.Spec.Policy.Name && slices.ContainsFunc(item.Steps, publishes)
	})
}
