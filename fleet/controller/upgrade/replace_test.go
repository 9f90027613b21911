// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// A node group is in progress from the moment the version is in the field that Cluster API reads, until it has the
// desired number of machines, all healthy and created for that version. Cluster API's conditions are ignored
// because they lag.
func TestReplacementIsInProgressUntilAllMachinesAreNew(t *testing.T) {
	created := func(name, version string) capi.Machine {
		m := healthy(name, "", version, nil)
		m.Version = version
		return m
	}
	const before, after = "v1.33.4", "v1.34.2"
	topology := func(version string) func(*workload.ClusterState) {
		return func(w *workload.ClusterState) { w.Cluster.Class, w.Cluster.TopologyVersion = "quick-start", version }
	}
	plain := func(version string) func(*workload.ClusterState) {
		return func(w *workload.ClusterState) { w.Groups[0].Version = version }
	}
	both := func(w *workload.ClusterState) { plain(after)(w); topology(after)(w) }
	from := func(template string) func(*workload.ClusterState) {
		return func(w *workload.ClusterState) { plain(after)(w); w.Groups[0].Template.Name = template }
	}
	type state struct{ Asked, AtWork, Next, Done bool }
	for name, c := range map[string]struct {
		clusterState func(*workload.ClusterState)
		machines     []capi.Machine
		want         state
	}{
		"not requested yet": {plain(before), []capi.Machine{created("a", before)}, state{Next: true}},
		"just requested":    {plain(after), []capi.Machine{created("a", before)}, state{Asked: true, AtWork: true}},
		"requested in the topology, but not propagated to the control plane": {
			topology(after), []capi.Machine{created("a", before)}, state{Asked: true, AtWork: true},
		},
		"only the control plane has the version of a ClusterClass cluster": {
			func(w *workload.ClusterState) { plain(after)(w); topology(before)(w) }, []capi.Machine{created("a", after)}, state{Next: true},
		},
		"a surge machine exists": {both, []capi.Machine{created("a", after), created("b", before)}, state{Asked: true, AtWork: true}},
		"the new machine is not ready": {both, []capi.Machine{func() capi.Machine {
			m := created("a", after)
			m.NodeReady = capi.False
			return m
		}()}, state{Asked: true, AtWork: true}},
		"all is done": {both, []capi.Machine{created("a", after)}, state{Done: true}},
		"it has the version, and another machine template": {from("ubuntu-v1.33.4"), []capi.Machine{created("a", after)}, state{Next: true}},
		"it has both": {from("ubuntu-v1.34.2"), []capi.Machine{created("a", after)}, state{Done: true}},
		"it has both, but is not reconciled yet": {
			func(w *workload.ClusterState) { from("ubuntu-v1.34.2")(w); w.Groups[0].SpecNotObserved = true },
			[]capi.Machine{created("a", after)},
			state{Asked: true},
		},
		"machine templates of a ClusterClass are its own": {
			func(w *workload.ClusterState) { both(w); w.Groups[0].Template.Name = "quick-start" },
			[]capi.Machine{created("a", after)},
			state{Done: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			cu := planned(after)
			cu.Spec.ClusterAPI, cu.Spec.Owners = &fleetv1.ClusterAPITarget{}, cu.Spec.Owners[:1]
			cu.Spec.ClusterAPI.Templates.ControlPlane = "ubuntu-v1.34.2"
			cu.Spec.Upgrade.Order = fleetv1.OrderControlPlaneOnly
			w := stateWith(c.machines...)
			w.Groups = w.Groups[:1]
			w.Groups[0].Replicas, w.Groups[0].Template.Name = new(int32(1)), "ubuntu-v1.34.2"
			c.clusterState(&w)
			w.Cluster.UID, w.Cluster.Annotations = "uid-eu-1", claimBy("hub-1", "cu-1")
			cu.Status.Owners = []fleetv1.OwnerProgress{{Kind: cpKind.Kind, Name: "cp", GrantedAt: fleetv1.WholeSeconds(start)}}
			s := observe(cu, reachable, w, ours)
			o := s.Observation.Groups[0]
			spec := o.Replacement.Spec
			asked := spec == cluster.SpecRollingOut
			got := state{asked, asked && !o.Machines[len(o.Machines)-1].Verified.Good(), spec == cluster.SpecOutdated, spec == cluster.SpecApplied}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s\n%+v", diff, o)
			}
			if s.Observation.Method != policy.Replace || s.Observation.AllowSingleControlPlane != true || o.Role != cluster.ControlPlane {
				t.Errorf("%+v", s.Observation)
			}
		})
	}
}

func TestANewBuildOfTheSameVersionIsRolledOut(t *testing.T) {
	const r1, r2 = "v1.33.4+rke2r1", "v1.33.4+rke2r2"
	type state struct{ Next, AtWork, Done bool }
	for name, c := range map[string]struct {
		owner, machine string
		want           state
	}{
		"not written yet":  {r1, r1, state{Next: true}},
		"not replaced yet": {r2, r1, state{AtWork: true}},
		"replaced":         {r2, r2, state{Done: true}},
	} {
		cu := planned(r2)
		cu.Spec.ClusterAPI, cu.Spec.Owners, cu.Spec.Upgrade.Order = &fleetv1.ClusterAPITarget{}, cu.Spec.Owners[:1], fleetv1.OrderControlPlaneOnly
		m := healthy("a", "", "v1.33.4", nil) // its kubelet does not report the build
		m.Version = c.machine
		w := stateWith(m)
		w.Groups = w.Groups[:1]
		w.Groups[0].Replicas, w.Groups[0].Version = new(int32(1)), c.owner
		s := observe(cu, reachable, w, ours)
		spec := s.Observation.Groups[0].Replacement.Spec
		if diff := cmp.Diff(c.want, state{spec == cluster.SpecOutdated, spec == cluster.SpecRollingOut, spec == cluster.SpecApplied}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// A pool without machines would otherwise keep its old version, and could not scale up.
func TestAPoolWithoutMachinesIsGivenTheVersionToo(t *testing.T) {
	const before, after = "v1.33.4", "v1.34.2"
	m := healthy("a", "", after, nil)
	m.Version = after
	cu, w := planned(after), stateWith(m)
	cu.Spec.ClusterAPI = &fleetv1.ClusterAPITarget{}
	w.Groups[0].Version, w.Groups[0].Replicas = after, new(int32(1))
	w.Groups[1].Version, w.Groups[1].Replicas = before, new(int32(0))
	s := observe(cu, reachable, w, ours)
	s.Observation.Claim.State = cluster.ClaimOurs
	if step := cluster.Next(s.Observation, start); step.Action != cluster.GrantOwner || step.Group != "MachineDeployment/md" {
		t.Errorf("%+v", step)
	}
}
