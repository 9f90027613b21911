// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/drive"
	"github.com/windlass-dev/windlass/fleet/member"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// replacement has Cluster API replace the machines.
type replacement struct {
	*snapshot

	member drive.Member
	// wants is what Cluster API is asked for, and templates the machine templates that owners without a ClusterClass are to have then.
	wants     drive.Version
	templates fleetv1.MachineTemplates
	// next is the first owner that it was not asked for, unless it is at work on another one.
	next   *drive.Owner
	atWork bool
}

func newReplacement(cu *fleetv1.ClusterUpgrade, s *snapshot, d drive.Member) *replacement {
	m := &replacement{snapshot: s, member: d, templates: cu.Spec.ClusterAPI.Templates}
	if len(cu.Spec.Owners) > 0 {
		m.wants = drive.Version{Version: cu.Spec.Owners[0].Version, Class: cu.Spec.ClusterAPI.ClusterClass}
	}
	return m
}

// judge: an owner was asked for when the version and the machine template stand where Cluster API reads them, and is done when each of its
// machines, no more and no fewer than there should be, has that version and is healthy.
func (m *replacement) judge(o fleetv1.UpgradeOwner) {
	seen, out := m.newOwner(o)
	if !out.Present {
		m.observation.Owners = append(m.observation.Owners, out)
		return
	}
	m.readHold(seen, &out)
	next := drive.Owner{Meta: seen.Meta, GVK: seen.GVK, Target: o.Target, Template: m.newTemplate(seen)}
	asked, given := m.asked(seen, o, next.Template), version.SpecFits(seen.Version, o.Version) && !seen.SpecNotObserved
	out.HasVersion = version.SpecFits(seen.Version, o.Version)
	out.HasTo = !asked // it has another target, also where it has no machines or they have the version
	for _, machine := range m.world.MachinesOf(seen) {
		m.machines[machine.Name] = machine
		if !asked {
			machine.SpecUpToDate = capi.False // it has the spec that is to be changed
		}
		out.Machines = append(out.Machines, replacedMachine(machine, o, !seen.ControlPlane && (out.Held || !asked)))
	}
	switch {
	case asked && !(given && allNew(out)):
		out.To, out.HasTo, out.PlanMatches = o.Target, true, true
		out.Ours = m.observation.Claim.State == cluster.ClaimOurs
		setInFlight(&out, seen.ControlPlane || given && !out.Held)
		m.atWork = true
	case !asked && m.next == nil && !m.atWork:
		m.next = &next
	}
	m.owners = append(m.owners, next)
	m.observation.Owners = append(m.observation.Owners, out)
}

// setInFlight marks the machines that are being replaced. Of a pool that is held, or whose turn has not come, these are only machines that
// are new already.
func setInFlight(o *cluster.Owner, begun bool) {
	for i := range o.Machines {
		m := &o.Machines[i]
		m.InFlight = !m.Proven.Good() && (begun || m.Release == o.Target)
	}
}

// allNew reports whether an owner has as many machines as it should have, each proven.
func allNew(o cluster.Owner) bool {
	unproven := func(m cluster.Machine) bool { return !m.Proven.Good() }
	return len(o.Machines) == o.Replicas && o.Health.Status != cluster.False && !slices.ContainsFunc(o.Machines, unproven)
}

// newTemplate is the machine template that an owner is to be moved to; without a name it has the right one. The machines of a cluster
// with a ClusterClass are made of templates of the class.
func (m *replacement) newTemplate(of member.Owner) capi.Template {
	t := of.Template
	t.Name = m.templates.Workers
	if of.ControlPlane {
		t.Name = m.templates.ControlPlane
	}
	if t.Name == of.Template.Name || m.world.Cluster.Class != "" {
		return capi.Template{}
	}
	return t
}

// asked reports whether Cluster API was asked for all that an owner is to have. template is one that it still lacks, if any.
func (m *replacement) asked(seen member.Owner, o fleetv1.UpgradeOwner, template capi.Template) bool {
	if c := m.world.Cluster; c.Class != "" {
		return version.SpecFits(c.TopologyVersion, o.Version) && (m.wants.Class == "" || m.wants.Class == c.Class)
	}
	return version.SpecFits(seen.Version, o.Version) && template.Name == ""
}

