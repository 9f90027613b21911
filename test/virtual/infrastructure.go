// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// Infrastructure gives a cluster machine templates in the shape of a real provider. The model reads only this description, and not
// the table in package capi.
type Infrastructure struct {
	// Kind is any kind in the group infrastructure.cluster.x-k8s.io.
	Kind string
	// Spec is the YAML of spec.template.spec. The value "${image}" marks the field that machines boot from; without it, the provider
	// finds an image for their version. "${checksum}" marks a field that must be ChecksumOf that image. ${group} is the name of the
	// node group.
	Spec string
	// Shared is the name of one template for all node groups. Default: each has a template of its own name.
	Shared string
	// Commands are the preKubeadmCommands of all node groups, and Installs is their effect.
	Commands []string
	Installs Installation
	// ClassImage is how a patch of the ClusterClass derives the image from ${version}. Default: the class has a fixed image.
	ClassImage string
	// Variables is the YAML of further entries in spec.topology.variables.
	Variables string
	// With an ImageVariable, ChecksumVariable is the variable for "${checksum}", and WorkerVariable has the image of the workers.
	ChecksumVariable, WorkerVariable string
}

// layout is where the templates of a kind have their image and its checksum. Either may be empty.
type layout struct{ kind, image, checksum string }

// ChecksumOf returns the checksum that a provider requires for an image.
func ChecksumOf(image string) string { return "sha256-" + checksum(image) }

// PublishImage makes an image available to clusters with an Infrastructure. Their machines boot from no other.
func (e *Env) PublishImage(name string, image Image) { e.images[name] = image }

// addInfrastructure prepares the provider of a cluster that is about to be created, and publishes its first images.
func (e *Env) addInfrastructure(c *Cluster) {
	in := c.Infrastructure
	if e.infrastructures[c.Name] = in; in == nil {
		return
	}
	l := layout{kind: in.Kind}
	for field, value := range leaves("", e.parse(in.Spec)) {
		switch value {
		case "${image}":
			l.image = field
		case "${checksum}":
			l.checksum = field
		}
	}
	if !slices.Contains(e.layouts, l) {
		e.layouts = append(slices.Clip(e.layouts), l)
	}
	c.Image = cmp.Or(strings.ReplaceAll(in.ClassImage, "${version}", c.Version), c.Image, "node-"+c.Version)
	for _, image := range slices.AppendSeq([]string{c.Image}, maps.Values(c.Overrides)) {
		if _, published := e.images[image]; !published {
			e.PublishImage(image, Image{Kubelet: c.Version})
		}
	}
}

func (e *Env) parse(manifest string) fields {
	parsed := fields{}
	e.must(yaml.Unmarshal([]byte(cmp.Or(manifest, "{}")), &parsed))
	return parsed
}

// leaves returns the scalars and the empty collections below a value, by paths such as volumes[0].image.
func leaves(path string, value any) fields {
	all := fields{}
	switch value := value.(type) {
	case fields:
		for name, child := range value {
			maps.Copy(all, leaves(strings.TrimPrefix(path+"."+name, "."), child))
		}
	case []any:
		for i, child := range value {
			maps.Copy(all, leaves(fmt.Sprintf("%s[%d]", path, i), child))
		}
	default:
		all[path] = value
	}
	if len(all) == 0 {
		all[path] = fmt.Sprint(value)
	}
	return all
}

// AddTemplate creates another machine template in the shape of the Infrastructure of the cluster.
func (o Owner) AddTemplate(name, image string) { o.addTemplate(name, name, image) }

// InstallImage gives all machines of the cluster an image: by a commit, by the variable of its ClusterClass, or by new templates.
func (o Owner) InstallImage(image string) {
	switch field := text(o.object(), "spec", "imageVariable"); {
	case o.IsDeclared():
		o.Commit("image", image)
	case field != "":
		o.SetVariable("", field, image)
	default:
		for _, g := range o.env.groupsOf(o.cluster) {
			name := g.object.GetName() + "-" + image
			o.addTemplate(name, g.object.GetName(), image)
			g.setSpec(g.version(), name)
		}
	}
}

func (o Owner) addTemplate(name, groupName, image string) {
	in, scalar := o.env.infrastructures[o.cluster.name], strconv.Quote(image)
	if _, err := strconv.Atoi(image); err == nil {
		scalar = image
	}
	sum := ChecksumOf(image)
	if in.ChecksumVariable != "" && o.object() != nil {
		sum = o.Variable("", in.ChecksumVariable)
	}
	spec := strings.NewReplacer(`"${image}"`, scalar, "${image}", image, "${checksum}", sum, "${group}", groupName).Replace(in.Spec)
	o.env.create(o.cluster.server, object(templateKind.GroupVersion().WithKind(in.Kind), name, nil, fields{"template": fields{"spec": o.env.parse(spec)}}))
}

