// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// The code in codeowners*.go puts the present values of a cluster into the plain manifest that created it, and changes no other
// byte.

const byteOrderMark = "\ufeff"

// templateRefs are the places in which node groups refer to their machine template.
var templateRefs = []string{
	"spec.template.spec.infrastructureRef", "spec.machineTemplate.spec.infrastructureRef", "spec.machineTemplate.infrastructureRef",
	"spec.machineTemplate.infrastructureTemplate", "spec.infrastructureTemplate",
	"spec.infrastructureRef", // RKE2's provider copies it to spec.machineTemplate.
}

type file struct {
	documents []*document
	cluster   *fleetv1.WorkloadCluster
	// copies are the machine templates that the hub has made, by name. written are those that the file has got.
	copies  map[string]advice.FileEdit
	written map[string]bool
	// moved are the node groups that refer to another template now.
	moved    []*document
	warnings []string
}

// UpdateManifest applies the result of advice.FileEdits to a manifest.
func UpdateManifest(content string, wc *fleetv1.WorkloadCluster, edits []advice.FileEdit) (updated string, warnings []string, err error) {
	if !utf8.ValidString(content) {
		return "", nil, errors.New("it is not UTF-8; save it in that encoding")
	}
	f := &file{cluster: wc, copies: map[string]advice.FileEdit{}, written: map[string]bool{}}
	text := strings.TrimPrefix(content, byteOrderMark)
	if f.documents, err = split(text); err != nil {
		return "", nil, err
	}
	var objects []advice.FileEdit
	for _, e := range edits {
		if first := e.Fields[0]; first.Field == "metadata.name" {
			f.copies[first.Value] = e
		} else {
			objects = append(objects, e)
		}
	}
	if slices.ContainsFunc(objects, func(e advice.FileEdit) bool { return f.find(e.Kind, e.Name) != nil }) {
		err = f.updateGroups(objects)
	} else {
		err = f.updateTemplates(objects[0])
	}
	if err != nil {
		return "", nil, err
	}
	return strings.TrimSuffix(content, text) + f.render(), f.warnings, nil
}

func (f *file) updateGroups(edits []advice.FileEdit) error {
	for _, e := range edits {
		if err := f.update(e); err != nil {
			return err
		}
	}
	return nil
}

// updateTemplates turns the machine templates of a file without node groups into the hub's copies. example is a node group for the error.
func (f *file) updateTemplates(example advice.FileEdit) error {
	found := false
	for _, name := range slices.Sorted(maps.Keys(f.copies)) {
		copied := f.copies[name]
		if f.find(copied.Kind, name) != nil {
			found = true
		} else if original := f.originalOf(copied); original != nil {
			found = true
			if err := original.addCopy(copied); err != nil {
				return err
			}
		}
	}
	isList := func(d *document) bool { return d.root.at("items").exists() }
	switch {
	case found:
		return nil
	case slices.ContainsFunc(f.documents, isList):
		return errors.New("it is a List, as from kubectl get; specify the file that has each object as a document of its own")
	}
	return fmt.Errorf("none of its documents is a node group of %s, such as %s %s, or a machine template that the hub has replaced",
		f.cluster.Path(), example.Kind, example.Name)
}

// originalOf returns the template from which the hub has made a copy, or else an earlier copy of that, or nil.
func (f *file) originalOf(copied advice.FileEdit) *document {
	if original := f.find(copied.Kind, copied.Name); original != nil {
		return original
	}
	name := copied.Fields[0].Value
	for _, d := range f.documents {
		own := d.root.at("metadata.name").Value
		if strings.HasPrefix(own, copied.Name+"-") && len(own) == len(name) && f.find(copied.Kind, own) == d {
			return d
		}
	}
	return nil
}

// render keeps each machine template that a node group of the file still refers to.
func (f *file) render() string {
	for _, d := range f.documents {
		if template := f.templateOf(d); template != nil && !slices.Contains(f.moved, d) {
			template.isKept = true
		}
	}
	var b strings.Builder
	for _, d := range f.documents {
		b.WriteString(d.String())
	}
	return b.String()
}

func (f *file) find(kind, name string) *document {
	namespace := f.cluster.Spec.Cluster.Namespace
	for _, d := range f.documents {
		if d.id() == kind+" "+name && cmp.Or(d.root.at("metadata.namespace").Value, namespace) == namespace {
			return d
		}
	}
	return nil
}

