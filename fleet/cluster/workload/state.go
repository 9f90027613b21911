// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy/version"
)

// ClusterState is the state of one workload cluster, as read from its management cluster.
type ClusterState struct {
	Present bool
	Cluster capi.Cluster
	// Groups are the control plane, if its kind is served, and then the MachineDeployments and the MachinePools, each by name.
	Groups []NodeGroup
	// Machines excludes the machines of a control plane without Nodes.
	Machines []capi.Machine
	// Excluded are the node groups with fleetv1.ExcludeAnnotation, and ExcludedMachines their machines. Neither are in the lists above.
	Excluded         []NodeGroup
	ExcludedMachines []capi.Machine
	// ClassVersions are the versions that its ClusterClass admits. They are empty if it admits all, and before ReadUnwatched.
	ClassVersions []string
	// ClassReadsAnnotations is nodeimage.Facts.ReadsAnnotations of that class. It is nil before ReadUnwatched.
	ClassReadsAnnotations *bool
	// MachinePoolsUnread means that the hub may not list MachinePools.
	MachinePoolsUnread bool
	// WorkloadAccess means that the hub may read the workload cluster.
	WorkloadAccess bool
	// Sealer is applied to the sources of kubelets as they are read. Without one, the caller must seal them before it stores them.
	Sealer *nodeimage.Sealer
	// RegisteredVariables are the fields of variables that the hub may change.
	RegisteredVariables []string
	// ToolIgnoresVersion means that the Application which applies the cluster is known to ignore its versions.
	ToolIgnoresVersion bool
}

// NodeGroup is a control plane, a MachineDeployment or a MachinePool.
type NodeGroup struct {
	capi.Meta
	// GVK is the kind with which it was read.
	GVK schema.GroupVersionKind
	// ControlPlane is false for workers.
	ControlPlane bool
	// InPlace means that it is a control plane whose machines can be upgraded in place.
	InPlace       bool
	Version       string
	Replicas      *int32
	ReadyReplicas int32
	// Template is the machine template.
	Template capi.Template
	// InfrastructurePool takes its place in a MachinePool.
	InfrastructurePool capi.Ref
	// Source is nil before ReadUnwatched.
	Source *fleetv1.KubeletSource
	// Bootstrap is the name of a MachineDeployment's bootstrap template, and BootstrapRef the whole reference.
	Bootstrap    string
	BootstrapRef capi.Ref
	// PoolBootstrapKind is the kind of a MachinePool's bootstrap config.
	PoolBootstrapKind string
	// TemplateRelease is the release annotation in its machine template, which is copied to new and existing Machines.
	TemplateRelease string
	// SnapConfig is nil unless it has a bootstrap configuration of Canonical Kubernetes. Workers have it only after ReadUnwatched.
	SnapConfig *capi.SnapConfig
	// ConfigHash is copied from capi.ControlPlane.
	ConfigHash string
	// Kubeadm is the object with its kubeadm configuration, if it has one. Workers have its Flags only after ReadUnwatched, which sets FlagsRead.
	Kubeadm   capi.Ref
	Flags     []capi.Flag
	FlagsRead bool
	// FlagsFromClass is set by ReadUnwatched if a ClusterClass generates the Flags regardless of the version.
	FlagsFromClass *fleetv1.ClassInputs
	// Settings can obstruct an upgrade. Workers have them only after ReadUnwatched.
	Settings capi.Settings
	// RenewsCertificates is copied from capi.ControlPlane.
	RenewsCertificates bool
	// UnappliedVariable is a variable that Windlass has changed, and that its templates do not have yet; empty if there is none.
	UnappliedVariable string
	// KeptValue is the previous value of that variable, if its templates were found to have it.
	KeptValue string
	// ValuesUnread means that its current templates have not been searched for the changed variables yet.
	ValuesUnread bool
	// SpecNotObserved means that its controller has not processed its latest spec yet.
	SpecNotObserved bool
	// Health of a MachineDeployment is always True: that of its machines counts.
	Health capi.Verdict
	// SpecPaused is copied from capi.MachineDeployment.
	SpecPaused bool
	// DeletesFirst is copied from capi.MachineDeployment.
	DeletesFirst int32
	// OnDelete and GitOpsManager have the same meaning as in capi.MachineDeployment.
	OnDelete      bool
	GitOpsManager string
	// Clients names who declares its version and its machine template, and who has written them last.
	Clients capi.Clients
	// Etcd is the health of a control plane's etcd cluster.
	Etcd capi.Verdict
	// Unavailable means that the condition Available of a control plane is False.
	Unavailable bool
	// StatusReplicas is how many machines a control plane had when it wrote its conditions.
	StatusReplicas int32
	// Pinned and Problem have the same meaning as in capi.ControlPlane.
	Pinned  string
	Problem capi.Problem
	// Configs are the bootstrap config and the infrastructure pool of workers, if their kinds can pin a version.
	Configs []capi.Ref
	// RestartsInPlace means that the provider upgrades a control plane of one or two machines without a surge.
	RestartsInPlace bool
	// Recreates, Preinstalled and AirGapped have the same meaning as in capi.ControlPlane.
	Recreates, Preinstalled, AirGapped bool
	// StatusVersion is the version that the provider of a control plane reports.
	StatusVersion string
	// Pending is how the counters or conditions of the group show that not all its machines are up to date and ready; empty if they do not.
	Pending string
	// Summary is set for a group that is verified as a whole: a MachinePool, or a control plane without Nodes.
	Summary *Summary
}

