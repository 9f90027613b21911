// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// Observe compares the specs and machines of a cluster with the target.
func (Method) Observe(u method.Upgrade) cluster.Observation {
	o, c := u.Observation, u.State.Cluster
	o.AllowSingleControlPlane, o.Together = true, together(u)
	if !u.State.Present {
		return o
	}
	remaining := u.State.WithoutDeletedPools()
	u.Observation.Replacement.Commit = observeCommit(u)
	o.Replacement = cluster.Replacement{
		Commit:         u.Observation.Replacement.Commit,
		PoolsCoOwned:   c.PoolsCoOwned,
		Reminder:       reminder(c),
		Kept:           keptMachines(u),
		ObsoleteRecord: u.State.VariableRecordIsObsolete(),
		ValuesUnread:   len(u.State.GroupsToSearch()) > 0,
		StableHealth:   method.Verdict(remaining.StableHealth()),
		LastProgressAt: fleetv1.Instant(u.Object.Status.LastProgressAt),
	}
	var rolling []group
	for _, p := range u.Groups {
		g := newGroup(u, p)
		o.Groups = append(o.Groups, g.observed)
		g.adjustLimits(&o)
		o.Drain = g.oldestDrain(o.Drain)
		o.Deletion = g.oldestDeletion(o.Deletion)
		o.Replacement.Stuck = cmp.Or(o.Replacement.Stuck, g.stuckOnEarlierVersion())
		if o.Replacement.Reverted == "" && g.observed.Write == cluster.WriteReverted && g.observed.Replacement.Spec == cluster.SpecOutdated {
			o.Replacement.Reverted = g.ID()
		}
		if g.observed.Replacement.Spec == cluster.SpecRollingOut && g.isOwn() && !g.observed.Held {
			rolling = append(rolling, g)
		}
	}
	undo := checkUndo(u, o.Groups)
	o.Refused = cmp.Or(unheldReach(u, o.Groups), undo.refusal, imageRefusal(u, o.Groups), rebuildRefusal(u))
	o.Replacement.UndoWaits = undo.wait
	o.Replacement.Halfway = halfwayVersion(u)
	o.Replacement.TopologyPending = topologyPending(&u.State, &o)
	o.Replacement.LastHooksPending = awaitsLastHooks(&u.State)
	o.Replacement.TopologyStale = c.Class != "" && c.Topology.Stale
	o.Replacement.Blocker, o.Replacement.MissingNode = withMissingNode(findBlocker(&u.State, rolling), rolling, u.Object.Status.MissingNode)
	if len(rolling) > 0 {
		o.Replacement.Blocker = withAutopilot(rolling[0], o.Replacement.Blocker)
		observeObstruction(rolling[0], &o.Replacement)
	}
	return o
}

// together reports whether one write gives all node groups the target.
func together(u method.Upgrade) bool {
	return u.State.Cluster.Class != "" || u.Object.Spec.Repository != nil
}

// topologyPending reports whether the upgrade must wait for Cluster API to reconcile spec.topology, or for a lifecycle hook.
func topologyPending(state *workload.ClusterState, o *cluster.Observation) bool {
	topology := state.Cluster.Topology
	switch {
	case state.Cluster.Class == "":
		return false
	case topology.Failed(), topology.BlockingHook() != "":
		return true
	case topology.Stale && o.VerifiedSince.IsZero(): // releasing holds after the verification makes it stale again, without any effect
		return true
	}
	// The last hooks are pending during the whole upgrade. Waiting for them before a held pool continues would never end.
	return !method.Unfinished(o.Groups) && evidence.Hook(state) != ""
}

func awaitsLastHooks(state *workload.ClusterState) bool {
	return state.Cluster.Topology.BlockingHook() == "" && evidence.Hook(state) != ""
}

