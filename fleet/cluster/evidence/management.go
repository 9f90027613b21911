// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

func contradicts(format string, args ...any) finding {
	return finding{contradiction: fmt.Sprintf(format, args...)}
}

// kubelets compares the versions that Cluster API copies from the Nodes. A group without replicas has nothing to upgrade.
func kubelets(s Subject) finding {
	if s.Group.Hosted() {
		return finding{}
	}
	if n := s.Group.UnreadNodes(); n > 0 {
		return contradicts("%s has %s that could not be read in the workload cluster", s.Group.ID(), text.Count(n, "Node"))
	}
	counts := s.State.Kubelets(s.Group)
	for _, runs := range slices.Sorted(maps.Keys(counts)) {
		if !version.KubeletFits(runs, s.Expected()) {
			return contradicts("%s has %s with kubelet %q, expected %s", s.Group.ID(), text.Count(int(counts[runs]), "node"), runs, s.Expected())
		}
	}
	return finding{confirms: len(counts) > 0 || ptr.Deref(s.Group.Replicas, 1) == 0}
}

// providerVersion compares status.version of a control plane. Providers whose machines have kubelets only copy it from a spec.
func providerVersion(s Subject) finding {
	g, fits := s.Group, version.KubeletFits
	if g.Hosted() {
		fits = version.SpecFits
	}
	switch {
	case !s.NewMachines, !g.ControlPlane, g.StatusVersion == "" && !g.Hosted():
		return finding{}
	case !fits(g.StatusVersion, s.Expected()):
		return contradicts("%s reports version %q, expected %s", g.ID(), g.StatusVersion, s.Expected())
	}
	return finding{confirms: g.Hosted() && !s.NeedsWorkload()}
}

// status never confirms: counters and conditions contain no versions.
func status(s Subject) finding {
	switch g := s.Group; {
	case g.Health.Status == capi.False:
		return contradicts("%s", g.Health.Message)
	case s.NewMachines && Lagging(s.State, g):
		return contradicts("%s: %s", g.ID(), g.Pending)
	}
	return finding{}
}

// Lagging reports whether the status of a node group shows machines that are outdated or not ready. Cluster API
// counts a machine as outdated for as long as its kubelet version differs from its spec as text, such as
// v1.34.2+k0s; that status is ignored.
func Lagging(state *workload.ClusterState, g workload.NodeGroup) bool {
	return g.Pending != "" && !slices.ContainsFunc(state.Machines, func(m capi.Machine) bool {
		return g.Owns(m) && m.SpecUpToDate == capi.True && m.KubeletVersion != m.Version
	})
}

// Hook returns the lifecycle hook that keeps the upgrade of a cluster with a ClusterClass from being complete; empty if there is none.
// Cluster API calls the last hooks only after all node groups are done, so one that is pending may still block.
func Hook(state *workload.ClusterState) string {
	c := state.Cluster
	if c.Class == "" || c.Topology.Reason == "" {
		return ""
	}
	if hook := c.Topology.BlockingHook(); hook != "" {
		return hook
	}
	if slices.ContainsFunc(state.Excluded, func(g workload.NodeGroup) bool { return c.Pool(g.Meta).DeferredBy != "" && !state.HasTopology(g) }) {
		return "" // The last hooks stay pending for as long as that pool is deferred.
	}
	if pending := c.Annotations[capi.PendingHooksAnnotation]; strings.Contains(pending, "Upgrade") && state.TopologyApplied() {
		return "Cluster API has not completed the hooks " + pending
	}
	return ""
}
