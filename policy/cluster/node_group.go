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

// Role is the role of a node group's machines.
type Role string

// These are the roles of node groups.
const (
	// ControlPlane is the role of control plane machines.
	ControlPlane Role = "ControlPlane"
	// Workers is the role of worker machines.
	Workers Role = "Workers"
	// NoRole matches no machine.
	NoRole Role = "None"
)

// NodeGroup is a node group (a control plane, MachineDeployment or MachinePool) with its upgrade target.
type NodeGroup struct {
	// Kind and Name identify the object.
	Kind, Name string
	Role       Role
	// Target is the target in text form, and Version is the Kubernetes version that the machines should reach.
	Target, Version string
	// SpecVersions are the versions in its spec and in the topology of its cluster, where new machines get them.
	SpecVersions []string
	// AnyPatch means that its provider chooses the patch version, whatever the target has.
	AnyPatch bool
	// Present means that the object exists, and Deleting that it is being deleted.
	Present, Deleting bool
	// Gone means that it is a pool that was deleted or is being deleted, and needs no upgrade.
	Gone bool
	// Paused names the field or annotation that pauses the node group, if any.
	Paused string
	// PausedMachine names a paused machine that the engine would have to refresh, if any.
	PausedMachine string
	// ForeignChange describes a rollout or a request of another client for which the engine would wait, if any.
	ForeignChange string
	// Held means that the hub has stopped Cluster API from replacing further machines. Released means that another client has
	// removed that hold.
	Held, Released bool
	// HasVersion means that the target version of a replacement is in the node group's own spec.
	HasVersion bool
	// Replacement is set where Cluster API replaces its machines.
	Replacement GroupReplacement
	// To is the target of the current upgrade request. HasTo distinguishes an empty request from none.
	To    string
	HasTo bool
	// Ours means that the holder annotation names this ClusterUpgrade.
	Ours bool
	// Finished means that the engine reports that the target is reached.
	Finished bool
	// BatchFinished means that the last request had only some machines, and that others are next.
	BatchFinished bool
	// PlanMatches means that the plan annotation has the desired value.
	PlanMatches bool
	// Replicas is the desired number of machines.
	Replicas int
	Machines []Machine
	// Summary is set instead of Machines for a group that is verified as a whole.
	Summary *Summary
	// Unverified explains which source contradicts the target, or that none confirms it. It is empty if the evidence is
	// sufficient.
	Unverified string
	// Health is the health of the node group object itself.
	Health Verdict
	// RefreshAgain means that this upgrade must refresh every machine (refreshedAfter), although some may have an earlier
	// release annotation. The caller stores it as false before it applies the first GrantOwner.
	RefreshAgain bool
	// EngineError is the error that the engine reports for the node group, if any.
	EngineError string
	// EngineWaits is the engine's reason for waiting, if any.
	EngineWaits string
	// Write is the state of the write that gives the node group its target. With Observation.Together, it is one write for all of them.
	Write WriteState
	// GrantedAt is when the node group was last allowed to start, by that write or by the removal of its hold; zero if it never was.
	GrantedAt time.Time
	// MovedAt is when a machine last started or finished, if known.
	MovedAt time.Time
}

// Summary is the state of a MachinePool or of a control plane without Nodes. Neither can be stopped once it has its version.
type Summary struct {
	// Versions are the running versions.
	Versions []string
	// Verified counts its replicas that have the target. It is less than all of them until Verdict is True.
	Verified int
	Verdict  Verdict
	// OutsideTopology means that it has no entry in spec.topology.workers, which a deferral needs.
	OutsideTopology bool
}

// Verified counts the machines that are verified.
func (o NodeGroup) Verified() int {
	if o.Summary != nil {
		return o.Summary.Verified
	}
	count := 0
	for _, m := range o.Machines {
		if m.Verified.Good() {
			count++
		}
	}
	return count
}

// machinePool reports whether it is a pool that cannot be stopped.
func (o NodeGroup) machinePool() bool { return o.Role == Workers && o.Summary != nil }

// ID returns "Kind/Name", as used in Step.Owner.
func (o NodeGroup) ID() string { return o.Kind + "/" + o.Name }

