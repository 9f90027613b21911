// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/release"
)

// A control plane machine without a Node can be an etcd voter: on Talos, etcd does not depend on the kubelet.

// mayHaveInstance reports whether a machine may have started.
func (g group) mayHaveInstance(m capi.Machine) bool {
	return m.NodeName != "" || m.ProviderID != "" || m.HasAddress || capi.InfrastructureOf(capi.TemplateKind(g.Template.Ref)).LateProviderID
}

// keepsQuorum reports whether etcd keeps its quorum if the control plane loses its machines without a Node.
func keepsQuorum(g group) bool {
	var healthy int
	mayBeMember := false
	for _, m := range g.machines {
		if m.NodeName == "" {
			mayBeMember = mayBeMember || g.mayHaveInstance(m)
		} else if isHealthyMember(m) {
			healthy++
		}
	}
	if healthy >= release.MinOldMachines || !mayBeMember {
		return true
	}
	return healthy > 0 && reportsNoOtherMember(g)
}

func isHealthyMember(m capi.Machine) bool {
	return !m.Deleting && m.Health().Good() && m.Etcd().Status != capi.False
}

// reportsNoOtherMember is true only for kubeadm, which reports etcd as unhealthy while a member has no Machine with a Node. The
// conditions of those Machines show that it has read the members.
func reportsNoOtherMember(g group) bool {
	inDoubt := func(m capi.Machine) bool {
		confirmed := isHealthyMember(m) && m.EtcdMember == capi.True
		return m.NodeName != "" && !confirmed
	}
	return g.GVK.Kind == "KubeadmControlPlane" && g.Etcd.Status != capi.False && !slices.ContainsFunc(g.machines, inDoubt)
}

// obstruction returns an outdated control plane machine without a Node. A control plane does not scale while it has one, so it would
// never get to the corrected spec. Not all providers report which machines are outdated; one from before the last write is, too.
func (g group) obstruction() string {
	for _, m := range g.machines {
		if m.SpecUpToDate == capi.Unknown && m.Created.Add(clockSkew).Before(g.observed.GrantedAt) {
			m.SpecUpToDate = capi.False
		}
		if g.ControlPlane && !g.SpecNotObserved && m.NodeName == "" && !m.Deleting && g.Outdated(m) {
			return m.Name
		}
	}
	return ""
}

// observeObstruction leaves the deletion to a user if it could cost the quorum.
func observeObstruction(g group, r *cluster.Replacement) {
	switch name := g.obstruction(); {
	case name == "":
	case keepsQuorum(g):
		r.Obstruction = name
	default:
		r.Blocker = cluster.Blocker{
			Machine: name, ActionRequired: true,
			Cause: fmt.Sprintf("outdated machine %s has no Node and blocks %s, which has fewer than %d healthy machines, so etcd may need it "+
				"for its quorum", name, g.ID(), release.MinOldMachines),
			Advice: "To continue, " + deletionStep(g, name),
		}
	}
}

// deletionStep describes how to delete a control plane machine without a Node.
func deletionStep(g group, machine string) string {
	step := fmt.Sprintf("run kubectl --context=… delete machine %s -n %s in the management cluster", machine, g.Namespace)
	if !keepsQuorum(g) {
		step = "remove its etcd member if it has one, and then " + step
	}
	return step
}
