// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"maps"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/internal/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// verifier applies the engine's rule, capi.Machine.Runs, to the machines of one node group.
type verifier struct {
	group         *cluster.Owner
	goal          protocol.Goal
	nodeRevisions map[string]string
	// agent means that the engine may be of an earlier release, which ignores the goal, goes by the release and writes no record.
	agent bool
}

func newVerifier(u method.Upgrade, group *cluster.Owner, goal protocol.Goal) verifier {
	return verifier{group: group, goal: goal, nodeRevisions: u.NodeRevisions, agent: u.Engine.Hub == ""}
}

func (v verifier) want(m capi.Machine) capi.Want {
	return m.Want(v.group.Target, v.group.Version, v.goal)
}

// verify returns whether a machine is upgraded, and the target that it is known to have.
func (v verifier) verify(m capi.Machine) (verdict capi.Verdict, release string) {
	runs := v.withAgentResult(m).Runs(v.want(m), v.nodeRevisions[m.Name])
	if runs.Good() {
		return m.Health(), v.group.Target
	}
	release = protocol.ReadInstalled(m.Annotations).Target
	if release == v.group.Target && version.Fits(m.KubeletVersion, v.group.Version) {
		return runs, "" // it has another revision
	}
	return runs, release
}

// withAgentResult returns a machine with the record that an agent of an earlier release has not written.
func (v verifier) withAgentResult(m capi.Machine) capi.Machine {
	if !v.agent || !v.hasOnlyRelease(m) {
		return m
	}
	want := v.want(m)
	requested := v.group.Ours || v.group.Write.Confirmed()
	// Start has removed earlier results, so this one belongs to this upgrade.
	refreshed := requested && protocol.ReadInstalled(m.Annotations).Target == want.Target
	// Such an agent never refreshes a machine that has the release from its template.
	accepted := v.group.Finished && want.Revision == "" && !want.Refresh
	if refreshed || accepted {
		m.Annotations = maps.Clone(m.Annotations)
		m.Annotations[protocol.InstalledKey] = protocol.Installed{Target: want.Target, Revision: want.ExpectedRevision()}.Format()
	}
	return m
}

// misleading returns the machines that need a refresh, and that the engine would skip because of their annotations.
func (v verifier) misleading(machines []capi.Machine) (all []capi.Machine) {
	for _, m := range machines {
		want := v.want(m)
		if m.Runs(want, v.nodeRevisions[m.Name]).Good() || !version.Fits(m.KubeletVersion, want.Version) {
			continue
		}
		skippedByAgent := v.agent && v.hasOnlyRelease(m)
		if skippedByAgent || m.Runs(want, "").Good() {
			all = append(all, m)
		}
	}
	return all
}

// hasOnlyRelease reports whether a machine has the target as its release, and no record.
func (v verifier) hasOnlyRelease(m capi.Machine) bool {
	_, recorded := m.Annotations[protocol.InstalledKey]
	return !recorded && protocol.OnMachine.Read(m.Annotations).Release == v.group.Target
}
