// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	newerMinor = "v1.34.3"
	// longSoak stands for the 24 hours of a draft, and catalogRead is the time in which the hub sees a new snap.
	longSoak, catalogRead = 3 * time.Hour, 61 * time.Minute
)

// minorKind is the form of a minor policy.
type minorKind string

const linkedMinor, fixedMinor minorKind = "patchedBy", "fixed version"

// onBothKinds runs a scenario with patchedBy, and with the fixed version that earlier releases have drafted.
func onBothKinds(t *testing.T, some []route, scenario func(*stagedFleet, minorKind)) {
	t.Helper()
	for _, kind := range []minorKind{linkedMinor, fixedMinor} {
		t.Run(string(kind), func(t *testing.T) { onRoutes(t, some, func(f *stagedFleet) { scenario(f, kind) }) })
	}
}

// offerMinor publishes the next minor version to patch policies without waits.
func (f *stagedFleet) offerMinor() {
	f.editBoth(atOnce)
	f.editBoth(catchingUp)
	if f.route != inPlace {
		virtual.Edit(f.Env, catalogName, func(c *fleetv1.VersionCatalog) {
			c.Spec.Versions = []fleetv1.ListedVersion{{Version: virtual.InitialVersion}}
		})
	}
	f.publish(nextMinor)
	f.Run(catalogRead)
}

// createMinor creates a policy with the waves of a draft.
func (f *stagedFleet) createMinor(name string, kind minorKind) {
	method, revisions := `clusterAPI: {variables: [{name: amiID, value: "${values.image}"}]}`, f.route == inPlace
	if revisions {
		method = `channel: "${minor}-classic/stable", snapsHeld: true`
	}
	head := fmt.Sprintf("patchedBy: [staging, production], target: {minorUpgrade: Allow, %s, follow: {catalog: upstream, upTo: v1.34, revisions: %t}}", method, revisions)
	if kind == fixedMinor {
		if method += ", valuesFrom: upstream"; revisions {
			method = "channel: 1.34-classic/stable"
		}
		head = fmt.Sprintf("clusters: {all: true}, anyTime: true, target: {minorUpgrade: Allow, %s, version: %s}", method, nextMinor)
	}
	f.createLenient(fmt.Sprintf(`{metadata: {name: %s}, spec: {%s,
  canaries: {names: [mgmt/shop/s1], soakDuration: %s},
  waves: [
    {name: production-canaries, names: [mgmt/shop/p1], soakDuration: %[3]s, approval: {count: 1}},
    {name: production-rest, names: [mgmt/shop/p2, mgmt/shop/p3], approval: {count: 1}},
    {name: last, names: [mgmt/shop/s2]},
    {name: new, rest: true, approval: {count: 1}}],
  upgrade: {singleControlPlane: Allow, machine: {expected: 150s}},
  change: {requestedBy: author}, catchUp: {behind: Upgrade}}}`, name, head, longSoak))
	f.User = "approver"
	f.Run(time.Second)
}

// startMinor returns when the canary has the next minor version.
func (f *stagedFleet) startMinor(kind minorKind) {
	f.offerMinor()
	f.createMinor("minor-1-34", kind)
	f.await(time.Hour, nextMinor, "s1")
	f.Run(5 * time.Minute)
}

// stopMinorMidway runs a function when one of the canary's four workers has the next minor version.
func (f *stagedFleet) stopMinorMidway(kind minorKind, stop func()) {
	for _, pool := range f.Objects(mgmt, "MachineDeployment") {
		if strings.HasPrefix(pool.GetName(), "s1-") {
			f.Owner(mgmt, "s1").ScalePool("MachineDeployment", pool.GetName(), 4)
		}
	}
	f.offerMinor()
	f.createMinor("minor-1-34", kind)
	f.require(f.RunUntil(time.Hour, func() bool { return f.nodesOnNextMinor() == 2 }), "no worker was upgraded")
	stop()
	f.Run(20 * time.Minute)
}

func (f *stagedFleet) nodesOnNextMinor() (count int) {
	for _, m := range f.Objects(mgmt, "Machine") {
		if kubelet, _, _ := unstructured.NestedString(m.Object, "status", "nodeInfo", "kubeletVersion"); strings.HasPrefix(kubelet, "v1.34.") {
			count++
		}
	}
	return count
}

// publishBroken publishes a release whose Nodes never become ready.
func (f *stagedFleet) publishBroken(v string) {
	if f.route == inPlace {
		f.BreakSnap(f.PublishSnap(v), virtual.NodeNeverReady)
		return
	}
	f.publishImage(v, "broken-"+v, virtual.Image{NeverReady: true})
}

// wantRollouts compares the versions of all Rollouts of a policy.
func (f *stagedFleet) wantRollouts(policy string, want ...string) {
	f.t.Helper()
	var got []string
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.Spec.Policy.Name == policy {
			got = append(got, ro.Spec.Target.Version)
		}
	}
	slices.Sort(got)
	f.require(slices.Equal(got, want), fmt.Sprintf("policy %s has rollouts of %v, want %v", policy, got, want))
}

// wantUntouchedBy fails if a machine of some clusters has ever started a version.
func (f *stagedFleet) wantUntouchedBy(v string, clusters ...string) {
	f.t.Helper()
	for _, name := range clusters {
		f.require(f.started[[2]string{name, v}].IsZero(), name+" has started "+v)
	}
}

func (f *stagedFleet) minorRecord(cluster string) string {
	return f.Object(mgmt, "Cluster", cluster).GetAnnotations()[fleetv1.MinorUpgradeAnnotation]
}

// removePolicy deletes a policy together with its history.
func (f *stagedFleet) removePolicy(name string) {
	f.Delete(&fleetv1.RolloutPolicy{Namespace: virtual.Namespace, Name: name})
	f.Run(10 * time.Minute)
	for _, ro := range virtual.List[*fleetv1.Rollout](f.Env) {
		if ro.Spec.Policy.Name == name {
			f.Delete(ro)
		}
	}
	f.Run(time.Minute)
}

func (f *stagedFleet) actOnMinor(verb string) {
	f.want(verb + " minor-1-34 --reason=test --timeout=1ms")
	f.Run(10 * time.Second)
}
