// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// These facts find the settings with which a provider accepts a version, and then harms the cluster or ignores that version. For
// example, RKE2 with one server and maxSurge: 0 would delete that server before it creates the next.

// is returns a fact that finds the node group itself.
func is(text string, applies func(subject) bool) fact {
	return func(s subject) []match {
		if !applies(s) {
			return nil
		}
		return []match{{object: s.id(), text: text}}
	}
}

// awaitsWrite reports whether the spec of the node group has yet to get the version or the image of the target.
func (s subject) awaitsWrite() bool {
	if s.InPlace || s.Target == "" || version.LaterMinor(s.group.Version, s.Target) {
		return false
	}
	return s.lacksVersion() || s.getsImage()
}

func (s subject) lacksVersion() bool { return !version.SpecFits(s.group.Version, s.Target) }

// getsImage reports whether the upgrade may give the node group another machine template, ClusterClass or variable. Any commit can.
func (s subject) getsImage() bool {
	if s.Declared || s.Restores {
		return true
	}
	if s.Cluster.ClusterClass == "" {
		return s.getsTemplate()
	}
	changes, err := s.ClusterAPI.VariableChanges(s.Cluster.Variables)
	return s.changesClass() || len(changes) > 0 || err != nil
}

func (s subject) changesClass() bool {
	class := cmp.Or(s.ClusterAPI, &fleetv1.ClusterAPITarget{}).ClusterClass
	return class != "" && class != s.Cluster.ClusterClass
}

// getsTemplate reports whether the node group gets a named machine template, or a copy of its own.
func (s subject) getsTemplate() bool {
	if s.Cluster.ClusterClass != "" || s.group.MachineTemplate == "" {
		return false
	}
	images := s.ClusterAPI.ImageList()
	if len(images) > 0 && s.group.KubeletSource == nil { // Its current image was not read.
		return true
	}
	changes, _ := nodeimage.Changes(images, nodeimage.Groups(s.Name, s.Cluster)) // The plan reports a refusal.
	return s.getsNamedTemplate() || len(nodeimage.Of(changes, s.id())) > 0
}

func (s subject) getsNamedTemplate() bool {
	names := cmp.Or(s.ClusterAPI, &fleetv1.ClusterAPITarget{}).Templates.ForCluster(s.Name)
	name := names.ForPool(s.group.Name)
	if s.isControlPlane() {
		name = names.ControlPlane
	}
	return name != "" && name != s.group.MachineTemplate
}

func replacesOnDelete(s subject) []match {
	if !s.group.OnDelete {
		return nil
	}
	m := match{object: s.id(), text: "has the rollout strategy OnDelete"}
	if !s.isControlPlane() { // Its owners may replace these machines themselves.
		m.fix = ", or annotate it with " + fleetv1.ExcludeAnnotation + "=true to upgrade the rest of the cluster without it"
	}
	return []match{m}
}

// deletesBeforeSurge applies the rule of kubeadm's webhook, which other providers lack.
func deletesBeforeSurge(s subject) bool { return s.group.Settings.NoSurge && s.group.Replicas < 3 }

func lacksStrategyType(s subject) bool { return s.group.Settings.NoRollingUpdate && !s.group.OnDelete }

func recreatesSingleNode(s subject) bool {
	if !s.group.Settings.Single {
		return false
	}
	return s.group.Settings.Recreates || s.getsImage()
}

// restartsDespiteTemplate covers k0smotron up to 2.0.3, which restarts the machines for a new version even if the template changes too.
func restartsDespiteTemplate(s subject) bool {
	return s.group.RestartsInPlace && s.lacksVersion() && s.getsTemplate() && !s.SingleControlPlane.Allows(s.Cluster.SingleControlPlaneAllowed)
}

func pinnedVersion(s subject) []match {
	settings := &s.group.Settings
	if settings.PinnedField == "" {
		return nil
	}
	object := cmp.Or(settings.PinnedBy, s.id())
	problem, fix := DescribePin(object)
	return []match{{object: settings.PinnedField + " of " + object, text: problem, fix: fix, namesSource: settings.PinnedBy == "Cluster/"+s.Name}}
}

// DescribePin returns what a field that pins the version does in a kind, or in an object given as Kind/name.
func DescribePin(kind string) (problem, fix string) {
	switch {
	case strings.HasPrefix(kind, "CK8s"):
		return "takes precedence over the version, and could downgrade new machines", "remove that field, or upgrade the cluster in place, with target.channel"
	case strings.HasPrefix(kind, "GCP"):
		return "is set, and with spec.version beside it the provider would reject every later update", "move its value to spec.version"
	case strings.HasPrefix(kind, "AzureASO"):
		return "would conflict with the new version, and the provider would stop reconciling", "remove that field"
	}
	return "takes precedence over the version, so new machines would not get the target", "remove that field"
}

// unlistedVersion finds a ClusterClass that does not admit the target. Cluster API compares versions as text.
func unlistedVersion(s subject) []match {
	listed := s.Cluster.ClassVersions
	if len(listed) == 0 || !s.isControlPlane() || !s.lacksVersion() || s.changesClass() {
		return nil
	}
	written := capi.ProviderOf(s.group.Kind).Complete(s.Target)
	if slices.ContainsFunc(listed, func(v string) bool { return v == written || version.MinorOf(v) == s.Target }) {
		return nil
	}
	return []match{{object: "ClusterClass " + s.Cluster.ClusterClass, text: "lists only " + policy.JoinNames(listed) + " in spec.kubernetesVersions"}}
}

func dqlite(s subject) []match {
	if s.group.Kind != "CK8sControlPlane" {
		return nil
	}
	switch s.group.Settings.Datastore {
	case "k8s-dqlite":
		return []match{{object: s.id(), text: "has the datastoreType k8s-dqlite"}}
	case "":
		return []match{{
			object: s.id(), text: "has no datastoreType, which meant k8s-dqlite before v0.5.0 of its provider, and v1.36 refuses that datastore",
			unknown: "check that k8s status on a control plane node shows the datastore etcd",
		}}
	}
	return nil
}
