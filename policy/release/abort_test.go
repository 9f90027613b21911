// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

const controlPlaneID, poolID = "KubeadmControlPlane/cp", "MachineDeployment/md"

// afterBadPatch is upToDate after r2 has halted, because the control plane of eu-1 got no Node with v8 and eu-b. Its pool is unchanged.
func afterBadPatch() *fixture {
	f := upToDate()
	f.Settings.RollsBackPatches = true
	f.publish(90, v8, "eu-b")
	f.fail(v8, "eu-b")
	w := f.Workload("eu-1")
	w.RollsBackPatches = true
	w.Ready = false
	w.Groups = []release.NodeGroup{
		{Kind: "KubeadmControlPlane", Name: "cp", Pool: "cp", ControlPlane: true, Version: v8, Replicas: 3, Ready: 3, Kubelets: []string{release.Unreported, v7}},
		{Kind: "MachineDeployment", Name: "md", Pool: "md", Version: v7, Replicas: 2, Ready: 2, Kubelets: []string{v7}},
	}
	w.Images = func() (all []release.Image) {
		for _, g := range w.Groups {
			all = append(all, release.Image{Field: "image", Pool: g.Pool, Value: map[string]string{v7: "eu-a", v8: "eu-b", v9: "eu-b"}[g.Version]})
		}
		return all
	}
	f.editDetails(func(d *release.Details) {
		d.Groups = []release.GroupHistory{{ID: controlPlaneID, Version: v7}, {ID: poolID, Version: v7}}
	})
	return f
}

func (f *fixture) editDetails(edit func(*release.Details)) {
	d := f.lastUpgrade().Details()
	edit(&d)
	f.lastUpgrade().Details = details(d)
}

func (f *fixture) controlPlane() *release.NodeGroup { return &f.Workload("eu-1").Groups[0] }

func poolIsStuck(f *fixture) {
	f.controlPlane().Kubelets = []string{v8}
	f.pool("eu-1").Version = v8
	f.editDetails(func(d *release.Details) { d.Verified = []string{controlPlaneID} })
}

func hasClass(f *fixture) { f.Workload("eu-1").HasClass = true }

func both(edits ...func(*fixture)) func(*fixture) {
	return func(f *fixture) {
		for _, edit := range edits {
			edit(f)
		}
	}
}

func hadNode(group int) func(*fixture) {
	return func(f *fixture) { f.editDetails(func(d *release.Details) { d.Groups[group].Joined = true }) }
}

func repairs(f *fixture) (all []string) {
	for _, r := range f.decide().Rollbacks {
		all = append(all, r.Goal())
	}
	return all
}

func TestANodeGroupWithoutANewNodeIsAborted(t *testing.T) {
	const cp, md = "v1.33.7 with eu-a in cp", "v1.33.7 with eu-a in md"
	twoAreReady := func(f *fixture) { f.controlPlane().Ready = 2 }
	scenarios{
		"the control plane":               {unchanged, cp},
		"a pool":                          {poolIsStuck, md},
		"rollback is Images":              {func(f *fixture) { f.Settings.RollsBackPatches = false }, ""},
		"the registration lacks the flag": {func(f *fixture) { f.Workload("eu-1").RollsBackPatches = false }, ""},
		"it has a ClusterClass":           {hasClass, ""},
		"Git declares it":                 {func(f *fixture) { f.lastUpgrade().Declared = true }, ""},
		"it was upgraded in place":        {func(f *fixture) { f.lastUpgrade().WritesVersion = false }, ""},
		"another kind of control plane": {func(f *fixture) {
			f.controlPlane().Kind = "RKE2ControlPlane"
			f.editDetails(func(d *release.Details) { d.Groups[0].ID = "RKE2ControlPlane/cp" })
		}, ""},
		"the control plane has had a Node":   {hadNode(0), ""},
		"the pool has had a Node":            {both(poolIsStuck, hadNode(1)), ""},
		"only the control plane has had one": {both(poolIsStuck, hadNode(0)), md},
		"a Node has joined since":            {func(f *fixture) { f.controlPlane().Kubelets = []string{v7, v8} }, ""},
		"two old machines are ready":         {twoAreReady, ""},
		"and the stuck one has no instance":  {both(twoAreReady, func(f *fixture) { f.lastUpgrade().NoInstance = true }), cp},
		"it had an earlier minor version":    {func(f *fixture) { f.editDetails(func(d *release.Details) { d.Groups[0].Version = "v1.32.9" }) }, ""},
		"an earlier release has planned it":  {func(f *fixture) { f.editDetails(func(d *release.Details) { d.Groups[0].Version = "" }) }, ""},
		"its owner has set it back":          {func(f *fixture) { f.controlPlane().Version = v7 }, ""},
		"its owner has set a later patch":    {func(f *fixture) { f.controlPlane().Version = v9 }, ""},
	}.run(t, afterBadPatch, repairs)
}