// Summary is the provider's report about a node group.
type Summary struct {
	// Versions counts the kubelets of a MachinePool. A control plane counts as one.
	Versions map[string]int32
	// Unverifiable explains why no upgrade of the group could be verified without workload access; empty if one
	// can.
	Unverifiable string
	// FromNodes means that only the workload cluster has the versions of a MachinePool. Until it is read, they are empty in Versions.
	FromNodes bool
	// Oldest is when the oldest machine of a control plane was created; zero if it has none.
	Oldest time.Time
	// Machines is set only for a control plane.
	Machines []capi.Machine
	// Nodes are the names of a MachinePool's Nodes.
	Nodes []string
	// Stalled means that the provider of a control plane reports that it is not upgrading it.
	Stalled bool
}

// Hosted reports whether it is a control plane without Nodes.
func (o NodeGroup) Hosted() bool { return o.ControlPlane && o.Summary != nil }

// NeedsNodes reports whether it is a MachinePool whose versions only the workload cluster has.
func (o NodeGroup) NeedsNodes() bool { return o.Summary != nil && o.Summary.FromNodes }

// UnreadNodes counts the instances of such a pool whose Node was not read or not found.
func (o NodeGroup) UnreadNodes() int {
	if !o.NeedsNodes() {
		return 0
	}
	return int(o.Summary.Versions[""])
}

// Provider returns the provider of the cluster's control plane.
func (w *ClusterState) Provider() capi.Provider {
	return capi.ProviderOf(w.Cluster.ControlPlaneRef.Kind)
}

// Kubelets counts the machines of a node group by version. That of a machine without a Node is empty.
func (w *ClusterState) Kubelets(o NodeGroup) map[string]int32 {
	if o.Summary != nil {
		return o.Summary.Versions
	}
	count := map[string]int32{}
	for _, m := range w.Machines {
		if o.Owns(m) {
			count[m.KubeletVersion]++
		}
	}
	return count
}

// KubeletFor returns the version that a node must run at least for the version in a spec.
func (w *ClusterState) KubeletFor(spec string) string {
	if w.Provider().ChoosesPatch {
		return version.MinorOf(spec)
	}
	return spec
}

// Behind counts the replicas of a summarized group that run an older version than its spec has.
func (w *ClusterState) Behind(o NodeGroup) (n int32) {
	if o.Summary == nil || o.Version == "" {
		return 0
	}
	want := w.KubeletFor(o.Version)
	for runs, count := range o.Summary.Versions {
		if runs != "" && !o.Runs(runs, want) && !version.LaterMinor(runs, want) {
			n += count
		}
	}
	return n
}

