// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Role of an owner.
type Role string

// The roles.
const (
	// ControlPlane owns control plane machines.
	ControlPlane Role = "ControlPlane"
	// Workers owns worker machines.
	Workers Role = "Workers"
	// NoRole is that of no machine.
	NoRole Role = "None"
)

// Owner is a node group with what it should become.
type Owner struct {
	// Kind and Name of the object; Role in its cluster.
	Kind, Name string
	Role       Role
	// Target text and Version that its machines should reach.
	Target, Version string
	// SpecVersions are the versions in its spec and in the topology of its cluster, where new machines get them.
	SpecVersions []string
	// AnyPatch means that its provider chooses the patch version, whatever the target has.
	AnyPatch bool
	// Present, Deleting of the object.
	Present, Deleting bool
	// Gone means that it is a pool that was deleted or is being deleted, and needs no upgrade.
	Gone bool
	// Paused names the field or annotation with which somebody keeps it from being upgraded; empty: nobody does.
	Paused string
	// Held: Cluster API is to replace no further machine of it, because an upgrade of ours said so. Released: it said so, and
	// somebody else has taken that back.
	Held, Released bool
	// HasVersion: the version for which Cluster API replaces its machines is in its own spec.
	HasVersion bool
	// Replacement is set where Cluster API replaces its machines.
	Replacement GroupReplacement
	// To is what it is asked to upgrade to; HasTo tells present from absent.
	To    string
	HasTo bool
	// Ours: the holder on it is this ClusterUpgrade.
	Ours bool
	// Finished: the engine says that it has reached its target.
	Finished bool
	// PlanMatches: the plan on it is the one that would be written.
	PlanMatches bool
	// Replicas that it should have.
	Replicas int
	// Machines that it has.
	Machines []Machine
	// Summary is set instead for a group that is verified as a whole.
	Summary *Summary
	// Unverified says which source contradicts the target, or that none confirms it; empty if the evidence is sufficient.
	Unverified string
	// Health of the owner itself.
	Health Verdict
	// RefreshAgain: each of its machines must be refreshed by this upgrade (refreshedAfter), and may still carry a release
	// from before. The first GrantOwner for it ends that: the caller stores so before it carries that out.
	RefreshAgain bool
	// EngineError is what the engine says is wrong with it; empty: nothing.
	EngineError string
	// EngineWaits is what the engine says that the owner waits for; empty: nothing.
	EngineWaits string
	// GrantedAt is when it was last granted; zero: never.
	GrantedAt time.Time
	// Unconfirmed means that this write is not known to have taken effect: it was neither acknowledged nor observed. GrantedAt is
	// stored before the write, which may then time out or be lost in a crash.
	Unconfirmed bool
	// MovedAt is when a machine of it last began or ended; zero: not known.
	MovedAt time.Time
}

// Summary is the state of a MachinePool or of a control plane without Nodes. Neither can be stopped once it has its version.
type Summary struct {
	// Versions are those that it runs.
	Versions []string
	// Verified counts its replicas that have the target. It is less than all of them until Verdict is True.
	Verified int
	Verdict  Verdict
}

// Verified counts the machines that are verified.
func (o Owner) Verified() int {
	if o.Summary != nil {
		return o.Summary.Verified
	}
	count := 0
	for _, m := range o.Machines {
		if m.Proven.Good() {
			count++
		}
	}
	return count
}

// machinePool reports whether it is a pool that cannot be stopped.
func (o Owner) machinePool() bool { return o.Role == Workers && o.Summary != nil }

// ID is "Kind/Name", as Step.Owner names it.
func (o Owner) ID() string { return o.Kind + "/" + o.Name }

// Machine is one machine of an owner.
type Machine struct {
	// Name of the Machine.
	Name string
	// Proven is the judgement of the proof for this target (law 3).
	Proven Verdict
	// InFlight: a refresh was sent for it and has not ended. Requested: it is asked to upgrade.
	InFlight, Requested bool
	// EndsBy is when the attempt in flight is over at the latest; zero: not known.
	EndsBy time.Time
	// Preparing: it is requested, and its node is being drained, or its next attempt follows after a pause.
	Preparing bool
	// Quarantined: its attempts are used up. Attempts counts them, LastError is what the last one said.
	Quarantined bool
	Attempts    int
	LastError   string
	// Leftovers: marks that Settle would remove are on it.
	Leftovers bool
	// Created is when Cluster API made it to replace another one; zero: it did not.
	Created time.Time
	// Kubelet version, Architecture and Release that it shows.
	Kubelet, Architecture, Release string
}

// next is the owner whose turn it is. A pool that only lacks machines lets the others go first.
func (all owners) next() (Owner, bool) {
	unfinished := func(o Owner) bool { return !o.done() }
	first, found := find(all, unfinished)
	if found && first.lacksMachines() {
		if o, more := find(all, func(o Owner) bool { return unfinished(o) && !o.lacksMachines() }); more {
			return o, true
		}
	}
	return first, found
}

// nextMachine is the machine to look at while none is in flight: one that failed, or the first that is not proven. Without
// one it is the owner that is next.
func (all owners) nextMachine() string {
	o, found := all.next()
	if !found {
		return ""
	}
	if m, failed := find(o.Machines, func(m Machine) bool { return m.LastError != "" && !m.Proven.Good() }); failed {
		return m.Name
	}
	if m, old := find(o.Machines, func(m Machine) bool { return !m.Proven.Good() }); old {
		return m.Name
	}
	return o.ID()
}

