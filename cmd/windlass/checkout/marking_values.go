// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// readMarkers finds the existing markers of the cluster. Whatever they change in it is the user's choice.
func (j *job) readMarkers() error {
	for _, l := range j.linesHaving(markerKey) {
		if l.marker() == "" {
			continue
		}
		// In a command of several words, a marker changes only the version.
		value := cmp.Or(l.value(), j.targets[0].word())
		found := l.find(value)
		if len(found) == 0 {
			continue
		}
		o := found[len(found)-1]
		e := j.probe(o.replace(successor(value)))
		if e.err != nil && j.isNear(l) {
			j.doubts = append(j.doubts, doubt{o, "the build fails when this marker changes its value, as when it renames the target of a patch; " +
				"remove the marker, and run the command again", e})
			j.record(l, effect{})
		}
		if !slices.ContainsFunc(e.changes, func(c change) bool { return j.owns(c.object.ID()) }) {
			continue
		}
		if e.other != "" {
			return fmt.Errorf("the marker at %s:%d also changes cluster %s; remove it, and run the command again", l.path, l.number, e.other)
		}
		j.record(l, e)
		for _, c := range e.changes {
			j.chosen[c.field()] = true
		}
		j.readValues(l)
	}
	return nil
}

// isNear reports whether a line that changes no object of the cluster may still be meant for it.
func (j *job) isNear(l line) bool {
	hasOthers := j.scope.source.focus.cluster != ""
	for _, owners := range j.owners {
		hasOthers = hasOthers || owners[0] != j.id
	}
	return !hasOthers || hasWord(l.path, j.wc.Spec.Cluster.Name)
}

// readValues notes the current text of the values in an existing marker. Other lines with that image then get the same name.
func (j *job) readValues(l line) {
	template := l.marker()
	literals := placeholder.Split(template, -1)
	for i := range literals {
		literals[i] = regexp.QuoteMeta(literals[i])
	}
	parts := regexp.MustCompile("^" + strings.Join(literals, "(.+)") + "$").FindStringSubmatch(l.value())
	for i, p := range placeholder.FindAllStringSubmatch(template, -1) {
		name, isValue := strings.CutPrefix(p[1], "values.")
		if !isValue || parts == nil {
			continue
		}
		j.values[name] = cmp.Or(j.values[name], parts[i+1])
		for k, t := range j.targets {
			if t.value != "" && t.current == parts[i+1] {
				j.targets[k].value = name
				j.values[name] = t.current
			}
		}
	}
}

// markTargets examines each line with one of the cluster's versions or images.
func (j *job) markTargets() {
	var words []string
	for _, t := range j.targets {
		// An image that a marked version already changes needs no value, as with ubuntu-${KUBERNETES_VERSION}.
		followsVersion := t.value != "" && j.reached[t.field]
		if slices.Contains(words, t.word()) || followsVersion {
			continue
		}
		words = append(words, t.word())
		for _, l := range j.linesHaving(t.word()) {
			for _, o := range l.find(t.word()) {
				if l.marker() == "" && !j.marked[l] && !j.isPartOfImage(o) {
					j.examine(o, t)
				}
			}
		}
	}
}

// isPartOfImage reports whether a version is in the name of an image. That name is never derived, because the image may not exist.
func (j *job) isPartOfImage(o occurrence) bool {
	return slices.ContainsFunc(j.targets, func(t target) bool {
		return t.value != "" && t.current != o.word && slices.ContainsFunc(o.find(t.current), func(image occurrence) bool {
			return image.column <= o.column && o.column < image.column+len(image.word)
		})
	})
}

// examine marks a line if it sets a target like t and nothing else. Otherwise it notes why not, unless the line does not concern the cluster.
func (j *job) examine(o occurrence, t target) {
	e := j.probe(o.replace(successor(o.word)))
	set := slices.IndexFunc(j.targets, func(other target) bool { return other.word() == t.word() && e.has(other.field) })
	concerns := slices.ContainsFunc(e.changes, func(c change) bool { return j.owns(c.object.ID()) })
	var why string
	switch {
	case e.err != nil && j.isNear(o.line):
		why = fmt.Sprintf("the build fails when %s changes here: %v", o.word, e.err)
	case set >= 0:
		if why = j.objection(o, e); why == "" {
			j.mark(o.line, j.targets[set].template(o.value()), e)
			j.noteValue(j.targets[set])
		}
	case len(e.changes) == 0:
	case concerns, e.other == "" && j.isNear(o.line):
		why = fmt.Sprintf("this line has %s, but sets %s; mark it yourself if it has to change with each release", o.word, e.changes[0])
	}
	if why != "" {
		j.doubts = append(j.doubts, doubt{o, why, e})
	}
	if e.other != "" || j.isBase(o.path) {
		for _, c := range e.changes {
			j.inherited[c.field()] = true
		}
	}
}

