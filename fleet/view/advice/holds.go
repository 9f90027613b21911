// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The hub holds the pools of a cluster while its control plane is upgraded. If a user then cancels, removing the holds would let Cluster
// API install the cancelled release, so they stay. This file reports such holds, with the steps that release them and what those would
// install.

// Hold keeps Cluster API from replacing machines. An upgrade that stops leaves it on purpose.
type Hold struct {
	// Namespace is the namespace on the hub. Cluster has the form <management cluster>/<namespace>/<name>.
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	// Kind and Name identify the object in the management cluster.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// Command releases the hold. It needs the kubeconfig context of the management cluster.
	Command string `json:"command"`
	// Version is installed by Cluster API once the hold is released. It is empty if unknown.
	Version string `json:"version,omitempty"`
	// Variables lists the variables or the node image that are installed with it.
	Variables string `json:"variables,omitempty"`
	// BlockedBy is a VersionCatalog that blocks that version.
	BlockedBy string `json:"blockedBy,omitempty"`
	// PendingCommit means that the version is in a commit that has not been applied.
	PendingCommit bool `json:"pendingCommit,omitempty"`
}

// Describe returns a description of the held object.
func (h Hold) Describe() string {
	if h.Kind == "Cluster" {
		return "pools are deferred in spec.topology"
	}
	return h.Kind + " " + h.Name + " is paused"
}

// Effect returns a message that names the version that releasing the hold installs.
func (h Hold) Effect() string {
	if h.PendingCommit {
		return "WARNING: its commit has not been applied. Revert that and let the GitOps tool fetch the revert first, or the workers are replaced whenever it is"
	}
	if h.BlockedBy != "" {
		return "WARNING: releasing the hold installs " + h.Version + ", which VersionCatalog " + h.BlockedBy + " blocks"
	}
	effect := "Releasing the hold installs " + cmp.Or(h.Version, "the version of the unfinished upgrade")
	if h.Variables != "" {
		effect += " with " + h.Variables
	}
	return effect
}

// HoldsOf returns the holds on a cluster that no upgrade is working on.
func HoldsOf(wc *fleetv1.WorkloadCluster, catalogs []*fleetv1.VersionCatalog) (all []Hold) {
	for _, h := range wc.Status.Holds {
		all = append(all, holdOf(wc, h, catalogs))
	}
	return all
}

func holdOf(wc *fleetv1.WorkloadCluster, h fleetv1.Hold, catalogs []*fleetv1.VersionCatalog) Hold {
	hold := Hold{Namespace: wc.Namespace, Cluster: wc.Path(), Kind: h.Kind, Name: h.Name, PendingCommit: h.PendingCommit, Command: releaseStep(wc, h).Command("", "")}
	if !h.PendingCommit {
		hold.Version = heldVersion(wc.Status, h)
		hold.Variables = heldImages(wc.Status, h)
	}
	if i := slices.IndexFunc(catalogs, func(c *fleetv1.VersionCatalog) bool {
		return c.Namespace == wc.Namespace && model.ReleasesOf(c).Block(hold.Version) != ""
	}); i >= 0 {
		hold.BlockedBy = catalogs[i].Name
	}
	return hold
}

// releaseStep returns the step that removes a hold by its value, which also works after a restore without managedFields.
func releaseStep(wc *fleetv1.WorkloadCluster, h fleetv1.Hold) Step {
	return Step{Verb: "cleanup", Flags: []string{"--member-context=…", "--hold=" + h.Kind + "/" + wc.Spec.Cluster.Namespace + "/" + h.Name}}
}

// releaseBeforeRetry lets a cluster finish the version of another client, since Cluster API accepts no other one until then.
func releaseBeforeRetry(s subject) (steps []Step) {
	if len(s.clusters) != 1 {
		return nil
	}
	wc := s.ClusterOf(s.clusters[0])
	if wc == nil || wc.Status.ClusterClass == "" {
		return nil
	}
	for i, hold := range HoldsOf(wc, s.Catalogs) {
		if hold.Version != "" && hold.Version != s.ownRollout().Spec.Target.Version {
			step := releaseStep(wc, wc.Status.Holds[i])
			step.When = "let it finish the other version, and retry afterwards. " + hold.Effect()
			steps = append(steps, step)
		}
	}
	return steps
}

// heldVersion returns the version of a paused pool. Deferred pools get that of the topology, which the control plane
// has if it is ahead of them.
func heldVersion(s fleetv1.WorkloadClusterStatus, h fleetv1.Hold) string {
	for _, pool := range s.Pools {
		paused := pool.Kind == h.Kind && pool.Name == h.Name
		switch {
		case paused && s.ClusterClass == "":
			return pool.Version
		case s.ClusterClass == "" || s.ControlPlane == nil:
		case version.Newer(pool.Version, s.ControlPlane.Version): // the control plane was set back
			return pool.Version
		case paused || pool.Version != s.ControlPlane.Version:
			return s.ControlPlane.Version
		}
	}
	return ""
}