// lacksMachines: it is a pool that would be done if no machine was missing.
func (o Owner) lacksMachines() bool {
	if o.Role != Workers || o.Summary != nil || len(o.Machines) >= o.Replicas {
		return false
	}
	o.Replicas, o.HasTo, o.Replacement.Spec = len(o.Machines), false, 0
	return o.done()
}

// done: all its machines are there and proven, and the engine has taken its target off.
func (o Owner) done() bool { return o.Upgraded() && o.Unverified == "" }

// Upgraded reports whether the method has nothing more to do for a node group. Only then is other evidence considered.
func (o Owner) Upgraded() bool {
	if !o.Present || o.Deleting || o.open() || o.RefreshAgain || o.Health.Status == False {
		return false
	}
	if o.Summary != nil {
		return o.Summary.Verdict.Good()
	}
	return len(o.Machines) == o.Replicas && !o.has(func(m Machine) bool { return !m.Proven.Good() || m.InFlight || m.Requested })
}

// granted: what GrantOwner would write is there.
func (o Owner) granted() bool {
	return o.Ours && o.hasTarget() && (o.PlanMatches || !o.HasTo) && !o.Held
}

// hasTarget reports whether the target of this upgrade is written, and not reached yet.
func (o Owner) hasTarget() bool {
	return o.HasTo && o.To == o.Target || o.Replacement.Spec == SpecRollingOut
}

// open reports whether something is left to do for a node group, whatever state its machines are in.
func (o Owner) open() bool {
	return o.HasTo || o.Replacement.Spec == SpecOutdated || o.Replacement.Spec == SpecRollingOut
}

// InProgress reports whether this upgrade has started a node group that is not done yet.
func (o Owner) InProgress() bool { return o.Ours && o.open() }

// needsRefresh: a machine of it must be refreshed once more, does not carry the target, or carries it with an older
// kubelet (law 3).
func (o Owner) needsRefresh() bool {
	want := o.Version
	if o.AnyPatch {
		want = version.MinorOf(want)
	}
	return o.RefreshAgain || o.has(func(m Machine) bool { return m.Release != o.Target || !version.KubeletFits(m.Kubelet, want) })
}

// has reports whether a machine of it is so.
func (o Owner) has(is func(Machine) bool) bool { return slices.ContainsFunc(o.Machines, is) }

func (o Owner) inFlight() (Machine, bool) { return find(o.Machines, Machine.inFlight) }

func (m Machine) inFlight() bool { return m.InFlight }

// asked: it is asked to upgrade and has not begun.
func (m Machine) asked() bool { return m.Requested && !m.InFlight }

// owners are some owners of one cluster.
type owners []Owner

// inOrder are those to upgrade, in the order of their turn: the control plane, MachineDeployments and MachinePools, each by name.
func (all owners) inOrder(order policy.Order) owners {
	turn := make(owners, 0, len(all))
	for _, o := range all {
		leftOut := policy.ControlPlaneOnly
		if o.Role == ControlPlane {
			leftOut = policy.WorkersOnly
		}
		if order != leftOut && !o.Gone {
			turn = append(turn, o)
		}
	}
	workers := func(o Owner) int {
		return slices.Index([]bool{o.Role == ControlPlane, !o.machinePool(), true}, true)
	}
	slices.SortStableFunc(turn, func(a, b Owner) int {
		return cmp.Or(workers(a)-workers(b), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
	return turn
}

// inFlight is the name of the first machine in flight; empty: none is.
func (all owners) inFlight() string {
	for _, o := range all {
		if m, found := o.inFlight(); found {
			return m.Name
		}
	}
	return ""
}

// quarantined is the first machine that used up its attempts, of an owner that we have granted.
func (all owners) quarantined() (Machine, bool) {
	return all.ofOurs(func(m Machine) bool { return m.Quarantined })
}

// lastError is what the first machine that failed reports, of an owner that we have granted.
func (all owners) lastError() string {
	if m, found := all.ofOurs(func(m Machine) bool { return m.LastError != "" }); found {
		return m.Name + ": " + m.LastError
	}
	return ""
}

func (all owners) ofOurs(is func(Machine) bool) (Machine, bool) {
	for _, o := range all {
		if m, found := find(o.Machines, is); found && o.Ours {
			return m, true
		}
	}
	return Machine{}, false
}

// clearable are the machines that Settle clears.
func (all owners) clearable() []string {
	var names []string
	for _, o := range all {
		for _, m := range o.Machines {
			if m.Leftovers && !m.InFlight {
				names = append(names, m.Name)
			}
		}
	}
	return names
}

// versions are the highest kubelet versions, by architecture.
func (all owners) versions() map[string]string {
	versions := map[string]string{}
	for _, o := range all {
		for _, m := range o.Machines {
			if m.Architecture != "" && version.Newer(m.Kubelet, versions[m.Architecture]) {
				versions[m.Architecture] = m.Kubelet
			}
		}
	}
	return versions
}

func find[T any](all []T, is func(T) bool) (T, bool) {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i], true
	}
	var none T
	return none, false
}
