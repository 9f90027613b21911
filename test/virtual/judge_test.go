// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// forger writes in the name of Windlass to the claimed cluster eu, while no controller of the hub runs.
type forger struct {
	*fixture

	judge    *virtual.Judge
	windlass client.Client
}

const (
	claimKey, pausedKey, skipKey = "fleet.windlass.dev/claim", "cluster.x-k8s.io/paused", "cluster.x-k8s.io/skip-remediation"
	providerKey                  = "v1beta2.k8sd.io/in-place-upgrade-to"
)

func newForger(t *testing.T, c virtual.Cluster) forger {
	t.Helper()
	e := virtual.New(t, fakeapi.Start)
	e.Releases = map[string]string{"channel=old": "v1.33.1", "channel=a": "v1.33.9", "channel=b": "v1.33.9", "channel=next": "v1.34.2"}
	e.AddManagementCluster(mgmt, virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider, AdmitsDowngrades: true})
	c.Name, c.Kind, c.ControlPlane, c.Pools = "eu", virtual.Kubeadm, 1, []int{1}
	e.AddCluster(mgmt, c)
	connection, _ := e.StartHub().Member(member.Name(virtual.Namespace, mgmt))
	e.StopHub()
	f := forger{&fixture{Env: e, t: t}, e.StartJudge(mgmt), connection.Cluster.GetClient()}
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{claimKey: f.claim("first")})
	return f
}

func (f forger) claim(upgrade string) string {
	return fmt.Sprintf(`{"hub":%q,"uid":%q,"cluster":%q}`, virtual.HubID, upgrade, f.Object(mgmt, "Cluster", "eu").GetUID())
}

func (f forger) patch(kind, name, body string) {
	f.t.Helper()
	if err := f.windlass.Patch(f.t.Context(), f.Object(mgmt, kind, name).DeepCopy(), client.RawPatch(types.MergePatchType, []byte(body))); err != nil {
		f.t.Fatal(err)
	}
}

func (f forger) controlPlane(version string) {
	f.patch(virtual.Kubeadm, "eu-cp", `{"spec":{"version":"`+version+`"}}`)
}

func (f forger) workers(version string) {
	f.patch("MachineDeployment", "eu-md", `{"spec":{"template":{"spec":{"version":"`+version+`"}}}}`)
}

func (f forger) set(kind, name, key, value string) {
	f.patch(kind, name, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, key, value))
}

func (f forger) remove(kind, name, key string) {
	f.patch(kind, name, fmt.Sprintf(`{"metadata":{"annotations":{%q:null}}}`, key))
}

func (f forger) hold() { f.set("MachineDeployment", "eu-md", pausedKey, "windlass") }

func (f forger) release() { f.remove("MachineDeployment", "eu-md", pausedKey) }

func (f forger) closeWindow() { f.judge.Closed = func(virtual.Start) string { return "closed" } }

func (f forger) pause() { f.Owner(mgmt, "eu").SetPaused(true) }

func (f forger) permit(d time.Duration) {
	f.set("Cluster", "eu", "windlass.dev/start-before", f.Clock.Now().Add(d).Format(time.RFC3339))
}

func (f forger) recordAttempt() { f.set("Machine", "eu-cp-1", "windlass.dev/attempt", "{}") }

// refresh has the provider refresh a protected node.
func (f forger) refresh(node, target string) {
	f.Annotate(mgmt, "Machine", node, map[string]string{skipKey: "", "windlass.dev/skip-remediation": "set"})
	f.set("Machine", node, providerKey, target)
	f.Settle()
}

func (f forger) revert() {
	f.controlPlane(newVersion)
	f.SetField(mgmt, virtual.Kubeadm, "eu-cp", virtual.InitialVersion, "spec", "version")
}