// Machine is one machine of a node group.
type Machine struct {
	Name string
	// RevisionTarget, such as revision=4002, is set if the machine gets that instead of the channel of its node group. It is only
	// for messages.
	RevisionTarget string
	// Verified is the result of verifying the machine against this target (invariant "Unknown is never success").
	Verified Verdict
	// InFlight means that a refresh was sent and has not finished. Requested means that the machine has an upgrade request.
	InFlight, Requested bool
	// EndsBy is when the current attempt times out, if known.
	EndsBy time.Time
	// Preparing means that the machine has a request, and is being drained or is backing off before its next attempt.
	Preparing bool
	// Quarantined means that the machine has exhausted its attempts. Attempts counts them, and LastError is the error of the
	// last one.
	Quarantined bool
	Attempts    int
	LastError   string
	// Cause is set if the failed attempts have left the node unchanged. It is the reason of the class policy.Local for how far they got.
	Cause string
	// Undone means that snapd has undone the last attempt after starting the new revision.
	Undone bool
	// Unready is set if its Node is not ready, and a refresh may be the cause.
	Unready Unreadiness
	// JustEnded means that the stored status has its upgrade in progress, and that its request has ended since.
	JustEnded bool
	// NoInstance means that it has neither a providerID nor a Node.
	NoInstance bool
	// Leftovers means that the machine has annotations that Settle would remove.
	Leftovers bool
	// Created is when Cluster API created the machine as a replacement. It is zero for other machines.
	Created time.Time
	// Kubelet, Architecture and Release are the observed kubelet version and architecture, and the target that the machine is
	// known to have. That is not its release annotation, which templates overwrite.
	Kubelet, Architecture, Release string
}

// next returns the node group to upgrade next. A pool that only lacks machines yields to the others.
func (all nodeGroups) next() (NodeGroup, bool) {
	first := -1
	for i := range all {
		switch {
		case all[i].done():
		case !all[i].lacksMachines():
			return all[i], true
		case first < 0:
			first = i
		}
	}
	if first < 0 {
		return NodeGroup{}, false
	}
	return all[first], true
}

// nextMachine returns the machine to report while none is in progress: one that failed, or else the first unverified one. It
// falls back to the ID of the next node group.
func (all nodeGroups) nextMachine() string {
	o, found := all.next()
	if !found {
		return ""
	}
	if m, failed := find(o.Machines, func(m Machine) bool { return m.LastError != "" && !m.Verified.Good() }); failed {
		return m.Name
	}
	if m, old := find(o.Machines, func(m Machine) bool { return !m.Verified.Good() }); old {
		return m.Name
	}
	return o.ID()
}

// lacksMachines reports whether a pool is unfinished only because machines are missing.
func (o NodeGroup) lacksMachines() bool {
	if o.Role != Workers || o.Summary != nil || len(o.Machines) >= o.Replicas {
		return false
	}
	o.Replicas, o.HasTo, o.Replacement.Spec = len(o.Machines), false, 0
	return o.done()
}

// done reports whether the node group is upgraded and the evidence confirms it.
func (o NodeGroup) done() bool { return o.Upgraded() && o.Unverified == "" }

// Upgraded reports whether the method has nothing more to do for a node group. Only then is other evidence considered.
func (o NodeGroup) Upgraded() bool {
	if !o.Present || o.Deleting || o.hasPendingWork() || o.RefreshAgain || o.Health.Status == False {
		return false
	}
	if o.Summary != nil {
		return o.Summary.Verdict.Good()
	}
	return len(o.Machines) == o.Replicas && !o.anyMachine(Machine.unfinished)
}

// requested reports whether the node group already has everything that GrantOwner writes.
func (o NodeGroup) requested() bool {
	return o.Ours && o.hasTarget() && !o.hasOutdatedPlan() && !o.Held
}

func (o NodeGroup) hasOutdatedPlan() bool { return o.HasTo && !o.PlanMatches }

// hasOwnRequest reports whether the node group has an in-place upgrade request of this upgrade.
func (o NodeGroup) hasOwnRequest() bool { return o.Ours && o.HasTo }

