// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// The control plane has finished v1.35.6, and the first new worker never joins. A control plane is never downgraded, so the cluster
// cannot return as a whole, and would stay stuck. But its pool has had no Node with v1.35.6, so that can safely return to v1.35.5 and its
// image.
//
// After a new version, each node group has its own way back. One that has finished keeps what it runs. Another one returns to its
// previous patch and image, which aborts its upgrade. Only a user may also return workers that run the new patch.

// MinOldMachines is how many healthy machines a control plane needs for an abort, since one without a Node may be an etcd member.
const MinOldMachines = 3

// GroupRestoration is a node group with the version that it returns to.
type GroupRestoration struct {
	Kind, Name, Version string
	// Undoes is the later patch in its spec, and empty if it keeps its version. ReplacesNodes means that Nodes may run that patch.
	Undoes        string
	ReplacesNodes bool
	// Template is set if the upgrade has named another one.
	Template string
}

// way has the upgrades of a cluster since it last worked, the last one first.
type way struct {
	cluster   *Workload
	upgrades  []*Upgrade
	details   []Details
	requested bool
	// newVersion means that one of them has installed a version.
	newVersion bool
}

// restoreGroups returns the version and the images to which each node group goes back, or else why the cluster cannot.
func (s *State) restoreGroups(back way) (r Restoration, whyNot string) {
	if !back.requested && !s.Settings.RollsBackPatches {
		return r, "the policy does not have rollback: Patches"
	}
	for _, g := range back.cluster.Groups {
		details := back.undoneIn(g)
		previous := back.previous(g, details)
		own := back.imagesBefore(g, details)
		isUnchanged := previous.Version == g.Version && cmp.Or(previous.Template, g.Template) == g.Template && len(own.Values) == 0
		switch {
		case isUnchanged && back.requested:
			continue
		case version.Newer(g.Version, back.upgrades[0].Version): // The previous image was built for another version.
			return Restoration{}, fmt.Sprintf("another client has given %s the version %s", g.id(), g.Version)
		case isUnchanged:
			continue
		}
		restored := GroupRestoration{Kind: g.Kind, Name: g.Name, Version: previous.Version, Template: previous.Template}
		if previous.Version != g.Version {
			if whyNot = back.whyNotLowered(g, previous); whyNot != "" {
				return Restoration{}, whyNot
			}
			restored.Undoes = g.Version
			restored.ReplacesNodes = back.requested && !g.ControlPlane
		}
		if back.predatesVersion(g, details, previous.Version) {
			return Restoration{}, fmt.Sprintf("%s is not known to have run its previous image with %s", g.id(), previous.Version)
		}
		r.Groups = append(r.Groups, restored)
		r.Images = append(r.Images, own.Images...)
		r.Values = append(r.Values, own.Values...)
	}
	return r, back.whyNotAllowed(r.Groups)
}

// imagesBefore returns the images that a node group had before some upgrades.
func (back way) imagesBefore(g NodeGroup, details []Details) (r Restoration) {
	r.addImages(details, slices.DeleteFunc(back.cluster.Images(), func(image Image) bool { return image.Pool != g.Pool }))
	return r
}

// predatesVersion reports whether a node group would return to an image or a template that was replaced before any machine ran
// version v. That happens if another client has raised the version in the spec, since only the hub's own versions are undone.
func (back way) predatesVersion(g NodeGroup, details []Details, v string) bool {
	restoredBy := func(upgrades []Details) []string {
		return append(back.imagesBefore(g, upgrades).Values, cmp.Or(back.previous(g, upgrades).Template, g.Template))
	}
	reached := func(kubelet string) bool { return version.Fits(kubelet, v) || version.Newer(kubelet, v) }
	restored := restoredBy(details)
	for i := range slices.Backward(details) {
		if slices.Equal(restoredBy(details[:i]), restored) {
			continue // This upgrade has not replaced the image.
		}
		kubelets := back.upgrades[i].From
		return len(kubelets) > 0 && !slices.ContainsFunc(kubelets, reached)
	}
	return false
}

