// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These scenarios request a revision or a file, of which the engine does not know the version.

const olderRevision, olderFile, newerRevision = "revision=900", "localPath=/opt/snaps/older.snap", "revision=901"

// newEngineWithRevisions has Nodes that report no revision, and Machines that show their version late.
func newEngineWithRevisions(t *testing.T, keys protocol.Keys, mc virtual.ManagementCluster) *engineAlone {
	t.Helper()
	f := &engineAlone{Env: virtual.New(t, fakeapi.Start), t: t, keys: keys}
	maps.Copy(f.Releases, map[string]string{olderRevision: "v1.32.9", olderFile: "v1.32.9", newerRevision: "v1.33.9", nextChannel: nextRelease})
	f.StatusLag = 40 * time.Second
	mc.SnapFolders = []string{"/opt/snaps"}
	f.AddManagementCluster(mgmt, mc)
	f.AddCluster(mgmt, virtual.Cluster{Name: "eu", ControlPlane: 3, Pools: []int{2}})
	f.StartAgent(mgmt)
	return f
}

var downgradeScenarios = map[string]func(*engineAlone){
	"a control plane stops after its first machine": func(f *engineAlone) {
		f.set(aloneControlPlane, f.keys.To, olderRevision)
		f.want(time.Hour, aloneControlPlane, failedWithItsTime, 1, 0, 0)
		waiting := f.Object(mgmt, virtual.Canonical, aloneControlPlane).GetAnnotations()[protocol.WaitingKey]
		if !strings.Contains(waiting, "has downgraded machine eu-cp-1 from v1.33.4 to v1.32.9") {
			f.t.Errorf("the control plane waits for %s", waiting)
		}

		f.RestartEngine(0)
		f.remove(aloneControlPlane, f.keys.To)
		f.Run(time.Minute)
		f.set(aloneControlPlane, f.keys.To, olderRevision)
		f.want(time.Hour, aloneControlPlane, failedWithItsTime, 1, 0, 0)

		f.set(aloneControlPlane, f.keys.To, newerRevision)
		f.want(time.Hour, aloneControlPlane, "done "+newerRevision, 2, 1, 1)
	},
	"only one of several concurrent workers tries a file": func(f *engineAlone) {
		f.set(alonePool, protocol.PlanKey, `{"maxConcurrentMachines":2}`)
		f.set(alonePool, f.keys.To, olderFile)
		f.want(time.Hour, alonePool, failedWithItsTime, 1, 0)
	},
	"the result of a worker protects the control plane": func(f *engineAlone) {
		f.set("eu-md-1", f.keys.To, olderRevision)
		f.want(time.Hour, "eu-md-1", failedWithItsTime, 1)
		f.set(aloneControlPlane, f.keys.To, olderRevision)
		f.want(time.Hour, aloneControlPlane, failedWithItsTime, 0, 0, 0)
	},
	"a revision that the cluster has left is refused at once": func(f *engineAlone) {
		f.set(alonePool, f.keys.To, newerRevision)
		f.want(time.Hour, alonePool, "done "+newerRevision, 1, 1)
		f.set(aloneControlPlane, f.keys.To, nextChannel)
		f.want(time.Hour, aloneControlPlane, doneAtNext, 1, 1, 1)
		f.set(aloneControlPlane, f.keys.To, newerRevision)
		f.want(time.Hour, aloneControlPlane, refusedAtNext, 1, 1, 1)
	},
	"a rebuild of the same version succeeds": func(f *engineAlone) {
		f.Releases[newerRevision] = virtual.InitialVersion
		f.set(aloneControlPlane, f.keys.To, newerRevision)
		f.want(10*time.Minute, aloneControlPlane, "done "+newerRevision, 1, 1, 1)
	},
}

func TestTheFirstMachineShowsADowngrade(t *testing.T) {
	virtual.RaiseBudget(t, 6_000) // It has many short cases.
	t.Parallel()
	for name, scenario := range downgradeScenarios {
		for route, c := range map[string]struct {
			keys protocol.Keys
			mc   virtual.ManagementCluster
		}{
			"own key":         {protocol.Own, virtual.ManagementCluster{Agent: true}},
			"Canonical's key": {protocol.Provider, virtual.ManagementCluster{Agent: true, WithoutCanonicalControllers: true}},
			"the providers":   {protocol.Own, virtual.ManagementCluster{Agent: true, Refresh: fleetv1.RefreshProvider}},
		} {
			t.Run(name+", "+route, func(t *testing.T) {
				t.Parallel()
				scenario(newEngineWithRevisions(t, c.keys, c.mc))
			})
		}
	}
}
