// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

const largePolicy = `apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: large, namespace: fleet}
spec:
  target: {channel: 1.33-classic/stable, version: v1.33.9}
  clusters: {all: true}
  canaries: {names: [m-0/shop/c-0], soakDuration: 12h}
  waves:
  - {name: early, percent: 10, maxConcurrency: 25%, soakDuration: 24h}
  - {name: rest, rest: true, maxConcurrency: 5%, maxFailures: 1%}
  limits: [{per: ManagementCluster, max: 3}]
  calendars: [nights]
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: MaintenanceCalendar
metadata: {name: nights, namespace: fleet}
spec: {timeZoneFrom: Cluster, windows: [{schedule: 0 22 * * 1-4, duration: 6h}]}
---
apiVersion: v1
kind: List
items:
`

const memberItem = `- apiVersion: fleet.windlass.dev/v1alpha1
  kind: ManagementCluster
  metadata: {name: m-%[1]d, namespace: fleet, uid: m-%[1]d}
  spec: {access: Upgrade, kubeconfigSecretRef: {name: m-%[1]d}}
  status:
    conditions: [{type: Ready, status: "True", reason: Available, message: "", lastTransitionTime: "2026-11-30T12:00:00Z"}]
`

const clusterItem = `- apiVersion: fleet.windlass.dev/v1alpha1
  kind: WorkloadCluster
  metadata: {name: c-%[1]d, namespace: fleet, uid: w-%[1]d, labels: {tier: prod}}
  spec: {managementCluster: m-%[2]d, cluster: {namespace: shop, name: c-%[1]d, uid: c-%[1]d}}
  status:
    observedTime: "2026-11-30T12:00:00Z"
    timeZone: %[3]s
    conditions: [{type: Healthy, status: "True", reason: Healthy, message: "", lastTransitionTime: "2026-11-30T12:00:00Z"}]
    durations: [{role: ControlPlane, p90: %[4]dm, samples: 5}, {role: Workers, p90: %[5]dm, samples: 5}]
    controlPlane: {kind: CK8sControlPlane, name: cp, replicas: 3, ready: 3, version: v1.33.4,
      byKubelet: [{name: v1.33.4, count: 3}], byArchitecture: [{name: amd64, count: 3}]}
    pools:
    - {kind: MachineDeployment, name: md, replicas: %[6]d, ready: %[6]d, version: v1.33.4,
      byKubelet: [{name: v1.33.4, count: %[6]d}], byArchitecture: [{name: amd64, count: %[6]d}]}
`

// largeFleet returns a policy and an inventory with 50 clusters per management cluster, in four time zones.
func largeFleet(clusters int) string {
	zones := []string{"Europe/Berlin", "America/New_York", "Asia/Kolkata", "Australia/Perth"}
	var text strings.Builder
	text.WriteString(largePolicy)
	for i := range clusters {
		if i%50 == 0 {
			fmt.Fprintf(&text, memberItem, i/50)
		}
		fmt.Fprintf(&text, clusterItem, i, i/50, zones[i/50%4], 8+i%5, 6+i%7, 2+i%4)
	}
	return text.String()
}

// BenchmarkCommands measures plan and simulate from reading the file to printing the result.
func BenchmarkCommands(b *testing.B) {
	for _, clusters := range []int{500, 5_000, 50_000} {
		text := largeFleet(clusters)
		for _, command := range []string{"plan", "simulate"} {
			b.Run(fmt.Sprint(command, clusters), func(b *testing.B) {
				for b.Loop() {
					c := common(input.Stdin)
					c.Stdin = strings.NewReader(text)
					run := func() error {
						return forecast.SimulateCommand{CommonOptions: c, MustSucceed: true}.Run(io.Discard, now)
					}
					if command == "plan" {
						run = func() error { return forecast.PlanCommand{CommonOptions: c}.Run(io.Discard, now, noHub) }
					}
					if err := run(); err != nil {
						b.Fatal(err)
					}
				}
				var memory runtime.MemStats
				runtime.ReadMemStats(&memory)
				b.ReportMetric(float64(memory.HeapSys)/1e6, "MB-peak-heap") // of the process, which is why the sizes ascend
			})
		}
	}
}