// undoneIn returns the upgrades that are undone in a node group: those after the last one that has verified it with a new version.
func (back way) undoneIn(g NodeGroup) []Details {
	returnsRunning := back.requested && g.Kind == "MachineDeployment"
	if returnsRunning || !back.newVersion {
		return back.details
	}
	if i := slices.IndexFunc(back.details, func(d Details) bool { return slices.Contains(d.Verified, g.id()) }); i >= 0 {
		return back.details[:i]
	}
	return back.details
}

// previous follows a node group back through some upgrades. It keeps a version that none of them has written.
func (back way) previous(g NodeGroup, details []Details) GroupHistory {
	previous := GroupHistory{ID: g.id(), Version: g.Version}
	for i, d := range details {
		recorded, found := policy.Last(d.Groups, func(h GroupHistory) bool { return h.ID == g.id() })
		if !found {
			continue
		}
		u := back.upgrades[i]
		previous.Template = cmp.Or(recorded.Template, previous.Template)
		previous.Joined = previous.Joined || recorded.Joined
		if recorded.Version == "" && len(u.From) == 1 { // An earlier release has planned it, and has not recorded any Node.
			recorded.Version = u.From[0]
			previous.Joined = previous.Joined || !back.requested
		}
		if version.Same(previous.Version, u.Version) {
			previous.Version = recorded.Version
		}
	}
	return previous
}

// whyNotLowered returns why a node group cannot return to its previous version; empty if it can. Its upgrade checks that again.
func (back way) whyNotLowered(g NodeGroup, previous GroupHistory) string {
	runsNew := func(kubelet string) bool { return version.Newer(kubelet, previous.Version) }
	hadNode := previous.Joined || slices.ContainsFunc(g.Kubelets, runsNew)
	switch {
	case g.Kind != "KubeadmControlPlane" && g.Kind != "MachineDeployment":
		return fmt.Sprintf("%s has %s, and the hub lowers only the version of a KubeadmControlPlane or a MachineDeployment", g.id(), g.Version)
	case !version.Downgrades(g.Version, previous.Version):
		return "the previous version of " + g.id() + " is not known"
	case !SameMinor(previous.Version, g.Version):
		return fmt.Sprintf("%s had %s, and no minor version is undone", g.id(), previous.Version)
	case hadNode && g.ControlPlane:
		return fmt.Sprintf("%s has had a Node with %s, and a control plane is never downgraded", g.id(), g.Version)
	case hadNode && !back.requested:
		return fmt.Sprintf("%s has had a Node with %s", g.id(), g.Version)
	}
	return ""
}

// whyNotAllowed returns why the node groups that could return do not; empty if they do.
func (back way) whyNotAllowed(groups []GroupRestoration) string {
	cp, last := back.cluster.controlPlane(), back.upgrades[0]
	lowers := slices.ContainsFunc(groups, func(g GroupRestoration) bool { return g.Undoes != "" })
	switch {
	case len(groups) == 0 && last.changesVersion() && version.Same(cp.Version, last.Version):
		return fmt.Sprintf("%s runs %s, which is never downgraded, and no pool has anything to undo", cp.id(), cp.Version)
	case lowers && !back.cluster.RollsBackPatches:
		return "its management cluster is not registered with --rollback-patches"
	}
	return ""
}

// wayBack returns the target of a rollback that is about to be created, or else why there is none. It also refuses a control plane with
// too few machines for an abort, and a blocked target. A rollback that already exists waits for the former, and halts for the latter.
func (s *State) wayBack(history []*Upgrade, w *Workload, requested bool) (r Restoration, whyNot string) {
	r, whyNot = s.restoration(history, w, requested)
	cp := w.controlPlane()
	aborts := slices.ContainsFunc(r.Groups, func(g GroupRestoration) bool { return g.Kind == cp.Kind && g.Undoes != "" })
	if aborts && cp.Ready < MinOldMachines && !history[0].NoInstance {
		whyNot = fmt.Sprintf("%s has fewer than %d healthy machines, and its stuck one may be an etcd member", cp.id(), MinOldMachines)
	}
	if whyNot == "" {
		r.Block = Blocks{s}.ofRestoration(r, history, w)
		whyNot = r.Block.Message
	}
	return r, whyNot
}

func (d Details) namesTemplates() bool {
	return slices.ContainsFunc(d.Groups, func(h GroupHistory) bool { return h.Template != "" })
}
