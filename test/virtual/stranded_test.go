// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestCordonedNodesDoNotStopAnUpgradeInPlace(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64))
		f.Owner(mgmt, "eu").SetCordoned("eu-cp-2", true)
		f.Owner(mgmt, "eu").SetCordoned("eu-md-1", true)
		f.apply(inPlace())
		f.wantCompleted()
	})
}

func TestAWorkerForWhichTheEngineWouldWaitDefersItsClusterBeforeTheFirstMachine(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		set  func(f canonicalFleet, blocked bool)
		want string
	}{
		"it is paused": {
			func(f canonicalFleet, blocked bool) { f.Owner(mgmt, "eu").SetMachinePaused("eu-md-1", blocked) },
			"^Deferred OwnerPaused .*: machine eu-md-1 of MachineDeployment/eu-md is paused$",
		},
		"it has a request that the engine refuses": {
			func(f canonicalFleet, blocked bool) {
				f.Annotate(mgmt, "Machine", "eu-md-1", nil, protocol.Own.To)
				if blocked {
					f.Annotate(mgmt, "Machine", "eu-md-1", map[string]string{protocol.Own.To: nextChannel})
				}
			},
			"^Deferred ForeignUpgrade .*: machine eu-md-1 has the annotation windlass.dev/in-place-upgrade-to of another client$",
		},
		"its replacement is paused": {
			func(f canonicalFleet, blocked bool) {
				f.SetField(mgmt, machineDeployment, "eu-md", blocked, "spec", "paused")
				after := ""
				if blocked {
					after = f.Clock.Now().UTC().Format(time.RFC3339)
				}
				f.SetField(mgmt, machineDeployment, "eu-md", after, "spec", "rollout", "after")
			},
			"^Deferred ForeignUpgrade .*: machine eu-md-1 is going to be replaced or updated$",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCanonicalFleet(t, virtual.ManagementCluster{}, canonicalCluster(virtual.AMD64))
			c.set(f, true)
			f.apply(inPlace())
			f.Run(13 * time.Hour)
			f.await(0, "eu", c.want)
			f.wantAdvice("eu-md-1")
			if f.refreshes() > 0 {
				t.Fatalf("%d machines were refreshed", f.refreshes())
			}
			c.set(f, false)
			f.wantSuccess()
		})
	}
}

func TestAMachineThatIsPausedDuringAnUpgradeIsNamed(t *testing.T) {
	canonicalEngines(t, virtual.ManagementCluster{}, func(t *testing.T, mc virtual.ManagementCluster) {
		for moment, state := range map[string]string{"before its turn": `Upgrading \[eu-cp-2\]`, "before its retry": "eu-md-1 is being prepared"} {
			f := newCanonicalFleet(t, mc, canonicalCluster(virtual.AMD64))
			f.script("eu-md-1", virtual.Fails, virtual.Fails, virtual.Succeeds)
			f.apply(inPlace())
			f.await(time.Hour, "eu", state)
			f.Owner(mgmt, "eu").SetMachinePaused("eu-md-1", true)
			f.await(time.Hour, "eu", "EngineWaits .*machine eu-md-1 is paused")
			f.Run(5 * time.Hour)
			f.await(0, "eu", "^Deferred OwnerPaused .*: machine eu-md-1 of MachineDeployment/eu-md is paused;")
			if s := f.upgrade("eu").Status; s.Until != fleetv1.UntilAct || strings.Count(s.Message, ";") != 1 {
				t.Errorf("paused %s, it waits until %q: %s", moment, s.Until, s.Message)
			}
			f.Owner(mgmt, "eu").SetMachinePaused("eu-md-1", false)
			f.wantSuccess()
		}
	})
}
