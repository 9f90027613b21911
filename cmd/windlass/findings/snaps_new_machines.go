// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// snapCluster is a workload cluster with the facts that decide who updates its templates.
type snapCluster struct {
	*fleetv1.WorkloadCluster
	// Registration may be nil.
	Registration *fleetv1.ManagementCluster
	// Declared means that a ClusterRepository declares it.
	Declared bool
}

// snapRelease is what the machines of a node group run. Target and revisions are empty if they are not known.
type snapRelease struct {
	version, target string
	revisions       []string
}

// afterUpgrade describes the new machines that would not install the target of a planned upgrade.
func (c snapCluster) afterUpgrade(cu *fleetv1.ClusterUpgrade) []string {
	return c.newMachines("after this upgrade, %s. Edit the templates only after the upgrade", func(group fleetv1.OwnerStatus) snapRelease {
		i := slices.IndexFunc(cu.Spec.Owners, func(o fleetv1.UpgradeOwner) bool { return o.Kind == group.Kind && o.Name == group.Name })
		if i < 0 || c.hubSetsTemplate(cu.Spec.Owners[i]) {
			return snapRelease{}
		}
		r := snapRelease{version: cu.Spec.Owners[i].Version, target: cu.Spec.Owners[i].Target}
		if t := parse(r.target); t.Option == protocol.Revision {
			r.revisions = []string{t.Value}
		}
		for _, architecture := range group.ByArchitecture {
			r.revisions = append(r.revisions, cu.Spec.Snap.RevisionFor(architecture.Name))
		}
		return r
	})
}

// now describes the new machines that would not install what the cluster runs.
func (c snapCluster) now() []string {
	return c.newMachines("%s", func(group fleetv1.OwnerStatus) snapRelease {
		// All machines of a pool may already have been replaced, so the version is that of the control plane.
		r := snapRelease{version: c.version()}
		for _, count := range group.Snap.Revisions {
			r.revisions = append(r.revisions, count.Revision)
		}
		if len(group.ByRelease) == 1 {
			r.target = group.ByRelease[0].Name
		}
		installs := parse(group.Snap.Installs)
		if parse(r.target).Option != protocol.Channel && installs.Option == protocol.Channel && !r.isLaterThan(installs.Value) {
			r.target = group.Snap.Installs // No upgrade shows that another channel is intended.
		}
		return r
	})
}

// onOtherChannel describes the new machines that do not install from a policy's channel, which may contain ${minor}.
func (c snapCluster) onOtherChannel(channel string) []string {
	r := snapRelease{version: c.version()}
	r.target = "channel=" + strings.ReplaceAll(channel, "${minor}", strings.TrimPrefix(version.MinorOf(r.version), "v"))
	return c.newMachines("%s", func(group fleetv1.OwnerStatus) snapRelease {
		if installs := parse(group.Snap.Installs); installs.Option == protocol.Channel && r.hasOtherRisk(installs.Value) {
			return r
		}
		return snapRelease{}
	})
}

// version returns the newest kubelet of the control plane, or an empty string.
func (c snapCluster) version() (newest string) {
	if cp := c.Status.ControlPlane; cp != nil {
		for _, kubelet := range cp.ByKubelet {
			if version.Newer(kubelet.Name, newest) {
				newest = kubelet.Name
			}
		}
	}
	return newest
}