// objection returns why a line that sets a field of the cluster gets no marker; empty if it gets one.
func (j *job) objection(o occurrence, e effect) string {
	if e.other != "" {
		return fmt.Sprintf("this line also changes cluster %s", e.other)
	}
	if j.isBase(o.path) {
		return "this line is in a base, which other clusters can use too"
	}
	if c, found := j.stray(e); found {
		return fmt.Sprintf("this line also changes %s; mark it yourself if that is intended", c)
	}
	return o.obstacle()
}

// template returns a value with a placeholder instead of the target's text.
func (t target) template(value string) string {
	if t.value != "" {
		return strings.ReplaceAll(value, t.current, "${values."+t.value+"}")
	}
	value = strings.ReplaceAll(value, "v"+t.word(), "${version}")
	return strings.ReplaceAll(value, t.word(), "${version.number}")
}

func (j *job) mark(l line, template string, e effect) {
	// In a block scalar or a generated ConfigMap, a comment is a part of a string.
	inString, _ := j.scope.changes(j.checkout.apply([]edit{l.append(" #")})) // The proof reports a failure.
	isFlux := j.scope.source.Tool == Flux
	j.edits = append(j.edits, l.append(markerComment(template, isFlux && len(inString) > 0)))
	j.outcome.Added++
	j.record(l, e)
}

// markerComment returns the comment for a marker. escape hides its placeholders from Flux's postBuild.
func markerComment(template string, escape bool) string {
	if escape {
		template = strings.ReplaceAll(template, "${", "$${")
	}
	return " # windlass: " + template
}

func (j *job) record(l line, e effect) {
	if other := otherWriter(l, j.linesOf(l.path)); other != "" {
		j.outcome.warn(fmt.Sprintf("%s also updates %s:%d, past canaries and maintenance windows; remove its comment", other, l.path, l.number))
	}
	j.marked[l] = true
	j.markedFiles = append(j.markedFiles, l.path)
	for _, c := range e.changes {
		j.reached[c.field()] = true
	}
}

// noteValue remembers the current text of a marked image.
func (j *job) noteValue(t target) {
	if t.value != "" {
		j.values[t.value] = t.current
	}
}

// doubt is a line without a marker, with the effect of changing it.
type doubt struct {
	occurrence

	why    string
	effect effect
}

// unsureLines returns the doubts that remain, in the order of the files.
func (j *job) unsureLines() (all []markedLine) {
	for _, d := range j.doubts {
		own := slices.DeleteFunc(slices.Clone(d.effect.changes), func(c change) bool { return !j.owns(c.object.ID()) })
		isOverridden := len(own) > 0 && !slices.ContainsFunc(own, func(c change) bool { return !j.reached[c.field()] })
		gotMarker := j.marked[d.line] && d.marker() == ""
		isListed := slices.ContainsFunc(all, func(l markedLine) bool { return l.Path == d.path && l.Number == d.number })
		if !isOverridden && !gotMarker && !isListed {
			all = append(all, markedLine{d.path, d.number, d.why})
		}
	}
	slices.SortFunc(all, func(a, b markedLine) int { return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Number, b.Number)) })
	return all
}

var renovateComment = regexp.MustCompile(`#\s*renovate:`)

// otherWriter names the tool whose comment is on a line, or for Renovate on the one above. It is empty if there is none.
func otherWriter(l line, all []line) string {
	var above line
	if l.number > 1 {
		above = all[l.number-2]
	}
	switch {
	case strings.Contains(l.text, `"$imagepolicy"`):
		return "Flux's image automation"
	case renovateComment.MatchString(l.text), above.isBlank() && renovateComment.MatchString(above.text):
		return "Renovate"
	}
	return ""
}
