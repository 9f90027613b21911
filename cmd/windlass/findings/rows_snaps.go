// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file has the rows about what the k8s snap of Canonical Kubernetes does outside of rollouts. snaps_new_machines.go compares templates.

const (
	guide    = " (docs/platforms/canonical-kubernetes.md)"
	holdSnap = "snap refresh k8s --hold"
)

// eachFromStore asks about the clusters of a policy that installs snaps from a store. snapd does not refresh a local file.
func (in *Input) eachFromStore(p *fleetv1.RolloutPolicy, find func(*fleetv1.WorkloadCluster) []string) (all List) {
	if t := p.Spec.Target; !model.Target(t).Traits().InstallsSnap || t.LocalPath != nil {
		return nil
	}
	for _, wc := range in.selectedBy(p) {
		all = append(all, aboutCluster(wc, find(wc)...)...)
	}
	return all
}

func unheldSnaps(in *Input, p *fleetv1.RolloutPolicy) List {
	return in.eachFromStore(p, func(wc *fleetv1.WorkloadCluster) []string { return []string{holdWarning(&wc.Status)} })
}

func holdWarning(s *fleetv1.WorkloadClusterStatus) string {
	workers := map[fleetv1.SnapHold]bool{}
	for _, pool := range s.Pools {
		workers[holdOf(&pool)] = true
	}
	var places []string
	effect := "replaces no machine"
	if holdOf(s.ControlPlane) == fleetv1.SnapNotHeld {
		places = append(places, "spec.spec of the CK8sControlPlane")
		effect = "replaces the control plane machines, but not existing workers"
	}
	switch {
	case workers[fleetv1.SnapHoldUnknown] && !workers[fleetv1.SnapNotHeld] && len(places) == 0:
		return "a CK8sConfigTemplate was not read, so it is unknown whether new workers hold the k8s snap. An unheld snap bypasses every canary. " +
			"If the template exists, renew the registration to let the hub read it, or add it to the input of windlass inventory" + guide
	case workers[fleetv1.SnapHoldUnknown], workers[fleetv1.SnapNotHeld]:
		places = append(places, "spec.template.spec of each CK8sConfigTemplate")
	case len(places) == 0:
		return ""
	}
	return "the bootstrap commands do not hold the k8s snap, so snapd installs each new revision by itself, bypassing every canary, window and freeze. " +
		`Add postRunCommands: ["` + holdSnap + `"] to ` + strings.Join(places, " and to ") + ". That edit " + effect +
		". Also run the command on each existing node" + guide
}

// holdOf is empty for a node group of another distribution.
func holdOf(group *fleetv1.OwnerStatus) fleetv1.SnapHold {
	if group == nil || group.Snap == nil {
		return ""
	}
	return group.Snap.Hold
}

func snapFiles(in *Input, p *fleetv1.RolloutPolicy) List {
	return in.eachFromStore(p, func(wc *fleetv1.WorkloadCluster) []string {
		if !InstallsFile(wc) {
			return nil
		}
		return []string{"its machines install the snap from a file, but the draft uses the public snap store. If they cannot reach a store, name " +
			"each new file in target.localPath instead (docs/platforms/canonical-kubernetes.md#store-proxies-and-air-gapped-nodes)"}
	})
}

// otherChannels leaves the clusters that have a real upgrade to staleAfterUpgrade.
func otherChannels(in *Input, p *fleetv1.RolloutPolicy) List {
	hasRollout := slices.ContainsFunc(in.Upgrades, func(u next.Planned) bool { return u.Policy.Name == p.Name && u.Assumed == "" })
	if p.Spec.Target.Channel == nil || hasRollout {
		return nil
	}
	return in.eachFromStore(p, func(wc *fleetv1.WorkloadCluster) []string {
		return snapCluster{WorkloadCluster: wc}.onOtherChannel(*p.Spec.Target.Channel)
	})
}

func (in *Input) snapCluster(wc *fleetv1.WorkloadCluster) snapCluster {
	return snapCluster{wc, in.registrationOf(wc), in.RepositoryOf(wc) != nil}
}

func staleAfterUpgrade(in *Input, u next.Planned) List {
	if u.Assumed != "" || !u.Traits().InstallsSnap {
		return nil
	}
	return aboutCluster(u.Cluster, in.snapCluster(u.Cluster).afterUpgrade(u.Upgrade)...)
}

// refreshMethod applies only to a followed channel, since no other target has that choice. The plan of a minor upgrade omits its patches.
func refreshMethod(in *Input, u next.Planned) string {
	isLaterPatch := u.Assumed != "" && slices.ContainsFunc(in.Chosen, (*fleetv1.RolloutPolicy).HasPatchPolicies)
	if t := u.Policy.Spec.Target; t.Follow == nil || t.Channel == nil || isLaterPatch {
		return ""
	}
	var cause string
	switch snap := u.Upgrade.Spec.Snap; {
	case u.Assumed != "":
		cause = in.WhyByChannel(u.Policy, "", u.Cluster)
	case snap == nil:
		cause = cmp.Or(in.WhyByChannel(u.Policy, u.Version(), u.Cluster), "the revisions of this release have not been read from the snap store")
	case !snap.ByRevision:
		cause = cmp.Or(in.WhyByChannel(u.Policy, u.Version(), u.Cluster), "the running rollout was planned that way")
	}
	if cause == "" {
		return "refreshed by revision, because the snap is held. The release stays installable if its channel moves on"
	}
	return "refreshed by channel, because " + cause + ". A cluster starts only while the channel offers the release"
}