func TestAClusterThatCannotGoBackGetsACorrection(t *testing.T) {
	const corrected = "v1.33.8 with image=eu-c"
	published := func() *fixture {
		f := afterBadPatch()
		hasClass(f)
		f.publish(0.1, v8, "eu-c")
		return f
	}
	scenarios{
		"it is published":             {unchanged, corrected},
		"an abort is preferred":       {func(f *fixture) { f.Workload("eu-1").HasClass = false }, "v1.33.7 with eu-a in cp"},
		"the failed image is current": {func(f *fixture) { f.publish(0.05, v8, "eu-b") }, ""},
		"rollback is Images":          {func(f *fixture) { f.Settings.RollsBackPatches = false }, ""},
		"it is blocked":               {func(f *fixture) { f.block(v8, "eu-c") }, ""},
		"it is for other clusters":    {func(f *fixture) { f.publish(0.05, v8, "us-c") }, ""},
		"staging has not verified it": {func(f *fixture) { f.followStaging() }, corrected},
		"staging has suspended it": {func(f *fixture) {
			f.followStaging()
			f.After.Suspensions = suspended(corrected, "test", 1)
		}, ""},
		"its owner has set it back":        {func(f *fixture) { f.controlPlane().Version = v7 }, ""},
		"the cluster is well again":        {func(f *fixture) { f.Workload("eu-1").Ready = true }, ""},
		"a user has cancelled the rollout": {func(f *fixture) { cancel(f.lastRollout()) }, ""},
		"it is created once": {func(f *fixture) {
			r := f.undo(f.lastUpgrade())
			r.Undoes.Correction = true
			r.Undoes.To = corrected
			end(r, policy.PhaseSuperseded)
		}, ""},
	}.run(t, published, repairs)
}

func TestAUserMayAlsoReturnRunningWorkers(t *testing.T) {
	requested := func(f *fixture) []string {
		r, refusal := f.RequestedRollback("eu-1")
		if r == nil {
			cause, _, _ := strings.Cut(refusal, ". To correct it")
			return []string{cause}
		}
		return []string{fmt.Sprint(r.Goal(), " ", cmp.Or(append(r.To.Groups, release.GroupRestoration{})...).ReplacesNodes)}
	}
	manual := func() *fixture {
		f := afterBadPatch()
		f.Policy.Recovers = false
		f.Settings = release.Settings{UsesValues: true}
		return f
	}
	finished := both(poolIsStuck, hadNode(0), hadNode(1), func(f *fixture) {
		f.lastUpgrade().Phase = policy.Succeeded
		f.editDetails(func(d *release.Details) { d.Verified = []string{controlPlaneID, poolID} })
	})
	scenarios{
		"a stuck control plane": {unchanged, "v1.33.7 with eu-a in cp false"},
		"running workers":       {finished, "v1.33.7 with eu-a in md true"},
		"a control plane that has had a Node": {
			hadNode(0), "eu-1 cannot go back, because KubeadmControlPlane/cp has had a Node with v1.33.8, and a control plane is never downgraded",
		},
		"that gets a correction":        {both(hadNode(0), func(f *fixture) { f.publish(1, v8, "eu-c") }), "v1.33.8 with image=eu-c false"},
		"an earlier release planned it": {func(f *fixture) { f.editDetails(func(d *release.Details) { d.Groups[0].Version = "" }) }, "v1.33.7 with eu-a in cp false"},
		"without the flag": {
			func(f *fixture) { f.Workload("eu-1").RollsBackPatches = false },
			"eu-1 cannot go back, because its management cluster is not registered with --rollback-patches",
		},
		"another policy has changed it": {func(f *fixture) { f.Rollouts = f.Rollouts[:1] }, "rollout r2 of another policy has last changed eu-1"},
	}.run(t, manual, requested)
}
