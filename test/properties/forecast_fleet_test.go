// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// machineTime is how long each machine of a forecastCase takes. Windows and soaks are derived from it.
const machineTime = 4 * time.Minute

// forecastCase is a hub with a random fleet, and a policy that it does not have yet.
type forecastCase struct {
	*randomFleet

	policy *fleetv1.RolloutPolicy
	// minor and patch make up the first target version.
	minor, patch int
	paths        []string
	// follows means that the policy follows a catalog, and images that its releases have values.
	follows, images bool
	// bad is nil unless the first image does not boot.
	bad *badRelease
}

func newForecastCase(t *testCase) *forecastCase {
	f := &randomFleet{Env: t.newEnv(), t: t}
	c := &forecastCase{randomFleet: f, minor: oneOf(f, "minor", 30, 33, 36, 39, 40), patch: oneOf(f, "patch", 2, 5, 9, 10, 11, 20)}
	f.shortest = f.oneIn(4, "the shortest policy")
	f.replace = f.oneIn(2, "replace")
	f.RefreshTime, f.BootTime, f.DrainTime = machineTime, machineTime, 0
	f.NodeLeaseTime = time.Second
	f.LeaderTime = 0 // A forecast assumes that a check which passes takes no time.
	members := []string{"east", "west"}[:oneOf(f, "management clusters", 1, 2)]
	several := !f.shortest && f.oneIn(3, "several versions")
	c.drawReleases(several)
	for _, name := range members {
		c.addManagementCluster(name)
	}
	for i := range oneOf(f, "clusters", 2, 3, 3, 4) {
		c.addCluster(oneOf(f, "management cluster", members...), i, several)
	}
	c.drawPolicy(several)
	f.StartHub()
	f.Settle()
	return c
}

// version returns a version relative to the first target.
func (c *forecastCase) version(minor, patch int) string {
	return fmt.Sprintf("v1.%d.%d", c.minor+minor, c.patch+patch)
}

func (c *forecastCase) addCluster(member string, i int, several bool) {
	f := c.randomFleet
	cluster := virtual.Cluster{
		Name: fmt.Sprint("c", i+1), Version: c.version(0, oneOf(f, "behind", -1, -2)), ControlPlane: oneOf(f, "control plane", 1, 1, 1, 3),
		Pools: oneOf(f, "pools", nil, []int{1}, []int{2}, []int{3}, []int{1, 1}),
	}
	switch {
	case c.bad != nil && c.bad.keepsVersion, i == 0 && f.oneIn(3, "at the target"):
		cluster.Version = c.version(0, 0)
	case i > 1 && several && f.oneIn(2, "next minor"):
		cluster.Version = c.version(1, -1)
	}
	switch {
	case c.images:
		cluster.Kind = virtual.Kubeadm
		cluster = f.withImageSource(cluster)
	case f.replace:
		cluster.Kind, cluster.Class = virtual.Kubeadm, f.oneIn(3, "class")
		if f.oneIn(4, "hosted") {
			cluster.Kind, cluster.ControlPlane = virtual.Kamaji, 1
		}
		if f.oneIn(4, "MachinePool") {
			cluster.MachinePools, cluster.PoolMachines = []int{2}, true
		}
	}
	f.note("cluster in %s: %+v", member, cluster)
	f.AddCluster(member, cluster)
	f.Annotate(member, "Cluster", cluster.Name, map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
	f.SetWorkloads(member, cluster.Name, virtual.WorkloadsAvailable)
	c.paths = append(c.paths, member+"/"+virtual.ClusterNamespace+"/"+cluster.Name)
}

func (c *forecastCase) drawSteps(several bool) fleetv1.Target {
	t, channel := fleetv1.Target{Version: c.version(0, 0)}, fmt.Sprintf("1.%d/stable", c.minor)
	if several {
		t, channel = fleetv1.Target{Versions: []string{c.version(0, 0), c.version(1, 0)}}, "${minor}/stable"
		t.MinorUpgrade = oneOf(c.randomFleet, "minor upgrade", fleetv1.MinorUpgradeAllow, fleetv1.MinorUpgradeRefuse)
	}
	if c.follows {
		t, channel = fleetv1.Target{Follow: c.drawCatalog(several)}, "${minor}/stable"
	}
	if c.replace {
		t.ClusterAPI = &fleetv1.ClusterAPITarget{}
		if c.images {
			c.must(yaml.UnmarshalStrict([]byte(imageOrVariable), t.ClusterAPI))
		}
		return t
	}
	for i := range 2 {
		c.Releases[fmt.Sprintf("channel=1.%d/stable", c.minor+i)] = c.version(i, 0)
	}
	t.Channel = &channel
	return t
}

func (c *forecastCase) drawPolicy(several bool) {
	spec := fleetv1.RolloutPolicySpec{
		Target: c.drawSteps(several), Clusters: fleetv1.ClusterSelection{All: new(true)}, Canaries: fleetv1.Canaries{Names: c.paths[:1]}, AnyTime: new(true),
		Upgrade: &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Expected: &metav1.Duration{Duration: machineTime}}},
	}
	if !c.shortest {
		c.drawWaves(&spec)
		c.drawSettings(&spec, several)
	}
	if c.bad != nil {
		spec.Upgrade.Machine.Timeout = &metav1.Duration{Duration: bootTimeout}
	} else if c.oneIn(2, "calendar") {
		spec.AnyTime, spec.Calendars = nil, []string{c.drawCalendar()}
	}
	c.policy = &fleetv1.RolloutPolicy{Namespace: virtual.Namespace, Name: "k8s", Spec: spec}
	c.note("policy %s", c.document(c.policy))
}

