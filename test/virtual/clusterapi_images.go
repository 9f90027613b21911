// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// TemplateShape is how a machine template contains its image. One that consists of digits is a number.
type TemplateShape int

const (
	// ImageInField puts it into a field.
	ImageInField TemplateShape = iota
	// ImageInList makes it an entry of a list.
	ImageInList
	// ImageDerived puts a checksum in its place.
	ImageDerived
)

// topologyName is the name of a node group in the topology of its cluster.
func topologyName(cluster, groupName string) string {
	if groupName == cluster+"-cp" {
		return controlPlanePool
	}
	return strings.TrimPrefix(groupName, cluster+"-")
}

// imageVariable returns the variable from which a ClusterClass takes the node image; empty if its image is fixed.
func (e *Env) imageVariable(server, class string) string {
	if o := e.Object(server, classKind.Kind, class); o != nil {
		return text(o, "spec", "imageVariable")
	}
	return ""
}

// topologyImage returns the node image that the class and the variables of a Cluster give a node group.
func (e *Env) topologyImage(server string, cluster *unstructured.Unstructured, groupName string) (image string, patched bool) {
	class := text(cluster, "spec", "topology", "classRef", "name")
	if o := e.Object(server, classKind.Kind, class); o != nil && o.Object["realImage"] != nil {
		return strings.ReplaceAll(text(o, "realImage"), "${version}", specVersion(cluster)), true
	}
	field := e.imageVariable(server, class)
	if field == "" {
		return class, false
	}
	pool := topologyName(cluster.GetName(), groupName)
	if in := e.infrastructures[cluster.GetName()]; in != nil && pool != controlPlanePool {
		field = cmp.Or(in.WorkerVariable, field)
	}
	return cmp.Or(variablesOf(cluster)[effectiveVariable(cluster, pool, field)], InitialImage), true
}

// imageOf returns the node image of a machine template; empty if its provider finds one for the version.
func (e *Env) imageOf(server, template string) string {
	if o := e.Object(server, templateKind.Kind, template); o != nil && text(o, "realImage") != "" {
		return text(o, "realImage")
	}
	if t := e.machineTemplate(server, template); t.object != nil {
		return t.value(t.image)
	}
	return template
}

// topologyTemplate returns the machine template that the topology controller gives the group.
func (g *group) topologyTemplate(cluster *unstructured.Unstructured) string {
	if image, patched := g.env.topologyImage(g.cluster.server, cluster, g.object.GetName()); !patched {
		return g.fixedTemplate(cluster, image)
	} else if !g.isHosted() && image != "" && image != g.env.imageOf(g.cluster.server, g.template()) {
		return g.rotateTemplate(g.object.GetName(), image)
	}
	return g.template()
}

// rotateTemplate creates a template with a new name, even for an image that the group has had before.
func (g *group) rotateTemplate(prefix, image string) string {
	e, counter := g.env, key{"", "templates", "", g.object.GetName()}
	e.incarnations[counter]++
	name := fmt.Sprintf("%s-t%d", prefix, e.incarnations[counter])
	g.createTemplate(name, image)
	return name
}

func (g *group) createTemplate(name, image string) {
	if g.infrastructure() != nil {
		Owner{g.env, g.cluster}.addTemplate(name, g.object.GetName(), image)
		return
	}
	e, machine := g.env, fields{"diskSize": int64(100)}
	switch e.setScalar(machine, image, "image"); e.TemplateShape {
	case ImageInField:
	case ImageInList:
		machine["image"] = []any{machine["image"]}
	case ImageDerived:
		machine["image"] = checksum(image)
	}
	spec := fields{"template": fields{"spec": machine}}
	if known := e.Object(g.cluster.server, templateKind.Kind, image); known != nil {
		maps.Copy(spec, known.Object["spec"].(fields))
	}
	template := object(templateKind, name, nil, spec)
	template.Object["realImage"] = image // Windlass reads only the spec.
	e.create(g.cluster.server, template)
}

func checksum(text string) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(text))) }

// setScalar sets a field to a string, or to a number if the value consists of digits.
func (e *Env) setScalar(in fields, value string, path ...string) {
	if n, err := strconv.ParseInt(value, 10, 64); err == nil {
		e.must(unstructured.SetNestedField(in, n, path...))
	} else {
		e.must(unstructured.SetNestedField(in, value, path...))
	}
}

// fixedTemplate returns the template of a class with a fixed image. With Cluster.RenamesTemplates, each change of the variable rotates it.
func (g *group) fixedTemplate(cluster *unstructured.Unstructured, image string) string {
	if !flag(cluster, "spec", "renamesTemplates") {
		return image
	}
	value := variablesOf(cluster)[effectiveVariable(cluster, topologyName(cluster.GetName(), g.object.GetName()), text(cluster, "spec", "imageVariable"))]
	prefix, current := g.object.GetName()+"-"+checksum(image+value), g.template()
	isOriginal := current == image && value == image
	if isOriginal || strings.HasPrefix(current, prefix) {
		return current
	}
	return g.rotateTemplate(prefix, image)
}

// updateInPlace gives a machine and its node the template of the group.
func (g *group) updateInPlace(m *unstructured.Unstructured) {
	e := g.env
	e.EditNode(m.GetName(), func(n *Node) { n.template, n.Image = g.template(), e.imageOf(g.cluster.server, g.template()) })
	e.edit(keyOf(g.cluster.server, m), func(m *unstructured.Unstructured) {
		e.must(unstructured.SetNestedField(m.Object, g.template(), "spec", "infrastructureRef", "name"))
		e.must(unstructured.SetNestedField(m.Object, e.Clock.Now().Format(time.RFC3339), "spec", "updatedAt"))
	})
}

// startWithImage sets the template of a group that is about to be created from a variable.
func (g *group) startWithImage(image string) {
	switch _, path := g.paths(); {
	case g.isMachinePool():
		g.env.must(unstructured.SetNestedField(g.object.Object, g.rotateTemplate(g.object.GetName(), image), "spec", "instanceTemplate"))
	case !g.isHosted():
		g.env.must(unstructured.SetNestedField(g.object.Object, g.rotateTemplate(g.object.GetName(), image), path...))
	}
}
