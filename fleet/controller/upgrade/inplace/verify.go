// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// verifier applies the engine's rule, capi.Machine.Runs, to the machines of one node group.
type verifier struct {
	group         *cluster.NodeGroup
	goal          protocol.Goal
	nodeRevisions map[string]string
}

func newVerifier(u method.Upgrade, group *cluster.NodeGroup, goal protocol.Goal) verifier {
	return verifier{group: group, goal: goal, nodeRevisions: u.NodeRevisions}
}

func (v verifier) want(m capi.Machine) capi.Want {
	return m.Want(v.group.Target, v.group.Version, v.goal)
}

// verify returns whether a machine is upgraded, and the target that it is known to have.
func (v verifier) verify(m capi.Machine) (verdict capi.Verdict, release string) {
	runs := m.Runs(v.want(m), v.nodeRevisions[m.Name])
	if runs.Good() {
		return m.Health(), v.group.Target
	}
	release = protocol.ReadInstalled(m.Annotations).Target
	if release == v.group.Target && version.Fits(m.KubeletVersion, v.group.Version) {
		return runs, "" // it has another revision
	}
	return runs, release
}

// misleading returns the machines that need a refresh, and that the engine would skip because of their annotations.
func (v verifier) misleading(machines []capi.Machine) (all []capi.Machine) {
	for _, m := range machines {
		want := v.want(m)
		if m.Runs(want, v.nodeRevisions[m.Name]).Good() || !version.Fits(m.KubeletVersion, want.Version) {
			continue
		}
		if m.Runs(want, "").Good() {
			all = append(all, m)
		}
	}
	return all
}
