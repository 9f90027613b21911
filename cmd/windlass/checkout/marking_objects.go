// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const namePath = "metadata.name"

var (
	versionPaths  = []string{"spec.topology.version", "spec.version", "spec.kubernetesVersion", "spec.template.spec.version"}
	referencePath = regexp.MustCompile(`(?:Ref|\.infrastructureTemplate)\.name$`)
	variablePath  = regexp.MustCompile(`^spec\.topology\..*\]\.value(?:$|[.\[])`)
)

// graph relates the rendered objects of one Source to their clusters.
type graph struct {
	objects []Object
	byName  map[string][]Object
	// references maps a field such as infrastructureRef.name to the object that it names.
	references map[field]ObjectID
	// owners lists the Clusters to which an object belongs. Only a shared object has several.
	owners map[ObjectID][]ObjectID
	// sources has the names of the Sources that have rendered the objects.
	sources map[string]bool
}

func newGraph(objects []Object) graph {
	g := graph{
		objects: objects, byName: map[string][]Object{},
		references: map[field]ObjectID{}, owners: map[ObjectID][]ObjectID{}, sources: map[string]bool{},
	}
	for _, o := range objects {
		g.byName[o.GetName()] = append(g.byName[o.GetName()], o)
	}
	children := map[ObjectID][]ObjectID{}
	for _, o := range objects {
		g.sources[o.Source] = true
		spec := specOf(o)
		for path, name := range spec {
			if !referencePath.MatchString(path) {
				continue
			}
			if target, found := g.find(spec[strings.TrimSuffix(path, "name")+"kind"], o.GetNamespace(), name); found {
				g.references[field{o.ID(), path}] = target.ID()
				children[o.ID()] = append(children[o.ID()], target.ID())
			}
		}
		if cluster, found := g.find("Cluster", o.GetNamespace(), cmp.Or(spec["spec.clusterName"], o.GetLabels()["cluster.x-k8s.io/cluster-name"])); found {
			children[cluster.ID()] = append(children[cluster.ID()], o.ID())
		}
	}
	for _, o := range objects {
		if isCluster(o) {
			g.own(o.ID(), o.ID(), children)
		}
	}
	return g
}

func (g graph) own(cluster, id ObjectID, children map[ObjectID][]ObjectID) {
	if slices.Contains(g.owners[id], cluster) {
		return
	}
	g.owners[id] = append(g.owners[id], cluster)
	for _, child := range children[id] {
		g.own(cluster, child, children)
	}
}

// adopt gives a cluster a node group that the inventory lists, and its templates. Another Source may have the Cluster itself.
func (g graph) adopt(cluster, group ObjectID) {
	g.own(cluster, group, nil)
	for from, target := range g.references {
		if from.id == group {
			g.own(cluster, target, nil)
		}
	}
}

// find also accepts an object without a namespace, which gets one when it is applied.
func (g graph) find(kind, namespace, name string) (Object, bool) {
	for _, o := range g.byName[name] {
		inNamespace := o.GetNamespace() == namespace || o.GetNamespace() == ""
		isOtherCluster := kind == "Cluster" && !isCluster(o) // Operators of databases use that kind too.
		if o.GetKind() == kind && inNamespace && !isOtherCluster {
			return o, true
		}
	}
	return Object{}, false
}

func isCluster(o Object) bool {
	return o.GetKind() == "Cluster" && o.ID().Group == "cluster.x-k8s.io"
}

func isTemplate(id ObjectID) bool { return strings.HasSuffix(id.Kind, "Template") }

// isCarrier reports whether an object only passes values on to other rendered objects, as a HelmRelease does.
func (g graph) isCarrier(id ObjectID) bool { return g.sources[id.String()] }

// specOf returns the strings and numbers in the spec of an object by their paths, which start with "spec.".
func specOf(o Object) map[string]string {
	leaves := map[string]string{}
	for _, l := range capi.Leaves(o.Unstructured, "spec") {
		leaves["spec."+l.Path()] = l.Value
	}
	return leaves
}

func nodeGroups(wc *fleetv1.WorkloadCluster) []fleetv1.OwnerStatus {
	return append([]fleetv1.OwnerStatus{*wc.Status.ControlPlane}, wc.Status.Pools...)
}

// target is a field that a release has to change.
type target struct {
	field

	object  Object
	current string
	// value is the name of the release's value for an image. It is empty for a version, and for the name of a template.
	value string
}

func (t target) String() string { return t.path + " of " + t.id.Kind + " " + t.id.Name }