// machineTemplate is a template of an Infrastructure.
type machineTemplate struct {
	layout

	object *unstructured.Unstructured
	// values are the leaves of spec.template.spec.
	values fields
}

func (t machineTemplate) value(field string) string {
	if value, found := t.values[field]; found && field != "" {
		return fmt.Sprint(value)
	}
	return ""
}

// machineTemplate finds a template of any Infrastructure. Its object is nil if there is none.
func (e *Env) machineTemplate(server, name string) (t machineTemplate) {
	for _, l := range e.layouts {
		lacksChecksum := t.checksum != "" && t.value(t.checksum) == "" // Another cluster may have such templates.
		if o := e.Object(server, l.kind, name); o != nil && (t.value(t.image) == "" || lacksChecksum) {
			spec, _, _ := unstructured.NestedFieldNoCopy(o.Object, "spec", "template", "spec")
			t = machineTemplate{l, o, leaves("", spec)}
		}
	}
	return t
}

func (g *group) infrastructure() *Infrastructure {
	if g.isHosted() || g.isMachinePool() {
		return nil
	}
	return g.env.infrastructures[g.cluster.name]
}

// startWithInfrastructure gives a group that is about to be created its bootstrap config, and a template unless it has one.
func (g *group) startWithInfrastructure(controlPlane, image string) {
	e, in := g.env, g.infrastructure()
	if in == nil {
		return
	}
	_, path := g.paths()
	if g.template() == InitialImage {
		name := cmp.Or(in.Shared, g.object.GetName())
		if in.Shared == "" || e.Object(g.cluster.server, in.Kind, name) == nil {
			g.createTemplate(name, image)
		}
		e.must(unstructured.SetNestedField(g.object.Object, name, path...))
	}
	path[len(path)-1] = "kind"
	e.must(unstructured.SetNestedField(g.object.Object, in.Kind, path...))
	g.startWithBootstrap(controlPlane, in.Commands)
}

// addInfrastructureVariables gives a new Cluster the variables of its Infrastructure.
func (e *Env) addInfrastructureVariables(c Cluster, cluster *unstructured.Unstructured) {
	in := c.Infrastructure
	if in == nil {
		return
	}
	if in.Variables != "" {
		list, _, _ := unstructured.NestedSlice(cluster.Object, "spec", "topology", "variables")
		further, _, _ := unstructured.NestedSlice(e.parse("list: "+in.Variables), "list")
		e.must(unstructured.SetNestedSlice(cluster.Object, append(list, further...), "spec", "topology", "variables"))
	}
	if in.ChecksumVariable != "" {
		e.setVariable(cluster, "", in.ChecksumVariable, ChecksumOf(c.Image))
	}
	if in.WorkerVariable != "" {
		e.setVariable(cluster, "", in.WorkerVariable, c.Image)
	}
}

// addInfrastructureClass gives a new Cluster a ClusterClass of its own, which has a fixed image or derives it from the version.
func (e *Env) addInfrastructureClass(server string, c Cluster, cluster *unstructured.Unstructured) {
	in, name := c.Infrastructure, c.Name+"-class"
	e.Owner(server, c.Name).AddTemplate(name, c.Image)
	kind := fmt.Sprintf("apiVersion: %s, kind: %s", templateKind.GroupVersion(), in.Kind)
	spec := fmt.Sprintf(`controlPlane: {machineInfrastructure: {templateRef: {%[1]s, name: %[2]s}}}
workers: {machineDeployments: [{class: worker, infrastructure: {templateRef: {%[1]s, name: %[2]s}}}]}`, kind, name)
	if in.ClassImage != "" {
		pointer := strings.NewReplacer(".", "/", "[", "/", "]", "").Replace(e.machineTemplate(server, name).image)
		definition := func(resources, builtin string) string {
			return fmt.Sprintf("{selector: {%s, matchResources: %s}, jsonPatches: [{op: add, path: /spec/template/spec/%s, valueFrom: {template: %q}}]}",
				kind, resources, pointer, strings.ReplaceAll(in.ClassImage, "${version}", "{{ .builtin."+builtin+".version }}"))
		}
		spec += fmt.Sprintf("\npatches: [{name: image, definitions: [%s, %s]}]",
			definition("{controlPlane: true}", "controlPlane"), definition("{machineDeploymentClass: {names: [worker]}}", "machineDeployment"))
	}
	class := object(classKind, name, nil, e.parse(spec))
	class.Object["realImage"] = cmp.Or(in.ClassImage, e.imageOf(server, name))
	e.create(server, class)
	e.must(unstructured.SetNestedField(cluster.Object, name, "spec", "topology", "classRef", "name"))
	for _, entry := range entriesAt(cluster.Object, "spec", "topology", "workers", "machineDeployments") {
		entry["class"] = "worker"
	}
}
