// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/version"
)

// These are the longest texts in a SnapStatus.
const (
	maxInstalls     = 330
	maxArchitecture = 32
	maxRevision     = 10
)

func isCanonical(w *workload.ClusterState) bool { return len(w.Groups) > 0 && w.Groups[0].InPlace }

// snapStatus describes the snap of a node group as its management cluster shows it. It returns nil for other distributions.
func snapStatus(w *workload.ClusterState, g workload.NodeGroup) *fleetv1.SnapStatus {
	if !isCanonical(w) || g.Summary != nil {
		return nil
	}
	installs, source := snapOfNewMachine(g)
	return &fleetv1.SnapStatus{
		Installs: fleetv1.BoundTo(maxInstalls, installs), Source: source, Hold: snapHold(g.SnapConfig),
		Revisions: countRevisions(w.MachinesOf(g), recordedRevision),
	}
}

// snapOfNewMachine follows the precedence of the bootstrap provider. Both results are empty if they depend on an unread configuration.
func snapOfNewMachine(g workload.NodeGroup) (string, fleetv1.SnapSource) {
	switch {
	case g.TemplateRelease != "":
		return g.TemplateRelease, fleetv1.SnapFromAnnotation
	case g.SnapConfig == nil:
	case g.SnapConfig.Target != "":
		return g.SnapConfig.Target, fleetv1.SnapFromConfig
	case g.Version != "":
		track := strings.TrimPrefix(version.MinorOf(g.Version), "v") + "-classic"
		return protocol.Target{Option: protocol.Channel, Value: track + "/stable"}.String(), fleetv1.SnapFromVersion
	}
	return "", ""
}

func snapHold(config *capi.SnapConfig) fleetv1.SnapHold {
	switch {
	case config == nil:
		return fleetv1.SnapHoldUnknown
	case config.Held:
		return fleetv1.SnapHeld
	}
	return fleetv1.SnapNotHeld
}

// unconfirmed is the name in byRelease for machines whose last refresh has no known result. Unlike those that were never refreshed,
// they may have their version from any channel, so neither the engine nor a plan accepts that alone.
const unconfirmed = "unconfirmed"

// lastRefresh returns the name under which byRelease counts a machine.
func lastRefresh(c capi.Cluster, m capi.Machine) string {
	target := protocol.ReadInstalled(m.Annotations).Target
	_, recorded := m.Annotations[protocol.InstalledKey]
	_, requested := m.Annotations[protocol.RequestKey]
	attempted := recorded || requested
	if target != "" || !attempted {
		return known(target)
	}
	if _, claimed, _ := drive.ClaimOf(c); claimed { // The result may still come, and no plan takes a claimed cluster as upgraded.
		return Unknown
	}
	return unconfirmed
}

// recordedRevision returns the revision that the engine has installed on a machine, unless its kubelet has changed since.
func recordedRevision(m capi.Machine) string {
	installed := protocol.ReadInstalled(m.Annotations)
	if installed.Version != "" && installed.Version != m.KubeletVersion {
		return ""
	}
	return installed.Revision
}

// countRevisions counts the machines that have a Node, with the highest count first.
func countRevisions(machines []capi.Machine, revisionOf func(capi.Machine) string) (list []fleetv1.RevisionCount) {
	count := map[fleetv1.RevisionCount]int32{}
	for _, m := range machines {
		if m.KubeletVersion != "" {
			count[fleetv1.RevisionCount{
				Architecture: fleetv1.BoundTo(maxArchitecture, m.Architecture), Revision: fleetv1.BoundTo(maxRevision, revisionOf(m)),
			}]++
		}
	}
	for entry, n := range count {
		entry.Machines = n
		list = append(list, entry)
	}
	slices.SortFunc(list, func(a, b fleetv1.RevisionCount) int {
		return cmp.Or(cmp.Compare(b.Machines, a.Machines), cmp.Compare(a.Architecture, b.Architecture), cmp.Compare(a.Revision, b.Revision))
	})
	return list[:min(len(list), fleetv1.MaxVersionCounts)]
}
