// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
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
	field := e.imageVariable(server, class)
	if field == "" {
		return class, false
	}
	return cmp.Or(variablesOf(cluster)[effectiveVariable(cluster, topologyName(cluster.GetName(), groupName), field)], InitialImage), true
}

// imageOf returns the node image of a machine template.
func (e *Env) imageOf(server, template string) string {
	if o := e.Object(server, templateKind.Kind, template); o != nil {
		return cmp.Or(text(o, "spec", "template", "spec", "image"), template)
	}
	return template
}

// topologyTemplate returns the machine template that the topology controller gives the group.
func (g *group) topologyTemplate(cluster *unstructured.Unstructured) string {
	if image, patched := g.env.topologyImage(g.cluster.server, cluster, g.object.GetName()); !patched {
		return image
	} else if !g.isHosted() && image != g.env.imageOf(g.cluster.server, g.template()) {
		return g.rotateTemplate(image)
	}
	return g.template()
}

// rotateTemplate creates a template with a new name, even for an image that the group has had before.
func (g *group) rotateTemplate(image string) string {
	e, counter := g.env, key{"", "templates", "", g.object.GetName()}
	e.incarnations[counter]++
	name := fmt.Sprintf("%s-t%d", g.object.GetName(), e.incarnations[counter])
	g.createTemplate(name, image)
	return name
}

func (g *group) createTemplate(name, image string) {
	e, spec := g.env, fields{"template": fields{"spec": fields{"image": image}}}
	if known := e.Object(g.cluster.server, templateKind.Kind, image); known != nil {
		maps.Copy(spec, known.Object["spec"].(fields))
	}
	e.create(g.cluster.server, object(templateKind, name, nil, spec))
}

// startWithImage sets the template of a group that is about to be created from a variable.
func (g *group) startWithImage(image string) {
	switch _, path := g.paths(); {
	case g.isMachinePool():
		g.env.must(unstructured.SetNestedField(g.object.Object, g.rotateTemplate(image), "spec", "instanceTemplate"))
	case !g.isHosted():
		g.env.must(unstructured.SetNestedField(g.object.Object, g.rotateTemplate(image), path...))
	}
}