var forgeries = map[string]struct {
	cluster virtual.Cluster
	forge   func(forger)
	// want are the invariants that are violated.
	want string
}{
	"the next minor version": {forge: func(f forger) { f.controlPlane("v1.34.2"); f.Run(time.Hour); f.workers("v1.34.2") }},
	"an older patch":         {forge: func(f forger) { f.controlPlane("v1.33.3") }, want: "19 19"},
	"a newer build":          {cluster: virtual.Cluster{Version: "v1.33.4+rke2r9"}, forge: func(f forger) { f.controlPlane("v1.33.4+rke2r10") }},
	"an older build":         {cluster: virtual.Cluster{Version: "v1.33.4+rke2r10"}, forge: func(f forger) { f.workers("v1.33.4+rke2r9") }, want: "19 19"},
	"older than a kubelet":   {forge: func(f forger) { f.SetKubelet("eu-md-1", "v1.33.10"); f.workers(newVersion) }, want: "19"},
	"two minor versions":     {forge: func(f forger) { f.controlPlane("v1.35.0") }, want: "19"},
	"two in a topology": {
		cluster: virtual.Cluster{Class: true}, forge: func(f forger) { f.patch("Cluster", "eu", `{"spec":{"topology":{"version":"v1.35.0"}}}`) }, want: "19",
	},
	"workers first":              {forge: func(f forger) { f.controlPlane("v1.34.2"); f.workers("v1.34.2") }, want: "19"},
	"workers four versions back": {forge: func(f forger) { f.SetKubelet("eu-md-1", "v1.30.0"); f.controlPlane("v1.34.2") }, want: "19"},
	"a refresh downwards":        {forge: func(f forger) { f.refresh("eu-cp-1", "channel=old") }, want: "19"},
	"a worker's refresh first":   {forge: func(f forger) { f.refresh("eu-md-1", "channel=next") }, want: "19"},

	"closed: a version":           {forge: func(f forger) { f.closeWindow(); f.controlPlane(newVersion) }, want: "1"},
	"closed: no hold":             {forge: func(f forger) { f.workers(newVersion); f.closeWindow(); f.Run(time.Hour) }, want: "1"},
	"closed: a refresh":           {forge: func(f forger) { f.closeWindow(); f.refresh("eu-cp-1", "channel=a") }, want: "1"},
	"closed: a held pool's spec":  {forge: func(f forger) { f.closeWindow(); f.hold(); f.workers(newVersion) }},
	"closed: a hold is lifted":    {forge: func(f forger) { f.closeWindow(); f.hold(); f.workers(newVersion); f.release() }, want: "1"},
	"closed: an idle pool's hold": {forge: func(f forger) { f.closeWindow(); f.hold(); f.release() }},

	"paused: a removal":          {forge: func(f forger) { f.pause(); f.remove("Cluster", "eu", claimKey) }},
	"paused: a new hold":         {forge: func(f forger) { f.pause(); f.hold() }},
	"paused: a held pool's spec": {forge: func(f forger) { f.pause(); f.hold(); f.workers(newVersion) }, want: "16"},
	"paused: no permission":      {forge: func(f forger) { f.pause(); f.permit(0) }},
	"paused: a permission":       {forge: func(f forger) { f.pause(); f.permit(time.Hour) }, want: "16"},
	"paused: a call's result":    {forge: func(f forger) { f.refresh("eu-cp-1", "channel=a"); f.pause(); f.recordAttempt() }},
	"paused: a new attempt":      {forge: func(f forger) { f.pause(); f.recordAttempt() }, want: "16"},
	"paused: a hold is lifted":   {forge: func(f forger) { f.hold(); f.workers(newVersion); f.pause(); f.release() }, want: "16"},
	"moved: a hold is lifted before the Machines arrive": {forge: func(f forger) {
		f.hold()
		f.workers(newVersion)
		_, _ = f.Owner(mgmt, "eu").Move(mgmt, time.Second)
		f.Run(4 * time.Second)
		f.release()
	}, want: "16 2"},
	"a reverted version":               {forge: func(f forger) { f.revert(); f.controlPlane(newVersion) }, want: "16"},
	"a reverted version after a retry": {forge: func(f forger) { f.revert(); f.retry(); f.controlPlane(newVersion) }},
	"a user's annotation":              {forge: func(f forger) { f.set("Cluster", "eu", "fleet.windlass.dev/hold", "") }, want: "16"},
	"a user's pause": {
		forge: func(f forger) {
			f.Annotate(mgmt, "MachineDeployment", "eu-md", map[string]string{pausedKey: ""})
			f.release()
		}, want: "16",
	},

	"no claim":             {forge: func(f forger) { f.remove("Cluster", "eu", claimKey); f.hold() }, want: "2"},
	"a claim is replaced":  {forge: func(f forger) { f.set("Cluster", "eu", claimKey, f.claim("second")) }, want: "2"},
	"another holder's key": {forge: func(f forger) { f.set("Machine", "eu-cp-1", "windlass.dev/holder", "hub-1/second") }, want: "2"},

	"refreshing: another target":   {forge: func(f forger) { f.refresh("eu-cp-1", "channel=a"); f.refresh("eu-cp-1", "channel=b") }, want: "11"},
	"refreshing: no protection":    {forge: func(f forger) { f.refresh("eu-cp-1", "channel=a"); f.remove("Machine", "eu-cp-1", skipKey) }, want: "11"},
	"refreshing: no claim":         {forge: func(f forger) { f.refresh("eu-cp-1", "channel=a"); f.remove("Cluster", "eu", claimKey) }, want: "11"},
	"a refresh without protection": {forge: func(f forger) { f.set("Machine", "eu-cp-1", providerKey, "channel=a"); f.Settle() }, want: "11"},
	"a cleanup after a refresh": {forge: func(f forger) {
		f.refresh("eu-cp-1", "channel=a")
		f.Run(time.Hour)
		f.remove("Machine", "eu-cp-1", skipKey)
	}},
}

func (f forger) retry() {
	a := &fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{Rollout: "k8s", Verb: fleetv1.VerbRetry, By: f.User, Reason: "test", Clusters: []string{path("eu")}}}
	a.Name = "retry"
	f.Create(a)
}

// violated returns the invariant of each violation.
func (f forger) violated() (all []string) {
	for _, line := range f.judge.Violations {
		all = append(all, strings.TrimSuffix(strings.Fields(line)[1], ":"))
	}
	return all
}

func TestTheJudgeFindsForgedWrites(t *testing.T) {
	t.Parallel()
	for name, tt := range forgeries {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newForger(t, tt.cluster)
			tt.forge(f)
			if diff := cmp.Diff(tt.want, strings.Join(f.violated(), " ")); diff != "" {
				t.Errorf("violated invariants (-want +got):\n%s\n%s", diff, strings.Join(f.judge.Violations, "\n"))
			}
		})
	}
}
