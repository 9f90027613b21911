// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
)

func kubeadmOnly(ref capi.Ref) capi.Ref {
	if !capi.HasFlags(ref.Kind) {
		return capi.Ref{}
	}
	return ref
}

// FlagsUnread reports whether the group has a kubeadm configuration that was not read.
func (o NodeGroup) FlagsUnread() bool { return o.Kubeadm.Name != "" && !o.FlagsRead }

// ReadUnwatched adds the flags and snaps of workers and the sources of kubelets, from objects that the hub does not watch. It reads each of them
// once, and modifies no copy of the state.
func (w *ClusterState) ReadUnwatched(read func(namespace string, ref capi.Ref) nodeimage.Facts) {
	known := map[capi.Ref]nodeimage.Facts{}
	object := func(namespace string, ref capi.Ref) nodeimage.Object {
		if _, found := known[ref]; !found && ref.Name != "" {
			known[ref] = read(namespace, ref)
		}
		return nodeimage.Object{Ref: ref, Facts: known[ref]}
	}
	c := &w.Cluster
	class := func() nodeimage.Object {
		return object(cmp.Or(c.ClassNamespace, c.Namespace), capi.Ref{Group: capi.Group, Kind: "ClusterClass", Name: c.Class})
	}
	w.ClassVersions = class().Versions
	w.ClassReadsAnnotations = class().ReadsAnnotations
	w.Groups = slices.Clone(w.Groups)
	for i := range w.Groups {
		g := &w.Groups[i]
		g.findPin(object)
		if g.hasComponentSettings() {
			g.FlagsFromClass = class().Inputs(cmp.Or(g.Kubeadm.Kind, g.GVK.Kind), c.Variables)
		}
		if g.Hosted() && g.Template.Name == "" {
			continue
		}
		in := nodeimage.NodeGroup{
			Distribution: w.Provider().Name, Version: g.Version, Variables: w.variablesOf(*g),
			Stated:   cmp.Or(g.Annotations[fleetv1.KubeletSourceAnnotation], c.Annotations[fleetv1.KubeletSourceAnnotation]),
			Template: object(g.Namespace, cmp.Or(g.Template.Ref, g.InfrastructurePool)),
			Kubeadm:  object(g.Namespace, g.Kubeadm),
			Class:    class(),
		}
		in.AirGapped = w.Groups[0].AirGapped // Workers whose template cannot be read are assumed to be like the control plane.
		if nodeimage.MayBeAirGapped(g.BootstrapRef.Kind) && object(g.Namespace, g.BootstrapRef).Found {
			in.AirGapped = object(g.Namespace, g.BootstrapRef).AirGapped
		}
		for _, m := range w.MachinesOf(*g) {
			in.Kubelets = append(in.Kubelets, m.KubeletVersion)
		}
		g.Source = nodeimage.Source(in)
		w.Sealer.Seal(nodeimage.PoolOf(c.Name, g.GVK.Kind, g.Name), g.Source)
		if g.BootstrapRef.Kind == capi.SnapConfigKind {
			g.SnapConfig = object(g.Namespace, g.BootstrapRef).Snap
		}
		if g.FlagsUnread() {
			g.Flags = in.Kubeadm.Flags
			g.FlagsRead = in.Kubeadm.Found
		}
	}
}

// hasComponentSettings reports whether the group may configure a component in a way that a later version rejects.
func (o NodeGroup) hasComponentSettings() bool {
	return len(o.Flags) > 0 || o.FlagsUnread() || o.Settings.EtcdTag != ""
}

// findPin adds the config of workers that takes precedence over their version.
func (o *NodeGroup) findPin(object func(namespace string, ref capi.Ref) nodeimage.Object) {
	for _, ref := range o.Configs {
		if field := object(o.Namespace, ref).Pinned; field != "" {
			o.Settings = capi.Settings{PinnedField: field, PinnedBy: ref.Kind + "/" + ref.Name}
		}
	}
}

// variablesOf returns the strings in the variables and overrides that apply to a node group.
func (w *ClusterState) variablesOf(g NodeGroup) (all []fleetv1.ClusterVariable) {
	for _, v := range w.Cluster.Variables {
		for _, path := range slices.Sorted(maps.Keys(v.Strings)) {
			ref := fleetv1.VariableRef{Name: v.Name, Path: path, Pool: v.Pool}
			if effective := w.effective(g, ref.Field()); effective.VariableRef == ref {
				all = append(all, effective)
			}
		}
	}
	return all
}