// heldImages lists the variables of the workers, or without a ClusterClass the image in the machine template of the held pool.
func heldImages(s fleetv1.WorkloadClusterStatus, h fleetv1.Hold) string {
	var all []string
	for _, pool := range s.Pools {
		if image := pool.KubeletSource.Image(); image != "" && s.ClusterClass == "" && pool.Kind == h.Kind && pool.Name == h.Name {
			all = append(all, "the image "+image)
		}
	}
	for _, v := range s.Variables {
		if v.Pool != fleetv1.ControlPlanePool {
			all = append(all, v.Label()+"="+v.Value)
		}
	}
	return policy.JoinNames(all)
}

// unexplainedHolds omits the holds of a cluster that automatic recovery has deferred and is going to continue, if its own reason
// is listed or is its owner's stop.
func (a advisor) unexplainedHolds(wc *fleetv1.WorkloadCluster, listed []Item) []Item {
	items := a.holds(wc)
	if len(items) == 0 {
		return nil
	}
	isExplained := func(cu *fleetv1.ClusterUpgrade) bool {
		ro := a.rolloutOf(cu)
		if cu.Status.Reason == policy.ReasonUnexpectedMerge && !outcome.Ended(ro.Status.Phase) { // Its own item names the holds.
			return true
		}
		if cu.Status.Phase != fleetv1.UpgradeDeferred || outcome.Ended(ro.Status.Phase) || !recovers(a.rolloutSubject(ro)) {
			return false
		}
		isListed := slices.ContainsFunc(listed, func(item Item) bool { return item.concerns(wc) })
		return a.awaitsOwner(cu) || isListed && cu.Status.Reason != policy.ReasonVersionRefused // Releasing the hold ends that.
	}
	if slices.ContainsFunc(a.reportedUpgrades(wc), isExplained) {
		return nil
	}
	return items
}

// holds returns an item for each hold of a cluster, unless a rollout is going to continue there.
func (a advisor) holds(wc *fleetv1.WorkloadCluster) (items []Item) {
	if len(wc.Status.Holds) == 0 || a.planned(wc.Namespace, wc.Path()) || a.awaitsFinish(wc) {
		return nil
	}
	s := a.subjectOf(wc)
	for _, cu := range a.UpgradesOf(wc.Namespace, s.name) {
		if a.rolloutOf(cu) != nil && (cu.Status.StartedAt != nil || cu.Status.Starts > 0) {
			s = s.inRolloutOf(cu)
		}
	}
	if p := a.Policy(wc.Namespace, s.policyName); p == nil || !a.Selects(p, wc) {
		s.rollout = "" // A restart would not include the cluster.
	} else if isPaused(wc) && s.reportsPausesByLag() {
		return nil // The pause stops more than the holds do.
	}
	for i, h := range HoldsOf(wc, a.Catalogs) {
		s.release = releaseStep(wc, wc.Status.Holds[i])
		if s.release.When = "let Cluster API replace the machines now. "; h.PendingCommit {
			s.release.When = "release the hold. "
		}
		s.release.When += h.Effect()
		item := s.item(poolHeld, "cluster "+s.label()+" has a hold from an unfinished upgrade: "+h.Describe()+a.shortageUnder(wc, wc.Status.Holds[i]))
		if i == 0 {
			item.Causes = s.causeOfHolds(wc)
		}
		item.Hold = &h
		items = append(items, item)
	}
	return items
}

// isListedAsHeld reports whether the item of a hold replaces that of a cluster which a rollout has left behind.
func (s subject) isListedAsHeld(c Cause) bool {
	return recovers(s) && slices.ContainsFunc(s.UpgradesOf(s.namespace, c.Cluster), func(cu *fleetv1.ClusterUpgrade) bool {
		wc := s.ClusterOf(cu)
		return cu.Spec.Rollout.Name == s.rollout && wc != nil && len(s.holds(wc)) > 0
	})
}

// causeOfHolds returns why the last upgrade of a cluster has stopped, if LeftBehind does not show that.
func (s subject) causeOfHolds(wc *fleetv1.WorkloadCluster) []Cause {
	history := s.reportedUpgrades(wc)
	if len(history) == 0 || !recovers(s) {
		return nil
	}
	if last := history[len(history)-1:]; isFailed(last[0]) || last[0].Status.Phase == fleetv1.UpgradeDeferred {
		return causes(last)
	}
	return nil
}

// reportsFailure reports whether an item is about a failed upgrade.
func (a advisor) reportsFailure(item Item, cu *fleetv1.ClusterUpgrade) bool {
	ro := a.rolloutOf(cu)
	if ro == nil || item.Namespace != cu.Namespace {
		return false
	}
	if item.Kind == "Rollout" && item.Name == ro.Name {
		return policy.ReasonIs(item.Reason, policy.NamesFailure) || item.concerns(a.ClusterOf(cu))
	}
	isUndoneRollout := ro.IsRollback() && item.Name == ro.Spec.Rollback.Rollout
	isRelated := isUndoneRollout || item.Reason == clusterBroken
	return isRelated && item.concerns(a.ClusterOf(cu))
}