func (c *forecastCase) drawWaves(spec *fleetv1.RolloutPolicySpec) {
	f := c.randomFleet
	soak := func() *metav1.Duration { return oneOf(f, "soak", nil, &metav1.Duration{Duration: 2 * machineTime}) }
	concurrency := func() *intstr.IntOrString {
		if n := oneOf(f, "maxConcurrency", 1, 2, 3); n > 1 {
			return new(intstr.FromInt(n))
		}
		return nil
	}
	if c.bad == nil && !f.oneIn(2, "canary") {
		spec.Canaries = fleetv1.Canaries{None: new(true)}
	} else if spec.Canaries.SoakDuration = soak(); spec.Canaries.SoakDuration == nil && f.relaxes("soakDuration") {
		spec.Canaries.SoakDuration = &metav1.Duration{}
	}
	if f.oneIn(4, "default waves") {
		return
	}
	if f.oneIn(3, "early wave") {
		spec.Waves = []fleetv1.Wave{{Name: "early", Percent: new(int32(50)), MaxConcurrency: concurrency(), SoakDuration: soak()}}
	}
	spec.Waves = append(spec.Waves, fleetv1.Wave{Name: "rest", Rest: new(true), MaxConcurrency: concurrency()})
}

func (c *forecastCase) drawSettings(spec *fleetv1.RolloutPolicySpec, several bool) {
	f := c.randomFleet
	if !f.replace && oneOf(f, "machines", 1, 2) > 1 {
		spec.Upgrade.MaxConcurrentMachines = new(int32(2))
	}
	if f.oneIn(3, "limit") {
		spec.Limits = []fleetv1.Limit{{Per: "ManagementCluster", Max: oneOf[int32](f, "max", 1, 2)}}
	}
	if f.oneIn(3, "checks") {
		spec.Checks = c.drawPassingChecks(several)
	}
	// The default check also runs in the soak of canaries, which drawPassingChecks avoids for several versions.
	if several && spec.Canaries.None == nil || f.relaxes("check") {
		spec.CheckWorkloads = new(false)
	}
	if f.relaxes("finishInWindow") {
		spec.Upgrade.FinishInWindow = new(false)
	}
	if c.bad == nil {
		if f.relaxes("recovery") {
			spec.Recovery = fleetv1.RecoveryManual
		}
	} else if rollback := oneOf(f, "rollback", fleetv1.RollbackImages, fleetv1.RollbackPatches, fleetv1.RollbackNever); rollback != fleetv1.RollbackPatches {
		spec.Rollback = rollback
	}
}

// drawPassingChecks creates a Check, and returns its entries in a policy.
func (c *forecastCase) drawPassingChecks(several bool) (rules []fleetv1.PolicyCheck) {
	c.CreateFromYAML(&fleetv1.Check{}, "{metadata: {name: workloads}, spec: {builtin: Workloads}}")
	points := []fleetv1.CheckPoint{fleetv1.BeforeCluster, fleetv1.AfterCluster}
	if !several { // Otherwise the second that a check delays a wave decides which of two steps gets a free slot.
		points = append(points, fleetv1.BeforeWave, fleetv1.Soak, fleetv1.Finally)
	}
	for _, at := range points {
		if c.oneIn(2, string(at)) {
			rules = append(rules, fleetv1.PolicyCheck{Name: "workloads", At: at})
		}
	}
	return rules
}

// drawCalendar creates a calendar whose windows end well between two machines, so that a delay of seconds does not decide whether one fits.
func (c *forecastCase) drawCalendar() string {
	length := time.Duration(oneOf(c.randomFleet, "machines per window", 3, 4, 5))*machineTime + machineTime*3/4
	spec := fmt.Sprintf("{timeZone: UTC, windows: [{schedule: '%s * * * *', duration: %s}]}", oneOf(c.randomFleet, "opens", "0,32", "4,32"), length)
	c.note("calendar %s", spec)
	calendar := &fleetv1.MaintenanceCalendar{Name: "windows"}
	c.must(yaml.UnmarshalStrict([]byte(spec), &calendar.Spec))
	c.Create(calendar)
	return calendar.Name
}

func (c *forecastCase) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// document returns an object as kubectl exports it.
func (c *forecastCase) document(o client.Object) []byte {
	kind, err := c.Operator().GroupVersionKindFor(o)
	c.must(err)
	exported := o.DeepCopyObject()
	exported.GetObjectKind().SetGroupVersionKind(kind)
	data, err := json.Marshal(exported)
	c.must(err)
	return data
}

// export returns the objects of the hub, and more.
func (c *forecastCase) export(more ...client.Object) []byte {
	var items [][]byte
	for _, o := range slices.Concat(more, exported[*fleetv1.RolloutPolicy](c), exported[*fleetv1.ManagementCluster](c), exported[*fleetv1.WorkloadCluster](c),
		exported[*fleetv1.VersionCatalog](c), exported[*fleetv1.Check](c),
		exported[*fleetv1.MaintenanceCalendar](c), exported[*fleetv1.Rollout](c), exported[*fleetv1.ClusterUpgrade](c)) {
		items = append(items, c.document(o))
	}
	return fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "List", "items": [%s]}`, bytes.Join(items, []byte(",")))
}

func exported[T client.Object](c *forecastCase) (all []client.Object) {
	for _, o := range virtual.List[T](c.Env) {
		all = append(all, o)
	}
	return all
}
