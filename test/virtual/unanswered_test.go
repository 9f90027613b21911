// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestARequestToTheProviderThatEndsWith504IsProtectedUntilItsRefreshEnds(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}, single("eu"))
	f.RefreshTime = 2 * time.Minute
	f.TimeOutWrite(mgmt, virtual.WriteTimeout{Matches: func(w virtual.Write) bool {
		return w.Kind == "Machine" && strings.Contains(w.Patch, `"v1beta2.k8sd.io/in-place-upgrade-to":"`)
	}})
	f.apply(inPlace())
	f.Run(time.Minute)
	f.request("stop", fleetv1.VerbCancel)
	f.Run(30 * time.Second)
	if !f.NodeState("eu-cp-1").Refreshing || !strings.Contains(strings.Join(f.Leftovers(mgmt), " "), "skip-remediation") {
		t.Errorf("the node is %+v, and protected by %q", f.NodeState("eu-cp-1"), f.Leftovers(mgmt))
	}
	if f.Run(10 * time.Minute); len(f.Leftovers(mgmt)) > 0 {
		t.Errorf("left behind: %q", f.Leftovers(mgmt))
	}
}

func TestARequestThatOutlastsAPauseDoesNotBlockTheNextUpgrade(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}, single("eu"))
	f.script("eu-cp-1", virtual.NeverAnswers, virtual.Succeeds)
	f.apply(inPlace())
	f.RunUntil(time.Minute, func() bool { return f.refreshes() == 1 })
	f.Owner(mgmt, "eu").SetPaused(true)
	f.request("stop", fleetv1.VerbCancel)
	f.Run(time.Hour)
	f.Owner(mgmt, "eu").SetPaused(false)
	f.request("again", fleetv1.VerbRestart)
	f.Run(time.Minute)
	f.wantSuccess()
}

func TestThePreviousTemplateIsForgottenWhenTheLastPoolThatHasItIsDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1, 1}})
	f.apply(withTemplates(newVersion, fleetv1.MachineTemplates{Workers: "good"}))
	f.RunUntil(time.Hour, func() bool { return f.started("-md-") > 0 })
	f.StopHub()
	f.request("stop", fleetv1.VerbCancel)
	f.Run(time.Hour)
	f.StartHub().Stuck = []string{"ClusterUpgrade"}
	f.Run(time.Second)
	f.StartHub()
	f.Run(time.Minute)
	if f.Object(mgmt, "MachineDeployment", "eu-md").GetAnnotations()["windlass.dev/previous-template"] == "" {
		t.Fatal("the previous template is not recorded")
	}
	f.RemoveObject(mgmt, "Machine", "eu-md2-1")
	f.RemoveObject(mgmt, "MachineDeployment", "eu-md2")
	if f.Run(time.Minute); len(f.Leftovers(mgmt)) > 0 {
		t.Errorf("left behind: %q", f.Leftovers(mgmt))
	}
}

func TestARefreshThatTheProviderRepeatsDuringAnOutageIsProtectedAfterIt(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*fixture){
		"cancelled": func(f *fixture) { f.request("stop", fleetv1.VerbCancel) }, "deleted": deleteAll[*fleetv1.Rollout], "running": func(*fixture) {},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}, single("eu"))
			f.script("eu-cp-1", virtual.Fails)
			f.apply(inPlace())
			f.RunUntil(time.Minute, func() bool { return f.refreshes() == 1 })
			f.Run(10 * time.Second)
			f.SetUnreachable(mgmt, "i/o timeout")
			stop(f)
			f.Run(time.Hour)
			sent := f.refreshes()
			f.RunUntil(time.Hour, func() bool { return f.refreshes() > sent })
			f.SetUnreachable(mgmt, "")
			f.Run(15 * time.Second)
			if !f.NodeState("eu-cp-1").Refreshing || !strings.Contains(strings.Join(f.Leftovers(mgmt), " "), "skip-remediation") {
				t.Errorf("the node is %+v, and protected by %q", f.NodeState("eu-cp-1"), f.Leftovers(mgmt))
			}
			if f.Run(time.Hour); len(f.Leftovers(mgmt)) > 0 {
				t.Errorf("left behind: %q", f.Leftovers(mgmt))
			}
		})
	}
}