// Runs reports whether a version in the summary of the group satisfies a wanted one.
func (o NodeGroup) Runs(reported, want string) bool {
	if o.ControlPlane {
		return version.SpecFits(reported, want)
	}
	return version.KubeletFits(reported, want)
}

// ID is "Kind/Name".
func (o NodeGroup) ID() string { return o.GVK.Kind + "/" + o.Name }

// Owns reports whether a machine of the same cluster belongs to this node group.
func (o NodeGroup) Owns(m capi.Machine) bool {
	if o.GVK.Kind == capi.MachinePoolKind {
		return m.Pool == o.Name
	}
	return m.ControlPlane == o.ControlPlane && (o.ControlPlane || m.Deployment == o.Name)
}

// MachinesOf returns the machines of a node group.
func (w *ClusterState) MachinesOf(o NodeGroup) []capi.Machine {
	var of []capi.Machine
	for _, m := range w.Machines {
		if o.Owns(m) {
			of = append(of, m)
		}
	}
	return of
}

// NotInPlace explains why only Cluster API can upgrade the cluster. It is empty if the cluster can be upgraded in
// place.
func (w *ClusterState) NotInPlace() string {
	const advice = " cannot be upgraded in place, only replaced by Cluster API (target.clusterAPI)"
	for _, o := range w.Groups {
		if o.ControlPlane && !o.InPlace || o.Summary != nil {
			return "machines of a " + o.GVK.Kind + advice
		}
	}
	return ""
}

// Unaccounted describes which part of the cluster cannot be verified; empty if there is none. Such a cluster never
// succeeds.
func (w *ClusterState) Unaccounted() string {
	if len(w.Groups) == 0 || !w.Groups[0].ControlPlane {
		return missingControlPlane(w.Cluster.ControlPlaneRef)
	}
	if why := w.unreadPools(); why != "" {
		return why
	}
	kinds := map[string]string{}
	for _, o := range w.Groups[1:] {
		if kinds[o.Name] != "" {
			return fmt.Sprintf("a %s and a %s are both named %s, which is not supported", kinds[o.Name], o.GVK.Kind, o.Name)
		}
		if kinds[o.Name] = o.GVK.Kind; o.Summary != nil && o.Summary.Unverifiable != "" && !w.WorkloadAccess {
			return o.Summary.Unverifiable
		}
	}
	for _, m := range w.Machines {
		if !m.ControlPlane && kinds[m.Deployment] != "MachineDeployment" && kinds[m.Pool] != capi.MachinePoolKind {
			return fmt.Sprintf("machine %s belongs to no MachineDeployment or MachinePool", m.Name)
		}
	}
	return ""
}

func missingControlPlane(ref capi.Ref) string {
	switch {
	case ref.Kind == "":
		return "the Cluster has no spec.controlPlaneRef"
	case !capi.SupportsControlPlane(ref.Group, ref.Kind):
		return fmt.Sprintf("control planes of kind %s.%s are not supported, only those of the API group %s and those of AKS and GKE",
			ref.Kind, ref.Group, capi.ControlPlaneGroup)
	}
	return fmt.Sprintf("control plane %s %s.%s does not exist, or the hub may not read it", ref.Name, ref.Kind, ref.Group)
}

// unreadPools returns a message if the cluster has MachinePools that were not read.
func (w *ClusterState) unreadPools() string {
	const advice = ", and the hub may not list MachinePools: register the management cluster again"
	others, workers := w.Cluster.DesiredWorkers, slices.Concat(w.Groups[1:], w.Excluded)
	for _, o := range workers {
		others -= ptr.Deref(o.Replicas, 0)
	}
	for _, p := range w.Cluster.Pools {
		switch {
		case !p.MachinePool || slices.ContainsFunc(workers, func(o NodeGroup) bool { return w.Cluster.Pool(o.Meta) == p }):
		case w.MachinePoolsUnread:
			return p.Name + " in the Cluster's spec.topology is a MachinePool" + advice
		default:
			return "MachinePool " + p.Name + " of the Cluster's spec.topology does not exist yet"
		}
	}
	if w.MachinePoolsUnread && others > 0 {
		return fmt.Sprintf("%d of its workers belong to no MachineDeployment%s", others, advice)
	}
	return ""
}