// adjustLimits applies the settings that depend on the shape of a node group.
func (g group) adjustLimits(o *cluster.Observation) {
	u := g.upgrade
	if g.RestartsInPlace && !g.changesTemplate() {
		o.AllowSingleControlPlane = u.AllowsSingleControlPlane()
	}
	switch {
	case g.Hosted() && g.observed.Replacement.Spec != cluster.SpecApplied:
		o.ProgressDeadline, o.Replacement.Hosted = u.Object.Spec.Upgrade.TimeoutOfHosted(), true
	case o.Replacement.Hosted, g.Summary == nil, len(u.State.MachinesOf(g.NodeGroup)) > 0:
	case g.observed.Replacement.Spec == cluster.SpecRollingOut && g.observed.HasVersion && g.observed.Replicas > o.Replacement.PoolNodes:
		// Its provider may report nothing until it has replaced all nodes, as that of EKS does.
		o.Replacement.PoolNodes = g.observed.Replicas
		o.ProgressDeadline = u.Observation.ProgressDeadline * time.Duration(g.observed.Replicas)
	}
}

// group is a planned node group. A group that no longer exists has only the field observed.
type group struct {
	workload.NodeGroup

	upgrade  method.Upgrade
	planned  fleetv1.UpgradeOwner
	machines []capi.Machine
	observed cluster.NodeGroup
}

func newGroup(u method.Upgrade, p fleetv1.UpgradeOwner) group {
	g := group{upgrade: u, planned: p}
	if g.NodeGroup, g.observed = u.ObserveGroup(p); !g.observed.Present {
		return g
	}
	o, hold, written := &g.observed, u.State.HoldOn(g.NodeGroup), g.versionWritten() && g.imageWritten()
	o.Held, o.Released, o.Paused = g.held(hold, written), hold.Released, hold.Foreign
	o.HasVersion = g.specFits() && u.State.HasTopology(g.NodeGroup)
	if o.Gone { // only its holds and annotations matter
		o.Replacement.Marked = marks(u, g.target())
		return g
	}
	o.Write = g.writeState(written)
	applied := written && g.UnappliedVariable == ""
	o.AnyPatch = u.State.Provider().ChoosesPatch
	o.SpecVersions = slices.DeleteFunc([]string{g.Version, u.State.Cluster.TopologyVersion}, func(v string) bool { return v == "" })
	if g.Summary == nil {
		g.machines = u.State.MachinesOf(g.NodeGroup)
	} else if o.Summary = g.summarize(applied); o.Held && o.HasVersion {
		o.Held, o.Released = false, true // the deferral came too late
	}
	for i := range g.machines {
		if m := &g.machines[i]; m.SpecUpToDate == capi.Unknown && g.predatesTemplate(m.Created) {
			m.SpecUpToDate = capi.False
		}
		o.Machines = append(o.Machines, g.observeMachine(g.machines[i], applied))
	}
	o.Replacement = g.observeRollout()
	g.observeHold(hold, &o.Replacement)
	o.Replacement.Interrupted = g.interrupted()
	o.Replacement.Spec, o.Ours = g.specState(written)
	return g
}

// held reports whether a hold keeps the group from getting the target. A deferral does not keep a new image from a MachineDeployment
// that has the version.
func (g group) held(hold workload.Hold, written bool) bool {
	onlyImage := !written && g.Summary == nil && g.versionWritten() && g.upgrade.State.HasTopology(g.NodeGroup)
	return hold.Paused || hold.Deferred && !onlyImage
}

// observeHold describes a paused pool that gets the target together with the others. Cluster API orders only changes of the version in
// spec.topology.
func (g group) observeHold(hold workload.Hold, r *cluster.GroupReplacement) {
	c := g.upgrade.State.Cluster
	if !hold.Paused || !together(g.upgrade) || c.Class != "" && (c.Pool(g.Meta).Name == "" || r.ChangesVersion) {
		return
	}
	r.Queued = true
	r.AwaitsVersion = !hold.Deferred && !g.upgrade.State.HasTopology(g.NodeGroup) && slices.ContainsFunc(g.machines, g.Outdated)
	if g.observed.GrantedAt.IsZero() {
		r.Gap = cluster.Gap{} // This upgrade has deleted none of its machines.
	}
}