// newMachines returns each warning once, in a layout for fmt. None names an object, so that clusters share them.
func (c snapCluster) newMachines(layout string, releaseOf func(fleetv1.OwnerStatus) snapRelease) (found []string) {
	add := func(group *fleetv1.OwnerStatus, describe func(fleetv1.OwnerStatus, snapRelease) string) {
		if group == nil || group.Snap == nil {
			return
		}
		r := releaseOf(*group)
		if _, err := version.Parse(r.version); err != nil {
			return
		}
		if text := describe(*group, r); text != "" {
			found = append(found, fmt.Sprintf(layout, text)+guide)
		}
	}
	if !model.SupportsInPlace(c.WorkloadCluster) {
		return nil
	}
	add(c.Status.ControlPlane, controlPlaneWarning)
	for _, pool := range c.Status.Pools {
		add(&pool, c.workerWarning)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func controlPlaneWarning(cp fleetv1.OwnerStatus, r snapRelease) string {
	const subject, effect = "a replacement control plane machine ", ", which replaces the machines unless you make it a paused edit"
	problem := subject + "would install " + cp.Snap.Installs + ", although the cluster " + r.describe(cp) + ". In the CK8sControlPlane, "
	set := "set spec.spec." + string(r.install().Option) + " to " + r.install().Value
	annotated := cp.Snap.Source == fleetv1.SnapFromAnnotation
	switch differs := r.differsFrom(cp); {
	case differs && annotated:
		return problem + "remove the annotation " + protocol.Provider.Release + " from spec.machineTemplate, which replaces no machine"
	case differs && cp.Snap.Source == fleetv1.SnapFromConfig:
		return problem + set + r.insteadOf(cp) + effect + r.withoutStore(cp)
	case differs && r.file() != "":
		return problem + set + effect
	case differs:
		return problem + "either raise spec.version, which replaces the machines, or " + set + " in a paused edit, which does not"
	case annotated && version.LaterMinor(r.version, cp.Version):
		return subject + "can miss the release annotation of its template, and then install " + version.MinorOf(cp.Version) +
			". In the CK8sControlPlane, remove the annotation and " + set + effect
	}
	return ""
}

func (c snapCluster) workerWarning(pool fleetv1.OwnerStatus, r snapRelease) string {
	if !r.differsFrom(pool) {
		return ""
	}
	t := r.install()
	fix := "Set spec.template.spec." + string(t.Option) + " of their CK8sConfigTemplate to " + t.Value + r.insteadOf(pool)
	if pool.Snap.Source == fleetv1.SnapFromAnnotation {
		fix = "Set the annotation " + protocol.Provider.Release + " in spec.template of their MachineDeployment to " + string(t.Option) + "=" + t.Value
	}
	text := "new workers would install " + pool.Snap.Installs + ", although the cluster " + r.describe(pool) +
		". " + fix + ", which replaces no machine" + r.withoutStore(pool)
	switch {
	case r.file() != "": // The hub sets only channels.
	case c.templatesAreManaged():
		text += ". The hub does not change templates that Git, Helm or a ClusterClass manages"
	case !c.maySetRelease():
		text += ". If you register with --set-worker-release, the hub sets their release after each upgrade to a channel"
	}
	return text
}

func (c snapCluster) maySetRelease() bool {
	return c.Registration != nil && c.Registration.Spec.SetWorkerRelease
}

func (c snapCluster) templatesAreManaged() bool {
	return c.Declared || c.Status.ClusterClass != "" || c.Status.GitOpsManager != "" || c.Status.GitOps != nil
}

func (c snapCluster) hubSetsTemplate(o fleetv1.UpgradeOwner) bool {
	return o.Role == fleetv1.RoleWorkers && parse(o.Target).Option == protocol.Channel && c.maySetRelease() && !c.templatesAreManaged()
}

var trackMinor = regexp.MustCompile(`^\d+\.\d+`)

// differsFrom reports whether a new machine of a node group gets an earlier minor version, another channel, or a fixed build other than the release.
func (r snapRelease) differsFrom(group fleetv1.OwnerStatus) bool {
	installs := parse(group.Snap.Installs)
	known := slices.DeleteFunc(slices.Clone(r.revisions), func(revision string) bool { return revision == "" })
	switch {
	case installs.Option == protocol.Channel:
		return r.isLaterThan(installs.Value) || r.hasOtherRisk(installs.Value)
	case installs.Option == protocol.Revision && len(known) > 0:
		return slices.ContainsFunc(known, func(revision string) bool { return revision != installs.Value })
	case installs.Option == "", group.Snap.Installs == r.target:
		return false
	}
	// A fixed build is assumed to have the version of its spec.
	return !version.Same(group.Version, r.version)
}

// channel returns the snap channel of the target, or else the stable one.
func (r snapRelease) channel() string {
	if t := parse(r.target); t.Option == protocol.Channel {
		return t.Value
	}
	return stableChannel(r.version)
}

func (r snapRelease) isLaterThan(channel string) bool {
	return version.LaterMinor(r.version, "v"+trackMinor.FindString(channel))
}

// hasOtherRisk compares what follows the track, which is stable if it is omitted.
func (r snapRelease) hasOtherRisk(channel string) bool {
	_, risk, _ := strings.Cut(channel, "/")
	_, own, _ := strings.Cut(r.channel(), "/")
	return cmp.Or(risk, "stable") != cmp.Or(own, "stable")
}

// describe omits the patch, so that more clusters share a warning.
func (r snapRelease) describe(group fleetv1.OwnerStatus) string {
	switch installs := parse(group.Snap.Installs); {
	case installs.Option != protocol.Channel:
		return "runs another build"
	case r.isLaterThan(installs.Value):
		return "runs " + version.MinorOf(r.version)
	}
	return "is upgraded from " + r.channel()
}

func stableChannel(v string) string { return version.MinorOf(v)[len("v"):] + "-classic/stable" }

// parse returns the zero value for an invalid target.
func parse(target string) protocol.Target {
	t, _ := protocol.ParseTarget(target)
	return t
}
