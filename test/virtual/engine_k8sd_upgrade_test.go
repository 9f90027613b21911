// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// upgradeControlPlaneTwice leaves an Upgrade that counts no worker with the returned target.
func (f *engineAlone) upgradeControlPlaneTwice(first, second string) (target string) {
	f.t.Helper()
	for i, version := range []string{first, second} {
		target = "revision=" + f.PublishSnap(version).Revisions[virtual.AMD64]
		f.set(aloneControlPlane, f.keys.To, target)
		f.want(20*time.Minute, aloneControlPlane, "done "+target, i+1, i+1, i+1)
		f.wantOpenUpgrade(true)
	}
	return target
}

func (f *engineAlone) wantOpenUpgrade(want bool) {
	f.t.Helper()
	if u := f.OpenK8sdUpgrade(mgmt, "eu"); (u != nil) != want {
		f.t.Fatalf("the open Upgrade is %+v", u)
	}
}

func TestTheEngineAloneCompletesAnUpgradeOfAnEarlierTarget(t *testing.T) {
	t.Parallel()
	for name, versions := range map[string][2]string{
		"two patches":   {"v1.33.9", "v1.33.10"},
		"two revisions": {virtual.InitialVersion, virtual.InitialVersion},
	} {
		for _, keys := range []protocol.Keys{protocol.Own, protocol.Provider} {
			t.Run(name+" "+keys.To, func(t *testing.T) {
				f := newEngineAlone(t, keys, 3)
				target := f.upgradeControlPlaneTwice(versions[0], versions[1])
				f.set(alonePool, keys.To, target)
				f.want(20*time.Minute, alonePool, "done "+target, 1, 1)
				f.wantOpenUpgrade(false)
			})
		}
	}
}

func TestTheEngineAloneCompletesAnUpgradeAfterTheLastArchitecture(t *testing.T) {
	t.Parallel()
	f := &engineAlone{Env: virtual.New(t, fakeapi.Start), t: t, keys: protocol.Own}
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Agent: true})
	f.AddCluster(mgmt, canonicalCluster(virtual.ARM64, virtual.AMD64))
	revisions := f.PublishSnap(newVersion).Revisions
	f.StartAgent(mgmt)
	f.set(aloneControlPlane, f.keys.To, "revision="+revisions[virtual.AMD64])
	f.set(alonePool, f.keys.To, "revision="+revisions[virtual.ARM64])
	f.Run(time.Hour)
	f.wantOpenUpgrade(true)
	f.wantOneEvent(alonePool, "^InPlaceUpgradeDone .* k8sd refuses control plane joins .* 1 node to go, starting with eu-md2-1")

	f.Annotate(mgmt, machineDeployment, "eu-md2", map[string]string{f.keys.To: "revision=" + revisions[virtual.AMD64]})
	f.Run(time.Hour)
	f.wantOpenUpgrade(false)
}

func TestTheEngineOfAHubNamesTheCommandThatCompletesAnUpgrade(t *testing.T) {
	t.Parallel()
	f := &engineAlone{Env: virtual.New(t, fakeapi.Start), t: t, keys: protocol.Own}
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Refresh: fleetv1.RefreshK8sd})
	f.AddCluster(mgmt, canonicalCluster(virtual.AMD64))
	f.StartHub()
	f.Run(time.Minute)
	target := f.upgradeControlPlaneTwice("v1.33.9", "v1.33.10")
	f.set(alonePool, f.keys.To, target)
	f.want(time.Hour, alonePool, waitsInProgress, 1)
	open := f.OpenK8sdUpgrade(mgmt, "eu")
	f.wantOneEvent(alonePool, "^InPlaceUpgradeWaiting .* k8sd refuses control plane joins .* patch upgrades.k8sd.io "+open.Name+" .*FeatureUpgrade")

	open.Phase = "FeatureUpgrade"
	f.SetK8sdUpgrade(mgmt, "eu", *open)
	f.want(5*time.Minute, alonePool, "done "+target, 1)
	f.wantOpenUpgrade(false)
}