// specState also reports whether this upgrade has started the rollout that is in progress.
func (g group) specState(written bool) (state cluster.SpecState, ours bool) {
	o, u := g.observed, g.upgrade
	started := u.Observation.Claim.State == cluster.ClaimOurs && g.isOwn()
	// Releasing a hold after the verification may change the generation, but not the machines. After a failure, any change is another client's.
	releasing := !u.Observation.VerifiedSince.IsZero() && u.Object.Status.Phase != fleetv1.UpgradeFailed
	applied := o.HasVersion && (!g.SpecNotObserved || releasing)
	switch {
	case !written:
		return cluster.SpecOutdated, false
	case g.LacksValues():
	case applied && verified(o) && g.contradiction() == "":
		return cluster.SpecApplied, false
	case !started && o.Replacement.Idle && !o.Held && !u.Object.Spec.Continues: // The machines of a lost upgrade must fail this one.
		return cluster.SpecApplied, false
	}
	return cluster.SpecRollingOut, started
}

// target returns the object that is annotated when the version of the group is written or committed.
func (g group) target() capi.Meta {
	if together(g.upgrade) {
		return g.upgrade.State.Cluster.Meta
	}
	return g.Meta
}

func (g group) versionWritten() bool {
	if c := g.upgrade.State.Cluster; c.Class != "" {
		return version.SpecFits(c.TopologyVersion, g.observed.Version)
	}
	return g.specFits()
}

func (g group) specFits() bool {
	return g.isTarget(g.Version) || g.upgradedByProvider()
}

// clockSkew is how far the clock of a management cluster may be behind that of the hub.
const clockSkew = time.Minute

// predatesTemplate reports whether a control plane machine was created before its template was changed. Not all providers
// report which machines are outdated.
func (g group) predatesTemplate(created time.Time) bool {
	return !created.IsZero() && created.Add(clockSkew).Before(g.templateSince())
}

// templateSince is the value of GroupReplacement.TemplateSince. If another client has set the template, it did so after the planning.
func (g group) templateSince() time.Time {
	switch stored, commit := g.upgrade.Progress(g.observed).TemplateSince, g.upgrade.Object.Status.Commit; {
	case stored != nil:
		return stored.Time
	case g.ControlPlane && commit != nil && g.TemplateChanged(commit.Templates):
		if commit.OnlyTemplates { // A machine from between the push and the sync has the right version, and the previous image.
			return fleetv1.Instant(commit.AppliedAt)
		}
		if commit.Proposal != nil { // The hub may have seen the merge long after the first new machine.
			return commit.Proposal.Since.Time
		}
		return g.observed.GrantedAt
	case !g.ControlPlane || g.planned.PreviousTemplate == "" || g.changesTemplate():
		return time.Time{}
	case !g.observed.GrantedAt.IsZero(): // by a release that did not store templateSince
		return g.observed.GrantedAt
	}
	return g.upgrade.Object.CreationTimestamp.Time
}

// imageWritten reports whether the group has the ClusterClass and the variables, or the machine template, of the target.
func (g group) imageWritten() bool {
	return !g.changesTemplate() && !changesClass(g.upgrade) && variablesWritten(g.upgrade) && !awaitsCommit(g.upgrade)
}

// changesTemplate reports whether the group still has to get a named machine template, or a copy of its own.
func (g group) changesTemplate() bool { return g.newTemplate().Name != "" || g.lacksImages() }

// newTemplate is the named machine template that the group still has to get; it has no name if there is none. With a ClusterClass, templates
// come from the class.
func (g group) newTemplate() capi.Template {
	t, names := g.Template, g.upgrade.Object.Spec.ClusterAPI.Templates
	if t.Name = names.ForPool(g.Name); g.ControlPlane {
		t.Name = names.ControlPlane
	}
	t.Name = cmp.Or(g.planned.Template, t.Name)
	if t.Name == g.Template.Name || g.upgrade.State.Cluster.Class != "" || g.hasNoTemplate() {
		return capi.Template{}
	}
	return t
}