func (f *file) templateOf(group *document) *document {
	ref := group.root.at(templateRefs...)
	return f.find(ref.at("kind").Value, ref.at("name").Value)
}

func (f *file) update(e advice.FileEdit) error {
	d := f.find(e.Kind, e.Name)
	if d == nil {
		f.warnings = append(f.warnings, e.Kind+" "+e.Name+" is not in this file; update the one that has it too")
		return nil
	}
	if e.Kind == "Cluster" {
		return f.updateTopology(d)
	}
	var errs []error
	for _, field := range e.Fields {
		if field.Field == "version" {
			errs = append(errs, d.set(d.root.at("spec.template.spec.version", "spec.version"), field.Field, field.Value))
		} else {
			errs = append(errs, f.setTemplate(d, field))
		}
	}
	return cmp.Or(errs...)
}

// setTemplate changes the reference of a node group, and turns the template that it referred to into the hub's copy.
func (f *file) setTemplate(group *document, field advice.FileField) error {
	ref, name := group.root.at(templateRefs...), field.Value
	if err := group.set(ref.at("name"), field.Field, name); err != nil || ref.at("name").Value == name {
		return err
	}
	f.moved = append(f.moved, group)
	if f.written[name] || f.find(ref.at("kind").Value, name) != nil {
		return nil
	}
	original := f.templateOf(group)
	copied, isCopy := f.copies[name]
	if !isCopy || original == nil || !strings.HasPrefix(ref.at("name").Value, copied.Name) {
		f.warnings = append(f.warnings, group.id()+" now refers to machine template "+name+", which is not in this file; copy it from the management cluster")
		return nil
	}
	f.written[name] = true
	return original.addCopy(copied)
}

// addCopy derives one of the hub's copies from a machine template.
func (d *document) addCopy(copied advice.FileEdit) error {
	isHidden := func(field advice.FileField) bool { return field.Value == "" }
	if len(copied.Fields) == 1 || slices.ContainsFunc(copied.Fields, isHidden) {
		return fmt.Errorf("the hub does not show the image of %s %s, since it is unread or may contain a credential; copy that object from "+
			"the management cluster into the file", copied.Kind, copied.Fields[0].Value)
	}
	edited := &document{text: d.text, firstLine: d.firstLine, root: d.root}
	d.replacements = append(d.replacements, edited)
	for _, field := range copied.Fields {
		if err := edited.set(d.root.at(field.Field), field.Field, field.Value); err != nil {
			return err
		}
	}
	return nil
}

func (f *file) updateTopology(d *document) error {
	status, topology := &f.cluster.Status, d.root.at("spec.topology")
	errs := []error{
		d.set(topology.at("version"), "spec.topology.version", status.ControlPlane.Version),
		d.set(topology.at("classRef.name", "class"), "spec.topology.classRef.name", status.ClusterClass),
	}
	for _, v := range status.Variables {
		value := variablesOf(topology, v.Pool).named(v.Name).at("value." + v.Path)
		isHidden := v.Value == "" // No upgrade writes such a value.
		isDefault := !value.exists() && !mayHaveReplaced(status.Verified, v)
		if !isHidden && !isDefault {
			errs = append(errs, d.set(value, "variable "+v.Label(), v.Value))
		}
	}
	return cmp.Or(errs...)
}

// mayHaveReplaced reports whether an upgrade may have changed a variable. Without a record, that holds for each one.
func mayHaveReplaced(verified *fleetv1.VerifiedUpgrade, v fleetv1.ClusterVariable) bool {
	return verified == nil || slices.ContainsFunc(verified.Objects, func(o fleetv1.VerifiedObject) bool {
		return slices.ContainsFunc(o.Earlier, func(earlier fleetv1.EarlierValue) bool { return earlier.Field == v.Label() })
	})
}

func variablesOf(topology node, pool string) node {
	switch deployment := topology.at("workers.machineDeployments").named(pool); {
	case pool == "":
		return topology.at("variables")
	case pool == "control-plane":
		return topology.at("controlPlane.variables.overrides")
	case deployment.exists():
		return deployment.at("variables.overrides")
	}
	return topology.at("workers.machinePools").named(pool).at("variables.overrides")
}