// BenchmarkExpeditedPlan compares plan for 3,000 clusters with and without an expedite.
func BenchmarkExpeditedPlan(b *testing.B) {
	plan := func(text string) (string, time.Duration) {
		var out strings.Builder
		c := common(input.Stdin)
		c.Stdin = strings.NewReader(text)
		start := b.Elapsed()
		if err := (forecast.PlanCommand{CommonOptions: c}).Run(&out, now, noHub); err != nil {
			b.Fatal(err)
		}
		return out.String(), b.Elapsed() - start
	}
	fleet := largeFleet(3_000)
	expedite := fmt.Sprintf("status: {expedited: [{release: v1.33.9, action: fix, by: anna, reason: fix, until: %q, soakSeconds: 1800, anyTime: true}]}\n---",
		now.Add(7*24*time.Hour).Format(time.RFC3339))
	for b.Loop() {
		ordinary, usual := plan(fleet)
		expedited, took := plan(strings.Replace(fleet, "---", expedite, 1))
		b.ReportMetric(took.Seconds()/usual.Seconds(), "ratio")
		if expedited == ordinary {
			b.Error("the expedite does not change the plan")
		}
		if took > 2*usual {
			b.Errorf("it takes %s, want at most twice %s", took, usual)
		}
	}
}

// BenchmarkClusters measures the rows of windlass clusters when each cluster awaits a release. 500 is the largest fleet that is simulated.
func BenchmarkClusters(b *testing.B) {
	for _, size := range []int{500, 3_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			objects := awaitingRelease(b, size)
			for b.Loop() {
				for _, c := range status.Of(hubstate.New(objects), now).Clusters {
					if row := c.Row(); c.NextInList() == nil {
						b.Fatalf("%+v has no next upgrade", row)
					}
				}
			}
			if took := b.Elapsed() / time.Duration(b.N); took >= 2*time.Second {
				b.Errorf("it takes %s, want less than 2s", took)
			}
		})
	}
}

// awaitingRelease returns a large fleet whose policy follows a catalog, and starts its release in an hour.
func awaitingRelease(b *testing.B, clusters int) model.Snapshot {
	b.Helper()
	objects, err := input.Read(strings.NewReader(largeFleet(clusters)), input.Stdin)
	if err != nil {
		b.Fatal(err)
	}
	p := objects.Policies[0]
	release := p.Spec.Target.Version
	catalog := &fleetv1.VersionCatalog{Namespace: p.Namespace, Name: "releases"}
	catalog.Status.Versions = model.WithListed(catalog, []string{release}, now)
	p.Spec.Target.Version = ""
	p.Spec.Target.Follow = &fleetv1.Follow{Catalog: catalog.Name}
	p.Status.Steps = []fleetv1.PolicyStep{
		{Minor: version.MinorOf(release), Next: release, Reason: policy.ReasonVersionTooNew, NotBefore: fleetv1.WholeSeconds(now.Add(time.Hour))},
	}
	return model.Snapshot{
		ManagementClusters: objects.ManagementClusters, WorkloadClusters: objects.WorkloadClusters, Policies: objects.Policies, Calendars: objects.Calendars,
		Catalogs: []*fleetv1.VersionCatalog{catalog},
	}
}

func TestTheSummaryIsTheSameWithAndWithoutTheLog(t *testing.T) {
	const banks = `---
apiVersion: fleet.windlass.dev/v1alpha1
kind: MaintenanceCalendar
metadata: {name: banks, namespace: fleet}
spec: {clusterSelector: {matchLabels: {tier: bank}}, windows: [{schedule: 0 20 * * 2-3, duration: 7h}]}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: Freeze
metadata: {name: holiday, namespace: fleet}
spec: {scope: {all: true}, from: "2027-01-05T23:00:00Z", until: "2027-01-07T00:00:00Z", reason: holiday, by: anna}
`
	c := common(file(t, "fleet.yaml", strings.Replace(largeFleet(200), "tier: prod", "tier: bank", 70)+banks))
	c.Output = "json"
	brief, logged := simulated(t, forecast.SimulateCommand{CommonOptions: c}), simulated(t, forecast.SimulateCommand{CommonOptions: c, Log: true})
	if diff := cmp.Diff(logged[strings.Index(logged, "\n{\n")+1:], brief); diff != "" {
		t.Errorf("(-with the log +without):\n%s", diff)
	}
}
