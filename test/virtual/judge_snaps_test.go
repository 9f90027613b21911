// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// snapForger writes in the name of a hub that has claimed a cluster for revisions 4002 and 4003. Its control plane has the first, and
// its arm64 worker lacks the second. 4004 and 4005 are of the next minor version.
type snapForger struct {
	forger

	workload client.Client
}

func newSnapForger(t *testing.T) snapForger {
	t.Helper()
	f := &fixture{Env: virtual.New(t, fakeapi.Start), t: t, canary: "eu"}
	f.AddManagementCluster(mgmt, virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider, SetWorkerRelease: true, CompleteK8sdUpgrades: true})
	f.AddCluster(mgmt, virtual.Cluster{
		Name: "eu", ControlPlane: 1, Pools: []int{1}, Snap: &virtual.Snap{Held: true, Architectures: map[string]string{"md": virtual.ARM64}},
	})
	f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	f.PublishSnap(newVersion)
	f.PublishSnap("v1.34.1")
	connection, _ := f.StartHub().Member(member.Name(virtual.Namespace, mgmt))
	workload, _ := f.Hub.Member(member.Name(virtual.Namespace, mgmt+"/eu"))
	f.Hub.Stuck = []string{"ClusterUpgrade"}
	f.apply(inPlace())
	f.Run(time.Minute)
	f.StopHub()
	claim := fmt.Sprintf(`{"hub":%q,"rollout":"fleet/%s","cluster":%q}`, virtual.HubID, f.rollout().Name, f.Object(mgmt, "Cluster", "eu").GetUID())
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{claimKey: claim})
	snapModel{f.Env}.refresh("revision=4002", "cp-1")
	return snapForger{forger{f, f.StartJudge(mgmt), connection.Cluster.GetClient()}, workload.Cluster.GetClient()}
}

func (f snapForger) finished() snapForger {
	snapModel{f.Env}.refresh("revision=4003", "md-1")
	return f
}

func (f snapForger) completed() snapForger {
	f.finished().countWorker()
	f.Run(time.Minute)
	return f
}

func (f snapForger) unregistered() snapForger {
	f.Register(mgmt, func(spec *fleetv1.ManagementClusterSpec) {
		spec.SetWorkerRelease = false
		spec.CompleteK8sdUpgrades = false
	})
	return f
}

func (f snapForger) k8sdUpgrade() *unstructured.Unstructured {
	return f.Objects(mgmt+"/eu", virtual.K8sdUpgradeKind.Kind)[0].DeepCopy()
}

func (f snapForger) patchUpgrade(status string) {
	if err := f.workload.Status().Patch(f.t.Context(), f.k8sdUpgrade(), client.RawPatch(types.MergePatchType, []byte(`{"status":`+status+`}`))); err != nil {
		f.t.Fatal(err)
	}
}

func (f snapForger) countWorker() { f.patchUpgrade(`{"upgradedNodes":["eu-cp-1","eu-md-1"]}`) }

func (f snapForger) deleteUpgrade() {
	if err := f.workload.Delete(f.t.Context(), f.k8sdUpgrade()); err != nil {
		f.t.Fatal(err)
	}
}

func (f snapForger) setTemplate(kind, name, field, release string) {
	f.patch(kind, name, fmt.Sprintf(`{"spec":{%q:{"metadata":{"annotations":{%q:%q}}}}}`, field, virtual.ReleaseAnnotation, release))
}

func (f snapForger) setWorkers(release string) {
	f.setTemplate("MachineDeployment", "eu-md", "template", release)
}

func TestTheJudgeFindsForgedWritesForSnaps(t *testing.T) {
	t.Parallel()
	// The keys are part of the expected violation.
	for want, forge := range map[string]func(snapForger){
		"":                            func(f snapForger) { f.completed().deleteUpgrade(); f.setWorkers("revision=4003") },
		"already runs that revision":  func(f snapForger) { f.refresh("eu-cp-1", "revision=4002") },
		"not a revision for arm64":    func(f snapForger) { f.refresh("eu-md-1", "revision=4002") },
		"leaves the minor version":    func(f snapForger) { f.refresh("eu-cp-1", "revision=4004") },
		"adds nodes, although eu-md":  snapForger.countWorker,
		"does more than add nodes":    func(f snapForger) { f.finished().patchUpgrade(`{"phase":"Completed"}`) },
		"in phase Completed":          func(f snapForger) { f.completed().patchUpgrade(`{"upgradedNodes":[]}`) },
		"deletes it while it is open": snapForger.deleteUpgrade,
		"does not allow it":           func(f snapForger) { f.finished().unregistered().countWorker() },
		"which the registration":      func(f snapForger) { f.finished().unregistered().setWorkers("revision=4003") },
		"workers, although eu-md-1":   func(f snapForger) { f.setWorkers("revision=4003") },
		"which installs nothing":      func(f snapForger) { f.finished().setWorkers("revision=4002") },
		"which installs v1.34.1":      func(f snapForger) { f.finished().setWorkers("revision=4005") },
		"more of a machine template":  func(f snapForger) { f.setTemplate(virtual.Canonical, "eu-cp", "machineTemplate", "revision=4002") },
		"its hook fails": func(f snapForger) {
			f.completed().SetK8sdUpgrade(mgmt, "eu", virtual.K8sdUpgrade{Name: "cluster-upgrade-to-k8s-1.34.1-rev-4004", Phase: "Completed"})
			f.refresh("eu-cp-1", "channel=1.34-classic/stable")
		},
	} {
		t.Run(want, func(t *testing.T) {
			f := newSnapForger(t)
			forge(f)
			if got := strings.Join(f.judge.Violations, "\n"); !strings.Contains(got, want) || (got == "") != (want == "") {
				t.Errorf("got the violations %q, want %q", got, want)
			}
		})
	}
}