// readHold reads what keeps Cluster API from replacing the machines of a pool: a hold of ours, or somebody else.
func (m *replacement) readHold(seen member.Owner, out *cluster.Owner) {
	ours, entry := drive.WasPaused(seen.Meta), m.world.Cluster.Pool(seen.Meta)
	out.Held, out.Released = entry.Held || ours && seen.SpecPaused, ours && !seen.SpecPaused
	if seen.SpecPaused && !ours {
		out.Paused = "spec.paused"
	}
	out.Paused = cmp.Or(out.Paused, entry.DeferredBy)
}

// replacedMachine is a machine of an owner. Nobody replaces a broken one while its pool waits.
func replacedMachine(m capi.Machine, o fleetv1.UpgradeOwner, waits bool) cluster.Machine {
	is := cluster.Machine{
		Name: m.Name, Proven: verdict(replaced(m, o.Version)), Kubelet: m.KubeletVersion, Architecture: m.Architecture,
	}
	health := m.Health()
	switch {
	case version.SpecFits(m.Version, o.Version):
		is.Release, is.Created = o.Target, m.Created
	case waits && health.Status == capi.False:
		is.LastError = health.Message
	}
	return is
}

func (m *replacement) refusal(ctx context.Context) (string, error) {
	if m.next == nil {
		return "", nil
	}
	if missing, err := m.member.MissingTemplate(ctx, m.owners); err != nil || missing != "" {
		return missing, err
	}
	return m.member.Refusal(ctx, m.world.Cluster, *m.next, m.wants)
}

// grant asks Cluster API for the version of an owner, or releases a pool that was held.
func (m *replacement) grant(ctx context.Context, o drive.Owner) error {
	c := m.world.Cluster
	if !drive.WasPaused(o.Meta) && !c.Pool(o.Meta).Held {
		return m.member.Replace(ctx, c, o, m.wants)
	}
	return m.release(ctx, o)
}

// takeBack defers a pool in spec.topology while the version is not there yet. Later Cluster API may hand that on at any moment,
// and only a pause is certain to stop the pool.
func (m *replacement) takeBack(ctx context.Context, o drive.Owner) error {
	c := m.world.Cluster
	if c.Pool(o.Meta).Name != "" && !version.SpecFits(c.TopologyVersion, m.wants.Version) {
		return m.member.SetDeferred(ctx, c, o, true)
	}
	return m.member.SetPaused(ctx, c, o, true)
}

// settle releases the pools of which Cluster API would then replace no machine.
func (m *replacement) settle(ctx context.Context, _ []capi.Machine) error {
	for _, o := range m.observation.Owners {
		if pool, found := m.owner(o.ID()); found && o.To == "" {
			if err := m.release(ctx, pool); err != nil {
				return err
			}
		}
	}
	return nil
}

// release ends one of our holds on a pool, if it has any.
func (m *replacement) release(ctx context.Context, pool drive.Owner) error {
	switch c := m.world.Cluster; {
	case drive.WasPaused(pool.Meta):
		return m.member.SetPaused(ctx, c, pool, false)
	case c.Pool(pool.Meta).Held:
		return m.member.SetDeferred(ctx, c, pool, false)
	}
	return nil
}

// replaced checks whether a machine is one that Cluster API has made for a version.
func replaced(m capi.Machine, expected string) capi.Verdict {
	switch {
	case !version.SpecFits(m.Version, expected), !version.Fits(m.KubeletVersion, expected):
		return capi.Verdict{Status: capi.False, Message: fmt.Sprintf("machine %s is made for %s and runs kubelet %q, expected %s", m.Name,
			m.Version, m.KubeletVersion, expected)}
	case m.SpecUpToDate == capi.False:
		return capi.Verdict{Status: capi.False, Message: "machine " + m.Name + " is going to be replaced"}
	}
	return m.Health()
}
