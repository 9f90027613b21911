// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// Machine templates are immutable, and Cluster API replaces machines only for a template with another name. So each template that a
// release changes needs a marker on its name, and on each reference to it.

// nameValue captures a value that could be the name of an object, also in flow style.
var nameValue = regexp.MustCompile(`:[ \t]+["']?([a-z0-9][-a-z0-9.]*)["']?[ \t]*(?:$|[,}])`)

func (j *job) renameTemplates() error {
	var lines []occurrence
	for _, l := range j.linesHaving(":") {
		for _, at := range nameValue.FindAllStringSubmatchIndex(l.code(), -1) {
			lines = append(lines, occurrence{l, at[2], l.text[at[2]:at[3]]})
		}
	}
	for _, o := range j.objects {
		id := o.ID()
		if !j.owns(id) || !isTemplate(id) || !j.needsNewName(id) {
			continue
		}
		if err := j.rename(o, lines); err != nil {
			return err
		}
	}
	return nil
}

// needsNewName reports whether a marker changes a machine template, or already changes one of the names of any template.
func (j *job) needsNewName(id ObjectID) bool {
	for f := range j.reached {
		changesSpec := f.id == id && strings.HasPrefix(f.path, "spec.") && j.isMachineTemplate(id)
		if changesSpec || f == (field{id, namePath}) || j.references[f] == id {
			return true
		}
	}
	return false
}

// namesOf returns the name of a template, followed by the references to it.
func (g graph) namesOf(template Object) []target {
	all := []target{{field: field{template.ID(), namePath}, object: template, current: template.GetName()}}
	for _, o := range g.objects {
		var own []target
		for f, to := range g.references {
			if f.id == o.ID() && to == template.ID() {
				own = append(own, target{field: f, object: o, current: template.GetName()})
			}
		}
		slices.SortFunc(own, func(a, b target) int { return cmp.Compare(a.path, b.path) })
		all = append(all, own...)
	}
	return all
}

func (j *job) rename(template Object, candidates []occurrence) error {
	names := j.namesOf(template)
	isMissing := func(t target) bool { return !j.reached[t.field] }
	var doubts []doubt
	for _, o := range candidates {
		if !slices.ContainsFunc(names, isMissing) {
			return nil
		}
		if o.marker() != "" || j.marked[o.line] || !strings.Contains(template.GetName(), o.word) || j.isBase(o.path) {
			continue
		}
		e := j.probe(o.replace(o.word + "x"))
		_, strays := j.stray(e)
		if strays || !slices.ContainsFunc(names, func(t target) bool { return isMissing(t) && e.has(t.field) }) {
			continue
		}
		if why := j.objection(o, e); why != "" {
			doubts = append(doubts, doubt{o, why, e})
			continue
		}
		j.mark(o.line, j.nameTemplate(template.ID(), o.word), e)
	}
	for _, t := range names {
		if !isMissing(t) || j.addPatch(t, func(name string) string { return j.nameTemplate(template.ID(), name) }) != nil {
			continue
		}
		j.doubts = append(j.doubts, doubts...)
		return fmt.Errorf("a release would change %s %s, but no marker can change %s. Cluster API needs a template with a new name, "+
			"so derive that name from the image, for example with a checksum in a chart", template.GetKind(), template.GetName(), t)
	}
	return nil
}

// nameTemplate returns the marker for the name of a template. It has the template's images, unless those are not valid in a name.
func (j *job) nameTemplate(id ObjectID, name string) string {
	if existing := j.markerOfName(name); existing != "" {
		return existing
	}
	marker := name
	for _, t := range j.targets {
		if t.id == id && j.values[t.value] != "" {
			marker = t.template(marker)
		}
	}
	for _, t := range j.targets {
		if t.value == "" && hasWord(marker, t.word()) {
			marker = t.template(marker)
		}
	}
	i := slices.IndexFunc(j.targets, func(t target) bool { return t.id == id && j.values[t.value] != "" && t.value != "checksum" })
	switch {
	case strings.Contains(marker, "${values."):
		return marker
	case i >= 0 && len(validation.IsDNS1123Subdomain(name+"-"+j.targets[i].current)) == 0:
		return marker + "-${values." + j.targets[i].value + "}"
	case i >= 0:
		j.outcome.warn(fmt.Sprintf("%s cannot be a part of a name, so %s %s gets a new name only with a new version; publish each new image with a new version",
			j.targets[i].current, id.Kind, id.Name))
	}
	if marker == name {
		marker += "-${version}"
	}
	return marker
}

// markerOfName returns the marker that the user has given a name on another line; empty if there is none.
func (j *job) markerOfName(name string) string {
	for _, l := range j.linesHaving(markerKey) {
		if j.marked[l] && l.marker() != "" && l.value() == name {
			return l.marker()
		}
	}
	return ""
}