// Health is the health of the whole cluster: the worst of the Cluster, its control planes and its machines.
func (w *ClusterState) Health() capi.Verdict {
	worst := w.Cluster.Health()
	if why := w.Unaccounted(); why != "" {
		worst = capi.Verdict{Status: capi.False, Message: why}
	}
	for _, o := range w.Groups {
		worst = worse(worst, groupHealth(o, w.Machines))
	}
	for _, m := range w.Machines {
		worst = worse(worst, m.Health())
	}
	if g, found := w.WithoutNodes(); found && !worst.Good() {
		worst.Message += "; " + exclusionAdvice(g)
	}
	return worst
}

// groupHealth adds the first unhealthy node to the count of a control plane that lacks ready replicas.
func groupHealth(g NodeGroup, machines []capi.Machine) capi.Verdict {
	health := g.Health
	if !g.ControlPlane || health.Status != capi.False {
		return health
	}
	for _, m := range machines {
		if own := m.Health(); m.ControlPlane && m.NodeName != "" && !m.Deleting && !own.Good() {
			health.Message += ": " + own.Message
			break
		}
	}
	return health
}

// worse is the worse of two verdicts: False, then Unknown, then True.
func worse(a, b capi.Verdict) capi.Verdict {
	if a.Status == capi.False || b.Status == capi.True || a.Status == b.Status {
		return a
	}
	return b
}

// StableHealth is the health of the cluster without machines that are being added or removed.
func (w *ClusterState) StableHealth() capi.Verdict {
	worst := w.Cluster.Health()
	if why := w.Unaccounted(); why != "" {
		return capi.Verdict{Status: capi.False, Message: why}
	}
	for _, m := range w.Machines {
		if m.NodeName != "" && !m.Deleting {
			worst = worse(worst, m.Health())
		}
	}
	return worst
}

// Group returns a node group by its ID.
func (w *ClusterState) Group(id string) (NodeGroup, bool) {
	for _, g := range w.Groups {
		if g.ID() == id {
			return g, true
		}
	}
	return NodeGroup{}, false
}

// HasVersion reports whether a machine was created for the version of its group, as far as both have one.
func (o NodeGroup) HasVersion(m capi.Machine) bool {
	return m.Version == "" || o.Version == "" || version.SpecFits(m.Version, o.Version)
}

// Outdated reports whether Cluster API is going to replace a machine of the group.
func (o NodeGroup) Outdated(m capi.Machine) bool {
	return m.SpecUpToDate == capi.False || !o.HasVersion(m)
}

// GitOpsManager returns the field manager of a GitOps tool that owns a version field to which an upgrade would write.
func (w *ClusterState) GitOpsManager() string {
	for _, g := range w.Groups {
		if g.GitOpsManager != "" && w.Cluster.Class == "" {
			return g.GitOpsManager
		}
	}
	return w.Cluster.GitOpsManager
}

// HasTopology reports whether Cluster API has applied spec.topology to a node group, or the cluster has none. A group that waits for
// its version does not get the templates of a new ClusterClass either.
func (w *ClusterState) HasTopology(g NodeGroup) bool {
	return w.Cluster.Class == "" || version.SpecFits(g.Version, w.Cluster.TopologyVersion)
}

// TopologyApplied reports whether HasTopology holds for all node groups, and Cluster API has reconciled the
// current spec.topology.
func (w *ClusterState) TopologyApplied() bool {
	behind := func(g NodeGroup) bool { return !w.HasTopology(g) }
	return w.Cluster.Class == "" || !w.Cluster.Topology.Pending() && !slices.ContainsFunc(w.Groups, behind)
}