// unjoinedMachine warns that a forecast may be too pessimistic. Only the upgrade finds out why a machine has no Node.
func unjoinedMachine(_ *Input, u next.Planned) string {
	if u.Assumed != "" || !u.Traits().InstallsSnap || !model.HasUnjoinedControlPlane(u.Cluster) {
		return ""
	}
	return "a control plane machine has no Node, so this plan treats the cluster as unhealthy. If k8sd has refused that machine, the hub starts " +
		"the upgrade anyway. With fewer than 3 joined machines, its Cluster needs the annotation " + fleetv1.AllowSingleControlPlaneAnnotation + "=true" + guide
}

// isIdleSnapCluster is false for a cluster that a rollout has claimed, since that reports on it.
func isIdleSnapCluster(wc *fleetv1.WorkloadCluster) bool {
	cp := wc.Status.ControlPlane
	return cp != nil && cp.Snap != nil && wc.Status.ClaimedBy == ""
}

func staleTemplates(in *Input, wc *fleetv1.WorkloadCluster) List {
	if !isIdleSnapCluster(wc) {
		return nil
	}
	return aboutCluster(wc, in.snapCluster(wc).now()...)
}

func channelAhead(in *Input, wc *fleetv1.WorkloadCluster) string {
	runs := snapCluster{WorkloadCluster: wc}.version()
	if !isIdleSnapCluster(wc) || runs == "" || wc.Status.ControlPlane.Snap.Installs != "channel="+stableChannel(runs) {
		return ""
	}
	isNewer := func(v fleetv1.SeenVersion) bool {
		return v.Offered && version.Fits(v.Version, runs) && version.Newer(v.Version, runs)
	}
	for _, catalog := range in.In(wc.Namespace).Catalogs {
		if i := slices.IndexFunc(catalog.Status.Versions, isNewer); i >= 0 && catalog.Spec.Source == fleetv1.SourceSnap {
			return "a replacement control plane machine would install " + catalog.Status.Versions[i].Version + " from its channel, and k8sd refuses " +
				"it until the cluster has that patch. Upgrade the cluster before you replace or add one" + guide
		}
	}
	return ""
}

func refreshedMachines(wc *fleetv1.WorkloadCluster) (names []string) {
	for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
		if group.Snap != nil {
			names = append(names, group.Snap.RefreshedOutside...)
		}
	}
	return names
}

func refreshedOutside(_ *Input, wc *fleetv1.WorkloadCluster) string {
	const shown = 3
	machines := refreshedMachines(wc)
	if len(machines) == 0 {
		return ""
	}
	return "machines were refreshed outside a rollout (" + text.Abbreviate(machines, shown) + "). snapd does that by itself, bypassing every " +
		"canary, unless each node has run " + holdSnap + guide
}

func externalChange(_ *Input, wc *fleetv1.WorkloadCluster) string {
	change := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.ExternalChangeCondition)
	if change == nil || change.Reason == fleetv1.RefreshRequestedReason || wc.Status.NotInPlace != "" || len(refreshedMachines(wc)) > 0 {
		return ""
	}
	return "its machines changed their version outside a rollout. snapd installs patches automatically unless each node has run: " + holdSnap +
		" (docs/reference/in-place-upgrades.md)"
}

func openK8sdUpgrade(_ *Input, wc *fleetv1.WorkloadCluster) List {
	name := wc.Status.OpenUpgrade
	if name == "" || !isIdleSnapCluster(wc) {
		return nil
	}
	return withSteps(wc.Path(), "k8sd's Upgrade "+name+" is open, which blocks control plane joins and network, DNS and ingress changes", advice.Step{
		When: "If it stays open although every node is upgraded, run this in the workload cluster:", Tool: advice.WorkloadShell, Verb: advice.CompleteK8sdUpgrade(name),
	})
}

// unreadLeases suggests workload access where the engine would otherwise take a dead control plane node for a healthy one.
func unreadLeases(in *Input, wc *fleetv1.WorkloadCluster) List {
	mc, cp := in.registrationOf(wc), wc.Status.ControlPlane
	delegates := mc.Spec.Engine != fleetv1.EngineAgent && mc.Spec.Refresh != fleetv1.RefreshK8sd
	isBlind := mc.Spec.Access == fleetv1.AccessUpgrade && delegates && !mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	if !isBlind || cp == nil || cp.Snap == nil || cp.Replicas < 2 {
		return nil
	}
	flags := append([]string{"--workload-access=Read"}, advice.NamespacesFlag(mc, in.WorkloadClusters)...)
	return withSteps(wc.Path(), "a control plane node that has just died still looks ready, so an upgrade in place could take a second one down",
		register(mc, "To let the hub check the Leases of those nodes first:", flags...))
}
