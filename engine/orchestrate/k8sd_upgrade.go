// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// k8sd refuses control plane joins until its Upgrade has counted every Node, and counts only workers with the revision of the first
// control plane node. After a second target, or with two architectures, it would wait for ever. A hub completes the Upgrades of its own
// requests. For a user's request, the node group that finishes last does that before it is done.

// errHubMayNot applies to the engine of a hub, which writes to a workload cluster only within a rollout whose registration allows it.
var errHubMayNot = errors.New("a hub does that only in its own rollouts")

// openUpgrade is k8sd's Upgrade at the end of a user's request. It is zero until then, and if no Upgrade waits for Nodes.
type openUpgrade struct {
	name string
	// upgraded and behind are the Nodes that it has not counted.
	upgraded, behind []string
	// err is why it was not completed, although no Node is behind.
	err error
}

// finishK8sdUpgrade reads the open Upgrade, and completes it if all Nodes are upgraded. Repeating that is safe. The only error is a
// conflict with k8sd; the observation gets all others.
func finishK8sdUpgrade(ctx context.Context, nodes Nodes, s *observedGroup, isAgent bool) error {
	u, err := nodes.OpenUpgrade(ctx, s.cluster.Key())
	if apierrors.IsForbidden(err) { // Waiting would not help.
		return nil
	}
	if err != nil {
		s.NodesErr = err
		return nil //nolint:nilerr // The observation reports it.
	}
	s.k8sd = s.uncounted(u)
	switch {
	case len(s.k8sd.behind) > 0, len(s.k8sd.upgraded) == 0:
	case isAgent:
		s.k8sd.err = nodes.CompleteUpgrade(ctx, s.cluster.Key(), u, s.k8sd.upgraded)
	default:
		s.k8sd.err = errHubMayNot
	}
	if apierrors.IsConflict(s.k8sd.err) {
		return errors.Join(member.ErrStale, s.k8sd.err)
	}
	return nil
}

// uncounted sorts the Nodes that an Upgrade waits for. It ignores those of machines that are being deleted.
func (o Observation) uncounted(u protocol.K8sdUpgrade) openUpgrade {
	machines := map[string]capi.Machine{}
	for _, m := range o.ClusterMachines {
		machines[m.NodeName] = m
	}
	controlPlane := slices.DeleteFunc(slices.Clone(u.Nodes), func(n protocol.NodeSnap) bool { return !machines[n.Name].ControlPlane })
	open := openUpgrade{name: u.Name}
	for _, n := range u.Nodes {
		m := machines[n.Name]
		hasTarget := o.atTarget(Machine{Machine: m})
		isAhead := func(other protocol.NodeSnap) bool {
			if hasTarget { // Its Node may report the revision some seconds later.
				return version.Downgrades(other.Kubelet, n.Kubelet)
			}
			return hasLaterSnap(other, n)
		}
		switch {
		case m.Deleting, slices.Contains(u.Counted, n.Name):
		case slices.ContainsFunc(controlPlane, isAhead):
			open.behind = append(open.behind, n.Name)
		default:
			open.upgraded = append(open.upgraded, n.Name)
		}
	}
	return open
}

// hasLaterSnap reports whether one Node may have a later snap than another. The revisions of two architectures cannot be compared.
func hasLaterSnap(a, b protocol.NodeSnap) bool {
	switch {
	case a.Kubelet != b.Kubelet:
		return !version.Newer(b.Kubelet, a.Kubelet)
	case a.Architecture != b.Architecture:
		return false
	case b.Revision == "":
		return true
	}
	return a.Revision != b.Revision && !protocol.RevisionAtLeast(b.Revision, a.Revision)
}

// wait keeps a node group from being done while only a user can complete the Upgrade.
func (u openUpgrade) wait(now time.Time) (Step, bool) {
	if u.err == nil {
		return Step{}, false
	}
	step := wait(K8sdUpgradeOpen, "all nodes are upgraded, but k8sd refuses control plane joins until its Upgrade is complete. "+
		"If that lasts, run in the workload cluster: %s. The engine has not completed it: %s", protocol.CompleteK8sdUpgradeCommand(u.name), u.err)
	step.Recheck = now.Add(nodeCheckInterval)
	return step, true
}

// addTo extends the event of a finished request if k8sd still waits for other Nodes.
func (u openUpgrade) addTo(done member.Event) member.Event {
	if len(u.behind) > 0 {
		done.Note += fmt.Sprintf(". k8sd refuses control plane joins until all nodes are upgraded: %s to go, starting with %s",
			text.Count(len(u.behind), "node"), u.behind[0])
	}
	return done
}
