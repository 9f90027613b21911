// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	// ReleaseAnnotation in a machine template selects the snap of new machines.
	ReleaseAnnotation = "v1beta2.k8sd.io/in-place-upgrade-release"
	// HoldCommand in postRunCommands keeps snapd from refreshing a new machine.
	HoldCommand = "snap refresh k8s --hold"
)

// Snap makes the nodes of a Canonical Kubernetes cluster install revisions from the snap store, and run k8sd's hooks and its upgrade
// controller. They start with the NewestSnap of the cluster's version, which is published if there is none. Each MachineDeployment has
// a MachineSet, and a CK8sConfigTemplate of its own name. A change of the control plane's spec.spec replaces no machine, as if its owner
// had paused it and changed its CK8sConfigs too.
type Snap struct {
	// Held adds HoldCommand to all bootstrap configurations.
	Held bool
	// Architectures are by node group: cp, md, md2 and so on. Default: AMD64.
	Architectures map[string]string
	// HidesRevisions omits the annotation k8sd.io/version, like snaps before v1.33.3.
	HidesRevisions bool
	// NoUpgrades is a cluster with disable-separate-feature-upgrades, which has neither Upgrades nor join checks.
	NoUpgrades bool
	// LosesAnnotationRace bootstraps control plane machines before they have the annotations of their template.
	LosesAnnotationRace bool
}

func (e *Env) addSnap(c Cluster) {
	e.snapClusters[c.Name] = c.Snap
	if c.Snap == nil || len(e.NewestSnap(c.Version).Revisions) > 0 {
		return
	}
	r := e.buildSnap(c.Version)
	if channel := StableChannel(c.Version); e.snaps.channels[channelKey{channel, AMD64}] == "" {
		e.OfferSnap(channel, r)
	}
}

func (g *group) snap() *Snap { return g.env.snapClusters[g.cluster.name] }

func (g *group) architecture() string {
	return cmp.Or(g.snap().Architectures[strings.TrimPrefix(g.object.GetName(), g.cluster.name+"-")], AMD64)
}

// startWithSnap gives a group that is about to be created its bootstrap configuration.
func (g *group) startWithSnap() {
	if g.snap() == nil {
		return
	}
	e, config := g.env, fields{}
	if g.snap().Held {
		e.must(unstructured.SetNestedStringSlice(config, []string{HoldCommand}, "postRunCommands"))
	}
	if g.isControlPlane() {
		e.must(unstructured.SetNestedField(g.object.Object, config, "spec", "spec"))
		return
	}
	ref := e.addBootstrap(g.cluster.server, g.object.GetName(), configKind.Kind, config)
	e.must(unstructured.SetNestedField(g.object.Object, ref, "spec", "template", "spec", "bootstrap", "configRef"))
}

func (g *group) snapConfig() fields {
	config, _, _ := unstructured.NestedMap(g.object.Object, "spec", "spec")
	name := text(g.object, "spec", "template", "spec", "bootstrap", "configRef", "name")
	if template := g.env.Object(g.cluster.server, configKind.Kind, name); template != nil {
		config, _, _ = unstructured.NestedMap(template.Object, "spec", "template", "spec")
	}
	return config
}

// snapTarget is what a new machine installs.
func (g *group) snapTarget() string {
	missed := g.isControlPlane() && g.snap().LosesAnnotationRace
	if release := g.machineAnnotations(g.template())[ReleaseAnnotation]; release != "" && !missed {
		return release
	}
	config := g.snapConfig()
	for _, option := range []string{"channel", "revision", "localPath"} {
		if value, _ := config[option].(string); value != "" {
			return option + "=" + value
		}
	}
	return "channel=" + StableChannel(g.version())
}

// NextSnap returns the version and the revision that a new machine of a node group would install now.
func (e *Env) NextSnap(managementCluster, cluster, groupName string) (version, revision string) {
	g := e.view(managementCluster, cluster).group(groupName)
	return e.ResolveSnap(g.snapTarget(), g.architecture())
}