func (g group) observeRollout() cluster.GroupReplacement {
	state := g.upgrade.State
	r := cluster.GroupReplacement{
		Marked: g.target().Annotations[workload.ReplacingKey] == g.upgrade.Writer.Holder.String(), Idle: state.Idle(g.NodeGroup),
		HoldMustStay: state.HoldMustStay(g.NodeGroup), Gap: g.gap(), ChangesVariables: state.HasPreviousMachines(g.NodeGroup),
		ChangesTemplate: g.ControlPlane && g.upgrade.Repository == nil && g.changesTemplate(), TemplateSince: g.templateSince(),
		Undoes: g.planned.Undoes, ReplacesNodes: g.planned.ReplacesNodes, Joined: g.joinedAfter(g.planned.PreviousVersion) != "",
	}
	if g.Summary != nil {
		r.RollsOut, r.ChangesVersion, r.Stalled = state.Behind(g.NodeGroup) > 0, state.Behind(g.NodeGroup) > 0, g.Summary.Stalled
		r.Idle = r.Idle && !g.mayRollOutUnseen()
		return r
	}
	for _, m := range g.machines {
		r.RollsOut, r.ChangesVersion = r.RollsOut || g.Outdated(m), r.ChangesVersion || !g.HasVersion(m)
		r.UpdatesInPlace = r.UpdatesInPlace || !m.Update.Since.IsZero()
		if m.NodeName == "" || g.hasWrongKubelet(m) || m.Update.Failure {
			r.StuckSince = policy.Earlier(r.StuckSince, policy.Later(m.Created, m.Update.Since))
		}
	}
	// Preflight checks keep Cluster API from adding a machine to a pool that is behind its control plane.
	if behind := !version.SpecFits(g.Version, state.Groups[0].Version); behind && len(g.machines) <= g.observed.Replicas {
		r.RollsOut = false
	}
	return r
}

// hasWrongKubelet reports whether an up-to-date machine runs an older version than its spec has.
func (g group) hasWrongKubelet(m capi.Machine) bool {
	return !g.Outdated(m) && m.KubeletVersion != "" && m.Version != "" && !version.KubeletFits(m.KubeletVersion, g.upgrade.State.KubeletFor(m.Version)) &&
		!version.LaterMinor(m.KubeletVersion, m.Version)
}

func (g group) observeMachine(m capi.Machine, written bool) cluster.Machine {
	if !written {
		m.SpecUpToDate = capi.False // it has the spec that is about to change
	}
	o := g.observed
	is := cluster.Machine{Name: m.Name, Verified: method.Verdict(g.verify(m)), Kubelet: m.KubeletVersion, Architecture: m.Architecture}
	current := g.isTarget(m.Version) && m.SpecUpToDate != capi.False
	switch health, waits := m.Health(), !g.ControlPlane && (o.Held || !written); {
	case current:
		is.Release, is.Created = o.Target, m.Created
		is.NoInstance = m.ProviderID == "" && m.NodeName == "" // That only suggests a cause. keepsQuorum decides what is safe.
	case waits && !m.Deleting && health.Status == capi.False:
		is.LastError = health.Message
	}
	is.InFlight = written && !is.Verified.Good() && (current || m.Deleting)
	return is
}

// verify checks that Cluster API has created a machine for the target, and that it is healthy.
func (g group) verify(m capi.Machine) capi.Verdict {
	switch expected := g.observed.Version; {
	case !g.isTarget(m.Version), !version.KubeletFits(m.KubeletVersion, g.upgrade.State.KubeletFor(expected)):
		return capi.Verdict{Status: capi.False, Message: fmt.Sprintf("machine %s has version %s and runs kubelet %q, expected %s", m.Name,
			m.Version, m.KubeletVersion, expected)}
	case m.SpecUpToDate == capi.False:
		return capi.Verdict{Status: capi.False, Message: "machine " + m.Name + " is going to be replaced"}
	}
	return m.Health()
}

// verified reports whether a node group has exactly the desired number of machines, all verified.
func verified(o cluster.NodeGroup) bool {
	if o.Summary != nil {
		return o.Summary.Verdict.Good()
	}
	unverified := func(m cluster.Machine) bool { return !m.Verified.Good() }
	return len(o.Machines) == o.Replicas && o.Health.Status != cluster.False && !slices.ContainsFunc(o.Machines, unverified)
}
