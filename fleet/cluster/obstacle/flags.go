// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"sync"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/version"
)

// A component exits if it gets a setting that its version no longer accepts: a removed flag, such as --cloud-provider of the API server in
// 1.33, a removed feature gate or admission plugin, or a gate that is locked to the other value. The first new machine would then never
// join.
//
// A cluster waits only if that machine is certain to get the setting. A ClusterClass or a chart may omit it for the target version, which
// makes the finding a warning. A removed gate of kubeadm itself is only a warning too, because kubeadm join ignores it.

//go:embed removed.txt
var removedList string

// removedIn has the minor version for each "<component> --<flag>", "plugin:<name>", "kubeadm <gate>", "<gate>" and "<gate>=<value>".
var removedIn = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for line := range strings.Lines(removedList) {
		if minor, name, _ := strings.Cut(strings.TrimSpace(line), " "); minor != "#" {
			all[name] = minor
		}
	}
	return all
})

// rejected returns the flags of an object that any version rejects, the earliest first.
func rejected(object string, flags []capi.Flag) (all []fleetv1.RemovedFlag) {
	for _, f := range flags {
		if f.Component == "etcd" { // Its feature gates are not those of Kubernetes.
			all = append(all, rejectedByEtcd(object, f, flags)...)
			continue
		}
		name := f.Name
		if setting := f.Name + "=" + f.Value; removedIn()[setting] != "" && !emulates(flags, f.Component) {
			name = setting
		}
		if minor := cmp.Or(removedIn()[f.Component+" "+name], removedIn()[name]); minor != "" {
			all = append(all, fleetv1.RemovedFlag{Object: object, Field: f.Field, Name: name, RemovedIn: minor})
		}
	}
	slices.SortStableFunc(all, func(a, b fleetv1.RemovedFlag) int { return cmp.Compare(a.RemovedIn, b.RemovedIn) })
	return all
}

// emulates reports whether a component takes the locks of its feature gates from a fixed version, which an upgrade does not change.
func emulates(flags []capi.Flag, component string) bool {
	return slices.ContainsFunc(flags, func(f capi.Flag) bool { return f.Component == component && f.Name == "--emulated-version" })
}

// Removed returns the flags of an object that a version after the current one rejects, the earliest first.
func Removed(object string, flags []capi.Flag, current string) (all []fleetv1.RemovedFlag) {
	for _, f := range rejected(object, flags) {
		if version.LaterMinor(f.RemovedIn, current) {
			all = append(all, f)
		}
	}
	return all[:min(len(all), fleetv1.MaxRemovedFlags)]
}

// RejectedBy describes a flag of an object that the minor version of a target is the first to reject; empty if there is none.
// pinnedEtcd is the imageTag of its etcd, if it has one.
func RejectedBy(target, object string, flags []capi.Flag, pinnedEtcd string) string {
	for _, f := range rejected(object, flags) {
		switch {
		case !version.Fits(target, f.RemovedIn), isGateOfKubeadm(f):
		case !isOfEtcd(f):
			return object + " " + describeFlag(f)
		case !pinAvoids(pinnedEtcd, f):
			return object + " " + describeEtcdFlag(f)
		}
	}
	return ""
}

// isGateOfKubeadm reports whether kubeadm itself gets a setting. It validates those when it creates a cluster, but not when a machine joins.
func isGateOfKubeadm(f fleetv1.RemovedFlag) bool {
	return strings.HasSuffix(f.Field, ".clusterConfiguration.featureGates")
}

func describeFlag(f fleetv1.RemovedFlag) string {
	change := "removed it"
	if strings.Contains(f.Name, "=") {
		change = "locked that feature gate to the other value"
	}
	name := strings.Replace(f.Name, capi.PluginPrefix, "the admission plugin ", 1)
	return "sets " + name + " in " + f.Field + " although " + f.RemovedIn + " has " + change
}

