// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/snapshot"
)

const maxPageBytes = 300_000

// large returns a fleet in a rollout of 20 waves over months, in all states and with long messages. length is the
// approximate length of names.
func large(clusters, perMember, length int) snapshot.Hub {
	pad := func(format string, n int) string {
		name := fmt.Sprintf(format, n)
		return strings.Repeat("x", max(0, length-len(name))) + name
	}
	in := snapshot.Hub{Namespace: "fleet"}
	in.Policies, in.Rollouts = samplePolicy()
	status := &in.Rollouts[0].Status
	status.Waves, status.Total = nil, int32(clusters)
	for i := range 20 {
		status.Waves = append(status.Waves, fleetv1.WaveStatus{Name: fmt.Sprint("wave-", i), Planned: int32(clusters / 20)})
	}
	message := strings.Repeat("<since> 2026-12-01T02:00:00Z ", 35)
	for i := range clusters {
		member := pad("mgmt-%d", i/perMember)
		if i%perMember == 0 {
			in.ManagementClusters = append(in.ManagementClusters, memberOf(member, metav1.ConditionTrue))
		}
		labels := map[string]string{"tier": "prod", "site": pad("site-%d", i), fmt.Sprint("team-", i): "x"}
		wc := clusterOf(member, pad("shop-%d", i), fmt.Sprintf("v1.%d.%d", 31+i%3, i%17), []metav1.ConditionStatus{"True", "False", "True"}[i%3], labels)
		at := time.Duration(i) * 60 * 24 * time.Hour / time.Duration(clusters)
		s := fleetv1.ClusterUpgradeStatus{
			Phase:  []fleetv1.UpgradePhase{fleetv1.UpgradeSucceeded, fleetv1.UpgradeFailed, fleetv1.UpgradePending, fleetv1.UpgradeProgressing, fleetv1.UpgradeDeferred}[i%5],
			Reason: "MachineQuarantined", Message: message, LastError: message + ".", StartedAt: after(-at - time.Hour), EndedAt: after(-at),
		}
		for k := range 10 {
			s.Machines = append(s.Machines, fleetv1.MachineProgress{Name: pad("machine-%d", k), Owner: "cp"})
		}
		cu := upgradeOf(wc, status.Waves[i*20/clusters].Name, i, s)
		cu.Spec.Predicted = &fleetv1.Prediction{StartAt: after(at), EndAt: after(at + time.Hour)}
		in.WorkloadClusters, in.ClusterUpgrades = append(in.WorkloadClusters, wc), append(in.ClusterUpgrades, cu)
	}
	return in
}

// checkRuns returns two results for each cluster, and the further objects of the sample.
func checkRuns(in snapshot.Hub) []client.Object {
	all := sampleObjects()
	for _, cu := range in.ClusterUpgrades {
		for _, rule := range in.Rollouts[0].Status.Checks {
			all = append(all, &fleetv1.CheckRun{
				ObjectMeta: named(cu.Name + rule.Name), Status: fleetv1.CheckRunStatus{Result: fleetv1.CheckPassed, ObservedAt: after(0)},
				Spec: fleetv1.CheckRunSpec{Check: rule.Name, At: rule.At, Rollout: &cu.Spec.Rollout, Wave: cu.Spec.Wave, ClusterUpgrade: cu.Name},
			})
		}
	}
	return all
}

func pagesOf(in snapshot.Hub) map[string]string {
	return map[string]string{
		"overview": "/", "versions-map": "/?color=version", "wave-map": "/?group=wave", "label-map": "/?group=label:site&color=version", "actions": "/actions",
		"rollouts": "/rollouts", "rollout": rolloutPath, "clusters": "/clusters", "sorted": "/clusters?sort=version&search=shop", "versions": "/versions",
		"agenda": "/agenda", "policies": "/policies", "policy": "/policy/fleet/prod", "report": "/report?group-by=site",
		"fleet": "/fleet", "cluster": clusterLink("fleet", in.WorkloadClusters[2].Path()),
	}
}

func TestNoPageExceedsItsSize(t *testing.T) {
	for _, c := range []struct{ clusters, perMember, nameLength int }{{5000, 10, 10}, {5000, 42, 40}, {1200, 50, 10}, {1000, 50, 20}, {600, 50, 40}, {450, 1, 40}} {
		in := large(c.clusters, c.perMember, c.nameLength)
		b, _ := newTest(t, in, sampleObjects()...)
		for _, path := range pagesOf(in) {
			if got := sendRequest(b, http.MethodGet, path, nil); got.Code != http.StatusOK || got.Body.Len() > maxPageBytes {
				t.Errorf("%+v, %s: status %d with %d bytes, at most %d", c, path, got.Code, got.Body.Len(), maxPageBytes)
			}
		}
	}
}

func TestAThousandClustersHaveATileEach(t *testing.T) {
	b, _ := newTest(t, large(1000, 50, 16))
	for _, path := range []string{"/", rolloutPath} {
		if got := len(visit(t, b, path).attributes(`.tiles a[href^="/cluster/"]`, "href")); got != 1000 {
			t.Errorf("%s has %d tiles", path, got)
		}
	}
}

func TestAnAggregatedMapShowsASingleFailure(t *testing.T) {
	in := large(5000, 10, 0)
	in.ClusterUpgrades = in.ClusterUpgrades[4996:4997] // it has failed, and is in the last of 500 groups
	b, _ := newTest(t, in)
	page := visit(t, b, "/")
	page.expect(t, map[string][]string{
		".tiles .is-NeedsAction@title": {"mgmt-499, 1 cluster: Needs action"},
		".tiles .is-NeedsAction@href":  {"/clusters?management-cluster=mgmt-499&state=NeedsAction"},
		".group:last-child h3":         {"380 other groups 3,800"},
		".legend + p":                  {"Each tile stands for up to 5 clusters."},
	})
}

// BenchmarkPages measures each page with 5,000 clusters, from the objects in memory to the last byte.
func BenchmarkPages(b *testing.B) {
	in := large(5000, 50, 16)
	others := checkRuns(in)
	for name, path := range pagesOf(in) {
		b.Run(name, func(b *testing.B) {
			dashboard, _ := newTest(b, snapshot.Hub{})
			hub, size := readerOf(in, others), 0
			for b.Loop() {
				dashboard.show(hubViewOf(b, in, hub))
				response := sendRequest(dashboard, http.MethodGet, path, nil)
				if size = response.Body.Len(); response.Code != http.StatusOK || size > maxPageBytes {
					b.Fatalf("status %d with %d bytes, at most %d", response.Code, size, maxPageBytes)
				}
			}
			if b.ReportMetric(float64(size)/1000, "KB"); b.Elapsed() >= time.Duration(b.N)*time.Second {
				b.Errorf("a page takes %s, which is not less than a second", b.Elapsed()/time.Duration(b.N))
			}
		})
	}
}

// BenchmarkStatus measures windlass status with the same 5,000 clusters.
func BenchmarkStatus(b *testing.B) {
	hub := readerOf(large(5000, 50, 16), nil)
	for b.Loop() {
		s, err := hubstate.Read(b.Context(), hub, hubstate.Scope{Namespace: "fleet", With: hubstate.Rollouts})
		r, unknown := show.ReportOf(s, "", noon)
		if err := errors.Join(err, unknown, r.Text(io.Discard, false)); err != nil {
			b.Fatal(err)
		}
	}
}