// hasTarget reports whether the target of this upgrade is written, and not reached yet.
func (o NodeGroup) hasTarget() bool {
	return o.HasTo && o.To == o.Target || o.Replacement.Spec == SpecRollingOut
}

// hasPendingWork reports whether something is left to do for a node group, whatever state its machines are in.
func (o NodeGroup) hasPendingWork() bool {
	return o.HasTo || o.Replacement.Spec == SpecOutdated || o.Replacement.Spec == SpecRollingOut
}

// InProgress reports whether this upgrade has started a node group that is not done yet.
func (o NodeGroup) InProgress() bool { return o.Ours && o.hasPendingWork() }

// needsRefresh reports whether a machine must be refreshed again, lacks the target release, or has it with a kubelet version
// that does not match (invariant "Unknown is never success").
func (o NodeGroup) needsRefresh() bool {
	want := o.Version
	if o.AnyPatch {
		want = version.MinorOf(want)
	}
	return o.RefreshAgain || o.anyMachine(func(m Machine) bool { return m.Release != o.Target || !version.KubeletFits(m.Kubelet, want) })
}

// anyMachine reports whether any machine matches the predicate.
func (o NodeGroup) anyMachine(is func(Machine) bool) bool { return slices.ContainsFunc(o.Machines, is) }

func (o NodeGroup) inFlight() (Machine, bool) { return find(o.Machines, Machine.inFlight) }

func (m Machine) unfinished() bool { return !m.Verified.Good() || m.InFlight || m.Requested }

func (m Machine) inFlight() bool { return m.InFlight }

// awaitsRefresh reports whether the machine has an upgrade request and has not started.
func (m Machine) awaitsRefresh() bool { return m.Requested && !m.InFlight }

type nodeGroups []NodeGroup

// inOrder returns the node groups to upgrade: the control plane, then MachineDeployments, then MachinePools, each sorted by
// name.
func (all nodeGroups) inOrder(order policy.Order) nodeGroups {
	leftOut := func(o NodeGroup) bool {
		if o.Role == ControlPlane {
			return o.Gone || order == policy.WorkersOnly
		}
		return o.Gone || order == policy.ControlPlaneOnly
	}
	if slices.ContainsFunc(all, leftOut) {
		all = slices.DeleteFunc(slices.Clone(all), leftOut)
	}
	workers := func(o NodeGroup) int {
		switch {
		case o.Role == ControlPlane:
			return 0
		case o.machinePool():
			return 2
		}
		return 1
	}
	return all.sorted(func(a, b NodeGroup) int {
		return cmp.Or(workers(a)-workers(b), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
}

// sorted returns a sorted copy, or the node groups themselves if they are in order.
func (all nodeGroups) sorted(compare func(a, b NodeGroup) int) nodeGroups {
	if !slices.IsSortedFunc(all, compare) {
		all = slices.Clone(all)
		slices.SortStableFunc(all, compare)
	}
	return all
}

// inFlight returns the name of the first machine in progress, if any.
func (all nodeGroups) inFlight() string {
	for _, o := range all {
		if m, found := o.inFlight(); found {
			return m.Name
		}
	}
	return ""
}

// quarantined returns the first machine that has exhausted its attempts in a node group that this upgrade has requested.
func (all nodeGroups) quarantined() (Machine, bool) {
	return all.findInRequestedGroups(func(m Machine) bool { return m.Quarantined })
}

// lastError returns the first machine error in a node group that this upgrade has requested.
func (all nodeGroups) lastError() string {
	if m, found := all.findInRequestedGroups(func(m Machine) bool { return m.LastError != "" }); found {
		return m.Name + ": " + m.LastError
	}
	return ""
}

func (all nodeGroups) findInRequestedGroups(is func(Machine) bool) (Machine, bool) {
	for i := range all {
		if !all[i].Ours {
			continue
		}
		if m, found := find(all[i].Machines, is); found {
			return m, true
		}
	}
	return Machine{}, false
}

// clearable returns the machines whose annotations Settle removes.
func (all nodeGroups) clearable() []string {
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

// versions returns the highest kubelet version of each architecture.
func (all nodeGroups) versions() map[string]string {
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
