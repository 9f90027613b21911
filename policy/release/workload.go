// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// Unreported stands for a kubelet version, an architecture or a last refresh that a machine does not report.
const Unreported = "unknown"

// Workload is a workload cluster in the inventory.
type Workload struct {
	// ID is the name of its WorkloadCluster, and UID the UID of that.
	ID, UID, Path         string
	CreatedAt, ObservedAt time.Time
	// Groups start with the control plane, if that is known.
	Groups []NodeGroup
	// Architectures are the distinct ones of its machines.
	Architectures []string
	// HasClass means that it has a ClusterClass, and Declared that a repository declares it.
	HasClass, Declared bool
	// RollsBackPatches means that its registration lets the hub lower a patch version.
	RollsBackPatches bool

	// Ready is its condition Healthy. Health ignores scaling, and is unknown while its management cluster is unreachable.
	Ready       bool
	Health      policy.Health
	HealthSince time.Time
	// Deleting means that its owner is deleting it, so that its faults say nothing about a release.
	Deleting bool
	// Changing means that Cluster API is replacing its machines.
	Changing bool
	// LeftBroken means that it has been unhealthy since an upgrade that has not succeeded, whether or not that has failed.
	LeftBroken bool
	// Unsupported means that a part of it cannot be verified, such as a machine without a node group. That alone makes it unhealthy.
	Unsupported bool
	// Claimed means that an upgrade is in progress, and Unchecked that the policy's checks have not passed after the last one.
	Claimed, Unchecked bool
	// Held means that an upgrade has left a hold on one of its pools.
	Held bool
	// RevertedAt is set while another client has undone its last verified upgrade. LeftAlone is the artifact of that upgrade, if no
	// automatic rollout may repeat it.
	RevertedAt time.Time
	LeftAlone  string
	// VerifiedArtifact is that of its last verified upgrade by replacement. HasNewImage reports whether another client has since given it an
	// image that it never had, which is costly.
	VerifiedArtifact string
	HasNewImage      func() bool
	// Failures are the failed artifacts that its Cluster records. Interrupted means that it has a hold, or machines from before a copy of a
	// template or a change of variables.
	Failures    []Failure
	Interrupted bool
	// MinorUpgrade is what its Cluster records. UnfinishedMinor says whether that still holds.
	MinorUpgrade MinorUpgrade
	// CanResume reports whether it is on its way to a target, and its previous images are known without a ClusterUpgrade. It is costly.
	CanResume func(Target) bool

	// Images returns the current values of its variables, or without a ClusterClass those of its image fields. ImageText returns all text
	// in which the inventory can show a value. Both are costly.
	Images    func() []Image
	ImageText func() string
}

// Image is the value of a field in one pool, or in the whole cluster.
type Image struct{ Field, Pool, Value string }

// NodeGroup is a control plane, a MachineDeployment or a MachinePool.
type NodeGroup struct {
	Kind, Name   string
	ControlPlane bool
	// Version and Template come from its spec. Pool is its name in Image.Pool.
	Version, Template, Pool string
	// Outdated counts the machines that Cluster API has yet to replace. It also counts those of a group that is paused or not ready.
	Replicas, Outdated int
	// Incomplete means that some of its machines do not exist yet.
	Incomplete bool
	// Unready means that fewer machines are ready than it should have.
	Unready bool
	Ready   int
	// Hosted means that a provider runs it. With ChoosesPatch, that provider also chooses its patch version.
	Hosted, ChoosesPatch bool
	// Versionless means that it is a MachinePool that reports neither versions nor machines.
	Versionless bool
	// Kubelets are the distinct versions of its machines, and Refreshes the distinct targets of their last in-place upgrades.
	Kubelets, Refreshes []string
	// Snap is nil if the machines run no snap, or if an earlier release has written the inventory.
	Snap *Snap
}

func (g NodeGroup) id() string { return g.Kind + "/" + g.Name }

// Snap is the state of the snap in a node group.
type Snap struct {
	Revisions []RevisionCount
	// Installs is the target that a new machine gets.
	Installs string
	// Held and Unheld are both false if its bootstrap configuration could not be read.
	Held, Unheld bool
	// NodesRead means that the revisions were read from the Nodes.
	NodesRead bool
}

// RevisionCount counts the machines of one architecture with a revision, which is empty if it is not known.
type RevisionCount struct {
	Architecture, Revision string
	Machines               int
}

// Included returns the node groups that an order upgrades.
func (w *Workload) Included(order policy.Order) []NodeGroup {
	pools := w.Groups
	if len(pools) > 0 && pools[0].ControlPlane {
		pools = pools[1:]
	}
	switch order {
	case policy.WorkersOnly:
		return pools
	case policy.ControlPlaneOnly:
		return w.Groups[:len(w.Groups)-len(pools)]
	case policy.ControlPlaneFirst:
	}
	return w.Groups
}

// controlPlane returns the zero value if the cluster has none.
func (w *Workload) controlPlane() NodeGroup {
	return policy.First(w.Groups, func(g NodeGroup) bool { return g.ControlPlane })
}

// hasVersion reports whether the spec of its control plane has a version.
func (w *Workload) hasVersion(v string) bool { return version.SpecFits(w.controlPlane().Version, v) }

// Versions returns the distinct versions of the machines in node groups. A machine without a Node must not keep other clusters from
// being planned: its own cluster is unhealthy, and waits. The version of its node group stands in for it, except where in-place
// upgrades have made that obsolete.
func Versions(groups []NodeGroup, t plan.Target) (all []string) {
	for _, g := range groups {
		known := policy.Filter(g.Kubelets, isVersion)
		needsSpec := t.Traits().WritesVersion || len(known) == 0
		if len(known) < len(g.Kubelets) && needsSpec && isVersion(g.Version) {
			known = append(known, g.Version)
		}
		all = append(all, known...)
	}
	return policy.Distinct(all)
}

// IsPastMinorOf reports whether all machines of a cluster run a later minor version than v.
func (w *Workload) IsPastMinorOf(v string) bool {
	return version.LaterMinor(OldestKubelet(w.Groups), v)
}

// requestsNewerThan reports whether the spec of its control plane is past a target, although no machine may have joined with that.
func (w *Workload) requestsNewerThan(t Target) bool {
	return t.writesVersion() && slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return g.ControlPlane && version.Newer(g.Version, t.Version) })
}

// OldestKubelet returns the oldest version that a machine of the node groups runs, or an empty string if none is known. It has no
// patch if it comes from a hosted control plane whose provider chooses one.
func OldestKubelet(groups []NodeGroup) (oldest string) {
	for _, g := range groups {
		for _, kubelet := range g.Kubelets {
			if g.Hosted && g.ChoosesPatch {
				kubelet = version.MinorOf(kubelet)
			}
			morePrecise := version.OnlyMinor(oldest) && !version.LaterMinor(kubelet, oldest)
			older := oldest == "" || version.CompareReleases(kubelet, oldest) < 0 || morePrecise
			if MinorNumber(kubelet) >= 0 && older {
				oldest = kubelet
			}
		}
	}
	return oldest
}

// HasMovedOn reports whether the oldest kubelet of a cluster is newer than the oldest of those that it had when an upgrade was planned.
func HasMovedOn(oldest string, planned []string) bool {
	return len(planned) > 0 && version.Newer(oldest, planned[0])
}

func isVersion(text string) bool { return version.Fits(text, "") }

func withoutUnreported(list []string) []string {
	if !slices.Contains(list, Unreported) {
		return list
	}
	return slices.DeleteFunc(slices.Clone(list), func(name string) bool { return name == Unreported })
}