func removedFlags(s subject) []match {
	if s.group.FlagsUnread && !s.InPlace && s.changesMinor() {
		return []match{{object: "the kubeadm configuration of workers", text: "is unknown, and may have removed flags", unknown: seeUnknownFacts}}
	}
	return s.matchRemoved(func(f fleetv1.RemovedFlag) bool { return !isGateOfKubeadm(f) && !isOfEtcd(f) })
}

func removedGatesOfKubeadm(s subject) []match { return s.matchRemoved(isGateOfKubeadm) }

func (s subject) matchRemoved(selected func(fleetv1.RemovedFlag) bool) (all []match) {
	for _, f := range s.removedByTarget(selected) {
		m := match{object: f.Object, text: describeFlag(f), unless: s.mayLoseFlags(), fix: s.placeOfFlags(), namesSource: true}
		if version.LaterMinor(f.RemovedIn, newestKnown) {
			m.unless = "that has changed since the pre-release of " + f.RemovedIn + " that Windlass knows"
		}
		all = append(all, m)
	}
	return all
}

// removedByTarget returns the selected settings that the group's version accepts, and the target does not.
func (s subject) removedByTarget(selected func(fleetv1.RemovedFlag) bool) (all []fleetv1.RemovedFlag) {
	if s.InPlace || !s.changesMinor() {
		return nil
	}
	for _, f := range s.group.RemovedFlags {
		if selected(f) && version.LaterMinor(f.RemovedIn, s.group.Version) && !version.LaterMinor(f.RemovedIn, s.Target) {
			all = append(all, f)
		}
	}
	return all
}

// placeOfFlags describes where a user edits the flags of the group.
func (s subject) placeOfFlags() string {
	if s.Cluster.ClusterClass != "" {
		return "the template, patch or variable of ClusterClass " + s.Cluster.ClusterClass + " that sets it"
	}
	return "that field"
}

// uncheckedFlags finds the configurations that removedFlags never covers.
func uncheckedFlags(s subject) []match {
	m := match{text: "were not read", unknown: "compare them with the release notes of " + version.MinorOf(s.Target)}
	switch {
	case !s.changesMinor():
		return nil
	case s.InPlace:
		m.object = "the flags on nodes that are upgraded in place"
	case s.isControlPlane() && !capi.ReadsFlags(s.group.Kind):
		m.object = "the flags in " + s.id()
	case s.group.UncheckedBootstrap != "":
		m.object = "the flags in the " + s.group.UncheckedBootstrap + " of workers"
	default:
		return nil
	}
	return []match{m}
}

// mayLoseFlags describes why no new machine of the group may get its current configuration; empty if one does.
func (s subject) mayLoseFlags() string {
	switch {
	case s.Cluster.ClusterClass != "" && !s.classKeepsFlags():
		return "its ClusterClass omits it for that version"
	case s.Declared && s.mayBeRendered():
		return "the files in Git omit it for that version"
	case s.group.Replicas == 0 && !s.isControlPlane():
		return s.id() + " stays without machines"
	}
	return ""
}

// classKeepsFlags reports whether the upgrade changes nothing from which the ClusterClass generates the flags of the group.
func (s subject) classKeepsFlags() bool {
	inputs := s.group.FlagsFromClass
	t := cmp.Or(s.ClusterAPI, &fleetv1.ClusterAPITarget{})
	switch {
	case inputs == nil, s.Declared, s.changesClass():
		return false
	case s.Cluster.ControlPlane == nil, s.Cluster.ControlPlane.Version != s.group.Version:
		return false // A deferred pool keeps its old template even after the class is fixed.
	}
	changes, err := t.VariableChanges(s.Cluster.Variables)
	if err != nil {
		return len(inputs.Variables) == 0
	}
	return !slices.ContainsFunc(changes, func(c fleetv1.VariableChange) bool { return slices.Contains(inputs.Variables, c.Name) })
}

// mayBeRendered reports whether a commit can change the flags: through a chart, or by giving workers another template.
func (s subject) mayBeRendered() bool {
	tool := s.Cluster.GitOps
	byChart := tool != nil && !strings.HasPrefix(tool.Object, "Kustomization")
	return byChart || !s.isControlPlane()
}