// installSnap bootstraps a new node.
func (g *group) installSnap(n *Node) {
	if g.snap() == nil {
		return
	}
	e, target := g.env, g.snapTarget()
	commands, _, _ := unstructured.NestedStringSlice(g.snapConfig(), "postRunCommands")
	n.Held = slices.Contains(commands, HoldCommand)
	n.Architecture = g.architecture()
	n.Tracks = "latest/stable"
	if channel, byChannel := strings.CutPrefix(target, "channel="); byChannel {
		n.Tracks = channel
	}
	n.installed = e.snaps.resolve(target, n.Architecture)
	switch {
	case e.objects.get(g.cluster) == nil: // It is one of the first nodes.
		n.installed = e.snaps.revision(e.NewestSnap(g.version()).Revisions[n.Architecture])
	case n.installed.number == "", e.storeIsDown(g.cluster):
		n.bootedAt = time.Time{}
	case g.isControlPlane():
		n.joinsAt = n.bootedAt
		n.bootedAt = time.Time{}
	}
	n.kubelet = n.installed.version
	n.reported = n.installed
}

func templateAnnotationsPath(o *unstructured.Unstructured) []string {
	if strings.HasSuffix(o.GetKind(), "ControlPlane") {
		return []string{"spec", "machineTemplate", "metadata", "annotations"}
	}
	return []string{"spec", "template", "metadata", "annotations"}
}

func templateAnnotations(o *unstructured.Unstructured) map[string]string {
	all, _, _ := unstructured.NestedStringMap(o.Object, templateAnnotationsPath(o)...)
	return all
}

// TemplateRelease returns the ReleaseAnnotation in the machine template of a node group.
func (o Owner) TemplateRelease(groupName string) string {
	return templateAnnotations(o.env.view(o.cluster.server, o.cluster.name).group(groupName).object)[ReleaseAnnotation]
}

// SetTemplateRelease sets that annotation. An empty release removes it.
func (o Owner) SetTemplateRelease(groupName, release string) {
	g := o.env.view(o.cluster.server, o.cluster.name).group(groupName)
	o.env.edit(keyOf(o.cluster.server, g.object), func(u *unstructured.Unstructured) {
		path := append(templateAnnotationsPath(u), ReleaseAnnotation)
		unstructured.RemoveNestedField(u.Object, path...)
		if release != "" {
			o.env.must(unstructured.SetNestedField(u.Object, release, path...))
		}
	})
}

// machineSet returns the MachineSet for a machine template of a cluster with a Snap, or nil.
func (g *group) machineSet(template string) *unstructured.Unstructured {
	if g.snap() == nil || g.isControlPlane() {
		return nil
	}
	return g.env.Object(g.cluster.server, Kinds.MachineSet.Kind, g.object.GetName()+"-"+checksum(template))
}

func (g *group) machineAnnotations(template string) map[string]string {
	return templateAnnotations(cmp.Or(g.machineSet(template), g.object))
}

// copyAnnotations keeps overwriting those of the Machines with those of the template. A removal reaches only workers. The MachineSet
// of a paused MachineDeployment keeps what it has.
func (g *group) copyAnnotations() {
	e, server := g.env, g.cluster.server
	if g.paused() && g.isControlPlane() {
		return
	}
	wanted := g.machineAnnotations(g.template())
	for _, m := range g.machines {
		n := e.nodes[m.GetName()]
		if len(wanted)+len(n.copied) == 0 || deleting(m) {
			continue
		}
		var removed []string
		for name, value := range n.copied {
			if _, stays := wanted[name]; !stays && !g.isControlPlane() && m.GetAnnotations()[name] == value {
				removed = append(removed, name)
			}
		}
		n.copied = wanted
		e.nodes[m.GetName()] = n
		e.annotate(keyOf(server, m), wanted, removed...)
	}
	if set := g.machineSet(g.template()); set != nil && !g.paused() && !maps.Equal(wanted, templateAnnotations(g.object)) {
		e.edit(keyOf(server, set), g.copyTemplateAnnotations)
	}
}

func (g *group) copyTemplateAnnotations(set *unstructured.Unstructured) {
	unstructured.RemoveNestedField(set.Object, templateAnnotationsPath(set)...)
	if all := templateAnnotations(g.object); len(all) > 0 {
		g.env.must(unstructured.SetNestedStringMap(set.Object, all, templateAnnotationsPath(set)...))
	}
}
